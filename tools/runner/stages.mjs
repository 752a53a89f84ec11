/** The stages of `npm test`, and the tiers that run them. */
import { join } from 'node:path';
import { ROOT } from '../setup.mjs';
import { playwrightReport, vitestReport } from './reports.mjs';

/**
 * @typedef {object} Stage
 * @property {string} name
 * @property {string[]} tiers any of `quick`, `default` and `all`, whose stages `--ci` runs too
 * @property {string[][]} steps npm scripts with their arguments; the stage stops at the first that
 *   fails
 * @property {Record<string, string>} [env]
 * @property {{ file: string, read: (json: any) => import('./reports.mjs').Count }} [report] if it
 *   has tests to count
 * @property {string[]} [needs] programs that it uses; see `tools/install/extras.mjs`
 * @property {number} [priority] Stages with the same priority run in order, in parallel with those
 *   of other priorities. Stages that mostly wait for a cluster keep the normal priority, so that
 *   they are not starved.
 */

const EVERY_TIER = ['quick', 'default', 'all'];
const DEFAULT_AND_ALL = ['default', 'all'];

/** Priorities for Node's `os.setPriority`. The unit tests can use any core that becomes idle. */
const NORMAL = 0;
/** Any lower, and the short checks would still be running on one core after everything else. */
const LOW = 3;

/** The browser tests that plain `npm test` runs, unless they are tagged `@full`. */
export const MAIN_BROWSER_TESTS = ['e2e/visual/', 'e2e/cluster-view/journeys.test.ts'];

/** tsc and the type-aware linter are Go programs, and collect garbage too eagerly. */
const LAZY_GO_GC = { GOGC: '400', GOMEMLIMIT: '4GiB' };

const reportFile = (name) => join(ROOT, 'reports', `${name.replaceAll(' ', '-')}.json`);

/**
 * @param {string} name
 * @param {string[]} args for Playwright
 * @param {{ env?: Stage['env'], reporters?: string[] }} [options]
 */
function playwrightStage(name, args, { env, reporters = [] } = {}) {
  const file = reportFile(name);
  return {
    name,
    steps: [['e2e', ...args, `--reporter=${['list', 'json', ...reporters].join()}`]],
    report: { file, read: playwrightReport },
    env: { ...env, PLAYWRIGHT_JSON_OUTPUT_NAME: file },
  };
}

/** @param {string} name @param {string} project one in `tools/testing/vitest-config.ts` */
function vitestStage(name, project) {
  const file = reportFile(name);
  return {
    name,
    steps: [
      [
        'unit',
        `--project=${project}`,
        '--reporter=default',
        '--reporter=./tools/runner/vitest-reporter.mjs',
        `--outputFile=${file}`,
      ],
    ],
    report: { file, read: vitestReport },
  };
}

/** @type {Stage[]} */
export const STAGES = [
  // Regenerating the catalogs would hide outdated ones from the unit tests.
  {
    name: 'build',
    tiers: DEFAULT_AND_ALL,
    steps: [['build'], ['size']],
    env: { KEEP_CATALOGS: '1' },
  },
  { name: 'lint', tiers: EVERY_TIER, steps: [['lint']], env: LAZY_GO_GC, priority: LOW },
  { name: 'format', tiers: DEFAULT_AND_ALL, steps: [['format:check']], priority: LOW },
  // Each additional checker would recompute the shared types.
  {
    name: 'types and layers',
    tiers: EVERY_TIER,
    steps: [['typecheck', '--checkers', '1']],
    env: LAZY_GO_GC,
    priority: LOW,
  },
  {
    name: 'dead code',
    tiers: DEFAULT_AND_ALL,
    steps: [['dead-code']],
    // Otherwise, knip would reserve 6 GiB, which can fail on Windows.
    env: { KNIP_DISABLE_RAW_TRANSFER: '1' },
    priority: LOW,
  },
  { name: 'lock file', tiers: DEFAULT_AND_ALL, steps: [['lock', '--check']], priority: LOW },
  {
    name: 'conformance list',
    tiers: DEFAULT_AND_ALL,
    steps: [['conformance-list']],
    priority: LOW,
  },
  { ...vitestStage('fast unit', 'unit'), tiers: ['quick'], env: { SKIP_SLOW_TESTS: '1' } },
  { ...vitestStage('unit', 'unit'), tiers: DEFAULT_AND_ALL, priority: NORMAL },
  { name: 'package', tiers: ['all'], steps: [['try-package', '--no-git']] },
  {
    ...vitestStage('sockets', 'sockets'),
    tiers: ['all'],
    needs: ['etcd', 'clients', 'kubernetes', 'languages'],
  },
  {
    ...playwrightStage('engines', ['--config', 'e2e/engines/playwright.config.ts']),
    tiers: ['all'],
    needs: ['chromium', 'firefox', 'webkit'],
  },
  {
    ...playwrightStage(
      'main browser',
      [...MAIN_BROWSER_TESTS, '--grep-invert=@full', '--workers=50%'],
      { env: { E2E_SITE_ONLY: '1' } },
    ),
    tiers: ['default'],
    needs: ['chromium'],
  },
  {
    ...playwrightStage('browser', [], { reporters: ['./tools/runner/browser-sample.ts'] }),
    tiers: ['all'],
    needs: ['chromium', 'etcd', 'clients', 'ffmpeg'],
  },
];
