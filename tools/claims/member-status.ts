/** The status that a member may show. A stopped member's log is the one that a restart recovers. */

import { isDown } from '#base/process-status.ts';
import { recoverStopped } from '#etcd/server/member/recover-stopped.ts';
import { statusOf as serverStatus } from '#etcd/server/member/status.ts';
import { MemoryDisk } from '#etcd/wal/memory-disk.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { SimMember } from '#sim/state/sim-member.ts';

type Status = NonNullable<SimMember['status']>;

/** Keyed by the last status of the stopped process. */
const recovered = new WeakMap<Status, Status>();

const isStopped = (member: SimMember): boolean => isDown(member) || member.busy === 'loading';

/** Runs etcd's recovery on a copy of a stopped member's disk, for {@link statusOf}. */
export async function recoverIfStopped(run: LiveRun, member: SimMember): Promise<void> {
  const { status, config, info, fate } = member;
  if (!isStopped(member) || status === undefined || info === undefined || recovered.has(status))
    return;
  recovered.set(status, status);
  const image = await run.host.checkpoint(member.actor);
  const disk = MemoryDisk.restore(image.disk, image.diskBlocks);
  if (fate?.type === 'power-loss') disk.losePower(fate.keepBytes);
  const { backend: _, ...withoutBackend } = info;
  const server = recoverStopped(config, withoutBackend, disk);
  if (typeof server === 'string' || server.self !== status.id) return;
  const { firstIndex, lastIndex, lastTerm, commit: savedCommit } = serverStatus(server);
  const commit = Math.min(status.commit, lastTerm === status.lastTerm ? lastIndex : savedCommit);
  recovered.set(status, {
    ...status,
    firstIndex: Math.min(status.firstIndex, firstIndex),
    lastIndex,
    lastTerm,
    commit,
    applied: Math.min(status.applied, commit),
  });
}

/** Returns a member's last status, unless the data that it describes was wiped or replaced. */
export function statusOf(member: SimMember): Status | undefined {
  const { status, disruption } = member;
  if (status === undefined || !isStopped(member)) return status;
  if (disruption === (isDown(member) ? 'wiped' : 'restored')) return undefined;
  return recovered.get(status) ?? status;
}
