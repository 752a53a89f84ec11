/**
 * Chooses a client's next requests. Most come from the differential generators. The rest are
 * combinations that those rarely produce, or that need a clock and an open stream.
 */

import { authOperation } from '#node/differential/generate-auth.ts';
import { key, kvOperation, putRequest, rangeRequest } from '#node/differential/generate-kv.ts';
import {
  createRequest,
  leaseOperation,
  lockOperation,
} from '#node/differential/generate-services.ts';
import { post, type DifferentialOperation } from '#node/differential/operation.ts';
import { b64, type Fields, type RandomSource } from '#node/differential/random-source.ts';

export interface Workload {
  readonly hasAuth: boolean;
  /** Locks and elections write keys that their requests do not name. */
  readonly hasLocks: boolean;
  readonly refusesNegativeWatches: boolean;
}

export const LARGE_VALUE_BYTES = 100_000;
const LARGE_VALUE = b64('L'.repeat(LARGE_VALUE_BYTES));
const EVERYTHING = { key: 'AA==', range_end: 'AA==' } as const;

const shortLease = (d: RandomSource): string => d.of('1', '2', '3');
const plainPut = (d: RandomSource): Fields => ({ key: key(d), value: b64(`p${d.below(99)}`) });
const recent = (d: RandomSource, revision: number): number =>
  Math.max(1, revision + 1 - d.below(6));

/** Generates a transaction whose deletes overlap its put in ways that etcd does not reject. */
function overlappingWrites(d: RandomSource): Fields {
  const put = d.chance(0.8) ? plainPut(d) : putRequest(d);
  const write = { request_put: put };
  const clear = { request_delete_range: { key: d.of(put['key'], 'AA=='), range_end: 'AA==' } };
  const read = { request_range: { ...rangeRequest(d), ...EVERYTHING } };
  const nested = (op: Fields): Fields => ({ request_txn: { success: [op] } });
  return {
    success: d.of<readonly Fields[]>(
      [clear, write],
      [clear, read, write, read],
      [write, clear],
      [clear, write, clear],
      [nested(write), nested({ request_delete_range: { key: put['key'], prev_kv: true } })],
    ),
  };
}

function watchRequest(d: RandomSource, revision: number, workload: Workload): Fields {
  const fields = {
    ...createRequest(d),
    ...(d.chance(0.4) && EVERYTHING),
    ...(d.chance(0.4) && { start_revision: recent(d, revision) }),
  };
  // Before 3.6, a watch from revision -1 makes other watchers lose events, which is a violation.
  const isHarmful = fields.start_revision === -1 && !workload.refusesNegativeWatches;
  return { create_request: isHarmful ? { ...fields, start_revision: -2 } : fields };
}

const onWatchStream = (...messages: readonly Fields[]): DifferentialOperation =>
  post('/v3/watch', messages.map((message) => JSON.stringify(message)).join(''));

/**
 * Returns requests to send at the same time.
 * @param revision the cluster's current revision
 */
export function nextRequests(
  d: RandomSource,
  revision: number,
  workload: Workload,
): readonly DifferentialOperation[] {
  const put = (fields: Fields): DifferentialOperation => post('/v3/kv/put', fields);
  const watchMessage = (): Fields =>
    d.weighted<Fields>([
      [4, () => watchRequest(d, revision, workload)],
      [2, () => ({ progress_request: {} })],
      [2, () => ({ cancel_request: { watch_id: d.of(0, 1, 1, 2, 7, -1) } })],
    ]);
  const compact = (): DifferentialOperation =>
    post('/v3/kv/compaction', { revision: recent(d, revision), physical: d.chance(0.5) });
  const readAll = (): Fields => ({ ...rangeRequest(d), ...EVERYTHING });
  return d.weighted<readonly DifferentialOperation[]>([
    [12, () => [kvOperation(d)]],
    [6, () => [put(plainPut(d))]],
    [2, () => [post('/v3/kv/txn', overlappingWrites(d))]],
    [2, () => [post('/v3/kv/range', readAll())]],
    [1, () => [post('/v3/kv/range', { ...readAll(), revision: recent(d, revision) })]],
    [1, () => [put({ key: key(d), ...d.of({ ignore_value: true }, { ignore_lease: true }) })]],
    [0.4, () => [compact()]],
    [
      0.6,
      () => [
        post('/v3/kv/txn', overlappingWrites(d)),
        post('/v3/kv/compaction', { revision: revision + 1 }),
        onWatchStream({
          create_request: { ...createRequest(d), ...EVERYTHING, start_revision: revision + 1 },
        }),
      ],
    ],
    [4, () => [onWatchStream(...d.list(1, 3, watchMessage))]],
    [3, () => [leaseOperation(d)]],
    [1.5, () => [post('/v3/lease/grant', { ID: shortLease(d), TTL: d.of(1, 2, 3) })]],
    [2, () => [put({ ...plainPut(d), lease: shortLease(d) })]],
    [0.7, () => [post('/v3/lease/keepalive', { ID: shortLease(d) })]],
    [0.3, () => [post('/v3/lease/revoke', { ID: shortLease(d) })]],
    [workload.hasAuth ? 5 : 0, () => withoutWatches(authOperation(d))],
    [workload.hasLocks ? 3 : 0, () => [lockOperation(d)]],
  ]);
}

/** Returns requests that, sent one after another, end with a revision that needs fragments. */
export const largeRequests = (): readonly DifferentialOperation[] => [
  ...Array.from('1234567', (name) => post('/v3/kv/put', { key: b64(name), value: LARGE_VALUE })),
  onWatchStream({ create_request: { ...EVERYTHING, prev_kv: true, fragment: true } }),
  post('/v3/kv/deleterange', EVERYTHING),
];

/** Leaves watches to {@link watchRequest}. */
const withoutWatches = (op: DifferentialOperation): readonly DifferentialOperation[] =>
  op.type === 'request' && op.path.endsWith('/watch') ? [] : [op];
