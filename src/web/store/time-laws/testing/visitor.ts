/** What a visitor can see and do. The store and the browser each implement it for the model. */

export const STEP_SIZES = ['event', 'message', 'state', 'term'] as const;
export type Size = (typeof STEP_SIZES)[number];

export interface Screen {
  /** The clock, in virtual µs. */
  readonly now: number;
  readonly branch: number;
  readonly members: readonly string[];
  readonly leader: string | undefined;
  readonly down: readonly string[];
  readonly isPartitioned: boolean;
  /** The values of the puts that are listed or in a log. */
  readonly values: readonly string[];
  readonly failures: readonly string[];
  /** Everything else, which the model only compares. */
  readonly picture: object;
}

export type Action =
  | { readonly type: 'kill' | 'restart' | 'isolate'; readonly member: string }
  | { readonly type: 'put'; readonly value: string }
  | { readonly type: 'repair' };

/** Each control resolves to the screen that it leaves, with the run paused. */
export interface Visitor {
  look(): Promise<Screen>;
  act(action: Action): Promise<Screen>;
  play(micros: number): Promise<Screen>;
  step(size: Size): Promise<Screen>;
  stepBack(size: Size): Promise<Screen>;
  seek(at: number): Promise<Screen>;
  goToPresent(): Promise<Screen>;
  bookmark(): Promise<Screen>;
  /** @param index counts from 0, in the order of creation */
  goToBookmark(index: number): Promise<Screen>;
  goToBranch(id: number): Promise<Screen>;
  undo(): Promise<Screen>;
  reload(): Promise<Screen>;
  /** Shares the run, and resolves to the recipient's screen. */
  openLink(): Promise<Screen>;
  /** Resolves to the members that a comparison shows with no log on one of two branches. */
  missingLogs(a: number, b: number): Promise<readonly string[]>;
}
