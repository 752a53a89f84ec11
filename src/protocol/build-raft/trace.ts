/** The connection between a run and the lines of a student's code. Lines start at 1. */

/** A statement that ran, and the related lines of the same call, nearest first. */
export interface Site {
  readonly line: number;
  /** Its position among the statements that ran. */
  readonly order: number;
  /** Its own lines, and those that computed its values. */
  readonly inputs: readonly number[];
  /** The conditions that let it run, and the lines that computed their values. */
  readonly conditions: readonly number[];
  /** The conditions in its callers. */
  readonly approach: readonly number[];
  readonly callers: readonly number[];
  /** The other statements that ran in its function. */
  readonly neighbors: readonly number[];
  /** The small functions for looking into the log, which the other lists leave out. */
  readonly helpers: readonly number[];
  /** The variables and properties that its inputs and its conditions mention. */
  readonly names: Readonly<Record<'inputs' | 'conditions', readonly string[]>>;
}

/** Merges ranked lines by taking turns, so that cutting the result keeps the head of each list. */
export function interleave(...lists: readonly (readonly number[])[]): number[] {
  const length = Math.max(0, ...lists.map((list) => list.length));
  const rounds = Array.from({ length }, (_, at) => lists.flatMap((list) => list[at] ?? []));
  return [...new Set(rounds.flat())];
}

export interface Write extends Site {
  /** Such as `volatile.matchIndex.s2` or `persistent.log.3`, where 3 is an array position. */
  readonly path: string;
  /** The properties below the path that the statement names and changed. */
  readonly keys: readonly string[];
  /** The new value as abbreviated JSON. Absent if it was removed. */
  readonly value?: string | undefined;
}

/** The steps that a call can leave out. `leader` stands for taking that role. */
export const SKIPPABLE = [
  'currentTerm',
  'votedFor',
  'leader',
  'commitIndex',
  'lastApplied',
  'matchIndex',
  'nextIndex',
  'log',
  'snapshot',
  'ctx.apply',
  'ctx.persist',
  'ctx.read',
  'ctx.reply',
  'ctx.restore',
  'ctx.send',
  'ctx.setTimer',
] as const;

export type Skippable = (typeof SKIPPABLE)[number];

/** A reported failure keeps only `lines`, so that its link stays short. */
export interface Trace {
  readonly lines: readonly number[];
  /** The changes to the state, in order. */
  readonly writes?: readonly Write[];
  /** The statement behind each effect. */
  readonly effects?: readonly (Site | undefined)[];
  /** The conditions that kept a field from being assigned or a method from being called. */
  readonly skips?: readonly (Site & { readonly field: Skippable })[];
  /** The statements that computed a type of message, a snapshot (`ctx.dump`) or `nextIndex`. */
  readonly drafts?: readonly (Site & { readonly subject: string })[];
  /** The statement that threw or made the state invalid. */
  readonly failed?: Site | undefined;
}

export interface StackFrame {
  /** Empty for an anonymous function. */
  readonly name: string;
  readonly line: number;
}

/** The most lines that a saved failure may mark. */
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
