/** Finds the one fact that covers all events of a fault or repair. */

import {
  MESSAGE_CHANGES,
  type ActionEvent,
  type ClearedFault,
  type MemberChange,
} from '#protocol/action-event.ts';
import { diskDamageOf } from '#protocol/disk-damage.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { REPAIR_LINE } from '#protocol/repair-commands.ts';

export interface Action {
  /** The first command, or {@link REPAIR_LINE} if any is. Empty if the feed no longer has it. */
  readonly line: string;
  /** The last command. */
  command?: FeedItem;
  readonly results: FeedItem[];
  /** The running members whose WAL has a flipped bit. */
  readonly flipped: readonly string[];
}

const membersOf = (items: readonly FeedItem[]): readonly string[] =>
  items
    .flatMap(({ member }) => member ?? [])
    .toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1));

function changeOf({ fact }: FeedItem): MemberChange | undefined {
  switch (fact.type) {
    case 'killed':
      return fact.powerLoss ? 'lost-power' : 'killed';
    case 'started':
      return 'restarted';
    case 'became-pre-candidate':
      return 'timed-out';
    case 'frozen':
    case 'thawed':
      return fact.type;
    default:
      return undefined;
  }
}

/** Covers the same change to several members. */
export function summarizeMembers({ results }: Pick<Action, 'results'>): ActionEvent | undefined {
  const [change, ...others] = results.map(changeOf);
  if (change === undefined || others.some((other) => other !== change)) return undefined;
  if (others.length === 0 && change !== 'timed-out') return undefined;
  return { type: 'action', kind: 'members', change, members: membersOf(results) };
}

/** Covers the links that one command changed. Returns undefined for a single link. */
export function summarizeLinks(
  { line, results }: Pick<Action, 'line' | 'results'>,
  setting: string,
): ActionEvent | undefined {
  const links = results.flatMap(({ fact }) => (fact.type === 'link-changed' ? fact : []));
  const has = (from: string, to: string): boolean =>
    from === to || links.some((link) => link.from === from && link.to === to);
  const hasAll = (from: readonly string[], to: readonly string[]): boolean =>
    from.every((one) => to.every((other) => has(one, other)));
  const [first, second] = links;
  if (first === undefined || second === undefined) return undefined;
  const ends = [...new Set(links.flatMap(({ from, to }) => [from, to]))];
  if (hasAll(ends, ends)) {
    const isAll = /^play link all <?> all /.test(line);
    return { type: 'action', kind: 'links', ends, isAll, setting };
  }
  const isTwoWay = links.every(({ from, to }) => has(to, from));
  const hubs = ends.filter((end) => hasAll([end], ends));
  // In both directions, a side is either linked to everyone, or not linked within itself.
  const side =
    hubs.length > 0 ? hubs : ends.filter((end) => end === first.from || !has(first.from, end));
  const from = isTwoWay ? side : ends.filter((end) => links.some((link) => link.from === end));
  const to = ends.filter((end) =>
    links.some((link) => link.to === end && from.includes(link.from)),
  );
  return hasAll(from, to)
    ? { type: 'action', kind: 'link-group', from, to, isTwoWay, setting }
    : undefined;
}

/** Covers the election timers that one command set. Returns undefined for a single timer. */
export function summarizeTimers({ results }: Pick<Action, 'results'>): ActionEvent | undefined {
  const ticks = results.flatMap(({ fact }) => (fact.type === 'timer-set' ? fact.ticks : []));
  if (ticks.length < 2) return undefined;
  const isAligned = new Set(ticks).size === 1;
  return { type: 'action', kind: 'timers', members: membersOf(results), isAligned };
}

function summarizeMessage({ line }: Action): ActionEvent | undefined {
  const [, flag, delay = ''] = /^play message \d+ --(\w+) ?(.*)/.exec(line) ?? [];
  const change = MESSAGE_CHANGES.find((each) => each === flag);
  return (
    change && {
      type: 'action',
      kind: 'message',
      change,
      delay: delay.replace(/^([\d.]+)([a-z]+)$/, '$1 $2'),
    }
  );
}

const CLEARED: Partial<Record<FeedEvent['type'], ClearedFault>> = {
  healed: 'network',
  thawed: 'freeze',
  'timer-set': 'timers',
  'disk-changed': 'disk',
  'clock-changed': 'clock',
  'crash-armed': 'crash-point',
  'client-changed': 'retries',
};

function summarizeRepair(action: Action): ActionEvent | undefined {
  const { results, flipped } = action;
  const restarted = membersOf(results.filter(({ fact }) => fact.type === 'started'));
  // Any other failure keeps its own sentence.
  if (results.some(({ fact }) => fact.type === 'crashed' && !diskDamageOf(fact.reason)))
    return undefined;
  const members = [...membersOf(results.filter(({ fact }) => fact.type === 'crashed')), ...flipped];
  if (members.length > 0) return { type: 'action', kind: 'unrepaired', members };
  const isOnly = (type: FeedEvent['type']): boolean =>
    results.every(({ fact }) => fact.type === type);
  if (isOnly('healed') || isOnly('started') || isOnly('thawed')) return summarizeMembers(action);
  const cleared = [...new Set(results.flatMap(({ fact }) => CLEARED[fact.type] ?? []))];
  return { type: 'action', kind: 'repaired', cleared, restarted };
}

/** Returns undefined if the events are best told as they are. */
export function summarizeAction(action: Action): FeedEvent | undefined {
  if (action.line === REPAIR_LINE) return summarizeRepair(action);
  const facts = action.results.map(({ fact }) => fact);
  const [first, second] = facts;
  if (first === undefined) return summarizeMessage(action);
  if (first.type === 'link-changed') return summarizeLinks(action, first.setting);
  if (first.type === 'timer-set') return summarizeTimers(action);
  // A member that fails to start has not restarted.
  if (facts.length === 2 && second?.type === 'crashed') return second;
  return summarizeMembers(action);
}
