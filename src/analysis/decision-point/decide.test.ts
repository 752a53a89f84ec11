import { describe, expect, it } from 'vitest';

import { findCompleteCheckOutcome } from '#analysis/decision-point/complete-checks.ts';
import {
  findDecisionPointSync,
  type DecisionAnalysisResult,
  type DecisionPoint,
} from '#analysis/decision-point/decide.ts';
import type { TargetOutcome } from '#analysis/decision-point/outcome.ts';
import { firstViolatedProperty, type ReplayableRun } from '#analysis/decision-point/replay.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

function played(...lines: readonly string[]): ReplayableRun {
  const loaded = loadScenario('test', lines.join('\n'), PROGRAMS);
  if (loaded.type === 'error') throw new Error(loaded.message);
  return { spec: loaded.spec, programs: PROGRAMS, base: undefined, until: loaded.end };
}

const ask = (
  run: ReplayableRun,
  outcome: TargetOutcome,
  seed = 1,
  most = 120,
): DecisionAnalysisResult => findDecisionPointSync({ run, outcome, seed, most });

function decided(run: ReplayableRun, outcome: TargetOutcome): DecisionPoint {
  const answer = ask(run, outcome);
  if (answer.type !== 'decided') throw new Error('the run does not come to that');
  return answer;
}

const timeOf = (run: ReplayableRun, type: string): number =>
  run.spec.commands.find(({ command }) => command.type === type)?.at ?? NaN;

const ELECTION = played(
  'play new --nodes 3 --seed 7',
  'play until "leader" --within 10s',
  'play run 1s',
  'play kill leader',
  'play until "leader" --within 10s',
  'play run 100ms',
);
const FIRST: TargetOutcome = { type: 'leader', member: 'etcd-1', term: 3 };

describe('decision point analysis', () => {
  it('handles a violation that only the complete checks detect', FULL_RUN_ONLY, () => {
    const lines = ['play until "leader"', 'play run 200ms', 'play isolate leader', 'play run 11s'];
    const run = played('play new --nodes 3 --seed 7 --break no-check-quorum', ...lines);
    expect(firstViolatedProperty(run)).toBeUndefined();
    const outcome = findCompleteCheckOutcome(run);
    expect(outcome).toMatchObject({ property: 'stale-leader' });
    expect(outcome && ask(run, outcome, 1, 30)).toMatchObject({
      steps: [{ at: timeOf(run, 'isolate'), from: 0, to: 1 }],
    });
    expect(findCompleteCheckOutcome(run, 'election-safety')).toBeUndefined();
    expect(
      findCompleteCheckOutcome(played('play new --nodes 3 --seed 7', ...lines)),
    ).toBeUndefined();
  });

  it(
    "attributes an election to the leader's death and to its followers' earlier randomized timeouts",
    FULL_RUN_ONLY,
    () => {
      const { steps, curves } = decided(ELECTION, FIRST);
      const [death, timeouts] = steps;
      expect(death).toMatchObject({
        line: 'untouched',
        at: timeOf(ELECTION, 'kill'),
        from: 0,
        to: 1,
      });
      expect(timeouts).toMatchObject({ line: 'recorded', interventions: [] });
      expect(timeouts?.at).toBeLessThan(1_000_000);
      expect(curves.map(({ line }) => line)).toEqual(['recorded', 'untouched']);
    },
  );

  it('gives the same curves for the same seed', FULL_RUN_ONLY, () => {
    const [first, again, other] = [1, 1, 2].map((seed) => ask(ELECTION, FIRST, seed, 200));
    expect(again).toEqual(first);
    expect(other).not.toEqual(first);
  });

  it('reports an outcome that does not occur as absent', () => {
    expect(ask(ELECTION, { ...FIRST, member: 'etcd-2' })).toEqual({ type: 'absent' });
    expect(ask(ELECTION, { type: 'guarantee', property: 'log-matching' })).toEqual({
      type: 'absent',
    });
  });

  it('attributes a lost entry to the partition that isolated it', FULL_RUN_ONLY, () => {
    const run = played(
      'play new --nodes 3 --seed 7',
      'play timeout etcd-1',
      'play until "leader = etcd-1 and commit >= 8 on all" --within 10s',
      'play run 300ms',
      'play link etcd-1 > etcd-2 --latency 100ms',
      'play link etcd-1 > etcd-3 --latency 100ms',
      '&write at etcd-1: etcdctl put a 1',
      'play run 30ms',
      'play isolate etcd-1',
      'play until "leader = etcd-2 or leader = etcd-3" --within 10s',
      'etcdctl --endpoints 127.0.0.1:2479,127.0.0.1:2579 put b 1',
      'play run 100ms',
    );
    const { steps } = decided(run, { type: 'entry', index: 9, term: 2, fate: 'lost' });
    expect(steps[0]).toMatchObject({ at: timeOf(run, 'isolate'), from: 0, to: 1 });
  });

  it('attributes a failed write to the loss of quorum', () => {
    const run = played(
      'play new --nodes 3 --seed 7',
      'play until "leader" --within 10s',
      'play run 300ms',
      'play kill followers',
      'play run 100ms',
      '&write etcdctl put a 1',
      'play run 8s',
    );
    const { steps } = decided(run, { type: 'failed', process: 'write' });
    expect(steps[0]).toMatchObject({ at: timeOf(run, 'kill'), from: 0, to: 1 });
  });

  it('skips single-message faults in replays that never send the message', FULL_RUN_ONLY, () => {
    const lost = played(
      'play new --nodes 3 --seed 7',
      'play until "leader" --within 10s',
      'play run 300ms',
    );
    const spec = {
      ...lost.spec,
      commands: [
        {
          at: 900_000,
          command: { type: 'message', event: 2 ** 40 + 5, action: 'drop', delayMicros: 0 } as const,
        },
      ],
    };
    expect(decided({ ...lost, spec }, { type: 'leader', member: 'etcd-3', term: 2 }).type).toBe(
      'decided',
    );
  });
});
