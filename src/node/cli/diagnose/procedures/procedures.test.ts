/** Breaks real etcd clusters, diagnoses their logs, and runs the procedures as they are printed. */

import { closeSync, openSync, readFileSync, unlinkSync, writeFileSync, writeSync } from 'node:fs';
import { describe, expect, it, type TestContext } from 'vitest';

import { describeFinding, type DescribedProcedure } from '#analysis/findings/describe.ts';
import type { Finding } from '#analysis/findings/diagnosis.ts';
import type { ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import { STEPS } from '#analysis/findings/procedures/steps.ts';
import { BARE_SETUP, bareFinding } from '#analysis/findings/testing/bare-diagnosis.ts';
import { everyProcedure } from '#analysis/findings/testing/every-procedure.ts';
import { SELF_MANAGED } from '#analysis/findings/setup.ts';
import { assertDefined } from '#base/assert.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import {
  addAsLearner,
  addNewcomer,
  addWithMistypedUrl,
  damageDatabase,
  damageWal,
  fillDatabase,
  lose,
  purgeWal,
  putWithoutLog,
  removeMember,
  restoreSnapshot,
  SMALL_QUOTA,
  wipe,
} from '#node/cli/diagnose/procedures/testing/damage.ts';
import { numbersOf } from '#node/cli/diagnose/procedures/testing/etcdctl-output.ts';
import {
  eventually,
  HANG_MILLIS,
  LINUX,
  type Machine,
} from '#node/cli/diagnose/procedures/testing/machine.ts';
import { Operator, procedureOf } from '#node/cli/diagnose/procedures/testing/operator.ts';
import { logsOf, Site, type SiteOptions } from '#node/cli/diagnose/procedures/testing/site.ts';
import { OPENSSL } from '#node/server/testing/certificates.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { toPlainText } from '#base/text/text-span.ts';

const release = (version: string) =>
  assertDefined(
    ETCD_RELEASES.find((one) => one.version === version),
    version,
  );
const [OLD, NEW] = [release('3.4.23'), release('3.5.16')];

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

/** Diagnoses the logs until they lead to a procedure, from a rule whose ID starts with `rule`. */
function diagnose(site: Site, rule: string, machines = site.machines): Promise<Finding> {
  let found: readonly Finding[] = [];
  return eventually(
    () => `${rule}, but found ${found.map((one) => one.rule).join()}`,
    async () => {
      await site.supervise();
      found = site.diagnose(logsOf(machines))?.findings ?? [];
      return found.find(
        (one) =>
          one.rule.startsWith(rule) && describeFinding(one, englishAdvice).procedures.length > 0,
      );
    },
    1000,
  );
}

/** Follows a procedure, and checks that one cluster of voters has every acknowledged key. */
async function repair(
  site: Site,
  finding: Finding,
  id: ProcedureId,
  subject?: Machine,
  known: Record<string, string> = {},
) {
  const operator = new Operator(site, HANG_MILLIS, { 'last-key': 'key/cheese', ...known });
  const stop = await operator.follow(finding, id, subject);
  expect(stop, operator.transcript).toBeUndefined();
  for (const done of operator.completed) executed.add(done);
  await site.put(
    'after-repair',
    site.machines.find((one) => one === subject),
  );
  for (const machine of site.machines) {
    expect(await site.read(machine), machine.name).toEqual(site.acknowledged);
    const rows = await site.members(machine);
    expect(rows.map((cells) => cells.at(-1))).toEqual(site.machines.map(() => 'false'));
  }
  return operator;
}

/** Gives up a key, which the procedure must announce before it replaces any data. */
function acceptLoss(site: Site, key: string, { steps }: DescribedProcedure, announcement: RegExp) {
  const first = steps.find(({ id }) => STEPS[id].effect === 'destroys');
  expect(toPlainText(first?.warning ?? [])).toMatch(announcement);
  site.acknowledged.delete(key);
}

/** Compacts the only member's history, and returns a second machine with a finding to add it by. */
async function compactAndGrow(site: Site, { program, version }: typeof NEW) {
  const first = site.machine(1);
  const [revision] = numbersOf(await site.etcdctl(first, 'get any -w json'), 'revision');
  await site.etcdctl(first, `compact --physical ${revision}`, /has been compacted/);
  const added = site.createMachine('cp2', { platform: 'systemd', program });
  site.machines.push(added);
  const finding = bareFinding('member-removed', {
    rule: 'forced-new-cluster',
    setup: { ...BARE_SETUP, platform: 'systemd', version, history: 'changed' },
  });
  return { added, finding };
}

describe.concurrent('the hash check after a compaction', () => {
  it('passes on an idle cluster without compacting it again', async (context) => {
    const site = await startSite(context, { platform: 'systemd', size: 1 }, OLD);
    const { added, finding } = await compactAndGrow(site, OLD);
    const { transcript } = await repair(site, finding, 'add-member', added);
    expect(transcript).not.toMatch(/\$ etcdctl .* compact /);
  });

  // With many keys, the added member stays below the revision of the compaction.
  it.for([
    [1, NEW],
    [12, OLD],
  ] as const)(
    'leads to a rebuild if a member lacks %i of the keys',
    async ([length, etcd], context) => {
      const site = await startSite(context, { platform: 'systemd', size: 1 }, etcd);
      await putWithoutLog(
        site,
        Array.from({ length }, (_, at) => `dropped-${at}`),
      );
      const { added, finding } = await compactAndGrow(site, etcd);
      const operator = new Operator(site, HANG_MILLIS);
      expect(
        await operator.follow(finding, 'add-member', added),
        operator.transcript,
      ).toMatchObject({
        step: 'repeatCompaction',
        alternative: 'rebuild-from-member',
      });
      expect(await site.read(added)).not.toContain('dropped-0');
      await repair(site, finding, 'rebuild-from-member', undefined, {
        'last-key': 'key/dropped-0',
      });
    },
  );
});

describe.concurrent('the only member, with a database that is older than its snapshot,', () => {
  const flags = { 'snapshot-count': '2', 'max-snapshots': '0' };
  const options = { platform: 'systemd', size: 1, flags } as const;
  const later = ['one', 'two', 'three', 'four', 'five', 'last'];
  const known = { 'last-key': 'key/last' };

  async function rollBackDatabase(site: Site, meanwhile?: typeof purgeWal): Promise<Finding> {
    const only = site.machine(1);
    await site.etcdctl(only, 'snapshot save older.db');
    await meanwhile?.(site);
    for (const key of later) await site.put(key);
    await only.stop('SIGTERM');
    // A snapshot is a database followed by its SHA-256 hash.
    writeFileSync(only.database, readFileSync(`${only.root}/older.db`).subarray(0, -32));
    const finding = await diagnose(site, 'db-behind-snapshot');
    expect(describeFinding(finding, englishAdvice).procedures[0]?.id).toBe('replay-wal');
    return finding;
  }

  const tryReplay = (site: Site, finding: Finding) =>
    new Operator(site, HANG_MILLIS, known).follow(finding, 'replay-wal', site.machine(1));

  it('recovers every key from a separate WAL directory', async (context) => {
    const site = await startSite(context, { ...options, hasWalDir: true }, OLD);
    await repair(site, await rollBackDatabase(site), 'replay-wal', site.machine(1), known);
  });

  it('recovers every key if its log also reports a full disk', async (context) => {
    const site = await startSite(context, options);
    const only = site.machine(1);
    await rollBackDatabase(site);
    only.log = only.log.replace(
      'received signal; shutting down',
      'failed to commit tx: no space left on device',
    );
    await diagnose(site, 'disk-full');
    await repair(site, await diagnose(site, 'db-behind-snapshot'), 'replay-wal', only, known);
  });

  it('is sent from a rebuild to the replay if the log does not list the members', async (context) => {
    const site = await startSite(context, options);
    const proven = await rollBackDatabase(site);
    const finding = { ...proven, setup: { ...proven.setup, isOnlyMember: false } };
    const operator = new Operator(site, HANG_MILLIS, known);
    const stop = await operator.follow(finding, 'rebuild-from-member', site.machine(1));
    expect(stop).toMatchObject({ step: 'preferReplay' });
    await repair(site, finding, 'replay-wal', site.machine(1), known);
  });

  it('recovers every key if only earlier WAL segments were purged', async (context) => {
    const site = await startSite(context, options);
    await purgeWal(site);
    for (const key of later) await site.put(`before-${key}`);
    await repair(site, await rollBackDatabase(site), 'replay-wal', site.machine(1), known);
  });

  it('falls back to that database if the WAL does not reach back to it', async (context) => {
    const site = await startSite(context, { ...options, flags: { 'snapshot-count': '20' } });
    const finding = await rollBackDatabase(site, async () => {
      await purgeWal(site);
      for (let n = 0; n < 20; n++) await site.put('one');
    });
    expect(await tryReplay(site, finding)).toMatchObject({ step: 'tryOlderSnapshots' });
    for (const key of later)
      acceptLoss(
        site,
        key,
        procedureOf(finding, 'rebuild-from-member'),
        /not in this file are lost/,
      );
    const { transcript } = await repair(
      site,
      finding,
      'rebuild-from-member',
      site.machine(1),
      known,
    );
    expect(transcript).not.toContain('Result: identical');
  });

  it('rejects a replay that lacks the keys of a restored backup', async (context) => {
    const site = await startSite(context, { platform: 'systemd', size: 1 });
    const only = site.machine(1);
    await site.etcdctl(only, 'snapshot save nightly.db');
    await restoreSnapshot(only, site, 'nightly.db');
    await site.put('last');
    await only.stop('SIGTERM');
    unlinkSync(only.database);
    const finding = await diagnose(site, 'db-behind-snapshot');
    expect(await tryReplay(site, finding)).toMatchObject({ step: 'confirmRecovered' });
  });
});

describe.concurrent('a printed procedure', () => {
  it('replaces a member whose WAL is damaged, and asks for the password', async (context) => {
    const site = await startSite(context, { platform: 'systemd', flags: { 'bcrypt-cost': '4' } });
    const broken = site.machine(3);
    await site.enableAuth();
    await site.read(broken);
    await broken.stop('SIGTERM');
    await damageWal(broken);
    await site.put('while-down');
    const finding = await diagnose(site, 'wal-');
    const { transcript, copies } = await repair(site, finding, 'replace-member', broken);
    expect(transcript).toMatch(/member: 0\nOnly in the kept data: 1\nResult: identical/);
    expect(copies).toHaveLength(2);
  });

  it('rebuilds a pair without a replay if one database is behind its snapshot', async (context) => {
    const flags = { 'snapshot-count': '2' };
    const site = await startSite(context, { platform: 'systemd', size: 2, flags });
    const broken = site.machine(2);
    await site.read(broken);
    await broken.stop('SIGTERM');
    unlinkSync(broken.database);
    const finding = await diagnose(site, 'db-behind-snapshot');
    const { completed } = await repair(site, finding, 'rebuild-from-member', broken);
    expect(completed).toContain('preferReplay');
  });

  it('tells later changes from lost writes after a compaction', async (context) => {
    const site = await startSite(context, { platform: 'systemd' });
    const [healthy, broken] = [site.machine(1), site.machine(3)];
    const lease = (await site.etcdctl(healthy, 'lease grant 100000')).split(' ')[1];
    await site.etcdctl(healthy, `put event --lease=${lease} expires`);
    await site.etcdctl(broken, 'get event');
    broken.setEnabled(false);
    await broken.stop('SIGTERM');
    await site.etcdctl(healthy, `lease revoke ${lease}`, /not found/);
    for (const key of ['bread', 'while-down']) await site.put(key);
    const [revision] = numbersOf(await site.etcdctl(healthy, 'get event -w json'), 'revision');
    await site.etcdctl(healthy, `compact ${revision}`, /has been compacted/);
    const finding = bareFinding('db-damaged', {
      rule: 'db-header',
      setup: { ...BARE_SETUP, platform: 'systemd' },
    });
    const { transcript, disclosures } = await repair(site, finding, 'replace-member', broken);
    expect(transcript).toContain('\nResult: later changes\n');
    expect(disclosures).toEqual([]);
  });

  it('replaces the first kubeadm node while the kubelet keeps restarting it', async (context) => {
    const site = await startSite(context, { platform: 'kubeadm' });
    const [first, healthy] = [site.machine(1), site.machine(2)];
    await damageDatabase(first);
    await site.put('while-down', healthy);
    const finding = await diagnose(site, 'db-header');
    expect(finding.setup).toMatchObject({ platform: 'kubeadm', tls: 'mutual' });
    expect(finding.targets.memberName).toBe('cp1');
    const { disclosures } = await repair(site, finding, 'replace-member', first);
    expect(disclosures).toEqual([{ machine: 'cp1', result: 'unknown' }]);
  });

  it('brings back a kubeadm node that the kubelet restarted as an empty cluster', async (context) => {
    const site = await startSite(context, { platform: 'kubeadm' });
    const [first, healthy] = [site.machine(1), site.machine(2)];
    await damageDatabase(first);
    // The usual steps for a service, with the manifest left in place.
    await removeMember(site, first, healthy);
    await wipe(first);
    await first.supervise();
    await site.etcdctl(healthy, `member add cp1 --peer-urls=${first.peerUrl}`, /already exists/);
    expect(await site.read(first)).toEqual(new Set());
    await site.put('stray', first);
    const finding = await diagnose(site, 'restarted-alone');
    acceptLoss(site, 'stray', procedureOf(finding, 'move-member'), /only in the other cluster/);
    await site.etcdctl(healthy, 'compact 4', /has been compacted/);
    const { disclosures, transcript } = await repair(site, finding, 'move-member', first);
    expect(disclosures).toEqual([{ machine: 'cp1', result: 'differs' }]);
    expect(transcript).toContain('missing "key/stray"');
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
        return found && readFileSync(found.database).includes('value-of-cheese')
          ? found
          : undefined;
      },
    );
    const file = openSync(leader.database, 'r+');
    for (const { index } of readFileSync(file, 'latin1').matchAll(/value-of-bread/g))
      writeSync(file, 'wrong', index);
    closeSync(file);
    const finding = await diagnose(site, 'hash-mismatch');
    const procedure = procedureOf(finding, 'replace-inconsistent-member');
    expect(procedure.steps.find(({ id }) => id === 'removeMember')?.command).toContain(
      '<member-id>',
    );
    const { transcript, disclosures } = await repair(site, finding, 'replace-inconsistent-member');
    expect(transcript.match(/(?<=member add )\w+/)?.[0]).toBe(leader.name);
    expect(disclosures).toEqual([{ machine: leader.name, result: 'differs' }]);
  });

  it('replaces a member with a separate WAL directory by the commands for 3.3', async (context) => {
    const site = await startSite(context, { platform: 'unknown', hasWalDir: true }, OLD);
    await damageDatabase(site.machine(3));
    const found = await diagnose(site, 'db-header');
    expect(found.targets).toMatchObject({ memberName: 'cp3', memberDataDir: undefined });
    // No 3.3 is installed, but 3.4 accepts the same commands.
    const finding = { ...found, setup: { ...found.setup, version: '3.3.27' } };
    await repair(site, finding, 'replace-member', site.machine(3));
  });

  it('adds a removed Compose service again, despite a forgotten learner', async (context) => {
    const site = await startSite(context, { platform: 'compose' }, OLD);
    const [healthy, removed] = [site.machine(1), site.machine(3)];
    await removed.stop('SIGTERM');
    await removeMember(site, removed, healthy);
    const finding = await diagnose(site, 'removed-member-started');
    expect(finding.setup.platform).toBe('compose');
    const learner = site.machine(2);
    await addAsLearner(site, learner, healthy);
    learner.configure({
      'initial-cluster': `cp1=${healthy.peerUrl},cp2=${learner.peerUrl}`,
      'initial-cluster-state': 'existing',
    });
    await site.etcdctl(learner, 'endpoint status');
    // Neither later writes nor a different compaction revision make the histories differ.
    await site.put('bread');
    await site.etcdctl(healthy, 'compact 3', /has been compacted/);
    expect((await repair(site, finding, 'add-member', removed)).disclosures).toEqual([]);
  });

  it('moves the old data of a member that has already been added again', async (context) => {
    const site = await startSite(context, { platform: 'systemd' });
    const [healthy, added] = [site.machine(1), site.machine(3)];
    await added.stop('SIGTERM');
    await removeMember(site, added, healthy);
    await site.etcdctl(healthy, `member add cp3 --peer-urls=${added.peerUrl}`, /already exists/);
    const finding = await diagnose(site, 'removed-member-started');
    const { transcript } = await repair(site, finding, 'add-member', added);
    expect(transcript).not.toMatch(/\$ etcdctl .* member (?:add|remove)/);
  });

  it('rebuilds a cluster from its only survivor', async (context) => {
    const site = await startSite(context, { platform: 'systemd', hasWalDir: true });
    for (const machine of site.machines.slice(1)) await lose(machine);
    await repair(site, await diagnose(site, 'quorum-lost'), 'rebuild-from-member');
  });

  it('keeps the data of one member against a majority that was rebuilt empty', async (context) => {
    const site = await startSite(context, { platform: 'unknown' }, OLD);
    const [healthy, ...rebuilt] = [site.machine(1), site.machine(2), site.machine(3)];
    await healthy.stop('SIGTERM');
    for (const machine of rebuilt) {
      await lose(machine);
      machine.configure({ 'initial-cluster-token': 'rebuilt' });
      machine.setEnabled(true);
    }
    await Promise.all(rebuilt.map((machine) => site.awaitHealth(machine)));
    await healthy.supervise();
    const finding = await diagnose(site, 'cluster-id-rejected');
    expect(finding.targets.memberDataDir).toBeUndefined();
    await repair(site, finding, 'rebuild-from-member');
  });

  it('keeps the later writes of a majority that started empty, and the old keys in a copy', async (context) => {
    const site = await startSite(context, { platform: 'systemd' });
    const [keeper, ...emptied] = [site.machine(1), site.machine(2), site.machine(3)];
    const { size } = await site.read(keeper);
    await keeper.stop('SIGTERM');
    keeper.setEnabled(false);
    await Promise.all(emptied.map(wipe));
    await site.supervise();
    site.acknowledged.clear();
    await site.put('later', site.machine(2));
    const finding = await diagnose(site, 'majority-started-empty');
    const { transcript } = await repair(site, finding, 'replace-member', keeper);
    expect(transcript).toContain(`member: ${size}\nOnly in the kept data: 1\nResult: diverged`);
    expect(readFileSync(`${keeper.root}/etcd-compare/own.txt`, 'utf8')).toContain(
      'value-of-cheese',
    );
    expect(site.diagnose()?.findings.find(({ rule }) => rule === finding.rule)?.isOver).toBe(true);
  });

  it('counts each side’s keys, and keeps a restored majority’s later writes', async (context) => {
    const site = await startSite(context, { platform: 'systemd' });
    const [current, ...stale] = [site.machine(1), site.machine(2), site.machine(3)];
    const backup = `${site.folder}/nightly.db`;
    await site.etcdctl(current, `snapshot save ${backup}`);
    await site.put('after-backup');
    current.setEnabled(false);
    await current.supervise();
    await Promise.all(stale.map(wipe));
    for (const one of stale)
      await one.shell(
        `etcdutl snapshot restore ${backup} --data-dir=${one.dataDir} --name=${one.name} ` +
          `--initial-cluster=${site.initialCluster} --initial-advertise-peer-urls=${one.peerUrl}`,
      );
    await site.supervise();
    for (const key of ['one', 'two', 'three']) await site.put(key, site.machine(2));
    const finding = bareFinding('db-damaged', {
      rule: 'db-header',
      setup: { ...BARE_SETUP, platform: 'systemd' },
    });
    const known = { 'last-key': 'key/after-backup' };
    site.acknowledged.delete('after-backup');
    const { transcript, disclosures } = await repair(
      site,
      finding,
      'replace-member',
      current,
      known,
    );
    expect(transcript).toContain(
      'missing "key/after-backup"\nOnly in the member: 1\nOnly in the kept data: 3\nResult: diverged',
    );
    expect(disclosures).toEqual([{ machine: 'cp1', result: 'differs' }]);
    expect(readFileSync(`${current.root}/etcd-compare/own.txt`, 'utf8')).toContain(
      'value-of-after-backup',
    );
  });

  it('restores the only kubeadm node from a backup', async (context) => {
    const site = await startSite(context, { platform: 'kubeadm', size: 1 });
    const only = site.machine(1);
    await site.etcdctl(only, 'snapshot save nightly.db');
    await site.put('after-backup');
    await damageDatabase(only);
    const finding = await diagnose(site, 'db-header');
    acceptLoss(
      site,
      'after-backup',
      procedureOf(finding, 'restore-backup'),
      /after the snapshot is lost/,
    );
    await repair(site, finding, 'restore-backup', only, { 'snapshot-file': 'nightly.db' });
  });

  it('restores a backup if only a member that never joined is left', async (context) => {
    const site = await startSite(context, { platform: 'systemd', size: 1 });
    const backup = `${site.folder}/nightly.db`;
    await site.etcdctl(site.machine(1), `snapshot save ${backup}`);
    await lose(site.machine(1));
    const left = site.createMachine('cp2', { platform: 'systemd', program: NEW.program });
    site.machines.push(left);
    left.configure({ 'initial-cluster': site.initialCluster, 'initial-cluster-state': 'existing' });
    left.setEnabled(true);
    await left.supervise();
    const finding = assertDefined(site.diagnose()?.findings[0], 'a finding');
    const { fix } = describeFinding(finding, englishAdvice);
    expect(fix.map(({ text }) => toPlainText(text)).join()).toMatch(
      /--procedure restore-backup.*no safe repair\. Keep every member’s data directory and WAL/,
    );
    await repair(site, finding, 'restore-backup', undefined, { 'snapshot-file': backup });
  });

  it('recreates the only member’s database from its WAL', async (context) => {
    const site = await startSite(context, { platform: 'systemd', size: 1 });
    await damageDatabase(site.machine(1));
    await repair(site, await diagnose(site, 'db-header'), 'replay-wal', site.machine(1));
  });

  it('adds a learner again that was added with a mistyped URL', async (context) => {
    const site = await startSite(context, { platform: 'compose' });
    const learner = site.machine(3);
    await addWithMistypedUrl(site, learner, site.machine(1));
    await repair(site, await diagnose(site, 'start-learner-urls'), 'readd-learner', learner);
  });

  it('removes a member that was added and never started', async (context) => {
    const site = await startSite(context, { platform: 'systemd' });
    const added = await addNewcomer(site, { platform: 'systemd', program: NEW.program });
    await repair(site, await diagnose(site, 'member-unstarted'), 'remove-unstarted-member', added);
  });

  it('frees space and clears the NOSPACE alarm', async (context) => {
    const site = await startSite(context, {
      platform: 'unknown',
      flags: SMALL_QUOTA,
    });
    await fillDatabase(site);
    await repair(site, await diagnose(site, 'quota-exceeded'), 'reclaim-space');
  });

  it('raises the quota before it clears the alarm, if current keys fill it', async (context) => {
    const site = await startSite(context, { platform: 'unknown', flags: SMALL_QUOTA, size: 1 });
    const only = site.machine(1);
    writeFileSync(`${only.root}/current`, 'x'.repeat(810_000));
    await site.etcdctl(only, 'put current < current', /space exceeded/);
    await fillDatabase(site);
    await repair(site, await diagnose(site, 'quota-exceeded'), 'reclaim-space');
    expect(Number(only.flag('quota-backend-bytes'))).toBeGreaterThan(1_500_000);
  });

  it('changes the peer URL of a member that has moved', async (context) => {
    const site = await startSite(context, { platform: 'unknown' });
    const [healthy, moved] = [site.machine(1), site.machine(3)];
    moved.setEnabled(false);
    await moved.stop('SIGKILL');
    await site.put('while-down');
    const finding = await diagnose(site, 'peer-', [healthy, site.machine(2)]);
    await repair(site, finding, 'update-peer-url', moved, { 'new-peer-url': site.newUrl() });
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
