/** What etcdctl and etcdutl do with snapshots among the machine's files: the engine reads them. */

import type { FileAnswer, SnapshotStatusRequest } from '#terminal/file-request.ts';
import { snapshotStatus } from '#etcd/server/snapshot/status.ts';
import { readForProgram } from '#sim/files/member-files.ts';
import { newestRelease } from '#sim/state/releases.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** What a snapshot holds. Errors in etcd's words, which lack the file's name. */
export function snapshotAnswer(
  core: SimState,
  { path, at = 0 }: SnapshotStatusRequest,
): FileAnswer {
  const file = readForProgram(core, path);
  const first = core.slots[0]?.config;
  const config = first === undefined ? undefined : { ...first, profile: newestRelease(core) };
  if (file.type !== 'data' || config === undefined) return file;
  const status = snapshotStatus(file.data, config, at);
  if (status.type === 'error') return { type: 'error', code: 'EINVAL', message: status.message };
  const { hash, revision, totalKeys: keys, totalSize: bytes, newer } = status;
  return { type: 'snapshot', hash, revision, keys, bytes, ...newer };
}
