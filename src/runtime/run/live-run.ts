/**
 * A run in the browser: the simulator, members, terminals, UI state and persistence. The controller
 * decides when each step runs. All calls are serialized (see serial-queue.ts), so nothing
 * interleaves with the two halves of a step.
 */

import type { InspectResult } from '#etcd/server/contract/inspection.ts';
import { RequestLog } from '#runtime/client-panel/request-log.ts';
import type { SavedRequests } from '#runtime/client-panel/saved-requests.ts';
import type { SavedRequests1 } from '#runtime/client-panel/saved-requests-1.ts';
import type { ClientActor, Process } from '#sim/state/client.ts';
import type { ClientCallEvent } from '#sim/state/sim-state.ts';
import { isLoaded } from '#sim/state/sim-member.ts';
import { actorNamesOf } from '#runtime/frame/build.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import { FeedBuilder, type UnfinishedFeed } from '#runtime/feed/feed.ts';
import { runningPrograms } from '#runtime/feed/running-programs.ts';
import { HistoryBuilder } from '#runtime/feed/diagram.ts';
import type { MemberDetail } from '#runtime/frame/member-detail.ts';
import { halts, kills, MemberDetails } from '#runtime/run/member-details.ts';
import { OverwrittenEntries, type OverwrittenEntry } from '#runtime/run/overwritten-entries.ts';
import type { WorkerMemberHost } from '#runtime/workers/members.ts';
import type { ActionSpan } from '#runtime/run/actions.ts';
import type { RunStore } from '#runtime/run/store.ts';
import { RunFlights } from '#runtime/frame/run-flights.ts';
import { SafetyMonitor, type LogRead, type SavedSafety } from '#runtime/run/safety-monitor.ts';
import { TraceWindow } from '#runtime/explain/trace-window.ts';
import { TimelineBuilder, type TimelineState } from '#runtime/feed/timeline.ts';
import {
  nextProcessNumber,
  TERMINAL_CLIENT,
  Terminals,
  type NextRun,
} from '#runtime/terminal/terminals.ts';
import type { Shell } from '#runtime/terminal/terminal.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';
import type { ProgramRegistry } from '#terminal/program.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';
import type { BreakAction } from '#terminal/sim-command.ts';
import { elementAt } from '#base/assert.ts';
import { simTime, type SimTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { asSerializable, type Serializable } from '#base/serializable.ts';
import type { Checkpoint } from '#sim/simulator/checkpoint.ts';
import type { BreakCommandResult } from '#sim/conditions/waits.ts';
import type { MemberResult } from '#sim/state/member-host.ts';
import type { RunSpec, TimedCommand } from '#sim/commands/spec.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { FEED_MAX, trimFeed } from '#protocol/trim-feed.ts';
import { VIOLATION_FORMAT } from '#runtime/run/stored-violations.ts';

/** State restored after a reload, apart from the members. */
export interface ResumedRunState extends SavedSafety {
  readonly world: Bytes;
  readonly played: number;
  readonly now: number;
  readonly paused: boolean;
  readonly feedSeq: number;
  readonly tape: TimelineState;
  /** The most recent feed items sent to the UI, oldest first. */
  readonly feed: readonly FeedItem[];
  /** Last known details of stopped members. */
  readonly details: readonly (readonly [actor: number, detail: MemberDetail])[];
  readonly overwritten?: readonly OverwrittenEntry[];
  readonly requests?: SavedRequests | SavedRequests1;
  readonly unfinishedFeed?: UnfinishedFeed;
}

/** Number of feed items saved in a checkpoint. */
const RECENT_MAX = 200;
/** Without any latency, a busy client could keep one microsecond from ever ending. */
const BATCHES_MAX = 1000;

export interface LiveRunSetup {
  readonly spec: RunSpec;
  readonly programs: ProgramRegistry;
  readonly shell: () => Shell;
  readonly host: WorkerMemberHost;
  /** Storage for the run, or undefined if it is not persisted. */
  readonly store: RunStore | undefined;
  readonly resumed: ResumedRunState | undefined;
  readonly onNewRun: (next: NextRun) => void;
  /** Handles `play break` commands. Undefined for non-interactive runs. */
  readonly onBreak?: (action: BreakAction) => Promise<BreakCommandResult>;
  /** Returns whether the run started from non-empty disks. Defaults to false. */
  readonly isFromDisks?: () => boolean;
  /** Called when the simulator rejects a recorded command. */
  readonly onRefused: (message: string) => void;
  /**
   * Returns how far this branch has already run, in virtual µs. A command accepted before that time
   * starts a new branch.
   */
  readonly head: () => number;
  /** Called when a new branch starts after `at`. `before` holds the old branch's commands. */
  readonly onBranched: (before: readonly TimedCommand[], at: number) => void;
  /** Called when an action has recorded a command. */
  readonly onAction?: ((action: ActionSpan) => void) | undefined;
  /** Called between the batches of one microsecond, in a state that is never displayed. */
  readonly onMidStep?: ((run: LiveRun) => Promise<void>) | undefined;
  /** Called when an assertion fails inside a member. */
  readonly onAssertion: (member: string, message: string) => void;
  /** Called after a step. `before` is the previous step's time, or -1. */
  readonly onPlayed?: ((run: LiveRun, before: number) => void) | undefined;
}

/** Mutable. Owned by the controller. */
export class LiveRun {
  readonly sim: Simulator;
  readonly host: WorkerMemberHost;
  readonly terminals: Terminals;
  readonly timeline: TimelineBuilder;
  readonly feed: FeedBuilder;
  readonly history: HistoryBuilder;
  /** The most recent part of the trace, used for explanations. */
  readonly window: TraceWindow;
  readonly actorNames: ActorNames;
  readonly flights: RunFlights;
  readonly overwritten: OverwrittenEntries;
  readonly requests: RequestLog;
  readonly #details: MemberDetails;
  /** Undefined while the run is not persisted. */
  store: RunStore | undefined;
  readonly #events: Pick<
    LiveRunSetup,
    'onAssertion' | 'onBranched' | 'onAction' | 'onMidStep' | 'onPlayed' | 'head'
  >;
  /** Time of the current action's first command, once it has one. */
  #actionFrom: number | undefined;
  readonly #unsavedActions: ActionSpan[] = [];
  /** The command list from before the simulator branched. */
  #left: readonly TimedCommand[] | undefined;
  #recent: FeedItem[];
  readonly safety: SafetyMonitor;
  #actors: readonly number[] = [];
  /** Number of the simulator's commands that have been processed for storage. */
  #notedCommands: number;
  #played: number;
  /** Playback position in virtual µs. May be fractional at slow speeds. */
  playhead: number;
  /**
   * Whether the user has paused. Stored with the current position, so the run stays paused after a
   * reload.
   */
  paused: boolean;
  /** Optional hook called before each step. Returning true holds the step back. */
  gate: ((run: LiveRun) => Promise<boolean>) | undefined;
  /** Number of feed items produced by the last step. Used for single-stepping. */
  lastFacts = 0;

  constructor(setup: LiveRunSetup) {
    const { spec, resumed } = setup;
    this.host = setup.host;
    this.store = setup.store;
    const { onAssertion, onBranched, onAction, onMidStep, onPlayed, head } = setup;
    this.#events = { onAssertion, onBranched, onAction, onMidStep, onPlayed, head };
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
    this.timeline = new TimelineBuilder(resumed?.tape);
    this.feed.restoreLeaders(this.timeline.leaders);
    this.feed.isAbandoned = (actor, call) => {
      const client = this.sim.core.clients.get(actor);
      return client?.name === TERMINAL_CLIENT && client.calls.get(call) === undefined;
    };
    this.flights = new RunFlights(this);
    this.#details = new MemberDetails(this);
    this.overwritten = new OverwrittenEntries(this, resumed?.overwritten);
    this.requests = new RequestLog(this);
    this.safety = new SafetyMonitor(() => this.sim, spec.options.profile, resumed);
    const starts = spec.commands.flatMap(({ command }) =>
      command.type === 'start' ? [command] : [],
    );
    const withKeyboard = new Set(
      starts.filter(({ stdin }) => stdin === undefined).map(({ process }) => process),
    );
    this.terminals = new Terminals(
      {
        shell: setup.shell,
        sim: () => this.sim,
        playhead: () => this.playhead,
        ask: (q) => this.ask(q.actor, q.inspection),
        onNewRun: setup.onNewRun,
        onLine: () => void (this.#actionFrom = undefined),
        onBreak:
          setup.onBreak ??
          (() => Promise.resolve({ text: 'not available while viewing the past', failed: true })),
        violations: () => this.violations,
        isFromDisks: setup.isFromDisks ?? (() => false),
      },
      nextProcessNumber(starts.map(({ process }) => process)),
    );
    const simSetup = {
      spec,
      programs: setup.programs,
      sink: { block: (bytes: Bytes): void => this.#block(bytes) },
      listener: {
        started: (process: Process): void => {
          this.requests.started(process);
          if (withKeyboard.has(process.name)) this.terminals.replayed(process);
        },
        output: (process: string, stderr: boolean, data: Bytes): void => {
          this.terminals.output(process, stderr, data);
          this.requests.output(process, stderr, data);
        },
        woken: (process: string): void => this.requests.records.woken(process),
        exited: (process: string, code: number): void => this.requests.exited(process, code),
        member: (actor: number, trace: Bytes): void => {
          this.terminals.memberTrace(actor, trace);
          this.safety.listener.member(actor, trace);
        },
        simulator: (trace: Bytes): void => this.terminals.simulatorTrace(trace),
        call: (client: ClientActor, call: number, event: ClientCallEvent, at: SimTime): void => {
          this.safety.listener.call(client, call, event, at);
          this.requests.call(client, call, event);
        },
        refused: (_at: SimTime, message: string): void => setup.onRefused(message),
        submitted: (_command: SimCommand, at: number): void => {
          this.#actionFrom ??= at;
          this.#unsavedActions.push({ from: this.#actionFrom, to: at });
        },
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
    this.history.begin(this.#played, this.sim.core.slots);
    this.playhead = resumed?.now ?? 0;
    this.paused = resumed?.paused ?? false;
    this.#notedCommands = spec.commands.length;
    if (resumed !== undefined) this.#resume(resumed);
    this.feed.isNetworkHealthy = this.sim.core.links.isHealthy();
    // A checkpoint can fall between a decision and the arrival of its message.
    for (const { item } of this.sim.core.agenda.entries())
      if (item.type === 'peer' && item.decision !== undefined)
        this.feed.choices.decided(item.flight.sent, item.decision.does);
  }

  #resume(resumed: ResumedRunState): void {
    this.#details.resume(resumed.details);
    this.requests.resume(resumed.requests, resumed.feed);
    if (resumed.unfinishedFeed !== undefined) this.feed.restoreUnfinished(resumed.unfinishedFeed);
    this.feed.restorePrograms(runningPrograms(this.sim.core, this.requests.records.writes));
    // Earlier releases saved a checkpoint with the clock ahead of its time.
    this.sim.returnToLastStep();
    if (resumed.now > this.sim.now) this.sim.advanceTo(simTime(resumed.now));
    for (const client of this.sim.core.clients.values())
      for (const process of client.processes.values()) this.terminals.adopt(process);
  }

  /** Whether the run survives a reload. */
  get isKept(): boolean {
    return this.store?.works === true;
  }

  /** Member details that are not part of the status. */
  get details(): ReadonlyMap<number, MemberDetail> {
    return this.#details.known;
  }

  /** Re-queries the details of members that have changed, and the progress of requests. */
  async refreshDetails(isExact = false): Promise<void> {
    await this.#details.refresh(isExact);
    this.requests.refresh();
  }

  /** Members that ran in the last batch. */
  get actors(): readonly number[] {
    return this.#actors;
  }

  /** Properties violated since the run started. */
  get violations(): readonly string[] {
    return this.safety.violated;
  }

  /** Time of the last step, or -1 before the first. */
  get played(): number {
    return this.#played;
  }

  /** The run's position: every step up to this time (whole µs) has run, and none after it. */
  get moment(): number {
    return Math.max(this.#played, Math.floor(this.playhead));
  }

  /** Whether {@link moment} still lacks a step, as it does before the first. */
  get isStepDue(): boolean {
    return (this.sim.nextStepAt() ?? Infinity) <= this.moment;
  }

  #block(bytes: Bytes): void {
    this.window.add(bytes);
    this.requests.addTrace(bytes);
    for (const item of this.feed.add(bytes)) {
      this.timeline.add(item);
      this.#recent.push(item);
      this.lastFacts++;
      if (item.fact.type === 'link-changed')
        this.feed.isNetworkHealthy = this.sim.core.links.isHealthy();
    }
    if (this.#recent.length > 2 * FEED_MAX) this.#recent = [...this.wholeFeed];
  }

  /**
   * Runs everything that happens in the next busy microsecond. With a latency of zero, that takes
   * several batches. No command can come between them, so neither does a pause or a checkpoint.
   * @returns false if the step is held back or no events remain
   */
  async runNextStep(): Promise<boolean> {
    const [before, next] = [this.#played, this.sim.nextStepAt()];
    if (next === undefined) return false;
    for (let batch = 0; batch < BATCHES_MAX; batch++) {
      if (this.gate !== undefined && (await this.gate(this))) return false;
      if (batch === 0) this.lastFacts = 0;
      await this.#runBatch(next);
      if (this.sim.nextStepAt() !== next) {
        this.#events.onPlayed?.(this, before);
        break;
      }
      await this.#events.onMidStep?.(this);
    }
    return true;
  }

  async #runBatch(next: SimTime): Promise<void> {
    const { work } = this.sim.collect();
    if (work.some(kills)) await this.#details.beforeKills(work);
    const atRisk = work.filter((each) => this.overwritten.isAtRisk(each));
    const tails = atRisk.length === 0 ? undefined : await this.overwritten.before(atRisk);
    const results =
      this.host.performHere(work) ??
      (await Promise.all(work.map((each) => this.host.perform(each))));
    if (tails !== undefined) await this.overwritten.after(tails, next);
    this.sim.complete(results);
    this.#report(results);
    this.#played = next;
    this.playhead = Math.max(this.playhead, next);
    this.#actors = work.map(({ actor }) => actor);
    this.safety.look(
      next,
      this.#actors.map((actor) => elementAt(this.sim.core.slots, actor - 1)),
    );
    const logs = this.safety.logsDue(next);
    if (logs.length > 0) await this.#checkLogs(logs);
    for (const violation of this.safety.take()) this.#violated(violation);
    if (results.some(halts)) await this.#details.afterHalts(results);
    const asked = this.requests.records.afterStep(this.#actors);
    if (asked !== undefined) await asked;
    for (const { fact, id, member, isQuiet } of this.requests.takeUpdates()) {
      if (isQuiet === true) continue;
      this.#recent.push(this.feed.note(next, fact, id, member));
      this.lastFacts++;
    }
    if (this.requests.hasEnded) this.requests.refresh();
    if (this.terminals.busy) {
      await this.terminals.pump(1);
    }
    this.saveCommands();
  }

  /** Prepares for the user's next commands, which follow the displayed moment. */
  beginAction(): void {
    this.catchUp();
    this.sim.seal();
    this.#actionFrom = undefined;
  }

  /** Advances the simulator's clock to the playhead. */
  catchUp(): void {
    const next = this.sim.nextStepAt();
    const at = Math.min(Math.floor(this.playhead), next ?? Infinity);
    if (at > this.sim.now) this.sim.advanceTo(simTime(at));
  }

  /** Resumes terminal commands at the playhead after time has advanced without a step. */
  async pump(): Promise<void> {
    this.catchUp();
    await this.terminals.pump(0);
    this.saveCommands();
  }

  /** Saves the playback position. Must be called before updating the UI. */
  savePosition(): void {
    this.catchUp();
    this.store?.present({
      now: Math.max(this.sim.now, this.#played),
      played: this.#played,
      paused: this.paused,
    });
  }

  /**
   * Reports failed assertions. The member stops, and the UI gets a bug report that includes the
   * run.
   */
  #report(results: readonly MemberResult[]): void {
    for (const { actor, outputs } of results) {
      const halt = outputs.at(-1)?.halt;
      if (halt?.type === 'assertion')
        this.#events.onAssertion(this.actorNames.actorName(actor), halt.message);
    }
  }

  async #checkLogs(logs: readonly LogRead[]): Promise<void> {
    const answers = await Promise.all(logs.map(({ actor, question }) => this.ask(actor, question)));
    for (const [i, { check }] of logs.entries()) check(answers[i]);
  }

  #violated({ at, property, detail, message }: Violation): void {
    const item = this.feed.note(at, { type: 'violated', property, detail, message });
    this.timeline.add(item);
    this.#recent.push(item);
  }

  /**
   * Stores newly accepted commands and returns their count. Calls `onBranched` if they start a new
   * branch.
   */
  saveCommands(): number {
    const accepted = this.sim.commandCount - this.#notedCommands;
    if (accepted === 0) return 0;
    const { commands } = this.sim.spec();
    const forkAt = elementAt(commands, this.#notedCommands).at - 1;
    const left =
      this.#left ??
      (forkAt < this.#events.head() ? commands.slice(0, this.#notedCommands) : undefined);
    this.store?.commands(commands, this.#left !== undefined);
    this.#notedCommands = commands.length;
    this.#left = undefined;
    if (left !== undefined) this.#events.onBranched(left, forkAt);
    for (const action of this.#unsavedActions.splice(0)) this.#events.onAction?.(action);
    return accepted;
  }

  /** Recent and important feed items, oldest first, shown when the user returns to this run. */
  get recentFacts(): readonly FeedItem[] {
    return trimFeed(this.#recent, RECENT_MAX);
  }

  /** The feed of a page that has followed this run all along. */
  get wholeFeed(): readonly FeedItem[] {
    return trimFeed(this.#recent, FEED_MAX);
  }

  /** Replaces the feed up to a replica's position with the replica's longer one. */
  adoptFeed(replica: LiveRun): void {
    const later = this.#recent.filter(({ at }) => at > replica.played);
    // Under heavy load, the two have sampled a different number of items.
    const shift = (later[0]?.seq ?? this.feed.seq + 1) - 1 - replica.feed.seq;
    const earlier = replica.wholeFeed.map((item) => ({ ...item, seq: item.seq + shift }));
    this.#recent = [...earlier, ...later];
  }

  /** Queries a member. Resolves to undefined if it is not running. */
  ask<Query extends InspectQuery>(actor: number, question: Query): Promise<InspectResult<Query>> {
    return this.host.inspect(actor, question);
  }

  /** Captures the full state of the run as of its last step, along with its UI state. */
  async checkpoint(): Promise<{ readonly checkpoint: Checkpoint; readonly view: Serializable }> {
    const members = await Promise.all(
      this.sim.core.slots.map((slot) => this.host.checkpoint(slot.actor)),
    );
    const timeline = asSerializable(this.timeline.save());
    const silent = this.sim.core.slots.filter((slot) => !isLoaded(slot)).map((slot) => slot.actor);
    const details = asSerializable([...this.details].filter(([actor]) => silent.includes(actor)));
    const overwritten = this.overwritten.all;
    // A branch can start anywhere after the last step, and shares this checkpoint.
    const { now } = this.sim;
    this.sim.returnToLastStep();
    const world = this.sim.save();
    this.sim.advanceTo(now);
    return {
      checkpoint: { world, members },
      view: {
        feedSeq: this.feed.seq,
        tape: timeline,
        feed: asSerializable(this.recentFacts),
        unfinishedFeed: asSerializable(this.feed.unfinished),
        details,
        ...(overwritten.length > 0 && { overwritten: asSerializable(overwritten) }),
        requests: asSerializable(this.requests.save()),
        ...this.safety.save(),
        violationFormat: VIOLATION_FORMAT,
      },
    };
  }
}
