/**
 * Makes a stored run's records agree with each other. In Firefox, earlier releases could store only
 * some records of a refused write, so each record may be from a different save. The commands decide
 * what the run is, and a checkpoint that does not match them is dropped.
 */

import { DecodeError } from '#base/codec.ts';
import { BranchTree, sharedCount, type BranchState } from '#runtime/run/branches.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import { progressOf } from '#sim/simulator/save.ts';

type Commands = readonly TimedCommand[];

/** The longest trace that is replayed only because its checkpoint might be another branch's. */
const DOUBTED_EVENTS_MAX = 20_000;

/** Returns undefined if `read` throws a DecodeError. */
export function intact<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof DecodeError) return undefined;
    throw error;
  }
}

/**
 * Returns commands and branches that keep everything that either has. They are the given ones if
 * the commands extend those of the current branch, whose record is not written with each command.
 */
export function reconcile(
  commands: Commands,
  branches: BranchState | undefined,
): { readonly commands: Commands; readonly branches: BranchState | undefined } {
  const tree = new BranchTree(branches);
  const own = tree.current.commands;
  const shared = sharedCount(own, commands);
  if (shared === own.length) return { commands, branches };
  if (tree.all.some((each) => sharedCount(commands, each.commands) === commands.length))
    return { commands: own, branches };
  const forkedAt = Math.min(...[own, commands].map((list) => list[shared]?.at ?? Infinity)) - 1;
  const added = {
    id: (tree.save().lastIds?.branch ?? 0) + 1,
    name: '',
    parent: tree.current.id,
    forkedAt: Math.max(0, forkedAt),
    commands,
    head: commands.at(-1)?.at ?? 0,
  };
  return {
    commands,
    branches: { ...tree.save(), current: added.id, branches: [...tree.all, added] },
  };
}

/** Returns whether exactly `applied` of the commands have run at a time. */
const haveRun = (commands: Commands, applied: number, at: number): boolean =>
  (applied === 0 || (commands[applied - 1]?.at ?? Infinity) <= at) &&
  (commands[applied]?.at ?? Infinity) >= at;

export type CheckpointFit =
  | { readonly type: 'fits' }
  /** It has applied a different number of commands. */
  | { readonly type: 'differs'; readonly applied: number }
  /** Another branch has as many commands by then, and only a replay can tell the two apart. */
  | { readonly type: 'ambiguous'; readonly isShort: boolean };

/** Compares a checkpoint with the commands. If its state is unreadable, restoring it will fail. */
export function fitOf(
  { at, checkpoint }: StoredCheckpoint,
  commands: Commands,
  branches: BranchState | undefined,
): CheckpointFit {
  const progress = intact(() => progressOf(checkpoint.world));
  if (progress === undefined) return { type: 'fits' };
  const { applied, events } = progress;
  if (!haveRun(commands, applied, at)) return { type: 'differs', applied };
  const hasRival = branches?.branches.some(
    (other) =>
      other.head >= at &&
      haveRun(other.commands, applied, at) &&
      sharedCount(commands, other.commands) < applied,
  );
  return hasRival ? { type: 'ambiguous', isShort: events <= DOUBTED_EVENTS_MAX } : { type: 'fits' };
}
