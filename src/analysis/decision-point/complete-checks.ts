/**
 * A violation that only the complete checks of chaos runs find, as an outcome. They need the whole history and a look
 * into the members, so each course of the run is played from its beginning and judged at its end.
 */

import { finalViolations } from '#analysis/chaos/checked-scenario.ts';
import { RunChecks } from '#analysis/chaos/run-checks.ts';
import type { CompleteChecks, EtcdHost, Outcome } from '#analysis/decision-point/outcome.ts';
import { beginCourse, type PlayedRun } from '#analysis/decision-point/replay.ts';
import { present } from '#base/assert.ts';
import { simTime } from '#base/brand.ts';
import { playUntil } from '#sim/hosts/player.ts';
import type { World } from '#sim/world/world.ts';

function createChecks(): CompleteChecks {
  let checks: RunChecks | undefined;
  const attached = (): RunChecks => present(checks, () => 'the checks of a course that has begun');
  return {
    listener: {
      call: (client, number, event, at) => attached().listener.call(client, number, event, at),
      member: (actor, trace) => attached().listener.member(actor, trace),
    },
    attach: (world: World, host: EtcdHost) => {
      const names = world.core.slots.map(({ name }) => name);
      checks = new RunChecks(names, host, world.options.profile);
      checks.attach(world);
    },
    look: (world, instant) => attached().look(world, instant),
    violations: (world, host) => [
      ...attached().violations,
      ...attached().checkClients(),
      ...finalViolations(world, host, attached(), 'if-level'),
    ],
  };
}

/** The first violation that they find in a run without a base, or that of a certain property; undefined if none. */
export function completelyChecked(run: PlayedRun, property?: string): Outcome | undefined {
  const checks = createChecks();
  const { world, host } = beginCourse(run, checks);
  playUntil(world, host, simTime(run.until), (instant) => checks.look(world, instant));
  const found = checks.violations(world, host).find((one) => property === undefined || one.property === property);
  return found && { type: 'checked', property: found.property, at: found.at, createChecks };
}
