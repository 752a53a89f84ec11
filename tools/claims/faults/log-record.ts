/** Follows the members' logs, which are the evidence for the outcome of a write. */

import type { Witness } from '#runtime/explain/testing/witness.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';

export interface Outcome {
  readonly type: 'committed' | 'lost' | 'unlogged';
  /** The earliest time at which the page may report it. */
  readonly at: number;
  /** When the page must report it, even without a repair. */
  readonly dueAt: number;
}

/** A log entry, with the first member that had it. */
export interface LoggedEntry {
  readonly actor: number;
  readonly index: number;
  readonly term: number;
}

const keyOf = (index: number, term: number): string => `${index}/${term}`;

/** Mutable; must be notified after each step. */
export class LogRecord {
  readonly #versions = new Map<number, string>();
  readonly #entries = new Map<string, LoggedEntry & { readonly label: string }>();
  readonly #applied: { readonly actor: number; readonly index: number; readonly at: number }[] = [];
  readonly #committed = new Map<number, { readonly term: number; readonly at: number }>();

  async look(run: LiveRun): Promise<void> {
    for (const actor of run.actors) {
      const status = run.sim.core.slots[actor - 1]?.status;
      if (status === undefined) continue;
      const version = `${status.lastIndex} ${status.lastTerm} ${status.commit} ${status.applied}`;
      if (this.#versions.get(actor) === version) continue;
      const log = await run.ask(actor, { type: 'log', from: 1, to: status.lastIndex });
      if (log === undefined) continue;
      this.#versions.set(actor, version);
      this.#applied.push({ actor, index: status.applied, at: run.played });
      for (const { index, term, label } of log.cells) {
        const key = keyOf(index, term);
        if (!this.#entries.has(key)) this.#entries.set(key, { actor, index, term, label });
        if (index <= status.commit && !this.#committed.has(index))
          this.#committed.set(index, { term, at: run.played });
      }
    }
  }

  /** Returns the entries with a label. A duplicated proposal has two. */
  entriesOf(label: string): readonly LoggedEntry[] {
    return [...this.#entries.values()].filter((entry) => entry.label === label);
  }

  /** Returns the proposals of a period that a leader appended in the step in which it crashed. */
  unseenEntries(witness: Witness, from: number, to: number): readonly LoggedEntry[] {
    const appends = witness.core('entries-appended').filter(({ event }) => event.proposed);
    return appends
      .filter(({ at, event }) => at >= from && at < to && this.#isUnseen(event.last, event.term))
      .filter((each) => each !== appends.find(({ event }) => event.term === each.event.term))
      .map(({ actor, event }) => ({ actor, index: event.last, term: event.term }));
  }

  #isUnseen(index: number, term: number): boolean {
    return !this.#entries.has(keyOf(index, term));
  }

  #outcomeOfEntry(entry: LoggedEntry): Outcome | undefined {
    // Terms never decrease along a log, so a later term at a lower index also rules the entry out.
    const decisive = [...this.#committed].find(
      ([index, { term }]) => index === entry.index || (index < entry.index && term > entry.term),
    );
    if (decisive === undefined) return undefined;
    const [index, { term, at }] = decisive;
    const type = term === entry.term ? 'committed' : 'lost';
    const due = this.#applied.find(
      (each) =>
        each.at >= at &&
        each.index >= index &&
        (type === 'committed' || each.actor === entry.actor),
    );
    return { type, at, dueAt: due?.at ?? Infinity };
  }

  /** Returns the outcome of a write with one or more entries, or undefined while it is open. */
  outcomeOf(entries: readonly LoggedEntry[]): Outcome | undefined {
    const outcomes = entries.map((entry) => this.#outcomeOfEntry(entry));
    const committed = outcomes.find((outcome) => outcome?.type === 'committed');
    if (committed !== undefined || outcomes.includes(undefined)) return committed;
    return outcomes.length === 1
      ? outcomes[0]
      : {
          type: 'lost',
          at: Math.max(...outcomes.map((outcome) => outcome?.at ?? 0)),
          dueAt: Infinity,
        };
  }
}
