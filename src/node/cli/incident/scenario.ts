/**
 * Generates an incident's scenario and searches for a seed that reproduces it, since a different
 * member can win an election by chance.
 */

import type { Incident } from '#analysis/incident/incident.ts';
import {
  SEEDS,
  writeScenario,
  type ScenarioNotes,
  type WrittenScenario,
} from '#analysis/incident/scenario.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';

const silent = (): void => undefined;

/** Runs a scenario and returns its first failed expectation, if any. */
export function findScenarioFailure(text: string): string | undefined {
  const { failure } = playScenarioSync(
    {
      text,
      print: silent,
      output: silent,
      load: (file, script) => loadScenario(file, script, PROGRAMS),
      programs: PROGRAMS,
    },
    createEtcdHost(),
  );
  return failure === undefined
    ? undefined
    : `line ${failure.line}: ${failure.text}: ${failure.message}`;
}

export function reproducibleScenario(incident: Incident, notes: ScenarioNotes): WrittenScenario {
  let failure = '';
  for (let seed = 1; seed <= SEEDS; seed++) {
    const written = writeScenario(incident, seed, notes);
    if (written.type === 'error') return written;
    const failed = findScenarioFailure(written.text);
    if (failed === undefined) return written;
    failure = failed;
  }
  return { type: 'error', reason: { type: 'otherwise', seeds: SEEDS, failure } };
}
