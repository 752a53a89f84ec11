/**
 * Runs whose place another one has taken, so that a new cluster or an opened file can be undone as a command can. Each
 * is what would be stored of it, with a checkpoint of the moment in which it was left. They lie in memory: a reload
 * forgets them.
 */

import { equalBytes } from '#base/bytes.ts';
import { encodePlain, type Serializable } from '#base/serializable.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { StoredRun } from '#runtime/run/stored-run.ts';
import type { TimeTravel } from '#runtime/time-travel/time-travel.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import type { TimedCommand } from '#sim/run/spec.ts';

/** Over that the one that was left longest ago is forgotten. */
const EARLIER_RUNS_MAX = 4;

/** What the present run is besides itself. */
interface Place {
  /** Its number, also after it was left and came back. */
  readonly id: number;
  /** Commands that it began with: nobody gave them here. */
  readonly given: readonly TimedCommand[];
  /** The run whose place it took. */
  readonly instead: number | undefined;
}

export interface LeftRun {
  readonly stored: StoredRun;
  /** What lay in the tab's storage then was not this run. */
  readonly guarded: boolean;
}

interface Earlier {
  readonly run: LeftRun;
  readonly place: Place;
}

const FIRST: Place = { id: 0, given: [], instead: undefined };

const isSame = (a: TimedCommand | undefined, b: TimedCommand | undefined): boolean =>
  a !== undefined &&
  b !== undefined &&
  equalBytes(encodePlain(a as unknown as Serializable), encodePlain(b as unknown as Serializable)); // commands are plain data without an index signature

/** Mutable; owned by the session. */
export class EarlierRuns {
  #left: readonly Earlier[] = [];
  #place = FIRST;
  #next = 1;

  /** The present run is about to be left. @returns its number */
  leave(run: LeftRun): number {
    const place = this.#place;
    this.#left = [...this.#left, { run, place }].slice(-EARLIER_RUNS_MAX);
    return place.id;
  }

  /** Another run is there. @param instead the one whose place it took */
  began(given: readonly TimedCommand[], instead: number | undefined): void {
    this.#place = { id: this.#next++, given, instead };
  }

  /** Takes one out, to be the present run again; undefined if it was forgotten. */
  take(id: number): Earlier | undefined {
    const found = this.#left.find(({ place }) => place.id === id);
    this.#left = this.#left.filter((each) => each !== found);
    return found;
  }

  /** A run that was taken out is there. */
  cameBack({ place }: Earlier): void {
    this.#place = place;
  }

  /** Whether somebody has done something to a run that is still done. */
  isTouched(run: LiveRun): boolean {
    const { commands } = run.sim.spec();
    const last = commands.findLastIndex((command) => command.at <= run.playhead);
    return last >= 0 && !isSame(commands[last], this.#place.given[last]);
  }

  /**
   * The run that comes back when the beginning of the present one is undone; undefined if there is none, or if
   * something was done since.
   */
  beneath(run: LiveRun): number | undefined {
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
 * A run as it would be stored now, standing still. The world must be between instants.
 * @param origin of one that began on disks that were not empty
 */
export async function storedNow(
  run: LiveRun,
  travel: TimeTravel,
  origin: StoredRun['origin'],
): Promise<StoredRun> {
  run.catchUp();
  const { played } = run;
  const checkpoint = played < 0 ? undefined : { at: played, ...(await run.checkpoint()) };
  // Time that passed since the last instant is none that the branch was played.
  const head = travel.whole.recordedHead < 0 ? Math.max(0, played) : travel.whole.recordedHead;
  const state = travel.save(run);
  const branches = state.branches.map((branch) =>
    branch.id === state.current ? { ...branch, head } : branch,
  );
  const spec = run.sim.spec();
  return {
    spec,
    present: { now: Math.max(run.sim.now, played), played, paused: true },
    checkpoint,
    newest: checkpoint,
    origin,
    branches: { ...state, branches },
    takeOver:
      spec.engine === ENGINE_VERSION
        ? undefined
        : { by: ENGINE_VERSION, from: travel.takenOverFrom, isPastLost: false },
  };
}
