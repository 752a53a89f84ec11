/**
 * Cluster version monitor (server/etcdserver/version). The cluster version is the lowest member
 * version, ignoring the patch. The leader sets it through the log, raising it once every member is
 * upgraded and lowering it when a downgrade is enabled.
 *
 * The leader polls its peers only while the version might change. Deviation: a 3.4 or 3.5 leader
 * sets the initial version without polling, since all members of a new simulated cluster run the
 * same version.
 */

import { NO_NODE, nodeId, simTime, type EventId, type NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { Reader, Writer } from '#base/codec.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import {
  clusterVersion,
  coreOf,
  isLeader,
  startupDatabase,
  OLDEST_STORAGE,
  serverVersion,
  storageVersion,
  type ServerState,
} from '#etcd/server/state/server-state.ts';
import { proposeInternal } from '#etcd/server/proposals/propose.ts';
import { proposeV2 } from '#etcd/server/proposals/propose-v2.ts';
import { VERSION_KEY } from '#etcd/server/state/v2-store.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { checkpointing } from '#etcd/server/snapshot/image.ts';
import { isOlder, migrationSteps, minorOf } from '#etcd/api/releases/minor-versions.ts';

/** Leading byte of version messages. No Raft message starts with it. */
export const VERSION_MESSAGE = 0xf4;

/** Initial cluster version when the leader cannot reach every member. */
const LOWEST = '3.0.0';

/** Drops the patch for log output: `3.6.0` becomes `3.6`. */
export const shortVersion = (version: string): string => version.slice(0, version.lastIndexOf('.'));

/** etcd's error message for a member that is older than the cluster version. */
export const OLDER_THAN_CLUSTER =
  'invalid downgrade; server version is lower than determined cluster version';

/**
 * Checks the cluster version. Runs at the start of a term, then periodically while the version
 * might change.
 */
export function checkVersion(server: ServerState, cause: EventId): void {
  const { loop, machine, self } = server;
  const { version, downgradeTo } = machine.cluster;
  loop.versionCheckAt = simTime(0);
  if (!isLeader(server)) return reportNewerVersion(server, cause);
  if (version === clusterVersion(server) && downgradeTo === undefined) return;
  checkLater(server);
  if (version === undefined && !versionRules(server.config).asksForVersions)
    return setVersion(server, clusterVersion(server), cause);
  const isUnanswered = loop.memberVersions.length > 0;
  loop.memberVersions = [{ id: self, version: serverVersion(server) }];
  for (const { id } of machine.cluster.list())
    if (id !== self) post(server, id, 'VersionQuestion', '', cause);
  if (version === undefined && isUnanswered) setVersion(server, LOWEST, cause);
  else decide(server, cause);
}

function post(
  server: ServerState,
  to: NodeId,
  kind: string,
  version: string,
  cause: EventId,
): void {
  const bytes = new Writer(32).u8(VERSION_MESSAGE).u64(server.self).text(version).finish();
  const none = { logTerm: 0, index: 0, entries: 0, commit: 0, reject: false };
  server.out.send(
    to,
    kind,
    bytes,
    server.out.emit(
      'message-sent',
      { to, message: kind, term: coreOf(server).term, ...none, bytes: bytes.length },
      cause,
    ),
  );
}

/**
 * Periodically reports this member's version while it is newer than the cluster version. An older
 * leader logs a warning each time. Deviation: etcd's leader polls continuously, even when all
 * versions match.
 */
export function reportNewerVersion(server: ServerState, cause: EventId): void {
  const { version, downgradeTo } = server.machine.cluster;
  if (version === undefined || !isOlder(version, serverVersion(server)) || isLeader(server)) return;
  checkLater(server);
  const { lead } = coreOf(server);
  // During a downgrade, the leader polls instead.
  if (lead !== NO_NODE && downgradeTo === undefined)
    post(server, lead, 'VersionAnswer', serverVersion(server), cause);
}

function checkLater(server: ServerState): void {
  server.loop.versionCheckAt = simTime(
    server.out.now + versionRules(server.config).versionCheckMicros,
  );
}

/**
 * Handles a version request or response.
 * @throws DecodeError
 */
export function onVersionMessage(server: ServerState, bytes: Bytes, cause: EventId): void {
  const r = new Reader(bytes);
  r.u8();
  const from = nodeId(r.u64());
  const version = r.text();
  if (version === '') return post(server, from, 'VersionAnswer', serverVersion(server), cause);
  if (isLeader(server) && isOlder(serverVersion(server), version)) {
    const fields = {
      'local-member-version': serverVersion(server),
      'remote-member-id': formatId(from),
      'remote-member-version': version,
    };
    server.out.log('higher-versioned-member', fields, cause);
  }
  const { loop } = server;
  if (
    !isLeader(server) ||
    loop.memberVersions.length === 0 ||
    loop.memberVersions.some(({ id }) => id === from)
  )
    return;
  loop.memberVersions = [...loop.memberVersions, { id: from, version }];
  decide(server, cause);
}

/** Updates the cluster version once every member has reported its version. */
function decide(server: ServerState, cause: EventId): void {
  const { cluster } = server.machine;
  const { version, downgradeTo } = cluster;
  const reported = new Map(server.loop.memberVersions.map((one) => [one.id, one.version]));
  const versions = cluster.list().map(({ id }) => reported.get(id));
  const known = versions.filter((one) => one !== undefined);
  if (known.length === 0 || known.length < versions.length) return;
  server.loop.memberVersions = [];
  const lowest = `3.${Math.min(...known.map(minorOf))}.0`;
  if (downgradeTo === undefined) {
    if (version === undefined || isOlder(version, lowest)) setVersion(server, lowest, cause);
  } else if (version !== undefined && isOlder(downgradeTo, version))
    setVersion(server, downgradeTo, cause);
  else if (known.every((one) => minorOf(one) === minorOf(downgradeTo))) {
    const event = server.out.log('cluster-downgraded', { 'cluster-version': downgradeTo }, cause);
    proposeInternal(server, { downgradeInfoSet: { enabled: false, ver: '' } }, event);
  }
}

function setVersion(server: ServerState, version: string, cause: EventId): void {
  const { cluster } = server.machine;
  const { settingVersionText, proposesByV3 } = versionRules(server.config);
  const text = shortVersion(version);
  const event =
    cluster.version === undefined
      ? server.out.log(
          'setting-cluster-version',
          { 'cluster-version': text },
          cause,
          settingVersionText,
        )
      : server.out.log(
          'updating-cluster-version',
          { from: shortVersion(cluster.version), to: text },
          cause,
        );
  if (proposesByV3)
    proposeInternal(server, { clusterVersionSet: { ver: version } }, event, {
      type: 'cluster-version',
    });
  else
    proposeV2(
      server,
      { type: 'cluster-version' },
      { Method: 'PUT', path: VERSION_KEY, value: version },
      event,
    );
}

/** Applies a cluster version change. Halts the member if it is older than the new version. */
export function onVersionSet(server: ServerState, version: string): void {
  const { out, loop, machine, config } = server;
  const { cluster } = machine;
  const before = cluster.version;
  const stored = storageVersion(server);
  const text = shortVersion(version);
  const ids = {
    'cluster-id': formatId(server.clusterId),
    'local-member-id': formatId(server.self),
  };
  // An entry replayed after a restart sees the version already stored in the database.
  const recovered = startupDatabase(server, machine.appliedIndex)?.version;
  const from = recovered ?? before;
  if (from === undefined) out.log('set-cluster-version', { ...ids, 'cluster-version': text });
  else if (before !== version)
    out.log('changed-cluster-version', { ...ids, from: shortVersion(from), to: text });
  if (from !== version) out.log('enabled-capabilities', { 'cluster-version': text });
  cluster.version = version;
  machine.lessor.setCheckpointing(checkpointing(config, version));
  if (isOlder(serverVersion(server), version)) return haltOlderThanCluster(server, version);
  if (!versionRules(config).hasStorageVersion) return;
  if (before !== undefined && isOlder(version, before)) {
    out.log('downgrade-detected');
    loop.isSnapshotForced = true;
  }
  if (recovered === undefined) logStorageChange(server, stored ?? OLDEST_STORAGE);
  if (cluster.downgradeTo === version)
    out.log('ready-to-downgrade', {
      'target-version': version,
      'server-version': serverVersion(server),
    });
}

/**
 * Logs a storage version change, which follows from the cluster version.
 * @param stored the previous storage version
 */
export function logStorageChange(server: ServerState, stored: string): void {
  const next = storageVersion(server);
  if (next === undefined || next === stored) return;
  server.out.log('storage-differs', {
    'cluster-version': server.machine.cluster.version,
    'storage-version': stored,
  });
  for (const step of migrationSteps(stored, next))
    server.out.log('storage-updated', { 'new-storage-version': step });
}

function haltOlderThanCluster(server: ServerState, version: string): void {
  const fields = {
    'current-server-version': serverVersion(server),
    'determined-cluster-version': shortVersion(version),
  };
  server.halt = {
    type: 'start',
    message: OLDER_THAN_CLUSTER,
    event: server.out.log('older-than-cluster', fields),
  };
}

/** Records that a downgrade was enabled or has ended, and schedules a version check. */
export function onDowngradeSet(server: ServerState, target: string | undefined): void {
  server.machine.cluster.downgradeTo = target;
  checkLater(server);
}
