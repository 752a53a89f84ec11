/** Causes an incident on real etcd, has the operator respond to it, and judges the result. */

import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

import { elementAt } from '#base/assert.ts';
import { FAULTS, type Fault } from '#node/cli/diagnose/procedures/incidents/faults.ts';
import { victimCount, type Incident } from '#node/cli/diagnose/procedures/incidents/incident.ts';
import {
  judge,
  takeBaseline,
  type Verdict,
} from '#node/cli/diagnose/procedures/incidents/oracle.ts';
import { respond, type Response } from '#node/cli/diagnose/procedures/incidents/respond.ts';
import { eventually } from '#node/cli/diagnose/procedures/testing/machine.ts';
import { Operator } from '#node/cli/diagnose/procedures/testing/operator.ts';
import {
  logsOf,
  valueOf,
  type Site,
  type SiteOptions,
} from '#node/cli/diagnose/procedures/testing/site.ts';

export interface RunOptions {
  readonly program: string;
  /** How long the operator and the oracle wait for something that may never happen. */
  readonly patienceMillis: number;
  /** The folder that gets the logs and the transcript, unless the incident is repaired. */
  readonly evidence?: string;
}

/** The supervisors restart crashed members this many times before anyone looks. */
const RESTARTS = 3;

/** Starts a cluster that has a backup and a newer key, and returns the path of the backup. */
async function prepare(site: Site, options: SiteOptions): Promise<string> {
  await site.start(options);
  const backup = join(site.folder, 'nightly.db');
  await site.etcdctl(site.machine(1), `snapshot save ${backup}`);
  await site.put('after-backup');
  // etcd writes to its database in batches.
  await eventually(
    () => 'the last key in every database',
    () =>
      site.machines.every((one) => readFileSync(one.database).includes(valueOf('after-backup'))) ||
      undefined,
  );
  return backup;
}

async function cause(site: Site, incident: Incident, program: string): Promise<string> {
  const { platform, members, laterWrites } = incident;
  const faults = incident.faults.map((name): Fault => FAULTS[name]);
  let options: SiteOptions = { platform, program, size: members.length };
  for (const { options: own } of faults)
    options = { ...options, ...own, flags: { ...options.flags, ...own?.flags } };
  const backup = await prepare(site, options);
  for (const one of site.machines) one.rotatedAt = one.log.length;
  const remaining = members.map((number) => site.machine(number));
  const last = elementAt(remaining, remaining.length - 1);
  for (const fault of faults) {
    const victims = remaining.splice(0, victimCount(fault, members.length));
    await fault.inject({ site, options, victims, other: last, laterWrites });
  }
  for (let n = 0; n < RESTARTS; n++) await Promise.all([site.supervise(), setTimeout(2000)]);
  return backup;
}

export async function runIncident(
  site: Site,
  incident: Incident,
  { program, patienceMillis, evidence }: RunOptions,
): Promise<Verdict & Response> {
  if (evidence !== undefined) rmSync(evidence, { recursive: true, force: true });
  const backup = await cause(site, incident, program);
  const before = await takeBaseline(site, [backup]);
  const operator = new Operator(site, patienceMillis, { 'snapshot-file': backup });
  const response = await respond(site, operator, incident, patienceMillis);
  // The oracle kills members, which would clutter the logs.
  const files = logsOf(site.machines);
  const claims = { ...response, copies: operator.copies, isOver: response.remaining.length === 0 };
  const verdict = await judge(site, before, claims, patienceMillis);
  if (evidence !== undefined && verdict.type !== 'repaired') {
    mkdirSync(evidence, { recursive: true });
    for (const [name, text] of Object.entries({ ...files, 'transcript.txt': operator.transcript }))
      writeFileSync(join(evidence, name), text);
  }
  return { ...verdict, ...response };
}
