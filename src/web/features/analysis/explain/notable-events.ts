/** Filters that hide routine events. */

import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { LOAD_CLIENT } from '#base/load-client.ts';
import { isActionResult } from '#web/shared/text/fold-actions.ts';
import { isUser } from '#i18n/user.ts';

/** Matches the cluster's internal housekeeping entries. */
const OWN_ENTRY = /^(empty|publish|cluster-version|conf-change\b)/;

function isQuiet(item: FeedItem): boolean {
  const { fact } = item;
  switch (fact.type) {
    case 'acknowledged':
    case 'saved':
    case 'ticks-lost':
      return true;
    case 'applied':
      return OWN_ENTRY.test(fact.label);
    case 'message-lost':
      // Losses from a cut link or dead receiver are visible in the cluster view. Random and manual
      // drops are worth listing.
      return fact.reason === 'dead' || fact.reason === 'cut' || /heartbeat/i.test(fact.kind);
    default:
      return false;
  }
}

/**
 * Identifies a step of a pre-vote or a stale leader's rejection, and the member that repeats the
 * attempt. Returns undefined for other events.
 */
function repeatedStep({
  fact,
  member,
}: FeedItem): readonly [sender: string, step: string] | undefined {
  if (member === undefined) return undefined;
  if (fact.type === 'leader-refused') return [fact.to, `${member} ${fact.staleTerm}`];
  if (fact.type === 'election-timeout' || fact.type === 'became-pre-candidate')
    return [member, fact.type];
  if (fact.type === 'vote-refused' && fact.pre) return [fact.to, `${member} ${fact.reason}`];
  return fact.type === 'vote-granted' && fact.pre ? [fact.to, member] : undefined;
}

/** Returns whether a member's next pre-vote is a new attempt, and not a retry. */
const endsPreVotes = (fact: FeedEvent): boolean =>
  fact.type === 'became-follower'
    ? fact.lead !== undefined
    : fact.type === 'became-candidate' || fact.type === 'vote-granted' || fact.type === 'applied';

/**
 * Returns the notable events in their original order. A member that cannot win a pre-vote retries
 * without end, so each step of it is listed once per fault. The same goes for a stale leader that
 * does not receive its rejections.
 */
export function notableEvents(feed: readonly FeedItem[]): readonly FeedItem[] {
  const listed = new Map<string | undefined, Set<string>>();
  return feed.filter((item) => {
    if (isQuiet(item)) return false;
    const repeated = repeatedStep(item);
    if (repeated === undefined) {
      if (isActionResult(item.fact) && item.fact.type !== 'healed') listed.clear();
      else if (endsPreVotes(item.fact)) listed.delete(item.member);
      return true;
    }
    const [sender, step] = repeated;
    const steps = listed.get(sender) ?? new Set();
    if (steps.has(step)) return false;
    listed.set(sender, steps.add(step));
    return true;
  });
}

/** Steps of an election or a request that its explanation covers. */
const STEPS: ReadonlySet<FeedEvent['type']> = new Set<FeedEvent['type']>([
  'became-follower',
  'became-pre-candidate',
  'vote-granted',
  'replicated',
  'append-refused',
  'applied',
  'forwarded',
  'recovered',
  'snapshot-sent',
  'watch-created',
  'command',
]);

/** Returns the sequence numbers of the responses that were retried, or that a record repeats. */
function reportedResponses(feed: readonly FeedItem[]): ReadonlySet<number> {
  const failed = new Set<string>();
  const retried = new Set<string>();
  const reported = new Set<number>();
  let staleAt: number | undefined;
  for (const { fact, seq, at } of feed.toReversed()) {
    if (fact.type === 'request-failed') failed.add(fact.label);
    else if (fact.type === 'read-stale') staleAt = at;
    else if (fact.type === 'answered' && isUser(fact.client) && at === staleAt) reported.add(seq);
    else if (fact.type === 'command') retried.clear();
    else if (fact.type === 'request' && isUser(fact.client)) retried.add(fact.label);
    else if (
      fact.type === 'answered' &&
      !fact.ok &&
      isUser(fact.client) &&
      (failed.has(fact.label) || retried.has(fact.label))
    )
      reported.add(seq);
  }
  return reported;
}

/** Returns the sequence numbers of the commits that include an entry that a client requested. */
function commitsOfWrites(feed: readonly FeedItem[]): ReadonlySet<number> {
  const commits = new Set<number>();
  /** By term, the first index that its leader appended. */
  const starts = new Map<number, number>();
  let writes: readonly { readonly index: number; readonly term: number }[] = [];
  for (const { fact, seq, term = 0 } of feed) {
    if (fact.type === 'appended') {
      const index = fact.index - fact.count + 1;
      starts.set(term, Math.min(index, starts.get(term) ?? index));
      // Only entries that a client requested have a label.
      if (fact.label !== '') writes = [...writes, { index, term }];
    } else if (fact.type === 'committed') {
      const covered = writes.filter((write) => write.index <= fact.index && write.term <= term);
      const isReplaced = (write: (typeof writes)[number]): boolean =>
        [...starts].some(
          ([each, first]) => write.term < each && each <= term && first <= write.index,
        );
      if (!covered.every(isReplaced)) commits.add(seq);
      writes = writes.filter((write) => !covered.includes(write));
    }
  }
  return commits;
}

/** Returns the events listed by default: elections, requests, their commits, and faults. */
export function keyEvents(feed: readonly FeedItem[]): readonly FeedItem[] {
  const commits = commitsOfWrites(feed);
  const reported = reportedResponses(feed);
  return notableEvents(feed).filter(({ fact, seq }) => {
    if (reported.has(seq)) return false;
    switch (fact.type) {
      case 'appended':
        return false;
      case 'committed':
        return commits.has(seq);
      case 'request':
        return fact.client !== LOAD_CLIENT;
      case 'answered':
        return fact.client !== LOAD_CLIENT || !fact.ok;
      case 'started':
        return fact.incarnation > 1;
      default:
        return !STEPS.has(fact.type);
    }
  });
}
