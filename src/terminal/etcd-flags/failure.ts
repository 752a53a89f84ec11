/** Startup errors of the `etcd` command. */

import { goQuote } from '#base/text/go-quote.ts';

/**
 * A startup error, with one of these kinds:
 * - `usage`: the command line cannot be parsed. Prints the message and usage to stderr and exits
 *   with 2.
 * - `verify`: etcd's validation rejects a value. Logs the error and exits with 1.
 * - `fatal`: member setup failed. Logs at fatal level and exits with 1.
 * - `conflict`: a flag and its environment variable are both set. The message is the variable's
 *   name.
 */
export class ServerStartError extends Error {
  override readonly name = 'ServerStartError';
  readonly kind: 'usage' | 'verify' | 'fatal' | 'conflict';
  constructor(kind: ServerStartError['kind'], message: string) {
    super(message);
    this.kind = kind;
  }
}

/**
 * Formats the etcd and etcdctl error for a variable that conflicts with a flag. 3.4 names the
 * variable in the message, and 3.5 in a field.
 */
export const formatEnvConflict = (variable?: string): string =>
  `conflicting environment variable ${variable === undefined ? '' : `${goQuote(variable)} `}is shadowed by corresponding command-line flag (either unset environment variable or disable flag)`;
