/** Facts for a lesson's picture that a frame does not contain. */

/** A member's own copy of a key. It is `unknown` if the member is down and its data is lost. */
export type MemberValue =
  | { readonly type: 'value'; readonly text: string }
  | { readonly type: 'absent' | 'unknown' };

export interface MemberStates {
  /** Names of the voting members. One whose name is not known yet is listed by its ID. */
  readonly voters: readonly string[];
  /** Names of the learners, listed in the same way. */
  readonly learners: readonly string[];
  readonly quorum: number;
  /** The number of voters in each member's own configuration, or 0 if it has none yet. */
  readonly voterCounts: Readonly<Record<string, number>>;
  /** Names of the members that were removed, including those that have not learned of it. */
  readonly removed: readonly string[];
  /** Keyed by member name. Empty if no key was given. */
  readonly values: Readonly<Record<string, MemberValue>>;
}
