/**
 * Rebuilds a branch's recent history in the background. A checkpoint holds neither the trace nor
 * the space-time diagram, and only part of the feed, so a run that continues from one, as after a
 * reload, does not know what led there. A replay from an earlier time supplies that.
 */

import type { HistoryBuilder } from '#runtime/feed/diagram.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import {
  endOfHistory,
  extendHistory,
  type BranchHistory,
} from '#runtime/time-travel/branch-history-cache.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import {
  advanceReplica,
  BACKGROUND_SPEED,
  BACKGROUND_TURNS_MAX,
  replicaAt,
  type ReplayToOptions,
} from '#runtime/time-travel/replay/replica.ts';

/** How far back the history is rebuilt, in virtual µs. */
const HISTORY_REACH_MICROS = 600_000_000;

/** A replay for one history. It can be interrupted and continued. */
interface Job {
  readonly history: HistoryBuilder;
  readonly past: CheckpointCache;
  /** The earliest reachable time when the job began. A lower one allows a better result. */
  readonly floor: number;
  /** The range to replay, in virtual µs. `from` is -1 for the start of the run. */
  readonly from: number;
  readonly to: number;
  /** The trace hash at `to`, if known. */
  readonly trace: string | undefined;
  replica: LiveRun | undefined;
  turns: number;
  state: 'waiting' | 'replaying' | 'ready' | 'over';
}

/** Returns the job that extends `memory`, or undefined if it reaches back far enough. */
function jobFor(run: LiveRun, memory: BranchHistory, past: CheckpointCache): Job | undefined {
  const { history } = memory;
  const isLive = history === run.history;
  const to = isLive ? run.played : endOfHistory(memory);
  const from = Math.max(past.floor, to - HISTORY_REACH_MICROS);
  // A replay cannot stop in the middle of a microsecond.
  if (history.since <= from || (isLive && run.isStepDue)) return undefined;
  return {
    history,
    past,
    floor: past.floor,
    from: from > 0 ? from : -1,
    to,
    trace: isLive ? run.sim.traceHash().hash : undefined,
    replica: undefined,
    turns: 0,
    state: 'waiting',
  };
}

/** Mutable. Its methods are called from the session's queue. */
export class HistoryRebuild {
  #job: Job | undefined;

  /** Abandons the replay and releases its memory. */
  forget(): void {
    this.#job = undefined;
  }

  /** Returns the job, unless the user has since moved to another history. */
  #currentJob({ history }: BranchHistory, past: CheckpointCache): Job | undefined {
    const job = this.#job;
    if (job?.history !== history || job.past !== past || past.floor < job.floor) this.forget();
    return this.#job;
  }

  /**
   * Starts or continues the replay that `memory` needs, until `replay` becomes stale.
   * @returns whether there is work left
   */
  advance(
    run: LiveRun,
    memory: BranchHistory,
    past: CheckpointCache,
    replay: () => ReplayToOptions,
  ): boolean {
    const job = this.#currentJob(memory, past) ?? jobFor(run, memory, past);
    this.#job = job;
    if (job?.state === 'waiting') void this.#replay(job, replay());
    return job !== undefined && job.state !== 'over';
  }

  async #replay(job: Job, replay: ReplayToOptions): Promise<void> {
    job.state = 'replaying';
    let isSame = true;
    const onDiffers = (detail: string): void => {
      isSame = false;
      replay.onDiffers?.(detail);
    };
    const options: ReplayToOptions = {
      ...replay,
      pace: BACKGROUND_SPEED,
      isDetailed: true,
      onDiffers,
      isStale: () => ++job.turns > BACKGROUND_TURNS_MAX || job !== this.#job || replay.isStale(),
    };
    try {
      job.replica ??= await replicaAt(replay.environment, replay.spec, job.past.nearest(job.from));
      const reached = await advanceReplica(job.replica, job.to, options);
      if (reached === undefined) job.state = job.turns > BACKGROUND_TURNS_MAX ? 'over' : 'waiting';
      else job.state = 'ready';
      if (reached !== undefined && job.trace !== undefined)
        isSame &&= reached.sim.traceHash().hash === job.trace;
    } catch (error) {
      onDiffers(String(error));
    }
    // A short history is better than one that did not lead to the present.
    if (!isSame) job.state = 'over';
    if (job.state === 'over') job.replica = undefined;
  }

  /**
   * Extends `memory` and the run's own history if the replay has finished.
   * @returns whether it had
   */
  finish(run: LiveRun, memory: BranchHistory, past: CheckpointCache): boolean {
    const job = this.#currentJob(memory, past);
    if (job?.state !== 'ready' || job.replica === undefined) return false;
    const { replica, to } = job;
    job.state = 'over';
    job.replica = undefined;
    extendHistory(memory, replica, to);
    if (memory.history === run.history) run.adoptFeed(replica);
    else extendHistory(run, replica, Math.min(to, run.played));
    return true;
  }
}
