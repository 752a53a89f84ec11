/**
 * Tests the runtime output of a 3.6 member and its etcdctl. Expected messages come from the 3.6.14
 * source.
 */

import { expect, it } from 'vitest';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';
import { defaultRunOptions } from '#sim/run/options.ts';

const start = (flags = ''): string => `etcd ${flags} 2> log & sleep 3`;
const STOP = 'kill $!; sleep 1';
const learner = (n: number): string =>
  `etcdctl member add l${n} --learner --peer-urls http://127.0.0.1:${n}2380`;

function labWith(flags = '', profile: '3.5' | '3.6' = '3.6'): ShellFixture {
  const lab = new ShellFixture({ ...defaultRunOptions(profile), nodes: 1 });
  lab.line(`play kill all; play wipe all; ${start(flags)}`);
  return lab;
}
const logAfter = (lab: ShellFixture, line: string): string =>
  lab.line(`${line}; sleep 1; cat log`).stdout;

it('feature gates appear in the metrics and the log', () => {
  const gates =
    'LeaseCheckpoint=false,SetMemberLocalAddr=true,StopGRPCServiceOnDefrag=true,TxnModeWriteWithSharedBuffer=false';
  const lab = labWith(`--feature-gates=${gates}`);
  expect(
    lab.line(`curl -s localhost:2379/metrics | grep 'feature_enabled{name="[ST]' | cut -d' ' -f2`)
      .stdout,
  ).toBe('1\n1\n0\n');
  const log = logAfter(lab, 'etcdctl defrag');
  expect(log).toContain(`"feature-gates":"${gates}"`);
  expect(log).toMatch(/"NOT_SERVING","reason":"defrag is active"[^]*"SERVING"/);
  expect(logAfter(labWith(), 'etcdctl defrag')).not.toContain('NOT_SERVING');
});

it.each([
  ['3.5', 0],
  ['3.6', 1],
] as const)('etcdctl on the peer port of %s exits with %i', (profile, code) => {
  const lab = labWith('', profile);
  expect(lab.line('etcdctl --endpoints localhost:2380 get a').code).toBe(code);
  expect(lab.line('curl -s localhost:2380/version').stdout).toContain('etcdserver');
});

it('logs shutdown and restart', () => {
  const lab = labWith();
  const first = logAfter(lab, STOP);
  expect(first).toMatch(
    /"added member"[^]*stopped insecure grpc server due to error[^]*http: Server closed/,
  );
  const second = logAfter(lab, start());
  expect(second).toMatch(
    /consistentIndex","index":4[^]*recovered v3 backend[^]*Bootstrapping WAL from snapshot[^]*member from store/,
  );
  expect(second).toMatch(
    /version from store[^]*bootstrapping raft[^]*ignore already added member[^]*"from":"3.6","to":"3.6"/,
  );
  expect(second).not.toMatch(/to_be_decided|updated storage version/);
  expect(logAfter(lab, learner(1))).toContain('"added member"');
});

it('startup counts learners missing from the snapshot but ignores rejected ones', () => {
  const lab = labWith('--max-learners 2');
  lab.line(
    `${learner(1)}; ${learner(2)}; ${learner(3)}; ${STOP}; ${start('--data-dir other')}; ${STOP}`,
  );
  for (const _ of [1, 2])
    expect(logAfter(lab, start())).toContain(
      '"bootstrap failed","error":"membership: too many learner members in cluster"',
    );
  for (const max of [2, 3])
    expect(
      lab.line(`${start(`--max-learners ${max}`)}; etcdctl member list | wc -l; ${STOP}`).stdout,
    ).toBe('3\n');
});

it('a lagging learner is not promoted', () => {
  expect(
    logAfter(labWith(), `etcdctl member promote $(${learner(1)} | awk 'NR == 1 {print $2}')`),
  ).toContain('learner is not ready","learner-ready-percent":0,"ready-percent-threshold":0.9');
});

it('v2 keys in a snapshot prevent startup unless the check is skipped', () => {
  const lab = labWith('--enable-v2 --snapshot-count 2', '3.5');
  lab.line(
    `curl -XPUT localhost:2379/v2/keys/a -d value=1; for i in 1 2 3 4; do etcdctl put k $i; done; ${STOP}`,
  );
  lab.line('play restart default --etcd 3.6; sleep 1');
  expect(logAfter(lab, start())).toMatch(/illegal v2store content[^]*bootstrap failed/);
  const log = logAfter(lab, start('--v2-deprecation write-only-skip-check'));
  expect(log).toContain('validation check is being bypassed');
  expect(log).not.toContain('nothing changes');
  expect(lab.line('etcdctl get k').stdout).toBe('k\n4\n');
});

it('a leader repeatedly warns about a higher-versioned member', () => {
  const lab = labWith('', '3.5');
  lab.line(`eval "$(${learner(1)} | grep ^ETCD | sed 's/^/export /')"`);
  lab.line(
    'etcd --listen-peer-urls http://127.0.0.1:12380 --{listen,advertise}-client-urls=http://127.0.0.1:12379 2> other & sleep 3',
  );
  expect(logAfter(lab, STOP)).not.toContain('higher-versioned');
  expect(logAfter(lab, 'play restart l1 --etcd 3.6; sleep 9')).toMatch(
    /(?:leader found higher-versioned member.*"remote-member-version":"3.6.14"[^]*){2}/,
  );
  const promoted = logAfter(
    lab,
    'etcdctl member promote $(etcdctl member list | grep l1 | cut -d, -f1)',
  );
  expect(promoted).toMatch(/"promote member","cluster-id":"\w+","local-member-id":"\w+"\}/);
});

it('client and server both log the snapshot version', () => {
  const lab = labWith();
  expect(lab.line('ETCD_CLIENT_DEBUG=info etcdctl snapshot save a').stderr).toMatch(
    /"a.part"[^]*"size":"2\d kB","took":"0s","etcd-version":"3.6.0"[^]*"saved"/,
  );
  expect(lab.line('etcdctl snapshot save b').stderr).toBe('');
  expect(logAfter(lab, 'true')).toMatch(
    /successfully sent database snapshot.*"storage-version":"3.6.0"/,
  );
});

it.each([
  ['--max-snapshots 3', '--max-snapshots is deprecated in 3.6'],
  ['--v2-deprecation gone', '--v2-deprecation is deprecated and scheduled for removal in v3.8'],
  [
    '--experimental-warning-unary-request-duration 1s',
    'Use --warning-unary-request-duration instead',
  ],
  [
    '--experimental-compact-hash-check-enabled',
    "Use '--feature-gates=CompactHashCheck=true' instead",
  ],
  ['--feature-gates LeaseCheckpoint=true', 'Consider enabling feature gate LeaseCheckpointPersist'],
])('%s logs a warning', (flags, text) => {
  expect(logAfter(labWith(flags), 'true')).toContain(text);
});

it.each([
  ['3.5', 'stdout', false],
  ['3.6', 'stderr', true],
] as const)(
  'etcdctl %s prints its progress bar to %s (warnings include the method: %s)',
  (profile, stream, isNamed) => {
    const lab = labWith('', profile);
    expect(
      lab
        .line('ETCD_CLIENT_DEBUG=warn etcdctl get a --rev 99')
        .stderr.includes('"method":"/etcdserverpb.KV/Range"'),
    ).toBe(isNamed);
    expect(lab.line('timeout 0.2 etcdctl check perf')[stream]).toContain('0 / 60');
  },
);

it('an etcdctl warning includes both addresses if a connection was established', () => {
  const { stderr } = labWith().line(
    'export ETCD_CLIENT_DEBUG=warn; etcdctl get a --rev 99; etcdctl --endpoints :2380 get a',
  );
  expect(stderr).toMatch(
    /"peer":"Peer\{Addr: '127.0.0.1:2379', LocalAddr: '127.0.0.1:\d+', AuthInfo: 'insecure'\}","method"/,
  );
  expect(stderr).toMatch(
    /"Peer\{Addr: <nil>, LocalAddr: <nil>, AuthInfo: <nil>\}".*latest balancer error: connection error/,
  );
});

const migrate = (lab: ShellFixture, to: string, dir = 'default.etcd'): string =>
  lab.line(`etcdutl migrate --data-dir ${dir} --target-version ${to}`).stderr;

it('migrate downgrades a stopped member with --force or once a snapshot covers the 3.6 entries', () => {
  const lab = labWith();
  expect(migrate(lab, '3.5')).toContain('play kill default');
  lab.line(STOP);
  expect(migrate(lab, '3.6')).toContain('up-to-date');
  expect(migrate(lab, '3.5')).toContain(
    'Error: cannot downgrade storage, WAL contains newer entries',
  );
  expect(migrate(lab, '3.5 --force')).toMatch(
    /trying with force[^]*\twarn\t.*forcefully cleared storage version/,
  );
  expect(migrate(lab, '3.5')).toContain('up-to-date');
  expect(logAfter(lab, `${start('--snapshot-count 2')}; ${STOP}`)).toContain(
    '"new-storage-version":"3.6.0"',
  );
  expect(migrate(lab, '3.5')).toContain('updated storage version');
  expect(logAfter(lab, start())).toContain('Skipping snapshot backend');
});

it.each(['default.etcd', 'restored'])(
  '%s fails to start after a forced migration to 3.7',
  (dir) => {
    const lab = labWith();
    lab.line(`etcdctl snapshot save a; etcdutl snapshot restore a --data-dir restored; ${STOP}`);
    expect(migrate(lab, '3.6', dir)).toContain('up-to-date');
    expect(migrate(lab, '3.7 --force', dir)).toContain('forcefully set storage version');
    expect(logAfter(lab, start(`--data-dir ${dir}`))).toMatch(
      /Failed to validate schema.*3\.7\.0[^]*bootstrap failed/,
    );
    expect(migrate(lab, '3.6 --force', dir)).toContain('forcefully set storage version');
    expect(logAfter(lab, start(`--data-dir ${dir}`))).toContain('ready to serve');
  },
);

it('the metrics port serves only metrics and health endpoints', () => {
  const lab = labWith('--listen-metrics-urls http://127.0.0.1:2381');
  const codes = lab.line(
    "for p in metrics health readyz version; do curl -so /dev/null -w '%{http_code} ' localhost:2381/$p; done",
  );
  expect(codes.stdout).toBe('200 200 200 404 ');
  expect(lab.line('etcdctl --endpoints :2381 get a').code).toBe(1);
});

it('honors --log-level and --log-format', () => {
  const log = logAfter(labWith('--log-level warn --log-format console'), 'true');
  expect(log).toMatch(
    /Z\twarn\tit isn't recommended.*\t\{"name": "default"\}\n[^]*Z\twarn\tsimple token/,
  );
  expect(log).not.toContain('info');
});

it('a data directory can be moved aside for a restore and moved back', () => {
  const lab = labWith();
  expect(
    lab.line('etcdctl put a 1; etcdctl snapshot save s; etcdctl put a 2; mv default.etcd old').code,
  ).toBe(1);
  lab.line(
    `${STOP}; mv default.etcd old; mkdir default.etcd; etcdutl snapshot restore s --data-dir default.etcd`,
  );
  expect(lab.line(`${start()}; etcdctl get a; ${STOP}`).stdout).toBe('a\n1\n');
  expect(
    lab.line(`rm -r default.etcd; mv old default.etcd; ${start()}; etcdctl get a`).stdout,
  ).toBe('a\n2\n');
});
