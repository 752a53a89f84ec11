/** Traces the commands that the shell did not know to their lines in a file. */

import { hasOutput, type Finished } from '#sim/scenario/command-output.ts';
import type { Expectation } from '#sim/scenario/lookahead.ts';
import type { SourcePosition } from '#terminal/shell/host.ts';

export interface UnknownCommand {
  readonly command: string;
  /** 1-based. */
  readonly line: number;
}

/** Mutable. One per run of a file. */
export class UnknownCommands {
  /** The first line of each command so far. A function or job runs after its line has ended. */
  readonly #starts = new Map<string, number>();
  #line = 1;
  #found: UnknownCommand | undefined;

  /** Called before the command that starts at a 1-based line runs. */
  begin(source: string, line: number): void {
    this.#starts.set(source, line);
    this.#line = line;
  }

  add(command: string, { source, pos }: SourcePosition): void {
    const start = this.#starts.get(source);
    const offset = source.slice(0, pos).split('\n').length - 1;
    // The position is that of an earlier command if the shell's parser did not read this one.
    const isThere = source.slice(pos).includes(command.slice(command.lastIndexOf(' ') + 1));
    this.#found ??= { command, line: start !== undefined && isThere ? start + offset : this.#line };
  }

  /** Returns the first unknown command since the last call. */
  take(): UnknownCommand | undefined {
    const found = this.#found;
    this.#found = undefined;
    return found;
  }
}

/** Returns whether an expectation holds, and is about a failure rather than another command. */
export function expectsFailure(finished: Finished, expectation: Expectation): boolean {
  if (expectation.type === 'expect-exit')
    return finished.code !== 0 && finished.code === expectation.code;
  const { text } = expectation;
  return (
    hasOutput(finished, text) && (finished.code !== 0 || /not found|unknown|usage/i.test(text))
  );
}
