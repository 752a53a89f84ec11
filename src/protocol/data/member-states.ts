/** Facts for a lesson's picture that a frame does not contain. */

/** A member's own copy of a key. It is `unknown` if the member is down and its data is lost. */
export type MemberValue =
  | { readonly type: 'value'; readonly text: string }
  | { readonly type: 'absent' | 'unknown' };

export interface MemberStates {
  /** Names of the voting members. One that has never started is listed by its ID. */
  readonly voters: readonly string[];
  readonly quorum: number;
  /** Names of the members that were removed, including those that have not learned of it. */
  readonly removed: readonly string[];
  /** Keyed by member name. Empty if no key was given. */
  readonly values: Readonly<Record<string, MemberValue>>;
}
