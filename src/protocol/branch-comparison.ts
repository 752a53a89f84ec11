/**
 * Comparison of two branches of a run: where their traces diverge and how their members differ at a
 * given time.
 */

/** Human-readable trace event. */
export interface TraceLine {
  /** Virtual µs. */
  readonly at: number;
  /** Member or client where the event occurred, or `world`. */
  readonly actor: string;
  /** Trace event name, such as `message-sent`, `command` or `became-leader`. */
  readonly kind: string;
  /** Field names and values as text. */
  readonly fields: readonly (readonly [name: string, value: string])[];
}

/** A member's state on one branch. */
export interface ComparedMember {
  readonly alive: boolean;
  readonly role: string;
  readonly term: number;
  readonly commit: number;
  readonly applied: number;
  readonly lastIndex: number;
  readonly revision: number;
}

/** A value that differs between the branches. Undefined means that it is absent. */
export interface BranchDifference {
  /** Log index or key. */
  readonly name: string;
  readonly a: string | undefined;
  readonly b: string | undefined;
}

export interface MemberComparison {
  readonly member: string;
  /** Undefined if the member never started on that branch. */
  readonly a: ComparedMember | undefined;
  readonly b: ComparedMember | undefined;
  /** The first {@link DIFFERENCES_MAX} differing log entries, by index. */
  readonly entries: readonly BranchDifference[];
  /** The first {@link DIFFERENCES_MAX} differing keys, in key order. */
  readonly keys: readonly BranchDifference[];
  /** Total number of differing entries and keys. Very large stores are only partly compared. */
  readonly entriesCount: number;
  readonly keysCount: number;
}

export const DIFFERENCES_MAX = 100;

export interface BranchComparison {
  /** Branch IDs. */
  readonly a: number;
  readonly b: number;
  /**
   * First event at which the traces differ. One branch may have no such event. Undefined if the
   * traces are equal up to `at`.
   */
  readonly divergence:
    | { readonly a: TraceLine | undefined; readonly b: TraceLine | undefined }
    | undefined;
  /**
   * Time at which the members are compared, in virtual µs. This is the end of the shorter branch.
   */
  readonly at: number;
  /** Members that differ, or all members that were compared. */
  readonly members: readonly MemberComparison[];
}
