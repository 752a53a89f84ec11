/** Result types for applying a log entry. */

import type { V2Result } from '#etcd/v2store/store.ts';
import type { Bytes } from '#base/bytes.ts';
import type {
  AlarmResponse,
  CompactionResponse,
  DeleteRangeResponse,
  LeaseGrantResponse,
  LeaseRevokeResponse,
  PutResponse,
  TxnResponse,
} from '#etcd/api/gen/rpc.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { EventId } from '#base/brand.ts';
import type { ApiError } from '#etcd/api/errors.ts';

/** The state machine's response, or etcd's error. */
export type Applied<T> =
  | { readonly ok: true; readonly response: T }
  | { readonly ok: false; readonly error: ApiError };

export const applied = <T>(response: T): Applied<T> => ({ ok: true, response });

export const applyFailure = (error: ApiError): Applied<never> => ({ ok: false, error });

/** Sends the response for an applied entry to the waiting call. */
export type SendResponse = (server: ServerState, call: CallId, cause: EventId) => void;

export type RequestResponse =
  | { readonly type: 'put'; readonly value: PutResponse }
  | { readonly type: 'delete'; readonly value: DeleteRangeResponse }
  | { readonly type: 'txn'; readonly value: TxnResponse }
  /**
   * `waitsFor` delays the response until physical compaction of that revision finishes. 0 means no
   * delay.
   */
  | { readonly type: 'compact'; readonly value: CompactionResponse; readonly waitsFor: number }
  | { readonly type: 'lease-grant'; readonly value: LeaseGrantResponse }
  | { readonly type: 'lease-revoke'; readonly value: LeaseRevokeResponse }
  | { readonly type: 'alarm'; readonly value: AlarmResponse }
  | { readonly type: 'auth'; readonly send: SendResponse }
  | { readonly type: 'v2'; readonly result: V2Result }
  | { readonly type: 'downgrade' }
  | { readonly type: 'nothing' };

/** The outcome of an entry, with a short label and its first key for the trace. */
export interface AppliedRequest {
  readonly what: string;
  readonly key: Bytes | undefined;
  readonly outcome: Applied<RequestResponse>;
}
