/**
 * Supports outcomes that only the complete chaos checks can detect. Those checks need the whole
 * history and member inspection, so each replay runs from the start and is judged at its end.
 */

import { finalViolations } from '#analysis/chaos/checked-scenario.ts';
import { RunChecks } from '#analysis/chaos/run-checks.ts';
import type { CompleteChecks, EtcdHost, TargetOutcome } from '#analysis/decision-point/outcome.ts';
import { startReplay, type ReplayableRun } from '#analysis/decision-point/replay.ts';
import { assertDefined } from '#base/assert.ts';
import { simTime } from '#base/brand.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

function createChecks(): CompleteChecks {
  let checks: RunChecks | undefined;
  const attached = (): RunChecks => assertDefined(checks, () => 'checks of a started run');
  return {
    listener: {
      call: (client, number, event, at) => attached().listener.call(client, number, event, at),
      member: (actor, trace) => attached().listener.member(actor, trace),
    },
    attach: (sim: Simulator, host: EtcdHost) => {
      const names = sim.core.slots.map(({ name }) => name);
      checks = new RunChecks(names, host, sim.options.profile);
      checks.attach(sim);
    },
    look: (sim, instant) => attached().look(sim, instant),
    violations: (sim, host) => [
      ...attached().violations,
      ...attached().checkClients(),
      ...finalViolations(sim, host, attached(), 'if-level'),
    ],
  };
}

/**
 * Returns the first violation that the complete checks find in a run without a base checkpoint,
 * optionally limited to one property. Returns undefined if there is none.
 */
export function findCompleteCheckOutcome(
  run: ReplayableRun,
  property?: string,
): TargetOutcome | undefined {
  const checks = createChecks();
  const { sim, host } = startReplay(run, checks);
  advanceTo(sim, host, simTime(run.until), (instant) => checks.look(sim, instant));
  const found = checks
    .violations(sim, host)
    .find((one) => property === undefined || one.property === property);
  return found && { type: 'checked', property: found.property, at: found.at, createChecks };
}
