/** Puts the entries that a snapshot replaces back in front of a member's log. */

import type { Log } from '#analysis/build-raft/rules/entries.ts';
import { expanded } from '#protocol/build-raft/compacted.ts';
import type { RaftState, Snapshot } from '#protocol/build-raft/handler.ts';
import type { RunEvent } from '#protocol/build-raft/run.ts';

/**
 * By log matching, an index and a term identify a whole prefix. A snapshot with a wrong label gets
 * the closest log instead, and `snapshot-integrity` then ends the run.
 */
function logNamedBy({ index, term }: Snapshot, own: Log, events: readonly RunEvent[]): Log {
  if (own[index]?.term === term) return own;
  const states = events.filter((event) => event.type === 'handler').map(({ after }) => after);
  const found =
    states.findLast(({ persistent }) => persistent.log[index]?.term === term) ??
    states.findLast(({ volatile }) => volatile.commitIndex >= index);
  return found?.persistent.log ?? own;
}

/** Returns the state to record for a solution's answer. */
export function withFullLog(
  answer: RaftState,
  before: RaftState,
  events: readonly RunEvent[],
): RaftState {
  const { snapshot, log } = answer.persistent;
  if (snapshot === undefined) return answer;
  return expanded(answer, before, () => {
    const named = logNamedBy(snapshot, before.persistent.log, events);
    if (snapshot.index >= named.length) return named;
    return [...named.slice(0, snapshot.index + 1), ...log.slice(1)];
  });
}
