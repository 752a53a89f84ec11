/** Handles snapshot file requests from etcdctl and etcdutl. The engine parses the files. */

import type { FileResponse, SnapshotStatusRequest } from '#terminal/file-request.ts';
import { snapshotStatus } from '#etcd/server/snapshot/status.ts';
import { readForProgram } from '#sim/files/member-files.ts';
import { fileReaderConfig, newestRelease } from '#sim/state/releases.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** Returns a snapshot's status. Errors match etcd's, which omit the file name. */
export function handleSnapshotStatus(
  core: SimState,
  { path, at = 0 }: SnapshotStatusRequest,
): FileResponse {
  const file = readForProgram(core, path);
  if (file.type !== 'data') return file;
  const config = { ...fileReaderConfig(core), profile: newestRelease(core) };
  const status = snapshotStatus(file.data, config, at);
  if (status.type === 'error') return { type: 'error', code: 'EINVAL', message: status.message };
  const { hash, revision, totalKeys: keys, totalSize: bytes, newer } = status;
  return { type: 'snapshot', hash, revision, keys, bytes, ...newer };
}
