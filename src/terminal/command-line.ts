/**
 * The meaning of a process's command line, for code that loads before the programs and must not
 * import their parsers. The programs supply the parser when they load, before any process can run.
 */

import type { EtcdctlFlagValue, GivenFlag } from '#terminal/etcdctl/flags.ts';

/** A valid command of the v3 etcdctl. */
export interface EtcdctlCommand {
  /** The full name, such as `lease grant`, even if it was abbreviated. */
  readonly subcommand: string;
  readonly args: readonly string[];
  /** Includes the defaults, but not the values from the environment. */
  readonly flags: Readonly<Record<string, EtcdctlFlagValue>>;
  /** Names of the flags set on the command line. */
  readonly changed: readonly string[];
  readonly ownFlags: readonly GivenFlag[];
  readonly endpoints: readonly string[];
}

export interface CommandLine {
  /** The request's name, without global flags or passwords. Empty if the line is invalid. */
  readonly label: string;
  readonly etcdctl?: EtcdctlCommand;
  /** Whether it is a v2 watch that sends a new request after each event. */
  readonly repeatsWatch?: boolean;
}

type Parser = (argv: readonly string[]) => CommandLine | undefined;

let parse: Parser | undefined;
/** Every frame labels the running processes again. */
const PARSED = new WeakMap<readonly string[], CommandLine>();

export function setCommandLineParser(parser: Parser): void {
  parse = parser;
}

/** Returns undefined for a program that a terminal cannot run, such as the load generator. */
export function commandLineOf(argv: readonly string[]): CommandLine | undefined {
  const line = PARSED.get(argv) ?? parse?.(argv);
  if (line !== undefined) PARSED.set(argv, line);
  return line;
}
