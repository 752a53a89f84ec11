/** Finds the member that lines refer to. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';

/** Returns the member's name, or its ID if the input does not name it. */
export const nameOfId = ({ members }: Facts, id: string | undefined): string | undefined =>
  id === undefined ? undefined : (members.find((member) => member.id === id)?.name ?? id);

/** Returns the member that wrote all of the lines, if one did. */
export function soleWriter(all: readonly Occurrence[]): string | undefined {
  const member = all[0]?.member;
  return all.every((one) => one.member === member) ? member : undefined;
}
