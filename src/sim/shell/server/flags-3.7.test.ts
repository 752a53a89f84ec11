import { describe, expect, it } from 'vitest';

import { defaultRunOptions } from '#sim/run/options.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';
import { REMOVED_FLAGS } from '#terminal/etcd-flags/removed-flags.ts';

function stopped(profile: '3.6' | '3.7'): ShellFixture {
  const lab = new ShellFixture({ ...defaultRunOptions(profile), nodes: 1 });
  lab.line('play kill all; play wipe all');
  return lab;
}

describe('the etcd 3.7 command', () => {
  it('rejects the 23 experimental flags and v2 discovery', () => {
    const lab = stopped('3.7');
    expect(REMOVED_FLAGS.size).toBe(25);
    for (const name of REMOVED_FLAGS.keys()) {
      const { code, stderr } = lab.line(`etcd --${name}=1`);
      expect([code, stderr.split('\n')[0]]).toEqual([2, `flag provided but not defined: -${name}`]);
    }
    expect(lab.line('etcd --help').stdout).not.toContain('experimental');
  });

  it.each([
    ['a variable', 'ETCD_EXPERIMENTAL_MEMORY_MLOCK=true etcd', 'unrecognized environment variable'],
    [
      'a configuration file',
      'echo "experimental-memory-mlock: true" > a.yml; etcd --config-file a.yml',
      'etcd knows no experimental-memory-mlock',
    ],
  ])('ignores a removed flag in %s', (_, command, note) => {
    const lab = stopped('3.7');
    lab.line(`${command} 2> log &`);
    expect(lab.line('sleep 2; etcdctl put a b').stdout).toBe('OK\n');
    expect(lab.line('cat log').stdout).toContain(note);
  });

  it('reports the new gates in the log and the metrics', () => {
    const lab = stopped('3.7');
    lab.line(
      'etcd --feature-gates=PriorityRequest=true --feature-gates=LeaseCheckpoint=true 2> log &',
    );
    const { stdout } = lab.line('sleep 2; curl -s localhost:2379/metrics; cat log; ps aux');
    expect(stdout).toContain('{name="FastLeaseKeepAlive",stage="BETA"} 1');
    expect(stdout).toContain('{name="PriorityRequest",stage="ALPHA"} 1');
    expect(stdout).toContain('"feature-gates":"LeaseCheckpoint=true,PriorityRequest=true"');
    expect(stdout).not.toContain('--experimental');
  });
});

describe('an upgrade to 3.7', () => {
  it('fails with an experimental flag, until --stable-flags replaces it', () => {
    const lab = stopped('3.6');
    lab.line('etcd --experimental-compaction-batch-limit=7 2> log &');
    lab.line('sleep 2; etcdctl put a b; play restart default --etcd 3.7; sleep 1');
    const { stdout } = lab.line('play status');
    expect(stdout).toContain('flag provided but not defined: -experimental-compaction-batch-limit');
    expect(stdout).toContain('play restart default --stable-flags');
    expect(
      lab.line('play restart default --stable-flags; sleep 2; etcdctl get a').stdout,
    ).toContain('a\nb\n');
    expect(lab.line('ps aux').stdout).toContain(' --compaction-batch-limit=7');
  });

  it.each(['etcd --compaction-batch-limit=7', 'ETCD_EXPERIMENTAL_COMPACTION_BATCH_LIMIT=7 etcd'])(
    'succeeds after %s',
    (command) => {
      const lab = stopped('3.6');
      lab.line(`${command} 2> log &`);
      lab.line('sleep 2; play restart default --etcd 3.7; sleep 2');
      expect(lab.line('etcdctl put a b').stdout).toBe('OK\n');
    },
  );
});
