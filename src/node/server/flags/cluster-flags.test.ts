import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it, onTestFinished } from 'vitest';

import { assertDefined, elementAt } from '#base/assert.ts';
import { PROFILES, releaseOf } from '#base/etcd-version.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { flagKindOf, flagNames, type EtcdFlagKind } from '#terminal/etcd-flags/flag-table.ts';
import type { RunOptionsInput } from '#terminal/sim-command.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { memberConfigs, optionsFromInput } from '#sim/run/options.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { applyEtcdFlags } from '#node/server/flags/cluster-flags.ts';
import { reservePorts } from '#node/server/ports/reserved-ports.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';
import { testCluster } from '#node/server/testing/test-cluster.ts';

const JWT =
  '--auth-token jwt,pub-key=/etc/ssl/a.pem,priv-key=/etc/ssl/b.pem,sign-method=RS256,ttl=1s';

function apply(line: string, cluster: RunOptionsInput = {}, scenario = '') {
  let warnings = '';
  const applied = applyEtcdFlags(
    line.split(' '),
    { cluster },
    scenario,
    (message) => (warnings += `${message}\n`),
  );
  if (typeof applied === 'string') throw new Error(applied);
  return { ...applied, warnings };
}

describe.each(PROFILES)('etcd %s', (profile) => {
  const VALUES: Readonly<Record<EtcdFlagKind, readonly string[]>> = {
    bool: ['true', 'false'],
    ignored: ['true'],
    string: ['7'],
    uint: ['7', '700'],
    int: ['7'],
    duration: ['7s'],
    urls: ['http://127.0.0.1:7'],
    'cluster-state': ['existing'],
  };
  const membersOf = (cluster: RunOptionsInput) =>
    memberConfigs(1, optionsFromInput(cluster).options).map((config) => ({
      ...config,
      // Recording the spelling of a flag does not count as applying it.
      settings: { ...settingsOf(config), experimentalFlag: undefined },
    }));

  function outcomeOf(name: string, value: string): string {
    try {
      const { cluster, tls, warnings } = apply(`--${name}=${value}`, { profile });
      if (new RegExp(`^--${name} has no effect`, 'm').test(warnings)) return 'warns';
      const isSame = isDeepStrictEqual(membersOf(cluster), membersOf({ profile }));
      return isSame && tls === undefined ? 'ignored' : 'applies';
    } catch (error) {
      expect(String(error)).toContain('invalid flags for etcd');
      return 'refused';
    }
  }

  it('applies, warns about or refuses every flag', () => {
    const ignored = nonEmpty(flagNames(profile), 'flags').filter((name) => {
      const kind = assertDefined(flagKindOf(name, profile), name);
      const count = VALUES[kind].filter((value) => outcomeOf(name, value) === 'ignored').length;
      // One value of a boolean is its default.
      return count > (kind === 'bool' ? 1 : 0);
    });
    expect(ignored).toEqual([]);
    expect(['max-txn-ops', 'cors', 'cert-file'].map((name) => outcomeOf(name, '7'))).toEqual([
      'applies',
      'warns',
      'refused',
    ]);
  });

  for (const etcd of ETCD_RELEASES.filter(({ version }) => version === releaseOf(profile).version))
    it(`knows every flag in the help of ${etcd.title}`, (context) => {
      skipIfMissing(context, etcd);
      const help = spawnSync(etcd.program, ['--help'], { encoding: 'utf8' }).output.join('');
      const names = nonEmpty(help.match(/(?<=^\s+--)[\w-]+/gm) ?? [], 'flags');
      expect(flagNames(profile)).toEqual(expect.arrayContaining([...names]));
    });
});

it('records an experimental flag for a later upgrade, and refuses it in 3.7', () => {
  const line = '--experimental-compaction-batch-limit=7';
  expect(apply(line, { profile: '3.6' }).cluster.settings).toEqual({
    compactionBatchLimit: 7,
    experimentalFlag: 'experimental-compaction-batch-limit',
  });
  expect(() => apply(line, { profile: '3.7' })).toThrow('flag provided but not defined');
  expect(apply('--feature-gates=PriorityRequest=true', { profile: '3.7' })).toEqual({
    cluster: { profile: '3.7', settings: { priorityRequest: true } },
    warnings: '',
  });
});

it.each([
  '--max-txn-ops=7 --pre-vote=false --enable-v2',
  '--enable-v2=T --max-txn-ops 7 --pre-vote=0',
  '-max-txn-ops=1 -enable-v2 -max-txn-ops 7 -pre-vote=F',
])('reads %s', (line) => {
  const settings = { maxTxnOps: 7, preVote: false, enableV2: true };
  expect(apply(line)).toEqual({ cluster: { settings }, warnings: '' });
});

it.each([
  ['3.5', '--pre-vote false', "'false' is not a valid flag"],
  ['3.5', '--max-txn-ops', 'flag needs an argument'],
  ['3.5', '--max-txn-ops=200000', '--max-txn-ops: the value must be at most 100000'],
  ['3.5', '--heartbeat-interval=500', '--election-timeout[1000ms] should be at least'],
  ['3.5', '--auth-token=jwt,pub-key=a,sign-method=RS256', '--auth-token must be'],
  ['3.5', `${JWT}x`, '--auth-token must be'],
  ['3.5', '--max-learners=2', 'etcd 3.5.16: flag provided but not defined'],
  ['3.4.23', '--experimental-compaction-sleep-interval=1s', 'not defined'],
  ['3.6', '--enable-v2', 'not defined'],
])("on a scenario's etcd %s, refuses %s", (profile, line, message) => {
  expect(() => apply(line, {}, `play new --profile ${profile}`)).toThrow(message);
});

it.each([
  ['--data-dir a --wal-dir b', '--data-dir, --wal-dir have no effect'],
  ['--auto-tls --grpc-keepalive-min-time 1s', '--grpc-keepalive-min-time has no effect'],
  [`${JWT} --auth-token-ttl 2`, '--auth-token-ttl has no effect'],
  ['--auto-compaction-mode revision', '--auto-compaction-retention is not set'],
  ['--feature-gates SetMemberLocalAddr=true', '--feature-gates=SetMemberLocalAddr has no effect'],
])('warns about %s', (line, warning) => {
  expect(apply(line, { profile: '3.6' }).warnings).toContain(warning);
});

it('reads a configuration file instead of the other flags', () => {
  const folder = mkdtempSync(join(tmpdir(), 'flags-'));
  onTestFinished(() => cleanUp(folder));
  const file = join(folder, 'etcd.yml');
  writeFileSync(file, 'max-txn-ops: 7\nclient-transport-security:\n  auto-tls: true\n');
  const warnings: string[] = [];
  const flags = ['--config-file', file, '--enable-v2'];
  expect(applyEtcdFlags(flags, { cluster: {} }, '', (message) => warnings.push(message))).toEqual({
    cluster: { settings: { maxTxnOps: 7 } },
    tls: { autoTls: true },
  });
  expect(warnings).toEqual([expect.stringContaining('--enable-v2 has no effect')]);
  expect(
    applyEtcdFlags(flags, { cluster: {}, tls: { autoTls: false } }, '', () => undefined),
  ).toContain('--auto-tls is set twice');
});

it('keeps the flags across a reset, a restart, a new member and a replay', async () => {
  const scenario = `play new --max-txn-ops 1 -- --auth-token-ttl=9 --max-concurrent-streams=1
play until leader
etcdctl member add etcd-4 --peer-urls=http://127.0.0.1:2680
play start etcd-4
play ready`;
  const flags = `${JWT} --max-txn-ops=7 --quota-backend-bytes=-1 --strict-reconfig-check=false --max-concurrent-streams=5`;
  const cluster = await testCluster(scenario, apply(flags).cluster, { fast: true });
  onTestFinished(async () => {
    await cluster.stop();
  });
  await cluster.control.reset();
  await cluster.control.play('kill all');
  await cluster.control.play('restart all');
  const { session } = new GrpcClient(elementAt(cluster.endpoints, 3));
  expect(await once(session, 'remoteSettings')).toMatchObject([{ maxConcurrentStreams: 5 }]);

  const sim = assertDefined((await cluster.stop()).sim, 'simulator');
  const settings = { authTokenTtlSeconds: 9, jwtOptions: 'jwt,sign-method=RS256,ttl=1000000us' };
  const config = { maxTxnOps: 7, quotaBackendBytes: -1, settings };
  expect(sim.core.slots.map((member) => member.config)).toMatchObject([
    config,
    config,
    config,
    config,
  ]);
  const ignore = (): void => undefined;
  const again = playScenarioSync(
    { text: formatRunAsScenario(sim), programs: PROGRAMS, print: ignore, output: ignore },
    createEtcdHost(),
  );
  expect(again.sim.traceHash()).toEqual(sim.traceHash());
});

it.each([
  'play kill all\netcd --cors a &',
  'play until leader\nplay kill all\netcd --cors a --election-timeout 50000 &\nplay ready',
])('waits for a member that is started by %j', async (scenario) => {
  const notes: string[] = [];
  const ports = await reservePorts();
  onTestFinished(() => ports.release());
  const setup = {
    fast: true,
    hostPort: ports.first,
    onNote: (note: string) => void notes.push(note),
  };
  const cluster = await testCluster(scenario, { nodes: 1 }, setup);
  onTestFinished(async () => {
    await cluster.stop();
  });
  await cluster.control.advance(2000);
  expect((await cluster.control.status()).leader).toBe('default');
  expect(notes).toEqual([expect.stringContaining('--cors')]);
});
