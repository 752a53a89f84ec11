/** Finds the log that a member leaves on its disk when its process ends. */

import { elementAt } from '#base/assert.ts';
import { nodeId } from '#base/brand.ts';
import type { MemberStatus } from '#etcd/server/contract/step.ts';
import { describeEntry } from '#etcd/server/member/entry-label.ts';
import type { DurableState } from '#etcd/wal/durable-state.ts';
import { CELLS_MAX, type MemberDetail } from '#runtime/frame/member-detail.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { DiskOnExit } from '#sim/state/member-host.ts';

type SavedLog = Omit<DurableState, 'term' | 'vote'>;

/**
 * Returns the end of the WAL without reading the disk, which is slow for a large store. That is
 * possible if the member has only appended entries of its current term since its last fsync.
 */
async function writtenLog(
  run: ReadableRun,
  actor: number,
  status: MemberStatus,
): Promise<SavedLog | undefined> {
  const raft = await run.ask(actor, { type: 'raft' });
  if (raft?.written === undefined) return undefined;
  const log = await run.ask(actor, { type: 'log', from: raft.stable, to: raft.stable });
  const synced = log?.cells[0];
  return synced?.stable === true && synced.term === status.term
    ? { ...status, lastIndex: raft.written, tail: [] }
    : undefined;
}

/**
 * Replaces the log in a stopping member's details with the log that it will recover.
 * @param detail has no entries if the member's memory cannot be read
 * @param exit the effect on the disk, which the host must not have applied yet
 */
export async function withSavedLog(
  run: ReadableRun,
  actor: number,
  detail: MemberDetail,
  exit: DiskOnExit,
): Promise<MemberDetail> {
  const { status, config } = elementAt(run.sim.core.slots, actor - 1);
  const newest = detail.cells.at(-1);
  // With a broken rule, an entry may count as stable before its fsync.
  const isSynced = newest?.stable === true && run.sim.options.broken.length === 0;
  if (status === undefined || exit.type === 'wipe' || isSynced) return detail;
  const keepBytes = exit.type === 'keep' ? 'all' : exit.keepBytes;
  const log =
    (newest && exit.type === 'keep' ? await writtenLog(run, actor, status) : undefined) ??
    (await run.ask(actor, { type: 'durable', folder: config.folder, keepBytes, tail: CELLS_MAX }));
  if (log === undefined) return detail;
  const { lastIndex, lastTerm, tail } = log;
  const from = Math.max(1, lastIndex - CELLS_MAX + 1);
  const inMemory =
    (newest && (await run.ask(actor, { type: 'log', from, to: lastIndex })))?.cells ?? [];
  const cells = [
    ...inMemory.filter(({ index }) => index <= lastIndex - tail.length),
    ...tail.map((entry) => {
      const { index, term } = entry;
      const known = inMemory.find((cell) => cell.index === index && cell.term === term);
      return (
        known ?? {
          index,
          term,
          ...describeEntry(entry, (id) => run.actorNames.nodeName(nodeId(id))),
        }
      );
    }),
  ].map((cell) => ({ ...cell, stable: true }));
  if (lastIndex === status.lastIndex && lastTerm === status.lastTerm) return { ...detail, cells };
  // If the last terms differ, the commit index in memory may cover entries that replaced these.
  const commit = Math.min(status.commit, lastTerm === status.lastTerm ? lastIndex : log.commit);
  const firstIndex = Math.min(status.firstIndex, log.firstIndex);
  return {
    ...detail,
    cells,
    bootstrapTo: Math.min(detail.bootstrapTo, lastIndex),
    saved: { firstIndex, lastIndex, lastTerm, commit, applied: Math.min(status.applied, commit) },
  };
}
