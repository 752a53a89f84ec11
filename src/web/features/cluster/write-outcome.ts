/** Sums up the latest write for the narration: whether it is committed, and who lacks it. */

import type { FeedItem } from '#protocol/feed.ts';
import type { Frame, LogCell, MemberView } from '#protocol/frame.ts';
import { shownLeaderOf } from '#protocol/member-roles.ts';
import { isSameEntry } from '#protocol/same-entry.ts';
import { hasFailed } from '#web/features/cluster/drawing/flight/feed-marks.ts';

export interface WriteOutcome {
  readonly type: 'outcome';
  /** The member whose log the entry is taken from. */
  readonly member: string;
  readonly entry: Pick<LogCell, 'index' | 'term' | 'label'>;
  readonly isCommitted: boolean;
  readonly lacking: readonly string[];
}

/** Returns undefined if the entry is older than the part of the log that a frame has. */
function hasEntry({ log, lastIndex, commit }: MemberView, entry: LogCell): boolean | undefined {
  const cell = log.cells.find(({ index }) => index === entry.index);
  if (cell !== undefined) return isSameEntry(cell, entry);
  if (lastIndex < entry.index) return false;
  return (entry.committed && commit >= entry.index) || undefined;
}

/** Returns undefined if there is no write, if it failed, or if the frame does not settle it. */
export function writeOutcome(
  { members, membership }: Pick<Frame, 'members' | 'membership'>,
  feed: readonly FeedItem[],
): WriteOutcome | undefined {
  if (membership === undefined || membership.clusterIds !== undefined) return undefined;
  // The latest write may have gone to a stale leader.
  const appender = feed.findLast(({ fact }) => fact.type === 'appended' && fact.label !== '');
  const leader =
    members.find(
      ({ name, role, life, term }) =>
        name === appender?.member && term === appender.term && role === 'leader' && life === 'up',
    ) ?? shownLeaderOf(members);
  const entry = leader?.log.cells.findLast(({ kind }) => kind === 'normal');
  if (leader === undefined || entry === undefined || hasFailed(entry, feed)) return undefined;
  const { index, term, label, committed } = entry;
  const current = members.filter(({ name }) => !membership.removed.includes(name));
  if (current.some((each) => hasEntry(each, entry) === undefined)) return undefined;
  // A different leader may have committed it, before or after this one's term.
  const mayBeCommitted = (): boolean =>
    term < leader.term || members.some((each) => each.commit >= index && hasEntry(each, entry));
  if (!committed && mayBeCommitted()) return undefined;
  const lacking = current.filter((each) => !hasEntry(each, entry)).map(({ name }) => name);
  return {
    type: 'outcome',
    member: leader.name,
    entry: { index, term, label },
    isCommitted: committed,
    lacking: [...lacking, ...membership.unstarted],
  };
}
