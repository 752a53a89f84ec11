import { createFileSizeCheck } from '#runtime/memory/size-guard.ts';
import { loadScenario, STEPS_MAX, type LoadedScenario } from '#sim/scenario/load.ts';
import type { ProgramRegistry } from '#terminal/program.ts';

/** Loads a scenario file, unless it would exhaust the tab's memory. */
export const loadGuardedScenario = (
  file: string,
  text: string,
  programs: ProgramRegistry,
): LoadedScenario => loadScenario(file, text, programs, STEPS_MAX, [], createFileSizeCheck());
