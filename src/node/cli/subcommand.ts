/** What all subcommands have in common: parsing, `--help` and reporting errors. */

import { parseArgs, type ParseArgsConfig } from 'node:util';

import { printable } from '#analysis/findings/report/lines.ts';
import { BROKEN_RULES, type BrokenRule } from '#base/broken-rule.ts';

/** Invalid arguments. The message is shown to the user, and the exit code is 2. */
export class UsageError extends Error {}
/** An unreadable input. The message is shown to the user, and the exit code is 2. */
export class InputError extends Error {}

type Options = NonNullable<ParseArgsConfig['options']>;

export interface ParsedArguments<O extends Options> {
  readonly values: ReturnType<typeof parseArgs<{ options: O; allowPositionals: true }>>['values'];
  /** Every argument that is not a flag, including the trailing ones. */
  readonly positionals: readonly string[];
  /** The arguments after `--`. */
  readonly trailing: readonly string[];
}

interface SubcommandDefinition<O extends Options> {
  readonly name: string;
  readonly options: O;
  readonly help: string;
  /** Returns the exit code. */
  readonly run: (parsed: ParsedArguments<O>) => number | Promise<number>;
  /** Reports invalid arguments on standard output too. Receives the arguments before `--`. */
  readonly onUsageError?: (message: string, args: readonly string[]) => void;
}

export interface Subcommand extends Pick<SubcommandDefinition<Options>, 'options' | 'help'> {
  /** Runs with the arguments after the subcommand's name, and returns the exit code. */
  (args: readonly string[]): Promise<number>;
}

/** Rewrites `--trace -x` as `--trace=-x`, because `parseArgs` refuses the first form. */
function withAttachedValues(options: Options, args: readonly string[]): string[] {
  const result: string[] = [];
  for (const arg of args) {
    const flag = /^--([^=]+)$/.exec(result.at(-1) ?? '')?.[1];
    const isValue = flag !== undefined && options[flag]?.type === 'string' && /^-[^-]/.test(arg);
    result.push(isValue ? `${result.pop()}=${arg}` : arg);
  }
  return result;
}

function parse<O extends Options>(
  options: O,
  args: readonly string[],
  trailing: readonly string[],
): ParsedArguments<O> {
  try {
    const { values, positionals } = parseArgs({
      args: withAttachedValues(options, args),
      options,
      allowPositionals: true,
    });
    return { values, positionals: [...positionals, ...trailing], trailing };
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    // Node suggests putting an unknown option after --, where it would become a file or a command.
    const message = error.message.replace(/\. To specify a positional argument.*/s, '');
    throw new UsageError(message.replaceAll('\n', ' '));
  }
}

export function defineSubcommand<const O extends Options>(
  definition: SubcommandDefinition<O>,
): Subcommand {
  const { name, options, help, run, onUsageError } = definition;
  const parseAndRun = async (args: readonly string[]): Promise<number> => {
    const end = args.includes('--') ? args.indexOf('--') : args.length;
    const own = args.slice(0, end);
    if (own.includes('--help') || own.includes('-h')) {
      console.log(help);
      return 0;
    }
    try {
      return await run(parse(options, own, args.slice(end + 1)));
    } catch (error) {
      if (error instanceof UsageError) {
        onUsageError?.(error.message, own);
        console.error(`etcd-playground: ${printable(error.message)}`);
        console.error(`Try: ${invocationOf(name)} --help`);
      } else if (error instanceof InputError) console.error(error.message);
      else throw error;
      return 2;
    }
  };
  return Object.assign(parseAndRun, { options, help });
}

/** Returns what to type to run a subcommand: its npm script if `running` was started by one. */
export const invocationOf = (name: string, running = name): string =>
  process.env['npm_lifecycle_event'] === running ? `npm run ${name} --` : `etcd-playground ${name}`;

/** Returns the only positional argument. */
export function readFileArgument([file, extra]: readonly string[]): string {
  if (file === undefined) throw new UsageError('missing FILE argument');
  if (extra !== undefined) throw new UsageError(`unexpected argument ${extra}: pass only one file`);
  return file;
}

/** Parses a value of `--break`. */
export function readBrokenRule(name: string): BrokenRule {
  const rule = BROKEN_RULES.find((known) => known === name);
  if (rule === undefined) throw new UsageError(`--break must be one of ${BROKEN_RULES.join(', ')}`);
  return rule;
}
