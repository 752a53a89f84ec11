/** What a restart keeps and what it resets. Expected results come from etcd 3.5.16 and 3.4.23. */

import { describe, expect, it } from 'vitest';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const restart = (lab: ShellFixture, how = '', start = 'restart default'): unknown =>
  lab.line(`sleep 1; play kill default ${how}; sleep 1; play ${start}; play until leader; sleep 1`);

describe('an auth token', () => {
  const WRITES = {
    nothing: 'true',
    'a put': `post kv/put '{"key":"YQ=="}'`,
    'a new role': `post auth/role/add '{"name":"r"}'`,
    'a lease grant': `post lease/grant '{"TTL":1000}'`,
  };

  // etcd issues a token again if its entry comes after the database's consistent index.
  it.each([
    ['3.5', 'a put', '--term', false],
    ['3.5', 'a put', '', false],
    ['3.5', 'a put', '--power-loss', false],
    ['3.5', 'a new role', '', false],
    ['3.5', 'a lease grant', '', false],
    ['3.5', 'nothing', '--term', false],
    ['3.5', 'nothing', '', true],
    ['3.4.23', 'a put', '--term', false],
    ['3.4.23', 'a new role', '', false],
    ['3.4.23', 'a lease grant', '--term', true],
    ['3.4.23', 'nothing', '--term', true],
    ['3.6', 'a put', '', false],
  ] as const)(
    'on %s, after %s and `play kill %s`, is valid: %s',
    (profile, write, how, isValid) => {
      const lab = new ShellFixture({ profile });
      lab.line(`etcdctl user add root:pw; etcdctl user grant-role root root; etcdctl auth enable
      T=$(curl -s localhost:2379/v3/auth/authenticate -d '{"name":"root","password":"pw"}' | jq -r .token)
      post() { curl -s localhost:2379/v3/$1 -H "Authorization: $T" -d "$2"; }`);
      expect(lab.line(WRITES[write]).stdout).not.toContain('"code"');
      restart(lab, how);
      expect(lab.line(`post kv/range '{"key":"YQ=="}'`).stdout).toContain(
        isValid ? '"header"' : 'etcdserver: invalid auth token',
      );
    },
  );
});

describe('a compacted database', () => {
  function compacted(options: ConstructorParameters<typeof ShellFixture>[0] = {}) {
    const lab = new ShellFixture(options);
    lab.line(`for i in $(seq 30); do head -c 10000 /dev/zero | etcdctl put k; done
      sleep 1; etcdctl compact --physical 31; sleep 1; etcdctl put a b; sleep 1`);
    const field = (name: string): number =>
      Number(lab.line(`etcdctl endpoint status -w json | jq '.[0].Status.${name}'`).stdout);
    return { lab, size: () => field('dbSize'), inUse: () => field('dbSizeInUse') };
  }

  it.each([
    ['3.4.23', '--term', undefined],
    ['3.5', '--term', undefined],
    ['3.5', '', undefined],
    ['3.5', '', 'start default --force-new-cluster'],
    ['3.6', '--power-loss', undefined],
  ] as const)('keeps its size on %s after `play kill %s` (%s)', (profile, how, start) => {
    const { lab, size, inUse } = compacted({ profile });
    const before = size();
    expect(before).toBeGreaterThan(300_000);
    restart(lab, how, start);
    expect(size()).toBe(before);
    restart(lab, how);
    expect(size()).toBe(before);
    expect(inUse()).toBeLessThan(50_000);
  });

  it('stays small after a defragmentation, although its Raft snapshot is older', () => {
    const { lab, size } = compacted({ snapshotCount: 10 });
    lab.line('etcdctl defrag');
    const before = size();
    expect(before).toBeLessThan(50_000);
    restart(lab);
    expect(size()).toBe(before);
  });

  it('does not count or log its old requests again', () => {
    const { lab } = compacted();
    lab.line('etcdctl lease grant 1000');
    lab.line('sleep 1; play kill default; etcd 2> etcd.log & sleep 3');
    const { stdout } = lab.line(
      `curl -s localhost:2379/metrics | grep -E '^etcd_(mvcc_put|debugging_lease_granted|debugging_mvcc_db_compaction_keys)_total'`,
    );
    expect(stdout.match(/\d+$/gm)).toEqual(['0', '0', '0']);
    const log = lab.line('cat etcd.log').stdout;
    expect(log).toContain('restarting local member');
    expect(log).not.toMatch(/compact tree index|finished scheduled compaction/);
    expect(lab.line('etcdctl get k --rev 30').stderr).toContain('has been compacted');
  });
});

it('restores a snapshot of a survivor that has no leader', () => {
  const lab = new ShellFixture({ nodes: 3 });
  lab.line(`etcdctl put apples 1; etcdctl put bread 1; sleep 1; play wipe etcd-1 etcd-2; sleep 3
    etcdctl --endpoints 127.0.0.1:2579 snapshot save s.db
    play kill etcd-3; rm -rf etcd-3.etcd; URL=http://127.0.0.1:2580
    etcdutl snapshot restore s.db --bump-revision 1000 --mark-compacted --name etcd-3 \\
      --data-dir etcd-3.etcd --initial-cluster etcd-3=$URL --initial-advertise-peer-urls $URL
    play restart etcd-3; play until leader`);
  const read = `etcdctl --endpoints 127.0.0.1:2579 get '' --prefix -w json | jq -c '[.header.revision, .count]'`;
  expect(lab.line(read).stdout).toBe('[1003,2]\n');
});
