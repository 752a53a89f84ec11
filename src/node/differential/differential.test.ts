/**
 * Tests the differential tester against fake HTTP servers, backed by the simulator, that return one
 * wrong response.
 */

import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, it } from 'vitest';
import { diffResponses, Captures } from '#node/differential/compare.ts';
import { generateSequence, SEQUENCE_PROFILES } from '#node/differential/generate.ts';
import { HttpTarget } from '#node/differential/http-target.ts';
import {
  formatOperation,
  post,
  type TargetResponse,
  type DifferentialOperation,
} from '#node/differential/operation.ts';
import {
  runSequence,
  shrink,
  type SequenceResult,
  retryUntilSameAlarm,
} from '#node/differential/run-sequence.ts';
import { SimulatedTarget } from '#node/differential/simulated.ts';
import type { DifferentialTarget } from '#node/differential/target.ts';

const BASE = 'http://127.0.0.1:2379';
const simulated = (): Promise<DifferentialTarget> =>
  Promise.resolve(new SimulatedTarget({ version: '3.4.23', gateway: '1' }, []));

type ResponseMutator = (path: string, body: string, answer: string) => string;

/** A server whose responses are transformed by `spoil`. */
class FakeEtcd extends HttpTarget {
  readonly #server: Server;
  readonly #inner: DifferentialTarget;

  constructor(port: number, server: Server, inner: DifferentialTarget) {
    super('127.0.0.1', port);
    this.#server = server;
    this.#inner = inner;
  }

  override async dispose(): Promise<void> {
    await super.dispose();
    this.#server.closeAllConnections();
    this.#server.close();
    await this.#inner.dispose();
  }
}

async function fakeEtcd(spoil: ResponseMutator): Promise<DifferentialTarget> {
  const inner = await simulated();
  const server = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      const path = request.url ?? '';
      const body = Buffer.concat(chunks).toString('utf8');
      void inner.ask({ ...post(path, body), method: request.method ?? '' }).then((answer) => {
        response.sendDate = false;
        const text = spoil(path, body, answer.body);
        for (const line of answer.headers.filter(
          (header) =>
            !/^(date|content-length|transfer-encoding|trailer|grpc-trailer)/i.test(header),
        )) {
          const cut = line.indexOf(': ');
          response.setHeader(line.slice(0, cut), line.slice(cut + 2));
        }
        response.statusCode = answer.status;
        if (answer.headers.includes('Transfer-Encoding: chunked')) {
          if (answer.headers.some((header) => header.startsWith('Trailer:'))) {
            response.setHeader('Trailer', 'Grpc-Trailer-Content-Type');
            response.addTrailers([['Grpc-Trailer-Content-Type', 'application/grpc']]);
          }
          response.write(text);
          response.end();
        } else response.setHeader('Content-Length', Buffer.byteLength(text)).end(text);
      });
    });
  });
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  // The server listens on TCP.
  return new FakeEtcd((server.address() as AddressInfo).port, server, inner);
}

const playAgainst =
  (spoil: ResponseMutator) =>
  (operations: readonly DifferentialOperation[]): Promise<SequenceResult> =>
    runSequence(operations, () => fakeEtcd(spoil), simulated);

const honest: ResponseMutator = (_path, _body, answer) => answer;
const SEQUENCE: readonly DifferentialOperation[] = [
  post('/v3/kv/put', { key: 'YQ==', value: 'MQ==' }),
  post('/v3/kv/put', { key: 'Yg==', value: 'MQ==', prev_kv: true }),
  post('/v3/kv/txn', { success: [{ request_put: { key: 'Yw==', value: 'MQ==' } }] }),
  post('/v3/kv/range', { key: 'YQ==', range_end: 'AA==', serializable: true, limit: 2 }),
  post('/v3/kv/compaction', { revision: 2, physical: true }),
  post('/v3/kv/put', { key: '' }),
];

describe('running a sequence against an HTTP server', () => {
  it('passes when both targets respond identically', async () => {
    const played = await playAgainst(honest)(SEQUENCE);
    expect(played).toEqual({ difference: undefined, steps: SEQUENCE.length, stopped: false });
  });

  it('stops at the wrong response and shrinks the sequence to a minimal case', async () => {
    // Drop the second key when the limit is 2.
    const play = playAgainst((_path, body, answer) =>
      body.includes('"limit":2') ? answer.replace(/,\{"key":"Yg==".*?\}/, '') : answer,
    );
    const { difference } = await play(SEQUENCE);
    expect(difference?.at).toBe(3);
    const least = difference === undefined ? undefined : await shrink(SEQUENCE, difference, play);
    expect(least?.operations.map((op) => formatOperation(op, BASE))).toEqual([
      `curl -i --data-binary '{"key":"YQ=="}' ${BASE}/v3/kv/put`,
      `curl -i --data-binary '{"key":"Yg=="}' ${BASE}/v3/kv/put`,
      `curl -i --data-binary '{"key":"YQ==","range_end":"AA==","limit":2}' ${BASE}/v3/kv/range`,
    ]);
    expect(least?.difference.text).toContain('body: real');
  });
});

describe('response comparison', () => {
  const answer = (body: string, more: Partial<TargetResponse> = {}): TargetResponse => ({
    outcome: 'ended',
    status: 200,
    headers: [],
    body,
    ...more,
  });
  const of = (
    captured: Readonly<Record<string, string>>,
    one: TargetResponse,
  ): { readonly answer: TargetResponse; readonly captures: Captures } => {
    const captures = new Captures();
    for (const [name, value] of Object.entries(captured)) captures.add(name, value);
    return { answer: one, captures };
  };

  it('normalizes captured IDs, remaining TTLs, sizes, and the order of lease keys and members', () => {
    const real = of(
      { lease: '7587899058773236486' },
      answer('{"ID":"7587899058773236486","TTL":"99998","keys":["YQ==","Yg=="],"dbSize":"4096"}'),
    );
    const here = of(
      { lease: '7587875713415643142' },
      answer('{"ID":"7587875713415643142","TTL":"100000","keys":["Yg==","YQ=="],"dbSize":"8192"}'),
    );
    expect(diffResponses(real, here)).toBeUndefined();
    const member = (id: string): string => `{"ID":"${id}","peerURLs":["http://a:1"]}`;
    const members = (...ids: readonly string[]): string =>
      `{"members":[${ids.map(member).join(',')}]}`;
    expect(
      diffResponses(of({}, answer(members('1', '2'))), of({}, answer(members('2', '1')))),
    ).toBeUndefined();
  });

  it.each([
    ['another id', answer('{"ID":"5"}'), answer('{"ID":"6"}')],
    ['a time too far off', answer('{"TTL":"100000"}'), answer('{"TTL":"99900"}')],
    ['a status', answer('{}'), answer('{}', { status: 400 })],
    ['an answer that does not end', answer('{}', { outcome: 'open' }), answer('{}')],
    [
      'the order of headers',
      answer('{}', { headers: ['A: 1', 'B: 2'] }),
      answer('{}', { headers: ['B: 2', 'A: 1'] }),
    ],
    [
      'a length',
      answer('{}', { headers: ['Content-Length: 2'] }),
      answer('{}', { headers: ['Content-Length: 3'] }),
    ],
  ])('detects a difference: %s', (_, real, here) => {
    expect(diffResponses(of({}, real), of({}, here))).toBeDefined();
  });
});

describe('sequence generation', () => {
  it.each(SEQUENCE_PROFILES)('is deterministic for a given seed with profile %s', (profile) => {
    expect(generateSequence(3, profile, 40)).toEqual(generateSequence(3, profile, 40));
    expect(generateSequence(3, profile, 40)).not.toEqual(generateSequence(4, profile, 40));
  });
});

it('accepts an alarm in /health only if real etcd also reports it on a retry', async () => {
  const alarm = (name: string): TargetResponse => ({
    outcome: 'ended',
    status: 503,
    headers: [],
    body: `{"health":"false","reason":"ALARM ${name}"}`,
  });
  const [ours, other] = [alarm('NOSPACE'), alarm('CORRUPT')];
  expect(await retryUntilSameAlarm(ours, other, () => Promise.resolve(ours))).toBe(ours);
  expect(await retryUntilSameAlarm(ours, other, () => Promise.resolve(other))).toBe(other);
});
