import { TESTS } from '#analysis/build-raft/suite/tests.ts';
import { checkOutputPath } from '#node/cli/check-raft/grades/output-files.ts';
import { loadLabels, type Labels } from '#node/cli/check-raft/labels.ts';
import { isFolder } from '#node/cli/check-raft/solution-files.ts';
import { LANGUAGE_CHOICES, LANGUAGE_OPTION, readLanguage } from '#node/cli/language-option.ts';
import { DEFAULT_BASE_SEED, type CheckOptions } from '#protocol/build-raft/verdict.ts';
import { UsageError, type ParsedArguments } from '#node/cli/subcommand.ts';

const GRADING_SECONDS = 900;

export const HELP = `Usage: etcd-playground check-raft FILE… [options]
       etcd-playground check-raft [options] -- COMMAND…

Tests your own implementation of Raft, and shows a short run in which it breaks a rule.

FILE is a TypeScript or JavaScript module, which runs in a sandbox. Name several files or a folder
to grade them all. COMMAND is a program in any language that speaks the JSON lines protocol. It
runs with your permissions, outside the sandbox.

  --step N             check steps 1 to N, up to 7 (default 5)
  --manual-disk        save nothing unless the solution calls ctx.persist or ctx.persistLater
  --seeds N            run each test with N seeds; fewer than its default skips some scenarios
  --seed N             the base seed, from which the seeds of all runs are derived (default ${DEFAULT_BASE_SEED})
  --test ID            first run this test with the base seed, to repeat a failure
  --save-failure PATH  save the failure in a .json file that the page can replay; with several
                       solutions, PATH is a folder
  --json               print the result as one JSON object
  --lang ID            the language of the explanations: ${LANGUAGE_CHOICES}
  --help               show this help

Grading:
  --each FOLDER        run COMMAND once in every subfolder
  --timeout SECONDS    the time for each solution, or 0 for no limit (default ${GRADING_SECONDS} with several
                       solutions or --keep-going, and otherwise 0)
  --keep-going         run every test, and give a score; the next three options imply it
  --csv FILE           write the scores to a .csv file
  --gradescope FILE    write one submission's results.json for Gradescope
  --classroom          set the output "result" of a GitHub Actions step, for GitHub Classroom

The exit code is 0 if nothing was found, 1 if a failure was found, and 2 if a solution cannot be
loaded or measured or runs out of time, a file cannot be written, or the arguments are wrong.`;

export const OPTIONS = {
  step: { type: 'string', default: '5' },
  seeds: { type: 'string' },
  seed: { type: 'string', default: `${DEFAULT_BASE_SEED}` },
  test: { type: 'string' },
  json: { type: 'boolean', default: false },
  'manual-disk': { type: 'boolean', default: false },
  'save-failure': { type: 'string' },
  'keep-going': { type: 'boolean', default: false },
  each: { type: 'string' },
  timeout: { type: 'string' },
  csv: { type: 'string' },
  gradescope: { type: 'string' },
  classroom: { type: 'boolean', default: false },
  lang: LANGUAGE_OPTION,
} as const;

const STEPS = [1, 2, 3, 4, 5, 6, 7] as const;

export interface CheckArguments {
  readonly paths: readonly string[];
  /** Empty unless the solution is an external program. */
  readonly command: readonly string[];
  readonly options: CheckOptions;
  readonly each: string | undefined;
  /** Whether the output is a list of results. */
  readonly isBatch: boolean;
  /** 0 for no limit. */
  readonly timeoutSeconds: number;
  readonly saveFailure: string | undefined;
  readonly csv: string | undefined;
  readonly gradescope: string | undefined;
  readonly githubOutput: string | undefined;
  readonly isJson: boolean;
  readonly labels: Labels;
}

function reject(message: string): never {
  throw new UsageError(message);
}

function integer(flag: string, text: string, min: number): number {
  const value = Number(text);
  return /^\d+$/.test(text) && Number.isSafeInteger(value) && value >= min
    ? value
    : reject(`--${flag} must be a whole number from ${min} to 2^53 - 1, not "${text}"`);
}

export async function readArguments(
  parsed: ParsedArguments<typeof OPTIONS>,
): Promise<CheckArguments> {
  const { values, positionals, trailing: command } = parsed;
  const paths = positionals.slice(0, positionals.length - command.length);
  const { test, each, csv, gradescope, classroom, timeout, 'save-failure': saveFailure } = values;
  const step =
    STEPS.find((one) => String(one) === values.step) ??
    reject(`--step must be a whole number from 1 to 7, not "${values.step}"`);
  const seeds = values.seeds === undefined ? undefined : integer('seeds', values.seeds, 1);
  const baseSeed = integer('seed', values.seed, 0);
  const tests = TESTS.filter((one) => one.step <= step).map(({ id }) => id);
  if (test !== undefined && !tests.includes(test))
    reject(`there is no test "${test}" up to step ${step}. Choose from: ${tests.join(', ')}`);
  const labels = await loadLabels(readLanguage(values.lang));
  if (each !== undefined && command.length === 0)
    reject(
      "--each needs a command after -- (in PowerShell, '--'). For .ts and .js files, name the folder without --each",
    );
  if (paths.length === 0 && command.length === 0)
    reject('name a file or a folder, or give a command after --');
  if (paths.length > 0 && command.length > 0) reject('name either files or a command, not both');

  const isAutograded = gradescope !== undefined || classroom;
  const isSeveral = each !== undefined || paths.length > 1;
  if (isAutograded && isSeveral) reject('--gradescope and --classroom grade only one submission');
  const isBatch = isSeveral || (!isAutograded && paths.some(isFolder));
  const githubOutput = classroom
    ? (process.env['GITHUB_OUTPUT'] ??
      reject('--classroom needs the variable GITHUB_OUTPUT, which GitHub Actions sets'))
    : undefined;
  checkOutputPath('csv', csv, '.csv');
  checkOutputPath('gradescope', gradescope, '.json');
  checkOutputPath('save-failure', saveFailure, isBatch ? undefined : '.json');

  const keepGoing = values['keep-going'] || isAutograded || csv !== undefined;
  const defaultSeconds = isBatch || keepGoing ? GRADING_SECONDS : 0;
  const timeoutSeconds = timeout === undefined ? defaultSeconds : integer('timeout', timeout, 0);
  const first = test === undefined ? undefined : { test, seed: baseSeed };
  const options = { step, seeds, baseSeed, first, keepGoing, manualDisk: values['manual-disk'] };
  const outputs = { saveFailure, csv, gradescope, githubOutput, isJson: values.json, labels };
  return { paths, command, each, isBatch, options, timeoutSeconds, ...outputs };
}
