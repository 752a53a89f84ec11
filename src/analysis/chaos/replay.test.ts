import { expect, it } from 'vitest';
import { CI_AND_FULL_RUN, FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { TINY_LAYOUT, withThresholds } from '#base/testing/tiny-thresholds.ts';

import { chaosOptions } from '#analysis/chaos/clusters.ts';
import { runChaos, type ChaosResult } from '#analysis/chaos/run.ts';
import { Coverage } from '#analysis/chaos/coverage.ts';
import { DEFAULT_MIX } from '#analysis/chaos/fault-plans/mix.ts';
import { firstLine, scenarioLines, scenarioText } from '#analysis/chaos/scenario-lines.ts';
import { mixOfSeed, seedPlan } from '#analysis/chaos/seed-plan.ts';
import { trafficOf } from '#analysis/chaos/traffic-plan.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { LOAD_PROGRAMS } from '#sim/traffic/programs.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

/** Converts the run to a scenario and runs it. */
function asScenario({ spec, endedAt }: ChaosResult) {
  const lines = scenarioLines(spec);
  const text =
    lines === undefined ? '' : scenarioText(firstLine(spec.seed, spec.options), lines, endedAt);
  return playScenarioSync(
    { text, programs: LOAD_PROGRAMS, print: () => undefined, output: () => undefined },
    createEtcdHost(),
  );
}

function replayedHash({ spec, endedAt }: ChaosResult): string {
  const sim = Simulator.begin({ spec, programs: LOAD_PROGRAMS });
  advanceTo(sim, createEtcdHost(), endedAt);
  return sim.traceHash().hash;
}

it('a chaos run replays from its recorded commands', FULL_RUN_ONLY, () => {
  const sink = new Coverage();
  const options = chaosOptions(4, 3, []);
  const once = runChaos(
    {
      seed: 4,
      options,
      mix: DEFAULT_MIX,
      micros: 5_000_000,
      writers: 1,
      traffic: trafficOf(4),
      sink,
    },
    createEtcdHost(),
  );
  expect(replayedHash(once)).toBe(once.hash);
  expect(sink.count('role', 'became-leader')).toBeGreaterThan(0);
  expect(sink.count('message', 'MsgApp')).toBeGreaterThan(100);
});

it(
  'a chaos run with single-message faults converts to a scenario with the same trace',
  FULL_RUN_ONLY,
  () => {
    const once = runChaos(seedPlan(311, 3, 10_000_000, mixOfSeed(311)), createEtcdHost());
    expect(once.spec.commands.some(({ command }) => command.type === 'message')).toBe(true);
    const { sim, failure } = asScenario(once);
    expect(failure).toBeUndefined();
    expect(sim.traceHash().hash).toBe(once.hash);
  },
);

it(
  'a chaos run with killed and restarted clients converts to a scenario with the same trace',
  CI_AND_FULL_RUN,
  () => {
    // Regression from seed 671: the restarted client's name could not be parsed.
    const once = runChaos(seedPlan(671, 3, 33_000_000, mixOfSeed(671), []), createEtcdHost());
    expect(
      once.spec.commands.some(
        ({ command }) =>
          command.type === 'kill' && command.nodes.some((node) => !node.startsWith('etcd-')),
      ),
    ).toBe(true);
    const { sim, failure } = asScenario(once);
    expect(failure).toBeUndefined();
    expect(sim.traceHash().hash).toBe(once.hash);
  },
);

it('a chaos run has the same trace with the tiny layout thresholds', FULL_RUN_ONLY, () => {
  // A leaf holds four of these values, so the store has several groups of leaves.
  const mix = { ...DEFAULT_MIX, valueBytes: 1000 };
  const once = runChaos(seedPlan(3, 3, 10_000_000, mix), createEtcdHost());
  expect(once.acknowledged).toBeGreaterThan(24);
  expect(withThresholds(TINY_LAYOUT, () => replayedHash(once))).toBe(once.hash);
});
