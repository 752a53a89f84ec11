import { TESTS } from '#analysis/build-raft/suite/tests.ts';
import { loadLabels, type Labels } from '#node/cli/check-raft/labels.ts';
import { LANGUAGE_CHOICES, LANGUAGE_OPTION, readLanguage } from '#node/cli/language-option.ts';
import type { CheckOptions } from '#protocol/build-raft/verdict.ts';
import { UsageError, type ParsedArguments } from '#node/cli/subcommand.ts';

export const HELP = `Usage: etcd-playground check-raft FILE… [options]
       etcd-playground check-raft [options] -- COMMAND…

Tests your own implementation of Raft, and shows a short run in which it breaks a rule.

FILE is a TypeScript or JavaScript module, which runs in a sandbox. Name several files or a folder
to grade them all. COMMAND is a program in any language that speaks the JSON lines protocol. It
runs with your permissions, outside the sandbox.

  --step N    check steps 1 to N (default 5)
  --seeds N   run each test with N seeds (by default, each test has its own number)
  --seed N    the base seed, from which the seeds of all runs are derived (default 1)
  --test ID   first run this test with the base seed, to repeat a failure
  --json      print the result as one JSON object
  --lang ID   the language of the explanations: ${LANGUAGE_CHOICES}
  --help      show this help

The exit code is 0 if nothing was found, 1 if a failure was found, and 2 if a solution cannot be
loaded or the arguments are wrong.`;

export const OPTIONS = {
  step: { type: 'string', default: '5' },
  seeds: { type: 'string' },
  seed: { type: 'string', default: '1' },
  test: { type: 'string' },
  json: { type: 'boolean', default: false },
  lang: LANGUAGE_OPTION,
} as const;

const STEPS = [1, 2, 3, 4, 5] as const;

export interface CheckArguments {
  readonly paths: readonly string[];
  /** Empty unless the solution is an external program. */
  readonly command: readonly string[];
  readonly options: CheckOptions;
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
  const { test } = values;
  const step =
    STEPS.find((one) => String(one) === values.step) ??
    reject(`--step must be 1, 2, 3, 4 or 5, not "${values.step}"`);
  const seeds = values.seeds === undefined ? undefined : integer('seeds', values.seeds, 1);
  const baseSeed = integer('seed', values.seed, 0);
  const tests = TESTS.filter((one) => one.step <= step).map(({ id }) => id);
  if (test !== undefined && !tests.includes(test))
    reject(`there is no test "${test}" up to step ${step}. Choose from: ${tests.join(', ')}`);
  const labels = await loadLabels(readLanguage(values.lang));
  if (paths.length === 0 && command.length === 0)
    reject('name a file or a folder, or give a command after --');
  if (paths.length > 0 && command.length > 0) reject('name either files or a command, not both');
  const first = test === undefined ? undefined : { test, seed: baseSeed };
  const options = { step, seeds, baseSeed, first };
  return { paths, command, options, isJson: values.json, labels };
}
