import { describe, expect, it } from 'vitest';
import { defaultRunOptions } from '#sim/run/options.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const COLUMNS = 200;
const lab36 = (nodes = 1): ShellFixture => {
  const lab = new ShellFixture({ ...defaultRunOptions('3.6'), nodes }, {}, COLUMNS);
  lab.pass(1000);
  return lab;
};

/** Expected output is taken from the etcd 3.6.14 source. */
describe('an etcd 3.6 cluster', () => {
  const lab = lab36();
  const cases: readonly (readonly [line: string, said: string | RegExp, code?: number])[] = [
    ['etcdctl version', 'etcdctl version: 3.6.14\nAPI version: 3.6\n'],
    ['etcdutl version', 'etcdutl version: 3.6.14\nAPI version: 3.6\n'],
    ['etcd --version | head -1', 'etcd Version: 3.6.14\n'],
    [
      'curl -s http://127.0.0.1:2379/version',
      '{"etcdserver":"3.6.14","etcdcluster":"3.6.0","storage":"3.6.0"}',
    ],
    ['curl -s http://127.0.0.1:2379/v2/keys', '404 page not found\n'],
    ['curl -s "http://127.0.0.1:2379/livez?verbose"', '[+]serializable_read ok\nok\n'],
    [
      'curl -s "http://127.0.0.1:2379/readyz?verbose" | sort | head -3',
      '[+]data_corruption ok\n[+]linearizable_read ok\n[+]non_learner ok\n',
    ],
    [
      `curl -s http://127.0.0.1:2379/v3/kv/range -d '{"key":"a"}'`,
      '{"code":3,"message":"proto: (line 1:8): invalid value for bytes field key: \\"a\\""}',
    ],
    [
      'etcdctl endpoint status',
      /^127\.0\.0\.1:2379, 8e9e05c52164694d, 3\.6\.14, 3\.6\.0, 20 kB, 16 kB, 20%, 2\.1 GB, true, false, 2, 4, 4, , , false\n$/,
    ],
    [
      'etcdctl endpoint status -w json',
      /"storageVersion":"3\.6\.0","dbSizeQuota":2147483648,"downgradeInfo":\{\}\}\}\]\n$/,
    ],
    ['etcdctl downgrade validate 3.5', 'Downgrade validate success, cluster version 3.6\n'],
    [
      'etcdctl downgrade validate 3',
      'Error: etcdserver: wrong downgrade target version format\n',
      1,
    ],
    ['etcdctl downgrade validate 3.4', 'Error: etcdserver: invalid downgrade target version\n', 1],
    ['etcdctl downgrade validate', 'Error: TARGET_VERSION not provided\n', 128],
    ['etcdctl downgrade cancel -w table', 'Error: table not supported as output format\n', 4],
    ['etcdctl downgrade cancel', 'Downgrade cancel success, cluster version 3.6\n'],
    [
      'etcdctl get a --min-mod-rev 5 --max-mod-rev 3',
      'Error: getMinModRev(=5) > getMaxModRev(=3)\n',
      4,
    ],
    [
      'etcdctl bogus',
      'Error: unknown command "bogus" for "etcdctl"\nRun \'etcdctl --help\' for usage.\n',
      1,
    ],
    ['etcdctl snapshot status f > /dev/null', ''],
    [
      'ETCDCTL_API=3 etcdctl put a 1',
      /"msg":"unrecognized environment variable","environment-variable":"ETCDCTL_API=3"\}\nOK\n$/,
    ],
    ['etcdctl endpoint hashkv', /^127\.0\.0\.1:2379, \d+, 2\n$/],
    ['etcdctl snapshot save s.db', 'Snapshot saved at s.db\nServer version 3.6.0\n'],
    ['etcdutl snapshot status s.db | cut -d, -f2-', ' 2, 1, 20 kB, 3.6.0\n'],
    [
      '[ "$(etcdutl hashkv s.db | cut -d, -f1)" = "$(etcdctl endpoint hashkv | cut -d, -f2 | tr -d \' \')" ] && echo same',
      'same\n',
    ],
    ['etcdctl snapshot save', 'Error: snapshot save expects one argument <filename>\n', 128],
    [
      'etcdctl member list -w fields --hex | sed -n 2,4p',
      '"MemberID" : 8e9e05c52164694d\n"RaftTerm" : 2\n"ID" : 8e9e05c52164694d\n',
    ],
    ['etcdctl get a -w fields --hex | grep Lease', '"Lease" : 0000000000000000\n'],
    [
      'etcdctl role add root > /dev/null; etcdctl role get root',
      'Role root\nKV Read:\n\t[, <open ended>\nKV Write:\n\t[, <open ended>\n',
    ],
    [
      'etcdctl put a 1 --max-request-bytes 5',
      /trying to send message larger than max \(6 vs\. 5\)/,
      1,
    ],
    [
      'etcdctl get a --max-recv-bytes 5',
      /grpc: received message larger than max \(\d+ vs\. 5\)/,
      1,
    ],
    [
      'etcdutl defrag --data-dir d',
      'Error: Failed to defragment etcd data[d] (stat d/member/snap/db: no such file or directory)\n',
      1,
    ],
    [
      `curl -s 127.0.0.1:2379/v3/kv/range -d '{"key":"YQ==","sort_order":9}'`,
      '{"code":3,"message":"etcdserver: invalid sort option"}',
    ],
    ['curl -s 127.0.0.1:2379/metrics | grep -c ^etcd_server_range_duration_seconds_bucket', '21\n'],
  ];
  it.each(cases.map(([line, said, code = 0]) => ({ line, said, code })))(
    '$line',
    ({ line, said, code }) => {
      const printed = lab.line(line);
      if (typeof said === 'string') expect(printed.all).toBe(said);
      else expect(printed.all).toMatch(said);
      expect(printed.code).toBe(code);
    },
  );

  it('pauses before deleting a range without --range, and Ctrl-C keeps the keys', () => {
    lab.line('etcdctl put b1 1; etcdctl put b2 2');
    const before = lab.sim.now;
    const stopped = lab.begin('etcdctl del b c', undefined);
    lab.pass(500);
    lab.session.signal(stopped.run, 'INT');
    lab.finish(stopped.run);
    expect(lab.line('etcdctl get b --prefix --keys-only | grep .').stdout).toBe('b1\nb2\n');
    const asked = lab.sim.now;
    expect(asked - before).toBeLessThan(2_000_000);
    const { all } = lab.line('etcdctl del b c');
    expect(all).toMatch(/^Warning: Keys between "b" and "c" will be deleted\. .*\n2\n$/);
    expect(lab.sim.now - asked).toBeGreaterThan(2_000_000);
    expect(lab.line('etcdctl del --range b c').all).toBe('0\n');
  });
});

it('exposes the 3.6 metrics for feature gates, peers and alarms', () => {
  const lab = lab36(3);
  const of = (name: string): string =>
    lab.line(`curl -s http://127.0.0.1:2379/metrics | grep '^${name}'`).stdout;
  expect(of('etcd_server_feature_enabled{name="C')).toBe(
    'etcd_server_feature_enabled{name="CompactHashCheck",stage="ALPHA"} 0\n',
  );
  expect(of('etcd_server_feature_enabled').split('\n')).toHaveLength(9 + 1);
  expect(of('etcd_network_known_peers')).toMatch(
    /^(?:etcd_network_known_peers\{Local="47a42fb96a975854",Remote="[0-9a-f]{16}"\} 1\n){2}$/,
  );
  expect(of('etcd_debugging_mvcc_range_total')).toBe('');
  expect(of('etcd_debugging_server_alarms')).toBe('');
});

describe('notes for features of other etcd releases', () => {
  it.each<readonly [profile: '3.4.23' | '3.5' | '3.6', line: string, note: string]>([
    [
      '3.5',
      'etcdctl downgrade enable 3.4',
      '`etcdctl downgrade` is of etcd 3.6, and this cluster runs 3.5: `play new --profile 3.6` makes one',
    ],
    ['3.5', 'etcdctl get a --min-mod-rev 2', '`--min-mod-rev` of `get` is of etcd 3.6'],
    [
      '3.6',
      'etcdctl snapshot status f',
      '`etcdctl snapshot status` is of etcd 3.5; in 3.6 it is `etcdutl snapshot status`',
    ],
    ['3.6', 'etcdutl backup', '`etcdutl backup` is of etcd 3.5'],
    ['3.6', 'ETCDCTL_API=2 etcdctl set a 1', 'etcd 3.6 has no v2 API'],
    ['3.4.23', 'etcdctl auth status', '`etcdctl auth status` is of etcd 3.5'],
  ])('%s: %s', (profile, line, note) => {
    const lab = new ShellFixture({ ...defaultRunOptions(profile), nodes: 1 }, {}, COLUMNS);
    expect(lab.line(line).stderr).toContain(`note: ${note}`);
    // Non-interactive output contains only etcd's own messages.
    const plain = new ShellFixture({ ...defaultRunOptions(profile), nodes: 1 });
    expect(plain.line(line).stderr).not.toContain('note:');
  });
});

it('requires a user for every call, and root for more of them, once auth is enabled', () => {
  const lab = lab36();
  lab.line(
    'etcdctl user add root:r; etcdctl user add u:u; etcdctl role add r; etcdctl role grant-permission r readwrite k',
  );
  lab.line('etcdctl user grant-role u r; etcdctl auth enable');
  const said = (line: string): string => lab.line(line).all;
  expect(said('etcdctl member list')).toBe('Error: etcdserver: user name is empty\n');
  expect(said('etcdctl --user u:u member list')).toContain('started');
  expect(said('etcdctl --user u:u compaction 1')).toBe('Error: etcdserver: permission denied\n');
  expect(said('etcdctl --user u:u downgrade validate 3.5')).toBe(
    'Error: etcdserver: permission denied\n',
  );
  expect(said('etcdctl --user u:u endpoint health --cluster')).toContain('is healthy');
  lab.line('etcdctl --user root:r role grant-permission r write w');
  expect(said(String.raw`printf '\nput w 1 --prev-kv\n\n\n' | etcdctl --user u:u txn`)).toContain(
    'permission denied',
  );
  expect(said('etcdctl --user u:u put k 1')).toBe('OK\n');
  expect(said('curl -s http://127.0.0.1:2379/readyz')).toBe('ok\n');
});

it('serves a serializable member list without quorum', () => {
  const lab = new ShellFixture({ nodes: 3, profile: '3.6' });
  lab.pass(2000);
  lab.line('play kill etcd-2 etcd-3');
  expect(lab.line('etcdctl member list --command-timeout=1s').stderr).toBe(
    'Error: context deadline exceeded\n',
  );
  expect(lab.line('etcdctl member list --consistency=s | wc -l').stdout).toBe('3\n');
  expect(lab.line('etcdctl member list --consistency=x')).toMatchObject({
    code: 4,
    stderr: 'Error: unknown consistency flag "l"\n',
  });
});
