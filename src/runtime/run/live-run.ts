/**
 * One run while it is played in the page: the world, its members, its terminals, and what is shown and stored of it.
 * Plays one instant when it is told to; when that is, is the conductor's business. All methods are called in turn
 * (serial-queue.ts), so that nothing comes between the halves of an instant.
 */

import { actorNamesOf } from '#runtime/frame/build.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import { FeedBuilder } from '#runtime/feed/feed.ts';
import { HistoryBuilder } from '#runtime/feed/diagram.ts';
import type { MemberDetail } from '#runtime/frame/member-detail.ts';
import { MemberDetails } from '#runtime/run/member-details.ts';
import type { WorkerMemberHost } from '#runtime/workers/members.ts';
import type { RunStore } from '#runtime/run/store.ts';
import { RunFlights } from '#runtime/frame/run-flights.ts';
import { SafetyWatch, type LogRead, type SavedSafety } from '#runtime/run/safety-watch.ts';
import { TraceWindow } from '#runtime/explain/trace-window.ts';
import { TimelineBuilder, type TimelineState } from '#runtime/feed/timeline.ts';
import {
  nextProcessNumber,
  Terminals,
  type NextRun,
  type Shell,
} from '#runtime/terminal/terminals.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';
import type { ProgramRegistry } from '#terminal/program.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';
import type { BreakAction } from '#terminal/sim-command.ts';
import { simTime, type SimTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
import type { Checkpoint } from '#sim/simulator/checkpoint.ts';
import type { BreakAnswer } from '#sim/conditions/waits.ts';
import type { MemberResult } from '#sim/state/member-host.ts';
import type { RunSpec, TimedCommand } from '#sim/run/spec.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import type { FeedItem } from '#protocol/feed.ts';

/** What a reload brings back besides the members. */
export interface Resumed extends SavedSafety {
  readonly world: Bytes;
  readonly played: number;
  readonly now: number;
  readonly paused: boolean;
  readonly feedSeq: number;
  readonly tape: TimelineState;
  /** The newest facts that the page has seen, oldest first. */
  readonly feed: readonly FeedItem[];
  /** What was known of the members that do not run. */
  readonly details: readonly (readonly [actor: number, detail: MemberDetail])[];
  /** The trace blocks between the checkpoint and the present, and the violations found in them, in order. */
  readonly trace: readonly (Bytes | Violation)[];
}

/** Facts of the feed that a checkpoint keeps. */
const RECENT_MAX = 200;

export interface LiveRunSetup {
  readonly spec: RunSpec;
  readonly programs: ProgramRegistry;
  readonly shell: () => Shell;
  readonly host: WorkerMemberHost;
  /** Where the run is kept; undefined for one that is not. */
  readonly store: RunStore | undefined;
  readonly resumed: Resumed | undefined;
  readonly onNewRun: (next: NextRun) => void;
  /** A line is about breakpoints; undefined for a run that nobody types in. */
  readonly onBreak?: (action: BreakAction) => Promise<BreakAnswer>;
  /** It began on disks that were not empty; undefined: it did not. */
  readonly isFromDisks?: () => boolean;
  /** A recorded command did not fit the world. */
  readonly onRefused: (message: string) => void;
  /**
   * Virtual µs up to which this branch of the run was played before: a command accepted earlier begins another branch.
   */
  readonly head: () => number;
  /** That has happened; `before`: the commands of the branch that was left. */
  readonly onBranched: (before: readonly TimedCommand[]) => void;
  /** A member's own invariant does not hold. */
  readonly onAssertion: (member: string, message: string) => void;
  /** An instant was played, nothing was done in it yet. `before`: the one before it, -1 for none. */
  readonly onPlayed?: (run: LiveRun, before: number) => void;
}

/** Mutable; owned by the conductor. */
export class LiveRun {
  readonly sim: Simulator;
  readonly host: WorkerMemberHost;
  readonly terminals: Terminals;
  readonly tape: TimelineBuilder;
  readonly feed: FeedBuilder;
  readonly history: HistoryBuilder;
  /** The newest part of its trace, for those who ask why. */
  readonly window: TraceWindow;
  /** Who is who. */
  readonly actorNames: ActorNames;
  /** What is on its way. */
  readonly flights: RunFlights;
  readonly #details: MemberDetails;
  readonly #store: RunStore | undefined;
  readonly #onAssertion: LiveRunSetup['onAssertion'];
  readonly #onBranched: LiveRunSetup['onBranched'];
  readonly #onPlayed: LiveRunSetup['onPlayed'];
  readonly #head: LiveRunSetup['head'];
  /** The commands of before the world left them. */
  #left: readonly TimedCommand[] | undefined;
  readonly #recent: FeedItem[];
  readonly safety: SafetyWatch;
  #actors: readonly number[] = [];
  /** How many commands of the world have been accounted for. */
  #notedCommands: number;
  #played: number;
  /** Virtual µs up to which time has passed on the page; fractions of a µs while it runs slowly. */
  playhead: number;
  /** The visitor has stopped time: told to the store with the present, so that a reload does not start it again. */
  paused: boolean;
  /** Asked before each instant is played, if there is one; true: it has to wait. */
  gate: ((run: LiveRun) => Promise<boolean>) | undefined;
  /** Facts of the last instant, for single steps. */
  lastFacts = 0;

  constructor(setup: LiveRunSetup) {
    const { spec, resumed } = setup;
    this.host = setup.host;
    this.#store = setup.store;
    this.#onAssertion = setup.onAssertion;
    this.#onBranched = setup.onBranched;
    this.#onPlayed = setup.onPlayed;
    this.#head = setup.head;
    this.actorNames = actorNamesOf(() => this.sim);
    this.window = new TraceWindow(this.actorNames);
    this.history = new HistoryBuilder(this.actorNames);
    this.feed = new FeedBuilder(
      this.actorNames,
      resumed?.feedSeq ?? 0,
      resumed?.feed,
      this.history,
    );
    this.#recent = [...(resumed?.feed ?? [])];
    this.tape = new TimelineBuilder(resumed?.tape);
    this.feed.knowLeaders(this.tape.leaders);
    this.flights = new RunFlights(this);
    this.#details = new MemberDetails(this);
    this.safety = new SafetyWatch(() => this.sim, spec.options.profile, resumed);
    const starts = spec.commands.flatMap(({ command }) =>
      command.type === 'start' ? [command.process] : [],
    );
    this.terminals = new Terminals(
      {
        shell: setup.shell,
        sim: () => this.sim,
        playhead: () => this.playhead,
        ask: (q) => this.ask(q.actor, q.inspection),
        onNewRun: setup.onNewRun,
        onBreak:
          setup.onBreak ??
          (() => Promise.resolve({ text: 'not while looking back', failed: true })),
        violations: () => this.violations,
        isFromDisks: setup.isFromDisks ?? (() => false),
      },
      nextProcessNumber(starts),
    );
    const simSetup = {
      spec,
      programs: setup.programs,
      sink: { block: (bytes: Bytes): void => this.#block(bytes) },
      listener: {
        output: (process: string, stderr: boolean, data: Bytes): void =>
          this.terminals.output(process, stderr, data),
        member: (actor: number, trace: Bytes): void => {
          this.terminals.memberTrace(actor, trace);
          this.safety.listener.member(actor, trace);
        },
        call: this.safety.listener.call,
        refused: (_at: SimTime, message: string): void => setup.onRefused(message),
        branched: (before: readonly TimedCommand[], kept: number): void => {
          this.#left ??= before;
          this.#notedCommands = Math.min(this.#notedCommands, kept);
        },
      },
    };
    this.sim =
      resumed === undefined
        ? Simulator.begin(simSetup)
        : Simulator.restore(simSetup, resumed.world);
    this.#played = resumed?.played ?? -1;
    this.playhead = resumed?.now ?? 0;
    this.paused = resumed?.paused ?? false;
    this.#notedCommands = spec.commands.length;
    if (resumed !== undefined) this.#resume(resumed);
  }

  #resume(resumed: Resumed): void {
    this.#details.resume(resumed.details);
    for (const each of resumed.trace) {
      if (each instanceof Uint8Array) this.#block(each);
      else this.#violated(each);
    }
    if (resumed.now > this.sim.now) this.sim.advanceTo(simTime(resumed.now));
    for (const client of this.sim.core.clients.values())
      for (const process of client.processes.keys()) this.terminals.adopt(process);
  }

  /** Whether a reload comes back to it. */
  get isKept(): boolean {
    return this.#store?.works === true;
  }

  /** What is known of each member besides its status. */
  get details(): ReadonlyMap<number, MemberDetail> {
    return this.#details.known;
  }

  /** Asks the members of which something changed what the page shows of them. */
  refreshDetails(): Promise<void> {
    return this.#details.refresh();
  }

  /** Members that did something in the last instant. */
  get actors(): readonly number[] {
    return this.#actors;
  }

  /** Properties that were found violated since the run began. */
  get violations(): readonly string[] {
    return this.safety.violated;
  }

  /** The last instant that was played, -1 before the first. */
  get played(): number {
    return this.#played;
  }

  #block(bytes: Bytes): void {
    this.window.add(bytes);
    for (const item of this.feed.add(bytes)) {
      this.tape.add(item);
      this.#recent.push(item);
      this.lastFacts++;
    }
    if (this.#recent.length > 2 * RECENT_MAX)
      this.#recent.splice(0, this.#recent.length - RECENT_MAX);
  }

  /** Plays the next instant; false if it has to wait, or if nothing will ever happen again. */
  async runNextStep(): Promise<boolean> {
    const next = this.sim.nextStepAt();
    if (next === undefined || (await this.gate?.(this)) === true) return false;
    this.lastFacts = 0;
    const { work } = this.sim.collect();
    await this.#details.beforeKills(work);
    const [first] = work;
    const results =
      first !== undefined && work.length === 1
        ? [await this.host.perform(first)]
        : await Promise.all(work.map((w) => this.host.perform(w)));
    this.sim.complete(results);
    this.#report(results);
    const before = this.#played;
    this.#played = next;
    this.#onPlayed?.(this, before);
    this.playhead = Math.max(this.playhead, next);
    this.#actors = work.map(({ actor }) => actor);
    this.safety.look(
      next,
      this.#actors.flatMap((actor) => this.sim.core.slots[actor - 1] ?? []),
    );
    const logs = this.safety.logsDue(next);
    if (logs.length > 0) await this.#checkLogs(logs);
    for (const violation of this.safety.take()) this.#violated(violation);
    if (this.terminals.busy) {
      await this.terminals.pump(1);
    }
    this.keepCommands();
    return true;
  }

  /** Lets the world's clock come up to the playhead, so that a command is applied where the page shows the present. */
  catchUp(): void {
    const next = this.sim.nextStepAt();
    const at = Math.min(Math.floor(this.playhead), next ?? Infinity);
    if (at > this.sim.now) this.sim.advanceTo(simTime(at));
  }

  /** Time has passed without an instant: lines that waited for that go on where the page shows the present. */
  async pump(): Promise<void> {
    this.catchUp();
    await this.terminals.pump(0);
    this.keepCommands();
  }

  /** Has the store know where the playhead stands: to be called before the page is told. */
  keepPresent(): void {
    this.catchUp();
    this.#store?.present({
      now: Math.max(this.sim.now, this.#played),
      played: this.#played,
      paused: this.paused,
    });
  }

  /** A failed assertion stops its member; the page gets a report that carries the run. */
  #report(results: readonly MemberResult[]): void {
    for (const { actor, outputs } of results) {
      const halt = outputs.at(-1)?.halt;
      if (halt?.type === 'assertion')
        this.#onAssertion(this.actorNames.actorName(actor), halt.message);
    }
  }

  async #checkLogs(logs: readonly LogRead[]): Promise<void> {
    const answers = await Promise.all(logs.map(({ actor, question }) => this.ask(actor, question)));
    for (const [i, { check }] of logs.entries()) check(answers[i]);
  }

  #violated({ at, property, detail }: Violation): void {
    const item = this.feed.note(at, { type: 'violated', property, detail });
    this.tape.add(item);
    this.#recent.push(item);
  }

  /** Stores the commands that were accepted; gives how many. A branch that they begin is told. */
  keepCommands(): number {
    const accepted = this.sim.commandCount - this.#notedCommands;
    if (accepted === 0) return 0;
    const { commands } = this.sim.spec();
    const left =
      this.#left ??
      (this.#played < this.#head() ? commands.slice(0, this.#notedCommands) : undefined);
    this.#store?.commands(commands, this.#left !== undefined);
    this.#notedCommands = commands.length;
    this.#left = undefined;
    if (left !== undefined) this.#onBranched(left);
    return accepted;
  }

  /** The newest facts, oldest first: what a page that comes back to this run should show. */
  get recentFacts(): readonly FeedItem[] {
    return this.#recent.slice(-RECENT_MAX);
  }

  /** Asks a member; undefined if it does not run. */
  ask(actor: number, question: InspectQuery): Promise<Serializable> {
    return this.host.inspect(actor, question);
  }

  /** The whole run at this moment, and what the page remembers of it. */
  async checkpoint(): Promise<{ readonly checkpoint: Checkpoint; readonly view: Serializable }> {
    const members = await Promise.all(
      this.sim.core.slots.map((slot) => this.host.checkpoint(slot.actor)),
    );
    const tape = this.tape.save() as unknown as Serializable; // plain data; interfaces have no index signature
    const feed = this.#recent.slice(-RECENT_MAX) as unknown as Serializable; // as above
    const silent = this.sim.core.slots
      .filter((slot) => slot.life !== 'up' && slot.life !== 'frozen')
      .map((slot) => slot.actor);
    const details = [...this.details].filter(([actor]) =>
      silent.includes(actor),
    ) as unknown as Serializable; // as above
    return {
      checkpoint: { world: this.sim.save(), members },
      view: { feedSeq: this.feed.seq, tape, feed, details, ...this.safety.save() },
    };
  }
}
