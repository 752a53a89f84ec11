/** Recovers a stopped member's log and store for reading. Raft never runs. */

import { logIndex } from '#base/brand.ts';
import type { MemberConfig, StartInfo } from '#etcd/server/contract/step.ts';
import { Startup } from '#etcd/server/member/startup.ts';
import { haltOf } from '#etcd/server/member/halt.ts';
import { replaySlice } from '#etcd/server/start/replay.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';
import { NO_DISK_FAULTS } from '#etcd/wal/disk-faults.ts';
import { folderDisk } from '#etcd/wal/folder-disk.ts';
import { MemoryDisk } from '#etcd/wal/memory-disk.ts';
import { hasWal } from '#etcd/wal/wal.ts';

/**
 * Returns `unreadable` if etcd would refuse to start on the data. It works on a copy of the disk,
 * because recovery repairs files.
 */
export function recoverStopped(
  config: MemberConfig,
  info: StartInfo,
  original: MemoryDisk,
): ServerState | 'empty' | 'unreadable' {
  const copy = MemoryDisk.restore(original.save());
  copy.faults = NO_DISK_FAULTS;
  const disk = folderDisk(copy, config.folder);
  if (!hasWal(disk)) return 'empty';
  const startup = new Startup({ ...config, forceNewCluster: false }, info, disk);
  try {
    startup.begin();
    while (startup.server === undefined) startup.step({ now: startup.sliceAt, items: [] });
    replayStored(startup.server);
    return startup.server;
  } catch (error) {
    // Rethrows any error that would not halt a member.
    haltOf(error, startup.out);
    return 'unreadable';
  }
}

function replayStored(server: ServerState): void {
  const { info, log, loop, out } = server;
  // The WAL's commit index is not synced, so after a power loss the database can be ahead of it.
  const stored = Math.min(info.backend?.applied ?? 0, log.lastIndex());
  loop.recoveredCommit = Math.max(loop.recoveredCommit, stored);
  coreOf(server).log.commitTo(logIndex(loop.recoveredCommit), 'snapshot');
  const progress = { prepared: 0 };
  while (server.halt === undefined && !replaySlice(server, progress)) out.take();
}
