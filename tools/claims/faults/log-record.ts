/** Follows the members' logs, which are the evidence for the fate of a write. */

import type { LogCellInspection } from '#etcd/server/contract/inspection.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';

export interface Fate {
  readonly type: 'committed' | 'lost';
  /** The time at which it became certain. */
  readonly at: number;
  /** When the page must report it: once it is applied, or its old leader has replaced it. */
  readonly dueAt: number;
}

/** Mutable; must be notified after each step. */
export class LogRecord {
  readonly #versions = new Map<number, string>();
  readonly #byLabel = new Map<string, LogCellInspection & { readonly actor: number }>();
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
      for (const cell of log.cells) {
        if (!this.#byLabel.has(cell.label)) this.#byLabel.set(cell.label, { ...cell, actor });
        if (cell.index <= status.commit && !this.#committed.has(cell.index))
          this.#committed.set(cell.index, { term: cell.term, at: run.played });
      }
    }
  }

  /** Returns undefined if no log had the entry, or if nothing is committed at its index. */
  fateOf(label: string): Fate | undefined {
    const entry = this.#byLabel.get(label);
    const winner = entry && this.#committed.get(entry.index);
    if (entry === undefined || winner === undefined) return undefined;
    const type = winner.term === entry.term ? 'committed' : 'lost';
    const due = this.#applied.find(
      ({ actor, index }) => index >= entry.index && (type === 'committed' || actor === entry.actor),
    );
    return { type, at: winner.at, dueAt: due?.at ?? Infinity };
  }
}
