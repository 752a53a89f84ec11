/** A run's commands: those that were applied, those that are due later, and tentative ones. */

import { assert, elementAt } from '#base/assert.ts';
import { canonicalCommand } from '#sim/commands/command-schema.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { StdinShortcut } from '#sim/simulator/apply-command.ts';

/** A command that was submitted to the run, as opposed to one that is being replayed. */
export interface Submission {
  readonly timed: TimedCommand;
  readonly onRefused: ((message: string) => void) | undefined;
  readonly shortcut: StdinShortcut | undefined;
}

export function canonicalTimed({ at, command }: TimedCommand): TimedCommand {
  const canonical = canonicalCommand(command);
  assert(canonical.type === 'ok', () => `the command at ${at} µs must be valid`);
  return canonical.type === 'ok' ? { at, command: canonical.command } : { at, command };
}

/** Mutable; owned by the simulator. */
export class CommandList {
  /** All commands so far, plus the future ones during a replay. */
  #commands: TimedCommand[];
  #applied: number;
  /** Commands that join the list only when their time comes. A submission cancels them. */
  tentative: readonly TimedCommand[] = [];
  /** The submissions that have not been applied, in order. */
  #submissions: Submission[] = [];
  /** The number of discarded `start` commands, by program. */
  readonly #discardedStarts = new Map<string, number>();
  #isComplete = true;

  constructor(commands: readonly TimedCommand[], applied: number) {
    this.#commands = [...commands];
    this.#applied = applied;
  }

  get all(): readonly TimedCommand[] {
    return this.#commands;
  }

  /** The number of commands that have been applied. */
  get applied(): number {
    return this.#applied;
  }

  /** Whether no command has been discarded. */
  get isComplete(): boolean {
    return this.#isComplete;
  }

  get hasSubmissions(): boolean {
    return this.#submissions.length > 0;
  }

  /** The time of the next command that is not tentative, or Infinity. */
  get nextAt(): number {
    return this.#commands[this.#applied]?.at ?? Infinity;
  }

  discardedStarts(program: string): number {
    return this.#discardedStarts.get(program) ?? 0;
  }

  /** Returns how many commands have been applied or are due by a time. */
  countUpTo(time: number): number {
    let count = this.#commands.length;
    while (count > this.#applied && elementAt(this.#commands, count - 1).at > time) count--;
    return count;
  }

  /** Replaces everything after the first `kept` commands with a new one. */
  submit(kept: number, submission: Submission): void {
    if (kept < this.#commands.length) this.#commands.length = kept;
    this.tentative = [];
    this.#commands.push(submission.timed);
    this.#submissions.push(submission);
  }

  /** Adds the tentative commands that are due by a time to the list. */
  confirmTentative(time: number): void {
    if (this.tentative.length === 0) return;
    const due = this.tentative.filter(({ at }) => at <= time);
    this.#commands.push(...due);
    this.tentative = this.tentative.slice(due.length);
  }

  /** Drops the unapplied commands that `stays` rejects. */
  filterFuture(stays: (command: TimedCommand) => boolean): void {
    this.#commands.push(...this.#commands.splice(this.#applied).filter(stays));
    this.#submissions = this.#submissions.filter(({ timed }) => this.#commands.includes(timed));
  }

  /** Passes each command that is due by a time to `apply`, in order. */
  applyDue(time: number, apply: (timed: TimedCommand, submission?: Submission) => void): void {
    let taken = 0;
    while (this.nextAt <= time) {
      const timed = elementAt(this.#commands, this.#applied++);
      const isSubmitted = this.#submissions[taken]?.timed === timed;
      apply(timed, isSubmitted ? this.#submissions[taken++] : undefined);
    }
    if (taken > 0) this.#submissions = this.#submissions.slice(taken);
  }

  discardApplied(): void {
    const discarded = this.#commands.slice(0, this.#applied);
    // A new array frees the capacity of the old one.
    this.#commands = this.#commands.slice(this.#applied);
    this.#applied = 0;
    this.#isComplete = false;
    for (const { command } of discarded) {
      const program = command.type === 'start' ? command.argv[0] : undefined;
      if (program !== undefined)
        this.#discardedStarts.set(program, this.discardedStarts(program) + 1);
    }
  }
}
