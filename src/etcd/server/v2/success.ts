import type { EventId } from '#base/brand.ts';
import type { V2Result } from '#etcd/v2store/store.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { sendKeyResult } from '#etcd/server/responses/v2.ts';
import { continueAuth } from '#etcd/server/v2/auth.ts';

/** Completes or continues a v2 call after its request is applied. */
export function completeV2Call(
  server: ServerState,
  open: OpenCall,
  result: V2Result,
  cause: EventId,
): void {
  const state = server.v2.get(open.id);
  if (state?.type === 'auth') {
    continueAuth(server, open, { ...state, results: [...state.results, result] }, cause);
    return;
  }
  server.v2.take(open.id);
  server.calls.close(open.id);
  if (state?.type === 'keys')
    sendKeyResult(server, open.id, result, { isHead: false, noValue: state.noValue }, cause);
}
