/** Breaks real etcd clusters, diagnoses their logs, and runs the procedures as they are printed. */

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
import { describe, expect, it, type TestContext } from 'vitest';

import { describeFinding, type DescribedProcedure } from '#analysis/findings/describe.ts';
import type { Finding } from '#analysis/findings/diagnosis.ts';
import type { ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import { everyProcedure } from '#analysis/findings/testing/every-procedure.ts';
import { SELF_MANAGED } from '#analysis/findings/setup.ts';
import { assertDefined } from '#base/assert.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { eventually, type Machine } from '#node/cli/diagnose/procedures/testing/machine.ts';
import { Operator, type Choices } from '#node/cli/diagnose/procedures/testing/operator.ts';
import { Site, type SiteOptions } from '#node/cli/diagnose/procedures/testing/site.ts';
import { OPENSSL } from '#node/server/testing/certificates.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { toPlainText } from '#base/text/text-span.ts';

const release = (version: string) =>
  assertDefined(
    ETCD_RELEASES.find((one) => one.version === version),
    version,
  );
const [OLD, NEW] = [release('3.4.23'), release('3.5.16')];
const LINUX = { isMissing: process.platform !== 'linux', skipReason: 'the commands are for Linux' };

/** The IDs of the procedures and steps that have run. */
const executed = new Set<string>();

async function startSite(
  context: TestContext,
  options: Omit<SiteOptions, 'program'>,
  { program } = NEW,
) {
  skipIfMissing(context, LINUX, OLD, NEW, OPENSSL);
  const site = await Site.reserve();
  context.onTestFinished(() => site.stop());
  await site.start({ ...options, program });
  return site;
}

const procedureOf = (finding: Finding, id: ProcedureId) =>
  assertDefined(
    describeFinding(finding, englishAdvice).procedures.find((one) => one.id === id),
    id,
  );

/** Follows a procedure, and checks that one cluster of voters has every acknowledged key. */
async function repair(site: Site, procedure: DescribedProcedure, choices: Choices) {
  const operator = new Operator(site, choices);
  await operator.follow(procedure);
  for (const id of [procedure.id, ...operator.outputs.keys()]) executed.add(id);
  await site.put('after-repair', 'written', choices.on[0]);
  for (const machine of site.machines) {
    expect(await site.read(machine), machine.name).toEqual(site.acknowledged);
    const rows = await site.members(machine);
    expect(rows.map((cells) => cells.at(-1))).toEqual(site.machines.map(() => 'false'));
  }
  return operator.outputs;
}

/** Gives up a key, which the procedure must announce before it replaces any data. */
function acceptLoss(site: Site, key: string, { steps }: DescribedProcedure, announcement: RegExp) {
  const first = steps.find(({ warning }) => warning !== undefined);
  expect(toPlainText(first?.warning ?? [])).toMatch(announcement);
  site.acknowledged.delete(key);
}

const databaseOf = ({ dataDir }: Machine) => join(dataDir, 'member/snap/db');

async function damageDatabase(machine: Machine) {
  await machine.stop('SIGKILL');
  writeFileSync(databaseOf(machine), Buffer.alloc(32_768, 'x'));
  await machine.supervise();
}

async function wipe(machine: Machine) {
  machine.setEnabled(false);
  await machine.stop('SIGKILL');
  for (const path of [join(machine.dataDir, 'member'), join(machine.root, 'wal')])
    rmSync(path, { recursive: true, force: true });
}

/** Returns the database in the copy that the procedure has made. */
function copiedDatabase({ root }: Machine) {
  const copy = readdirSync(root).find((name) => name.startsWith('etcd-backup-'));
  return join(root, assertDefined(copy, 'a backup'), 'member/snap/db');
}

describe.concurrent('a printed procedure', () => {
  it('replaces the first kubeadm node while the kubelet keeps restarting it', async (context) => {
    const site = await startSite(context, { platform: 'kubeadm' });
    const [first, healthy] = [site.machine(1), site.machine(2)];
    await damageDatabase(first);
    await site.put('while-down', 'written', healthy);
    const finding = await site.diagnose('db-header');
    expect(finding.setup).toMatchObject({ platform: 'kubeadm', tls: 'mutual' });
    expect(finding.targets.memberName).toBe('cp1');
    await repair(site, procedureOf(finding, 'replace-member'), { on: [first], healthy });
  });

  it('brings back a kubeadm node that the kubelet restarted as an empty cluster', async (context) => {
    const site = await startSite(context, { platform: 'kubeadm' });
    const [first, healthy] = [site.machine(1), site.machine(2)];
    await damageDatabase(first);
    // The usual steps for a service, with the manifest left in place.
    const [id, , , peerUrl] =
      (await site.members(healthy)).find((cells) => cells[2] === first.name) ?? [];
    await site.etcdctl(healthy, `member remove ${id}`, /member not found/);
    await wipe(first);
    await first.supervise();
    await site.etcdctl(healthy, `member add cp1 --peer-urls=${peerUrl}`, /already exists/);
    expect(await site.read(first)).toEqual(new Map());
    await site.put('stray', 'written', first);
    const procedure = procedureOf(await site.diagnose('restarted-alone'), 'move-member');
    acceptLoss(site, 'stray', procedure, /only in the other cluster/);
    await repair(site, procedure, { on: [first], healthy });
  });

  it('replaces a corrupt leader, and keeps its healthy followers', async (context) => {
    const flags = { 'experimental-corrupt-check-time': '2s' };
    const site = await startSite(context, { platform: 'systemd', flags });
    const leader = await eventually(
      () => 'a leader with the value on its disk',
      async () => {
        const rows = await Promise.all(
          site.machines.map((one) => site.etcdctl(one, 'endpoint status')),
        );
        const found = site.machines.find((_, at) => rows[at]?.split(', ')[4] === 'true');
        return found && readFileSync(databaseOf(found)).includes('value-of-cheese')
          ? found
          : undefined;
      },
    );
    const file = openSync(databaseOf(leader), 'r+');
    for (const { index } of readFileSync(file, 'latin1').matchAll(/value-of-bread/g))
      writeSync(file, 'wrong', index);
    closeSync(file);
    const finding = await site.diagnose('hash-mismatch');
    const procedure = procedureOf(finding, 'replace-inconsistent-member');
    expect(procedure.steps.find(({ id }) => id === 'removeMember')?.command).toContain(
      '<member-id>',
    );
    const healthy = assertDefined(
      site.machines.find((one) => one !== leader),
      'a follower',
    );
    const outputs = await repair(site, procedure, { on: [leader], healthy });
    const hashes = [...(outputs.get('findOddHash') ?? '').matchAll(/(http:\S+) \| +(\d+)/g)];
    const odd = hashes.filter(([, , hash]) => hashes.filter((row) => row[2] === hash).length === 1);
    expect(odd.map(([, url]) => url)).toEqual([leader.flag('advertise-client-urls')]);
  });

  it('replaces a member with a separate WAL directory by the commands for 3.3', async (context) => {
    const site = await startSite(context, { platform: 'unknown', hasWalDir: true }, OLD);
    await damageDatabase(site.machine(3));
    const found = await site.diagnose('db-header');
    expect(found.targets).toMatchObject({ memberName: 'cp3', memberDataDir: undefined });
    // No 3.3 is installed, but 3.4 accepts the same commands.
    const finding = { ...found, setup: { ...found.setup, version: '3.3.27' } };
    await repair(site, procedureOf(finding, 'replace-member'), {
      on: [site.machine(3)],
      healthy: site.machine(1),
    });
  });

  it('adds a removed Compose service again', async (context) => {
    const site = await startSite(context, { platform: 'compose' }, OLD);
    const [healthy, removed] = [site.machine(1), site.machine(3)];
    const id = (await site.members(healthy)).find((cells) => cells[2] === removed.name)?.[0];
    await removed.stop('SIGTERM');
    await site.etcdctl(healthy, `member remove ${id}`, /member not found/);
    await removed.supervise();
    const finding = await site.diagnose('removed-member-started');
    expect(finding.setup.platform).toBe('compose');
    await repair(site, procedureOf(finding, 'add-member'), { on: [removed], healthy });
  });

  it('rebuilds a cluster from its only survivor', async (context) => {
    const site = await startSite(context, { platform: 'systemd', hasWalDir: true });
    const [healthy, ...lost] = [site.machine(1), site.machine(2), site.machine(3)];
    for (const machine of lost) await wipe(machine);
    const procedure = procedureOf(await site.diagnose('quorum-lost'), 'rebuild-from-member');
    const values = { 'database-copy': () => copiedDatabase(healthy) };
    await repair(site, procedure, { on: site.machines, healthy, values });
  });

  it('keeps the data of one member against a majority that was rebuilt empty', async (context) => {
    const site = await startSite(context, { platform: 'unknown' }, OLD);
    const [healthy, ...rebuilt] = [site.machine(1), site.machine(2), site.machine(3)];
    await healthy.stop('SIGTERM');
    for (const machine of rebuilt) {
      await wipe(machine);
      machine.configure({ 'initial-cluster-token': 'rebuilt' });
      machine.setEnabled(true);
    }
    await Promise.all(rebuilt.map((machine) => site.awaitHealth(machine)));
    await healthy.supervise();
    const finding = await site.diagnose('cluster-id-rejected');
    expect(finding.targets.memberDataDir).toBeUndefined();
    const values = { 'database-copy': () => copiedDatabase(healthy) };
    await repair(site, procedureOf(finding, 'rebuild-from-member'), {
      on: site.machines,
      healthy,
      values,
    });
  });

  it('restores the only kubeadm node from a backup', async (context) => {
    const site = await startSite(context, { platform: 'kubeadm', size: 1 });
    const only = site.machine(1);
    await site.etcdctl(only, 'snapshot save nightly.db');
    await site.put('after-backup', 'written');
    await damageDatabase(only);
    const procedure = procedureOf(await site.diagnose('db-header'), 'restore-backup');
    acceptLoss(site, 'after-backup', procedure, /after the snapshot is lost/);
    await repair(site, procedure, {
      on: [only],
      healthy: only,
      values: { 'snapshot-file': () => 'nightly.db' },
    });
  });

  it('frees space and clears the NOSPACE alarm', async (context) => {
    const site = await startSite(context, {
      platform: 'unknown',
      flags: { 'quota-backend-bytes': '1000000' },
    });
    const healthy = site.machine(1);
    writeFileSync(join(healthy.root, 'large'), 'x'.repeat(150_000));
    for (let output = ''; !output.includes('space exceeded');)
      output = await site.etcdctl(healthy, 'put filler < large', /space exceeded/);
    const procedure = procedureOf(await site.diagnose('quota-exceeded'), 'reclaim-space');
    await repair(site, procedure, { on: [healthy], healthy });
  });

  it('changes the peer URL of a member that has moved', async (context) => {
    const site = await startSite(context, { platform: 'unknown' });
    const [healthy, moved] = [site.machine(1), site.machine(3)];
    moved.setEnabled(false);
    await moved.stop('SIGKILL');
    await site.put('while-down', 'written');
    const finding = await site.diagnose('peer-', [healthy, site.machine(2)]);
    const url = site.newUrl();
    await repair(site, procedureOf(finding, 'update-peer-url'), {
      on: [moved],
      healthy,
      values: { 'new-peer-url': () => url },
    });
  });
});

it('has run every procedure, and each of its steps on every platform that has it', (context) => {
  skipIfMissing(context, LINUX, OLD, NEW, OPENSSL);
  const printed = everyProcedure(englishAdvice, SELF_MANAGED).flatMap(({ procedure }) => [
    procedure.id,
    ...procedure.steps.map(({ id }) => id),
  ]);
  expect([...new Set(printed)].filter((id) => !executed.has(id))).toEqual([]);
});
