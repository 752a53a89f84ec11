/** The parts of the engine that tests use in Node. Import them through `engine.ts`. */
import { seal, unseal } from '#runtime/run/checksummed.ts';
import { encodeLink, runToFile } from '#runtime/share/export-run.ts';
import { simTime } from '#base/brand.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { decodeRunSpec, encodeRunSpec, newRunSpec, type RunSpec } from '#sim/commands/spec.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

/**
 * Returns a run's trace hash up to the given time.
 * @param at virtual time in µs
 */
function traceUntil(spec: RunSpec, at: number): string {
  const sim = Simulator.begin({ spec, programs: PROGRAMS });
  advanceTo(sim, createEtcdHost(), simTime(at));
  return sim.traceHash().hash;
}

export const ENGINE = {
  decodeRunSpec,
  defaultRunOptions,
  encodeRunSpec,
  newRunSpec,
  runToFile,
  runToFragment: encodeLink,
  seal,
  traceUntil,
  unseal,
};
