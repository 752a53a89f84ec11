import { describe, expect, it } from 'vitest';
import { defaultRunOptions } from '#sim/run/options.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

/** Expected messages come from the etcd 3.6.14 source. */
describe('the etcd 3.6 command', () => {
  const lab = new ShellFixture({ ...defaultRunOptions('3.6'), nodes: 1 });
  lab.line('play kill all; play wipe all');

  it.each([
    ['etcd --enable-v2', 2, 'flag provided but not defined: -enable-v2\n'],
    ['etcd --discovery-token t', 1, 'both --discovery-token and --discovery-endpoints must be set'],
    [
      'etcd --discovery-token t --discovery-endpoints ,',
      1,
      '--discovery-endpoints must not contain empty endpoints',
    ],
    [
      'etcd --discovery-srv a --discovery-endpoints b:1',
      1,
      'multiple discovery or bootstrap flags are set',
    ],
    [
      'etcd --discovery-proxy p --discovery-user u',
      1,
      'both v2 discovery settings (discovery, discovery-proxy) and v3',
    ],
    ['etcd --discovery-fallback proxy', 1, 'v2 proxy is deprecated'],
    ['etcd --compact-hash-check-time 0s', 1, '"--compact-hash-check-time must be >0 (set to 0s)'],
    [
      'etcd --v2-deprecation not-yet',
      2,
      'invalid value "not-yet" for flag -v2-deprecation: invalid value "not-yet"',
    ],
    [
      'etcd --{experimental-,}warning-unary-request-duration=1s',
      1,
      'flags are set. Use only --warning-unary-request-duration',
    ],
    ['etcd --proxy on', 2, 'flag provided but not defined: -proxy\n'],
    [
      'etcd --feature-gates=Foo=true',
      2,
      'invalid value "Foo=true" for flag -feature-gates: unrecognized feature gate: Foo\n',
    ],
    ['etcd --feature-gates=LeaseCheckpoint', 2, 'missing bool value for LeaseCheckpoint\n'],
    [
      'etcd --feature-gates=AllAlpha=x',
      2,
      'invalid value of AllAlpha=x, err: strconv.ParseBool: parsing "x": invalid syntax\n',
    ],
    [
      'etcd --feature-gates=LeaseCheckpointPersist=true',
      1,
      'LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint"',
    ],
    [
      'etcd --corrupt-check-time 1m --experimental-corrupt-check-time 1m',
      1,
      'cannot set --experimental-corrupt-check-time and --corrupt-check-time at the same time, please use --corrupt-check-time only',
    ],
    [
      'etcd --experimental-initial-corrupt-check --feature-gates=InitialCorruptCheck=true',
      1,
      'cannot specify both flags: --experimental-initial-corrupt-check=true and --feature-gates=InitialCorruptCheck=true at the same time',
    ],
  ])('rejects %s', (line, code, said) => {
    const printed = lab.line(line);
    expect(printed.stderr).toContain(said);
    expect(printed.code).toBe(code);
  });

  it('accepts old and new flag names and feature gates, also from a configuration file', () => {
    const started = lab.begin(
      'etcd --experimental-compaction-batch-limit 7 --warning-apply-duration 50ms --feature-gates=AllAlpha=true,StopGRPCServiceOnDefrag=false',
      undefined,
    );
    lab.pass(3000);
    expect(started.printed().stderr).toContain(
      "--experimental-compaction-batch-limit is deprecated in v3.6 and will be decommissioned in v3.7. Use '--compaction-batch-limit' instead.",
    );
    expect(lab.sim.core.slots[0]?.config.settings).toMatchObject({
      compactionBatchLimit: 7,
      warningApplyMicros: 50_000,
      leaseCheckpoint: true,
      leaseCheckpointPersist: true,
      compactHashCheck: true,
      initialCorruptCheck: true,
    });
    lab.line('play kill all');
    lab.finish(started.run);
    lab.line(
      "printf 'corrupt-check-time: 2m\\nfeature-gates: LeaseCheckpoint=true\\n' > etcd.yaml",
    );
    lab.begin('etcd --config-file etcd.yaml', undefined);
    lab.pass(3000);
    expect(lab.sim.core.slots[0]?.config.settings).toMatchObject({
      corruptCheckMicros: 120_000_000,
      leaseCheckpoint: true,
    });
  });

  it('lists the 3.6 flags in --help', () => {
    const { stdout } = lab.line('etcd --help');
    for (const name of [
      'feature-gates',
      'max-learners',
      'corrupt-check-time',
      'discovery-endpoints',
    ])
      expect(stdout).toContain(`--${name}`);
    expect(stdout).not.toContain('--enable-v2');
  });
});

it('3.5 rejects 3.6 flags', () => {
  const lab = new ShellFixture({ nodes: 1 });
  expect(lab.line('etcd --feature-gates=LeaseCheckpoint=true').stderr).toContain(
    'flag provided but not defined: -feature-gates\n',
  );
});

it('a 3.6 member logs its bootstrap steps and the learner status of added peers', () => {
  const lab = new ShellFixture({ ...defaultRunOptions('3.6'), nodes: 1 });
  lab.line('play kill all; play wipe all');
  const { printed } = lab.begin('etcd --feature-gates LeaseCheckpoint=true', undefined);
  lab.pass(2000);
  const { stderr } = printed();
  const said = [
    `"msg":"it isn't recommended to use default name, please set a value for --name.`,
    '"msg":"Running: "',
    '"msg":"Initialize and start etcd server","data-dir":"default.etcd","dir-type":"empty"',
    '"pre-vote":true,"feature-gates":"LeaseCheckpoint=true","initial-corrupt-check":false',
    '"downgrade-check-interval":"5s","max-learners":1,"v2-deprecation":"write-only"',
    '"msg":"restore consistentIndex","index":0',
    '"msg":"bootstrap successfully"',
    '"added-peer-is-learner":false',
    '"msg":"setting up initial cluster version using v3 API","cluster-version":"3.6"',
    '"msg":"updated storage version","new-storage-version":"3.6.0"',
  ];
  const places = said.map((text) => stderr.indexOf(text));
  expect(places).toEqual(places.toSorted((a, b) => a - b));
  expect(places[0]).toBeGreaterThanOrEqual(0);
});

it('a 3.6 member fails to start with more learners than --max-learners', () => {
  const lab = new ShellFixture({ profile: '3.6' });
  lab.line(
    'play kill all; play wipe all; etcd --max-learners 2 --snapshot-count 1 2> /dev/null & sleep 1',
  );
  lab.line(
    'for p in 1 2; do etcdctl member add l$p --learner --peer-urls http://127.0.0.1:338$p; done; etcdctl put a 1; kill %1; wait',
  );
  expect(lab.line('timeout 1 etcd').stderr).toContain(
    '"msg":"bootstrap failed","error":"membership: too many learner members in cluster"',
  );
});
