/**
 * Cooperative tasks for concurrency within a shell. A task is a generator that yields the condition
 * it is waiting for. Tasks run either outside the simulator or inside a simulated program. In both
 * cases they see only their inputs, so they are as deterministic as those inputs.
 */

import type { Serializable } from '#base/serializable.ts';
import type { Pipe } from '#terminal/shell/pipe.ts';

/**
 * A condition that a task waits for. `W` is the host's wait type: simulator requests in the
 * terminal, or effects inside a program.
 */
export type Wait<W> =
  /** Waits until the pipe has data or has ended. */
  | { readonly type: 'readable'; readonly pipe: Pipe }
  /** Waits until the pipe has space or its reader has closed it. */
  | { readonly type: 'writable'; readonly pipe: Pipe }
  /** Waits until all the tasks have finished. */
  | { readonly type: 'ended'; readonly tasks: readonly TaskHandle[] }
  /** Waits until every other task is blocked. */
  | { readonly type: 'idle' }
  /** Resumes with the host's response. */
  | { readonly type: 'host'; readonly wait: W };

/** Resumed with the host's response after a host wait, and with undefined otherwise. */
export type Task<T, W = unknown> = Generator<Wait<W>, T, Serializable>;

/**
 * Thrown into a task to terminate it on a signal. `code` is 130 for Ctrl-C, 143 for TERM and 137
 * for KILL.
 */
export class Interrupted extends Error {
  override readonly name = 'Interrupted';
  readonly code: number;
  /** The program's own exit code. */
  readonly own: number | undefined;
  constructor(code: number, own?: number) {
    super(`interrupted: ${code}`);
    this.code = code;
    this.own = own;
  }
}

/**
 * Tasks and processes that receive signals together: a foreground command line or a background job.
 */
export interface TaskGroup {
  readonly name: string;
  /** Exit code of the signal that terminated the group. */
  interrupted: number | undefined;
  /** A signal-sending function for each running host process. */
  readonly processes: Map<string, (signal: 'INT' | 'TERM' | 'KILL', isAlone?: boolean) => void>;
}

export interface TaskHandle {
  readonly group: TaskGroup;
  done: boolean;
  /** Exit code, once done. */
  code: number;
}

interface Running<W> extends TaskHandle {
  readonly task: Task<number, W>;
  wait: Wait<W> | undefined;
  answer: Serializable;
  /** ID of the current host wait. */
  ticket: number;
  /** Whether the task is on the call stack, where it cannot be resumed. */
  isActive: boolean;
}

/** A wait that the host must resolve. */
export interface HostWait<W> {
  readonly ticket: number;
  readonly wait: W;
}

/** Maximum number of concurrent tasks. More are rejected, like a failing `fork`. */
export const TASKS_MAX = 500;

/** Runs a shell's tasks until all of them are blocked. */
export class Scheduler<W> {
  #running: Running<W>[] = [];
  #nextTicket = 1;

  newGroup(name: string): TaskGroup {
    return { name, interrupted: undefined, processes: new Map() };
  }

  get isFull(): boolean {
    return this.#running.length >= TASKS_MAX;
  }

  /** Adds a task, which starts in the current or next {@link Scheduler.run}. */
  spawn(task: Task<number, W>, group: TaskGroup): TaskHandle {
    const handle: Running<W> = {
      task,
      group,
      done: false,
      code: 0,
      wait: undefined,
      answer: undefined,
      ticket: 0,
      isActive: false,
    };
    this.#running.push(handle);
    return handle;
  }

  /** Returns the pending host waits. */
  waits(): readonly HostWait<W>[] {
    return this.#running.flatMap((r) =>
      r.wait?.type === 'host' ? [{ ticket: r.ticket, wait: r.wait.wait }] : [],
    );
  }

  /**
   * Resolves one of {@link Scheduler.waits}, if it is still pending. Call {@link Scheduler.run}
   * afterward.
   */
  answer(ticket: number, answer: Serializable): void {
    const waiting = this.#running.find((r) => r.ticket === ticket && r.wait?.type === 'host');
    if (waiting === undefined) return;
    waiting.wait = undefined;
    waiting.answer = answer;
  }

  /** Returns the tasks that are waiting for data in a pipe. */
  readersOf(pipe: Pipe): readonly TaskHandle[] {
    return this.#running.filter(({ wait }) => wait?.type === 'readable' && wait.pipe === pipe);
  }

  /** Returns the groups that have running tasks. */
  groups(): readonly TaskGroup[] {
    return [...new Set(this.#running.map((r) => r.group))];
  }

  /** Runs until every task waits for the host, for input or for another task. */
  run(): void {
    for (;;) {
      let progress = false;
      for (const r of this.#running.slice()) progress = this.#advance(r) || progress;
      if (progress) continue;
      const idle = this.#running.find((r) => r.wait?.type === 'idle');
      if (idle === undefined) return;
      idle.wait = undefined;
      this.#advance(idle);
    }
  }

  /** Resumes a task if it is ready, and returns whether it ran. */
  #advance(r: Running<W>): boolean {
    if (r.done || r.isActive || (r.wait !== undefined && !isOver(r.wait))) return false;
    const { answer } = r;
    r.answer = undefined;
    this.#step(r, () => r.task.next(answer));
    return true;
  }

  #step(r: Running<W>, go: () => IteratorResult<Wait<W>, number>): void {
    r.isActive = true;
    try {
      const next = go();
      if (next.done === true) return this.#end(r, next.value);
      r.wait = next.value;
      if (next.value.type === 'host') r.ticket = this.#nextTicket++;
    } catch (error) {
      if (!(error instanceof Interrupted)) throw error;
      this.#end(r, error.code);
    } finally {
      r.isActive = false;
    }
  }

  #end(r: Running<W>, code: number): void {
    r.done = true;
    r.code = code;
    this.#running = this.#running.filter((other) => other !== r);
  }

  /** Cancels a blocked task. Its `finally` blocks handle cleanup. */
  cancel(handle: TaskHandle, code = 130): void {
    const r = this.#running.find((other) => other === handle);
    if (r === undefined || r.isActive) return;
    r.wait = undefined;
    this.#step(r, () => r.task.throw(new Interrupted(code)));
  }

  /**
   * Signals a group. Its processes receive the signal, and its other tasks end immediately. A task
   * that is waiting for a process ends when the process exits.
   * @param code Exit code for the shell's own tasks.
   * @param isAlone Whether to leave out the commands that the processes have started.
   */
  signal(group: TaskGroup, signal: 'INT' | 'TERM' | 'KILL', code: number, isAlone = false): void {
    group.interrupted ??= code;
    for (const send of Array.from(group.processes.values())) send(signal, isAlone);
    if (group.processes.size > 0) return;
    for (const r of this.#running.slice()) if (r.group === group) this.cancel(r, code);
  }
}

function isOver(wait: Wait<unknown>): boolean {
  switch (wait.type) {
    case 'readable':
      return wait.pipe.isReadable;
    case 'writable':
      return wait.pipe.isWritable;
    case 'ended':
      return wait.tasks.every((t) => t.done);
    case 'idle':
    case 'host':
      return false;
  }
}
