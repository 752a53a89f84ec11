/** Checks the reason that the narration gives for a failed request. */

import {
  isCut,
  simMemberOf,
  type SimMemberSnapshot,
  type WitnessSnapshot,
} from '#runtime/explain/testing/witness.ts';
import type { Wordings } from '../checks.ts';
import { isAlive } from '../evidence.ts';

/** Creates a check of the member that a reason names. */
const named =
  (holds: (member: SimMemberSnapshot, still: WitnessSnapshot) => boolean) =>
  ([name = '']: string[], still: WitnessSnapshot): boolean => {
    const member = simMemberOf(still, name);
    return member !== undefined && holds(member, still);
  };

function reachesMajority({ actor }: SimMemberSnapshot, still: WitnessSnapshot): boolean {
  const reached = still.slots.filter(
    (each) =>
      each.life === 'up' && !isCut(still, actor, each.actor) && !isCut(still, each.actor, actor),
  );
  return reached.length * 2 > still.slots.length;
}

export const REASONS: Wordings<WitnessSnapshot> = [
  [/^(\S+) is not running$/, named((member) => !isAlive(member))],
  [/^(\S+) is frozen$/, named(({ life }) => life === 'frozen')],
  [/^(\S+) has no leader$/, named(({ life, status }) => life === 'up' && status?.lead === 0n)],
  [
    /^(\S+) cannot reach a majority$/,
    named((member, still) => member.life === 'up' && !reachesMajority(member, still)),
  ],
];
