import { describe, expect, it } from 'vitest';
import type { EtcdVersion } from '#base/etcd-version.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';
import { etcdctlCompletions } from '#terminal/etcdctl-program.ts';

const COLUMNS = 200;
function cluster(profile: EtcdVersion, nodes = 1): ShellFixture {
  const lab = new ShellFixture({ ...defaultRunOptions(profile), nodes }, {}, COLUMNS);
  lab.line('play until leader');
  return lab;
}

describe('help in etcdctl 3.7', () => {
  const lab = cluster('3.7');

  it('groups every command and hides the global flags', () => {
    const { stdout } = lab.line('etcdctl --help');
    expect(stdout.match(/^\S.* commands:?$/gim)).toEqual([
      'Key-value commands',
      'Cluster maintenance commands',
      'Concurrency commands',
      'Authentication commands',
      'Utility commands',
    ]);
    expect(stdout).not.toContain('Flags:');
    expect(stdout).toMatch(/\nUse "etcdctl options" for a list .*\n$/);
    expect(lab.line('etcdctl get -h').stdout).not.toContain('--endpoints');
  });

  it('lists the global flags under options', () => {
    expect(lab.line('etcdctl options').stdout).toMatch(
      /--auth-jwt-token string [^]*--endpoints strings .*\(default \[127\.0\.0\.1:2379\]\)\n/,
    );
  });

  it('prints a usage error and then the usage on standard error', () => {
    const { stdout, stderr, code } = lab.line('etcdctl put --bogus');
    expect([stdout, code]).toEqual(['', 1]);
    expect(stderr).toMatch(/^Error: unknown flag: --bogus\nUsage:\n {2}etcdctl put [^]*\n\n$/);
  });

  it('completes the new flags and commands', () => {
    const added = ['stream', 'auth-jwt-token'];
    const offered = (profile: string): readonly string[] =>
      etcdctlCompletions(profile, ['get']).flags.filter((flag) => added.includes(flag));
    expect([offered('3.6'), offered('3.7')]).toEqual([[], added]);
    expect(etcdctlCompletions('3.7', []).commands).toContain('options');
  });
});

it('names 3.7 when an older etcdctl or etcdutl lacks a flag or command', () => {
  const lab = cluster('3.6');
  for (const [line, subject] of [
    ['etcdctl get a --stream', '`--stream` of `get`'],
    ['etcdctl get a --auth-jwt-token=t', '`--auth-jwt-token` of `etcdctl`'],
    ['etcdctl options', '`etcdctl options`'],
    ['etcdutl version --timeout=1s', '`--timeout` of `etcdutl`'],
  ] as const)
    expect(lab.line(line).stderr).toContain(`note: ${subject} is of etcd 3.7`);
});

it('draws the tables of etcdutl with box characters, and accepts --timeout', () => {
  const lab = cluster('3.7');
  lab.line('etcdctl snapshot save f.db');
  expect(lab.line('etcdutl --timeout=1s snapshot status f.db -w table').stdout).toMatch(
    /^┌[─┬]+┐\n│ +HASH .*│\n├[─┼]+┤\n│ .* │\n└[─┴]+┘\n$/,
  );
});

it('prints hexadecimal IDs for member changes, and keeps isLearner', () => {
  const lab = cluster('3.7');
  const added = lab.line('etcdctl member add b --learner --peer-urls=http://b:2380 -w json --hex');
  expect(added.stdout).toMatch(
    /^\{"header":\{"cluster_id":"cdf818194e3a8c32",.*"member":\{"ID":"[0-9a-f]+","peerURLs":\["http:\/\/b:2380"\],"isLearner":true\}/,
  );
  expect(lab.line('etcdctl member list -w json --hex').stdout).toContain('"isLearner":true');
});

describe('get --stream', () => {
  it('merges the chunks, and applies --max-recv-bytes to each of them', () => {
    const lab = cluster('3.7');
    lab.line('for i in $(seq 10 29); do etcdctl put k$i 0123456789; done');
    const get = 'etcdctl get k --prefix -w json';
    expect(lab.line(`${get} --stream --max-recv-bytes=400`).stdout).toBe(lab.line(get).stdout);
    for (const flags of ['--max-recv-bytes=400', '--stream --max-recv-bytes=100'])
      expect(lab.line(`${get} ${flags}`).stderr).toContain('received message larger than max');
  });

  it('gives up at the command timeout', () => {
    const { stderr, code } = cluster('3.7').line('etcdctl get a --stream --endpoints=127.0.0.1:1');
    expect([stderr, code]).toEqual(['Error: context deadline exceeded\n', 1]);
  });

  it('reports Unimplemented from an older member of a mixed cluster', () => {
    const lab = cluster('3.6', 3);
    lab.line('etcdctl put a 1; play restart etcd-2 --etcd 3.7; sleep 5');
    const get = 'etcdctl get a --stream --endpoints=127.0.0.1:';
    expect(lab.line(`${get}2479`).stdout).toBe('a\n1\n');
    expect(lab.line(`${get}2379`).stderr).toBe(
      'Error: rpc error: code = Unimplemented desc = unknown method RangeStream for service etcdserverpb.KV\n',
    );
  });
});
