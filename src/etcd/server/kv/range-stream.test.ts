import { describe, expect, it } from 'vitest';
import { NO_EVENT } from '#base/brand.ts';
import { concatBytes, utf8 } from '#base/bytes.ts';
import { Code, ERRORS } from '#etcd/api/errors.ts';
import { PutRequest, RangeRequest, type RangeResponse } from '#etcd/api/gen/rpc.ts';
import { AuthService, KVService, MaintenanceService } from '#etcd/api/rpc.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { MS, TestCluster, type ClusterOptions } from '#etcd/server/testing/cluster.ts';

const textOf = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
const keyOf = (i: number): Uint8Array => utf8(`k${String(i).padStart(2, '0')}`);
const ALL = { key: utf8('k'), rangeEnd: utf8('l') };

/** Starts a 3.7 cluster with keys whose values descend, all written in revision 2. */
function filled(
  keys: number,
  valueBytes = 0,
  { nodes = 1, config }: Partial<ClusterOptions> = {},
): TestCluster {
  const c = new TestCluster({ nodes, config: { profile: '3.7', ...config } }).boot();
  const success = Array.from({ length: keys }, (_, i) => {
    const value = concatBytes([keyOf(keys - i), new Uint8Array(valueBytes)]);
    const put = PutRequest.create({ key: keyOf(i), value });
    return { request: { type: 'requestPut' as const, value: put } };
  });
  expect(c.call(0, KVService.Txn, { success }).code).toBe(0);
  return c;
}

const open = (c: TestCluster, fields: Partial<RangeRequest> = {}, requireLeader = false): CallId =>
  c.open(0, KVService.RangeStream, RangeRequest.create({ ...ALL, ...fields }), { requireLeader });

const chunksOf = (c: TestCluster, id: CallId): RangeResponse[] =>
  c
    .record(id)
    .messages.flatMap((body) => KVService.RangeStream.response.decode(body).rangeResponse ?? []);

function finished(c: TestCluster, id: CallId) {
  c.until(() => c.record(id).end !== undefined);
  const chunks = chunksOf(c, id);
  return {
    ...c.record(id).end,
    chunks,
    sizes: chunks.map(({ kvs }) => kvs.length),
    kvs: chunks.flatMap(({ kvs }) => kvs),
    last: chunks.at(-1),
  };
}

/** Opens a stream of 80 keys of 8 kB whose client stops reading, which blocks its third chunk. */
function stalled(nodes = 1, requireLeader = false): { c: TestCluster; id: CallId } {
  const c = filled(80, 8000, { nodes });
  c.isReading = false;
  const id = open(c, {}, requireLeader);
  c.run(200 * MS);
  expect(chunksOf(c, id).map(({ kvs }) => kvs.length)).toEqual([10, 20]);
  return { c, id };
}

function metricsOf(c: TestCluster): string {
  const record = c.record(c.http(0, 'GET', '/metrics'));
  c.until(() => record.end !== undefined);
  return textOf(concatBytes(record.messages));
}

describe('KV.RangeStream', () => {
  it.each<[string, Partial<RangeRequest>, number[]]>([
    ['no options', {}, [10, 20, 5]],
    ['ascending keys', { sortOrder: 1 }, [10, 20, 5]],
    ['keys only', { keysOnly: true, serializable: true }, [10, 20, 5]],
    ['a negative revision', { revision: -1n }, [10, 20, 5]],
    ['a limit below the first chunk', { limit: 3n }, [3]],
    ['a limit at the end of a chunk', { limit: 30n }, [10, 20]],
    ['a limit inside a chunk', { limit: 15n }, [10, 5]],
    ['a limit of all keys', { limit: 35n }, [10, 20, 5]],
    ['a negative limit', { limit: -1n }, [35]],
    ['a count', { countOnly: true, limit: 5n }, [0]],
    ['an empty result', { revision: 1n }, [0]],
    ['one key', { key: keyOf(1), rangeEnd: utf8('') }, [1]],
  ])('returns the result of Range in chunks for %s', (_, fields, sizes) => {
    const c = filled(35);
    const result = finished(c, open(c, fields));
    expect(result).toMatchObject({ code: 0, sizes });
    expect({ ...result.last, kvs: result.kvs }).toEqual(
      c.call(0, KVService.Range, { ...ALL, ...fields }).response,
    );
    for (const chunk of result.chunks.slice(0, -1))
      expect(chunk).toEqual({ kvs: chunk.kvs, more: false, count: 0n });
  });

  it('halves the chunks while they exceed twice the request size limit', () => {
    const c = filled(0, 0, { config: { maxRequestBytes: 2000 } });
    for (let i = 0; i < 21; i++)
      c.call(0, KVService.Put, { key: keyOf(i), value: new Uint8Array(1500) });
    expect(finished(c, open(c)).sizes).toEqual([10, 5, 2, 2, 2]);
  });

  it('sorts each chunk separately when there is a sort target but no order', () => {
    const c = filled(12);
    const { kvs, last } = finished(c, open(c, { sortTarget: 4 }));
    expect(kvs.map(({ key }) => Number(textOf(key).slice(1)))).toEqual([
      10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2,
    ]);
    expect(last?.count).toBe(20n);
  });

  it('validates the key, the sort options and the filters before authentication', () => {
    const c = filled(1);
    c.call(0, AuthService.UserAdd, { name: 'root', password: 'pw' });
    c.call(0, AuthService.UserGrantRole, { user: 'root', role: 'root' });
    expect(c.call(0, AuthService.AuthEnable, {}).code).toBe(0);
    const requests: Partial<RangeRequest>[] = [
      { key: utf8(''), sortOrder: 2 },
      { sortOrder: 2, minModRevision: 1n },
      { sortOrder: 1, sortTarget: 3 },
      { maxCreateRevision: 1n },
      {},
    ];
    expect(requests.map((fields) => finished(c, open(c, fields)).message)).toEqual([
      ERRORS.EmptyKey.message,
      'RangeStream does not support custom sort orders',
      'RangeStream does not support custom sort orders',
      'RangeStream does not support revision filters',
      ERRORS.UserEmpty.message,
    ]);
  });

  it('reads every chunk at the first revision, across writes and a checkpoint', () => {
    const { c, id } = stalled();
    const before = c.call(0, KVService.Range, ALL).response;
    c.call(0, KVService.DeleteRange, ALL);
    const digest = c.member(0).digest();
    c.swap(0);
    expect(c.member(0).digest()).toBe(digest);
    c.resumeReading(0);
    const { last, kvs } = finished(c, id);
    expect(last).toMatchObject({ header: before?.header, count: 80n, more: false });
    expect(kvs.map(({ key }) => key)).toEqual(before?.kvs.map(({ key }) => key));
  });

  it('ends with the compaction error when its revision is compacted', () => {
    const { c, id } = stalled();
    c.call(0, KVService.Put, { key: utf8('other') });
    c.call(0, KVService.Compact, { revision: 3n });
    c.resumeReading(0);
    expect(finished(c, id)).toMatchObject({ message: ERRORS.Compacted.message, sizes: [10, 20] });
  });

  it('sends nothing more once it is canceled', () => {
    const { c, id } = stalled();
    c.item(0, { type: 'call-cancel', id, cause: NO_EVENT });
    c.resumeReading(0);
    c.run(200 * MS);
    expect(chunksOf(c, id)).toHaveLength(2);
  });

  it('continues through a leader change, even if it requires a leader', () => {
    const { c, id } = stalled(3, true);
    const { leader } = c;
    const targetID = c.slots[(leader + 1) % 3]?.id ?? expect.fail('no slot');
    expect(c.call(leader, MaintenanceService.MoveLeader, { targetID }).code).toBe(0);
    c.resumeReading(0);
    expect(finished(c, id)).toMatchObject({ code: 0, last: { count: 80n } });
  });

  it.each([
    [false, ''],
    [true, ERRORS.NoLeader.message],
  ])('ends without a leader only if it requires one (%s)', (requireLeader, message) => {
    const { c, id } = stalled(3, requireLeader);
    c.isCut = () => true;
    c.run(8000 * MS);
    c.resumeReading(0);
    expect(finished(c, id).message).toBe(message);
  });

  it('needs a quorum unless it is serializable', () => {
    const c = filled(1, 0, { nodes: 3 });
    c.run(200 * MS);
    c.isCut = () => true;
    expect(finished(c, open(c, { serializable: true })).sizes).toEqual([1]);
    expect(finished(c, open(c))).toMatchObject({ code: Code.Unavailable, sizes: [] });
  });

  it.each(['3.4.23', '3.5', '3.6'] as const)('is an unknown method in %s', (profile) => {
    const c = filled(1, 0, { config: { profile } });
    c.call(0, AuthService.UserAdd, { name: 'root', password: 'pw' });
    c.call(0, AuthService.UserGrantRole, { user: 'root', role: 'root' });
    expect(c.call(0, AuthService.AuthEnable, {}).code).toBe(0);
    expect(finished(c, open(c, { key: utf8('') }))).toMatchObject({
      code: Code.Unimplemented,
      message: 'unknown method RangeStream for service etcdserverpb.KV',
    });
    expect(metricsOf(c)).not.toContain('RangeStream');
  });
});
