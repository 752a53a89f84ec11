import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { PERFORMANCE_RULES } from '#analysis/diagnose/rules/performance.ts';
import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { capnslog, journal, routine, zap } from '#analysis/diagnose/testing/timed-lines.ts';

const [OAK, ELM, FIR] = ['a1a1a1a1a1a1a1a1', 'b2b2b2b2b2b2b2b2', 'c3c3c3c3c3c3c3c3'];

const findingsOf = (input: string[] | Record<string, string>) =>
  diagnoseText(Array.isArray(input) ? input.join('\n') : input).findings.filter(({ rule }) =>
    PERFORMANCE_RULES.some(({ id }) => id === rule),
  );
const rulesOf = (lines: string[]) =>
  findingsOf(lines).map(({ rule, isCertain }) => (isCertain ? rule : `${rule}?`));

const sync = (at: number, took: string) => zap(at, 'slow fdatasync', { took });
const late = (at: number, by: string) =>
  [ELM, FIR].map((to) =>
    zap(at, 'leader failed to send out heartbeat on time; took too long', {
      to,
      'exceeded-duration': by,
    }),
  );
const slightlyLate = (count: number) =>
  Array.from({ length: count }, (_, index) => late(5 + 3 * index, '310ms')).flat();
const oldLate = (at: number, by: string) => [
  capnslog(
    at,
    `etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for ${by})`,
  ),
  capnslog(at, 'etcdserver: server is likely overloaded'),
];
const deposed = (at: number) =>
  zap(at, `raft.node: ${OAK} changed leader from ${OAK} to ${ELM} at term 9`);
const timedOut = (at: number, peer: string) =>
  zap(at, 'lost TCP streaming connection with remote peer', {
    'remote-peer-id': peer,
    error: 'read tcp 10.9.0.1:4000->10.9.0.2:2380: i/o timeout',
  });
const wakeUp = (at: number) => [
  timedOut(at, ELM),
  timedOut(at, FIR),
  zap(at, 'peer became active'),
];
const drift = (at: number, by: string, rtt = '2ms', peer = ELM) =>
  zap(at, 'prober found high clock drift', { 'remote-peer-id': peer, 'clock-drift': by, rtt });
const oldDrift = (at: number, by: string) =>
  capnslog(at, `rafthttp: the clock difference against peer ${ELM} is too high [${by} > 1s]`);
const inJournal = (at: number, lines: string[]) =>
  lines.map((line) => journal(at, 'etcd[7]', line));

describe('slow disks and pauses', () => {
  it.each<[string, string[], string[]]>([
    ['one slow sync', [...routine(), sync(9, '1.4s')], ['disk-slow-wal']],
    [
      'a slow sync in 3.3',
      [capnslog(1, 'wal: sync duration of 1m2.5s, expected less than 1s')],
      ['disk-slow-wal'],
    ],
    [
      'a silence that a sync explains',
      [...routine(), sync(30, '6.3s'), ...late(30, '6.1s')],
      ['disk-slow-wal'],
    ],
    [
      'a hung task',
      [
        journal(0, 'etcd[77]', zap(0, 'revoked lease')),
        journal(1, 'kernel', 'INFO: task etcd:77 blocked for more than 120 seconds.'),
      ],
      ['disk-slow-blocked'],
    ],
    [
      'repeated late heartbeats',
      [...routine(), ...late(5, '90ms'), ...late(9, '1.3s'), ...late(14, '300ms')],
      ['disk-slow-heartbeats?'],
    ],
    ['slightly late heartbeats on a busy machine', [...routine(), ...slightlyLate(6)], []],
    ['an excerpt of slightly late heartbeats', slightlyLate(3), ['disk-slow-heartbeats?']],
    ['constantly late heartbeats', [...routine(), ...slightlyLate(40)], ['disk-slow-heartbeats?']],
    ['an excerpt of one late heartbeat', oldLate(1, '240.5ms'), ['disk-slow-heartbeats?']],
    ['one late heartbeat in a long log', [...routine(), ...late(5, '102ms')], []],
    [
      'rare late heartbeats',
      [...routine(), ...late(5, '9ms'), ...late(900, '30ms'), ...late(1800, '7ms')],
      [],
    ],
    ['a pause', [...routine(), ...late(30, '7.2s')], ['member-stalled-leader']],
    ['a pause in 3.3', [...routine(), ...oldLate(30, '7.2s')], ['member-stalled-leader']],
    [
      'a pause whose first line is another',
      [...routine(), zap(29.99, 'revoked lease'), ...late(30, '7.2s')],
      ['member-stalled-leader'],
    ],
    ['a short delay at the start of an excerpt', late(30, '1.9s'), ['disk-slow-heartbeats?']],
    ['a short pause', [...routine(), ...late(30, '1.9s')], ['member-stalled-leader']],
    ['a pause at the start of an excerpt', late(30, '7.2s'), ['member-stalled-leader?']],
    [
      'a delay during which the log continues',
      [zap(25, 'revoked lease'), zap(28, 'revoked lease'), ...late(30, '7.2s'), deposed(30)],
      ['disk-slow-heartbeats?'],
    ],
    [
      'a pause in the middle of a sync',
      [...routine(), sync(30, '9s'), ...late(30, '8.8s'), ...wakeUp(30)],
      ['member-stalled-leader'],
    ],
    [
      'a sync during a soft lockup',
      [
        ...inJournal(40, [sync(40, '23s')]),
        journal(40, 'kernel', 'watchdog: BUG: soft lockup - CPU#1 stuck for 22s! [etcd:77]'),
      ],
      ['member-stalled-machine'],
    ],
    [
      'a short timer interrupt',
      [
        ...inJournal(1, [zap(1, 'revoked lease')]),
        journal(2, 'kernel', 'hrtimer: interrupt took 4120933 ns'),
      ],
      [],
    ],
    ['a paused follower', [...routine(), ...wakeUp(30)], ['member-stalled-follower?']],
    [
      'a follower that was cut off',
      [...routine(), zap(28.5, `${OAK} is starting a new election at term 4`), ...wakeUp(30)],
      [],
    ],
    ['one broken connection', [...routine(), timedOut(30, ELM), zap(30, 'peer became active')], []],
  ])('%s', (_, lines, expected) => {
    expect(rulesOf(lines)).toEqual(expected);
  });

  it.each<[string, string[], string[]]>([
    ['without a late heartbeat', [deposed(35)], ['member-stalled-replaced']],
    [
      'in the middle of its only slow sync',
      [sync(35, '6s'), deposed(35)],
      ['member-stalled-replaced'],
    ],
    ['after several slow syncs', [sync(20, '2s'), sync(35, '6s'), deposed(35)], ['disk-slow-wal']],
    ['in time', [deposed(30.2)], []],
    [
      'after a handover, by a clock that is ahead',
      [zap(35, `${OAK} [term 8] starts to transfer leadership to ${ELM}`), deposed(35)],
      [],
    ],
  ])('a leader learns of its successor %s', (_, lines, expected) => {
    const found = findingsOf({
      'oak.log': [...routine(), ...lines].join('\n'),
      'elm.log': zap(30, `raft.node: ${ELM} lost leader ${OAK} at term 8`),
    });
    expect(found.map(({ rule }) => rule)).toEqual(expected);
  });

  it.each<[string, string[], string[]]>([
    ['no other member won an election', [], []],
    ['a member won only afterward', [zap(35.01, `${ELM} became leader at term 9`)], []],
    [
      'a member had won',
      [zap(30.1, `${ELM} became leader at term 9`)],
      ['member-stalled-replaced'],
    ],
  ])('a quiet leader steps down, and %s', (_, lines, expected) => {
    const lost = (at: number, id: string) =>
      zap(at, `raft.node: ${id} lost leader ${OAK} at term 9`);
    const found = findingsOf({
      'oak.log': [...routine(), lost(35, OAK)].join('\n'),
      'elm.log': [lost(30, ELM), ...lines].join('\n'),
    });
    expect(found.map(({ rule }) => rule)).toEqual(expected);
  });

  it(
    'does not mistake syncs that were dropped from a very long log for a pause',
    FULL_RUN_ONLY,
    () => {
      const syncs = (from: number, count: number, step: number) =>
        Array.from({ length: count }, (_, at) => sync(from + at * step, '4.1s'));
      const lines = [...syncs(0, 15, 20), ...late(280, '4s'), ...syncs(300, 15, 20)];
      expect(rulesOf([...lines, ...syncs(600, 4000, 0.1)])).toEqual(['disk-slow-wal']);
    },
  );

  it('counts only the leadership losses during slow writes', () => {
    const lines = [sync(9, '2.41s'), deposed(9), sync(70, '1.7s'), deposed(71), deposed(400)];
    expect(findingsOf(lines)[0]?.values).toMatchObject({
      count: 2,
      worst: '2.4s',
      losses: 2,
      lostAt: '10:00:09 UTC, 10:01:11 UTC',
    });
  });
});

describe('clock drift', () => {
  it.each<[string, string[], string[]]>([
    ['one peer', [drift(0, '4.2s')], ['clock-behind']],
    ['all peers', [drift(0, '4.2s'), drift(0, '4.2s', '2ms', FIR)], ['clock-ahead']],
    ['a steady offset in 3.3', [oldDrift(0, '2m3.51s'), oldDrift(30, '2m3.52s')], ['clock-behind']],
    ['one measurement in 3.3', [oldDrift(0, '3.5s')], ['clock-behind?']],
    [
      'a steady offset on a slow network',
      [drift(0, '1.51s', '300ms'), drift(30, '1.52s', '300ms')],
      ['clock-behind'],
    ],
    ['a slow round trip', [drift(0, '1.3s', '2.7s'), drift(30, '1.31s', '2.7s')], []],
    ['one slow probe', [...routine(), drift(30, '3.7s', '510ms')], []],
    [
      'a probe during a pause',
      [...routine(), ...oldLate(30, '7s'), oldDrift(33, '6.6s')],
      ['member-stalled-leader'],
    ],
  ])('%s', (_, lines, expected) => {
    expect(rulesOf(lines)).toEqual(expected);
  });

  it('names the peer that several members find behind', () => {
    const found = findingsOf({ 'oak.log': drift(0, '41.3s'), 'fir.log': drift(2, '41.4s') });
    expect(found).toMatchObject([{ member: ELM, values: { drift: '41s', count: 2 } }]);
  });
});
