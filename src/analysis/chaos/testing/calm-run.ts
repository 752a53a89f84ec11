/**
 * A fault-free run in which clients exercise everything the checkers cover. Tests corrupt its valid
 * history.
 */

import { RunChecks } from '#analysis/chaos/run-checks.ts';
import { trafficCommands } from '#analysis/chaos/traffic-plan.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { simTime } from '#base/brand.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { LOAD_PROGRAMS } from '#sim/traffic/programs.ts';
import { defaultRunOptions, memberConfigs } from '#sim/run/options.ts';
import { newRunSpec } from '#sim/commands/spec.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

/** Runs the cluster and returns its checks. */
export function calmRun(seed: number, micros: number): RunChecks {
  return calmCluster(seed, micros, []).checks;
}

/**
 * Like `calmRun`, but with deliberately broken rules.
 * @param halfway commands to submit midway through
 */
export function calmCluster(
  seed: number,
  micros: number,
  broken: readonly BrokenRule[],
  halfway: readonly SimCommand[] = [],
) {
  const options = { ...defaultRunOptions('3.5'), broken };
  const host = createEtcdHost();
  const configs = memberConfigs(seed, options);
  const checks = new RunChecks(
    configs.map(({ name }) => name),
    host,
    options.profile,
  );
  const sim = Simulator.begin({
    spec: newRunSpec(seed, options),
    programs: LOAD_PROGRAMS,
    listener: checks.listener,
  });
  checks.attach(sim);
  const endpoints = configs
    .flatMap(({ clientUrls }) => clientUrls)
    .map((url) => url.replace('http://', ''));
  const plan = {
    mix: 'put-delete-lease',
    clients: 4,
    watchers: 2,
    watchPauseMs: 100,
    keys: 40,
    pauseMs: 20,
    timeoutMs: 1000,
    compactMs: 1500,
    v2: 0,
    compactsNewest: false,
    requireLeader: false,
  };
  advanceTo(sim, host, simTime(3_000_000), (instant) => checks.look(sim, instant));
  for (const command of trafficCommands(plan, endpoints, seed)) sim.submit(command);
  advanceTo(sim, host, simTime(3_000_000 + micros / 2), (instant) => checks.look(sim, instant));
  for (const command of halfway) sim.submit(command);
  advanceTo(sim, host, simTime(3_000_000 + micros), (instant) => checks.look(sim, instant));
  return { checks, sim, host };
}
