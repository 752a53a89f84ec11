/**
 * Everything known about the current branch up to its head, so that the timeline and diagrams are
 * complete even when the run is at an earlier time. The run covers the steps it has played, and the
 * rest was recorded before rewinding.
 */

import { endOfHistory, type BranchHistory } from '#runtime/time-travel/branch-history-cache.ts';
import type { HistoryBuilder } from '#runtime/feed/diagram.ts';
import { refilledDiagram } from '#runtime/time-travel/refill-diagram.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { RunHead } from '#runtime/run/run-head.ts';
import type { TraceWindow } from '#runtime/explain/trace-window.ts';
import type { ReplayEnvironment } from '#runtime/time-travel/replay/replica.ts';
import { simTime } from '#base/brand.ts';
import { InProcessHost } from '#sim/hosts/in-process-host.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { restoreCheckpoint } from '#sim/simulator/checkpoint.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import type { SpaceTimeData, HistoryQuery } from '#protocol/space-time.ts';

/** Recorded data of a branch that has been rewound. */
interface Recorded {
  readonly head: number;
  /** Trace hash at the head, if known. */
  readonly trace?: string | undefined;
  readonly timeline: readonly TimelineItem[];
  readonly history: HistoryBuilder | undefined;
  readonly window: TraceWindow | undefined;
}

const NO_HISTORY: SpaceTimeData = {
  since: 0,
  members: [],
  clients: [],
  flights: [],
  roles: [],
  lives: [],
  saves: [],
  applied: [],
};

/**
 * Returns a run's position with the hash that a replay has there. A replay runs every step of that
 * microsecond, so any that are still due run on a copy, which leaves a paused run as it is.
 */
async function presentHead(run: LiveRun, environment: ReplayEnvironment): Promise<RunHead> {
  const at = run.moment;
  if (!run.isStepDue) return { at, trace: run.sim.traceHash().hash };
  const { checkpoint } = await run.checkpoint();
  const host = new InProcessHost(environment.memberKind);
  const setup = { spec: run.sim.spec(), programs: environment.programs };
  const copy = restoreCheckpoint(setup, checkpoint, host);
  advanceTo(copy, host, simTime(at));
  return { at, trace: copy.traceHash().hash };
}

/** Mutable. Tracks the controller's current branch. */
export class WholeBranch {
  #recorded: Recorded | undefined;
  readonly #viewedPast: () => LiveRun | undefined;

  /** @param viewedPast returns the replica being viewed instead of the present, if any */
  constructor(viewedPast: () => LiveRun | undefined) {
    this.#viewedPast = viewedPast;
  }

  /** Discards the recorded data, because the run has reached its head or been replaced. */
  forget(): void {
    this.#recorded = undefined;
  }

  /** Sets the head (virtual µs) of a shared run, making all times up to it reachable. */
  reaches(head: number): void {
    this.#recorded = { head, timeline: [], history: undefined, window: undefined };
  }

  /**
   * How far the branch had run before rewinding, in virtual µs, or -1 if the run is at its head.
   */
  get recordedHead(): number {
    return this.#recorded?.head ?? -1;
  }

  /** Returns the end of the branch, in virtual µs. */
  headOf(run: LiveRun): number {
    return Math.max(this.recordedHead, run.playhead);
  }

  /** Records the timeline and trace hash of a shared run that was replayed to its head. */
  learn(whole: LiveRun, trace: string | undefined): void {
    if (this.#recorded !== undefined)
      this.#recorded = { ...this.#recorded, timeline: whole.timeline.items, trace };
  }

  /** Records the timeline, including that of the viewed replica. */
  recordTimeline(run: LiveRun): void {
    if (this.#recorded !== undefined)
      this.#recorded = { ...this.#recorded, timeline: this.timelineOf(run) };
  }

  /** Returns the latest point on the branch with a known trace hash, for sharing. */
  async given(run: LiveRun, environment: ReplayEnvironment): Promise<RunHead | undefined> {
    const { head = -1, trace } = this.#recorded ?? {};
    if (trace !== undefined && head >= run.moment) return { at: head, trace };
    const looked = this.#viewedPast();
    const furthest =
      looked !== undefined && (looked.moment > run.moment || run.played < 0) ? looked : run;
    return furthest.played < 0 ? undefined : presentHead(furthest, environment);
  }

  /** Returns the timeline of the whole branch. */
  timelineOf(run: LiveRun): readonly TimelineItem[] {
    const recorded = this.#recorded;
    if (recorded === undefined) return run.timeline.items;
    // A shared run may not have played yet, so the viewed replica can have more items.
    const looked = this.#viewedPast()?.timeline.items ?? [];
    return [run.timeline.items, recorded.timeline, looked].reduce((longest, timeline) =>
      timeline.length > longest.length ? timeline : longest,
    );
  }

  /**
   * Returns the history for a time range. Also considers the viewed replica, which may be earlier
   * than the run's history reaches.
   */
  historyOf(run: LiveRun | undefined, query: HistoryQuery): SpaceTimeData {
    const replica = this.#viewedPast();
    const replayed =
      replica && refilledDiagram(replica.history, replica.window, replica.actorNames, query);
    if (run === undefined) return replayed ?? NO_HISTORY;
    const { history } = this.memoryOf(run);
    const whole = refilledDiagram(history, this.windowOf(run), run.actorNames, query);
    return replayed !== undefined && replayed.since < whole.since ? replayed : whole;
  }

  /** Returns the viewed replica if it is ahead of the run, as with a newly opened shared run. */
  #deeper(run: LiveRun): LiveRun | undefined {
    const replica = this.#viewedPast();
    return this.#recorded !== undefined && replica !== undefined && replica.played > run.played
      ? replica
      : undefined;
  }

  /**
   * Returns the trace window of the run or of the viewed replica, whichever reaches further back.
   */
  windowOf(run: LiveRun): TraceWindow {
    const whole = this.memoryOf(run).window;
    const replayed = this.#viewedPast()?.window;
    return replayed !== undefined && replayed.since < whole.since ? replayed : whole;
  }

  /**
   * Discards the recorded data once the run reaches the head.
   * @returns whether it just did
   */
  arrive(run: LiveRun): boolean {
    if (this.#recorded === undefined || run.played < 0 || run.moment < this.#recorded.head)
      return false;
    this.#recorded = undefined;
    return true;
  }

  /** Returns the history and trace window of the run's branch. */
  memoryOf(run: LiveRun): BranchHistory {
    const { history, window } = this.#deeper(run) ?? run;
    const [own, recorded] = [{ history, window }, this.memory];
    // A run that was restored from a checkpoint has recorded only a part of its branch.
    return recorded !== undefined &&
      recorded.history.since <= history.since &&
      endOfHistory(recorded) >= endOfHistory(own)
      ? recorded
      : own;
  }

  /** Records the data of `from` up to its head before it is replaced by a rewound run. */
  keep(from: LiveRun): void {
    this.#recorded = {
      head: Math.max(this.recordedHead, from.moment),
      trace: this.recordedHead >= from.moment ? this.#recorded?.trace : undefined,
      timeline: this.timelineOf(from),
      ...this.memoryOf(from),
    };
  }

  /** The history recorded before rewinding. */
  get memory(): BranchHistory | undefined {
    const { history, window } = this.#recorded ?? {};
    return history === undefined || window === undefined ? undefined : { history, window };
  }
}
