/** Classifies a real cluster's response to a change. */

import { Code, errorFromStatus, ERRORS, mayFollowWrite } from '#etcd/api/errors.ts';
import { KVService } from '#etcd/api/rpc.ts';
import type { ChangeOutcome, RemoteFailure } from '#protocol/remote.ts';
import { fromJson } from '#runtime/remote/call.ts';
import { isError, type GatewayFailure, type GatewayResult } from '#runtime/remote/gateway.ts';

/** Failures that stop a request before etcd's API receives it. */
const UNDELIVERED: ReadonlySet<RemoteFailure> = new Set([
  'refused',
  'unknown-host',
  'has-no-tls',
  'not-trusted',
  'wrong-name',
  'wants-certificate',
  'rejects-certificate',
  'common-name',
]);

function isRefusal({ kind, code, detail }: GatewayFailure): boolean {
  if (kind !== 'said') return UNDELIVERED.has(kind);
  // A proxy's error has no code.
  if (code === undefined) return false;
  // The messages for these two codes vary between releases.
  if (code === Code.FailedPrecondition || code === Code.ResourceExhausted) return true;
  return errorFromStatus(code, detail)?.effect === 'definite';
}

/** Returns undefined if the exit code says enough. */
export function changeOutcome(path: string, answer: GatewayResult): ChangeOutcome | undefined {
  if (answer.type === 'trouble') {
    if (isError(answer, ERRORS.PermissionDenied)) return { type: 'denied' };
    if (isError(answer, ERRORS.RequestTooLarge)) return { type: 'too-large' };
    if (mayFollowWrite(answer.detail)) return { type: 'unknown', reason: 'no-space' };
    return isRefusal(answer) ? undefined : { type: 'unknown' };
  }
  const isTxn = path === KVService.Txn.path;
  if (!isTxn && path !== KVService.Put.path) return undefined;
  const response = isTxn
    ? fromJson(KVService.Txn, answer.text)
    : fromJson(KVService.Put, answer.text);
  if (response?.header === undefined) return { type: 'unknown' };
  if ('succeeded' in response && !response.succeeded) return { type: 'conflict' };
  return { type: 'stored', revision: Number(response.header.revision) };
}
