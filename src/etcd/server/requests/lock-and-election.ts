/** Lock and Election RPCs. Each starts a recipe (lock-protocol.ts). */

import * as election from '#etcd/api/gen/election.ts';
import * as lock from '#etcd/api/gen/lock.ts';
import { DeleteRangeRequest } from '#etcd/api/gen/rpc.ts';
import { ElectionService, KVService, LockService } from '#etcd/api/rpc.ts';
import { Code } from '#etcd/api/errors.ts';
import type { Bytes } from '#base/bytes.ts';
import { fail } from '#etcd/server/responses/respond.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import { newRecipe, type Recipe } from '#etcd/server/state/inner-calls.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { ownerRange } from '#etcd/server/requests/recipe-requests.ts';
import { observe, openSession } from '#etcd/server/requests/lock-protocol.ts';

type Handler = (server: ServerState, call: OpenCall, body: Bytes) => void;

const inSession = (server: ServerState, call: OpenCall, fields: Partial<Recipe>): void =>
  openSession(server, newRecipe(call, 'session', fields), call.event);

/** Starts a session from the leader key that the client received. */
function startLeaderSession(
  server: ServerState,
  call: OpenCall,
  leader: election.LeaderKey | undefined,
  fields: Partial<Recipe> = {},
): void {
  if (leader === undefined)
    fail(
      server,
      call.id,
      { code: Code.Unknown, message: '"leader" field must be provided' },
      call.event,
    );
  else
    inSession(server, call, {
      name: leader.name,
      key: leader.key,
      revision: leader.rev,
      lease: leader.lease,
      ...fields,
    });
}

/** Handlers by gRPC method path. */
export const CONCURRENCY_HANDLERS: readonly (readonly [string, Handler])[] = [
  [
    LockService.Lock.path,
    (server, call, body) => {
      const { name, lease } = lock.LockRequest.decode(body);
      inSession(server, call, { name: name.slice(), lease });
    },
  ],
  [
    LockService.Unlock.path,
    (server, call, body) => {
      const { key } = lock.UnlockRequest.decode(body);
      server.inner.ask(
        newRecipe(call, 'question', {}),
        KVService.DeleteRange,
        DeleteRangeRequest.create({ key }),
        call.event,
      );
    },
  ],
  [
    ElectionService.Campaign.path,
    (server, call, body) => {
      const { name, lease, value } = election.CampaignRequest.decode(body);
      inSession(server, call, { name: name.slice(), lease, value: value.slice() });
    },
  ],
  [
    ElectionService.Proclaim.path,
    (server, call, body) => {
      const { leader, value } = election.ProclaimRequest.decode(body);
      startLeaderSession(server, call, leader, { value: value.slice() });
    },
  ],
  [
    ElectionService.Resign.path,
    (server, call, body) =>
      startLeaderSession(server, call, election.ResignRequest.decode(body).leader),
  ],
  [
    ElectionService.Leader.path,
    (server, call, body) => {
      const { name } = election.LeaderRequest.decode(body);
      server.inner.ask(
        newRecipe(call, 'question', {}),
        KVService.Range,
        ownerRange(name),
        call.event,
      );
    },
  ],
  [
    ElectionService.Observe.path,
    (server, call, body) =>
      observe(
        server,
        newRecipe(call, 'observe-find', { name: election.LeaderRequest.decode(body).name.slice() }),
        call.event,
      ),
  ],
];
