/** Identifies a process's request by its parsed command line. */

import { commandLineOf } from '#terminal/command-line.ts';

/**
 * Returns the full name of a v3 etcdctl subcommand, such as `lease grant`, even if it was
 * abbreviated. Returns '' for an invalid line and for any other program.
 */
export const subcommandOf = (argv: readonly string[]): string =>
  commandLineOf(argv)?.etcdctl?.subcommand ?? '';

/** Returns whether a Boolean flag of a v3 etcdctl command is on. */
export const hasFlag = (argv: readonly string[], name: string): boolean =>
  commandLineOf(argv)?.etcdctl?.flags[name] === true;
