/**
 * The cluster's version (server/etcdserver/version): the lowest of its members' versions, without the patch. The leader
 * sets it through the log. It raises it when the last member has a later one, and lowers it when a downgrade is
 * enabled.
 *
 * The leader asks the others only while there is something to decide. Deviation: a leader of 3.4 or 3.5 sets the first
 * version without asking, since all members of a new cluster are of one version here.
 */

import { NO_NODE, nodeId, simTime, type EventId, type NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { Reader, Writer } from '#base/codec.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import {
  clusterVersion,
  coreOf,
  isLeader,
  knownDatabase,
  OLDEST_STORAGE,
  serverVersion,
  storageVersion,
  type ServerState,
} from '#etcd/server/state/server-state.ts';
import { proposeOwn } from '#etcd/server/proposals/propose.ts';
import { proposeV2 } from '#etcd/server/proposals/propose-v2.ts';
import { VERSION_KEY } from '#etcd/server/state/v2-store.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { checkpointing } from '#etcd/server/snapshot/image.ts';

/** First byte of these messages: no Raft message begins with it. */
export const VERSION_MESSAGE = 0xf4;

/** What a leader does first when it cannot ask everybody and there is no version yet. */
const LOWEST = '3.0.0';

const minorOf = (version: string): number => Number(version.split('.')[1] ?? 0);
/** `3.6.0` as the log writes it. */
export const shortVersion = (version: string): string => version.slice(0, version.lastIndexOf('.'));

/** Whether one version is older than another by more than its patch. All are of major version 3. */
export const isOlder = (version: string, than: string): boolean => minorOf(version) < minorOf(than);

/** What etcd says of a member that is older than its cluster. */
export const OLDER_THAN_CLUSTER =
  'invalid downgrade; server version is lower than determined cluster version';

/**
 * The version is looked at: at the beginning of a term, and again and again while the members' versions may change it.
 */
export function checkVersion(server: ServerState, cause: EventId): void {
  const { loop, machine, self } = server;
  const { version, downgradeTo } = machine.cluster;
  loop.versionCheckAt = simTime(0);
  if (!isLeader(server)) return tellNewerVersion(server, cause);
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
 * A member that is newer than its cluster says so again and again, and an older leader warns each time. Deviation:
 * etcd's leader asks all the time, also where all are of one version.
 */
export function tellNewerVersion(server: ServerState, cause: EventId): void {
  const { version, downgradeTo } = server.machine.cluster;
  if (version === undefined || !isOlder(version, serverVersion(server)) || isLeader(server)) return;
  checkLater(server);
  const { lead } = coreOf(server);
  // During a downgrade the leader asks.
  if (lead !== NO_NODE && downgradeTo === undefined)
    post(server, lead, 'VersionAnswer', serverVersion(server), cause);
}

function checkLater(server: ServerState): void {
  server.loop.versionCheckAt = simTime(
    server.out.now + versionRules(server.config).versionCheckMicros,
  );
}

/** The leader asks, or a member says which version it is. @throws DecodeError */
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

/** Changes the version once every member has said its own. */
function decide(server: ServerState, cause: EventId): void {
  const { cluster } = server.machine;
  const { version, downgradeTo } = cluster;
  const told = new Map(server.loop.memberVersions.map((one) => [one.id, one.version]));
  const versions = cluster.list().map(({ id }) => told.get(id));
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
    proposeOwn(server, { downgradeInfoSet: { enabled: false, ver: '' } }, event);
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
    proposeOwn(server, { clusterVersionSet: { ver: version } }, event, { type: 'cluster-version' });
  else
    proposeV2(
      server,
      { type: 'cluster-version' },
      { Method: 'PUT', path: VERSION_KEY, value: version },
      event,
    );
}

/** The log says the cluster's version. A member that is older than its cluster ends. */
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
  // An entry that is applied again after a start finds the version that the database has.
  const recovered = knownDatabase(server, machine.appliedIndex)?.version;
  const from = recovered ?? before;
  if (from === undefined) out.log('set-cluster-version', { ...ids, 'cluster-version': text });
  else if (before !== version)
    out.log('changed-cluster-version', { ...ids, from: shortVersion(from), to: text });
  if (from !== version) out.log('enabled-capabilities', { 'cluster-version': text });
  cluster.version = version;
  machine.lessor.setCheckpointing(checkpointing(config, version));
  if (isOlder(serverVersion(server), version)) return refuseCluster(server, version);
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

/** The form of the database follows the cluster's version. @param stored what it was */
export function logStorageChange(server: ServerState, stored: string): void {
  const next = storageVersion(server);
  if (next === undefined || next === stored) return;
  server.out.log('storage-differs', {
    'cluster-version': server.machine.cluster.version,
    'storage-version': stored,
  });
  server.out.log('storage-updated', { 'new-storage-version': next });
}

function refuseCluster(server: ServerState, version: string): void {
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

/** A downgrade was enabled, or ended. The versions are looked at soon. */
export function onDowngradeSet(server: ServerState, target: string | undefined): void {
  server.machine.cluster.downgradeTo = target;
  checkLater(server);
}
