/**
 * The UI's terminals. Each has its own shell on the shared simulator. Terminals do not advance the
 * simulator, so the caller must invoke {@link Terminals.pump} after each step.
 */

import { isPanelProcess, processNumber, terminalOf } from '#runtime/frame/actor-names.ts';
import { QUEUE_MAX, type QueuedInput } from '#runtime/terminal/input-queue.ts';
import { COLUMNS, Terminal, type Shell } from '#runtime/terminal/terminal.ts';
import type { Paste } from '#terminal/paste/read-paste.ts';
import { HOME } from '#terminal/file-request.ts';
import type { RunOptionsInput } from '#terminal/sim-command.ts';
import { resolveWait, type WaitSources } from '#runtime/terminal/resolve-wait.ts';
import type { Process } from '#sim/state/client.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import { fromUtf8, type Bytes } from '#base/bytes.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { clientOfProcess } from '#sim/state/sim-state.ts';
import type { TerminalEvent } from '#protocol/controller.ts';

/** The client that terminal programs run as. */
export const TERMINAL_CLIENT = 'you';
/** Maximum number of open terminals. */
const TERMINALS_MAX = 32;

/** The run that replaces the current one. */
export type NextRun =
  | { readonly type: 'options'; readonly options: RunOptionsInput }
  | { readonly type: 'spec'; readonly spec: RunSpec };

export interface TerminalsSetup extends WaitSources {
  readonly shell: () => Shell;
  /** Called when a command requests a new run. */
  readonly onNewRun: (next: NextRun) => void;
  /** Called just before a command line starts. */
  readonly onLine: () => void;
  /** Returns the violated properties, for use in conditions. */
  readonly violations: () => readonly string[];
  /** Returns whether the run started from non-empty disks. */
  readonly isFromDisks: () => boolean;
}

/** Mutable. Owned by the controller, and lives as long as its run. */
export class Terminals {
  readonly #setup: TerminalsSetup;
  readonly #terminals = new Map<string, Terminal>();
  #events: TerminalEvent[] = [];
  #instants = 0;
  #nextProcess: number;

  constructor(setup: TerminalsSetup, nextProcess = 1) {
    this.#setup = setup;
    this.#nextProcess = nextProcess;
  }

  /** Routes process output from the simulator's listener. */
  output(process: string, stderr: boolean, data: Bytes): void {
    for (const { session } of this.#terminals.values())
      if (session.output(process, stderr, data)) return;
    const name = terminalOf(process);
    if (this.#terminals.get(name)?.hasAdopted(process) === true)
      this.#emitOutput(name, stderr, fromUtf8(data));
  }

  /**
   * Routes member traces from the simulator's listener, so that members started in a shell log to
   * it.
   */
  memberTrace(actor: number, trace: Bytes): void {
    for (const { session } of this.#terminals.values()) session.memberTrace(actor, trace);
  }

  simulatorTrace(trace: Bytes): void {
    for (const { session } of this.#terminals.values()) session.simulatorTrace(trace);
  }

  /** Whether any terminal has a foreground or background job. */
  get busy(): boolean {
    for (const { foreground, session } of this.#terminals.values())
      if (foreground !== undefined || session.hasJobs || session.waits().length > 0) return true;
    return false;
  }

  /** Returns the waits that last beyond the next step. */
  waits(): readonly JobWait[] {
    return [...this.#terminals.values()].flatMap(({ session, foreground }) =>
      foreground?.adopted === undefined
        ? session.waits().flatMap(({ wait }) => (wait.type === 'applied' ? [] : [wait]))
        : [adoptedWait(foreground.adopted, this.#setup.sim)],
    );
  }

  /** End of the latest explicit time wait, in µs. */
  get awaitedUntil(): number | undefined {
    let last: number | undefined;
    for (const wait of this.waits()) if (wait.type === 'time') last = Math.max(last ?? 0, wait.at);
    return last;
  }

  /** Earliest time at which a sleep ends or a condition times out, in µs. */
  get nextAwaited(): number | undefined {
    let first: number | undefined;
    for (const wait of this.waits()) {
      const at =
        wait.type === 'time' ? wait.at : wait.type === 'condition' ? wait.limit : undefined;
      if (at !== undefined) first = Math.min(first ?? at, at);
    }
    return first;
  }

  get hasEvents(): boolean {
    return this.#events.length > 0;
  }

  /** Returns the events since the last call. */
  take(): readonly TerminalEvent[] {
    for (const terminal of this.#terminals.values()) {
      terminal.announceAdopted();
      terminal.announceEcho();
    }
    const events = this.#events;
    this.#events = [];
    return events;
  }

  /** Runs a line, or queues it behind the running one. The simulator must be between steps. */
  execute(name: string, line: string): Promise<void> {
    return this.submit(name, [{ type: 'typed', text: line }]);
  }

  readPaste(name: string, text: string): Paste | undefined {
    return this.#terminal(name)?.readPaste(text);
  }

  /** Returns whether a terminal has a foreground command. */
  isRunning(name: string): boolean {
    return this.#terminals.get(name)?.foreground !== undefined;
  }

  /** Queues input, and starts on it if the terminal is ready. */
  async submit(name: string, inputs: readonly QueuedInput[]): Promise<void> {
    const terminal = this.#terminal(name);
    if (terminal === undefined) {
      this.#events.push({
        type: 'output',
        terminal: name,
        stderr: true,
        text: `at most ${TERMINALS_MAX} terminals\n`,
      });
      this.#events.push({ type: 'exit', terminal: name, code: 1 });
      return;
    }
    if (terminal.queue.isFull)
      return this.#emitOutput(name, true, `too many queued lines: at most ${QUEUE_MAX}\n`);
    if (terminal.submit(inputs)) await this.#advance(terminal);
  }

  /** Returns a terminal's working directory. */
  folderOf(name: string): string {
    return this.#terminals.get(name)?.session.folder ?? HOME;
  }

  /**
   * Handles Ctrl-C: signals running programs, cancels waits and clears the queue. A second Ctrl-C
   * kills programs that ignore the first.
   */
  interrupt(name: string): void {
    const terminal = this.#terminals.get(name);
    if (terminal?.foreground?.run === undefined) this.#interruptRequest(name);
    terminal?.interrupt();
  }

  /**
   * Interrupts one program. If it is the only one of its line or job, that ends too, so that a loop
   * does not start the program again.
   */
  interruptProcess(process: string): void {
    const sim = this.#setup.sim();
    if (clientOfProcess(sim.core, process) === undefined) return;
    if (this.#terminals.get(terminalOf(process))?.interruptJobOf(process) !== true)
      sim.submit({ type: 'signal', process, signal: 'INT' });
  }

  /**
   * Sends stdin to the foreground command. If there is none, the text was typed ahead and runs as a
   * command.
   */
  async input(name: string, text: string, end: boolean): Promise<void> {
    const terminal = this.#terminals.get(name);
    if (terminal?.foreground !== undefined) terminal.input(text, end);
    else if (text !== '') await this.execute(name, text.replace(/\n$/, ''));
  }

  /** Resumes waiting commands after a step has run or time has advanced. */
  async pump(instants: number): Promise<void> {
    this.#instants += instants;
    for (const terminal of this.#terminals.values()) await this.#advance(terminal);
  }

  /** Emits `needs-time` for every terminal that is waiting for time to advance. */
  reportNeedsTime(): void {
    for (const { name, session, foreground } of this.#terminals.values()) {
      const needs =
        foreground !== undefined &&
        (foreground.adopted !== undefined ||
          session.waits().some(({ wait }) => wait.type !== 'applied'));
      if (needs) this.#events.push({ type: 'needs-time', terminal: name });
    }
  }

  /**
   * Reattaches a running process to its terminal after a reload or time travel. Child processes
   * stay with their parents.
   */
  adopt(process: Process): void {
    // The Client panel reads its output from the run.
    if (processNumber(process.name) === 0 || isPanelProcess(process.name)) return;
    this.#terminal(terminalOf(process.name))?.adopt(process);
  }

  /** Adopts a foreground program that a replay starts, if only Ctrl-C would end it. */
  replayed(process: Process): void {
    if (this.#setup.shell().keepsRunning(process)) this.adopt(process);
  }

  /** Ends all jobs before the run moves to a different time, where their shells do not exist. */
  endForTimeTravel(): void {
    for (const terminal of this.#terminals.values()) terminal.noteEndedScript();
    this.endAll();
  }

  /** Interrupts a restored or replayed request of the Client panel, which has no shell. */
  #interruptRequest(terminal: string): void {
    const sim = this.#setup.sim();
    for (const client of sim.core.clients.values())
      for (const process of client.processes.keys())
        if (isPanelProcess(process) && terminalOf(process) === terminal)
          sim.submit({ type: 'signal', process, signal: 'INT' });
  }

  /** Input that follows the command that requested a new run. */
  get typedAhead():
    | { readonly terminal: string; readonly inputs: readonly QueuedInput[] }
    | undefined {
    const leaving = [...this.#terminals.values()].find(({ isLeaving }) => isLeaving);
    return leaving && { terminal: leaving.name, inputs: leaving.queue.all };
  }

  /** Ends all jobs and waits when the run ends. */
  endAll(): void {
    for (const terminal of this.#terminals.values()) terminal.endAll();
  }

  #terminal(name: string): Terminal | undefined {
    const known = this.#terminals.get(name);
    if (known !== undefined) return known;
    if (this.#terminals.size >= TERMINALS_MAX) return undefined;
    const host = { ...this.#setup, emit: (event: TerminalEvent) => this.#emit(event) };
    const terminal = new Terminal(name, host, {
      sim: this.#setup.sim,
      now: () => this.#setup.sim().now,
      client: TERMINAL_CLIENT,
      nextProcess: () => `${name}/${this.#nextProcess++}`,
      columns: COLUMNS,
      env: {},
      interactive: true,
      violations: this.#setup.violations,
      isFromDisks: this.#setup.isFromDisks,
      programs: Object.keys(this.#setup.sim().core.programs),
    });
    this.#terminals.set(name, terminal);
    return terminal;
  }

  /** Resolves completed waits until none remain. */
  async #advance(terminal: Terminal): Promise<void> {
    for (let isOver = false; !isOver;) {
      isOver = true;
      const { session, since } = terminal;
      const waits = session.waits();
      const known = new Set(waits.map((w) => w.ticket));
      for (const ticket of Array.from(since.keys())) if (!known.has(ticket)) since.delete(ticket);
      for (const { ticket, wait } of waits) {
        if (!since.has(ticket)) since.set(ticket, this.#instants);
        if (wait.type === 'new' || wait.type === 'load') {
          const next =
            wait.type === 'new'
              ? ({ type: 'options', options: wait.options } as const)
              : this.#load(terminal, wait);
          if (typeof next !== 'string') terminal.isLeaving = true;
          session.answer(ticket, typeof next === 'string' ? next : true);
          terminal.settle();
          if (typeof next !== 'string') {
            this.#setup.onNewRun(next);
            return;
          }
          isOver = false;
          continue;
        }
        const verdict = await resolveWait(
          wait,
          this.#setup,
          this.#instants > (since.get(ticket) ?? this.#instants),
        );
        if (verdict === undefined) continue;
        session.answer(ticket, verdict.answer);
        isOver = false;
      }
      terminal.settle();
    }
    terminal.explainWaits();
  }

  /** Loads a scenario file in a separate simulator. Returns the next run or an error message. */
  #load(
    terminal: Terminal,
    { file, text }: Extract<JobWait, { readonly type: 'load' }>,
  ): NextRun | string {
    const loaded = this.#setup.shell().loadScenario(file, text, this.#setup.sim().core.programs);
    if (loaded.type === 'error') return loaded.message;
    this.#emitOutput(terminal.name, false, loaded.printed);
    return { type: 'spec', spec: loaded.spec };
  }

  #emitOutput(terminal: string, stderr: boolean, text: string): void {
    this.#emit({ type: 'output', terminal, stderr, text });
  }

  /** Joins consecutive output to the same stream. */
  #emit(event: TerminalEvent): void {
    const last = this.#events.at(-1);
    if (
      last?.type === 'output' &&
      event.type === 'output' &&
      last.terminal === event.terminal &&
      last.stderr === event.stderr
    )
      this.#events[this.#events.length - 1] = { ...last, text: last.text + event.text };
    else this.#events.push(event);
  }
}

function adoptedWait(process: string, sim: () => Simulator): JobWait {
  return { type: 'process', process, isReady: () => sim().core.exits.has(process) };
}

/** Returns the next unused process number, given the process names in a run's commands. */
export function nextProcessNumber(processes: readonly string[]): number {
  let next = 1;
  for (const process of processes) next = Math.max(next, processNumber(process) + 1);
  return next;
}
