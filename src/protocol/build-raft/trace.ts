/** The connection between a run and the lines of a student's code. Lines start at 1. */

/** A statement that ran, and the other lines of the same call that it depended on. */
export interface Site {
  readonly line: number;
  /** Its own lines, and those that computed its values. */
  readonly inputs: readonly number[];
  /** The conditions that let it run, and the lines that computed their values. */
  readonly conditions: readonly number[];
  /** The conditions in its callers. */
  readonly approach: readonly number[];
}

export interface Write extends Site {
  /** Such as `volatile.matchIndex.s2` or `persistent.log.3`, where 3 is an array position. */
  readonly path: string;
  /** The new value as abbreviated JSON. Absent if it was removed. */
  readonly value?: string | undefined;
}

/** A reported failure keeps only `lines`, so that its link stays short. */
export interface Trace {
  readonly lines: readonly number[];
  /** The changes to the state, in order. */
  readonly writes?: readonly Write[];
  /** The statement behind each effect. */
  readonly effects?: readonly (Site | undefined)[];
  /** The conditions that kept a field from being assigned. `leader` stands for taking that role. */
  readonly skips?: readonly (Site & { readonly field: string })[];
  /** The statement that threw or made the state invalid, and the names that its inputs mention. */
  readonly failed?: (Site & { readonly names: readonly string[] }) | undefined;
}

export interface StackFrame {
  /** Empty for an anonymous function. */
  readonly name: string;
  readonly line: number;
}

/** More lines than this no longer point anywhere. */
export const MAX_BLAMED_LINES = 12;

export const BLAME_ACTIONS = [
  'set',
  'stored',
  'removed',
  'skipped',
  'sent',
  'called',
  'invalid',
  'threw',
] as const;

/** The code behind the fact that an explanation cites. */
export interface Blame {
  readonly event: number;
  readonly member: string;
  /** The line that performed the action. */
  readonly line: number;
  readonly action: (typeof BLAME_ACTIONS)[number];
  /** The field, log index, message type or method that the action concerns. */
  readonly subject: string;
  readonly value?: string | undefined;
  /** The lines to mark, in order: `line` and those that it depended on. */
  readonly lines: readonly number[];
}
