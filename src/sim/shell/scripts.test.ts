/** Checks typical script and runbook lines against the behavior of a shell with a real etcd. */

import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const lab = new ShellFixture({ nodes: 3 });

describe('standard input is consumed only by the command that reads it', () => {
  it.each([
    [
      'for i in 1 2 3; do echo k$i; done | while read k; do etcdctl put $k v; done; etcdctl get k --prefix --keys-only',
      'OK\nOK\nOK\nk1\n\nk2\n\nk3\n\n',
    ],
    ['(echo a1; sleep 1; echo a2) | while read k; do etcdctl put $k 1; done', 'OK\nOK\n'],
    [
      'seq 3 | while read i; do curl -s http://127.0.0.1:2379/health >/dev/null; echo $i; done',
      '1\n2\n3\n',
    ],
    ["sh -c 'seq 3 | while read k; do etcdctl put s$k v; done'", 'OK\nOK\nOK\n'],
    [
      "etcdctl lock l -- sh -c 'seq 3 | while read k; do etcdctl put l$k v; done' | grep -c OK",
      '3\n',
    ],
    ["printf 'x\\ny\\n' | { read first; etcdctl put $first; }; etcdctl get x", 'OK\nx\ny\n\n'],
    [
      '(sleep 1; echo late) | etcdctl put slow; etcdctl get slow --print-value-only',
      'OK\nlate\n\n',
    ],
  ])('%s', (line, stdout) => {
    expect(lab.line(line)).toMatchObject({ stdout, stderr: '' });
  });
});

describe('binary data is preserved end to end', () => {
  it.each([
    [
      "printf '\\x00\\xff' | etcdctl put b; etcdctl get b --print-value-only | xxd -p",
      'OK\n00ff0a\n',
    ],
    [
      'etcdctl put "$(printf \'q\\xffb\')" "$(printf \'\\xfe\')"; etcdctl get q --prefix --hex',
      'OK\n\\x71\\xff\\x62\n\\xfe\n',
    ],
    [
      "printf 'x\\xffy\\n' > f; grep x f | sed s/x/z/ | sort | xxd -p; etcdctl put f < f; etcdctl get f --print-value-only | xxd -p",
      '7aff790a\nOK\n78ff790a0a\n',
    ],
    [
      'printf \'{"key":"Zg=="}\' > q; curl -s http://127.0.0.1:2379/v3/kv/range --data-binary @q | jq -r \'.kvs[0].value\'',
      'eP95Cg==\n',
    ],
    [
      "etcdctl put c $'\\xff\\xc3\\xa9\\n'; etcdctl get c --print-value-only | xxd -p",
      'OK\nffc3a90a0a\n',
    ],
    [
      "(sleep 1; printf '\\xfd') | etcdctl put later; etcdctl get later -w json | jq -r '.kvs[0].value' | base64 -d | xxd -p",
      'OK\nfd\n',
    ],
  ])('%s', (line, stdout) => {
    expect(lab.line(line)).toMatchObject({ stdout, stderr: '' });
  });
});

describe('> truncates its file before the command runs', () => {
  it.each([
    ["printf 'b\\na\\n' > o; sort o > o; wc -c < o", '0\n'],
    ['etcdctl watch w > w.log & sleep 1; ls w.log; wc -c < w.log; kill %1; wait', 'w.log\n0\n'],
    [
      'echo 1 > t; echo 2 | tee t | cat; echo 3 | tee -a t >/dev/null; cat t; > t; wc -c < t',
      '2\n2\n3\n0\n',
    ],
  ])('%s', (line, stdout) => {
    expect(lab.line(line)).toMatchObject({ stdout, stderr: '' });
  });
});

describe('common endpoint formats', () => {
  it.each([
    [
      'etcdctl --endpoints=:2379 put e 1; ETCDCTL_ENDPOINTS=http://:2379 etcdctl get e --print-value-only',
      'OK\n1\n',
      '',
    ],
    [
      'etcdctl --endpoints=https://127.0.0.1:2379 get e 2>&1 | tail -1',
      'Error: context deadline exceeded\n',
      '',
    ],
    [
      'etcdctl --endpoints=https://127.0.0.1:2379 --cacert=ca.crt --cert=server.crt --key=server.key get e --print-value-only 2>/dev/null',
      '1\n',
      '',
    ],
  ])('%s', (line, stdout, stderr) => {
    expect(lab.line(line)).toMatchObject({ stdout, stderr });
  });
});

describe('client logging with ETCD_CLIENT_DEBUG', () => {
  const error = (line: string): unknown => {
    const [first = ''] = lab.line(line).stderr.split('\n');
    return first.startsWith('{')
      ? (JSON.parse(first) as { readonly error: unknown }).error
      : undefined;
  };

  it.each([
    [
      'etcdctl put "" x',
      'rpc error: code = InvalidArgument desc = etcdserver: key is not provided',
    ],
    [
      'etcdctl --endpoints=127.0.0.1:1 get a',
      'rpc error: code = DeadlineExceeded desc = latest balancer error: last connection error: connection error: desc = "transport: Error while dialing: dial tcp 127.0.0.1:1: connect: connection refused"',
    ],
  ])('%s', (line, text) => {
    expect(error(`ETCD_CLIENT_DEBUG=warn ${line}`)).toBe(text);
    expect(error(line)).toBeUndefined();
  });

  it('logs a handshake failure on an open port even without ETCD_CLIENT_DEBUG', () => {
    expect(error('etcdctl --endpoints=https://127.0.0.1:2379 get a')).toBe(
      'rpc error: code = DeadlineExceeded desc = latest balancer error: last connection error: connection error: desc = "transport: authentication handshake failed: EOF"',
    );
  });
});

describe("a member's database file", () => {
  const copies = new ShellFixture({ nodes: 1 });

  it('can be copied while the member runs and restored with --skip-hash-check', () => {
    expect(copies.line('etcdutl snapshot status default.etcd/member/snap/db').stderr).toContain(
      'look at a copy, which cp makes',
    );
    copies.line('etcdctl put a 1; cp default.etcd/member/snap/db copy.db');
    expect(copies.line('etcdutl snapshot status copy.db -w json | jq .revision').stdout).toBe(
      '2\n',
    );
    expect(
      copies.line('stat -c %s copy.db; ls -l default.etcd/member/snap/db | awk "{print \\$5}"')
        .stdout,
    ).toMatch(/^(\d+)\n\1\n$/);
    const restored = copies.line('etcdutl snapshot restore copy.db --data-dir new');
    expect(restored).toMatchObject({ code: 1 });
    expect(restored.stderr).toContain('snapshot missing hash but --skip-hash-check=false');
    expect(
      copies.line('etcdutl snapshot restore copy.db --data-dir new --skip-hash-check').stderr,
    ).toContain('data-dir "new" not empty');
    copies.line(
      'rm -r new; etcdutl snapshot restore copy.db --data-dir new --skip-hash-check; play kill all; etcd --data-dir new 2> new.log &',
    );
    copies.pass(3000);
    expect(copies.line('etcdctl get a').stdout).toBe('a\n1\n');
  });

  it('contains all applied writes when copied from a stopped member', () => {
    const stopped = new ShellFixture({ nodes: 3 });
    stopped.line(
      'etcdctl put a 1; etcdctl put a 2; sleep 1; play kill all; cp etcd-2.etcd/member/snap/db old.db',
    );
    expect(stopped.line('etcdutl snapshot status old.db -w json | jq .revision').stdout).toBe(
      '3\n',
    );
    stopped.line(
      'etcdutl snapshot restore old.db --skip-hash-check --data-dir alone; etcd --data-dir alone 2> alone.log &',
    );
    stopped.pass(3000);
    expect(stopped.line('etcdctl get a').stdout).toBe('a\n2\n');
    expect(stopped.line('etcdutl snapshot status etcd-2.etcd/member/snap/none').stderr).toContain(
      'no such file',
    );
  });
});

it('check datascale writes keys, reports memory usage, and cleans up', FULL_RUN_ONLY, () => {
  const scaled = new ShellFixture({ nodes: 1 });
  const { stdout, code } = scaled.line('etcdctl check datascale');
  expect(code).toBe(0);
  expect(stdout).toContain(
    'Start data scale check for work load [10000 key-value pairs, 1024 bytes per key-value, 50 concurrent clients].\n',
  );
  expect(stdout).toMatch(
    / 10000 \/ 10000 {2}100\.00% \d+s\nPASS: Approximate system memory used : \d\d\.\d\d MB\.\n$/,
  );
  expect(
    scaled.line(
      'etcdctl get /etcdctl-check-datascale/ --prefix --count-only -w fields | grep Count',
    ).stdout,
  ).toBe('"Count" : 0\n');
});

it('every member reports peer round-trip times at the same interval as etcd', () => {
  const probed = new ShellFixture({ nodes: 3 });
  const trips = (port: number): readonly string[] => {
    const name = 'etcd_network_peer_round_trip_time_seconds';
    return probed
      .line(
        `curl -s http://127.0.0.1:${port}/metrics | grep '^${name}_\\(count\\|sum\\)' | sed 's/.* //'`,
      )
      .stdout.trimEnd()
      .split('\n');
  };
  probed.pass(65_000);
  // Two probers run after 4 s and then every 30 s. One-way latency is 2 to 8 ms.
  for (const port of [2379, 2479, 2579]) expect(trips(port)).toEqual(['0.06', '6', '0.06', '6']);
  probed.line('play isolate etcd-3');
  probed.pass(60_000);
  expect(trips(2579)).toEqual(['0.06', '6', '0.06', '6']);
});

it.each([
  ['3.4.23', '412'],
  ['3.5', '400'],
] as const)('a failed precondition in %s returns HTTP status %s', (profile, status) => {
  expect(
    new ShellFixture({ profile }).line(
      `curl -s -o /dev/null -w '%{http_code}' 127.0.0.1:2379/v3/auth/enable -d '{}'`,
    ).stdout,
  ).toBe(status);
});

it('a member with the v2 API has no /livez', () => {
  expect(new ShellFixture({ enableV2: true }).line('curl -s 127.0.0.1:2379/livez').stdout).toBe(
    '404 page not found\n',
  );
});

it('etcdctl lock runs a script or program given by path', () => {
  const lab = new ShellFixture();
  lab.line("cd /tmp; echo 'echo $1 $ETCD_LOCK_REV; exit 3' > job");
  expect(lab.line('etcdctl lock l ./job a')).toMatchObject({
    all: 'a 2\nError: exit status 3\n',
    code: 3,
  });
  expect(lab.line("etcdctl lock l -- /bin/sh -c 'echo b'").all).toBe('b\n');
  expect(lab.line('etcdctl lock l ./none').code).toBe(1);
});
