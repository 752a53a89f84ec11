import { expect, it } from 'vitest';
import { Code, ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { timedOut, type GatewayResult } from '#runtime/remote/gateway.ts';
import { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';
import { runLine } from '#runtime/remote/run-line.ts';

const TXN = `txn <<'EOF'\nmod("a") = "0"\n\nput a b\n\n\nEOF`;
const SUCCESS = { type: 'ok', text: '{"header":{"revision":"7"},"succeeded":true}' } as const;
const FAILURE = { type: 'ok', text: '{"header":{"revision":"7"}}' } as const;
const said = ({ code, message }: ApiError) =>
  ({ type: 'trouble', kind: 'said', code, detail: message }) as const;

it.each<[string, string, GatewayResult[], string | undefined]>([
  ['a successful comparison', TXN, [SUCCESS], 'stored'],
  ['a failed comparison', TXN, [FAILURE], 'conflict'],
  ['a denied write', TXN, [said(ERRORS.PermissionDenied)], 'denied'],
  ['an oversized write', TXN, [said(ERRORS.RequestTooLarge)], 'too-large'],
  ['a transaction that fills the quota', TXN, [said(ERRORS.NoSpace)], 'unknown'],
  ['a put that fills the quota', 'put a b', [said(ERRORS.NoSpace)], 'unknown'],
  ['a lease grant that fills the quota', 'lease grant 5', [said(ERRORS.NoSpace)], 'unknown'],
  ['too many requests', TXN, [said(ERRORS.TooManyRequests)], undefined],
  ['a missing lease', TXN, [said(ERRORS.LeaseNotFound)], undefined],
  ['an unhealthy cluster', 'member remove 1', [said(ERRORS.UnhealthyCluster)], undefined],
  ['a failed handshake', TXN, [{ type: 'trouble', kind: 'not-trusted', detail: '' }], undefined],
  ["etcd's timeout", 'del a', [said(ERRORS.Timeout)], 'unknown'],
  ["the transport's timeout", 'del a', [timedOut(1)], 'unknown'],
  ["the command's timeout", '--command-timeout=10ms del a', [], 'unknown'],
  ['a read that times out', '--command-timeout=10ms get a', [], undefined],
  [
    'a lost connection',
    TXN,
    [{ type: 'trouble', kind: 'failed', detail: '', code: Code.Unavailable }],
    'unknown',
  ],
  ['a rejected retry', TXN, [said(ERRORS.DeadlineExceeded), FAILURE], 'unknown'],
  ['a successful retry', TXN, [said(ERRORS.DeadlineExceeded), SUCCESS], 'stored'],
])('reports the outcome of %s', async (_, words, answers, expected) => {
  const transport = async () => answers.shift() ?? new Promise<never>(() => undefined);
  const reader = new RemoteClusterReader(['http://127.0.0.1:2379'], transport, undefined, true);
  const { outcome } = await runLine(reader, {
    type: 'line',
    line: `etcdctl ${words}`,
    agreed: true,
  });
  expect([outcome?.type, answers]).toEqual([expected, []]);
});
