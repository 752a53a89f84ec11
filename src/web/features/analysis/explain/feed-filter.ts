/** Filters the event feed by member, category and text. */

import type { ActionEvent } from '#protocol/action-event.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { longEventText } from '#web/shared/text/event-text.ts';

export type FeedGroup = 'election' | 'log' | 'request' | 'fault';
export const FEED_GROUPS: readonly FeedGroup[] = ['election', 'log', 'request', 'fault'];

/** Event types not listed here count as faults. */
const GROUP: Readonly<Partial<Record<FeedEvent['type'], FeedGroup>>> = {
  'election-timeout': 'election',
  'became-follower': 'election',
  'became-pre-candidate': 'election',
  'became-candidate': 'election',
  'became-leader': 'election',
  'stepped-down': 'election',
  'vote-granted': 'election',
  'vote-refused': 'election',
  'leader-refused': 'election',
  appended: 'log',
  replicated: 'log',
  acknowledged: 'log',
  'append-refused': 'log',
  truncated: 'log',
  committed: 'log',
  applied: 'log',
  saved: 'log',
  'snapshot-sent': 'log',
  'snapshot-applied': 'log',
  'log-compacted': 'log',
  recovered: 'log',
  forwarded: 'request',
  request: 'request',
  answered: 'request',
  'request-waiting': 'request',
  'request-resumed': 'request',
  'read-stale': 'request',
  'request-failed': 'request',
  'write-settled': 'request',
  'watch-created': 'request',
  'watch-fired': 'request',
  'watch-cancelled': 'request',
  'lease-expired': 'request',
};

/** Events of the fault group that are not failures. */
const HARMLESS: ReadonlySet<FeedEvent['type']> = new Set<FeedEvent['type']>([
  'started',
  'thawed',
  'healed',
  'command',
  'retried',
  'timer-set',
  'client-changed',
  'link-changed',
  'disk-changed',
  'clock-changed',
]);

const isHarmful = (action: ActionEvent): boolean =>
  action.kind === 'members'
    ? ['killed', 'lost-power', 'frozen'].includes(action.change)
    : action.kind === 'unrepaired';

/** Returns whether an event is a failure. A changed setting is not, since it can be a repair. */
export function isFailure(fact: FeedEvent): boolean {
  if (fact.type === 'action') return isHarmful(fact);
  if (fact.type === 'answered') return !fact.ok;
  if (fact.type === 'request-failed') return fact.kind !== 'stopped';
  if (fact.type === 'write-settled')
    return fact.result.type !== 'committed' || fact.result.problem !== undefined;
  return GROUP[fact.type] === undefined && !HARMLESS.has(fact.type);
}

export interface FeedFilter {
  /** Undefined matches all members. */
  readonly member: string | undefined;
  readonly group: FeedGroup | undefined;
  /** Words that the event's text must contain, ignoring case. */
  readonly text: string;
}

export const NO_FILTER: FeedFilter = { member: undefined, group: undefined, text: '' };

export const isFiltering = ({ member, group, text }: FeedFilter): boolean =>
  member !== undefined || group !== undefined || text.trim() !== '';

function concerns({ fact, member }: FeedItem, name: string): boolean {
  if (member === name || fact.type !== 'action') return member === name;
  if (fact.kind === 'repaired') return fact.restarted.includes(name);
  return 'members' in fact && fact.members.includes(name);
}

/** Returns the matching events in their original order. */
export function filterFeed(
  feed: readonly FeedItem[],
  { member, group, text }: FeedFilter,
  messages: LocaleMessages,
): readonly FeedItem[] {
  const wanted = text
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '');
  return feed.filter((item) => {
    if (member !== undefined && !concerns(item, member)) return false;
    if (group !== undefined && (GROUP[item.fact.type] ?? 'fault') !== group) return false;
    if (wanted.length === 0) return true;
    const sentence = longEventText(item, messages).toLowerCase();
    return wanted.every((word) => sentence.includes(word));
  });
}
