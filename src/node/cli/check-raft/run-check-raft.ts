/** `etcd-playground check-raft`: tests a student's implementation of Raft. */

import { setImmediate as nextTurn } from 'node:timers/promises';

import { checkSolution } from '#analysis/build-raft/check.ts';
import { printable } from '#analysis/findings/report/lines.ts';
import {
  HELP,
  OPTIONS,
  readArguments,
  type CheckArguments,
} from '#node/cli/check-raft/arguments.ts';
import { ExternalProgram } from '#node/cli/check-raft/external-program.ts';
import { SandboxThread } from '#node/cli/check-raft/sandbox-thread.ts';
import { isFolder, readSolutions, type SolutionFile } from '#node/cli/check-raft/solution-files.ts';
import { fullReport, progressLine, shortReport } from '#node/cli/check-raft/text-output.ts';
import {
  checkedVerdict,
  errorVerdict,
  type Setting,
  type Subject,
  type Verdict,
} from '#node/cli/check-raft/verdict.ts';
import { exitOnSignals } from '#node/cli/exit-on-signals.ts';
import { defineSubcommand, invocationOf } from '#node/cli/subcommand.ts';
import type { Program } from '#protocol/build-raft/handler.ts';
import { LIMIT_DETAILS } from '#protocol/build-raft/limits.ts';
import type { CheckResult } from '#protocol/build-raft/verdict.ts';

const EXIT_CODES = { passed: 0, failed: 1, error: 2 } as const;
const CLEAR_LINE = '\r\u001b[K';

const printJson = (value: object): void => console.log(JSON.stringify(value, undefined, 2));

function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(CLEAR_LINE + text);
}

function settingOf(subject: Subject, { labels, options }: CheckArguments): Setting {
  const invocation = invocationOf('check-raft');
  return { subject, labels, baseSeed: options.baseSeed, invocation };
}

async function check(program: Program, args: CheckArguments): Promise<CheckResult> {
  const steps = checkSolution(program, args.options);
  try {
    for (let step = steps.next(); ; step = steps.next()) {
      if (step.done === true) return step.value;
      showProgress(progressLine(step.value, args.labels));
      // Signals are handled only between turns of the event loop.
      await nextTurn();
    }
  } finally {
    showProgress('');
  }
}

async function checkFile(
  sandbox: SandboxThread,
  solution: SolutionFile,
  args: CheckArguments,
): Promise<Verdict> {
  const setting = settingOf({ file: solution.file }, args);
  if ('error' in solution) return errorVerdict({ detail: solution.error }, setting);
  // One submission must not end the grading of the others, or be failed for a bug of ours.
  const internalError = (error: unknown): Verdict => {
    console.error(error);
    const [summary] = String(error).split('\n');
    return errorVerdict({ detail: `internal error in the checker: ${summary}` }, setting);
  };
  try {
    const outcome = await sandbox.check(solution.source, args.options, (progress) =>
      showProgress(progressLine(progress, setting.labels)),
    );
    if (outcome.type === 'checked')
      return checkedVerdict(outcome.result, outcome.changedVariables, setting);
    if (outcome.type === 'load-error') return errorVerdict(outcome.error, setting);
    if (outcome.reason === 'died') return internalError(outcome.detail);
    return errorVerdict({ detail: LIMIT_DETAILS.deadline }, setting);
  } catch (error) {
    return internalError(error);
  } finally {
    showProgress('');
  }
}

async function checkCommand(args: CheckArguments): Promise<Verdict> {
  const setting = settingOf({ command: args.command }, args);
  exitOnSignals();
  const { program, error } = await ExternalProgram.load(args.command);
  let verdict: Verdict;
  try {
    verdict =
      error === undefined
        ? checkedVerdict(await check(program, args), [], setting)
        : errorVerdict(error, setting);
  } finally {
    program.dispose();
  }
  return verdict.status === 'passed' ? verdict : { ...verdict, stderr: program.stderr };
}

function reportOne(verdict: Verdict, { isJson, labels }: CheckArguments): number {
  if (isJson) printJson(verdict);
  else if (verdict.status !== 'error') console.log(fullReport(verdict, labels));
  else {
    const name = 'file' in verdict ? printable(verdict.file) : 'etcd-playground';
    console.error(`${name}: ${fullReport(verdict, labels)}`);
  }
  return EXIT_CODES[verdict.status];
}

async function grade(
  sandbox: SandboxThread,
  solutions: readonly SolutionFile[],
  args: CheckArguments,
): Promise<number> {
  const { labels } = args;
  const results: Verdict[] = [];
  for (const solution of solutions) {
    const verdict = await checkFile(sandbox, solution, args);
    results.push(verdict);
    if (!args.isJson) console.log(`${shortReport(solution.file, verdict, labels)}\n`);
  }
  const count = (status: Verdict['status']): number =>
    results.filter((verdict) => verdict.status === status).length;
  const status = (['error', 'failed'] as const).find((one) => count(one) > 0) ?? 'passed';
  if (args.isJson) printJson({ status, results });
  else console.log(labels.summary(count('passed'), results.length));
  return EXIT_CODES[status];
}

async function run(args: CheckArguments): Promise<number> {
  const solutions = readSolutions(args.paths);
  const [first] = solutions;
  if (first === undefined) return reportOne(await checkCommand(args), args);
  const sandbox = new SandboxThread();
  try {
    if (args.paths.length > 1 || args.paths.some(isFolder))
      return await grade(sandbox, solutions, args);
    return reportOne(await checkFile(sandbox, first, args), args);
  } finally {
    sandbox.close();
  }
}

export const runCheckRaft = defineSubcommand({
  name: 'check-raft',
  options: OPTIONS,
  help: HELP,
  run: async (parsed) => run(await readArguments(parsed)),
  onUsageError(error, args) {
    if (args.includes('--json')) printJson({ status: 'error', error });
  },
});
