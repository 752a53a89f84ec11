/**
 * Implements `etcdutl snapshot restore`. The restored data directory consists of ordinary files
 * until a member starts on it.
 */

import { clientRules } from '#etcd/api/releases/rules.ts';
import { resolvePath } from '#terminal/file-request.ts';
import type { RestoreResponse, RestoreRequest } from '#terminal/restore-request.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { validateRestoreConfig, restoreSnapshot } from '#etcd/server/start/restore.ts';
import { newestRelease } from '#sim/state/releases.ts';
import { isMemberPath, MEMBER_FOLDER, readForProgram } from '#sim/files/member-files.ts';
import { memberConfig } from '#sim/run/options.ts';
import type { SimState } from '#sim/state/sim-state.ts';

const failed = (message: string, isBegun = false): RestoreResponse => ({
  type: 'refused',
  message,
  isBegun,
});

/**
 * Restores a snapshot, or returns the reason that it failed.
 * @param cwd base directory for relative paths
 */
export function restoreDirectory(
  core: SimState,
  request: RestoreRequest,
  cwd: string,
): RestoreResponse {
  const { name, peerUrls, initialCluster, initialClusterToken } = request;
  const place = {
    name,
    peerUrls,
    clientUrls: [],
    initialCluster,
    initialClusterToken,
    initialClusterState: 'new' as const,
  };
  const config = memberConfig(core.seed, core.options, place, newestRelease(core));
  const refusal = validateRestoreConfig(config);
  if (refusal !== undefined) return failed(refusal);
  const folder = resolvePath(request.dataDir, cwd);
  const there = core.files.do({ type: 'list', path: folder });
  const { restoresIntoEmptyDirectory } = clientRules(core.options.profile);
  const isEmpty =
    there.type === 'names' && there.entries.length === 0 && restoresIntoEmptyDirectory;
  if (isMemberPath(core, folder) || (there.type !== 'error' && !isEmpty))
    return failed(
      restoresIntoEmptyDirectory
        ? `data-dir "${request.dataDir}" not empty or could not be read`
        : `data-dir "${request.dataDir}" exists`,
    );
  const snapshot = readForProgram(core, resolvePath(request.snapshot, cwd));
  if (snapshot.type === 'error')
    return failed(`open ${request.snapshot}: ${snapshot.message}`, true);
  if (snapshot.type !== 'data') return failed(`open ${request.snapshot}: is a directory`, true);
  const restored = restoreSnapshot(snapshot.data, config, request);
  if (restored.type === 'error') {
    // The real etcdutl copies before it validates, so the copy remains and blocks the next attempt.
    writeAll(core, `${folder}/${MEMBER_FOLDER}`, [{ name: 'snap/db', bytes: snapshot.data }]);
    return failed(restored.message, true);
  }
  const problem = writeAll(core, `${folder}/${MEMBER_FOLDER}`, [
    ...restored.files,
    { name: 'snap/db', bytes: restored.database },
  ]);
  if (problem !== undefined) {
    core.files.do({ type: 'remove', path: folder, recursive: true });
    return failed(problem, true);
  }
  const members = restored.members.map((member) => ({
    id: formatId(member.id),
    peerUrls: member.peerUrls,
  }));
  return {
    type: 'restored',
    clusterId: formatId(restored.clusterId),
    members,
    revision: restored.revision,
  };
}

function writeAll(
  core: SimState,
  folder: string,
  files: readonly { readonly name: string; readonly bytes: Uint8Array }[],
): string | undefined {
  for (const { name, bytes } of files) {
    const path = `${folder}/${name}`;
    const made = core.files.do({
      type: 'mkdir',
      path: path.slice(0, path.lastIndexOf('/')),
      parents: true,
    });
    const written =
      made.type === 'error'
        ? made
        : core.files.do({ type: 'write', path, data: bytes, append: false }, core.now);
    if (written.type === 'error') return `write ${path}: ${written.message}`;
  }
  return undefined;
}
