import { expect, it } from 'vitest';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';
import { PROFILE_CHOICES_TEXT } from '#base/etcd-version.ts';
import { decodePlain } from '#base/serializable.ts';
import { decodeTrace } from '#etcd/trace/event.ts';

const PORTS = [2379, 2479, 2579];
const versions = (lab: ShellFixture): readonly string[] =>
  PORTS.map((port) =>
    lab
      .line(`curl -s http://127.0.0.1:${port}/version`)
      .stdout.replace(/[{}]|"(?:etcdserver|etcdcluster)":|"/g, ''),
  );

const OLD = '3.5.16,3.5.0';
const WAITING = '3.6.14,3.5.0,storage:3.5.0';
const NEW = '3.6.14,3.6.0,storage:3.6.0';

/** Follows the states in etcd.io's guides for upgrading to 3.6 and downgrading again. */
it('a rolling upgrade from 3.5 to 3.6 and back preserves data', () => {
  const lab = new ShellFixture({ nodes: 3 });
  lab.pass(1000);
  lab.line('etcdctl put a 1');
  const restart = (member: string, version: string): void => {
    expect(lab.line(`play restart ${member} --etcd ${version}`).all).toBe('');
    lab.pass(3000);
  };

  restart('etcd-3', '3.6');
  expect(versions(lab)).toEqual([OLD, OLD, WAITING]);
  restart('etcd-2', '3.6.14');
  expect(versions(lab)).toEqual([OLD, WAITING, WAITING]);
  restart('etcd-1', 'v3.6');
  lab.pass(5000);
  expect(versions(lab)).toEqual([NEW, NEW, NEW]);
  expect(lab.line('etcdctl put b 2; etcdctl version | head -1').stdout).toBe(
    'OK\netcdctl version: 3.6.14\n',
  );

  // Without an enabled downgrade, the old binary rejects the newer cluster version.
  restart('etcd-3', '3.5');
  expect(lab.line('play status').stdout).toMatch(/etcd-3 +crashed/);
  expect(lab.sim.core.slots[2]?.crash).toBe(
    'invalid downgrade; server version is lower than determined cluster version',
  );
  restart('etcd-3', '3.6');

  lab.line('etcdctl downgrade enable 3.5');
  lab.pass(5000);
  expect(versions(lab)).toEqual([WAITING, WAITING, WAITING]);
  const status = lab.line('etcdctl endpoint status --cluster').stdout.trimEnd().split('\n');
  expect(status.map((line) => line.split(', ').slice(-2))).toEqual(
    [1, 2, 3].map(() => ['3.5.0', 'true']),
  );
  restart('etcd-1', '3.5');
  restart('etcd-2', '3.5');
  expect(versions(lab)).toEqual([OLD, OLD, WAITING]);
  restart('etcd-3', '3.5');
  lab.pass(6000);
  expect(versions(lab)).toEqual([OLD, OLD, OLD]);
  expect(lab.line('etcdctl get "" --prefix --print-value-only').stdout).toBe('1\n2\n');

  // The downgrade has finished, so upgrading all members raises the version again.
  expect(lab.line('play restart all --etcd 3.6').code).toBe(0);
  lab.pass(9000);
  expect(versions(lab)).toEqual([NEW, NEW, NEW]);
});

it('canceling a downgrade raises the cluster version again', () => {
  const lab = new ShellFixture({ nodes: 3, profile: '3.6' });
  lab.pass(1000);
  expect(versions(lab)).toEqual([NEW, NEW, NEW]);
  lab.line('etcdctl downgrade enable 3.5');
  lab.pass(5000);
  expect(versions(lab)).toEqual([WAITING, WAITING, WAITING]);
  expect(lab.line('curl -s localhost:2380/downgrade/enabled').stdout).toBe('true');
  expect(lab.line('etcdctl downgrade cancel').stdout).toBe(
    'Downgrade cancel success, cluster version 3.5\n',
  );
  lab.pass(5000);
  expect(versions(lab)).toEqual([NEW, NEW, NEW]);
});

it('a leader that cannot reach every member starts with the lowest cluster version', () => {
  const lab = new ShellFixture({ nodes: 3, profile: '3.6' });
  lab.line('play kill all; play wipe all; play restart etcd-1 etcd-2');
  lab.pass(3000);
  expect(versions(lab)[0]).toBe('3.6.14,not_decided,storage:unknown');
  lab.pass(5000);
  expect(versions(lab)[0]).toBe('3.6.14,3.0.0,storage:3.5.0');
  lab.line('play restart etcd-3');
  lab.pass(6000);
  expect(versions(lab)).toEqual([NEW, NEW, NEW]);
});

it('v2 keys prevent an upgrade to 3.6', () => {
  const lab = new ShellFixture({ nodes: 1, enableV2: true, snapshotCount: 5 });
  lab.line(
    'for i in 1 2 3 4 5 6 7; do curl -s -X PUT http://127.0.0.1:2379/v2/keys/k -d value=$i; done',
  );
  lab.line('play restart default --etcd 3.6');
  lab.pass(2000);
  const [slot] = lab.sim.core.slots;
  expect(slot?.crash).toMatch(/^detected disallowed /);
  expect(
    lab.line(
      `play restart ${slot?.name ?? ''} --etcd 3.5; sleep 2; curl -s http://127.0.0.1:2379/v2/keys/k`,
    ).stdout,
  ).toContain('"value":"7"');
});

it.each([
  [
    '3.4.23',
    'play restart etcd-1 --etcd 3.6',
    'play: etcd-1: cannot upgrade from 3.4 directly to 3.6 (use --etcd 3.5 first)\n',
  ],
  ['3.5', 'play restart etcd-1 --etcd 3.5', 'play: etcd-1 runs etcd 3.5.16 already\n'],
  [
    '3.5',
    'play restart etcd-1 --etcd 4',
    `play: --etcd: the value must be ${PROFILE_CHOICES_TEXT}, not "4"\n`,
  ],
] as const)('%s: rejects %s', (profile, line, said) => {
  expect(new ShellFixture({ nodes: 3, profile }).line(line).all).toBe(said);
});

const WAITING_37 = '3.7.1,3.6.0,storage:3.6.0';
const NEW_37 = '3.7.1,3.7.0,storage:3.7.0';

/** Starts recording the members' logs. The result returns the lines since it was last called. */
function recordLogs(lab: ShellFixture): () => string {
  const lines: string[] = [];
  const forward = lab.session.memberTrace.bind(lab.session);
  lab.session.memberTrace = (actor, trace) => {
    for (const event of decodeTrace(trace))
      if (event.type === 'log')
        lines.push(`${event.message} ${JSON.stringify(decodePlain(event.fields))}`);
    forward(actor, trace);
  };
  return () => lines.splice(0).join('\n');
}

it('a cluster under traffic upgrades from 3.5 to 3.7 and downgrades again, a release at a time', () => {
  const lab = new ShellFixture({ nodes: 3 });
  const takeLog = recordLogs(lab);
  lab.line('play traffic start --clients 2 --rate 4 --mix put:50,get:20,txn:10,lease:10,watch:10');
  /** Replaces each member in turn, with a write in every mixed state. */
  const roll = (to: string, before: string, between: string, after: string): void => {
    expect(versions(lab)).toEqual([before, before, before]);
    for (const n of [1, 2, 3]) {
      expect(lab.line(`play restart etcd-${n} --etcd ${to}; sleep 3`).all).toBe('');
      expect(lab.line('etcdctl put steps x').stdout).toBe('OK\n');
      if (n < 3) expect(versions(lab)).toEqual([1, 2, 3].map((m) => (m <= n ? between : before)));
    }
    lab.pass(9000);
    expect(versions(lab)).toEqual([after, after, after]);
  };
  const enable = (to: string, from: string): void => {
    expect(lab.line(`etcdctl downgrade validate ${to}; etcdctl downgrade enable ${to}`).all).toBe(
      ['validate', 'enable']
        .map((a) => `Downgrade ${a} success, cluster version ${from}\n`)
        .join(''),
    );
    lab.pass(5000);
  };

  lab.pass(1000);
  roll('3.6', OLD, WAITING, NEW);
  roll('3.7', NEW, WAITING_37, NEW_37);
  expect(takeLog()).toMatch(/"from":"3\.6","to":"3\.7"[^]*"new-storage-version":"3\.7\.0"/);
  expect(lab.line('etcdctl downgrade validate 3.5').stderr).toContain(
    'invalid downgrade target version',
  );
  enable('3.6', '3.7');
  expect(takeLog()).toMatch(
    /"from":"3\.7","to":"3\.6"[^]*"new-storage-version":"3\.6\.0"[^]*"target-version":"3\.6\.0"/,
  );
  roll('3.6', WAITING_37, NEW, NEW);
  expect(takeLog()).toContain('the cluster has been downgraded {"cluster-version":"3.6.0"}');
  expect(lab.line('curl -s localhost:2380/downgrade/enabled').stdout).toBe('false');
  enable('3.5', '3.6');
  roll('3.5', WAITING, OLD, OLD);

  lab.line('play traffic stop; sleep 1');
  expect(lab.line('etcdctl get steps -w fields').stdout).toContain('"Version" : 12\n');
  const [, revision] = /"Revision" : (\d+)/.exec(lab.line('etcdctl get x -w fields').stdout) ?? [];
  expect(Number(revision)).toBeGreaterThan(100);
  const hashes = lab.line('etcdctl endpoint hashkv --cluster').stdout.match(/, \d+/g);
  expect([hashes?.length, new Set(hashes).size]).toEqual([3, 1]);
});

it('3.6 rejects the storage of 3.7, and canceling a downgrade raises its version again', () => {
  const lab = new ShellFixture({ nodes: 3, profile: '3.7' });
  const takeLog = recordLogs(lab);
  lab.line('sleep 1; etcdctl downgrade enable 3.6; sleep 5');
  expect(versions(lab)).toEqual([WAITING_37, WAITING_37, WAITING_37]);
  lab.line('etcdctl downgrade cancel; sleep 5; play restart etcd-3 --etcd 3.6; sleep 1');
  expect(lab.sim.core.slots[2]?.crash).toBe('version "3.7.0" is not supported');
  expect(takeLog()).toMatch(/Failed to validate schema[^]*bootstrap failed/);
  lab.line('play restart etcd-3 --etcd 3.5; sleep 1');
  expect(lab.sim.core.slots[2]?.crash).toMatch(/^invalid downgrade/);
  lab.line('play restart etcd-3 --etcd 3.7; sleep 3');
  expect(versions(lab)).toEqual([NEW_37, NEW_37, NEW_37]);
});

it('a member cannot be upgraded to 3.7 until the cluster version is 3.6', () => {
  const lab = new ShellFixture({ nodes: 3 });
  lab.pass(1000);
  expect(lab.line('play restart etcd-1 --etcd 3.7').all).toBe(
    'play: etcd-1: cannot upgrade from 3.5 directly to 3.7 (use --etcd 3.6 first)\n',
  );
  expect(
    lab.line('play restart etcd-1 --etcd 3.6; sleep 2; play restart etcd-1 --etcd 3.7').all,
  ).toBe(
    'play: etcd-1: cannot upgrade to 3.7 while its cluster version is 3.5.0 (run every member on 3.6 and wait for 3.6.0)\n',
  );
});

it('a snapshot of 3.6 starts on 3.7, and one of 3.7 starts on 3.6 only after a migration', () => {
  const lab = new ShellFixture({ nodes: 1, profile: '3.6' });
  const runOn = (dir: string): string =>
    lab.line(
      `etcd --data-dir ${dir} 2> log & sleep 3; etcdctl get a --print-value-only; kill $!; sleep 1; cat log`,
    ).stdout;
  lab.line('etcdctl put a 1; etcdctl snapshot save old; play restart default --etcd 3.7; sleep 6');
  lab.line('etcdctl snapshot save new; play kill default');
  for (const [file, dir] of [
    ['old', 'up'],
    ['new', 'kept'],
    ['new', 'migrated'],
    ['new', 'oldest'],
  ])
    lab.line(`etcdutl snapshot restore ${file} --data-dir ${dir}`);
  const migrate = (dir: string, to: string): readonly string[] | null =>
    lab.line(`etcdutl migrate --data-dir ${dir} --target-version ${to}`).stderr.match(/3\.\d\.0/g);
  expect(migrate('migrated', '3.6')).toEqual(['3.6.0']);
  expect(migrate('oldest', '3.5')).toEqual(['3.6.0', '3.5.0']);

  const log = runOn('up');
  expect(log).toMatch(/^1\n[^]*Skipping snapshot backend[^]*"new-storage-version":"3\.7\.0"/);
  expect(log).not.toMatch(/v2 store|experimental-/);
  lab.line('play restart default --etcd 3.6; sleep 1');
  expect(runOn('kept')).toMatch(/Failed to validate schema.*3\.7\.0/);
  expect(runOn('migrated')).toMatch(/^1\n/);
});

it('3.7 does not object to v2 keys, because it does not load them', () => {
  const lab = new ShellFixture({ nodes: 1, enableV2: true, snapshotCount: 2 });
  // The puts trigger a snapshot, so that no v2 entry is left to replay.
  lab.line('curl -s -X PUT localhost:2379/v2/keys/k; for i in 1 2 3 4; do etcdctl put a $i; done');
  lab.line('play restart default --etcd 3.6; sleep 1');
  expect(lab.sim.core.slots[0]?.crash).toContain('v2store');
  lab.line('etcd --v2-deprecation write-only-skip-check 2> log & sleep 6; kill $!; sleep 1');
  lab.line('play restart default --etcd 3.7; sleep 1; play kill default; etcd 2> log & sleep 6');
  expect(lab.line('curl -s localhost:2379/version').stdout).toContain('"etcdcluster":"3.7.0"');
  expect(lab.line('cat log').stdout).not.toContain('v2store');
});
