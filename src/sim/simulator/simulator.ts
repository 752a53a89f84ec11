/**
 * A deterministic discrete-event scheduler for members, clients and the network between them.
 *
 * The simulator never calls a member. Its driver reads {@link Simulator.nextStepAt}, gets that
 * step's work from {@link Simulator.collect}, runs it on a host (possibly in parallel), and passes
 * the results to {@link Simulator.complete}. Results are applied in member order regardless of
 * arrival order, so the trace does not depend on the host.
 *
 * A step processes commands in submission order, then deliveries by sequence number, then members
 * whose timers are due. The trace records the simulator's events, the clients' events, each
 * member's events in order, and finally the simulator's decisions about the messages they sent.
 */

import type { ProgramRegistry } from '#terminal/program.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { StepOutput } from '#etcd/server/contract/step.ts';
import { assert, elementAt } from '#base/assert.ts';
import { NO_EVENT, NO_NODE, simTime, type SimTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { Writer, type NativeUtf8 } from '#base/codec.ts';
import { asSerializable, encodePlain, writePlain } from '#base/serializable.ts';
import { checkCommand, planCommand, type StdinShortcut } from '#sim/simulator/apply-command.ts';
import { canonicalTimed, CommandList, type Submission } from '#sim/simulator/command-list.ts';
import { deliver } from '#sim/clients/delivery.ts';
import { haltMember, startMember } from '#sim/faults/process-control.ts';
import { canonicalCommand, type CommandError } from '#sim/commands/command-schema.ts';
import { toGrid } from '#sim/state/links.ts';
import {
  databaseIn,
  isStartingUp,
  markDataDirInitialized,
  memberTime,
  memberTimeToSimTime,
  recordDatabaseFacts,
  reseedSimMember,
  setDatabase,
  type SimMember,
} from '#sim/state/sim-member.ts';
import type { MemberResult, MemberWork } from '#sim/state/member-host.ts';
import type { RunOptions } from '#sim/run/options.ts';
import { COMMANDS_MAX, type RunSpec, type TimedCommand } from '#sim/commands/spec.ts';
import { loadSim, saveSim } from '#sim/simulator/save.ts';
import type { TraceSink } from '#sim/state/trace-log.ts';
import { scheduleSave } from '#sim/faults/disk-control.ts';
import { sendPeerMessage, sendReply } from '#sim/network/sending.ts';
import {
  createCore,
  flushEvents,
  flushSimulatorEvents,
  hasProcess,
  nowOf,
  type SimState,
  type SimListener,
} from '#sim/state/sim-state.ts';

/** Also observes changes to the run's commands. */
export interface RunListener extends SimListener {
  /** A command was accepted, and will be applied at `at`. */
  submitted?(command: SimCommand, at: number): void;
  /**
   * Called when a new command replaces future ones. Only the first `kept` commands of `before`
   * remain in the run.
   */
  branched?(before: readonly TimedCommand[], kept: number): void;
}

/** The work for one virtual timestamp. */
export interface StepBatch {
  readonly at: SimTime;
  /** Ordered by member number. Idle members are omitted. */
  readonly work: readonly MemberWork[];
}

/** The virtual time (µs) at which an accepted command is applied, or the reason it was rejected. */
export type SubmitResult = { readonly type: 'ok'; readonly at: SimTime } | CommandError;

export interface SimSetup {
  readonly spec: RunSpec;
  readonly programs: ProgramRegistry;
  readonly sink?: TraceSink;
  readonly listener?: RunListener;
  readonly endless?: Endless;
}

/**
 * Lets a run outgrow its recording. Beyond {@link COMMANDS_MAX} commands or `recordedBytesMax`
 * bytes of them, applied commands are discarded and the run cannot be replayed ({@link
 * Simulator.isRecorded}).
 */
export interface Endless {
  readonly recordedBytesMax: number;
}

/**
 * Commands are copies of these, not literals. V8 learns that a literal's objects are long-lived
 * while the run is recorded, and would keep allocating them in the old generation afterward.
 */
const NO_INPUT = { type: 'stdin', process: '', data: '', end: false } as const;
const NO_COMMAND: TimedCommand = { at: 0, command: NO_INPUT };

function inOrderOf(
  work: readonly MemberWork[],
  results: readonly MemberResult[],
): readonly MemberResult[] {
  if (results.every(({ actor }, i) => actor === work[i]?.actor)) return results;
  const sorted = results.toSorted((a, b) => a.actor - b.actor);
  for (const [i, { actor }] of sorted.entries()) {
    const expected = work[i]?.actor;
    assert(actor === expected, () => `result of member ${actor}, expected member ${expected ?? 0}`);
  }
  return sorted;
}

/** Mutable; owned by its driver. See the comment at the top of this file. */
export class Simulator {
  readonly #spec: RunSpec;
  readonly #core: SimState;
  readonly #listener: RunListener;
  readonly #commands: CommandList;
  #commandWriter = new Writer();
  /** Time of the last step, or -1 before the first. */
  #playedAt = -1;
  /** See {@link Simulator.seal}. */
  #sealedAt: number | undefined;
  #awaiting: readonly MemberWork[] | undefined;
  readonly #endless: Endless | undefined;
  #appliedBytes = 0;

  private constructor(setup: SimSetup, core: SimState, applied = 0) {
    this.#spec = setup.spec;
    this.#endless = setup.endless;
    this.#core = core;
    this.#commands = new CommandList(setup.spec.commands, applied);
    core.trace.sink = setup.sink;
    this.#listener = setup.listener ?? {};
    core.listener = this.#listener;
  }

  /**
   * Creates a run whose first step, at time 0, starts all members. The spec's commands are
   * canonicalized and applied at their scheduled times.
   */
  static begin(given: SimSetup): Simulator {
    const setup = {
      ...given,
      spec: { ...given.spec, commands: given.spec.commands.map(canonicalTimed) },
    };
    const { engine, seed, options } = setup.spec;
    const core = createCore(seed, options, setup.programs);
    const sim = new Simulator(setup, core);
    // Scenarios get these by default, and keep their trace hash unless one takes effect.
    const { failover: _, clientRetries: __, compatibilityLevel: ___, ...traced } = options;
    const started = core.events.emit('run-started', simTime(0), NO_EVENT, {
      engine,
      seed,
      options: encodePlain(traced),
    });
    for (const slot of core.slots) startMember(core, slot, started);
    return sim;
  }

  /**
   * Resumes from the result of {@link Simulator.save}. The host restores the members from the same
   * checkpoint.
   * @throws DecodeError if the bytes are not a saved state.
   */
  static restore(setup: SimSetup, bytes: Bytes): Simulator {
    const core = createCore(setup.spec.seed, setup.spec.options, setup.programs);
    const { applied, playedAt } = loadSim(core, bytes);
    const sim = new Simulator(setup, core, applied);
    sim.#playedAt = playedAt;
    return sim;
  }

  /** Serializes the simulator's own state between steps. Member state comes from the host. */
  save(): Bytes {
    assert(this.#awaiting === undefined, 'cannot save during a step');
    return saveSim(this.#core, { applied: this.#commands.applied, playedAt: this.#playedAt });
  }

  get now(): SimTime {
    return nowOf(this.#core);
  }

  /** Time of the last step, or -1 before the first. */
  get played(): number {
    return this.#playedAt;
  }

  get options(): RunOptions {
    return this.#spec.options;
  }

  get seed(): number {
    return this.#spec.seed;
  }

  /** Returns the run so far, including future commands during a replay. */
  spec(): RunSpec {
    return { ...this.#spec, commands: [...this.#commands.all] };
  }

  /** Adds a listener. External clients may connect long after the simulation has started. */
  hear(other: Pick<Required<SimListener>, 'call' | 'exited'>): void {
    const { listener } = this.#core;
    this.#core.listener = {
      ...listener,
      call: (...args) => {
        listener.call?.(...args);
        other.call(...args);
      },
      exited: (...args) => {
        listener.exited?.(...args);
        other.exited(...args);
      },
    };
  }

  /** Encodes the text of commands with `native`. The trace stays the same. */
  encodeTextWith(native: NativeUtf8): void {
    this.#commandWriter = new Writer(undefined, native);
  }

  /** Whether {@link Simulator.spec} contains every command of the run. */
  get isRecorded(): boolean {
    return this.#commands.isComplete;
  }

  /** Time of the last command that was applied, or 0 before the first. */
  get lastCommandAt(): number {
    return this.#commands.all[this.#commands.applied - 1]?.at ?? 0;
  }

  /** Number of commands in {@link Simulator.spec}. */
  get commandCount(): number {
    return this.#commands.all.length;
  }

  /** Returns how many starts of a program are missing from {@link Simulator.spec}. */
  discardedStarts(program: string): number {
    return this.#commands.discardedStarts(program);
  }

  /** Returns the hex SHA-256 of the trace so far and its length in bytes. */
  traceHash(): { readonly hash: string; readonly bytes: number } {
    return { hash: this.#core.trace.digest(), bytes: this.#core.trace.bytes };
  }

  /**
   * Trace length so far, in bytes. The time to replay part of a run is proportional to its share of
   * the trace.
   */
  get traceBytes(): number {
    return this.#core.trace.bytes;
  }

  /** Read-only access to the simulator's state, for views and predicates. */
  get core(): Readonly<SimState> {
    return this.#core;
  }

  /** Returns whether a process submitted now would be refused because its name is in use. */
  isProcessNameTaken(name: string): boolean {
    for (let i = this.#commands.applied, kept = this.#keptCount(); i < kept; i++) {
      const { command } = elementAt(this.#commands.all, i);
      if (command.type === 'start' && command.process === name) return true;
    }
    return hasProcess(this.#core, name);
  }

  /**
   * Submits a command for the next step, which is now, or 1 µs later if the current step has
   * already run or the time is sealed. The command is recorded and applied in canonical form, and
   * rejected if it violates the schema.
   *
   * Submitting in the past starts a new branch: the spec's future commands are dropped and the
   * listener is notified.
   * @param onRefused called if the command is accepted now, but refused when its step runs. It
   *   stays in the run.
   */
  submit(given: SimCommand, onRefused?: (message: string) => void): SubmitResult {
    const canonical = canonicalCommand(given);
    if (canonical.type === 'error') return canonical;
    return this.#submit(canonical.command, onRefused, undefined);
  }

  /**
   * Submits a `stdin` command without validating it. The caller must have started the process, and
   * must keep the data within the schema's limit.
   */
  submitInput(process: string, data: string, end: boolean, shortcut: StdinShortcut): SubmitResult {
    return this.#submit({ ...NO_INPUT, process, data, end }, undefined, shortcut);
  }

  #submit(
    command: SimCommand,
    onRefused: Submission['onRefused'],
    shortcut: Submission['shortcut'],
  ): SubmitResult {
    assert(this.#awaiting === undefined, 'cannot submit a command during a step');
    const commands = this.#commands;
    let kept = this.#keptCount();
    if (kept >= COMMANDS_MAX && this.#endless !== undefined) {
      kept -= commands.applied;
      commands.discardApplied();
    }
    if (kept >= COMMANDS_MAX)
      return { type: 'error', message: `a run has at most ${COMMANDS_MAX} commands` };
    if (commands.applied === kept) {
      // The current state is only valid for checking if no other command is pending. Otherwise, the
      // command is checked when it is applied.
      const refusal = checkCommand(this.#core, command);
      if (refusal !== undefined) return { type: 'error', message: refusal };
    }
    if (kept < commands.all.length) this.#listener.branched?.([...commands.all], kept);
    const at = this.#commandTime();
    commands.submit(kept, { timed: { ...NO_COMMAND, at, command }, onRefused, shortcut });
    this.#listener.submitted?.(command, at);
    return { type: 'ok', at: simTime(at) };
  }

  /**
   * Schedules tentative commands, which become part of the run only when their time comes.
   * Submitting any command cancels the remaining ones.
   */
  scheduleTentative(commands: readonly TimedCommand[]): void {
    assert(!this.hasFutureCommands, 'cannot schedule commands before recorded ones');
    this.#commands.tentative = commands.map(canonicalTimed);
  }

  /** The tentative commands that have not run yet. */
  get tentative(): readonly TimedCommand[] {
    return this.#commands.tentative;
  }

  /** Makes the remaining tentative commands part of the run. */
  confirmTentative(): void {
    this.#commands.confirmTentative(Infinity);
  }

  /** Whether a command is waiting. Without latency, several steps can come before it. */
  get hasPendingCommand(): boolean {
    return this.#commands.nextAt <= this.#commandTime();
  }

  /** Whether a submitted command is waiting, as opposed to one that is being replayed. */
  get hasSubmissions(): boolean {
    return this.#commands.hasSubmissions;
  }

  /** Whether the run has commands beyond those of the next step, as it does after a rewind. */
  get hasFutureCommands(): boolean {
    return (this.#commands.all.at(-1)?.at ?? 0) > this.#commandTime();
  }

  /**
   * Makes the run diverge from this point by switching to a different seed and keeping only the
   * future commands that `stays` accepts. The host is responsible for reseeding running members.
   */
  divert(seed: number, stays: (command: TimedCommand) => boolean): void {
    assert(this.#awaiting === undefined, 'cannot branch during a step');
    this.#commands.filterFuture(stays);
    this.#core.links.reseed(seed);
    for (const slot of this.#core.slots) reseedSimMember(slot, seed);
  }

  /**
   * Makes the current microsecond final, because someone has seen it. A command that is submitted
   * now runs in the next one, and replaces even the recorded commands of that microsecond.
   */
  seal(): void {
    if ((this.nextStepAt() ?? Infinity) > this.#core.now) this.#sealedAt = this.#core.now;
  }

  #commandTime(): number {
    const { now } = this.#core;
    return now === this.#sealedAt ? now + 1 : Math.max(now, this.#playedAt + 1);
  }

  /** Returns how many commands stay in the run if another is submitted now. */
  #keptCount(): number {
    if (this.#core.now === this.#sealedAt && !this.hasSubmissions) return this.#commands.applied;
    return this.#commands.countUpTo(this.#commandTime());
  }

  /** Returns the time (µs) of the next step, or undefined if nothing is left to happen. */
  nextStepAt(): SimTime | undefined {
    const core = this.#core;
    // The first step records the start of the run, even if it has no members.
    if (this.#playedAt < 0) return nowOf(core);
    let next = Math.min(this.#commands.nextAt, this.#commands.tentative[0]?.at ?? Infinity);
    next = Math.min(next, core.agenda.nextAt ?? Infinity);
    for (const slot of core.slots) {
      if (slot.ops.length > 0) return nowOf(core);
      if (slot.life === 'up' && slot.wakeAt !== undefined && slot.wakeAt < next) next = slot.wakeAt;
    }
    return next === Infinity ? undefined : simTime(Math.max(next, core.now));
  }

  /** Advances virtual time to `at` without running anything. No step may be due before `at`. */
  advanceTo(at: SimTime): void {
    const next = this.nextStepAt();
    assert(
      at >= this.#core.now && (next === undefined || at <= next),
      () =>
        `cannot advance from ${this.#core.now} to ${at}: the next step is at ${next ?? 'never'}`,
    );
    this.#core.now = at;
  }

  /** Undoes {@link Simulator.advanceTo}. */
  returnToLastStep(): void {
    this.#core.now = Math.max(0, this.#playedAt);
  }

  /**
   * Runs the simulator's part of the next step and returns the members' work. Must be followed by
   * {@link Simulator.complete}.
   */
  collect(): StepBatch {
    assert(this.#awaiting === undefined, 'the previous step has not completed');
    const core = this.#core;
    const at = this.nextStepAt();
    assert(at !== undefined, 'no step is scheduled');
    core.now = at ?? core.now;
    this.#applyCommands();
    for (
      let item = core.agenda.take(core.now);
      item !== undefined;
      item = core.agenda.take(core.now)
    )
      deliver(core, item);
    const work: MemberWork[] = [];
    for (const slot of core.slots) {
      const ops = this.#workOf(slot);
      if (ops !== undefined) work.push({ actor: slot.actor, ops });
    }
    flushEvents(core);
    this.#playedAt = core.now;
    this.#awaiting = work;
    return { at: nowOf(core), work };
  }

  #applyCommands(): void {
    const commands = this.#commands;
    commands.confirmTentative(this.#core.now);
    commands.applyDue(this.#core.now, this.#apply);
    const bytesMax = this.#endless?.recordedBytesMax ?? Infinity;
    if (commands.applied > 0 && (!commands.isComplete || this.#appliedBytes > bytesMax))
      commands.discardApplied();
  }

  readonly #apply = ({ command }: TimedCommand, submission?: Submission): void => {
    const core = this.#core;
    this.#commandWriter.reset();
    writePlain(this.#commandWriter, asSerializable(command));
    const bytes = this.#commandWriter.view();
    this.#appliedBytes += bytes.length;
    const event = core.events.emit('command', nowOf(core), NO_EVENT, { command: bytes });
    const plan = planCommand(core, command, submission?.shortcut);
    if (plan.type === 'ok') plan.value(event);
    else {
      core.listener.refused?.(nowOf(core), plan.message);
      submission?.onRefused?.(plan.message);
    }
  };

  #workOf(slot: SimMember): MemberWork['ops'] | undefined {
    const core = this.#core;
    if (slot.life === 'up' && slot.wakeAt !== undefined && slot.wakeAt <= core.now) {
      slot.wakeAt = undefined;
      const cause = core.events.emit('member-woken', nowOf(core), NO_EVENT, { member: slot.actor });
      slot.inbox.push({ type: 'wake', cause });
    }
    const { ops, inbox } = slot;
    if (inbox.length > 0) {
      ops.push({
        type: 'step',
        input: { now: memberTime(slot, core.now), wallOffset: slot.clock.offset, items: inbox },
      });
      slot.inbox = [];
    }
    if (ops.length === 0) return undefined;
    slot.ops = [];
    return ops;
  }

  /**
   * Applies the results of the work from {@link Simulator.collect}: one per member, in any order.
   */
  complete(results: readonly MemberResult[]): void {
    const work = this.#awaiting;
    assert(
      work !== undefined && results.length === work.length,
      () => `${results.length} results for ${work?.length ?? 'no'} members`,
    );
    this.#awaiting = undefined;
    const core = this.#core;
    const sorted = inOrderOf(work, results);
    for (const result of sorted) {
      for (const output of result.outputs) {
        core.trace.append(output.trace, nowOf(core));
        this.#note(result.actor, output);
        core.listener.member?.(result.actor, output.trace);
      }
    }
    for (const result of sorted) this.#send(result);
    flushSimulatorEvents(core); // Clients see the effects in later steps.
  }

  /** Records the member state that is visible immediately: identity, status and next event. */
  #note(actor: number, output: StepOutput): void {
    const slot = this.#core.slots[actor - 1];
    if (slot === undefined) return;
    const { status, cluster } = output;
    const { slotById } = this.#core;
    slot.nextEvent = output.nextEvent;
    slot.busy = output.busy;
    if (cluster !== undefined && (!isStartingUp(slot) || cluster.id !== slot.cluster?.id))
      slot.cluster = cluster;
    if (output.busy === 'loading' && output.halt === undefined && slot.status !== undefined)
      slot.status = {
        ...slot.status,
        role: 'follower',
        lead: NO_NODE,
        electionElapsed: 0,
        saving: 0,
      };
    if (status.id === NO_NODE) return; // The member has not loaded its identity.
    markDataDirInitialized(slot);
    if (output.database !== undefined && output.halt?.type !== 'start')
      recordDatabaseFacts(slot, output.database);
    if (output.backend !== undefined)
      setDatabase(slot, { ...databaseIn(slot), backend: output.backend });
    const before = slot.status?.id;
    if (before !== undefined && before !== status.id && slotById.get(before) === slot)
      slotById.delete(before); // The member restarted with a new identity.
    slot.status = status;
    if (slotById.get(status.id) !== slot) slotById.set(status.id, slot);
  }

  #send(result: MemberResult): void {
    const core = this.#core;
    const slot = core.slots[result.actor - 1];
    if (slot === undefined) return;
    for (const output of result.outputs) {
      for (const message of output.messages) sendPeerMessage(core, slot, message);
      for (const reply of output.replies) sendReply(core, slot, reply);
      for (const save of output.saves) scheduleSave(core, slot, save);
      slot.wakeAt =
        output.wakeAt === undefined
          ? undefined
          : Math.max(toGrid(memberTimeToSimTime(slot, output.wakeAt)), toGrid(core.now + 1));
      if (output.halt !== undefined) haltMember(core, slot, output.halt);
    }
  }
}
