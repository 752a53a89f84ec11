/** Why the `etcd` command starts nothing. */

import { goQuote } from '#base/text/go-quote.ts';

/**
 * `usage`: the command line cannot be read; text and usage on stderr, exit code 2.
 * `verify`: a value that etcd's own check refuses; logged, exit code 1.
 * `fatal`: the member could not be set up; logged as fatal, exit code 1.
 * `conflict`: a flag and the variable for it are both given; the message is the variable's name.
 */
export class ServerProblem extends Error {
  override readonly name = 'ServerProblem';
  readonly kind: 'usage' | 'verify' | 'fatal' | 'conflict';
  constructor(kind: ServerProblem['kind'], message: string) {
    super(message);
    this.kind = kind;
  }
}

/**
 * What etcd and etcdctl say of a variable and a flag for the same setting. 3.5 names the variable in a field, and 3.4
 * in the text.
 */
export const conflictText = (variable?: string): string =>
  `conflicting environment variable ${variable === undefined ? '' : `${goQuote(variable)} `}is shadowed by corresponding command-line flag (either unset environment variable or disable flag)`;
