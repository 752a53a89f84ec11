/**
 * `npm run mutation -- PATH…`: runs mutation testing (StrykerJS) on files or folders under src,
 * using the tests of each one's layer.
 *
 * Results are cached in reports/ for each set of paths, so only changes are retested. A path is
 * required because the whole engine takes hours. Exits with 1 if the tests fail without mutations.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { moduleOf } from '../modules.mjs';
import { ROOT } from '../setup.mjs';

/** Maximum report name length. File systems allow 255 bytes including the extension. */
const NAME_MAX = 120;

const USAGE =
  'usage: npm run mutation -- PATH…, such as src/etcd/raft/membership/quorum.ts or src/etcd/raft';

/** Returns the layer folder for a path under src, or undefined if the path does not exist. */
function layerOf(path) {
  const layer =
    path.startsWith('src/') && existsSync(join(ROOT, path))
      ? (moduleOf(path.slice(4)) ?? path.slice(4))
      : undefined;
  return layer && `src/${layer}`;
}

/** Additional test folders for each layer. The Raft conformance scripts also test the Raft core. */
const MORE_TESTS = { 'src/etcd/raft': ['src/node/conformance/raft'] };

/** Returns the patterns for Stryker to mutate, excluding tests and test helpers. */
function patternsOf(path) {
  if (!statSync(join(ROOT, path)).isDirectory()) return [path];
  return [`${path}/**/*.ts`, `!${path}/**/*.test.ts`, `!${path}/**/testing/**`];
}

/**
 * Builds a report name from the paths. Names that are too long are truncated and suffixed with a
 * hash.
 */
function reportName(paths) {
  const name = paths.join('+').replaceAll(/[^A-Za-z0-9+]+/g, '-');
  if (name.length <= NAME_MAX) return name;
  return `${name.slice(0, NAME_MAX)}-${createHash('sha256').update(name).digest('hex').slice(0, 8)}`;
}

function main(args) {
  const paths = args.map((arg) => posix.normalize(arg.replaceAll(sep, '/')).replace(/\/$/, ''));
  const wrong = paths.find((path) => layerOf(path) === undefined);
  if (paths.length === 0 || wrong !== undefined) {
    console.error(wrong === undefined ? USAGE : `nothing to change at ${wrong}\n${USAGE}`);
    return 2;
  }
  const name = reportName(paths);
  const env = {
    ...process.env,
    MUTATION_TESTS: [
      ...new Set(paths.map(layerOf).flatMap((layer) => [layer, ...(MORE_TESTS[layer] ?? [])])),
    ].join(','),
    MUTATION_REPORT: `reports/mutation/${name}`,
    NO_UPDATE_NOTIFIER: '1',
  };
  const stryker = join(ROOT, 'node_modules', '@stryker-mutator', 'core', 'bin', 'stryker.js');
  const { status } = spawnSync(
    process.execPath,
    [
      stryker,
      'run',
      'tools/testing/stryker.config.mjs',
      '--mutate',
      paths.flatMap(patternsOf).join(','),
    ],
    {
      cwd: ROOT,
      env,
      stdio: 'inherit',
    },
  );
  return status ?? 1;
}

process.exitCode = main(process.argv.slice(2));
