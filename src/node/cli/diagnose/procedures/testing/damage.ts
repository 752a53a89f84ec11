/** Ways to damage a site. */

import {
  closeSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';

import { assertDefined } from '#base/assert.ts';
import { eventually, type Machine } from '#node/cli/diagnose/procedures/testing/machine.ts';
import {
  valueOf,
  type Site,
  type SiteOptions,
} from '#node/cli/diagnose/procedures/testing/site.ts';

export const SMALL_QUOTA = { 'quota-backend-bytes': '1000000' };

export async function damageDatabase(machine: Machine): Promise<void> {
  await machine.stop('SIGKILL');
  writeFileSync(machine.database, Buffer.alloc(32_768, 'x'));
}

/** Changes a record in the middle, because etcd repairs a torn last record itself. */
export async function damageWal(machine: Machine): Promise<void> {
  await machine.stop('SIGKILL');
  const name = readdirSync(machine.walDir).find((one) => one.endsWith('.wal'));
  const path = join(machine.walDir, assertDefined(name, 'a WAL file'));
  const file = openSync(path, 'r+');
  writeSync(file, 'wrong', readFileSync(file).indexOf(valueOf('bread')));
  closeSync(file);
}

export async function wipe(machine: Machine): Promise<void> {
  await machine.stop('SIGKILL');
  for (const path of [join(machine.dataDir, 'member'), machine.walDir])
    rmSync(path, { recursive: true, force: true });
}

async function runOn(machine: Machine, command: string): Promise<void> {
  const { isOk, output } = await machine.shell(command);
  if (!isOk) throw new Error(`${command} failed on ${machine.name}: ${output}`);
}

/**
 * Copies an idle member's data for `rollBack`, and repeats that if the data changed meanwhile.
 * Pausing the member instead would add a stall to the incident on a busy machine.
 */
export async function saveOlderCopy(machine: Machine): Promise<void> {
  const data = `${machine.dataDir}/member`;
  const copy = `rm -rf older && cp -a ${data} older && diff -rq -x '*.tmp' ${data} older`;
  await eventually(
    () => `a consistent copy of ${machine.name}`,
    async () => (await machine.shell(copy)).isOk || undefined,
  );
}

export async function rollBack(machine: Machine): Promise<void> {
  await wipe(machine);
  await runOn(machine, `mv older ${machine.dataDir}/member`);
}

/** Keeps the default token, so a cluster that was created with all its members keeps its ID. */
export async function restoreSnapshot(
  machine: Machine,
  { initialCluster }: Pick<Site, 'initialCluster'>,
  snapshot: string,
): Promise<void> {
  await wipe(machine);
  await runOn(
    machine,
    `etcdutl snapshot restore ${snapshot} --skip-hash-check --data-dir=${machine.dataDir} ` +
      `--name=${machine.name} --initial-cluster=${initialCluster} ` +
      `--initial-advertise-peer-urls=${machine.peerUrl}`,
  );
}

/** Leaves the flag in the member's settings. */
export async function forceNewCluster(machine: Machine): Promise<void> {
  await machine.stop('SIGKILL');
  machine.configure({ 'force-new-cluster': 'true' });
}

/**
 * Writes keys that the only member keeps in its database but not in its log. A forced start does
 * the same to the last writes, but only with the right timing.
 */
export async function putWithoutLog(site: Site, keys: readonly string[]): Promise<void> {
  const only = site.machine(1);
  await only.stop('SIGTERM');
  await runOn(only, `cp -a ${only.walDir} older-wal`);
  for (const key of keys) await site.put(key);
  await only.stop('SIGTERM');
  await runOn(only, `rm -r ${only.walDir} && mv older-wal ${only.walDir}`);
  // etcd ignores new entries until its log has caught up with its database.
  await Promise.all(keys.map(() => site.etcdctl(only, '--command-timeout=2s del nothing')));
}

/** Fills the first WAL segment with rejected writes, and deletes it as etcd eventually would. */
export async function purgeWal(site: Site): Promise<void> {
  const only = site.machine(1);
  const segments = () => readdirSync(only.walDir).filter((name) => name.endsWith('.wal'));
  const first = assertDefined(segments()[0], 'a WAL file');
  writeFileSync(join(only.root, 'large'), 'x'.repeat(1_500_000));
  while (segments().length === 1)
    await site.etcdctl(only, 'put filler --lease=1 < large', /lease not found/);
  rmSync(join(only.walDir, first));
}

/** Wipes a machine, and leaves it turned off. */
export async function lose(machine: Machine): Promise<void> {
  machine.setEnabled(false);
  await wipe(machine);
}

/** Overwrites one key until the cluster, which must have `SMALL_QUOTA`, raises NOSPACE. */
export async function fillDatabase(site: Site): Promise<void> {
  const first = site.machine(1);
  writeFileSync(join(first.root, 'large'), 'x'.repeat(150_000));
  for (let output = ''; !output.includes('space exceeded');)
    output = await site.etcdctl(first, 'put filler < large', /space exceeded/);
}

export async function removeMember(site: Site, machine: Machine, asked: Machine): Promise<void> {
  await site.etcdctl(asked, `member remove ${await site.idOf(machine, asked)}`, /member not found/);
}

/** Adds a voting member, and does not start it. */
export async function addNewcomer(site: Site, options: SiteOptions): Promise<Machine> {
  const added = site.createMachine(`cp${site.machines.length + 1}`, options);
  site.newcomer = added;
  const add = `member add ${added.name} --peer-urls=${added.peerUrl}`;
  await site.etcdctl(site.machine(1), add, /already exists/);
  return added;
}

/** Takes the first steps of a replacement, and leaves the member's settings as they were. */
export async function addAsLearner(
  site: Site,
  machine: Machine,
  asked: Machine,
  url = machine.peerUrl,
): Promise<void> {
  await removeMember(site, machine, asked);
  await wipe(machine);
  await site.etcdctl(
    asked,
    `member add ${machine.name} --peer-urls=${url} --learner`,
    /already exists/,
  );
}

export async function addWithMistypedUrl(
  site: Site,
  machine: Machine,
  asked: Machine,
): Promise<void> {
  await addAsLearner(site, machine, asked, site.newUrl());
  machine.configure({
    'initial-cluster': site.initialCluster,
    'initial-cluster-state': 'existing',
  });
}
