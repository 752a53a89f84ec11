/**
 * Decides what the caption is about: the result of the user's latest action, or news such as a new
 * leader, and the events that still matter after it.
 */

import { LOAD_CLIENT } from '#base/load-client.ts';
import { isUser } from '#i18n/user.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { Frame } from '#protocol/frame.ts';
import { writeOutcome, type WriteOutcome } from '#web/features/cluster/write-outcome.ts';
import { isActionResult } from '#web/shared/text/fold-actions.ts';

/**
 * - `news`, `success` and `failure` are results. Each ends the narration of everything before it.
 * - `election` steps matter only while a leader is needed and can be elected.
 * - `replication` steps are shown as they happen, but the caption does not rest on them.
 */
type Category = 'news' | 'success' | 'failure' | 'election' | 'replication' | 'traffic' | 'other';

const CATEGORIES: Partial<Readonly<Record<FeedEvent['type'], Category>>> = {
  'became-leader': 'news',
  started: 'news',
  stopped: 'news',
  violated: 'news',
  answered: 'success',
  'watch-created': 'success',
  'request-resumed': 'success',
  'request-waiting': 'failure',
  'read-stale': 'failure',
  'request-failed': 'failure',
  'write-settled': 'failure',
  'election-timeout': 'election',
  'became-pre-candidate': 'election',
  'became-candidate': 'election',
  'vote-granted': 'election',
  'vote-refused': 'election',
  'leader-refused': 'election',
  'became-follower': 'replication',
  recovered: 'replication',
  appended: 'replication',
  replicated: 'replication',
  'append-refused': 'replication',
  saved: 'replication',
  'ticks-lost': 'replication',
  acknowledged: 'replication',
  committed: 'replication',
  applied: 'replication',
  'log-compacted': 'replication',
};

export function categoryOf({ fact }: FeedItem): Category {
  if (isActionResult(fact)) return 'news';
  if ('client' in fact && fact.client === LOAD_CLIENT) return 'traffic';
  return CATEGORIES[fact.type] ?? 'other';
}

const isResult = (item: FeedItem): boolean =>
  ['news', 'success', 'failure'].includes(categoryOf(item));

const isWritten = ({ fact }: FeedItem): boolean =>
  fact.type === 'answered' && fact.ok && fact.isKeyWrite === true && !fact.mayStillFail;

/** Returns whether a leader appends or sends a write's entry in this event. */
const carries = ({ fact, member, term }: FeedItem, write: WriteOutcome | undefined): boolean =>
  write !== undefined &&
  (fact.type === 'appended' || fact.type === 'replicated') &&
  // A leader of another term may have a different entry at that index.
  (term === write.entry.term ||
    (member === write.member && (term ?? Infinity) > write.entry.term)) &&
  fact.index - fact.count < write.entry.index &&
  write.entry.index <= fact.index;

/** Events that are this close, in virtual µs, belong to the same election or request. */
const EPISODE_MICROS = 200_000;

export interface NarratedRun extends Pick<Frame, 'members' | 'membership' | 'headline' | 'now'> {
  readonly feed: readonly FeedItem[];
}

export interface LatestResult {
  /** The result and the events worth showing after it, oldest first. */
  readonly items: readonly FeedItem[];
  readonly hasTraffic: boolean;
}

export function latestResult(run: NarratedRun): LatestResult {
  const { headline, now } = run;
  // An error on its way to the user is not yet the ending, since etcdctl may retry.
  const feed = run.feed.filter(
    ({ fact, at }) =>
      fact.type !== 'answered' || fact.ok || !isUser(fact.client) || at + EPISODE_MICROS < now,
  );
  const start = feed.findLastIndex(isResult);
  const result = feed[start];
  const later = feed.slice(start + 1);
  const hasTraffic = later.some((item) => categoryOf(item) === 'traffic');
  const ending = result && categoryOf(result);
  const isSoon = ({ at }: FeedItem): boolean => at <= (result?.at ?? 0) + EPISODE_MICROS;
  const canElect =
    headline.type === 'no-leader' ? headline.quorumPossible : headline.type !== 'leader';
  const isForced =
    result?.fact.type === 'action' &&
    result.fact.kind === 'members' &&
    result.fact.change === 'timed-out';
  // Members catch up after a fault or repair. After any other result, that goes without saying.
  const showsCatchUp = result !== undefined && isActionResult(result.fact);
  const write = hasTraffic ? undefined : writeOutcome(run, run.feed);

  let hasNewAction = result === undefined;
  let isWriting = false;
  const matters = (item: FeedItem): boolean => {
    const [category, { type }] = [categoryOf(item), item.fact];
    if (category === 'traffic' || type === 'message-lost') return false;
    hasNewAction ||= type === 'command' || type === 'request';
    isWriting ||= carries(item, write) && (type === 'appended' ? !isSoon(item) : showsCatchUp);
    if (category === 'replication') return !hasTraffic && (hasNewAction || isWriting);
    if (category === 'election' && !canElect) return isForced && isSoon(item);
    if (hasNewAction) return type !== 'command';
    if (ending === 'failure' || (ending === 'success' && isSoon(item))) return false;
    return type !== 'forwarded';
  };
  // A write's commit can share a frame with its response, and is the reason for its success.
  const commit =
    result && isWritten(result) && !hasTraffic
      ? feed.findLast(({ fact }, at) => at < start && fact.type === 'committed')
      : undefined;
  const items = [commit, result, ...later.filter(matters)].filter((item) => item !== undefined);
  return { items, hasTraffic };
}

export type RestingEvent = { readonly type: 'fact'; readonly item: FeedItem } | WriteOutcome;

/** Returns whether the last events are about a write, which may otherwise be an old one. */
function isAbout(
  outcome: WriteOutcome,
  items: readonly FeedItem[],
  feed: readonly FeedItem[],
): boolean {
  const { entry, lacking } = outcome;
  const lastEnding = feed.findLast((item) => ['success', 'failure'].includes(categoryOf(item)));
  // After a failed request, members that catch up on an older write would read as its success.
  const hasCaughtUp =
    lacking.length === 0 &&
    items.some(({ fact }) => fact.type === 'applied' && fact.index === entry.index) &&
    (!lastEnding || categoryOf(lastEnding) === 'success');
  return items.some(
    (item) => carries(item, outcome) && (item.fact.type === 'appended' || hasCaughtUp),
  );
}

/** Returns whether an event is a repair, or a result that follows from one. */
function isRecovery({ fact }: FeedItem): boolean {
  if (fact.type === 'started') return fact.incarnation > 1;
  if (fact.type !== 'action')
    return ['healed', 'thawed', 'became-leader', 'request-resumed'].includes(fact.type);
  return fact.kind === 'members'
    ? ['restarted', 'thawed'].includes(fact.change)
    : fact.kind === 'repaired';
}

const startsRequest = ({ fact }: FeedItem): boolean =>
  fact.type === 'command' && !fact.line.startsWith('play ');

/** Returns the latest result or start of a request, disregarding any recovery since. */
export const lastBeforeRecovery = (feed: readonly FeedItem[]): FeedItem | undefined =>
  feed.findLast((each) => (isResult(each) ? !isRecovery(each) : startsRequest(each)));

/**
 * Returns the user's failed write if the cluster has only recovered since. The drawing and the
 * headline show a recovery, but not what became of the write.
 */
function standingFailure({ feed, headline, now }: NarratedRun): FeedItem | undefined {
  const resultAt = feed.findLast(isResult)?.at ?? now;
  if (headline.type !== 'leader' || now <= resultAt + EPISODE_MICROS) return undefined;
  const item = lastBeforeRecovery(feed);
  const fact = item?.fact;
  const hasFailed = fact?.type === 'request-failed' && fact.isWrite === true;
  return hasFailed || fact?.type === 'write-settled' ? item : undefined;
}

/** Returns the caption for a moment at which nothing is happening. */
export function restingEvent(
  run: NarratedRun,
  { items, hasTraffic }: LatestResult,
): RestingEvent | undefined {
  const failure = standingFailure(run);
  if (failure !== undefined) return { type: 'fact', item: failure };
  const at = items.findLastIndex((item) => categoryOf(item) !== 'replication');
  const item = items[at] ?? items.findLast(({ fact }) => fact.type === 'committed') ?? items.at(-1);
  if (item === undefined) return undefined;
  const outcome = writeOutcome(run, run.feed);
  // A success says enough if every member has the write.
  if (isWritten(item) && !hasTraffic && outcome?.lacking.length) return outcome;
  return outcome && isAbout(outcome, items.slice(at + 1), run.feed)
    ? outcome
    : { type: 'fact', item };
}
