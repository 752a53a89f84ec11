/** Compares the members' logs by their last entries (Raft §5.3 and §5.4.1). */

import { min } from 'd3';
import type { MemberView } from '#protocol/frame.ts';
import type { SafetyView } from '#protocol/safety.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { conflictingIndexes } from '#web/features/log/drawing/log-scene.ts';

/** Returns whether some leader does not replicate to every other member. */
const hasOutsiders = (members: readonly MemberView[]): boolean =>
  members.some(
    (leader) =>
      leader.role === 'leader' &&
      leader.life === 'up' &&
      members.some(({ name }) => ![leader, ...leader.progress].some((peer) => peer.name === name)),
  );

/** The members whose log differs from the most up-to-date one. */
interface LogDifferences {
  /** Whether that log is the latest leader's. Otherwise, an election decides which log survives. */
  readonly hasLeader: boolean;
  /** Logs that only lack entries. */
  readonly behind: readonly string[];
  /** Logs that end with an entry that the most up-to-date one does not have. */
  readonly diverged: readonly string[];
}

/** Returns undefined if there is nothing to compare, as with the logs of different clusters. */
function compareLogs(members: readonly MemberView[]): LogDifferences | undefined {
  const leader = members.find(
    ({ role, life, term }) =>
      role === 'leader' && life === 'up' && members.every(({ lastTerm }) => lastTerm <= term),
  );
  const newest =
    leader ?? members.toSorted((a, b) => b.lastTerm - a.lastTerm || b.lastIndex - a.lastIndex)[0];
  if (!newest?.lastIndex || members.length < 2 || hasOutsiders(members)) return undefined;
  const hasDiverged = ({ lastIndex, lastTerm }: MemberView): boolean => {
    // An older entry than those in the frame is at least far behind.
    const term = newest.log.cells.find(({ index }) => index === lastIndex)?.term ?? lastTerm;
    return lastIndex >= newest.lastIndex || term !== lastTerm;
  };
  const others = members.filter(
    (each) => each.lastTerm !== newest.lastTerm || each.lastIndex !== newest.lastIndex,
  );
  return {
    hasLeader: leader !== undefined,
    behind: others.filter((each) => !hasDiverged(each)).map(({ name }) => name),
    diverged: others.filter(hasDiverged).map(({ name }) => name),
  };
}

/**
 * Summarizes whether the logs match. Returns undefined if that is unknown.
 * @param canCompare the result of {@link canCompareLogs}
 * @param removed former members, which are no longer meant to keep up
 */
export function logStatus(
  all: readonly MemberView[],
  { log }: LocaleMessages,
  canCompare = true,
  removed: readonly string[] = [],
): string | undefined {
  const members = all.filter(({ name }) => !removed.includes(name));
  const conflict = min(conflictingIndexes(members));
  if (!canCompare) return conflict === undefined ? undefined : log.conflictAt(conflict);
  const found = compareLogs(members);
  if (found === undefined) return undefined;
  if (!found.hasLeader && found.diverged.length > 0) return log.conflictAt(conflict);
  const parts = (['behind', 'diverged'] as const).flatMap((kind) =>
    found[kind].length === 0 ? [] : log[kind](found[kind]),
  );
  return parts.join(' · ') || log.allMatch(members.length);
}

/** Returns false once Raft is violated, because equal last entries no longer imply equal logs. */
export const canCompareLogs = (safety: readonly SafetyView[]): boolean =>
  !safety.some(({ group, state }) => group === 'raft' && state === 'violated');
