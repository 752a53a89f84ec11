/** Predicts the effect of a partition preset. */

import type { MemberView } from '#protocol/frame.ts';
import { isVoter } from '#protocol/member-roles.ts';

type Sides = readonly (readonly MemberView[])[];

/** Returns the sides that a preset's `play isolate` or `play partition` command creates. */
export function sidesOf(line: string, members: readonly MemberView[]): Sides {
  const named = line.split(' ')[2]?.split(',') ?? [];
  return [true, false].map((isNamed) =>
    members.filter(({ name }) => named.includes(name) === isNamed),
  );
}

/** Returns whether the running voters on some side are a majority of all voters. */
export function keepsQuorum(sides: Sides): boolean {
  const voters = sides.map((side) => side.filter(isVoter));
  const total = voters.flat().length;
  return voters.some((side) => side.filter(({ life }) => life === 'up').length * 2 > total);
}
