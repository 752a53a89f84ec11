/** Runs one stage of `npm test`, and saves its output in `reports`. */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { cleanUp } from '../../src/node/files/busy-files.mjs';
import { ROOT } from '../setup.mjs';
import { scriptReport } from './reports.mjs';
import { runScript } from './run-script.mjs';

/**
 * `unexplainedLog` is the output of a stage that failed without naming a test.
 * @typedef {import('./reports.mjs').Count & {
 *   seconds: number, logFile: string, unexplainedLog?: string
 * }} StageResult
 */

const NOTHING = { passed: 0, failures: [], skips: [], notices: [] };

/** @param {import('./stages.mjs').Stage['report']} report */
const writtenAt = (report) => report && statSync(report.file, { throwIfNoEntry: false })?.mtimeMs;

/**
 * Counts the results of a stage. It always has a failure if its script failed, left no report or
 * ran no test.
 * @param {Pick<import('./stages.mjs').Stage, 'name' | 'report'>} stage
 * @param {string | undefined} problem
 * @param {string} log
 * @returns {Omit<StageResult, 'seconds' | 'logFile'>}
 */
export function countResults({ name, report }, problem, log) {
  let count = NOTHING;
  if (report === undefined && problem === undefined) count = scriptReport(log);
  if (report !== undefined && existsSync(report.file))
    count = report.read(JSON.parse(readFileSync(report.file, 'utf8')));
  if (count.failures.length > 0 || (problem === undefined && count.passed + count.skips.length > 0))
    return count;
  return {
    ...count,
    failures: [{ name, message: problem ?? 'It ran no tests.' }],
    unexplainedLog: log,
  };
}

/**
 * @param {import('./stages.mjs').Stage} stage
 * @param {{ prepare: () => Promise<object>, onOutput: (text: string) => void }} options `prepare`
 * waits for the programs that the stage needs, and resolves to additional environment variables
 * @returns {Promise<StageResult>}
 */
export async function runStage(stage, { prepare, onOutput }) {
  const logFile = join('reports', `${stage.name.replaceAll(' ', '-')}.log`);
  const logPath = join(ROOT, logFile);
  mkdirSync(join(ROOT, 'reports'), { recursive: true });
  writeFileSync(logPath, '');
  if (stage.report !== undefined) await cleanUp(stage.report.file);
  const oldReport = writtenAt(stage.report);
  const record = (text) => {
    appendFileSync(logPath, text);
    onOutput(text);
  };

  let started = Date.now();
  let problem;
  try {
    const env = { ...stage.env, ...(await prepare()) };
    started = Date.now();
    for (const step of stage.steps)
      problem ??= await runScript(step, { env, priority: stage.priority, onOutput: record });
  } catch (error) {
    problem = error instanceof Error ? error.message : String(error);
  }
  if (oldReport !== undefined && writtenAt(stage.report) === oldReport)
    problem ??= 'Its report is from an earlier run.';
  return {
    ...countResults(stage, problem, readFileSync(logPath, 'utf8')),
    seconds: (Date.now() - started) / 1000,
    logFile,
  };
}
