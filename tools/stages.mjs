/**
 * The stages of `npm test` in order. `steps` are npm scripts with their further arguments; a stage fails with its first
 * failing step.
 *
 * - `report`: how its tests are counted, one by one (`stage-reports.mjs`); without it, the stage counts as one.
 * - `needsEtcd`: tests of it use a real etcd and its clients, which Debian has.
 * - `nice`: its lower priority, if it only computes and needs no other stage. Stages of one priority run in their
 *   order, beside those of the others. Those without one spend much of their time waiting for a cluster.
 * - `envBesideBrowser`: its environment while the stage `browser` takes half of the processors.
 * - `missing`: says what it would need and this machine lacks; then it is skipped, and counts as nothing.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { ROOT } from './setup.mjs';
import { playwrightReport, vitestReport } from './stage-reports.mjs';

/** A stage of browser tests; `args` go to Playwright. */
function browserStage(name, args = []) {
  const file = `reports/${name}.json`;
  return {
    name,
    steps: [['e2e', ...args, '--reporter=list,json']],
    report: { file, read: playwrightReport },
    env: { PLAYWRIGHT_JSON_OUTPUT_NAME: join(ROOT, file) },
    needsBrowser: true,
    needsEtcd: true,
  };
}

/** A stage of tests in Node, named as their project in `vite.config.ts`. */
function vitestStage(name) {
  const file = `reports/${name}.json`;
  return {
    name,
    steps: [['unit', `--project=${name}`, '--reporter=default', '--reporter=json', `--outputFile.json=${file}`]],
    report: { file, read: vitestReport },
  };
}

const recorded = join(ROOT, '..', 'shared', 'conformance');

/** Two thirds of the share of another process: the unit tests end about when those of the browser do. */
const LOW = 2;
/** A ninth of it: short checks take the time in which a processor would be idle. */
const LOWEST = 10;

export const STAGES = [
  { name: 'build', steps: [['build'], ['size']] },
  { name: 'lint', steps: [['lint']], nice: LOWEST },
  { name: 'format', steps: [['format:check']], nice: LOWEST },
  // Each further checker works out the shared types again, and tsc is a Go program that collects garbage early.
  { name: 'types and layers', steps: [['typecheck', '--checkers', '1']], env: { GOGC: '400' }, nice: LOWEST },
  { name: 'dead code', steps: [['dead-code']], nice: LOWEST },
  { name: 'lock file', steps: [['lock', '--check']], nice: LOWEST },
  {
    name: 'conformance list',
    steps: [['conformance-list']],
    nice: LOWEST,
    missing: () => (existsSync(recorded) ? undefined : 'what real etcd answered is not recorded on this machine (../shared/conformance)'),
  },
  {
    ...vitestStage('unit'),
    nice: LOW,
    // Each worker loads and optimizes the engine for itself, which takes a minute.
    envBesideBrowser: { VITEST_MAX_WORKERS: String(Math.ceil(availableParallelism() / 2)) },
  },
  {
    name: 'package',
    steps: [['try-package']],
    missing: () => (spawnSync('git', ['--version']).status === 0 ? undefined : 'git is not installed'),
  },
  { ...vitestStage('sockets'), needsEtcd: true },
  browserStage('engines', ['--config', 'e2e/engines/playwright.config.ts']),
  browserStage('browser'),
];
