/**
 * Generates sequences like those recorded in `conformance/etcd/random`: puts, ranges, transactions,
 * deletes, leases with client-chosen IDs, and compactions. Uses a few keys, some of which are
 * invalid UTF-8 or prefixes of others, and revisions close to those that exist.
 */

import { prefixEnd } from '#base/bytes.ts';
import { b64, type RandomSource, type Fields } from '#node/differential/random-source.ts';
import { post, type DifferentialOperation } from '#node/differential/operation.ts';

const KEYS: readonly Buffer[] = [
  ...[
    'a',
    'ab',
    'abc',
    'b',
    'ba',
    'c',
    'd',
    'z',
    'foo',
    'foo/1',
    'foo/2',
    'foo/20',
    'foo/3',
    'é',
  ].map((text) => Buffer.from(text)),
  Buffer.from([1]),
  Buffer.from([0xc3, 0xbf]),
];
const UNKNOWN_LEASE = 4040;
const FROM_ALL = 'AA==';

const key = (d: RandomSource): Buffer => KEYS[d.below(KEYS.length)] ?? Buffer.from('a');
const name = (d: RandomSource): string => key(d).toString('base64');
/** Picks a revision that is likely to exist at this step. */
const revision = (d: RandomSource, step: number): number =>
  d.below(Math.max(2, Math.ceil(step * 0.6))) + 1;
const lease = (d: RandomSource): number =>
  d.chance(0.25) ? UNKNOWN_LEASE : d.chance(0.3) ? 0 : 100 + d.below(11);

function interval(d: RandomSource): Fields {
  const from = key(d);
  return d.weighted<Fields>([
    [4, () => ({ key: from.toString('base64') })],
    [
      2,
      () => ({
        key: from.toString('base64'),
        range_end: Buffer.from(prefixEnd(from)).toString('base64'),
      }),
    ],
    [1, () => ({ key: from.toString('base64'), range_end: FROM_ALL })],
    [1, () => ({ key: FROM_ALL, range_end: FROM_ALL })],
    [1.5, () => ({ key: from.toString('base64'), range_end: name(d) })],
  ]);
}

const value = (d: RandomSource): string =>
  d.weighted<string>([
    [2, () => b64(`v${d.below(5)}`)],
    [2, () => b64('键值')],
    [2, () => ''],
    [2, () => Buffer.from([0, 0x62, 0x69, 0x6e, 0x7f]).toString('base64')],
    [2, () => b64('x'.repeat(d.below(60)))],
  ]);

const range = (d: RandomSource, step: number): Fields => ({
  ...interval(d),
  ...d.fields(
    [0.3, 'limit', () => d.below(4)],
    [0.35, 'revision', () => revision(d, step)],
    [0.4, 'sort_order', () => d.of('NONE', 'ASCEND', 'DESCEND')],
    [0.4, 'sort_target', () => d.of('KEY', 'VERSION', 'CREATE', 'MOD', 'VALUE')],
    [0.12, 'serializable', () => true],
    [0.12, 'keys_only', () => true],
    [0.12, 'count_only', () => true],
    [0.06, 'min_mod_revision', () => revision(d, step)],
    [0.06, 'max_mod_revision', () => revision(d, step)],
    [0.06, 'min_create_revision', () => revision(d, step)],
    [0.06, 'max_create_revision', () => revision(d, step)],
  ),
});

const put = (d: RandomSource): Fields => ({
  key: name(d),
  ...d.fields(
    [0.94, 'value', () => value(d)],
    [0.2, 'lease', () => lease(d)],
    [0.25, 'prev_kv', () => true],
    [0.06, 'ignore_lease', () => true],
    [0.06, 'ignore_value', () => true],
  ),
});

const deletion = (d: RandomSource): Fields => ({
  ...interval(d),
  ...d.fields([0.4, 'prev_kv', () => true]),
});

function comparison(d: RandomSource, step: number): Fields {
  const target = d.of('VERSION', 'CREATE', 'MOD', 'VALUE', 'LEASE');
  const amounts: Readonly<Record<typeof target, () => Fields>> = {
    VERSION: () => ({ version: d.below(4) }),
    CREATE: () => ({ create_revision: d.chance(0.5) ? 0 : revision(d, step) }),
    MOD: () => ({ mod_revision: d.chance(0.5) ? 0 : revision(d, step) }),
    VALUE: () => ({ value: value(d) }),
    LEASE: () => ({ lease: d.of(0, 100, 101, 105) }),
  };
  const where = d.chance(0.2) ? interval(d) : { key: name(d) };
  return {
    ...where,
    target,
    result: d.of('EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL'),
    ...amounts[target](),
  };
}

function step(d: RandomSource, at: number, depth: number): Fields {
  return d.weighted<Fields>([
    [4, () => ({ request_put: put(d) })],
    [4, () => ({ request_range: range(d, at) })],
    [3, () => ({ request_delete_range: deletion(d) })],
    [depth < 3 ? 1.5 : 0, () => ({ request_txn: txn(d, at, depth + 1) })],
  ]);
}

const txn = (d: RandomSource, at: number, depth = 0): Fields =>
  d.fields(
    [0.78, 'compare', () => d.list(1, 3, () => comparison(d, at))],
    [0.76, 'success', () => d.list(1, 3, () => step(d, at, depth))],
    [0.75, 'failure', () => d.list(1, 3, () => step(d, at, depth))],
  );

/**
 * Generates one gateway request.
 * @param at number of preceding steps
 */
export function gatewayOperation(d: RandomSource, at: number): DifferentialOperation {
  return d.weighted<DifferentialOperation>([
    [35, () => post('/v3/kv/put', put(d))],
    [23, () => post('/v3/kv/range', range(d, at))],
    [18, () => post('/v3/kv/txn', txn(d, at))],
    [10, () => post('/v3/kv/deleterange', deletion(d))],
    [5, () => post('/v3/lease/grant', { ID: 100 + d.below(11), TTL: 100_000 })],
    [
      3.8,
      () =>
        post('/v3/kv/compaction', {
          revision: revision(d, at),
          ...d.fields([0.5, 'physical', () => true]),
        }),
    ],
    [
      2.7,
      () =>
        post('/v3/lease/timetolive', {
          ID: d.chance(0.3) ? UNKNOWN_LEASE : 100 + d.below(11),
          keys: true,
        }),
    ],
    [
      2.4,
      () => post('/v3/lease/revoke', { ID: d.chance(0.4) ? UNKNOWN_LEASE : 100 + d.below(11) }),
    ],
  ]);
}
