import { describe, expect, test } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { KeyValue } from '#etcd/api/gen/kv.ts';
import { DeleteRangeResponse, PutResponse, RangeResponse } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { etcdctl } from '#terminal/etcdctl-program.ts';
import { arrowLine, barLine } from '#terminal/etcdctl/output/progress-bar.ts';
import {
  ok,
  ScriptedRun,
  type ScriptedResponse,
  type Handler,
} from '#terminal/testing/scripted-server.ts';

const header = { clusterId: 1n, memberId: 2n, revision: 5n, raftTerm: 2n };
/** Fakes a cluster with an empty prefix that responds to puts with `put`. */
const cluster =
  (put: () => ScriptedResponse): Handler =>
  (_, method) => {
    if (method === KVService.Range.path)
      return ok(KVService.Range, RangeResponse.create({ header }));
    if (method === KVService.DeleteRange.path)
      return ok(KVService.DeleteRange, DeleteRangeResponse.create({ header, deleted: 1n }));
    return method === KVService.Put.path ? put() : { type: 'silence' };
  };
const answered = (): ScriptedResponse => ok(KVService.Put, PutResponse.create({ header }));
const run = (line: string, handler: Handler = cluster(answered)): ScriptedRun =>
  new ScriptedRun(etcdctl, ['etcdctl', ...line.split(' ')], handler, {
    profile: '3.4.23',
    encodeEvery: 500,
  }).settle();
const lastLines = (r: ScriptedRun): string => r.stdout.slice(r.stdout.indexOf('\n') + 1);

describe('check perf', () => {
  test('passes after a minute of 150 writes per second and deletes its keys', () => {
    const r = run('check perf').pass(61_000_000);
    expect([r.code, lastLines(r)]).toEqual([
      0,
      'PASS: Throughput is 151 writes/s\nPASS: Slowest request took 0.000000s\nPASS: Stddev is 0.000000s\nPASS\n',
    ]);
    expect(r.calls.filter((c) => c.endsWith(' Put'))).toHaveLength(9000);
    expect(r.calls.at(-1)).toBe('127.0.0.1:2379 DeleteRange');
  });
  test('limits in-flight puts to the number of clients and fails without responses', () => {
    const r = run(
      'check perf',
      cluster(() => ({ type: 'silence' })),
    ).pass(4_000_000);
    expect(r.calls.filter((c) => c.endsWith(' Put'))).toHaveLength(50);
    r.pass(70_000_000);
    expect(r.code).toBe(1);
    expect(lastLines(r)).toContain(
      'FAIL: too many errors\nFAIL: ERROR(context deadline exceeded) -> ',
    );
    expect(lastLines(r)).toContain('FAIL: Throughput too low: 1 writes/s\n');
    expect(lastLines(r)).toMatch(/FAIL\n$/);
  });
  test('refuses a prefix that already has keys', () => {
    const full: Handler = () =>
      ok(
        KVService.Range,
        RangeResponse.create({ header, kvs: [KeyValue.create({ key: utf8('/p/1') })], count: 1n }),
      );
    const r = run('check perf --prefix /p/', full);
    expect([r.code, r.stderr, r.calls]).toEqual([
      3,
      'Error: prefix "/p/" has keys. Delete with etcdctl del --prefix /p/ first.\n',
      ['127.0.0.1:2379 Range'],
    ]);
  });
  test.each([
    ['check perf --load zz', 4, /^Error: unknown load option zz\n$/],
    ['check datascale --load zz', 4, /^Error: unknown load option zz\n$/],
    ['check perf --load toString', 4, /^Error: unknown load option toString\n$/],
    ['check perf --load xl', 1, /--load=s or --load=m/],
    ['check datascale --load m', 1, /--load=s can be run here/],
  ])('rejects %s', (line, code, stderr) => {
    const r = run(line);
    expect(r.code).toBe(code);
    expect(r.stderr).toMatch(stderr);
  });
  test('exits on Ctrl-C', () => {
    expect(run('check perf').pass(5_000_000).signal('INT').code).toBe(130);
  });
});

// Expected output comes from 3.4.23 writing to a pipe.
test.each([
  [0, '\r 0 / 60    0.00%'],
  [1, '\r 1 / 60    1.67% 00m59s'],
  [58, '\r 58 / 60   96.67% 00m02s'],
  [60, '\r 60 / 60  100.00% 1m0s'],
])('formats the progress bar at %i seconds without a terminal width', (done, line) => {
  expect(barLine(done, 60, 0)).toBe(line);
});
test('the progress bar fills the terminal width', () => {
  expect(barLine(30, 60, 80)).toHaveLength('\r'.length + 80);
  expect(barLine(30, 60, 80)).toContain('Boooooo');
  expect(barLine(60, 60, 80)).toMatch(/o! 100\.00% 1m0s$/);
});
test('the 3.6 progress bar is an arrow and shows the rate', () => {
  expect([0, 30, 60].map((done) => arrowLine(done, 60, done, 31))).toEqual([
    '\r0 / 60 [__________] 0.00% ? p/s',
    '\r30 / 60 [--->____] 50.00% 1 p/s',
    '\r60 / 60 [-------] 100.00% 1 p/s',
  ]);
});
