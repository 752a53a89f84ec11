/** Runs the incident analysis to completion, for tests. */

import type { Incident } from '#analysis/incident/incident.ts';
import { analyzeIncident } from '#analysis/incident/analyze.ts';
import type { LogFile } from '#analysis/logs/log-file.ts';

export function analyzeAll(given: readonly LogFile[]): Incident {
  const steps = analyzeIncident(given, 2024);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  if (step.value.type === 'error')
    throw new Error(`${step.value.file}: ${step.value.problem.type}`);
  return step.value.incident;
}
