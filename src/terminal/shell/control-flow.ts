/** Control-flow exceptions that the interpreter uses to exit loops, functions and the shell. */

/** Thrown by `break` and `continue`. */
export class BreakLoop extends Error {
  override readonly name = 'BreakLoop';
  readonly levels: number;
  /** True for `continue`. */
  readonly goesOn: boolean;
  constructor(levels: number, goesOn: boolean) {
    super(goesOn ? 'continue' : 'break');
    this.levels = levels;
    this.goesOn = goesOn;
  }
}

/** Thrown by `return`. */
export class ReturnFunction extends Error {
  override readonly name = 'ReturnFunction';
  readonly code: number;
  constructor(code: number) {
    super('return');
    this.code = code;
  }
}

/** Thrown by `exit`. */
export class ExitShell extends Error {
  override readonly name = 'ExitShell';
  readonly code: number;
  constructor(code: number) {
    super('exit');
    this.code = code;
  }
}
