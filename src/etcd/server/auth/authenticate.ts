/**
 * The Authenticate RPC. The receiving member checks the password, and the token is replicated
 * through Raft.
 */

import { AuthenticateRequest } from '#etcd/api/gen/rpc.ts';
import type { EventId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { createPrng } from '#base/prng.ts';
import { fail } from '#etcd/server/responses/respond.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { proposeCall } from '#etcd/server/proposals/propose.ts';

const TOKEN_LETTERS = 16;
const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';

/**
 * Checks the password and proposes a token. Runs after a linearizable read, so that the users and
 * auth revision are current.
 */
export function authenticate(
  server: ServerState,
  call: OpenCall,
  body: Bytes,
  cause: EventId,
): void {
  const { name, password } = AuthenticateRequest.decode(body);
  const refusal = server.machine.auth.checkPassword(name, password);
  if (refusal !== undefined) {
    fail(server, call.id, refusal, cause);
    return;
  }
  const random = createPrng(
    server.config.seed,
    `token/${server.config.name}/${server.info.incarnation}/${server.machine.appliedIndex}/${call.id.client}/${call.id.call}`,
  );
  const simpleToken = Array.from(
    { length: TOKEN_LETTERS },
    () => LETTERS[random.nextBelow(LETTERS.length)] ?? 'a',
  ).join('');
  proposeCall(server, call.id, { authenticate: { name, password: '', simpleToken } }, cause);
}
