/** A background job of a shell. */

import type { TaskGroup, TaskHandle } from '#terminal/shell/task.ts';

export interface ShellJob {
  /** The job number, as in `%1`. */
  readonly number: number;
  /** The process ID used by `$!` and `kill`. */
  readonly pid: string;
  readonly text: string;
  /** The shell or subshell that started it. */
  readonly parent: { readonly script: unknown };
  readonly group: TaskGroup;
  readonly task: TaskHandle;
  /** Whether the job's completion was reported or waited for. */
  isReported: boolean;
  /** Whether `wait` ignores the job. */
  isDisowned?: boolean;
}

/** Maximum number of concurrent jobs. */
export const JOBS_MAX = 100;
const FIRST_PID = 1000;

/** A shell's job table. */
export class Jobs {
  #jobs: ShellJob[] = [];
  #nextPid = FIRST_PID;

  get isFull(): boolean {
    return this.#jobs.filter((j) => !j.task.done).length >= JOBS_MAX;
  }

  /** Returns all tracked jobs in order of job number. */
  list(): readonly ShellJob[] {
    return this.#jobs;
  }

  add(text: string, parent: ShellJob['parent'], group: TaskGroup, task: TaskHandle): ShellJob {
    const number = Math.max(0, ...this.#jobs.map((j) => j.number)) + 1;
    const job: ShellJob = {
      number,
      pid: String(++this.#nextPid),
      text,
      parent,
      group,
      task,
      isReported: false,
    };
    this.#jobs.push(job);
    return job;
  }

  /** Finds a job by `%1`, `%%`, `%+`, `%name` or PID. Defaults to the most recent job. */
  find(name: string | undefined): ShellJob | undefined {
    if (name === undefined || name === '%%' || name === '%+' || name === '%')
      return this.#jobs.at(-1);
    if (name.startsWith('%')) {
      const rest = name.slice(1);
      return (
        this.#jobs.find((j) => String(j.number) === rest) ??
        this.#jobs.find((j) => j.text.startsWith(rest))
      );
    }
    return this.#jobs.find((j) => j.pid === name);
  }

  forget(job: ShellJob): void {
    this.#jobs = this.#jobs.filter((j) => j !== job);
  }

  /** Removes all finished jobs and returns those that have not been reported. */
  takeEnded(): readonly ShellJob[] {
    const ended = this.#jobs.filter((j) => j.task.done);
    this.#jobs = this.#jobs.filter((j) => !j.task.done);
    return ended.filter((j) => !j.isReported);
  }
}

/** Formats a job the way bash lists it. */
export function formatJob(job: ShellJob, latest: boolean): string {
  const { task } = job;
  const state = !task.done
    ? 'Running'
    : task.code === 0
      ? 'Done'
      : task.code === 143
        ? 'Terminated'
        : `Exit ${task.code}`;
  return `[${job.number}]${latest ? '+' : '-'}  ${state.padEnd(23)} ${job.text}${task.done ? '' : ' &'}\n`;
}
