/**
 * Rewinding. Viewing the past shows a replica. Playing or acting there restores the real members to
 * that time. Replaying up to the head gives the same result, and a command before the head starts a
 * new branch.
 *
 * Nothing is ever run backward. The engine is deterministic, so the state at any time follows from
 * the seed and the branch's commands up to that time. The rest of this folder keeps these
 * invariants:
 *
 * - The commands are the only source of truth. A checkpoint just shortens a replay, so evicting one
 *   changes no result. The exception is a branch's floor, before which nothing is replayed.
 * - A moment is a whole microsecond with all of its steps. The run rests only between microseconds,
 *   and the user's commands go into the one after the displayed moment. A time therefore names one
 *   position on a branch, whatever is done next.
 * - A branch's past never changes. A command before the head forks it, which is why checkpoints and
 *   trace marks up to the fork can be shared, and why none ever needs to be invalidated.
 * - A replica has no workers and no storage, so a seek can be abandoned at any step without
 *   cleanup.
 * - Replays are checked against the original run. One hidden source of nondeterminism would
 *   otherwise show a plausible past that never happened.
 */

import { adoptBranchHistory } from '#runtime/time-travel/branch-history-cache.ts';
import { CheckpointedBranchTree } from '#runtime/time-travel/checkpointed-branch-tree.ts';
import type { Branch, BranchState } from '#runtime/run/branches.ts';
import { compareBranches } from '#runtime/time-travel/replay/compare-branches.ts';
import type { WorkerEnvironment } from '#runtime/workers/environment.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import {
  sharesOlderPast,
  OlderPast,
  type OlderSetup,
  type OlderPastResult,
} from '#runtime/time-travel/older-past.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { CheckpointBackfill } from '#runtime/time-travel/replay/checkpoint-backfill.ts';
import { HistoryRebuild } from '#runtime/time-travel/replay/history-rebuild.ts';
import { WarmUp } from '#runtime/time-travel/replay/warm-up.ts';
import { CachedReplay } from '#runtime/time-travel/replay/cached-replay.ts';
import {
  verifyInterval,
  replayTo,
  type ReplayToOptions,
} from '#runtime/time-travel/replay/replica.ts';
import { WholeBranch } from '#runtime/time-travel/whole-branch.ts';
import type { RunHead } from '#runtime/run/run-head.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';
import { lastAction, type Action } from '#runtime/run/actions.ts';
import { previousStop, StepTrail } from '#runtime/time-travel/step-back.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { BranchView, Notice, StepSize } from '#protocol/controller.ts';
import type { BranchComparison } from '#protocol/branch-comparison.ts';

/** The past of a restored run. All fields are undefined for a new run. */
export interface RestoredPast {
  readonly branches: BranchState | undefined;
  readonly checkpoint: StoredCheckpoint | undefined;
  /** The first checkpoint of a run that cannot be replayed from empty disks. */
  readonly origin: StoredCheckpoint | undefined;
  /** Set if another engine version played a part of the run that this one may not reproduce. */
  readonly takenOver?: Pick<OlderSetup, 'spec' | 'from' | 'isPastLost'> | undefined;
}

/** A run with its last action undone. */
export interface UndoResult {
  readonly replica: LiveRun;
  readonly action: Action;
}

/** Idle wall time, in ms, before a viewed replay is verified against the next checkpoint. */
const IDLE_MILLIS = 300;

/** Mutable. Owned by the controller, which serializes calls. */
export class TimeTravel {
  readonly #environment: WorkerEnvironment;
  #branches = new CheckpointedBranchTree();
  /** The current branch up to its head. */
  readonly whole = new WholeBranch(() => this.viewedPast);
  readonly trail = new StepTrail();
  #replica: LiveRun | undefined;
  /** Checkpoints of a shared run that has been opened but not yet viewed. */
  #unseenPast: CheckpointCache | undefined;
  readonly #cachedReplay = new CachedReplay();
  #isRewound = false;
  /** Start time of the run. */
  #origin = 0;
  /** Whether the UI has been notified that early times are unreachable. */
  #isEvictionReported = false;
  /** Where a replay ended because the run grew too large, until the UI is notified. */
  #stoppedAt: number | undefined;
  /**
   * Seek counter, used to cancel the replays of superseded seeks. Dragging the timeline requests
   * times faster than they can be replayed, and only the last one matters.
   */
  #seekId = 0;

  /** Wall time of the latest seek, in µs. */
  #lastSeekAt = 0;

  readonly #warmUp = new WarmUp();
  readonly #filler = new CheckpointBackfill();
  readonly #rebuild = new HistoryRebuild();
  /** The part of the run played by another engine version, while it is unreachable. */
  #older: OlderPast | undefined;
  /** Whether a replay mismatch has been reported. Only the first is. */
  #isMismatchReported = false;
  readonly #reportMismatch: (detail: string) => void;

  /** @param onDiffers called at most once per run if a replay diverges, which indicates a bug */
  constructor(environment: WorkerEnvironment, onDiffers: (detail: string) => void) {
    this.#environment = environment;
    this.#reportMismatch = onDiffers;
  }

  /** Reports a mismatch in the current run. A replay can outlast its run, and is then ignored. */
  get #onDiffers(): (detail: string) => void {
    const branches = this.#branches;
    return (detail) => {
      if (branches !== this.#branches || this.#isMismatchReported) return;
      this.#isMismatchReported = true;
      this.#reportMismatch(detail);
    };
  }

  /** Resets the state for a different run. */
  begin({ branches, checkpoint, origin, takenOver }: RestoredPast): void {
    this.#branches = new CheckpointedBranchTree(branches);
    this.whole.forget();
    this.trail.forgetAfter(-1);
    this.#cachedReplay.forget();
    this.#origin = origin?.at ?? 0;
    this.#isEvictionReported = takenOver !== undefined;
    this.#isMismatchReported = false;
    this.#stoppedAt = undefined;
    this.leave();
    this.#older = takenOver && new OlderPast({ ...takenOver, origin, pool: this.branches.pool });
    for (const branch of this.branches.all) {
      const isTakenOver =
        takenOver !== undefined &&
        (branch === this.branches.current || sharesOlderPast(branch, takenOver));
      const first = isTakenOver ? takenOver.from : origin;
      if (first === undefined) continue;
      this.branches.pastOf(branch.id).add(first);
      this.branches.pastOf(branch.id).beginsAt(first.at);
    }
    this.#lastSeekAt = this.#environment.now();
    this.#filler.end();
    this.#rebuild.forget();
    if (checkpoint !== undefined) {
      this.past.add(checkpoint);
      this.#filler.begin(this.past);
    }
    if (branches !== undefined) this.whole.reaches(this.branches.current.head);
  }

  /** Earliest reachable time on the current branch, in virtual µs. */
  get #earliest(): number {
    return this.past.floor;
  }

  /**
   * Returns a notice when early times first become unreachable, and again when the user seeks to
   * one.
   */
  takeEvictionNotice(): Notice | undefined {
    if (this.#isEvictionReported || this.#earliest <= this.#origin) return undefined;
    this.#isEvictionReported = true;
    const since = this.#earliest;
    if (since !== this.#older?.from.at) return { type: 'past-forgotten', since };
    return { type: 'older-past', since, isLost: this.#older.isLost };
  }

  /** Returns a notice if a replay has just ended early because the run grew too large. */
  takeSizeNotice(): Notice | undefined {
    const at = this.#stoppedAt;
    this.#stoppedAt = undefined;
    return at === undefined ? undefined : { type: 'replay-too-large', at };
  }

  /**
   * The checkpoint at which this engine took over from another version, while earlier times are
   * unreachable.
   */
  get takenOverFrom(): StoredCheckpoint | undefined {
    return this.#older?.from;
  }

  /**
   * Returns whether a replay matched the other engine version, if that just became known. A match
   * makes earlier times reachable.
   */
  takeProof(): OlderPastResult['type'] | undefined {
    const older = this.#older;
    const proof = older?.takeProof();
    if (proof?.type === 'other') this.#isEvictionReported = false;
    if (proof?.type !== 'same') return proof?.type;
    for (const past of this.branches.pasts)
      if (past.floor === older?.from.at) past.prependFrom(proof.past.fork(past.floor));
    proof.past.clear();
    this.#older = undefined;
    return 'same';
  }

  /** Checkpoints of the current branch. */
  get past(): CheckpointCache {
    return this.branches.past;
  }

  get branches(): CheckpointedBranchTree {
    return this.#branches;
  }

  /** The replica being viewed instead of the present, if any. */
  get viewedPast(): LiveRun | undefined {
    return this.#isRewound ? this.#replica : undefined;
  }

  /**
   * Replays a shared run to its head in the background, so that its full timeline is available.
   * @returns the trace hash at the head, or undefined if the run was replaced or is too large
   */
  async replaySharedRun(
    run: LiveRun,
    head: Pick<RunHead, 'at'> & Partial<RunHead>,
  ): Promise<string | undefined> {
    const { past, branches } = this;
    this.#unseenPast = past;
    const whole = await replayTo(
      head.at,
      this.#replay(run, { guardAfter: -1, isStale: () => branches !== this.branches }),
    );
    if (whole === undefined) return undefined;
    const trace = whole.playhead < head.at ? undefined : whole.sim.traceHash().hash;
    if (past !== this.past || this.whole.recordedHead !== head.at) return trace;
    if (trace === undefined) this.#stoppedAt = whole.playhead;
    // With the original hash, sharing the run again still includes the part that was not replayed.
    this.whole.learn(whole, trace ?? head.trace);
    return trace;
  }

  /**
   * Called after each step of the current run. If the step is a repeat, verifies it against the
   * trace marks.
   * @param before time of the previous step
   */
  passes(run: LiveRun, before: number): void {
    const missed = this.past.marks.missed(before, run.played, () => run.sim.traceHash().hash);
    if (missed !== undefined)
      this.#onDiffers(`replay to ${missed.at} µs: the trace differs from the original`);
  }

  /**
   * Builds replay options. By default, a replay uses the current branch's checkpoints and is never
   * canceled.
   */
  #replay(run: LiveRun, own: Partial<ReplayToOptions> = {}): ReplayToOptions {
    return {
      environment: this.#environment,
      spec: run.sim.spec(),
      past: this.past,
      known: undefined,
      isStale: () => false,
      ...own,
    };
  }

  /**
   * Returns the run at a time (virtual µs) that is queried while another is displayed, or undefined
   * if it is unreachable.
   * @param since an earlier time that the result's trace should reach back to
   */
  recall(run: LiveRun, at: number, since?: number): Promise<LiveRun | undefined> | undefined {
    const startBy = since === undefined ? undefined : Math.max(since, this.#earliest);
    return at < this.#earliest
      ? undefined
      : this.#cachedReplay.at(at, {
          ...this.#replay(run, { onDiffers: this.#onDiffers }),
          startBy,
        });
  }

  /** Returns the head to share the run with, which is at or after each of its bookmarks. */
  async sharedHead(run: LiveRun): Promise<RunHead | undefined> {
    const head = await this.whole.given(run, this.#environment);
    const at = this.branches.bookmarks.findLast(({ here }) => here)?.at ?? 0;
    if (head === undefined || at <= head.at || at > this.whole.recordedHead) return head;
    const replica = await replayTo(
      at,
      this.#replay(run, { guardAfter: this.past.times.at(-1) ?? -1 }),
    );
    return replica && { at: replica.moment, trace: replica.sim.traceHash().hash };
  }

  /** Starts a seek, canceling any replay in progress. */
  startSeek(): number {
    this.#lastSeekAt = this.#environment.now();
    return ++this.#seekId;
  }

  /** Returns an ID for a seek that follows the one in progress, and is canceled along with it. */
  continueSeek(): number {
    this.#lastSeekAt = this.#environment.now();
    return this.#seekId;
  }

  #isOver(seekId: number): () => boolean {
    return () => seekId !== this.#seekId;
  }

  /** Rebuilds missing history and checkpoints while the user is not seeking. Called frequently. */
  backfill(run: LiveRun): void {
    const { past } = this;
    if (this.#environment.now() - this.#lastSeekAt < IDLE_MILLIS * 1000) return;
    const seekId = this.#seekId;
    if (this.#older?.isOpen === true)
      return void this.#older.prove(this.#environment, this.#isOver(seekId));
    const isStale = (): boolean => seekId !== this.#seekId || past !== this.past;
    const replay = (): ReplayToOptions =>
      this.#replay(run, { isStale, onDiffers: this.#onDiffers });
    // The history comes first, because its replay also leaves checkpoints.
    if (this.#rebuild.advance(run, this.whole.memoryOf(run), past, replay)) return;
    if (this.#filler.wants(past)) void this.#filler.fill(replay(), run.played);
  }

  /** Adds the history that {@link backfill} has rebuilt. Returns whether there was any. */
  adoptRebuiltHistory(run: LiveRun): boolean {
    return this.#rebuild.finish(run, this.whole.memoryOf(run), this.past);
  }

  /**
   * Views a point in time on the current branch.
   * @param at time in virtual µs; at or after the head means the present
   * @param lookNumber the result of {@link startSeek}, obtained before this call was queued
   */
  async look(run: LiveRun, at: number, seekId: number): Promise<void> {
    const now = Math.max(this.#earliest, Math.floor(at));
    if (at < now - 1) this.#isEvictionReported = false;
    if (seekId !== this.#seekId) return;
    if (this.whole.recordedHead < 0 && now >= run.moment) return this.leave();
    const replay = this.#replay(run, {
      known: this.#replica,
      isStale: this.#isOver(seekId),
      onDiffers: this.#onDiffers,
    });
    const until = Math.min(now, Math.floor(this.whole.headOf(run)));
    // `replaySharedRun` adds checkpoints concurrently, and a replay from one of them knows less
    // about earlier events. Replay the first seek from the start, so that a link shows the same
    // page on fast and slow machines.
    const isFirstLook = this.#unseenPast === this.past && this.whole.recordedHead >= 0;
    this.#unseenPast = undefined;
    const measuredTo = isFirstLook ? run.played : (this.past.times.at(-1) ?? -1);
    const found = await replayTo(until, {
      ...replay,
      startBy: isFirstLook ? this.#earliest : undefined,
      guardAfter: until > run.played ? measuredTo : undefined,
    });
    if (found === undefined) return;
    this.#replica = found;
    this.#isRewound = true;
    this.whole.recordTimeline(run);
    if (found.playhead < until) this.#stoppedAt = found.playhead;
    else this.#verifyWhenIdle(until, replay);
  }

  /**
   * Schedules any due warm-up replay as the run advances. Each runs once per tab and is verified
   * against the checkpoints.
   */
  warmUp(run: LiveRun): void {
    const { past } = this;
    const from = this.#warmUp.next(run, past);
    if (from === undefined) return;
    this.#verifyWhenIdle(
      from,
      this.#replay(run, { isStale: () => past !== this.past, onDiffers: this.#onDiffers }),
    );
  }

  /**
   * After a short idle period, verifies the replay against the next checkpoint. Each checkpoint is
   * verified once.
   */
  #verifyWhenIdle(at: number, replay: ReplayToOptions): void {
    this.#environment.after(IDLE_MILLIS, () => {
      if (replay.isStale()) return;
      const gap = replay.past.takeUnverified(at);
      if (gap !== undefined)
        void verifyInterval(gap, replay).catch((error: unknown) =>
          replay.onDiffers?.(String(error)),
        );
    });
  }

  /** Steps backward by the given size. */
  async lookBack(run: LiveRun, size: StepSize, seekId: number): Promise<void> {
    const shown = this.viewedPast ?? run;
    const replay = this.#replay(run, { isStale: this.#isOver(seekId) });
    const moment =
      this.trail.startOf(size, shown.moment) ??
      (await previousStop(shown, size, this.lastAction(shown), replay));
    if (moment !== undefined) await this.look(run, moment, seekId);
  }

  /** Returns the last action of a run or a replica on the current branch. */
  lastAction(run: LiveRun): Action | undefined {
    return lastAction(run.sim.spec().commands, this.branches.actions, run.moment);
  }

  /** Returns to the present. */
  leave(): void {
    this.#isRewound = false;
    this.#replica = undefined;
  }

  /**
   * Called when `run` replaces the current run at the replica's time. Keeps the old run's history
   * up to its head.
   */
  moved(from: LiveRun, run: LiveRun): void {
    adoptBranchHistory(run, this.whole.memoryOf(from));
    this.branches.update(from.sim.spec().commands, this.whole.headOf(from));
    this.whole.keep(from);
    this.leave();
  }

  /**
   * Forks the branch after the moment `at`.
   * @returns the old branch
   */
  branched(before: readonly TimedCommand[], at: number, memory = this.whole.memory): Branch {
    this.branches.update(before, this.whole.recordedHead);
    this.whole.forget();
    this.trail.forgetAfter(at);
    return this.branches.leave(before, at, memory);
  }

  /** Returns a replica at the head of another branch, or undefined if there is no such branch. */
  async headOfBranch(run: LiveRun, id: number): Promise<LiveRun | undefined> {
    const branch = this.branches.find(id);
    if (branch === undefined || id === this.branches.current.id) return undefined;
    this.branches.update(run.sim.spec().commands, this.whole.headOf(run));
    const spec = { ...run.sim.spec(), commands: branch.commands };
    return replayTo(branch.head, this.#replay(run, { spec, past: this.branches.pastOf(id) }));
  }

  /** Returns a replica of a newly started run at a future time (virtual µs). */
  ahead(run: LiveRun, at: number): Promise<LiveRun | undefined> {
    return replayTo(at, this.#replay(run));
  }

  /**
   * Compares two branches. Returns undefined if either is missing or the request was superseded.
   */
  async compare(run: LiveRun, a: number, b: number): Promise<BranchComparison | undefined> {
    this.branches.update(run.sim.spec().commands, this.whole.headOf(run));
    const [left, right] = [a, b].map((id) => {
      const branch = this.branches.find(id);
      return branch === undefined ? undefined : { ...branch, past: this.branches.pastOf(id) };
    });
    if (left === undefined || right === undefined) return undefined;
    const seekId = this.#seekId;
    return compareBranches(this.#environment, run.sim.spec(), [left, right], this.#isOver(seekId));
  }

  /** Called when `run`, at the head of another branch, replaces the current run `from`. */
  switched(id: number, from: LiveRun, run: LiveRun): void {
    const memory = this.branches.goTo(id, this.whole.memoryOf(from));
    if (memory !== undefined) adoptBranchHistory(run, memory);
    this.trail.forgetAfter(-1);
    this.whole.forget();
    this.leave();
  }

  /** Replays to the moment before the last action. Returns undefined if there is none in reach. */
  async beforeLastAction(run: LiveRun): Promise<UndoResult | undefined> {
    const action = this.lastAction(run);
    const moment = Math.max(0, action?.before ?? 0);
    if (action === undefined || moment < this.#earliest) return undefined;
    const whole = run.sim.spec();
    const spec = { ...whole, commands: whole.commands.filter(({ at }) => at <= action.before) };
    const replica = await replayTo(moment, this.#replay(run, { spec, startBy: action.before }));
    return replica && { replica, action };
  }

  /**
   * Called when `run`, without the undone action, replaces the current run.
   * @returns the branch that still has the action
   */
  undone(from: LiveRun, run: LiveRun, { action }: UndoResult): Branch {
    const before = from.sim.spec().commands;
    const memory = this.whole.memoryOf(from);
    adoptBranchHistory(run, memory);
    this.branches.update(before, this.whole.headOf(from));
    const left = this.branched(before, action.before, memory);
    // After an Undo in the past, the branch also has later actions, which were not undone.
    if (action.commands.at(-1)?.at === before.at(-1)?.at) this.branches.markUndone(left);
    this.leave();
    return left;
  }

  /** Returns the branch state to persist. */
  save(run: LiveRun): BranchState {
    this.branches.update(run.sim.spec().commands, this.whole.headOf(run));
    return this.branches.save();
  }

  /** Returns the branches for the UI. */
  view(run: LiveRun): readonly BranchView[] {
    const { current } = this.branches;
    return this.branches.all.map(({ id, name, parent, forkedAt, head }) => ({
      id,
      name,
      parent,
      forkedAt,
      head: id === current.id ? this.whole.headOf(run) : head,
      current: id === current.id,
    }));
  }
}
