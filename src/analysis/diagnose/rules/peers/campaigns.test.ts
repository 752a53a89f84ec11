import { expect, it } from 'vitest';
import { causesOf, rulesOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import { zap } from '#analysis/diagnose/testing/timed-lines.ts';

const PEER = 'b95f02d7e4a1c638';

const ignored = (second: number, term = 8): string =>
  zap(
    second,
    `7d3e91a04bc2f815 [logterm: 8, index: 41, vote: 0] ignored MsgPreVote from ${PEER} ` +
      `[logterm: 8, index: 40] at term ${term}: lease is not expired (remaining ticks: 9)`,
  );

const requestsAt = (...seconds: number[]): string[] => seconds.map((second) => ignored(second));

const CONNECTED = zap(0, 'peer became active', { 'peer-id': PEER });

it.each([
  ['for several seconds', requestsAt(0, 1.5, 3)],
  ['with a long election timeout', requestsAt(0, 9, 17)],
  ['long after it has connected', [CONNECTED, ...requestsAt(60, 62, 64)]],
])('blames a member that requests votes %s', (_, lines) => {
  expect(causesOf(`${lines.join('\n')}\n`)).toEqual([`network ${PEER}`]);
});

it.each([
  ['a single request', requestsAt(0)],
  ['an election after the leader has failed', requestsAt(0, 0.01, 4, 4.01)],
  ['queued requests that arrive together', requestsAt(0, 0.001, 0.002, 0.003)],
  ['unrelated requests', requestsAt(0, 60, 120)],
  ['requests under different leaders', [ignored(0, 8), ignored(5, 9), ignored(10, 10)]],
  ['a restart', [CONNECTED, ...requestsAt(1, 3, 5, 7)]],
])('reports nothing for %s', (_, lines) => {
  expect(rulesOf(...lines)).toEqual([]);
});
