/** One line below the playground's cluster, with its locks, leases, watches and a tight quota. */

import type { JSX } from 'react';
import { humanBytes } from '#base/text/human-bytes.ts';
import { englishObjects } from '#i18n/en/objects.ts';
import type { DatabaseSize, LeaseObject, LockObject, ObjectView } from '#protocol/data/objects.ts';
import {
  clientText,
  Icon,
  type IconProps,
  type ObjectWords,
} from '#web/features/objects/drawing/card-parts.tsx';
import {
  countdownText,
  Dial,
  isLeaseGone,
  secondsLeft,
} from '#web/features/objects/drawing/lease-cards.tsx';
import { watchStatus } from '#web/features/objects/drawing/watches-card.tsx';
import { useObjects } from '#web/features/objects/use-objects.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import '#web/features/objects/drawing/objects.css';

const CHOICES = (['quota', 'locks', 'leases', 'watches'] as const).map((type) => ({
  type,
  argument: '',
}));
const NEARLY_FULL = 0.8;

interface Badge {
  /** An icon, or the filled share of a dial. */
  readonly symbol: IconProps['name'] | number;
  readonly parts: readonly string[];
  readonly isFailure: boolean;
}

function quotaBadges({ member, size, alarms }: DatabaseSize, words: ObjectWords): readonly Badge[] {
  if (size === undefined || size.quota <= 0) return [];
  const [share, isFailure] = [size.file / size.quota, alarms.length > 0];
  const parts = [
    ...alarms.map(words.quota.alarm),
    `${member} ${humanBytes(size.file)}`,
    words.quota.limit(humanBytes(size.quota)),
  ];
  return isFailure || share >= NEARLY_FULL ? [{ symbol: share, parts, isFailure }] : [];
}

function lockBadges({ name, contenders }: LockObject, words: ObjectWords): readonly Badge[] {
  const parts = contenders
    .filter(({ state }) => state !== 'lost')
    .map((each) => `${words.lock.states[each.state]}: ${clientText(each, words)}`);
  const isFailure = contenders.some(({ state }) => state === 'believes');
  return parts.length === 0 ? [] : [{ symbol: 'lock', parts: [name, ...parts], isFailure }];
}

function leaseBadges(lease: LeaseObject, now: number, words: ObjectWords): readonly Badge[] {
  const { id, keys, state, ttl } = lease;
  const [left, isFailure] = [secondsLeft(lease, now), isLeaseGone(lease)];
  // A lock has its own badge, and nothing is lost with a lease that has no keys.
  if (keys.some((key) => key.endsWith(id)) || (isFailure && keys.length === 0)) return [];
  const countdown =
    left === undefined ? words.lease.stopped : words.lock.lease(countdownText(lease, left));
  const parts = [isFailure ? words.lease.states[state] : countdown, ...keys.slice(0, 2)];
  return [{ symbol: isFailure ? 'cross' : (left ?? 0) / ttl, parts, isFailure }];
}

function badgesOf(object: ObjectView, now: number, words: ObjectWords): readonly Badge[] {
  if (object.type === 'locks') return object.locks.flatMap((each) => lockBadges(each, words));
  if (object.type === 'leases')
    return object.leases.flatMap((each) => leaseBadges(each, now, words));
  if (object.type === 'quota')
    return object.databases
      .toSorted((a, b) => b.alarms.length - a.alarms.length)
      .flatMap((each) => quotaBadges(each, words))
      .slice(0, 1);
  if (object.type !== 'watches') return [];
  return object.watches
    .filter(({ state }) => state === 'open')
    .map((watch) => ({
      symbol: 'watch',
      parts: [watch.key, watchStatus(watch, words)],
      isFailure: watch.fault !== undefined,
    }));
}

export function ObjectsStrip(): JSX.Element | undefined {
  const words = useMessages(englishObjects);
  const { objects, now } = useObjects(CHOICES);
  const badges = objects.flatMap((object) => badgesOf(object, now, words));
  if (badges.length === 0) return undefined;
  return (
    <ul className="objects-strip" aria-label={words.title}>
      {[...badges.entries()].map(([place, { symbol, parts, isFailure }]) => (
        <li key={place} data-tone={isFailure ? 'failure' : undefined}>
          <svg width={16} height={16} aria-hidden>
            {typeof symbol === 'number' ? (
              <Dial x={8} y={8} radius={6} share={symbol} />
            ) : (
              <Icon name={symbol} x={0} y={0} size={16} />
            )}
          </svg>
          <span>{parts.join(' · ')}</span>
        </li>
      ))}
    </ul>
  );
}
