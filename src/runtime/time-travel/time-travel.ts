/**
 * Going back in time. Looking at the past shows a replica; letting time run there, or acting, brings the members to
 * that instant. The run up to its head stays what it was: played on untouched, it comes out the same, and a command
 * before the head begins another branch.
 */

import { adoptMemory } from '#runtime/time-travel/branch-memories.ts';
import { BranchesWithPasts } from '#runtime/time-travel/branches-with-pasts.ts';
import type { Branch, BranchState } from '#runtime/run/branches.ts';
import { compareBranches } from '#runtime/time-travel/replay/compare-branches.ts';
import type { Environment } from '#runtime/workers/environment.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import {
  leadsThere,
  OlderPast,
  type OlderSetup,
  type Proof,
} from '#runtime/time-travel/older-past.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { PastFiller } from '#runtime/time-travel/replay/checkpoint-backfill.ts';
import { WarmUp } from '#runtime/time-travel/replay/warm-up.ts';
import { AskedInstant } from '#runtime/time-travel/replay/asked-instant.ts';
import { proveGap, replayTo, type Replay } from '#runtime/time-travel/replay/replica.ts';
import { WholeBranch } from '#runtime/time-travel/whole-branch.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';
import { playStep } from '#runtime/playback/playback.ts';
import type { TimedCommand } from '#sim/run/spec.ts';
import type { BranchView, Notice, StepSize } from '#protocol/controller.ts';
import type { BranchComparison } from '#protocol/branch-comparison.ts';

/** What is known of a run that came back: everything is undefined for one that begins. */
export interface KnownPast {
  readonly branches: BranchState | undefined;
  readonly checkpoint: StoredCheckpoint | undefined;
  /** The first checkpoint of a run that cannot be replayed from nothing. */
  readonly origin: StoredCheckpoint | undefined;
  /** Of a run that another version of the engine had played up to an instant that matters. */
  readonly takenOver?: Pick<OlderSetup, 'spec' | 'from' | 'isPastLost'> | undefined;
}

/** A run from which its last command is taken back. */
export interface Undone {
  readonly replica: LiveRun;
  readonly at: number;
  readonly before: readonly TimedCommand[];
  readonly last: TimedCommand;
}

/** Wall ms that somebody looks at an instant before its replay is held against what was recorded after it. */
const IDLE_MILLIS = 300;

/** Mutable; owned by the conductor, called in turn. */
export class TimeTravel {
  readonly #environment: Environment;
  #branches = new BranchesWithPasts();
  /** The present branch up to its head. */
  readonly whole = new WholeBranch(() => this.looking);
  #replica: LiveRun | undefined;
  /** The past of a shared run that has been opened but not yet looked at. */
  #unseenPast: CheckpointCache | undefined;
  readonly #askedInstant = new AskedInstant();
  #looking = false;
  /** Where the run began: nothing before it ever was. */
  #origin = 0;
  /** The page knows that something has fallen away. */
  #isForgettingTold = false;
  /** Counts the instants that were asked for: a replay for an older one stops. */
  #lookNumber = 0;

  /** Wall µs at which the newest was asked for. */
  #lookedAt = 0;

  readonly #warmUp = new WarmUp();
  readonly #filler = new PastFiller();
  /** What another version of the engine played of the run, as long as it cannot be gone to. */
  #older: OlderPast | undefined;
  /** A difference between a replay and the run was told: one is enough to know. */
  #isDifferenceTold = false;
  readonly #onDiffers: (detail: string) => void;

  /** @param onDiffers a replay is not what was played, which is a defect: told once a run */
  constructor(environment: Environment, onDiffers: (detail: string) => void) {
    this.#environment = environment;
    this.#onDiffers = (detail) => {
      if (!this.#isDifferenceTold) onDiffers(detail);
      this.#isDifferenceTold = true;
    };
  }

  /** Another run. */
  begin({ branches, checkpoint, origin, takenOver }: KnownPast): void {
    this.#branches = new BranchesWithPasts(branches);
    this.whole.forget();
    this.#askedInstant.forget();
    this.#origin = origin?.at ?? 0;
    this.#isForgettingTold = takenOver !== undefined;
    this.#isDifferenceTold = false;
    this.leave();
    this.#older = takenOver && new OlderPast({ ...takenOver, origin, pool: this.branches.pool });
    for (const branch of this.branches.all) {
      const isTakenOver =
        takenOver !== undefined &&
        (branch === this.branches.current || leadsThere(branch, takenOver));
      const first = isTakenOver ? takenOver.from : origin;
      if (first === undefined) continue;
      this.branches.pastOf(branch.id).add(first);
      this.branches.pastOf(branch.id).beginsAt(first.at);
    }
    this.#lookedAt = this.#environment.now();
    this.#filler.end();
    if (checkpoint !== undefined) {
      this.past.add(checkpoint);
      this.#filler.begin(this.past);
    }
    if (branches !== undefined) this.whole.reaches(this.branches.current.head);
  }

  /** The earliest instant of the present branch (virtual µs) that can be gone to. */
  get #earliest(): number {
    return this.past.floor;
  }

  /**
   * What came before an instant cannot be gone to and the page is to be told: when that begins, and when somebody asks
   * for it.
   */
  takeForgotten(): Notice | undefined {
    if (this.#isForgettingTold || this.#earliest <= this.#origin) return undefined;
    this.#isForgettingTold = true;
    const since = this.#earliest;
    if (since !== this.#older?.from.at) return { type: 'past-forgotten', since };
    return { type: 'older-past', since, isLost: this.#older.isLost };
  }

  /**
   * Where the present version of the engine took the run over from another, as long as nothing earlier can be gone to.
   */
  get takenOverFrom(): StoredCheckpoint | undefined {
    return this.#older?.from;
  }

  /**
   * Whether a replay comes to what another version of the engine had played, if that has just become known: then
   * earlier instants are there.
   */
  takeProof(): Proof['type'] | undefined {
    const older = this.#older;
    const proof = older?.takeProof();
    if (proof?.type === 'other') this.#isForgettingTold = false;
    if (proof?.type !== 'same') return proof?.type;
    for (const past of this.branches.pasts)
      if (past.floor === older?.from.at) past.reachBack(proof.past.fork(past.floor));
    proof.past.clear();
    this.#older = undefined;
    return 'same';
  }

  /** Checkpoints of the present branch. */
  get past(): CheckpointCache {
    return this.branches.past;
  }

  get branches(): BranchesWithPasts {
    return this.#branches;
  }

  /** The instant that is looked at instead of the present, if one is. */
  get looking(): LiveRun | undefined {
    return this.#looking ? this.#replica : undefined;
  }

  /**
   * Replays a run that was given away up to where it was then, beside what is shown: its whole tape is known from then
   * on, as of a run that was played here.
   * @returns the hash of its trace there; undefined if another run took its place meanwhile
   */
  async learnGiven(run: LiveRun, head: number): Promise<string | undefined> {
    const { past, branches } = this;
    this.#unseenPast = past;
    const whole = await replayTo(
      head,
      this.#replay(run, { isStale: () => branches !== this.branches }),
    );
    if (whole === undefined) return undefined;
    const trace = whole.sim.traceHash().hash;
    if (past === this.past && this.whole.recordedHead === head) this.whole.learn(whole, trace);
    return trace;
  }

  /**
   * The present run has played an instant, perhaps one that it had played before: then its trace is what it was.
   * @param before the instant before it
   */
  passes(run: LiveRun, before: number): void {
    const missed = this.past.marks.missed(before, run.played, () => run.sim.traceHash().hash);
    if (missed !== undefined)
      this.#onDiffers(`the run played again up to ${missed.at} µs has another trace than it had`);
  }

  /** How a run is replayed: on the present branch, from its checkpoints, to its end, if nothing else is said. */
  #replay(run: LiveRun, own: Partial<Replay> = {}): Replay {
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
   * The run as it stood at an instant (virtual µs) that somebody asks about, while another is shown; undefined if it
   * cannot be gone to.
   */
  recall(run: LiveRun, at: number): Promise<LiveRun | undefined> | undefined {
    return at < this.#earliest
      ? undefined
      : this.#askedInstant.at(at, this.#replay(run, { onDiffers: this.#onDiffers }));
  }

  /** A replay that is under way gives up for what is asked for now. */
  beginLook(): number {
    this.#lookedAt = this.#environment.now();
    return ++this.#lookNumber;
  }

  #isOver(lookNumber: number): () => boolean {
    return () => lookNumber !== this.#lookNumber;
  }

  /**
   * Called often: after a reload, what lies before the checkpoint that was stored is replayed while nobody wants to go
   * anywhere.
   */
  fillPast(run: LiveRun): void {
    const { past } = this;
    if (this.#environment.now() - this.#lookedAt < IDLE_MILLIS * 1000) return;
    const lookNumber = this.#lookNumber;
    if (this.#older?.isOpen === true)
      return void this.#older.prove(this.#environment, this.#isOver(lookNumber));
    if (!this.#filler.wants(past)) return;
    const isStale = (): boolean => lookNumber !== this.#lookNumber || past !== this.past;
    void this.#filler.fill(this.#replay(run, { isStale, onDiffers: this.#onDiffers }), run.played);
  }

  /**
   * Looks at an instant of the present branch.
   * @param at virtual µs; at or after the head it is the present
   * @param lookNumber of {@link beginLook}, given before the turn began
   */
  async look(run: LiveRun, at: number, lookNumber: number): Promise<void> {
    const now = Math.max(this.#earliest, Math.floor(at));
    if (at < now - 1) this.#isForgettingTold = false;
    if (lookNumber !== this.#lookNumber) return;
    if (this.whole.recordedHead < 0 && now >= run.played) return this.leave();
    const replay = this.#replay(run, {
      known: this.#replica,
      isStale: this.#isOver(lookNumber),
      onDiffers: this.#onDiffers,
    });
    const until = Math.min(now, this.whole.headOf(run));
    // learnGiven adds checkpoints concurrently, and a replay from one of them knows less about earlier events. Start
    // the first look from the beginning, so that a link shows the same page on fast and slow machines.
    const isFirstLook = this.#unseenPast === this.past && this.whole.recordedHead >= 0;
    this.#unseenPast = undefined;
    const found = await replayTo(until, {
      ...replay,
      startBy: isFirstLook ? this.#earliest : undefined,
    });
    if (found === undefined) return;
    this.#replica = found;
    this.#looking = true;
    this.whole.keepTape(run);
    this.#proveLater(until, replay);
  }

  /**
   * The present run went on: what is to be replayed before anybody looks, is, and held against the checkpoints, each
   * once in a tab.
   */
  warmUp(run: LiveRun): void {
    const { past } = this;
    const from = this.#warmUp.next(run, past);
    if (from === undefined) return;
    this.#proveLater(
      from,
      this.#replay(run, { isStale: () => past !== this.past, onDiffers: this.#onDiffers }),
    );
  }

  /**
   * When nothing else was asked for a moment, what was replayed is held against the next checkpoint: once for each of
   * them.
   */
  #proveLater(at: number, replay: Replay): void {
    this.#environment.after(IDLE_MILLIS, () => {
      if (replay.isStale()) return;
      const gap = replay.past.takeUnproved(at);
      if (gap !== undefined)
        void proveGap(gap, replay).catch((error: unknown) => this.#onDiffers(String(error)));
    });
  }

  /** Looks at what was before a step of a size. */
  async lookBack(run: LiveRun, size: StepSize, lookNumber: number): Promise<void> {
    const from = (this.looking ?? run).played;
    const replay = this.#replay(run, { isStale: this.#isOver(lookNumber) });
    for (const base of [...this.past.times, this.#earliest]
      .filter((time) => time < from)
      .sort((a, b) => b - a)) {
      const steps = await replayTo(base, replay);
      if (steps === undefined) return;
      let last: number | undefined;
      for (let at = steps.played; at < from; at = steps.played) {
        last = at;
        await playStep(steps, size);
        steps.terminals.take();
        if (steps.played === at) break;
      }
      if (last !== undefined && (last > base || base === this.#earliest))
        return this.look(run, last, lookNumber);
    }
  }

  /** Back to the present run. */
  leave(): void {
    this.#looking = false;
    this.#replica = undefined;
  }

  /** The present run goes on as `run` from where the replica stood: what it was up to its head is remembered. */
  moved(from: LiveRun, run: LiveRun): void {
    adoptMemory(run, this.whole.memoryOf(from));
    this.branches.update(from.sim.spec().commands, this.whole.headOf(from));
    this.whole.keep(from);
    this.leave();
  }

  /** A command was accepted at `at`, before the head: the branch is left. @returns the branch that was left */
  branched(before: readonly TimedCommand[], at: number, memory = this.whole.memory): Branch {
    this.branches.update(before, this.whole.recordedHead);
    this.whole.forget();
    return this.branches.leave(before, at, memory);
  }

  /** A replica at the head of another branch; undefined if there is no such branch. */
  async headOfBranch(run: LiveRun, id: number): Promise<LiveRun | undefined> {
    const branch = this.branches.find(id);
    if (branch === undefined || id === this.branches.current.id) return undefined;
    this.branches.update(run.sim.spec().commands, this.whole.headOf(run));
    const spec = { ...run.sim.spec(), commands: branch.commands };
    return replayTo(branch.head, this.#replay(run, { spec, past: this.branches.pastOf(id) }));
  }

  /** A run that has just begun, at an instant to come (virtual µs). */
  ahead(run: LiveRun, at: number): Promise<LiveRun | undefined> {
    return replayTo(at, this.#replay(run));
  }

  /** How two branches differ; undefined if one of them is not there, or if something else was asked for meanwhile. */
  async compare(run: LiveRun, a: number, b: number): Promise<BranchComparison | undefined> {
    this.branches.update(run.sim.spec().commands, this.whole.headOf(run));
    const [left, right] = [a, b].map((id) => {
      const branch = this.branches.find(id);
      return branch === undefined ? undefined : { ...branch, past: this.branches.pastOf(id) };
    });
    if (left === undefined || right === undefined) return undefined;
    const lookNumber = this.#lookNumber;
    return compareBranches(
      this.#environment,
      run.sim.spec(),
      [left, right],
      this.#isOver(lookNumber),
    );
  }

  /** The present run `from` is left for another branch: it goes on as `run`, at the head of that. */
  switched(id: number, from: LiveRun, run: LiveRun): void {
    const memory = this.branches.goTo(id, this.whole.memoryOf(from));
    if (memory !== undefined) adoptMemory(run, memory);
    this.whole.forget();
    this.leave();
  }

  /**
   * The run as it was just before its last command that was played, without it and what came with it in the same
   * instant; undefined if there is none. `before` are the commands that it had, `at` is where it stands.
   */
  async beforeLastCommand(run: LiveRun): Promise<Undone | undefined> {
    const spec = run.sim.spec();
    const last = spec.commands.findLast((command) => command.at <= run.playhead);
    if (last === undefined || last.at < this.#earliest) return undefined;
    const first = spec.commands.findIndex((command) => command.at === last.at);
    const at = Math.max(this.#earliest, last.at - 1);
    const commands = spec.commands.slice(0, first);
    const replica = await replayTo(at, this.#replay(run, { spec: { ...spec, commands } }));
    return replica === undefined ? undefined : { replica, at, before: spec.commands, last };
  }

  /**
   * The present run goes on as `run`, without the command that was taken back.
   * @returns the branch that still has it
   */
  undone(from: LiveRun, run: LiveRun, { before, at }: Undone): Branch {
    const memory = this.whole.memoryOf(from);
    adoptMemory(run, memory);
    this.branches.update(before, this.whole.headOf(from));
    const left = this.branched(before, at, memory);
    this.leave();
    return left;
  }

  /** What is stored of the branches. */
  save(run: LiveRun): BranchState {
    this.branches.update(run.sim.spec().commands, this.whole.headOf(run));
    return this.branches.save();
  }

  /** The branches, for the page. */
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
