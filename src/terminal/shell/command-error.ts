/** A command cannot go on: what it says, and its exit code. The shell goes on with the next. */
export class CommandError extends Error {
  override readonly name = 'CommandProblem';
  readonly code: number;
  constructor(message: string, code = 1) {
    super(message);
    this.code = code;
  }
}

/** The shell itself cannot go on: the rest of the script is not run. */
export class EndingProblem extends CommandError {}
