/**
 * Keeps replaced runs so that starting a new cluster or opening a file can be undone like a
 * command. Each is held in its stored form, with a checkpoint from when it was replaced. They are
 * in memory only and do not survive a reload.
 */

import { equalBytes } from '#base/bytes.ts';
import { encodePlain } from '#base/serializable.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { StoredRun } from '#runtime/run/stored-run.ts';
import type { TimeTravel } from '#runtime/time-travel/time-travel.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';

/** The oldest run is dropped when this limit is exceeded. */
const EARLIER_RUNS_MAX = 4;

/** A run's position in the undo history. */
interface RunEntry {
  /** Stays the same when the run is replaced and restored. */
  readonly id: number;
  /** Commands that the run started with, as opposed to those the user entered. */
  readonly given: readonly TimedCommand[];
  /** ID of the run that it replaced. */
  readonly instead: number | undefined;
}

export interface ReplacedRun {
  readonly stored: StoredRun;
  /** Whether the tab's storage held a different run at the time. */
  readonly guarded: boolean;
}

interface Earlier {
  readonly run: ReplacedRun;
  readonly place: RunEntry;
}

const FIRST: RunEntry = { id: 0, given: [], instead: undefined };

const isSame = (a: TimedCommand | undefined, b: TimedCommand | undefined): boolean =>
  a !== undefined && b !== undefined && equalBytes(encodePlain(a), encodePlain(b));

/** Mutable; owned by the session. */
export class EarlierRuns {
  #left: readonly Earlier[] = [];
  #place = FIRST;
  #next = 1;

  /** Saves the current run before it is replaced, and returns its ID. */
  leave(run: ReplacedRun): number {
    const place = this.#place;
    this.#left = [...this.#left, { run, place }].slice(-EARLIER_RUNS_MAX);
    return place.id;
  }

  /**
   * Records that a new run has started.
   * @param instead ID of the run that it replaced
   */
  began(given: readonly TimedCommand[], instead: number | undefined): void {
    this.#place = { id: this.#next++, given, instead };
  }

  /** Removes and returns a run so that it can be restored. Returns undefined if it was dropped. */
  take(id: number): Earlier | undefined {
    const found = this.#left.find(({ place }) => place.id === id);
    this.#left = this.#left.filter((each) => each !== found);
    return found;
  }

  /** Records that a run from `take` is current again. */
  markRestored({ place }: Earlier): void {
    this.#place = place;
  }

  /** Returns whether the current run has commands or branches that the user made. */
  hasWork({ spec: { commands }, branches }: StoredRun): boolean {
    const last = commands.length - 1;
    return (
      (last >= 0 && !isSame(commands[last], this.#place.given[last])) ||
      (branches?.branches.length ?? 0) > 1
    );
  }

  /** Returns whether the user has issued a command in this run that has not been undone. */
  isTouched(run: LiveRun): boolean {
    const { commands } = run.sim.spec();
    const last = commands.findLastIndex((command) => command.at <= run.playhead);
    return last >= 0 && !isSame(commands[last], this.#place.given[last]);
  }

  /**
   * Returns the run to restore when the start of the current one is undone. Returns undefined if
   * there is none or the user has issued commands since.
   */
  undoTarget(run: LiveRun): number | undefined {
    const { instead } = this.#place;
    return this.#left.some(({ place }) => place.id === instead) && !this.isTouched(run)
      ? instead
      : undefined;
  }

  clear(): void {
    this.#left = [];
    this.#place = FIRST;
  }
}

/**
 * Returns the stored form of a run, paused at the current time. The simulator must be between
 * steps.
 * @param origin first checkpoint of a run that started from non-empty disks
 */
export async function toStoredRun(
  run: LiveRun,
  travel: TimeTravel,
  origin: StoredRun['origin'],
): Promise<StoredRun> {
  run.catchUp();
  const { played } = run;
  const checkpoint = played < 0 ? undefined : { at: played, ...(await run.checkpoint()) };
  const spec = run.sim.spec();
  return {
    spec,
    present: { now: Math.max(run.sim.now, played), played, paused: true },
    checkpoint,
    newest: checkpoint,
    origin,
    branches: travel.save(run),
    takeOver:
      spec.engine === ENGINE_VERSION
        ? undefined
        : { by: ENGINE_VERSION, from: travel.takenOverFrom, isPastLost: false },
  };
}
