/** Facts for a lesson's picture that a frame does not contain. */

/** A member's own copy of a key. It is `unknown` if the member is down and its data is lost. */
export type MemberValue =
  | { readonly type: 'value'; readonly text: string }
  | { readonly type: 'absent' | 'unknown' };

export interface MemberStates {
  /** Keyed by member name. Empty if no key was given. */
  readonly values: Readonly<Record<string, MemberValue>>;
}
