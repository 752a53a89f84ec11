/** Reads data in a solution's own format. */

import type { RaftState } from '#protocol/build-raft/handler.ts';

/** Returns each primitive value in some data, with a path such as `links.s1.cursor`. */
export function leavesOf(data: unknown, path = ''): [string, unknown][] {
  if (typeof data !== 'object' || data === null) return [[path, data]];
  return Object.entries(data).flatMap(([key, value]) =>
    leavesOf(value, path === '' ? key : `${path}.${key}`),
  );
}

/** Returns a member's own volatile fields under the name by which its code knows them. */
export const extraOf = ({ volatile: { extra } }: RaftState): { readonly extra: unknown } => ({
  extra,
});
