/** Decides which question the caption's "Why?" link asks. */

import type { FeedItem } from '#protocol/feed.ts';
import type { Selection } from '#protocol/selection.ts';
import { categoryOf } from '#web/features/cluster/latest-result.ts';
import type { CaptionEvent } from '#web/features/cluster/newest-event.ts';
import { eventSubject } from '#web/shared/text/event-subject.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/** Returns the subject of the link, if the caption has one. */
export function subjectOf(event: CaptionEvent | undefined): Selection | undefined {
  if (event?.type === 'outcome') {
    const { index, term } = event.entry;
    return { type: 'entry', member: event.member, index, term };
  }
  return event?.type === 'fact' ? eventSubject(event.item) : undefined;
}

function isRepair({ fact }: FeedItem): boolean {
  if (fact.type === 'started') return fact.incarnation > 1;
  const kind =
    fact.type !== 'action' ? fact.type : fact.kind === 'members' ? fact.change : fact.kind;
  return ['healed', 'thawed', 'restarted', 'repaired', 'unrepaired'].includes(kind);
}

/**
 * Returns whether to ask why there is no leader instead. Requests and repairs keep their own
 * answers, and so do the steps of an election, until it has taken longer than any timer runs.
 */
export function isAboutOutage(
  item: FeedItem | undefined,
  { frame, timeline }: Pick<PlaygroundState, 'frame' | 'timeline'>,
): boolean {
  if (item === undefined || frame?.headline.type !== 'no-leader') return false;
  if (frame.members.some(({ life, role }) => life === 'up' && role === 'leader')) return false;
  const category = categoryOf(item);
  if (category === 'success' || category === 'failure' || item.fact.type === 'violated')
    return false;
  const losses = timeline.map((band) => (band.type === 'term' ? (band.leaderTo ?? 0) : 0));
  const lostAt = Math.max(0, ...losses.filter((at) => at <= frame.now));
  // The outage matters more if a repair left no quorum, or if the restart of a leader caused it.
  if (isRepair(item) && frame.headline.quorumPossible && lostAt < item.at) return false;
  return category !== 'election' || frame.now - lostAt > 2 * frame.run.electionMicros;
}
