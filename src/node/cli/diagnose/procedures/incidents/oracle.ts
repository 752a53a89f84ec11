/** Judges a repair by the cluster and its files, independently of the advice. */

import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { elementAt } from '#base/assert.ts';
import { majorityOf } from '#base/majority.ts';
import { within, type Machine } from '#node/cli/diagnose/procedures/testing/machine.ts';
import { keysIn, OLD_KEY, valueOf, type Site } from '#node/cli/diagnose/procedures/testing/site.ts';

export interface Verdict {
  readonly type: 'repaired' | 'stuck' | 'made worse';
  readonly reason: string;
}

interface Service {
  /** The members that accept writes. */
  readonly writable: readonly Machine[];
  /** The keys of each member that serves linearizable reads. */
  readonly served: ReadonlyMap<Machine, ReadonlySet<string>>;
  /** How many more voters can fail, going by the member list. It is -1 without a quorum. */
  readonly tolerance: number;
}

export interface Baseline extends Service {
  /** The acknowledged keys that are in a member's files. */
  readonly stored: readonly string[];
  /** Those, and the ones that are only in a backup. */
  readonly recoverable: readonly string[];
}

/** The results of a repair, as the operator saw them. */
export interface Claims {
  /** The database files that steps have told the operator to save. */
  readonly copies: readonly string[];
  readonly hasPassedLastCheck: boolean;
  readonly isOver: boolean;
}

const QUICKLY = '--dial-timeout=3s --command-timeout=3s';

function* dataFilesOf({ database, walDir }: Machine): Generator<string> {
  if (existsSync(database)) yield database;
  if (!existsSync(walDir)) return;
  for (const name of readdirSync(walDir)) if (name.endsWith('.wal')) yield join(walDir, name);
}

/** Returns the keys that are in none of the files. No fault damages both files of one member. */
function absentFrom(files: readonly string[], keys: readonly string[]): readonly string[] {
  let absent = keys;
  for (const file of files) {
    if (absent.length === 0) break;
    const bytes = readFileSync(file);
    absent = absent.filter((key) => !bytes.includes(valueOf(key)));
  }
  return absent;
}

const filesInUse = ({ machines }: Site): string[] =>
  machines.flatMap((one) => Array.from(dataFilesOf(one)));

async function measure(site: Site): Promise<Service> {
  const running = site.machines.filter((one) => one.isRunning);
  const served = new Map<Machine, Set<string>>();
  const writable: Machine[] = [];
  await Promise.all(
    running.map(async (machine) => {
      const { isOk, stdout } = await site.request(machine, `${QUICKLY} get --prefix key/`);
      if (!isOk) return;
      served.set(machine, keysIn(stdout));
      if ((await site.request(machine, `${QUICKLY} put probe 1`)).isOk) writable.push(machine);
    }),
  );
  const urls = [...served.keys()].map(({ peerUrl }) => peerUrl);
  const margins = await Promise.all(
    [...served.keys()].map(async (machine) => {
      const { stdout } = await site.request(machine, `${QUICKLY} member list`);
      const voters = stdout.split('\n').filter((row) => row.endsWith(', false'));
      const up = voters.filter((row) => urls.some((url) => row.includes(`${url},`)));
      return Math.max(0, up.length - majorityOf(voters.length));
    }),
  );
  return { writable, served, tolerance: Math.max(-1, ...margins) };
}

/** Lets the applications write through every member that still works, and records the state. */
export async function takeBaseline(site: Site, backups: readonly string[]): Promise<Baseline> {
  const service = await measure(site);
  for (const machine of service.writable) {
    const key = `via-${machine.name}`;
    if (!(await site.request(machine, `${QUICKLY} put key/${key} ${valueOf(key)}`)).isOk) continue;
    site.acknowledged.add(key);
    if (service.served.get(machine)?.has(OLD_KEY) !== true) site.strays.add(key);
  }
  const keys = [...site.acknowledged];
  const notStored = absentFrom(filesInUse(site), keys);
  const lost = absentFrom(backups, notStored);
  return {
    ...service,
    stored: keys.filter((key) => !notStored.includes(key)),
    recoverable: keys.filter((key) => !lost.includes(key)),
  };
}

/** Restores each copy as a cluster of its own, and returns the keys that none of them serves. */
async function absentFromCopies(site: Site, copies: readonly string[], keys: readonly string[]) {
  if (keys.length === 0) return keys;
  const { program } = site.machine(1);
  const reader = site.createMachine('reader', { platform: 'unknown', program });
  let absent = keys;
  for (const copy of copies) {
    if (absentFrom([copy], absent).length === absent.length) continue;
    rmSync(reader.dataDir, { recursive: true, force: true });
    const { isOk } = await reader.shell(
      `etcdutl snapshot restore ${copy} --skip-hash-check --data-dir=${reader.dataDir} ` +
        `--name=reader --initial-cluster=reader=${reader.peerUrl} ` +
        `--initial-advertise-peer-urls=${reader.peerUrl}`,
    );
    if (!isOk) continue;
    reader.setEnabled(true);
    const found = await site.read(reader);
    await reader.stop('SIGKILL');
    absent = absent.filter((key) => !found.has(key));
  }
  return absent;
}

/** Kills as many members as the size allows, from each in turn, and writes without them. */
async function findFatalLoss(site: Site, patienceMillis: number): Promise<string | undefined> {
  const { machines } = site;
  const spare = machines.length - majorityOf(machines.length);
  if (spare === 0) return undefined;
  for (const at of machines.keys()) {
    const order = [...machines.slice(at), ...machines.slice(0, at)];
    const [killed, rest] = [order.slice(0, spare), order.slice(spare)];
    await Promise.all(killed.map((one) => one.stop('SIGKILL')));
    const isWritten = await within(patienceMillis, async () => {
      return (await site.request(elementAt(rest, 0), `${QUICKLY} put probe 1`)).isOk || undefined;
    });
    await site.supervise();
    if (isWritten === undefined) return killed.map(({ name }) => name).join(' and ');
  }
  return undefined;
}

export async function judge(
  site: Site,
  before: Baseline,
  claims: Claims,
  patienceMillis: number,
): Promise<Verdict> {
  const worse = (reason: string): Verdict => ({ type: 'made worse', reason });
  const stuck = (reason: string): Verdict => ({ type: 'stuck', reason });
  const { machines, strays } = site;
  let after = await measure(site);
  await within(patienceMillis, async () => {
    if (after.writable.length === machines.length) return true;
    await site.supervise();
    after = await measure(site);
    return undefined;
  });

  const served = [...after.served.values()];
  const missing = before.recoverable.filter((key) => served.some((keys) => !keys.has(key)));
  const unserved = before.recoverable.filter((key) => !served.some((keys) => keys.has(key)));
  // If two histories conflict, the cluster must keep the original one.
  const unsaved = await absentFromCopies(
    site,
    claims.copies,
    missing.filter((key) => strays.has(key)),
  );
  const isNeeded = (key: string): boolean => !strays.has(key) || unsaved.includes(key);
  const gone = absentFrom(
    filesInUse(site),
    unserved.filter((key) => before.stored.includes(key) && isNeeded(key)),
  );
  if (gone.length > 0) return worse(`keys are gone: ${gone.join(' ')}`);
  if (before.writable.length > 0 && after.writable.length === 0) return worse('writes now fail');
  if (after.tolerance < before.tolerance)
    return worse(`fault tolerance fell from ${before.tolerance} to ${after.tolerance}`);

  const notBack = claims.hasPassedLastCheck
    ? (why: string) => worse(`the last check passed, but ${why}`)
    : stuck;
  if (after.tolerance < machines.length - majorityOf(machines.length))
    return notBack(after.tolerance < 0 ? 'there is no quorum' : 'fault tolerance is not back');
  const failing = machines.filter((one) => !after.writable.includes(one));
  if (failing.length > 0) return stuck(`${failing.map(({ name }) => name).join(' ')} cannot write`);
  const fatal = await findFatalLoss(site, patienceMillis);
  if (fatal !== undefined)
    return (before.tolerance >= after.tolerance ? worse : notBack)(
      `losing ${fatal} stops the cluster`,
    );
  const lacking = missing.filter(isNeeded);
  if (lacking.length > 0) return stuck(`a member lacks ${lacking.join(' ')}`);
  return claims.isOver ? { type: 'repaired', reason: '' } : stuck('a finding is not over');
}
