/**
 * Chooses the majority that each candidate or leader is waiting for, or else the last one that it
 * reached. This depends only on the current state, so it is the same after a rewind or a skip.
 */

import type { MemberView, TallyView } from '#protocol/frame.ts';
import { emptyTally, leaderTally, voteTally } from '#protocol/tally.ts';
import type { MemberDetail } from '#runtime/frame/member-detail.ts';
import { simMemberOf, type SimState } from '#sim/state/sim-state.ts';

/** Returns whether any client is waiting for a read. */
export const isReading = ({ clients }: SimState): boolean =>
  [...clients.values()].some(({ calls }) =>
    [...calls.values()].some(({ method }) => method.endsWith('/Range')),
  );

export function talliesOf(
  core: SimState,
  members: readonly MemberView[],
  details: ReadonlyMap<number, MemberDetail>,
): readonly TallyView[] {
  const { links } = core;
  const voterIds = ({ number }: MemberView) => simMemberOf(core, number).status?.voters ?? [];
  return members.flatMap((member) => {
    if (member.life !== 'up') return [];
    if (member.role !== 'leader') return voteTally(member, members) ?? [];
    const ids = voterIds(member);
    const readAcks = details.get(member.number)?.readAcks;
    if (readAcks !== undefined && isReading(core))
      return { ...emptyTally(member, 'read', ids.length), counted: readAcks };
    const voters = members.filter(({ number }) =>
      ids.some((id) => core.slotById.get(id)?.actor === number),
    );
    const tally = leaderTally({
      leader: member,
      voters,
      size: ids.length,
      sizeOn: (each) => voterIds(each).length,
      isCutOff: ({ number }) =>
        links.isCut(member.number, number) || links.isCut(number, member.number),
    });
    // With this rule broken, a leader can enter a term without winning it, so it has no no-op.
    const isUnelected =
      core.options.broken.includes('lead-into-higher-term') && member.lastTerm < member.term;
    if (!isUnelected || tally?.subject !== 'vote') return tally ?? [];
    return { ...emptyTally(member, 'vote', ids.length), outcome: 'unelected' };
  });
}
