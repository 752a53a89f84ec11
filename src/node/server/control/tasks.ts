/** Control calls in progress. They run between the simulator's steps, side by side. */

import { ControlError } from '#node/server/control/cluster-control.ts';
import type { ClockMode } from '#node/server/wall-clock.ts';

/** Resumed before and after each step. It yields how time should pass until then. */
export type ControlTask<T> = Generator<ClockMode, T, void>;

export const REAL_TIME: ClockMode = { isSkipping: false, wakeAt: Infinity };

interface Running {
  mode: ClockMode;
  /** Returns whether the task has finished. */
  resume(): boolean;
  readonly reject: (error: unknown) => void;
}

/** Mutable; one per cluster. */
export class ControlTasks {
  readonly #queued: Running[] = [];
  readonly #running = new Set<Running>();

  /** Queues a task until the next {@link ControlTasks.admit}. */
  add<T>(task: ControlTask<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const running: Running = {
        mode: REAL_TIME,
        reject,
        resume: () => {
          const next = task.next();
          if (next.done === true) resolve(next.value);
          else running.mode = next.value;
          return next.done === true;
        },
      };
      this.#queued.push(running);
    });
  }

  /** Lets the queued tasks start at the next {@link ControlTasks.poll}. */
  admit(): void {
    if (this.#queued.length > 0) for (const task of this.#queued.splice(0)) this.#running.add(task);
  }

  /** Resumes each task, in the order of the calls. */
  poll(): void {
    for (const running of this.#running) {
      try {
        if (running.resume()) this.#running.delete(running);
      } catch (error) {
        this.#running.delete(running);
        running.reject(error);
      }
    }
  }

  /** Time is skipped if any task asks for it, and stops at the earliest deadline after `now`. */
  mode(now: number): ClockMode {
    if (this.#running.size === 0) return REAL_TIME;
    const modes = Array.from(this.#running, ({ mode }) => mode);
    return {
      isSkipping: modes.some(({ isSkipping }) => isSkipping),
      wakeAt: modes.reduce(
        (at, { wakeAt }) => (wakeAt > now ? Math.min(at, wakeAt) : at),
        Infinity,
      ),
    };
  }

  rejectAll(message: string): void {
    this.admit();
    for (const { reject } of this.#running) reject(new ControlError(message));
    this.#running.clear();
  }
}
