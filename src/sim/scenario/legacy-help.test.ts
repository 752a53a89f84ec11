import { expect, it } from 'vitest';
import { runScenarioLines } from '#sim/testing/play-lines.ts';
import { etcdctlCompletions } from '#terminal/etcdctl-program.ts';

const V2 =
  "'' backup cluster-health mk mkdir rm rmdir get ls set setdir update updatedir watch exec-watch member user role auth 'user grant' 'role grant'";
const UTL = "'' backup defrag hashkv migrate snapshot 'snapshot restore' completion";

const helpLines = (profile: string, path: readonly string[]): readonly string[] => [
  `etcdctl ${path.join(' ')} --help`,
  ...(path.length < 2 ? etcdctlCompletions(profile, path).commands : []).flatMap((name) =>
    helpLines(profile, [...path, name]),
  ),
];

const printAllHelp = (profile: string) =>
  runScenarioLines(
    `play new --nodes 1 --seed 1 --profile ${profile}`,
    ...helpLines(profile, []),
    `for c in ${V2}; do ETCDCTL_API=2 etcdctl $c --help; done`,
    `for c in ${UTL}; do etcdutl $c --help; done`,
    String.raw`for c in get put del; do printf '\n%s a --bad\n\n\n' $c | etcdctl txn; done`,
    'etcdctl options; etcdctl get --bad; etcd --help > a 2> b; etcd --bad 2> c; etcdutl -h > d',
    'play exec direct -- etcd --version --bad',
    'play run 1ms',
  );

// The hashes come from commit 0741cf29. If one differs, legacy-help.json lacks a row.
it.each([
  ['3.4.23', 'ca24c481501891360bc50e2836abdd5ca9bcb9cedcd8edfbb58e7328f8fa1435'],
  ['3.5', '77c00b3633e544d5b2f62ceb511f871b5665afb9f4de8bca00b99ad0b984b078'],
  ['3.6', '9d3c95e9e0fdd046cdc60cc71306afbd87cbe083f994aee96721c13d7a34b53f'],
  ['3.7', '2842b0f5b94f6695ebcacce7708e2b9ad0c25c84d82c828eec9889b3dce3214d'],
])('keeps the released trace of the help of etcd %s', (profile, hash) => {
  const result = printAllHelp(profile);
  expect(result.failure).toBeUndefined();
  expect(result.hash).toBe(hash);
});

it('prints the current help, and passes a scenario that expects the original', () => {
  const { failure, printed } = runScenarioLines(
    'play new --nodes 1',
    'etcdctl put --help; etcd --help',
    'expect lease to hang the key on',
    'expect where clients find it',
    'etcdctl --help | grep -q "Turns it off" && etcd --help | grep -q "where the log goes"',
    'expect-exit 0',
  );
  expect(failure).toBeUndefined();
  expect(printed).toContain('attach the key to this lease');
  expect(printed).toContain('URLs that clients use to reach this member');
});

it.each([
  ['3.4.23', 'transport is closing'],
  ['3.5', 'error reading from server: EOF'],
])('words a broken connection as etcdctl %s does, and accepts the original', (profile, text) => {
  const { failure, printed } = runScenarioLines(
    `play new --nodes 1 --disk-latency 50ms --profile ${profile}`,
    'play until leader; play run 1s',
    'etcdctl put a 1 & etcdctl put b 1 2> error.txt & play run 10ms; play kill all; wait',
    'expect desc = transport is closing',
    'grep -q closing error.txt',
    'expect-exit 0',
  );
  expect(failure).toBeUndefined();
  expect(printed).toContain(`Error: rpc error: code = Unavailable desc = ${text}\n`);
});
