/** `etcd-playground check-raft`: tests a student's implementation of Raft. */

import { extname } from 'node:path';

import { printable } from '#analysis/findings/report/lines.ts';
import { elementAt } from '#base/assert.ts';
import {
  HELP,
  OPTIONS,
  readArguments,
  type CheckArguments,
} from '#node/cli/check-raft/arguments.ts';
import { checkOne } from '#node/cli/check-raft/check-one.ts';
import { classroomOutput, gradescopeResults } from '#node/cli/check-raft/grades/autograders.ts';
import { gradesCsv } from '#node/cli/check-raft/grades/csv.ts';
import { OutputFiles } from '#node/cli/check-raft/grades/output-files.ts';
import { SandboxThread } from '#node/cli/check-raft/sandbox-thread.ts';
import {
  commandInEach,
  isFolder,
  isUnrelated,
  NOT_A_SCRIPT,
  readOnlySolution,
  readSolutions,
  type OnSkip,
  type Solution,
} from '#node/cli/check-raft/solution-files.ts';
import { classSummary, fullReport, shortReport } from '#node/cli/check-raft/text-output.ts';
import type { Verdict } from '#node/cli/check-raft/verdict.ts';
import { DASHES_HINT } from '#node/cli/dashes-hint.ts';
import { exitOnSignals } from '#node/cli/exit-on-signals.ts';
import { defineSubcommand } from '#node/cli/subcommand.ts';
import { formatFailureFile } from '#protocol/build-raft/failure-file.ts';

const EXIT_CODES = { passed: 0, failed: 1, error: 2 } as const;

const printJson = (value: object): void => console.log(JSON.stringify(value, undefined, 2));

function solutionsOf(
  { paths, command, each, isBatch, options }: CheckArguments,
  onSkip: OnSkip,
): Solution[] {
  if (each !== undefined) return commandInEach(each, command, onSkip);
  if (command.length > 0) return [{ command }];
  if (!isBatch) return paths.map(readOnlySolution);
  const found = readSolutions(paths, onSkip);
  if (options.keepGoing === true || found.every(isUnrelated)) return found;
  // Outside grading, a report beside a passing solution must not change the exit code.
  for (const { file = '' } of found.filter(isUnrelated)) onSkip(file, NOT_A_SCRIPT);
  return found.filter((solution) => !isUnrelated(solution));
}

async function checkAll(args: CheckArguments, files: OutputFiles): Promise<Verdict[]> {
  const { isBatch, isJson, saveFailure, labels } = args;
  const results: Verdict[] = [];
  const skipped: string[] = [];
  const onSkip: OnSkip = (file, reason) =>
    skipped.push(`${printable(file)}: skipped, because ${reason}`);
  const sandbox = new SandboxThread();
  try {
    for (const solution of solutionsOf(args, onSkip)) {
      const { file = '', submission = file } = solution;
      const checked = await checkOne(solution, sandbox, args);
      let { verdict } = checked;
      if (checked.saved !== undefined && saveFailure !== undefined) {
        const failureFile = isBatch ? files.failurePath(saveFailure, submission) : saveFailure;
        if (files.write(failureFile, formatFailureFile(checked.saved)))
          verdict = { ...verdict, failureFile };
      }
      results.push(verdict);
      if (isBatch && !isJson) console.log(`${shortReport(file, verdict, labels)}\n`);
    }
  } finally {
    sandbox.close();
  }
  // Before the results, these would scroll away.
  for (const line of skipped) console.error(line);
  return results;
}

function reportOne(verdict: Verdict, args: CheckArguments, files: OutputFiles): void {
  const { isJson, gradescope, githubOutput, labels } = args;
  if (gradescope !== undefined) files.write(gradescope, gradescopeResults(verdict, labels));
  if (githubOutput !== undefined) files.write(githubOutput, classroomOutput(verdict, labels), 'a');
  if (isJson) printJson(verdict);
  else if (verdict.status !== 'error') console.log(fullReport(verdict, labels));
  else {
    const name = printable(verdict.file ?? 'etcd-playground');
    console.error(`${name}: ${fullReport(verdict, labels)}`);
  }
}

async function run(args: CheckArguments): Promise<number> {
  const { csv, options, labels } = args;
  if (args.command.length > 0) exitOnSignals();
  const files = new OutputFiles();
  const results = await checkAll(args, files);
  const statuses = new Set(results.map((verdict) => verdict.status));
  const status = (['error', 'failed'] as const).find((one) => statuses.has(one)) ?? 'passed';
  if (csv !== undefined) files.write(csv, gradesCsv(results, options, labels));
  if (!args.isBatch) reportOne(elementAt(results, 0), args, files);
  else if (args.isJson) printJson({ status, results });
  else console.log(classSummary(results, labels));
  const [first] = args.paths;
  // Without its `--`, a command such as `python3 raft.py` or `./raft` arrives as files.
  const mayBeCommand =
    first !== undefined && !isFolder(first) && /^(?:\.exe)?$/.test(extname(first));
  if (status === 'error' && mayBeCommand) console.error(DASHES_HINT);
  return EXIT_CODES[files.hasFailed ? 'error' : status];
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
