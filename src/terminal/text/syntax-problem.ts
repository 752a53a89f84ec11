/** What is wrong with a line and where. */
export interface SyntaxProblem {
  readonly type: 'error';
  readonly message: string;
  readonly column: number;
}
