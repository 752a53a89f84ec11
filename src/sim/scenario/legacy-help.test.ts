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
    'etcdctl options; etcdctl get --bad; etcdutl -h',
    "play exec nested -- sh -c 'etcd --help; etcdctl --help > a'",
    'play exec direct -- etcd --version --bad',
    'play run 1ms',
  );

// The hashes come from commit 920bd8bb. If one differs, legacy-help.json lacks a row.
it.each([
  ['3.4.23', '388a1ad8d33a84e313e7d146e3ef1e3cdb516b61ec7e52cda931c17823516d7a'],
  ['3.5', 'e199e1edcc48cff50086ddf4c6cf8543acf6efbcc3158b84eb7a46d90bab6278'],
  ['3.6', '71d79840df681f2fd81ad1de79c6f5f94706bf169e6a3b195b39e749dedcc9d7'],
  ['3.7', '4e946274eac6bd993e4ea221a3a813a4f48d709591590008f65f06bbbbc77f57'],
])('keeps the released trace of the help of etcd %s', (profile, hash) => {
  const result = printAllHelp(profile);
  expect(result.failure).toBeUndefined();
  expect(result.hash).toBe(hash);
});

it('prints the current help, also into pipes', () => {
  const { failure, printed } = runScenarioLines(
    'play new --nodes 1',
    'etcdctl put --help | cat; etcd --help 2>&1 | cat',
  );
  expect(failure).toBeUndefined();
  expect(printed).toContain('attach the key to this lease');
  expect(printed).toContain('URLs that clients use to reach this member');
});

it.each([
  ['3.4.23', 'transport is closing'],
  ['3.5', 'error reading from server: EOF'],
])('words a broken connection as etcdctl %s does', (profile, text) => {
  const { failure, printed } = runScenarioLines(
    `play new --nodes 1 --disk-latency 50ms --profile ${profile}`,
    'play until leader; play run 1s',
    'etcdctl put a 1 & etcdctl put b 1 2> error.txt & play run 10ms; play kill all; wait',
    `grep -q '${text}' error.txt`,
    'expect-exit 0',
  );
  expect(failure).toBeUndefined();
  expect(printed).toContain(`Error: rpc error: code = Unavailable desc = ${text}\n`);
});
