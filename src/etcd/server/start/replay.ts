/**
 * Applies a long recovered log in slices, before Raft starts to run. A short one goes through
 * Raft's first Ready instead.
 */

import { assert, elementAt } from '#base/assert.ts';
import { logIndex } from '#base/brand.ts';
import { COST } from '#base/work.ts';
import { THRESHOLDS } from '#base/thresholds.ts';
import { COMPACTION_BATCH } from '#etcd/mvcc/compaction.ts';
import { applyCost, applyEntries, applyEntry } from '#etcd/server/apply/entries.ts';
import { repeatCompaction, restoreBackendIfDue, storedIndex } from '#etcd/server/backend/stored.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { PREPARED_CHANGES } from '#etcd/mvcc/db-size.ts';

function entryAt({ log }: ServerState, index: number): Entry {
  const found = log.entries(logIndex(index), logIndex(index + 1), Infinity);
  assert(found.ok, () => `recovered entry ${index} is missing`);
  return elementAt(found.value, 0);
}

/** Reports whether the committed entries are too many for one step. */
export function isReplayLong(server: ServerState): boolean {
  let nanos = 0;
  for (let index = server.machine.appliedIndex + 1; index <= server.loop.recoveredCommit; index++) {
    nanos += applyCost(entryAt(server, index));
    if (nanos >= THRESHOLDS.instantNanos) return true;
  }
  return false;
}

export interface ReplayProgress {
  /** The number of changes whose place in the database file has been prepared. */
  prepared: number;
}

/** Prepares part of the file's layout, if that is next. Returns whether any was left. */
function prepareLayout(server: ServerState, progress: ReplayProgress): boolean {
  const { kv, appliedIndex } = server.machine;
  if (appliedIndex !== storedIndex(server, 'applied') || progress.prepared >= kv.storedRevisions)
    return false;
  kv.size.prepareDefragment();
  progress.prepared += PREPARED_CHANGES;
  return true;
}

/** @returns whether every committed entry has been applied */
export function replaySlice(server: ServerState, progress: ReplayProgress): boolean {
  const { machine, loop, out } = server;
  const { sliceNanos } = THRESHOLDS;
  for (let nanos = 0; nanos + out.appliedNanos < sliceNanos && server.halt === undefined;) {
    if (repeatCompaction(server)) nanos += COMPACTION_BATCH * COST.compactChange;
    else if (prepareLayout(server, progress)) return false;
    else if (machine.appliedIndex < loop.recoveredCommit) {
      restoreBackendIfDue(server);
      const entry = entryAt(server, machine.appliedIndex + 1);
      // `applyEntries` would repeat the file's compactions all at once.
      if (entry.index <= storedIndex(server, 'applied')) applyEntry(server, entry, out.cause);
      else applyEntries(server, [entry], out.cause, 0);
    } else {
      coreOf(server).log.appliedTo(machine.appliedIndex, 0);
      loop.knownCommit = machine.appliedIndex;
      return true;
    }
  }
  return false;
}
