/** A syntax error and its position. */
export interface SyntaxProblem {
  readonly type: 'error';
  readonly message: string;
  readonly column: number;
}
