/** Error responses for failed v2 API calls. */

import type { ApiError } from '#etcd/api/errors.ts';
import type { EventId } from '#base/brand.ts';
import { v2Error, V2Code } from '#etcd/v2store/error.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { sendKeyError, sendMessage } from '#etcd/server/responses/v2.ts';
import type { V2Call } from '#etcd/server/state/v2-calls.ts';
import { failMemberChange } from '#etcd/server/responses/v2-members.ts';

/** Fails a v2 call whose request timed out or was not applied. */
export function failV2(
  server: ServerState,
  open: OpenCall,
  error: Pick<ApiError, 'code' | 'message'>,
  cause: EventId,
): void {
  const state: V2Call | undefined = server.v2.take(open.id);
  if (state?.type === 'members') failMemberChange(server, open.id, state, error, cause);
  else if (state?.type === 'auth')
    sendMessage(server, open.id, 500, 'Internal Server Error', cause);
  else sendKeyError(server, open.id, v2Error(V2Code.RaftInternal, error.message), false, cause);
}
