/** `play trim`, with which a headless cluster limits its logs by size. */

import { logIndex } from '#base/brand.ts';
import { lowestMatch, takeSnapshot } from '#etcd/server/snapshot/raft-snapshots.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { purgeSnapshots } from '#etcd/wal/snapshot-files.ts';

/** Bytes of applied entries that every member keeps. */
const KEPT_BYTES = 4 * 1024 * 1024;
/** Bytes of applied entries that a leader keeps while a follower still needs them. */
const CATCH_UP_BYTES = 128 * 1024 * 1024;

/**
 * Takes a snapshot and compacts the log on request.
 *
 * Does nothing if no entry was applied since the last snapshot, or if applied entries are still
 * being saved. Deviation: etcd has no such operation. It limits its log by the number of entries,
 * whatever their size.
 */
export function trimLog(server: ServerState): void {
  const { appliedIndex } = server.machine;
  if (appliedIndex <= server.loop.snapshotIndex || server.log.lastIndex() < appliedIndex) return;
  takeSnapshot(server, entriesToKeep(server));
  server.wal.cut();
  // Recovery starts in the segment that holds the snapshot's own index.
  server.wal.release(logIndex(appliedIndex - 1), 1);
  purgeSnapshots(server.disk, 1);
  server.disk.flush();
}

function entriesToKeep(server: ServerState): number {
  const { appliedIndex } = server.machine;
  const matched = lowestMatch(server);
  let kept = 0;
  let bytes = 0;
  for (const { index, data } of server.log.state().entries.toReversed()) {
    if (index > appliedIndex) continue;
    bytes += data.length;
    if (bytes > (index > matched ? CATCH_UP_BYTES : KEPT_BYTES)) break;
    kept++;
  }
  return Math.min(kept, server.config.snapshotCatchUpEntries);
}
