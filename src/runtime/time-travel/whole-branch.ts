/**
 * All that is known of the present branch, up to its head: what tape and diagrams show, also while the run stands at an
 * earlier instant of it. The run itself knows what it played; the rest was recorded before it came by again.
 */

import type { Memory } from '#runtime/time-travel/branch-memories.ts';
import type { HistoryBuilder } from '#runtime/feed/diagram.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { RunHead } from '#runtime/run/run-head.ts';
import type { TraceWindow } from '#runtime/explain/trace-window.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import type { SpaceTimeData, HistoryQuery } from '#protocol/space-time.ts';

/** Of a branch of which an earlier instant is looked at or played again. */
interface Recorded {
  readonly head: number;
  /** Hash of the trace there, where it is known. */
  readonly trace?: string | undefined;
  readonly tape: readonly TimelineItem[];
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

/** Mutable; of the branch that the conductor plays. */
export class WholeBranch {
  #recorded: Recorded | undefined;
  readonly #looking: () => LiveRun | undefined;

  /** @param looking the replica that is looked at instead of the present run, if one is */
  constructor(looking: () => LiveRun | undefined) {
    this.#looking = looking;
  }

  /** The run itself knows all of it: it is at its head, or another one. */
  forget(): void {
    this.#recorded = undefined;
  }

  /** The run was given away when it stood at `head` (virtual µs): all up to there can be gone to. */
  reaches(head: number): void {
    this.#recorded = { head, tape: [], history: undefined, window: undefined };
  }

  /** Virtual µs up to which the branch was played before the present run came by again; -1 if it is at its head. */
  get recordedHead(): number {
    return this.#recorded?.head ?? -1;
  }

  /** End of the branch (virtual µs). */
  headOf(run: LiveRun): number {
    return Math.max(this.recordedHead, run.playhead);
  }

  /** The run that was given away was replayed up to its head. */
  learn(whole: LiveRun, trace: string): void {
    if (this.#recorded !== undefined)
      this.#recorded = { ...this.#recorded, tape: whole.tape.items, trace };
  }

  /** Keeps what the replica that is looked at knows, too. */
  keepTape(run: LiveRun): void {
    if (this.#recorded !== undefined)
      this.#recorded = { ...this.#recorded, tape: this.tapeOf(run) };
  }

  /** The furthest instant of the branch whose trace is known, for whoever is given the run. */
  given(run: LiveRun): RunHead | undefined {
    const { head = -1, trace } = this.#recorded ?? {};
    if (trace !== undefined && head >= run.played) return { at: head, trace };
    const looked = this.#looking();
    const { played, playhead, sim } =
      looked !== undefined && looked.played > run.played ? looked : run;
    return played < 0
      ? undefined
      : { at: Math.max(played, Math.floor(playhead)), trace: sim.traceHash().hash };
  }

  /** The tape of the whole branch. */
  tapeOf(run: LiveRun): readonly TimelineItem[] {
    const recorded = this.#recorded;
    if (recorded === undefined) return run.tape.items;
    // A run that was given away has played nothing yet: what is looked at knows more than it.
    const looked = this.#looking()?.tape.items ?? [];
    return [run.tape.items, recorded.tape, looked].reduce((longest, tape) =>
      tape.length > longest.length ? tape : longest,
    );
  }

  /**
   * What happened in a stretch of the branch. Of an instant that is looked at, what its replay passed through is known
   * too: after a reload the run itself remembers little.
   */
  historyOf(run: LiveRun | undefined, query: HistoryQuery): SpaceTimeData {
    const whole = run === undefined ? undefined : this.#historyOf(run).history(query);
    const replayed = this.#looking()?.history.history(query);
    if (whole === undefined) return replayed ?? NO_HISTORY;
    return replayed !== undefined && replayed.since < whole.since ? replayed : whole;
  }

  /** The replica of a run that was given away and has hardly played yet: it knows what the run does not. */
  #deeper(run: LiveRun): LiveRun | undefined {
    const replica = this.#looking();
    return this.#recorded !== undefined && replica !== undefined && replica.played > run.played
      ? replica
      : undefined;
  }

  #historyOf(run: LiveRun): HistoryBuilder {
    return this.#recorded?.history ?? (this.#deeper(run) ?? run).history;
  }

  /**
   * What is remembered of the trace of the branch, by the run itself or by the replica of the instant that is looked
   * at: what reaches further back.
   */
  windowOf(run: LiveRun): TraceWindow {
    const whole = this.#windowOf(run);
    const replayed = this.#looking()?.window;
    return replayed !== undefined && replayed.since < whole.since ? replayed : whole;
  }

  #windowOf(run: LiveRun): TraceWindow {
    return this.#recorded?.window ?? (this.#deeper(run) ?? run).window;
  }

  /** The present run has come up to the head of its branch. @returns whether it just did */
  arrive(run: LiveRun): boolean {
    if (this.#recorded === undefined || run.played < this.#recorded.head) return false;
    this.#recorded = undefined;
    return true;
  }

  /** What is remembered of the branch that a run is on. */
  memoryOf(run: LiveRun): Memory {
    return { history: this.#historyOf(run), window: this.#windowOf(run) };
  }

  /** The run `from` is left for one that goes on from an earlier instant: what it was up to its head is remembered. */
  keep(from: LiveRun): void {
    this.#recorded = {
      head: Math.max(this.recordedHead, from.played),
      trace: this.recordedHead >= from.played ? this.#recorded?.trace : undefined,
      tape: this.tapeOf(from),
      ...this.memoryOf(from),
    };
  }

  /** What was remembered before the present run came by again. */
  get memory(): Memory | undefined {
    const { history, window } = this.#recorded ?? {};
    return history === undefined || window === undefined ? undefined : { history, window };
  }
}
