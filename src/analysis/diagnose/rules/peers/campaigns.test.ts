import { expect, it } from 'vitest';
import { causesOf, diagnoseText, rulesOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import { filesAt } from '#analysis/diagnose/testing/recordings.ts';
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

it('resolves the requests that stop when the peer reconnects', () => {
  expect(diagnoseText(filesAt('stale/campaigns-ended-leader-only.log')).findings).toMatchObject([
    { isOver: true, values: { stoppedAt: '12:42:01 UTC', overAt: '12:42:02 UTC' } },
  ]);
});

const active = (second: number): string => zap(second, 'peer became active', { 'peer-id': PEER });
const lost = (second: number): string =>
  zap(second, 'peer became inactive (message send to peer failed)', { 'peer-id': PEER });
const idle = (second: number): string => zap(second, 'compact tree index');
const clock = (second: number | undefined): string | undefined =>
  second === undefined ? undefined : `10:00:${second} UTC`;

interface Course {
  readonly stoppedAt?: number;
  readonly overAt?: number;
  readonly lastFrom?: number;
  readonly episodes?: number;
}

it.each<[string, string[], Course]>([
  ['continue to the end of the log', [idle(17)], {}],
  ['continue after a reconnection', [active(17), ...requestsAt(18, 20, 22)], {}],
  ['stop without a reconnection', [idle(50)], { stoppedAt: 16 }],
  ['stop just before the log ends', [active(19)], { stoppedAt: 16 }],
  ['stop before the peer is lost', [active(19), lost(30), idle(40)], { stoppedAt: 16 }],
  ['may be starting again', [active(19), ...requestsAt(50)], {}],
  ['resume', [active(19), ...requestsAt(26, 28, 30)], { episodes: 2, lastFrom: 26 }],
  [
    'resume twice and stop',
    [
      active(19),
      ...requestsAt(26, 28, 30),
      active(33),
      ...requestsAt(50, 52, 54),
      active(57),
      idle(90),
    ],
    { episodes: 3, lastFrom: 50, stoppedAt: 54, overAt: 57 },
  ],
])('describes requests that %s', (_, later, { stoppedAt, overAt, lastFrom, episodes }) => {
  const { findings } = diagnoseText([...requestsAt(10, 12, 14, 16), ...later].join('\n'));
  const values = findings.find(({ rule }) => rule === 'member-campaigning')?.values ?? {};
  expect(['firstAt', 'stoppedAt', 'overAt', 'lastFrom'].map((name) => values[name])).toEqual(
    [10, stoppedAt, overAt, lastFrom].map(clock),
  );
  expect(values['episodes']).toBe(episodes);
});

it("does not take the end of a peer's log for the end of the requests", () => {
  const { findings } = diagnoseText({
    'peer.log': requestsAt(10, 12, 14, 16).join('\n'),
    'own.log': zap(50, `raft.node: ${PEER} elected leader 7d3e91a04bc2f815 at term 8`),
  });
  expect(findings).toMatchObject([{ rule: 'member-campaigning', isOver: true }]);
  expect(findings[0]?.values).not.toHaveProperty('stoppedAt');
});
