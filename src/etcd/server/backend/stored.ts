/**
 * The part of the database file that outlives a process. etcd opens the file as it is, and skips
 * the log entries that it already contains. A simulated member rebuilds its store from a snapshot
 * and the log instead, so replaying those entries must have no other effect, and must end with the
 * file as it was.
 */

import type { StoredBackend } from '#etcd/server/contract/step.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';

/**
 * Returns a stored index. Without a record, as on a disk from an older release, the file is assumed
 * to contain every committed entry. `--force-new-cluster` discards the entries after those.
 */
export function storedIndex(
  { info, config, loop }: ServerState,
  which: 'applied' | 'consistentIndex',
): number {
  const index = info.backend?.[which] ?? loop.recoveredCommit;
  return config.forceNewCluster ? Math.min(index, loop.recoveredCommit) : index;
}

/** Reports whether the file already contained the entry being applied when the process started. */
export const isReplaying = (server: ServerState): boolean =>
  server.machine.appliedIndex <= storedIndex(server, 'applied');

/** Reports whether etcd would skip the entry being applied, because of its consistent index. */
export const isSkippedByEtcd = (server: ServerState): boolean =>
  server.machine.appliedIndex <= storedIndex(server, 'consistentIndex');

/** Reports the file to the simulator, unless it has uncommitted changes or is being rebuilt. */
export function recordBackend(server: ServerState): void {
  const { kv, appliedIndex, changedIndex } = server.machine;
  if (kv.size.uncommitted > 0 || appliedIndex < storedIndex(server, 'applied')) return;
  server.out.backend = {
    applied: appliedIndex,
    consistentIndex: versionRules(server.config).backendHasRaftState ? appliedIndex : changedIndex,
    finishedCompaction: kv.finishedCompactRevision,
    bytes: kv.size.bytes,
    liveBytes: kv.size.liveBytes,
  } satisfies StoredBackend;
}

/** Returns the file, if the replay has just reached its state. */
function reachedBackend(server: ServerState): StoredBackend | undefined {
  const { backend } = server.info;
  return backend !== undefined && server.machine.appliedIndex === storedIndex(server, 'applied')
    ? backend
    : undefined;
}

/**
 * Repeats a batch of the file's finished compactions, if the replay has just reached its state.
 * @returns whether there was one left
 */
export function repeatCompaction(server: ServerState): boolean {
  const backend = reachedBackend(server);
  const { kv } = server.machine;
  if (
    backend === undefined ||
    !kv.isCompacting ||
    kv.finishedCompactRevision >= backend.finishedCompaction
  )
    return false;
  kv.compactStep();
  return true;
}

/** Restores the file's size and finished compactions, if the replay has just reached its state. */
export function restoreBackendIfDue(server: ServerState): void {
  const backend = reachedBackend(server);
  if (backend === undefined) return;
  while (repeatCompaction(server));
  const { kv } = server.machine;
  kv.interruptCompactions();
  kv.size.rebuild(backend.bytes, backend.liveBytes);
}
