/** Causes an incident on real etcd, has the operator respond to it, and judges the result. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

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

export interface RunOptions {
  readonly program: string;
  /** How long the operator and the oracle wait for something that may never happen. */
  readonly patienceMillis: number;
  /** The folder that gets the logs and the transcript, unless the incident is repaired. */
  readonly evidence?: string;
  /** Is called between the incident and the response to it. */
  readonly inspect?: (site: Site) => void;
}

export async function runIncident(
  site: Site,
  incident: Incident,
  { program, patienceMillis, evidence, inspect }: RunOptions,
): Promise<Verdict & Response> {
  if (evidence !== undefined) await cleanUp(evidence);
  const backup = await causeIncident(site, incident, program, patienceMillis);
  const before = await takeBaseline(site, [backup], incident.laterWrites > 0);
  inspect?.(site);
  const operator = new Operator(site, patienceMillis, { 'snapshot-file': backup });
  const response = await respond(site, operator, incident, patienceMillis);
  // The oracle kills members, which would clutter the logs.
  const files = logsOf(site.machines);
  const { copies, disclosures } = operator;
  const claims = { ...response, copies, disclosures, isOver: response.remaining.length === 0 };
  const verdict = await judge(site, before, claims, patienceMillis);
  if (evidence !== undefined && verdict.type !== 'repaired') {
    mkdirSync(evidence, { recursive: true });
    for (const [name, text] of Object.entries({ ...files, 'transcript.txt': operator.transcript }))
      writeFileSync(join(evidence, name), text);
  }
  return { ...verdict, ...response };
}
