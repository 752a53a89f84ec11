/**
 * Slow request warnings (warnOfExpensiveRequest in server/etcdserver/util.go). Entries are timed
 * until they are applied, and reads from arrival to response. etcd uses the same message for both
 * and distinguishes them by a prefix.
 */

import type { AppliedRequest, RequestResponse } from '#etcd/server/responses/applied.ts';
import {
  AlarmResponse,
  CompactionResponse,
  DeleteRangeResponse,
  LeaseGrantResponse,
  LeaseRevokeResponse,
  PutResponse,
  RangeRequest,
  RangeResponse,
  ResponseHeader,
  TxnRequest,
  TxnResponse,
} from '#etcd/api/gen/rpc.ts';
import type { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';
import { KVService } from '#etcd/api/rpc.ts';
import type { ApiError } from '#etcd/api/errors.ts';
import type { Bytes } from '#base/bytes.ts';
import type { EventId, SimTime } from '#base/brand.ts';
import { goDuration } from '#base/text/go-duration.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import type { MessageCodec } from '#etcd/api/wire.ts';
import {
  formatRangeRequest,
  formatRaftRequest,
  formatTxnRequest,
} from '#etcd/server/logging/format-request.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';

interface SlowRequest {
  readonly prefix: string;
  readonly request: string;
  readonly response: string;
  readonly error: Pick<ApiError, 'message'> | undefined;
}

/** Reports whether work that started at `since` has exceeded the warning threshold. */
export const isSlow = (server: ServerState, since: SimTime): boolean =>
  server.out.now - since > settingsOf(server.config).warningApplyMicros;

function warnOfSlow(
  server: ServerState,
  since: SimTime,
  { prefix, request, response, error }: SlowRequest,
  cause: EventId,
): void {
  server.metrics.add('slowApplies');
  const expected = goDuration(settingsOf(server.config).warningApplyMicros);
  const fields = {
    took: goDuration(server.out.now - since),
    'expected-duration': expected,
    prefix,
    request,
    response,
  };
  server.out.log(
    'slow-apply',
    error === undefined ? fields : { ...fields, error: innerText(error.message) },
    cause,
  );
}

/** Converts an API error message back to the store's internal wording. */
const innerText = (message: string): string =>
  message
    .replace(/^etcdserver: mvcc:/, 'mvcc:')
    .replace(/^etcdserver: requested lease not found$/, 'lease not found');

/** An applied request and its outcome. */
export interface AppliedEntry {
  readonly request: InternalRaftRequest;
  readonly outcome: AppliedRequest['outcome'];
}

/** Warns about a slow apply. Called for the first entry applied after a held lock. */
export function warnOfSlowApply(
  server: ServerState,
  since: SimTime,
  { request, outcome }: AppliedEntry,
  cause: EventId,
): void {
  const response = outcome.ok ? applyResult(server, outcome.response) : '';
  warnOfSlow(
    server,
    since,
    {
      prefix: '',
      request: formatRaftRequest(request),
      response,
      error: outcome.ok ? undefined : outcome.error,
    },
    cause,
  );
}

const CODECS = {
  put: PutResponse,
  delete: DeleteRangeResponse,
  txn: TxnResponse,
  compact: CompactionResponse,
  'lease-grant': LeaseGrantResponse,
  'lease-revoke': LeaseRevokeResponse,
  alarm: AlarmResponse,
} as const;

/** At this point in etcd, the response header contains only the revision. */
const withRevision = <R extends object>(server: ServerState, response: R): R => ({
  ...response,
  header: ResponseHeader.create({ revision: BigInt(server.machine.kv.currentRevision) }),
});

function applyResult(server: ServerState, response: RequestResponse): string {
  if (!('value' in response)) return '';
  const codec: MessageCodec<unknown> = CODECS[response.type];
  return `size:${codec.encode(withRevision(server, response.value)).finish().length}`;
}

/**
 * Warns if a completed read was slow.
 * @param method KV Range or Txn; other methods are ignored
 */
export function warnOfSlowRead(
  server: ServerState,
  since: SimTime,
  { method, body }: { readonly method: string; readonly body: Bytes },
  outcome: { readonly response: object } | { readonly error: Pick<ApiError, 'message'> },
  cause: EventId,
): void {
  if (!isSlow(server, since)) return;
  const error = 'error' in outcome ? outcome.error : undefined;
  if (method === KVService.Range.path) {
    const response =
      'response' in outcome
        ? rangeResult(RangeResponse.create(withRevision(server, outcome.response)))
        : '';
    warnOfSlow(
      server,
      since,
      {
        prefix: 'read-only range ',
        request: formatRangeRequest(RangeRequest.decode(body)),
        response,
        error,
      },
      cause,
    );
  } else if (method === KVService.Txn.path) {
    const response =
      'response' in outcome
        ? txnResult(TxnResponse.create(withRevision(server, outcome.response)))
        : '';
    // 3.4 labels a read-only transaction as a range.
    const prefix = versionRules(server.config).labelsSlowTxn
      ? 'read-only txn '
      : 'read-only range ';
    warnOfSlow(
      server,
      since,
      { prefix, request: formatTxnRequest(TxnRequest.decode(body)), response, error },
      cause,
    );
  }
}

const rangeResult = (response: RangeResponse): string =>
  `range_response_count:${response.kvs.length} size:${RangeResponse.encode(response).finish().length}`;

function txnResult(response: TxnResponse): string {
  const counts = response.responses.flatMap(({ response: one }) =>
    one?.type === 'responseRange' ? [`range_response_count:${one.value.kvs.length}`] : [],
  );
  return `responses:<${counts.join(' ')}> size:${TxnResponse.encode(response).finish().length}`;
}
