/**
 * Tests `etcdctl make-mirror` between two clusters in one run. Expected results were recorded from
 * etcd 3.5.16.
 */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runScenarioLines } from '#sim/testing/play-lines.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const OTHER =
  'etcd --name other --listen-client-urls http://127.0.0.1:3379 --advertise-client-urls http://127.0.0.1:3379 --listen-peer-urls http://127.0.0.1:3380 ' +
  '--initial-advertise-peer-urls http://127.0.0.1:3380 --initial-cluster other=http://127.0.0.1:3380 2> other.log &';
const there = 'etcdctl --endpoints=127.0.0.1:3379';

/** Creates a cluster with four keys and a second, empty cluster. */
function twoClusters(options: ConstructorParameters<typeof ShellFixture>[0] = {}): ShellFixture {
  const lab = new ShellFixture({ nodes: 1, ...options });
  lab.line(OTHER);
  lab.pass(3000);
  lab.line('for k in a/1 a/2 b/1 ba/a/x; do etcdctl put $k v$k; done');
  return lab;
}

describe('make-mirror', () => {
  it.each([
    [
      '',
      [
        'a/2',
        'va/2',
        'a/3',
        'new',
        'a/4',
        '1',
        'a/5',
        '2',
        'b/1',
        'vb/1',
        'b/2',
        '3',
        'ba/a/x',
        'vba/a/x',
      ],
    ],
    ['--prefix a/', ['a/2', 'va/2', 'a/3', 'new', 'a/4', '1', 'a/5', '2']],
    ['--prefix a/ --dest-prefix z/', ['z/2', 'va/2', 'z/3', 'new', 'z/4', '1', 'z/5', '2']],
    [
      '--dest-prefix z/',
      [
        'z/a/2',
        'va/2',
        'z/a/3',
        'new',
        'z/a/4',
        '1',
        'z/a/5',
        '2',
        'z/b/1',
        'vb/1',
        'z/b/2',
        '3',
        'z/ba/a/x',
        'vba/a/x',
      ],
    ],
    ['--prefix a/ --no-dest-prefix', ['2', 'va/2', '3', 'new', '4', '1', '5', '2']],
  ])('%s copies keys, then changes', (flags, expected) => {
    const lab = twoClusters();
    const { run, printed } = lab.begin(`etcdctl make-mirror ${flags} 127.0.0.1:3379`, undefined);
    lab.pass(1000);
    lab.line(
      "etcdctl put a/3 new; etcdctl del a/1; printf '\\nput a/4 1\\nput a/5 2\\nput b/2 3\\n\\n\\n' | etcdctl txn",
    );
    lab.pass(1000);
    expect(lab.line(`${there} get "" --from-key`).stdout.trimEnd().split('\n')).toEqual(expected);
    // A source transaction is mirrored as a single transaction.
    const last = `${there} get "" --from-key -w json | jq -r '[.kvs[].mod_revision] | max as $m | map(select(. == $m)) | length'`;
    expect(lab.line(last).stdout).toBe(flags.includes('--prefix') ? '2\n' : '3\n');
    lab.pass(30_000);
    expect(printed().stdout).toBe(flags.includes('--prefix') ? '6\n' : '9\n');
    lab.session.signal(run, 'INT');
    lab.finish(run);
    expect(run.task.code).toBe(130);
  });

  it('waits for an unavailable destination and reports its errors', () => {
    const lab = twoClusters();
    const { run } = lab.begin('etcdctl make-mirror 127.0.0.1:3379', undefined);
    lab.pass(1000);
    lab.line('play kill other; etcdctl put q 1');
    lab.pass(8000);
    expect(run.task.done).toBe(false);
    lab.line('play restart other');
    lab.pass(3000);
    expect(lab.line(`${there} get q`).stdout).toBe('q\n1\n');
    lab.session.signal(run, 'INT');
    lab.finish(run);
    lab.line(`${there} user add root:pw; ${there} user grant-role root root; ${there} auth enable`);
    expect(lab.line('etcdctl make-mirror 127.0.0.1:3379')).toMatchObject({
      code: 1,
      stderr: 'Error: etcdserver: user name is empty\n',
    });
    expect(lab.line('etcdctl make-mirror --dest-user root:bad 127.0.0.1:3379')).toMatchObject({
      code: 2,
      stderr: 'Error: etcdserver: authentication failed, invalid user ID or password\n',
    });
    expect(
      lab.line('etcdctl make-mirror --dest-prefix=x --no-dest-prefix 127.0.0.1:2379'),
    ).toMatchObject({
      code: 128,
      stderr:
        'Error: `--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one\n',
    });
  });

  it('splits oversized transactions and supports --rev in 3.6', () => {
    const lab = twoClusters({ profile: '3.6' });
    const { run } = lab.begin(
      'etcdctl make-mirror --rev 4 --max-txn-ops 3 127.0.0.1:3379',
      undefined,
    );
    lab.pass(1000);
    lab.line("printf '\nput m/1 1\nput m/2 2\nput m/3 3\nput m/4 4\n\n\n' | etcdctl txn");
    lab.pass(1000);
    expect(lab.line(`${there} get "" --from-key --keys-only`).stdout).toBe(
      'b/1\n\nba/a/x\n\nm/1\n\nm/2\n\nm/3\n\nm/4\n\n',
    );
    expect(
      lab.line(`${there} get m --prefix -w json | jq -r '[.kvs[].mod_revision] | unique | length'`)
        .stdout,
    ).toBe('2\n');
    lab.session.signal(run, 'INT');
    lab.finish(run);
  });
});

/** Mirrors for two seconds, with a put in between, and returns the errors and the copied keys. */
function mirrored(lab: ShellFixture, flags: string, put = 'etcdctl put a/3 new'): string {
  const { printed } = lab.begin(`etcdctl make-mirror ${flags} 127.0.0.1:3379`, undefined);
  lab.pass(1000);
  lab.line(put);
  lab.pass(1000);
  const keys = lab.line(`${there} get "" --from-key --keys-only`).stdout;
  return `${printed().stderr}${keys}`.trim().replaceAll('\n\n', ' ');
}

describe('make-mirror with permission for one prefix', () => {
  const DENIED = 'Error: etcdserver: permission denied';

  it('passes mirror-renames-a-permitted-prefix.play', () => {
    const file = new URL(
      '../../../../testdata/etcd-differences/mirror-renames-a-permitted-prefix.play',
      import.meta.url,
    );
    expect(runScenarioLines(readFileSync(file, 'utf8')).failure).toBeUndefined();
  });

  it.each([
    ['3.4.23', '--prefix a/', DENIED],
    ['3.5', '', DENIED],
    ['3.5', '--prefix a', DENIED],
    ['3.5', '--prefix a/', 'a/1 a/2 a/3'],
    ['3.5', '--prefix a/ --no-dest-prefix', '1 2 3'],
    ['3.6', '--prefix a/ --dest-prefix z/', 'z/1 z/2 z/3'],
    ['3.7', '--prefix a/', 'a/1 a/2 a/3'],
  ] as const)('on %s with "%s" gives %s', (profile, flags, expected) => {
    const lab = twoClusters({ profile });
    lab.line('etcdctl user add root:key; etcdctl user add ann:pw; etcdctl role add reader');
    lab.line('etcdctl role grant-permission reader read a/ --prefix');
    lab.line('etcdctl user grant-role ann reader; etcdctl auth enable');
    const put = 'etcdctl --user root:key put a/3 new';
    expect(mirrored(lab, `--user ann:pw ${flags}`, put)).toBe(expected);
  });
});

// These results follow from etcd's source and etcd issue 22421. They were not recorded.
describe.each(['3.6', '3.7'] as const)('make-mirror --rev on %s', (profile) => {
  it.each([
    [2, '--rev 1', 'a/1 a/2 a/3'],
    [2, '--rev 3', '2 3'],
    [2, '--rev 3 --dest-prefix a/', 'a/2 a/3'],
    [2, '--rev 3 --no-dest-prefix', '2 3'],
    [1, '--rev 1', 'Error: etcdserver: mvcc: required revision has been compacted'],
    [1, '--rev 3', 'a/2 a/3'],
  ])('at level %d with --prefix a/ %s gives %s', (compatibilityLevel, flags, expected) => {
    const lab = twoClusters({ profile, compatibilityLevel });
    lab.line('etcdctl compact 3');
    expect(mirrored(lab, `--prefix a/ ${flags}`)).toBe(expected);
  });
});
