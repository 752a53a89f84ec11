import { expect, it } from 'vitest';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';
import { PROFILE_CHOICES_TEXT } from '#base/etcd-version.ts';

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
