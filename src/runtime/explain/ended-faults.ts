/** Finds the faults that a repair ended, by following the history of every kind of fault. */

import { isSlowerThan } from '#runtime/requests/obstacle.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { Obstacle } from '#protocol/request-record.ts';
import type { RunOptions } from '#sim/run/options.ts';

/** A partition, exit, freeze, crash point or timer, or one setting of a link, disk or clock. */
export interface Fault {
  /** Its latest change. */
  readonly item: FeedItem;
  /** Its part of that change, as `name=value`. */
  readonly setting?: string;
  /** The event from which it was active, with any value. */
  readonly began: FeedItem;
  /** The event before which it cannot be told from a similar fault that has ended. */
  readonly unclearUntil?: FeedItem;
  /** How an explanation of an election would name it. */
  readonly obstacle?: Extract<Obstacle, { readonly from: string }> | undefined;
}

/** The active faults in the order in which they began. Each key starts with the fault's subject. */
type ActiveFaults = Map<string, Fault>;

const OBSTACLES: Readonly<Record<string, 'lossy-link' | 'slow-link'>> = {
  loss: 'lossy-link',
  latency: 'slow-link',
  bandwidth: 'slow-link',
};

/** Returns the part of the cluster whose faults an event changes, if any. */
function subjectOf({ fact, member }: FeedItem): string | undefined {
  switch (fact.type) {
    case 'partitioned':
    case 'link-changed':
    case 'healed':
      return 'network';
    case 'killed':
    case 'crashed':
    case 'crash-point':
    case 'stopped':
    case 'wiped':
    case 'frozen':
    case 'started':
    case 'thawed':
      return `${member} process`;
    case 'crash-armed':
    case 'disk-changed':
    case 'clock-changed':
    case 'timer-set':
      return `${member} ${fact.type}`;
    default:
      return undefined;
  }
}

export const changesFaults = (item: FeedItem): boolean => subjectOf(item) !== undefined;

/** Returns whether an event ends a fault, whichever command caused it. */
export const isEnding = ({ fact }: FeedItem): boolean =>
  fact.type === 'healed' || fact.type === 'started' || fact.type === 'thawed';

function endAll(active: ActiveFaults, prefix: string): void {
  for (const key of active.keys()) if (key.startsWith(prefix)) active.delete(key);
}

/** Setting a latency like the usual one is how a user ends a delay without a heal. */
function isUsualLatency(options: RunOptions, setting = ''): boolean {
  const [name = '', value = ''] = setting.split('=');
  const { peerLatency: latency, walLatency, backendLatency } = options;
  const usual = new Map(Object.entries({ latency, walLatency, backendLatency })).get(name);
  return usual !== undefined && !isSlowerThan(Number(/\.(\d+)us$/.exec(value)?.[1]), usual);
}

/** `tear=0` is a fault: it keeps no bytes. */
const isOff = (name: string, value: string): boolean =>
  value === 'false' || (name === 'rate' ? value === '1' : value === '0' && name !== 'tear');

/** Jumps add up, and last until the clock is right again. */
function jumpClock(active: ActiveFaults, key: string, jump: Fault, isHeal: boolean): void {
  const offset = [...active, [key, jump] as const]
    .filter(([other]) => other.startsWith(key))
    .reduce((sum, [, { setting = '' }]) => sum + parseInt(setting.replace('jump=', '')), 0);
  if (isHeal || offset === 0) endAll(active, key);
  else active.set(`${key} ${jump.item.id}`, jump);
}

function changeSetting(
  active: ActiveFaults,
  options: RunOptions,
  item: FeedItem,
  setting: string,
  isHeal: boolean,
): void {
  const [name = '', value = ''] = setting.split('=');
  // No repair restores a flipped bit.
  if (name.startsWith('corrupt')) return;
  const link = item.fact.type === 'link-changed' ? item.fact : undefined;
  const owner = `${subjectOf(item)} ${link === undefined ? '' : `${link.from} ${link.to} `}`;
  const key = owner + name;
  if (name === 'jump') return jumpClock(active, key, { item, setting, began: item }, isHeal);
  const before = active.get(key);
  const isUsual = isUsualLatency(options, setting);
  const endsDelay = isUsual && before !== undefined && !isUsualLatency(options, before.setting);
  if (!isHeal && !isOff(name, value) && !endsDelay) {
    const type = isUsual ? undefined : OBSTACLES[name];
    const obstacle = link && type && { type, from: link.from, to: link.to };
    active.set(key, { began: item, ...before, item, setting, obstacle });
    return;
  }
  active.delete(key);
  // Latency and bandwidth look the same, so the ended one may have caused all delays so far.
  for (const [other, fault] of active)
    if (other.startsWith(owner) && fault.obstacle && fault.obstacle.type === before?.obstacle?.type)
      active.set(other, { ...fault, unclearUntil: item });
}

function applyChange(
  active: ActiveFaults,
  options: RunOptions,
  item: FeedItem,
  isHeal: boolean,
): void {
  const { fact } = item;
  const key = `${subjectOf(item)} `;
  if ('setting' in fact) {
    for (const each of fact.setting.split(' ')) changeSetting(active, options, item, each, isHeal);
    return;
  }
  if (fact.type === 'healed') return endAll(active, key);
  // A wipe is not the reason that a member is down if it had already stopped.
  const before = active.get(key)?.item.fact.type;
  if (fact.type === 'wiped' && before !== undefined && before !== 'frozen') return;
  // A partition that changes its sides keeps its place in the order.
  if (fact.type !== 'partitioned') active.delete(key);
  const isDisarmed = fact.type === 'crash-armed' && fact.point === '';
  if (fact.type !== 'started' && fact.type !== 'thawed' && !isDisarmed)
    active.set(key, { item, began: item });
}

/** A timer that the user has set is a fault only if another has the same timeout. */
function withoutLoneTimers(faults: readonly Fault[]): readonly Fault[] {
  const ticks = faults.flatMap(({ item: { fact } }) =>
    fact.type === 'timer-set' ? fact.ticks : [],
  );
  return faults.filter(
    ({ item: { fact } }) =>
      fact.type !== 'timer-set' || ticks.indexOf(fact.ticks) !== ticks.lastIndexOf(fact.ticks),
  );
}

export interface FaultChanges {
  /** In the order in which they began. */
  readonly ended: readonly Fault[];
  readonly added: readonly Fault[];
  /** The changes that ended a fault whose start the history lacks. */
  readonly unprecedented: readonly FeedItem[];
}

/**
 * Compares the active faults before and after some changes.
 * @param isHeal whether `play heal --all` caused an event
 */
export function faultChanges(
  options: RunOptions,
  history: readonly FeedItem[],
  changes: readonly FeedItem[],
  isHeal: (item: FeedItem) => boolean,
): FaultChanges {
  const active: ActiveFaults = new Map();
  const apply = (item: FeedItem): void => applyChange(active, options, item, isHeal(item));
  history.forEach(apply);
  const before = [...active];
  changes.forEach(apply);
  const subjects = [...history, ...changes].map(subjectOf);
  return {
    ended: withoutLoneTimers(
      before.flatMap(([key, fault]) => (active.get(key)?.item === fault.item ? [] : fault)),
    ),
    added: [...active.values()].filter(
      ({ item }) => changes.includes(item) && item.fact.type !== 'timer-set',
    ),
    unprecedented: changes.filter(
      (item, i) =>
        subjects.indexOf(subjectOf(item)) === history.length + i &&
        (isHeal(item) || isEnding(item)),
    ),
  };
}
