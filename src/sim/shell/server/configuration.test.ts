/**
 * Tests for typical flags, environment variables and configuration files. Expected messages come
 * from etcd 3.5.16.
 */

import { expect, it } from 'vitest';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const lab = new ShellFixture();
lab.line('play kill all');
const logOf = (line: string): string => lab.line(`play wipe all; ${line}`).stderr;
const withFlags = (flags: string): string => logOf(`timeout 0.1 etcd ${flags}`);
const withFile = (text: string): string =>
  logOf(`echo '${text}' > c.yml; timeout 0.1 etcd --config-file c.yml`);
const STARTED = 'starting etcd server';

it.each([
  ['pre-vote: no', '"pre-vote":false'],
  ['snapshot-count: 5\nsnapshot-count: 7', '"snapshot-count":7'],
  [
    'listen-client-urls: http://127.0.0.1:2479',
    '"advertise-client-urls":["http://localhost:2379"]',
  ],
  ['cipher-suites: [TLS_AES_128_GCM_SHA256]', STARTED],
  ['snapshot-count: "5"', 'configYAML.Config.snapshot-count of type uint64'],
  ['cors: [a]', 'array into Go struct field configYAML.configJSON.cors of type string'],
  [
    'peer-transport-security: {auto-tls: 1}',
    'securityConfig.configJSON.peer-transport-security.auto-tls of type bool',
  ],
  ['name: a\n\tb: c', 'line 2: found a tab character that violates indentation'],
  ['log-outputs: stderr', 'log-outputs of type []string"'],
  ['backend-batch-interval: 1s', 'of type time.Duration"'],
  ['auto-tls: true', '# etcd itself reads auto-tls only in client-transport-security'],
])('handles a configuration file containing %j', (text, said) => {
  expect(withFile(text)).toContain(said);
});

it.each([
  "--listen-metrics-urls ''",
  "--advertise-client-urls 'http://127.0.0.1:2379, http://localhost:2379'",
  '--initial-cluster default=http://localhost:2380,',
])('%s starts without a playground note', (flags) => {
  const log = withFlags(flags);
  expect(log).toContain(STARTED);
  expect(log).not.toContain('# ');
});

it.each([
  ['--log-level loud', 'unrecognized level: "loud"'],
  ['--logger capnslog', '--logger=capnslog is removed in v3.5'],
  ['--log-outputs default,stdout', 'multi logoutput'],
  ['--log-outputs no/log', 'open /home/you/no/log'],
  ['--enable-log-rotation', '--log-outputs requires a single file path'],
  ['--auth-token jwt', 'auth: invalid auth options'],
  ['--cipher-suites x', 'unexpected TLS cipher suite "x"'],
  ['--listen-metrics-urls http://127.0.0.1:2379', 'listen tcp 127.0.0.1:2379: bind'],
  ['--enable-v2 --v2-deprecation gone', '--enable-v2 and --v2-deprecation=gone'],
  ['--initial-advertise-peer-urls http://127.0.0.1:2480', '--initial-cluster has default='],
])('%s starts with a note that real etcd would fail', (flags, error) => {
  const log = withFlags(flags);
  expect(log).toContain(`# etcd itself would not start (${error}`);
  expect(log).toContain(STARTED);
});

it('starts with a note about a wrong type at compatibility level 2', () => {
  const earlier = new ShellFixture({ compatibilityLevel: 2 });
  const line = 'play kill all; play wipe all; cat > c.yml; timeout 0.1 etcd --config-file c.yml';
  const { stderr } = earlier.line(line, 'log-outputs: stderr\n');
  expect(stderr).toContain('log-outputs of type []string); this member does');
  expect(stderr).toContain(STARTED);
});

it('logs to every output and appends to an existing file', () => {
  expect(withFlags('--log-outputs stdout,kept > out') + withFile('log-outputs: [kept]')).toBe('');
  expect(lab.line(`grep -c '${STARTED}' out kept`).stdout).toBe('out:1\nkept:2\n');
});

it('logs environment variables, the data directory and listeners', () => {
  const log = logOf('timeout 0.1 etcd 2> first; ETCD_MAX_TXN_OPS=9 timeout 0.1 etcd');
  expect(log).toMatch(
    /^.*"ETCD_MAX_TXN_OPS","variable-value":"9".*\n.*single port.*\n.*Running: .*\n.*was empty.*\n.*been already/,
  );
  expect(log).toMatch(
    /stopped insecure grpc[^]*stopped serving peer traffic.*\n.*closed etcd server/,
  );
});

it("etcdctl warns about a misspelled variable and accepts etcdutl's restore flags", () => {
  const one = new ShellFixture();
  expect(one.line('ETCDCTL_API=3 ETCDCTL_ENDPOINT=x etcdctl snapshot save s').stderr).toMatch(
    /^.*"unrecognized environment variable","environment-variable":"ETCDCTL_ENDPOINT=x"\}\n$/,
  );
  expect(
    one.line(
      'etcdctl snapshot restore s --data-dir d --bump-revision 9 --mark-compacted --initial-memory-map-size 1024',
    ).code,
  ).toBe(0);
  expect(one.line('play kill all; timeout 0.1 etcd --data-dir d').stderr).toContain(
    'already initialized',
  );
});

it('logs the command line before rejecting it', () => {
  expect(withFlags('--heartbeat-interval 0')).toMatch(/"Running: ".*\n.*failed to verify flags/);
});

it('serves peers on the listen URL and sorts client URLs', () => {
  const flags =
    '--listen-peer-urls http://0.0.0.0:2480 --advertise-client-urls http://localhost:2379,http://127.0.0.1:2379';
  const { stdout, stderr } = lab.line(
    `play wipe all; timeout 2 etcd ${flags} & sleep 1.5; curl -s localhost:2480/members; wait`,
  );
  expect(stdout).toContain('"clientURLs":["http://127.0.0.1:2379","http://localhost:2379"]');
  expect(stderr).toContain('# http://localhost:2380 is advertised, but no');
});
