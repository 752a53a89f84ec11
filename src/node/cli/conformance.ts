/**
 * `npm run conformance -- [KIND] PATH…`: checks the engine against recorded data. Prints `FAIL
 * PATH` and a diff for each failing case, then `N passed, M failed`, and exits with 1 if any
 * failed. Without KIND, the kind and etcd version are detected from each file.
 */

import { existsSync, readFileSync } from 'node:fs';
import { runGatewayConformance } from '#node/conformance/etcd/gateway.ts';
import { runPorts } from '#node/conformance/etcd/ports.ts';
import { filesUnder, runEtcdConformance } from '#node/conformance/etcd/run.ts';
import { runRaftConformance, type ConformanceCount } from '#node/conformance/raft/run.ts';

type Runner = (
  paths: readonly string[],
  out: (line: string) => void,
) => ConformanceCount | Promise<ConformanceCount>;

/** Runners by kind of recording. */
const RUNNERS: Readonly<Record<string, Runner>> = {
  raft: runRaftConformance,
  etcd: runEtcdConformance,
  gateway: runGatewayConformance,
  ports: runPorts,
};

/**
 * Detects a file's kind: gateway requests by extension, an etcd session by its header lines, or
 * otherwise a Raft script.
 */
function kindOf(path: string): string {
  if (path.endsWith('.jsonl')) return 'gateway';
  return /^@(?:etcd|cluster) /m.test(readFileSync(path, 'utf8')) ? 'etcd' : 'raft';
}

/** Runs each file with the runner for its detected kind. */
const runAny: Runner = async (paths, out) => {
  const files = paths.flatMap((path) => [
    ...filesUnder(path, '.jsonl'),
    ...filesUnder(path, '.txt'),
  ]);
  let count: ConformanceCount = { passed: 0, failed: 0 };
  for (const file of new Set(files)) {
    const { passed, failed } = (await RUNNERS[kindOf(file)]?.([file], out)) ?? {
      passed: 0,
      failed: 1,
    };
    count = { passed: count.passed + passed, failed: count.failed + failed };
  }
  return count;
};

async function main(args: readonly string[]): Promise<number> {
  const [kind = ''] = args;
  const named = Object.hasOwn(RUNNERS, kind) ? RUNNERS[kind] : undefined;
  const run = named ?? runAny;
  const paths = named === undefined ? args : args.slice(1);
  if (paths.length === 0) {
    console.error(`usage: conformance [${Object.keys(RUNNERS).join('|')}] PATH…`);
    return 1;
  }
  const missing = paths.filter((path) => !existsSync(path));
  if (missing.length > 0) {
    console.error(`conformance: no such file or folder: ${missing.join(', ')}`);
    return 1;
  }
  const { passed, failed } = await run(paths, (line) => console.log(line));
  console.log(`${passed} passed, ${failed} failed`);
  if (passed + failed === 0) console.error('conformance: these paths contain no cases');
  return failed === 0 && passed > 0 ? 0 : 1;
}

process.exitCode = await main(process.argv.slice(2));
