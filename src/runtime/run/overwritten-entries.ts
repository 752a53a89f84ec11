/**
 * Remembers the entries that members replaced or truncated (Raft §5.3). A log is compared around
 * the step that changes it, so the result does not depend on which frames were shown.
 */

import { raftMessageIn } from '#etcd/server/contract/envelope.ts';
import type { LogInspection } from '#etcd/server/contract/inspection.ts';
import type { EntryView } from '#protocol/frame.ts';
import { CELLS_MAX, type MemberDetail } from '#runtime/frame/member-detail.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { MemberWork } from '#sim/state/member-host.ts';

export interface OverwrittenEntry {
  readonly actor: number;
  /** Virtual µs. */
  readonly at: number;
  readonly entry: EntryView;
}

/** The newest entries of a member's log before a step. */
interface LogTail {
  readonly actor: number;
  readonly read: () => Promise<LogInspection | undefined>;
  readonly cells: readonly EntryView[];
}

const ENTRIES_MAX = 4 * CELLS_MAX;

/** Mutable. One per run. */
export class OverwrittenEntries {
  readonly #run: ReadableRun;
  #all: readonly OverwrittenEntry[];

  constructor(run: ReadableRun, saved: readonly OverwrittenEntry[] = []) {
    this.#run = run;
    this.#all = saved;
  }

  get all(): readonly OverwrittenEntry[] {
    return this.#all;
  }

  /** Returns whether a member is about to get entries from a leader newer than its last entry. */
  isAtRisk({ actor, ops }: MemberWork): boolean {
    const { slots } = this.#run.sim.core;
    const lastTerm = slots[actor - 1]?.status?.lastTerm ?? Infinity;
    // This runs in every step, so a settled cluster must not decode any message.
    if (!slots.some(({ status }) => status !== undefined && status.term > lastTerm)) return false;
    return ops
      .flatMap((op) => (op.type === 'step' ? op.input.items : []))
      .flatMap((item) => (item.type === 'peer' ? (raftMessageIn(item.message) ?? []) : []))
      .some(({ type, term }) => (type === 'MsgApp' || type === 'MsgSnap') && term > lastTerm);
  }

  before(work: readonly MemberWork[]): Promise<readonly LogTail[]> {
    return Promise.all(
      work.map(async ({ actor }) => {
        const to = this.#run.sim.core.slots[actor - 1]?.status?.lastIndex ?? 0;
        const from = Math.max(1, to - CELLS_MAX + 1);
        const read: LogTail['read'] = () => this.#run.ask(actor, { type: 'log', from, to });
        return { actor, read, cells: (await read())?.cells ?? [] };
      }),
    );
  }

  async after(tails: readonly LogTail[], at: number): Promise<void> {
    for (const { actor, read, cells } of tails) {
      const log = await read();
      if (log === undefined) continue;
      const lost = cells.filter((cell) => cell.index >= log.firstIndex && !has(log.cells, cell));
      const kept = this.#all.filter(
        (old) => old.actor !== actor || !lost.some(({ index }) => index === old.entry.index),
      );
      const added = lost.map(({ index, term, kind, label }) => ({
        actor,
        at,
        entry: { index, term, kind, label },
      }));
      this.#all = [...kept, ...added].slice(-ENTRIES_MAX);
    }
  }

  /** Returns the members' details with the entries that they lost at or after a time. */
  detailsSince(since: number): ReadonlyMap<number, MemberDetail> {
    const details = new Map(this.#run.details);
    for (const [actor, detail] of details) {
      // A later leader can bring an entry back, and a long log leaves it behind.
      const first = detail.cells[0]?.index ?? 0;
      const overwritten = this.#all
        .filter((each) => each.actor === actor && each.at >= since)
        .map(({ entry }) => entry)
        .filter((entry) => entry.index >= first && !has(detail.cells, entry))
        .toSorted((a, b) => a.index - b.index);
      if (overwritten.length > 0) details.set(actor, { ...detail, overwritten });
    }
    return details;
  }
}

const has = (cells: readonly EntryView[], entry: EntryView): boolean =>
  cells.some(({ index, term }) => index === entry.index && term === entry.term);
