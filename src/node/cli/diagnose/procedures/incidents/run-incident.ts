/** Causes an incident on real etcd, has the operator respond to it, and judges the result. */

import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { errorMessage } from '#base/error-message.ts';
import { causeIncident } from '#node/cli/diagnose/procedures/incidents/cause-incident.ts';
import type { Incident } from '#node/cli/diagnose/procedures/incidents/incident.ts';
import {
  judge,
  takeBaseline,
  type Verdict,
} from '#node/cli/diagnose/procedures/incidents/oracle.ts';
import { respond, type Response } from '#node/cli/diagnose/procedures/incidents/respond.ts';
import { Operator } from '#node/cli/diagnose/procedures/testing/operator.ts';
import { logsOf, type Site } from '#node/cli/diagnose/procedures/testing/site.ts';
import { cleanUp } from '#node/files/busy-files.mjs';

const LAST_LINES = 20;

export interface RunOptions {
  readonly program: string;
  /** How long the operator and the oracle wait for something that may never happen. */
  readonly patienceMillis: number;
  /** The folder that gets the logs and the transcript, unless the incident is repaired. */
  readonly evidence?: string;
  /** Is called between the incident and the response to it. */
  readonly inspect?: (site: Site) => void;
  /** Makes the incident fail at once. The caller must still stop the site. */
  readonly signal?: AbortSignal;
}

export interface Result extends Verdict, Response {
  /** The operator's transcript, and each member's last log lines before the oracle's checks. */
  readonly details: string;
}

function detailsOf({ machines }: Site, operator: Operator | undefined): string {
  const members = machines.map(({ name, isRunning, runningCommands, log }) =>
    [
      `## Last lines of ${name}, which is ${isRunning ? 'running' : 'down'}`,
      ...log.trimEnd().split('\n').slice(-LAST_LINES),
      ...runningCommands.map((command) => `# Still running: ${name}$ ${command}`),
    ].join('\n'),
  );
  return [operator?.transcript ?? 'The operator has not started.', ...members].join('\n\n');
}

async function rejectOnAbort(signal: AbortSignal): Promise<never> {
  if (!signal.aborted) await once(signal, 'abort');
  throw new Error(`the incident did not finish: ${errorMessage(signal.reason)}`);
}

/** @throws Error with the transcript so far and each member's last log lines */
export async function runIncident(
  site: Site,
  incident: Incident,
  options: RunOptions,
): Promise<Result> {
  const { signal } = options;
  let operator: Operator | undefined;
  const result = runToEnd(site, incident, options, (started) => {
    operator = started;
  });
  try {
    return await (signal === undefined ? result : Promise.race([result, rejectOnAbort(signal)]));
  } catch (error) {
    throw new Error(`${errorMessage(error)}\n${detailsOf(site, operator)}`, { cause: error });
  }
}

async function runToEnd(
  site: Site,
  incident: Incident,
  { program, patienceMillis, evidence, inspect }: RunOptions,
  onOperator: (operator: Operator) => void,
): Promise<Result> {
  if (evidence !== undefined) await cleanUp(evidence);
  const backup = await causeIncident(site, incident, program, patienceMillis);
  const before = await takeBaseline(site, [backup], incident.laterWrites > 0);
  inspect?.(site);
  const operator = new Operator(site, patienceMillis, { 'snapshot-file': backup });
  onOperator(operator);
  const response = await respond(site, operator, incident, patienceMillis);
  // The oracle kills members, which would clutter the logs.
  const files = logsOf(site.machines);
  const details = detailsOf(site, operator);
  const { copies, disclosures } = operator;
  const claims = { ...response, copies, disclosures, isOver: response.remaining.length === 0 };
  const verdict = await judge(site, before, claims, patienceMillis);
  if (evidence !== undefined && verdict.type !== 'repaired') {
    mkdirSync(evidence, { recursive: true });
    for (const [name, text] of Object.entries({ ...files, 'transcript.txt': operator.transcript }))
      writeFileSync(join(evidence, name), text);
  }
  return { ...verdict, ...response, details };
}
