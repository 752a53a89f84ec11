/** Reads and sets a data directory's storage version, for `etcdutl migrate`. */

import { isRunning } from '#base/process-status.ts';
import { finish } from '#base/work.ts';
import { fileFailure, type FileResponse, type StorageRequest } from '#terminal/file-request.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { encodeDatabase } from '#etcd/server/snapshot/file.ts';
import { decodeSnapshotFile } from '#etcd/server/snapshot/read-file.ts';
import { OLDEST_STORAGE } from '#etcd/server/state/server-state.ts';
import { DATABASE, memberPath } from '#sim/files/member-files.ts';
import { fileReaderConfig } from '#sim/state/releases.ts';
import { databaseIn, directoryOf, setDatabase } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';

const invalid = (message: string): FileResponse => ({ type: 'error', code: 'EINVAL', message });

/** `path` must be absolute. */
export function handleStorageVersion(
  core: SimState,
  { path, set }: Omit<StorageRequest, 'type'>,
): FileResponse {
  const place = memberPath(core, path);
  if (place === undefined) return ofRestored(core, `${path}/${DATABASE}`, set);
  const { slot, within } = place;
  if (within !== '') return fileFailure('ENOENT');
  // Deviation: the real etcdutl waits for the file lock.
  if (isRunning(slot) && directoryOf(slot) === path)
    return invalid(`${slot.name} has its database open: play kill ${slot.name} first`);
  const stored = databaseIn(slot, path);
  if (set !== undefined) {
    setDatabase(slot, { ...stored, migratedTo: set }, path);
    return { type: 'done' };
  }
  const { database, migratedTo, versionAt = 0 } = stored;
  const ofCluster =
    database === undefined ? versionRules(slot.config).clusterVersion : (database.version ?? '');
  const version = ofCluster > OLDEST_STORAGE ? ofCluster : OLDEST_STORAGE;
  return {
    type: 'storage',
    version: migratedTo ?? version,
    logVersion: versionAt > (database?.snapshotIndex ?? 0) ? version : OLDEST_STORAGE,
  };
}

/**
 * Handles a directory that no member has started on. Its database holds the storage version in the
 * cluster version field.
 */
function ofRestored(core: SimState, path: string, set: string | undefined): FileResponse {
  const file = core.files.do({ type: 'read', path });
  if (file.type !== 'data') return file;
  const config = fileReaderConfig(core);
  const read = decodeSnapshotFile(file.data, config, true);
  if (read.type === 'error') return invalid(read.message);
  const { machine } = read;
  if (set === undefined)
    return {
      type: 'storage',
      version: machine.cluster.version ?? OLDEST_STORAGE,
      logVersion: OLDEST_STORAGE,
    };
  machine.cluster.version = set;
  const data = finish(encodeDatabase(machine, config));
  return core.files.do({ type: 'write', path, data, append: false }, core.now);
}
