/** Reads users, roles and the v2 tree as seen by one member. */

import { responseBase, queryMember } from '#runtime/data/query-member.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { AuthQueryResult, AuthQuery, V2QueryResult, V2Query } from '#protocol/data/data.ts';

export async function readAuth(run: ReadableRun, { member }: AuthQuery): Promise<AuthQueryResult> {
  const asked = await queryMember(run, member, { type: 'auth' });
  if ('error' in asked)
    return {
      type: 'auth',
      enabled: false,
      revision: 0,
      users: [],
      roles: [],
      ...responseBase(run, member, asked.error),
    };
  const { enabled, revision, users, roles } = asked.answer;
  return { type: 'auth', enabled, revision, users, roles, ...responseBase(run, member) };
}

export async function readV2(run: ReadableRun, { member }: V2Query): Promise<V2QueryResult> {
  const asked = await queryMember(run, member, { type: 'v2-keys' });
  if ('error' in asked)
    return {
      type: 'v2',
      enabled: false,
      index: 0,
      more: false,
      nodes: [],
      ...responseBase(run, member, asked.error),
    };
  const { enabled, index, more, nodes } = asked.answer;
  return { type: 'v2', enabled, index, more, nodes, ...responseBase(run, member) };
}
