/**
 * Checks that the real etcdctl and curl print the same output against the simulator's client ports
 * as they did against real etcd.
 */

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';

import { runPorts } from '#node/conformance/etcd/ports.ts';
import { filesUnder } from '#node/conformance/etcd/run.ts';
import { ETCDCTL_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { skipIfMissing, type Prerequisite } from '#base/testing/skip.ts';

const CURL: Prerequisite = {
  isMissing: spawnSync('curl', ['--version']).status !== 0,
  skipReason: 'curl is not installed',
};

const own = (...names: readonly string[]): readonly string[] =>
  names.map((name) => `testdata/transcripts/${name}.txt`);
const RECORDINGS = join('testdata', 'etcd');
const recorded = (folder: string): readonly string[] =>
  nonEmpty(filesUnder(join(RECORDINGS, folder), '.txt'), `sessions in ${folder}`);

const SESSIONS: Readonly<Record<string, readonly string[]>> = {
  '3.4.23': [
    ...own('txn-cmp', 'lock-1', 'watch-i', 'curl-gw', 'curl-v2'),
    ...recorded('transcripts'),
  ],
  '3.5.16': [...own('3.5/txn-compare', '3.5/gw-txn'), ...recorded('3.5.16/transcripts')],
};

/**
 * Estimates the seconds that a session spends waiting for client timeouts and background etcdctl
 * processes.
 */
function waitOf(file: string): number {
  const text = readFileSync(file, 'utf8');
  return (
    5 * (text.match(/^2 .*deadline exceeded|^= 28$/gm)?.length ?? 0) +
    (text.match(/^&\S+ etcdctl/gm)?.length ?? 0)
  );
}

// Sessions run concurrently, so start the slowest first.
const CASES = ETCDCTL_RELEASES.flatMap((release) =>
  (SESSIONS[release.version] ?? []).map((file) => ({ release, file, wait: waitOf(file) })),
).toSorted((a, b) => b.wait - a.wait);

describe.concurrent('recorded sessions over real client ports', () => {
  it('covers every 3.4 and 3.5 session in testdata', () => {
    expect(CASES.filter(({ file }) => file.startsWith(RECORDINGS)).length).toBeGreaterThanOrEqual(
      110,
    );
  });

  for (const { release, file } of CASES)
    it(`${release.title}: ${basename(file)}`, async (context) => {
      skipIfMissing(context, release, CURL);
      const lines: string[] = [];
      const count = await runPorts([file], (line) => lines.push(line));
      expect(count, lines.join('\n')).toEqual({ passed: 1, failed: 0 });
    });
});
