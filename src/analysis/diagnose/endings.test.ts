/** Checks when a problem counts as over, on recordings of real repairs and on written logs. */

import { describe, expect, it } from 'vitest';

import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import {
  adviceInput,
  filesAt,
  mapFiles,
  recordedRepair,
} from '#analysis/diagnose/testing/recordings.ts';
import { subsetsOf } from '#analysis/diagnose/testing/subsets.ts';
import { journal, zap } from '#analysis/diagnose/testing/timed-lines.ts';
import { describeFinding } from '#analysis/findings/describe.ts';
import { standingOf } from '#analysis/findings/report/lines.ts';
import { elementAt } from '#base/assert.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { englishAdvice } from '#i18n/en/advice.ts';

const statesOf = (input: Parameters<typeof diagnoseText>[0]): string[] =>
  diagnoseText(input).findings.map(({ cause, isOver }) =>
    isOver === true ? `${cause} over` : cause,
  );
const isEnded = (state: string): boolean => state.endsWith(' over');

describe.each(
  sampleEvery(4, [
    ['replace-member-3.5', 'db-damaged'],
    ['replace-member-3.4', 'db-damaged'],
    ['replace-wiped-3.5', 'data-lost'],
    ['rebuild-3.5', 'no-quorum'],
    ['rebuild-3.4', 'no-quorum'],
    ['restore-3.5', 'db-damaged'],
    ['replay-wal-3.5', 'db-damaged'],
    ['free-space-3.5', 'quota-full'],
    ['remove-unstarted-3.5', 'membership-conflict'],
    ['start-late-3.5', 'no-quorum'],
    ['move-member-3.5', 'cluster-id-mismatch'],
    ['move-member-3.4', 'cluster-id-mismatch'],
    ['empty-majority-3.5', 'data-lost'],
    ['empty-majority-3.4', 'data-lost'],
    ['copied-directory-3.5', 'data-lost'],
    ['copied-directory-3.4', 'data-lost'],
    ['readd-learner-3.5', 'bad-config'],
  ]),
)('the recording %s', (name, cause) => {
  const { before, after } = recordedRepair(name);

  it('shows the problem before the repair, and shows it as over afterward', () => {
    expect(statesOf(before)[0]).toBe(cause);
    expect(statesOf(after)[0]).toBe(`${cause} over`);
  });

  it('has nothing that is over before the repair, whichever logs are given', () => {
    for (const logs of subsetsOf(before))
      expect(statesOf(logs).filter(isEnded), Object.keys(logs).join()).toEqual([]);
  });

  it('has no current problem after the repair, whichever logs are given', () => {
    for (const logs of subsetsOf(after))
      expect(
        statesOf(logs).filter((one) => !isEnded(one)),
        Object.keys(logs).join(),
      ).toEqual([]);
  });
});

it('ends an outage with a leader under a new ID, and says when', () => {
  const { findings } = diagnoseText(adviceInput('rebuilt-and-healthy.log'));
  expect(findings.map((one) => one.isOver)).toEqual([true, true]);
  for (const one of findings)
    expect(JSON.stringify(describeFinding(one, englishAdvice).what)).toContain(
      'ended at 17:55:39 UTC',
    );
});

it('does not blame slow requests on damage that came a day after the last of them', () => {
  expect(diagnoseText(adviceInput('consequence-a-day-earlier.log')).findings).toMatchObject([
    { cause: 'wal-damaged', role: 'cause' },
    { cause: 'requests-slow', role: 'cause' },
  ]);
});

const ready = (second: number) => zap(second, 'ready to serve client requests');
const damage = (second: number) =>
  zap(second, 'discovery failed', { error: 'walpb: crc mismatch' });
const crash = (second: number) => zap(second, 'something broke', { level: 'fatal' });
const TAKEN = zap(20, 'listen tcp 10.0.0.1:2380: bind: address already in use');
const KILLED = journal(1, 'kernel', 'Out of memory: Killed process 7 (etcd) total-vm:9kB');

it.each([
  ['ends an error before it', [damage(1), ready(5)], ['wal-damaged over']],
  ['does not end an error that returns', [damage(1), ready(5), damage(9)], ['wal-damaged']],
  ['ends one crash', [crash(1), ready(5)], ['crashed over']],
  ['does not end a series of crashes', [crash(1), ready(5), crash(9), ready(12)], ['crashed']],
  ['does not end a lack of memory', [KILLED, journal(5, 'etcd[8]', ready(5))], ['out-of-memory']],
  [
    'puts a current problem first',
    [damage(1), ready(5), TAKEN],
    ['port-in-use', 'wal-damaged over'],
  ],
])('a later start %s', (_, lines, expected) => {
  expect(statesOf(`${lines.join('\n')}\n`)).toEqual(expected);
});

it('does not end a removed member’s problem with the repair of a different member', () => {
  const start = (second: number, id: string) =>
    zap(second, 'starting local member', { 'local-member-id': id.repeat(16), 'cluster-id': 'c1' });
  const removal = zap(20, 'removed member', { 'removed-remote-peer-id': 'b'.repeat(16) });
  const damaged = [start(0, 'b'), ready(1), damage(10), ''].join('\n');
  const repaired = [start(0, 'a'), ready(1), removal, start(30, 'd'), ready(31), ''].join('\n');
  expect(statesOf({ 'cp1.log': repaired, 'cp2.log': damaged })).toEqual(['wal-damaged']);
});

it.each(['replace-member-3.5', 'rebuild-3.5', 'restore-3.5'])(
  'keeps a failed health check beside the repair in %s',
  (name) => {
    const health = [1, 2]
      .map((n) => `http://127.0.0.1:2710${n} is unhealthy: context deadline exceeded`)
      .join('\n');
    expect(statesOf({ ...recordedRepair(name).after, 'health.txt': health })[0]).toBe('no-quorum');
  },
);

it('does not take a new member’s silence for a sign that the cluster has a leader', () => {
  const [a = '', b = '', c = '', d = ''] = ['a', 'b', 'c', 'd'].map((letter) => letter.repeat(16));
  const start = (second: number, id: string) =>
    zap(second, 'starting local member', { 'local-member-id': id, 'cluster-id': 'c1' });
  const elections = Array.from({ length: 20 }, (_, at) => [
    zap(10 + at, `${a} is starting a new election at term 2`),
    ...[b, c, d].map((peer) =>
      zap(10 + at, `${a} [logterm: 2, index: 16] sent MsgPreVote request to ${peer} at term 2`),
    ),
  ]);
  const refused = zap(21, 'prober detected unhealthy status', {
    'remote-peer-id': b,
    error: 'dial tcp 10.0.0.2:2380: connect: connection refused',
  });
  const logs = {
    'cp1.log': [start(0, a), ready(1), ...elections.flat(), ''].join('\n'),
    'cp4.log': [start(20, d), refused, ''].join('\n'),
  };
  expect(statesOf(logs)).toContain('no-quorum');
});

describe('a delay and a later outage', () => {
  const logs = filesAt('delays/pause-then-two-stopped');
  const rolesOf = (input: typeof logs): string[] =>
    diagnoseText(input).findings.map((one) => `${one.cause} ${standingOf(one)}`);
  const OUTAGE = ['no-quorum cause', 'member-down cause', 'member-down cause'];
  const timeOf = (line: string): string => /"ts":"[\d-]+T([\d:.]+)/.exec(line)?.[1] ?? '';

  const endingAt = (member: string, time: string): typeof logs =>
    mapFiles(logs, (text, name) =>
      text
        .split('\n')
        .filter((line) => !name.includes(member) || timeOf(line) < time)
        .join('\n'),
    );

  /** Replaces the pause with slow syncs at the given times. */
  const withSyncs = (member: string, times: readonly string[], from = logs): typeof logs =>
    mapFiles(from, (text, name) => {
      const syncs = times.map((time) =>
        zap(0, 'slow fdatasync', { ts: `2027-01-08T${time}.000000Z`, took: '2.5s' }),
      );
      return text
        .split('\n')
        .filter((line) => timeOf(line) < '13:09:25' || timeOf(line) > '13:09:35')
        .concat(name.includes(member) ? syncs : [])
        .toSorted((a, b) => timeOf(a).localeCompare(timeOf(b)))
        .join('\n');
    });

  it('resolves a pause that is over, and keeps the advice on prevention', () => {
    expect(rolesOf(logs)).toEqual([...OUTAGE, 'member-stalled resolved']);
    const pause = elementAt(diagnoseText(logs).findings, 3);
    expect(pause.values['overAt']).toBe('13:09:33 UTC');
    expect(describeFinding(pause, englishAdvice).fix).toHaveLength(2);
  });

  it('quotes a line once if it shows both the pause and its end', () => {
    const { evidence } = elementAt(diagnoseText(logs).findings, 3);
    expect(evidence.map(({ line }) => line)).toEqual([124, 120]);
  });

  it('does not blame a pause whose member was killed as it resumed', () => {
    const killed = endingAt('fra2', '13:09:35');
    expect(rolesOf(killed)).toEqual([...OUTAGE, 'member-stalled cause']);
  });

  it.each([
    ['fra1', '13:08:50'],
    ['fra2', '13:08:50'],
    ['fra3', '13:09:30'],
  ])('does not blame a slow sync of %s at %s', (member, time) => {
    expect(rolesOf(withSyncs(member, [time]))).toEqual([...OUTAGE, 'disk-slow cause']);
  });

  it('blames a disk that is slow throughout the outage', () => {
    const times = ['13:08:50', '13:09:45', '13:09:52', '13:09:58', '13:10:04'];
    const neverStopped = endingAt('fra3', '13:09:49');
    expect(rolesOf(withSyncs('fra3', times, neverStopped)).slice(0, 2)).toEqual([
      'disk-slow cause',
      'no-quorum consequence',
    ]);
  });
});
