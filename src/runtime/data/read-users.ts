/** Reads users, roles and the v2 tree as seen by one member. */

import { answered, askMember } from '#runtime/data/ask-member.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { AuthAnswer as MemberAuth, V2KeysAnswer } from '#etcd/server/contract/inspection.ts';
import type { AuthAnswer, AuthQuery, V2Answer, V2Query } from '#protocol/data/data.ts';

export async function readAuth(run: ReadableRun, { member }: AuthQuery): Promise<AuthAnswer> {
  const asked = await askMember(run, member, { type: 'auth' });
  if ('error' in asked)
    return {
      type: 'auth',
      enabled: false,
      revision: 0,
      users: [],
      roles: [],
      ...answered(run, member, asked.error),
    };
  // An `auth` inspection returns this type, and both sides are the same build.
  const { enabled, revision, users, roles } = asked.answer as unknown as MemberAuth;
  return { type: 'auth', enabled, revision, users, roles, ...answered(run, member) };
}

export async function readV2(run: ReadableRun, { member }: V2Query): Promise<V2Answer> {
  const asked = await askMember(run, member, { type: 'v2-keys' });
  if ('error' in asked)
    return {
      type: 'v2',
      enabled: false,
      index: 0,
      more: false,
      nodes: [],
      ...answered(run, member, asked.error),
    };
  // A `v2-keys` inspection returns this type.
  const { enabled, index, more, nodes } = asked.answer as unknown as V2KeysAnswer;
  return { type: 'v2', enabled, index, more, nodes, ...answered(run, member) };
}
