/** Compares puts of 1 MiB, and ranges over 20 such values, with real etcd. */

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';

import { elementAt } from '#base/assert.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { PutRequest, RangeRequest } from '#etcd/api/gen/rpc.ts';
import { KVService, type Method } from '#etcd/api/rpc.ts';
import { ratioRow, rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import { leaderFirst, serverMicrosOf, type Target } from '#node/bench/ports/load.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';

const VALUE_BYTES = 2 ** 20;
const KEYS = 20;
const RANGES = 5;
/** Go's client grows its windows to this size. With Node's 64 KiB, both servers mostly wait. */
const WINDOW_BYTES = 16 * 2 ** 20;

interface Round {
  readonly millis: number;
  readonly serverMillis: number;
}

/** Sends the requests to the leader one at a time, and returns the mean cost of one. */
async function timeRound<Request, Response>(
  target: Target,
  method: Method<Request, Response>,
  requests: readonly Request[],
): Promise<Round> {
  const client = new GrpcClient(elementAt(await leaderFirst(target.endpoints), 0));
  try {
    await once(client.session, 'connect');
    client.session.settings({ initialWindowSize: WINDOW_BYTES });
    client.session.setLocalWindowSize(WINDOW_BYTES);
    const [serverBefore, start] = [serverMicrosOf(target), performance.now()];
    for (const request of requests) {
      const { status, text } = await client.ask(method, request);
      if (status !== 0) throw new Error(`${method.path} failed: ${text}`);
    }
    return {
      millis: (performance.now() - start) / requests.length,
      serverMillis: (serverMicrosOf(target) - serverBefore) / 1000 / requests.length,
    };
  } finally {
    client.close();
  }
}

/** Loads the two clusters in turns, so that both see the same conditions on the machine. */
export async function largeValueRows(
  fast: Target,
  etcd: Target,
  rounds: number,
): Promise<readonly Row[]> {
  const compare = async <Request, Response>(
    name: string,
    method: Method<Request, Response>,
    requests: readonly Request[],
  ): Promise<readonly Row[]> => {
    const fastRounds: Round[] = [];
    const etcdRounds: Round[] = [];
    for (let i = 0; i <= rounds; i++) {
      fastRounds.push(await timeRound(fast, method, requests));
      etcdRounds.push(await timeRound(etcd, method, requests));
    }
    const rows = (label: string, field: keyof Round): readonly Row[] => {
      // The first round warms up the JIT.
      const samples = (all: readonly Round[]): number[] => all.slice(1).map((each) => each[field]);
      const ours = rowOf(`--fast: ${label}`, 'ms', samples(fastRounds));
      const theirs = rowOf(`etcd: ${label}`, 'ms', samples(etcdRounds));
      return [ours, theirs, ratioRow(`--fast / etcd: ${label}`, ours, theirs)];
    };
    return [...rows(name, 'millis'), ...rows(`${name}, server CPU`, 'serverMillis')];
  };
  const puts = Array.from({ length: KEYS }, (_, number) => ({
    ...PutRequest.decode(EMPTY_BYTES),
    key: utf8(`large/${number}`),
    value: randomBytes(VALUE_BYTES),
  }));
  const ranges = Array.from({ length: RANGES }, () => ({
    ...RangeRequest.decode(EMPTY_BYTES),
    key: utf8('large/'),
    rangeEnd: utf8('large0'),
  }));
  return [
    ...(await compare('a put of 1 MiB', KVService.Put, puts)),
    ...(await compare(`a range of ${KEYS} MiB`, KVService.Range, ranges)),
  ].filter(({ median }) => !Number.isNaN(median));
}
