/** The checkers' verdicts on streamed ranges, with right and wrong chunks. */

import { describe, expect, it } from 'vitest';

import { mergeChunk, noChunks } from '#analysis/checker/history/range-chunks.ts';
import { formatViolation } from '#analysis/checker/report/violation.ts';
import { utf8 } from '#base/bytes.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { KeyValue } from '#etcd/api/gen/kv.ts';
import { RangeResponse } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { CheckedCluster, type Tamper } from '#node/differential/grammar/cluster.ts';
import { rewriting } from '#node/differential/grammar/tamper.ts';
import { post, type DifferentialOperation } from '#node/differential/operation.ts';
import { b64, type Fields } from '#node/differential/random-source.ts';
import { defaultRunOptions } from '#sim/run/options.ts';

const ROUTING = {
  usesGateway: () => false,
  opensWatchStream: () => false,
  streamsRange: () => true,
};
const get = (fields: Fields = {}) =>
  post('/v3/kv/range', { key: b64('k'), range_end: b64('l'), ...fields });

/** Sends each request after putting k10 to k44 with a lease and descending values. */
function play(
  requests: readonly DifferentialOperation[],
  tamper?: Tamper,
  padding = '',
  nodes = 1,
) {
  const options = { ...defaultRunOptions('3.7'), nodes };
  const cluster = new CheckedCluster(1, options, ROUTING, tamper);
  const success = Array.from({ length: 35 }, (_, i) => ({
    request_put: { key: b64(`k${10 + i}`), value: b64(`v${99 - i}${padding}`), lease: 1 },
  }));
  const setup = [post('/v3/lease/grant', { ID: 1, TTL: 600 }), post('/v3/kv/txn', { success })];
  for (const request of [...setup, ...requests]) {
    cluster.send([request]);
    cluster.pass(150);
  }
  return cluster;
}

/** Rewrites the first chunk, or the last one. */
const changing = (
  first: (kvs: readonly KeyValue[]) => readonly KeyValue[],
  last: (chunk: RangeResponse) => RangeResponse = (chunk) => chunk,
): Tamper =>
  rewriting(KVService.RangeStream, ({ rangeResponse: chunk }) => ({
    rangeResponse:
      chunk?.header === undefined
        ? chunk && { ...chunk, kvs: chunk.kvs.length === 10 ? first(chunk.kvs) : chunk.kvs }
        : last(chunk),
  }));

const wrongValues = changing((kvs) => kvs.map((kv) => ({ ...kv, value: utf8('wrong') })));

describe('the checkers', () => {
  it('accept correct streams, including those that are sorted by chunk', () => {
    const requests = [
      {},
      { limit: 15 },
      { limit: -1 },
      { count_only: true },
      { keys_only: true, serializable: true },
      { revision: 1 },
      { sort_order: 'ASCEND' },
      { sort_target: 'VALUE' },
      { sort_target: 'VALUE', limit: 15, keys_only: true },
    ].map(get);
    const { live, complete, history } = play(requests).finish();
    expect([...live, ...complete].map(formatViolation)).toEqual([]);
    expect(history.operations.slice(2).map(({ outcome }) => outcome.type)).toEqual(
      requests.map(() => 'ok'),
    );
  });

  it.each<[string, Tamper, string]>([
    ['a wrong value', wrongValues, 'showed "k10" of revision 2 as "wrong"'],
    ['a missing key', changing((kvs) => kvs.slice(1)), 'sent 34 of the 35 keys'],
    ['a repeated key', changing((kvs) => [...kvs, ...kvs.slice(-1)]), 'sent "k19" after "k19"'],
    [
      'a stale revision',
      changing(
        (kvs) => kvs,
        (chunk) => ({ ...chunk, header: chunk.header && { ...chunk.header, revision: 1n } }),
      ),
      'returned revision 1',
    ],
  ])('report %s, both live and in the whole history', (_, tamper, detail) => {
    const { live, complete } = play([get()], tamper).finish();
    expect(live.map(formatViolation).join('\n')).toContain(detail);
    expect(complete.map(({ property }) => property)).toContain('linearizability');
  });

  it('report a missing key in the whole history even if the count agrees with it', () => {
    const tamper = changing(
      (kvs) => kvs.slice(1),
      (chunk) => ({ ...chunk, count: 34n }),
    );
    const { complete } = play([get({ serializable: true })], tamper).finish();
    expect(complete.map(({ property }) => property)).toEqual(['serializable-read']);
  });

  it('report a wrong value in a stream that is sorted by chunk', () => {
    const { complete } = play([get({ sort_target: 'VALUE' })], wrongValues).finish();
    expect(complete.map(({ property }) => property)).toEqual(['linearizability']);
  });

  it('report the compaction error if there was no compaction', () => {
    let stream: string | undefined;
    const { code, message } = ERRORS.Compacted;
    const { complete } = play([get()], (call, event) => {
      if (event.type === 'open' && event.method === KVService.RangeStream.path) stream = call;
      return event.type === 'end' && call === stream ? { type: 'end', code, message } : event;
    }).finish();
    expect(complete.map(formatViolation).join('\n')).toContain('rejected as compacted');
  });

  it('accept a stream of the latest revision that a compaction interrupts', () => {
    // Large values fill the window, which the first client opens only with its next input.
    const cluster = play([get()], undefined, 'x'.repeat(5000), 2);
    const other = cluster.clients[1];
    cluster.send([post('/v3/kv/put', { key: b64('a') })], other);
    cluster.pass(150);
    cluster.send([post('/v3/kv/compaction', { revision: 3 })], other);
    cluster.pass(150);
    cluster.send([]);
    const { live, complete, history } = cluster.finish();
    expect(history.operations[2]?.outcome).toMatchObject({ message: ERRORS.Compacted.message });
    expect([...live, ...complete].map(formatViolation)).toEqual([]);
  });
});

it('keeps only the first keys of a long stream, but counts and orders all of them', () => {
  const merged = noChunks();
  const kvs = ['a', 'b', 'c', 'c'].map((key) => KeyValue.create({ key: utf8(key) }));
  const chunk = { rangeResponse: { ...RangeResponse.create(), kvs } };
  mergeChunk(merged, KVService.RangeStream.response.encode(chunk).finish(), 1);
  expect(merged).toMatchObject({ kvs: [{ key: 'a' }], sent: 4, misplaced: { key: 'c' } });
});
