/** Selects members for queries that compare their data. */

import { isLoaded, type SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** Returns the members of `member`'s cluster. A run can contain several clusters. */
export const clusterOf = ({ slots }: SimState, member: SimMember): readonly SimMember[] =>
  slots.filter(
    (each) =>
      each === member || (each.cluster?.id === member.cluster?.id && each.ended !== 'removed'),
  );

/** Returns the running member with the highest revision. */
export const freshestOf = (members: readonly SimMember[]): SimMember | undefined =>
  members
    .filter(isLoaded)
    .toSorted((a, b) => (b.status?.revision ?? 0) - (a.status?.revision ?? 0))[0];
