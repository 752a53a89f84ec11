/** Calls of the Lock and Election services: each begins a recipe (recipes.ts). */

import * as election from '#etcd/api/gen/election.ts';
import * as lock from '#etcd/api/gen/lock.ts';
import { DeleteRangeRequest } from '#etcd/api/gen/rpc.ts';
import { ElectionService, KVService, LockService } from '#etcd/api/rpc.ts';
import { Code } from '#etcd/api/errors.ts';
import type { Bytes } from '#base/bytes.ts';
import { fail } from '#etcd/server/answers/answer.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import { newRecipe, type Recipe } from '#etcd/server/state/inner-calls.ts';
import type { Parts } from '#etcd/server/state/parts.ts';
import { ownerRange } from '#etcd/server/requests/recipe-requests.ts';
import { observe, openSession } from '#etcd/server/requests/recipes.ts';

type Handler = (m: Parts, call: OpenCall, body: Bytes) => void;

const inSession = (m: Parts, call: OpenCall, fields: Partial<Recipe>): void =>
  openSession(m, newRecipe(call, 'session', fields), call.event);

/** What the client was told of its leadership. */
function ofLeader(m: Parts, call: OpenCall, leader: election.LeaderKey | undefined, fields: Partial<Recipe> = {}): void {
  if (leader === undefined) fail(m, call.id, { code: Code.Unknown, message: '"leader" field must be provided' }, call.event);
  else inSession(m, call, { name: leader.name, key: leader.key, revision: leader.rev, lease: leader.lease, ...fields });
}

/** Handlers by path. */
export const CONCURRENCY_HANDLERS: readonly (readonly [string, Handler])[] = [
  [
    LockService.Lock.path,
    (m, call, body) => {
      const { name, lease } = lock.LockRequest.decode(body);
      inSession(m, call, { name: name.slice(), lease });
    },
  ],
  [
    LockService.Unlock.path,
    (m, call, body) => {
      const { key } = lock.UnlockRequest.decode(body);
      m.inner.ask(newRecipe(call, 'question', {}), KVService.DeleteRange, DeleteRangeRequest.create({ key }), call.event);
    },
  ],
  [
    ElectionService.Campaign.path,
    (m, call, body) => {
      const { name, lease, value } = election.CampaignRequest.decode(body);
      inSession(m, call, { name: name.slice(), lease, value: value.slice() });
    },
  ],
  [
    ElectionService.Proclaim.path,
    (m, call, body) => {
      const { leader, value } = election.ProclaimRequest.decode(body);
      ofLeader(m, call, leader, { value: value.slice() });
    },
  ],
  [ElectionService.Resign.path, (m, call, body) => ofLeader(m, call, election.ResignRequest.decode(body).leader)],
  [
    ElectionService.Leader.path,
    (m, call, body) => {
      const { name } = election.LeaderRequest.decode(body);
      m.inner.ask(newRecipe(call, 'question', {}), KVService.Range, ownerRange(name), call.event);
    },
  ],
  [
    ElectionService.Observe.path,
    (m, call, body) => observe(m, newRecipe(call, 'observe-find', { name: election.LeaderRequest.decode(body).name.slice() }), call.event),
  ],
];
