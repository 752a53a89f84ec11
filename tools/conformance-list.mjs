/**
 * Replays the recordings of real etcd and compares the failures with `tools/known-failures.txt`.
 * Every listed case must fail, and every other case must pass. The scripts of etcd-io/raft are
 * third-party data, and are skipped when absent.
 *
 * `npm run conformance-list -- --update` rewrites the list. It keeps existing reasons and gives
 * each new case the first line of the runner's report, so review the result before you commit it.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { listTree } from '#node/files/list-folder.ts';
import { ROOT } from './setup.mjs';

/**
 * Relative to the root, so that spaces or version numbers in the checkout's path cannot confuse the
 * runner.
 */
const DATA = join('testdata', 'etcd');
const BUNDLE = join(ROOT, 'node_modules', '.cache', 'conformance');
const LIST = join(ROOT, 'tools', 'known-failures.txt');
/** JIT compilation takes a large share of a short-lived process's time. */
const LESS_INLINING = '--max-inlined-bytecode-size-cumulative=150';

/**
 * Each suite has a name in the list, a runner and a folder. Only a suite with a `skipReason` may be
 * absent.
 */
const SUITES = [
  {
    name: 'raft',
    kind: 'raft',
    path: join('..', 'shared', 'conformance', 'raft'),
    skipReason: 'the third-party scripts of etcd-io/raft are not in ../shared/conformance/raft',
  },
  { name: 'etcd', kind: 'etcd', path: join(DATA, 'transcripts') },
  { name: 'gateway', kind: 'gateway', path: join(DATA, 'random') },
  { name: 'etcd-3.5', kind: 'etcd', path: join(DATA, '3.5.16', 'transcripts') },
  { name: 'gateway-3.5', kind: 'gateway', path: join(DATA, '3.5.16', 'random') },
  { name: 'upstream-3.5', kind: 'etcd', path: join(DATA, 'upstream-3.5.16') },
  { name: 'etcd-3.6', kind: 'etcd', path: join(DATA, '3.6.14', 'transcripts') },
  { name: 'gateway-3.6', kind: 'gateway', path: join(DATA, '3.6.14', 'random') },
  { name: 'etcd-3.7', kind: 'etcd', path: join(DATA, '3.7.1', 'transcripts') },
  { name: 'gateway-3.7', kind: 'gateway', path: join(DATA, '3.7.1', 'random') },
];

/** Returns the paths of a suite's cases. */
function casesOf({ kind, path }) {
  const folder = join(ROOT, path);
  const ending = kind === 'gateway' ? '.jsonl' : '.txt';
  const names = existsSync(folder) ? listTree(folder) : [];
  return names
    .filter((name) => name.endsWith(ending))
    .map((name) => join(path, name))
    .sort();
}

/** Plain `npm test` replays every fifth recording of etcd and the known failures. */
function pathsToRun(suite) {
  if (process.env['SAMPLE_TESTS'] !== '1' || suite.kind === 'raft') return [suite.path];
  return casesOf(suite).filter(
    (path, index) => index % 5 === 0 || known.has(`${suite.name} ${basename(path)}`),
  );
}

/**
 * Returns the known failures and their reasons. Each line is `SUITE FILE reason`, and `#` starts a
 * comment.
 */
function knownFailures() {
  const lines = existsSync(LIST) ? readFileSync(LIST, 'utf8').split('\n') : [];
  return new Map(
    lines
      .filter((line) => line.trim() !== '' && !line.startsWith('#'))
      .map((line) => {
        const [, name = line.trim(), reason = ''] = /^(\S+ \S+)\s*(.*)$/.exec(line.trim()) ?? [];
        return [name, reason];
      }),
  );
}

/** Rewrites the list with these failing cases. */
function writeList(failing) {
  const comments = readFileSync(LIST, 'utf8')
    .split('\n')
    .filter((line) => line.startsWith('#'));
  const lines = [...failing]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, reason]) => `${name}  ${reason}`.trimEnd());
  writeFileSync(LIST, `${[...comments, ...lines].join('\n')}\n`);
}

/**
 * Runs all suites of one kind in a single process, because each process must JIT-compile the engine
 * again. The runner prints `FAIL PATH` for each failing file and ends with `N passed, M failed`.
 */
function runSuites(kind, suites) {
  const args = [
    LESS_INLINING,
    join(BUNDLE, 'conformance.mjs'),
    kind,
    ...suites.flatMap(pathsToRun),
  ];
  const { stdout, stderr, status } = spawnSync(process.execPath, args, {
    cwd: ROOT,
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  });
  const last = stdout.trimEnd().split('\n').at(-1) ?? '';
  const counts = /^(\d+) passed, (\d+) failed$/.exec(last);
  if (counts === null)
    return {
      broken: `its last line is not a count (exit ${status}): ${last || stderr.trim().split('\n').at(-1)}`,
    };
  const failing = new Map();
  for (const [, path, about = ''] of stdout.matchAll(/^FAIL (\S+)[^\n]*\n?([^\n]*)/gm)) {
    const name = suites.find((suite) => path.startsWith(suite.path))?.name;
    failing.set(
      `${name} ${basename(path)}`,
      /^(FAIL |\d+ passed)/.test(about) ? '' : about.trim().slice(0, 120),
    );
  }
  if (failing.size !== Number(counts[2]))
    return { broken: `it reports ${counts[2]} failures but lists ${failing.size}` };
  return { passed: Number(counts[1]), failing };
}

execFileSync(process.execPath, ['tools/package/bundle-commands.mjs', BUNDLE, 'conformance'], {
  cwd: ROOT,
});
const known = knownFailures();
const failing = new Map();
let problems = 0;
const recorded = SUITES.filter((suite) => casesOf(suite).length > 0);
for (const suite of SUITES.filter((each) => !recorded.includes(each))) {
  if (suite.skipReason !== undefined && !existsSync(join(ROOT, suite.path))) {
    console.log(`skipped: ${suite.skipReason}`);
  } else {
    problems += 1;
    console.error(`${suite.name}: found no cases in ${suite.path}`);
  }
  for (const [name, reason] of known)
    if (name.startsWith(`${suite.name} `)) failing.set(name, reason);
}
for (const kind of new Set(recorded.map((suite) => suite.kind))) {
  const suites = recorded.filter((suite) => suite.kind === kind);
  const title = suites.map(({ name }) => name).join(', ');
  const result = runSuites(kind, suites);
  if (result.broken !== undefined) {
    problems += 1;
    console.error(`${title}: ${result.broken}`);
    continue;
  }
  for (const [name, about] of result.failing) failing.set(name, known.get(name) ?? about);
  const listed = [...result.failing.keys()].filter((name) => known.has(name)).length;
  console.log(
    `${title}: ${result.passed} passed, ${result.failing.size} failed, of which ${listed} on the list`,
  );
}

if (process.argv.includes('--update') && problems === 0) {
  writeList(failing);
} else {
  for (const name of failing.keys()) {
    if (known.has(name)) continue;
    problems += 1;
    console.error(`unexpected failure: ${name}`);
  }
  for (const name of known.keys()) {
    if (failing.has(name)) continue;
    problems += 1;
    console.error(`listed as a known failure but passes: ${name}`);
  }
}
process.exitCode = problems === 0 ? 0 : 1;
