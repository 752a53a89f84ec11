import { describe, expect, it, vi } from 'vitest';

import { assertDefined } from '#base/assert.ts';
import { simTime } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import { KVService, WatchService } from '#etcd/api/rpc.ts';
import { describeCall, sharesKey } from '#node/cli/playground/chaos/call-description.ts';
import { CallSwapper } from '#node/cli/playground/chaos/call-swapper.ts';
import { formatSwaps } from '#node/cli/playground/chaos/chaos-report.ts';
import type { BackendConnection, BackendListener } from '#node/server/connection.ts';
import { latenciesOf } from '#node/server/latencies.ts';
import { ExternalClients } from '#sim/external-clients/clients.ts';
import type { ExternalInput, ExternalRequest } from '#sim/external-clients/input.ts';
import { memberPortsOf } from '#sim/external-clients/member-ports.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

const ignore = (): void => undefined;
const QUIET = { programs: PROGRAMS, print: ignore, output: ignore };

/** Returns a put whose key defaults to the call's number. */
const put = (call: number, key = String(call)): ExternalRequest => ({
  do: 'call',
  call,
  method: KVService.Put.path,
  body: Uint8Array.of(10, key.length, ...utf8(key)),
});
const post = (call: number, method: string, body: object): ExternalRequest => ({
  do: 'http',
  call,
  method: 'POST',
  target: `/v3/kv/${method}`,
  headers: [],
  body: utf8(JSON.stringify(body)),
});

/** Starts a cluster in virtual time, behind a swapper. */
function start(fast = true) {
  const host = createEtcdHost();
  const { sim } = playScenarioSync(
    { ...QUIET, text: '', options: (asked) => ({ ...latenciesOf({ fast }), ...asked }) },
    host,
  );
  advanceTo(sim, host, simTime(3_000_000));
  const clients = new ExternalClients();
  sim.hear(clients.listener);
  const swapper = new CallSwapper(1);
  const passed: ExternalInput[] = [];
  const listeners: BackendListener[] = [];
  const backend = swapper.wrap(
    {
      connect: (about, listener) => {
        const line = clients.connect(about, listener);
        listeners.push(listener);
        const send = (input: ExternalInput): void => {
          passed.push(input);
          line.say(input);
        };
        return { send, close: () => line.close(), isSilent: () => line.isSilent(sim) };
      },
    },
    ignore,
  );
  const replies = new Map<number, Uint8Array>();
  const ports = memberPortsOf(sim).map(({ port }) => port);
  const connect = (member = 0): BackendConnection =>
    backend.connect(
      { endpoint: `127.0.0.1:${ports[member]}`, agent: 'app', address: '127.0.0.1:50000' },
      {
        call: (call, event) => {
          if (event.type === 'message') replies.set(call, event.body);
        },
        ended: ignore,
      },
    );
  const run = (millis: number): void => {
    for (let i = 0; i < millis; i++) {
      swapper.poll(sim);
      clients.submit(sim);
      advanceTo(sim, host, simTime(sim.now + 1000));
    }
  };
  const awaitRevision = (call: number): number => {
    for (let i = 0; i < 200 && !replies.has(call); i++) run(1);
    const reply = assertDefined(replies.get(call), `the reply to ${call}`);
    return Number(KVService.Put.response.decode(reply).header?.revision);
  };
  return { sim, swapper, passed, listeners, connect, run, awaitRevision };
}

describe.each([true, false])('CallSwapper with fast = %s', (fast) => {
  it.each([
    ['in one read', 0, 0],
    ['in separate reads', 5, 0],
    ['at different members', 5, 1],
  ])('swaps, reports and replays calls that arrive %s', (_, gapMillis, member) => {
    const { sim, swapper, connect, run, awaitRevision } = start(fast);
    const first = connect();
    const second = member === 0 ? first : connect(member);
    const swapped: object[] = [];
    for (let call = 1; call < 60; call += 2) {
      first.send(put(call));
      run(gapMillis);
      second.send(put(call + 1));
      if (awaitRevision(call) > awaitRevision(call + 1))
        swapped.push({ earlier: `put ${call}`, later: `put ${call + 1}` });
    }
    expect(swapped.length).toBeGreaterThan(5);
    expect(swapper.swaps).toMatchObject(swapped);
    const again = playScenarioSync({ ...QUIET, text: formatRunAsScenario(sim) }, createEtcdHost());
    expect(again.sim.traceHash()).toEqual(sim.traceHash());
  });
});

describe('CallSwapper', () => {
  it('keeps the order of awaited calls, and delays them little', () => {
    const { sim, swapper, connect, awaitRevision } = start();
    const connection = connect();
    const startedAt = sim.now;
    for (let call = 1; call <= 300; call++) {
      connection.send(put(call));
      expect(awaitRevision(call)).toBe(call + 1);
    }
    expect(swapper.count).toBe(0);
    expect((sim.now - startedAt) / 300).toBeLessThan(3000);
  });

  it('keeps the order within a stream, and releases it if the later call gets no reply', () => {
    const { swapper, passed, connect, run } = start();
    const connection = connect();
    const stream = (call: number): ExternalInput[] => [
      { do: 'call', call, method: WatchService.Watch.path, body: utf8(''), open: true },
      { do: 'message', call, body: utf8('') },
      { do: 'half-close', call },
    ];
    const calls = [1, 2, 3, 4, 5, 6, 7, 8];
    for (const input of calls.flatMap(stream)) connection.send(input);
    run(101);
    expect(swapper.count).toBe(1);
    expect(passed.toSorted((a, b) => a.call - b.call)).toEqual(calls.flatMap(stream));
  });

  it('reports no swap if the later call is still on its way to a different member', () => {
    const { sim, swapper, connect, run, awaitRevision } = start();
    const [first, second] = [connect(0), connect(1)];
    second.send(put(100));
    awaitRevision(100);
    const settings = { latency: { minMicros: 150_000, maxMicros: 150_000 } };
    sim.submit({ type: 'link', from: 'app-1', to: 'etcd-2', both: false, settings });
    run(1);
    for (let call = 1; call < 20; call += 2) {
      first.send(put(call));
      second.send(put(call + 1));
      expect(awaitRevision(call)).toBeLessThan(awaitRevision(call + 1));
    }
    expect(swapper.swaps).toEqual([]);
  });

  it('wakes the clock for a held call, whose wait starts with the next poll', () => {
    const [send, wake] = [vi.fn<() => void>(), vi.fn<() => void>()];
    const direct = { connect: () => ({ send, close: ignore, isSilent: () => false }) };
    const connection = new CallSwapper(1)
      .wrap(direct, wake)
      .connect({ endpoint: '', agent: '', address: '' }, { call: ignore, ended: ignore });
    for (let call = 1; call <= 10; call++) connection.send(put(call));
    expect(send).toHaveBeenCalledTimes(9);
    expect(wake).toHaveBeenCalledOnce();
  });

  it('keeps the order of pipelined HTTP requests', () => {
    const { passed, connect, run } = start();
    const connection = connect();
    const requests = Array.from({ length: 10 }, (_, i) => post(i + 1, 'put', { key: 'YQ==' }));
    for (const request of requests) connection.send(request);
    run(30);
    expect(passed).toEqual(requests);
  });

  it.each(['cancel', 'close', 'reset'])('holds no call after a %s', (action) => {
    const { passed, listeners, connect } = start();
    for (let call = 1; call <= 10; call++) {
      const connection = connect();
      connection.send(put(call));
      if (action === 'cancel') connection.send({ do: 'cancel', call });
      else if (action === 'close') connection.close();
      else listeners.at(-1)?.reset?.();
      expect(passed).toContainEqual(put(call));
    }
  });

  it('lists only the first and last of many swaps', () => {
    const { swapper, connect, awaitRevision } = start();
    const connection = connect();
    for (let call = 1; call < 200; call += 2) {
      for (const each of [call, call + 1]) connection.send(put(each));
      for (const each of [call, call + 1]) awaitRevision(each);
    }
    const lines = formatSwaps(swapper.swaps).split('\n');
    expect(lines).toHaveLength(22);
    expect(lines[11]).toContain(` ${swapper.count - 20} more`);
  });

  it.each([
    ['a few', (call: number) => call > 90 && call < 110],
    ['many', (call: number) => call > 40],
  ])('lists %s swaps of the same key first, and counts the omitted ones', (_, isSameKey) => {
    const { swapper, connect, awaitRevision } = start();
    const connection = connect();
    let sameKeySwaps = 0;
    for (let call = 1; call < 200; call += 2) {
      connection.send(put(call));
      connection.send(put(call + 1, isSameKey(call) ? String(call) : 'other'));
      if (awaitRevision(call) > awaitRevision(call + 1) && isSameKey(call)) sameKeySwaps++;
    }
    const report = formatSwaps(swapper.swaps);
    const [sameKey, others] = report.split('Other swaps:');
    expect(sameKey?.match(/put (\d+) +put \1\n/g)).toHaveLength(Math.min(sameKeySwaps, 16));
    expect(others?.match(/put other/g)).toHaveLength(Math.max(20 - sameKeySwaps, 4));
    const omitted = [...report.matchAll(/(\d+) more/g)].map(([, count]) => Number(count));
    expect(omitted.reduce((sum, count) => sum + count, 20)).toBe(swapper.count);
  });
});

describe('sharesKey', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((key) => btoa(key));
  const nested = { request_txn: { success: [{ request_put: { key: b } }] } };

  it.each([
    ['deleterange', { key: b }, true],
    ['range', { key: a, range_end: c }, true],
    ['range', { key: a, range_end: b }, false],
    ['put', { key: a, value: b }, false],
    ['txn', { compare: [{ key: b }] }, true],
    ['txn', { failure: [nested] }, true],
    ['compaction', {}, false],
    ['put', {}, false],
    ['range', { key: null, range_end: null }, false],
    ['txn', { failure: [null, {}, { request_txn: {} }, { request_put: null }] }, false],
  ])('compares a put of b with %s %j', (method, body, expected) => {
    expect(sharesKey(put(1, 'b'), post(2, method, body))).toBe(expected);
    expect(sharesKey(post(2, method, body), put(1, 'b'))).toBe(expected);
  });
});

describe('describeCall', () => {
  it.each([
    ['txn a', post(1, 'txn', { success: [{ request_put: { key: btoa('a') } }] })],
    ['put a\\n\\x1b', post(1, 'put', { key: btoa('a\n\u001B') })],
    [`put ${'a'.repeat(56)}`, put(1, 'a'.repeat(56))],
    [`put k ${'a'.repeat(54)}…`, post(1, 'put', { key: btoa('k'), value: btoa('a'.repeat(99)) })],
    ['Txn', { ...put(1), method: KVService.Txn.path, body: Uint8Array.of(255) }],
  ])('returns %s', (text, request) => {
    expect(describeCall(request)).toBe(text);
  });

  it('keeps both ends of a long key, and the start of its value', () => {
    const body = { key: btoa(`/jobs/${'a'.repeat(99)}/17`), value: btoa('v'.repeat(99)) };
    expect(describeCall(post(1, 'put', body))).toMatch(
      /^put \/jobs\/a{10}…\w{4}…a{31}\/17 v{11}…$/,
    );
  });

  it.each<[string, (key: string) => ExternalRequest]>([
    ['a put', (key) => put(1, key)],
    ['a txn', (key) => post(1, 'txn', { compare: [{ key: 'YQ==' }, { key: btoa(key) }] })],
    ['a URL', (key) => post(1, key, {})],
  ])('distinguishes long keys in %s, wherever they differ', (_, request) => {
    const keys = [0, 58, 62, 98, 99].map((at) => `${'a'.repeat(at)}b`.padEnd(100, 'a'));
    expect(new Set(keys.map((key) => describeCall(request(key)))).size).toBe(keys.length);
  });
});
