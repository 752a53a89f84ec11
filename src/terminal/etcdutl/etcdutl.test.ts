import { describe, expect, test } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { etcdctl } from '#terminal/etcdctl-program.ts';
import { etcdutl } from '#terminal/etcdutl/program.ts';
import { ScriptedRun } from '#terminal/testing/scripted-server.ts';

const files = { 'f.db': utf8('a snapshot') };
const util = (line: string): ScriptedRun =>
  new ScriptedRun(etcdutl, ['etcdutl', ...line.split(' ')], () => ({ type: 'silence' }), {
    files,
  }).settle();
const ctl = (line: string, profile = '3.4.23'): ScriptedRun =>
  new ScriptedRun(etcdctl, ['etcdctl', ...line.split(' ')], () => ({ type: 'silence' }), {
    files,
    profile,
  }).settle();

describe('snapshot restore', () => {
  test('defaults to a single-member cluster', () => {
    const r = ctl('snapshot restore f.db');
    expect([r.code, r.stdout, r.restores]).toEqual([
      0,
      '',
      [
        {
          type: 'restore',
          snapshot: 'f.db',
          dataDir: 'default.etcd',
          name: 'default',
          peerUrls: ['http://localhost:2380'],
          initialCluster: [{ name: 'default', peerUrls: ['http://localhost:2380'] }],
          initialClusterToken: 'etcd-cluster',
          skipHashCheck: false,
          bumpRevision: 0,
          markCompacted: false,
        },
      ],
    ]);
  });
  test('accepts multiple URLs per member, a data directory and a revision bump', () => {
    const r = util(
      'snapshot restore f.db --name b --data-dir d/b --initial-cluster a=http://h:1,b=http://h:4,b=http://h:3 --initial-advertise-peer-urls http://h:4,http://h:3 --initial-cluster-token t --skip-hash-check --bump-revision 1000 --mark-compacted',
    );
    expect(r.restores[0]).toMatchObject({
      dataDir: 'd/b',
      peerUrls: ['http://h:3', 'http://h:4'],
      initialCluster: [
        { name: 'a', peerUrls: ['http://h:1'] },
        { name: 'b', peerUrls: ['http://h:3', 'http://h:4'] },
      ],
      initialClusterToken: 't',
      skipHashCheck: true,
      bumpRevision: 1000,
      markCompacted: true,
    });
  });
  // Messages and exit codes come from 3.4.23.
  test.each([
    ['snapshot restore', 128, 'Error: snapshot restore requires exactly one argument\n'],
    ['snapshot restore nope.db', 1, 'Error: open nope.db: no such file or directory\n'],
    [
      'snapshot restore f.db --initial-cluster x',
      1,
      'Error: URL scheme must be http, https, unix, or unixs: \n',
    ],
    [
      'snapshot restore f.db --initial-cluster x=foo',
      1,
      'Error: URL scheme must be http, https, unix, or unixs: foo\n',
    ],
    [
      'snapshot restore f.db --initial-advertise-peer-urls bad',
      1,
      'Error: URL scheme must be http, https, unix, or unixs: bad\n',
    ],
  ])('rejects %s', (line, code, stderr) => {
    const r = ctl(line);
    expect([r.code, r.stderr, r.restores.length]).toEqual([
      code,
      stderr,
      line.includes('nope') ? 1 : 0,
    ]);
  });
  test('rejects an out-of-range revision bump', () => {
    expect(util('snapshot restore f.db --data-dir d --bump-revision -1').stderr).toBe(
      'Error: --bump-revision must be from 0 to 4503599627370496\n',
    );
  });
  test('requires --data-dir in etcdutl', () => {
    // Like the real etcdutl, it prints the error, the usage, and the error again.
    const problem = 'Error: required flag(s) "data-dir" not set\n';
    const { stderr, code } = util('snapshot restore f.db');
    expect([
      code,
      stderr.startsWith(`${problem}Usage:\n  etcdutl snapshot restore <filename>`),
      stderr.endsWith(`\n\n${problem}`),
    ]).toEqual([1, true, true]);
  });
  test('prints a deprecation notice in etcdctl 3.5', () => {
    expect(ctl('snapshot restore f.db', '3.5').stderr).toMatch(
      /^Deprecated: Use `etcdutl snapshot restore` instead\.\n\n2024-01-01T00:00:00Z\tinfo\t/,
    );
    expect(ctl('snapshot status f.db', '3.5').stderr).toBe(
      'Deprecated: Use `etcdutl snapshot status` instead.\n\n',
    );
  });
});

describe('etcdutl', () => {
  test('prints its version and snapshot status', () => {
    expect(util('version').stdout).toBe('etcdutl version: 3.5.16\nAPI version: 3.5\n');
    expect(util('snapshot status f.db').stdout).toBe('9920e556, 2, 5, 10 B\n');
    expect(util('snapshot status f.db -w json').stdout).toBe(
      '{"hash":2569069910,"revision":2,"totalKey":5,"totalSize":10}\n',
    );
  });
  test('defrag requires an existing data directory', () => {
    expect(util('defrag')).toMatchObject({ code: 1, stdout: '' });
    expect(util('defrag').stderr).toMatch(
      /^Error: required flag\(s\) "data-dir" not set\nUsage:\n {2}etcdutl defrag \[flags\]\n/,
    );
    expect(util('defrag --data-dir x').stderr).toBe(
      'Failed to defragment etcd data[x] (open x/member/snap/db: no such file or directory)\n',
    );
  });
  test('etcdctl defrag also accepts --data-dir up to 3.5', () => {
    expect([ctl('defrag --data-dir x').code, ctl('defrag --data-dir x').stderr]).toEqual([
      1,
      'Failed to defragment etcd data[x] (open x/member/snap/db: no such file or directory)\n',
    ]);
  });
  test('explains unsupported commands', () => {
    const r = util('backup --data-dir x --backup-dir y');
    expect([r.code, r.stderr]).toEqual([1, expect.stringContaining('etcdctl snapshot save FILE')]);
    expect(util('backup').stderr).toContain(
      'Error: required flag(s) "backup-dir", "data-dir" not set\n',
    );
    // 3.6 commands are unknown in 3.5. At a terminal, a note explains this.
    expect(util('hashkv f.db').stderr).toContain('Error: unknown command "hashkv" for "etcdutl"\n');
    expect(util('snapshot save f.db')).toMatchObject({ code: 128, stdout: '' });
  });
  test('migrate checks and updates the storage version in 3.6', () => {
    const migrate = (line: string): readonly [number | undefined, string] => {
      const words = ['etcdutl', 'migrate', ...line.split(' ')];
      const r = new ScriptedRun(etcdutl, words, () => ({ type: 'silence' }), {
        files: { 'd/member/snap/db': utf8('a database') },
        profile: '3.6',
      }).settle();
      return [r.code, r.stderr];
    };
    expect(migrate('--data-dir d --target-version 3')).toEqual([
      128,
      'Error: wrong target version format, expected "X.Y", got "3"\n',
    ]);
    expect(migrate('--data-dir d --target-version 3.4')).toEqual([
      128,
      'Error: target version "3.4" not supported. Minimal "3.5"\n',
    ]);
    expect(migrate('--data-dir d --target-version 3.7')).toEqual([
      1,
      'Error: cannot create migration plan: version "3.7.0" is not supported\n',
    ]);
    expect(migrate('--data-dir d --target-version 3.5')[1]).toContain(
      'storage version up-to-date\t{"storage-version": "3.5"}\n',
    );
    expect(migrate('--data-dir d --target-version 3.6')[1]).toContain(
      'updated storage version\t{"new-storage-version": "3.6.0"}\n',
    );
    expect(migrate('--data-dir none --target-version 3.6')[0]).toBe(1);
  });
  test('rejects unknown commands and flags', () => {
    expect(util('bogus').stderr).toBe(
      'Error: unknown command "bogus" for "etcdutl"\nRun \'etcdutl --help\' for usage.\nError: unknown command "bogus" for "etcdutl"\n',
    );
    expect(util('snapshot status f.db --x').stderr).toMatch(
      /^Error: unknown flag: --x\nUsage:\n[^]*\n\nError: unknown flag: --x\n$/,
    );
    expect(util('--help').stdout).toContain(
      'Usage:\n  etcdutl [command]\n\nAvailable Commands:\n  backup ',
    );
    expect(util('completion bash').stdout).toMatch(/^# /);
  });
});
