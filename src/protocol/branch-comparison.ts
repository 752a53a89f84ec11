/**
 * Comparison of two branches of a run: where their commands diverge and how their members differ at
 * a given time.
 */

import type { LogCell } from '#protocol/frame.ts';

export interface ComparedCommand {
  /** Virtual µs. */
  readonly at: number;
  /** Undefined for input or a signal to a running program. */
  readonly line: string | undefined;
}

/** A stopped member's data is `unreadable` if etcd would refuse to start on it. */
export type DataStatus = 'readable' | 'empty' | 'unreadable';

/** A member's state on one branch. */
export interface ComparedMember {
  readonly alive: boolean | 'frozen';
  /** Undefined unless it is running. */
  readonly role: string | undefined;
  readonly data: DataStatus;
  readonly term: number;
  readonly commit: number;
  readonly applied: number;
  readonly lastIndex: number;
  readonly revision: number;
}

export type ComparedEntry = Pick<LogCell, 'term' | 'kind' | 'label'>;

export interface ComparedValue {
  /** Text, or hex if the value is not valid UTF-8. */
  readonly value: string;
  readonly modRevision: number;
  readonly version: number;
  /** The lease's ID in hex, if the key has one. */
  readonly lease: string | undefined;
}

/**
 * A value that differs between the branches. Undefined means that it is absent. Entries are
 * abbreviated, so their texts can be equal.
 */
export interface BranchDifference<Value> {
  /** Log index or key. */
  readonly name: string;
  readonly a: Value | undefined;
  readonly b: Value | undefined;
}

export interface MemberComparison {
  readonly member: string;
  /** Undefined if the member never started on that branch. */
  readonly a: ComparedMember | undefined;
  readonly b: ComparedMember | undefined;
  /** The first {@link DIFFERENCES_MAX} differing log entries, by index. */
  readonly entries: readonly BranchDifference<ComparedEntry>[];
  /** The first {@link DIFFERENCES_MAX} differing keys, in key order. */
  readonly keys: readonly BranchDifference<ComparedValue>[];
  /**
   * Total number of differing entries and keys. Very large stores are only partly compared, and
   * unreadable ones not at all.
   */
  readonly entriesCount: number;
  readonly keysCount: number;
}

export const DIFFERENCES_MAX = 100;

export interface BranchComparison {
  /** Branch IDs. */
  readonly a: number;
  readonly b: number;
  /**
   * The first command that differs on each branch, which may be later than `at`. One branch may
   * have no further command. Undefined if the commands are the same.
   */
  readonly divergence:
    | { readonly a: ComparedCommand | undefined; readonly b: ComparedCommand | undefined }
    | undefined;
  /**
   * Time at which the members are compared, in virtual µs. This is the end of the shorter branch.
   */
  readonly at: number;
  /** Members that differ, or all members that were compared. */
  readonly members: readonly MemberComparison[];
}
