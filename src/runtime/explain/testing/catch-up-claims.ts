/** Verifies reasons about a member that fell behind, from the members' states and the messages. */

import type { CatchUpFault } from '#protocol/explain/why.ts';
import type { Claims } from '#runtime/explain/testing/claim.ts';
import { isCut, simMemberOf, type WitnessSnapshot } from '#runtime/explain/testing/witness.ts';

function hasFault(still: WitnessSnapshot, name: string, fault: CatchUpFault): boolean {
  const slot = simMemberOf(still, name);
  if (slot === undefined) return false;
  if (fault === 'frozen') return slot.life === 'frozen';
  if (fault === 'down') return slot.life === 'dead' || slot.life === 'crashed';
  return still.slots.some(
    ({ actor, status }) => status?.role === 'leader' && isCut(still, actor, slot.actor),
  );
}

export const CATCH_UP_CLAIMS: Claims<'fell-behind' | 'caught-up'> = {
  'fell-behind': ({ member, index, fault }, m) =>
    [
      ...m
        .core('entries-appended')
        .filter(({ event }) => event.proposed && event.first <= index && index <= event.last),
      ...m
        .core('commit-advanced')
        .filter(
          ({ event }) =>
            event.reason === 'quorum' && event.previous < index && index <= event.index,
        ),
    ].some(({ at }) => m.witness.stills(at).some((still) => hasFault(still, member, fault))),
  'caught-up': ({ member, leader, first, last, after }, m) => {
    const { recorded, witness } = m;
    if (recorded?.actor !== m.actor(member) || recorded.at > m.at) return false;
    const delivered = witness.get(recorded.cause)?.event;
    const sent = delivered?.type === 'message-delivered' ? witness.get(delivered.sent) : undefined;
    if (sent?.event.type !== 'message-sent' || sent.actor !== m.actor(leader)) return false;
    const { message, index, entries } = sent.event;
    const isCarried =
      first === undefined
        ? message === 'MsgSnap' &&
          m
            .core('snapshot-sent')
            .some((each) => each.actor === sent.actor && each.event.index <= last) &&
          m
            .core('snapshot-restored')
            .some((each) => each.at === recorded.at && each.event.index === last)
        : message === 'MsgApp' && index < first && index + entries === last;
    return (
      isCarried &&
      (after === undefined ||
        witness.stillsBetween(0, recorded.at).some((still) => hasFault(still, member, after)))
    );
  },
};
