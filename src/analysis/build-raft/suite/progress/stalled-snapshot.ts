/** Works out how a snapshot keeps a follower behind. It has no influence on the verdict. */

import { fact, type WordedFact } from '#analysis/build-raft/rules/fact.ts';
import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { HealthyGroup } from '#analysis/build-raft/suite/progress/healthy-group.ts';
import { snapshotIndexOf } from '#analysis/build-raft/suite/public-state.ts';

/** @param agreed the last index up to which the member's log agrees with the leader's */
export function stalledSnapshot(
  group: HealthyGroup,
  member: Member,
  leader: Member,
  agreed: number,
): WordedFact[] {
  const calls = group.calls();
  const last = calls.findLast((call) => call.member === leader.id);
  const covered = snapshotIndexOf(leader);
  if (last === undefined || covered === 0) return [];
  const values = { member: member.id, leader: leader.id, covered };
  const received = calls.findLast(
    ({ member: id, event }) =>
      id === member.id && event.type === 'message' && event.message.type === 'InstallSnapshot',
  );
  if (agreed < covered) {
    const needed = fact('snapshot-needed', last, values);
    return received ? [needed, fact('snapshot-ignored', received, values)] : [needed];
  }
  const nextIndex = leader.state.volatile.nextIndex[member.id];
  return typeof nextIndex === 'number' && nextIndex <= covered
    ? [fact('snapshot-not-recorded', last, { ...values, nextIndex })]
    : [];
}
