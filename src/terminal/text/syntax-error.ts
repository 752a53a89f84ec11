/** A syntax error and its position. */
export interface LineSyntaxError {
  readonly type: 'error';
  readonly message: string;
  readonly column: number;
}
