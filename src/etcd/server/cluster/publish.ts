/**
 * Attribute publishing (publish in server/etcdserver). On every start, a member proposes its name
 * and client URLs, retrying until it succeeds. It does not serve clients until then.
 */

import { logStorageChange, reportNewerVersion } from '#etcd/server/cluster/version-monitor.ts';
import { decodeLossless } from '#base/bytes.ts';
import type { Request } from '#etcd/api/gen/raft-internal.ts';
import type { EventId, NodeId } from '#base/brand.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { goDuration } from '#base/text/go-duration.ts';
import { logServing } from '#etcd/server/logging/start-log.ts';
import { requestTimeoutMicros, type ServerState } from '#etcd/server/state/server-state.ts';
import { proposeInternal } from '#etcd/server/proposals/propose.ts';
import { proposeV2 } from '#etcd/server/proposals/propose-v2.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { ATTRIBUTES, storeClusterValue, MEMBERS } from '#etcd/server/state/v2-store.ts';

const pathOf = (id: NodeId): string => `${MEMBERS}/${formatId(id)}/${ATTRIBUTES}`;
const valueOf = ({ name, clientUrls }: Pick<Attributes, 'name' | 'clientUrls'>): string =>
  JSON.stringify({ name, clientURLs: clientUrls });

/** Applies a member's published name and client URLs. */
export function applyAttributes(
  server: ServerState,
  id: NodeId,
  attributes: Pick<Attributes, 'name' | 'clientUrls'>,
): void {
  const { cluster } = server.machine;
  cluster.publish(id, attributes.name, attributes.clientUrls);
  if (cluster.get(id) !== undefined) storeClusterValue(server, pathOf(id), valueOf(attributes));
}

/** Proposes this member's attributes. */
export function publish(server: ServerState, cause: EventId): void {
  const { name, clientUrls } = server.config;
  if (versionRules(server.config).proposesByV3)
    return proposeInternal(
      server,
      { clusterMemberAttrSet: { memberID: server.self, memberAttributes: { name, clientUrls } } },
      cause,
      {
        type: 'publish',
      },
    );
  proposeV2(
    server,
    { type: 'publish' },
    { Method: 'PUT', path: pathOf(server.self), value: valueOf({ name, clientUrls }) },
    cause,
  );
}

/** Starts serving clients once this member's attributes are applied. */
export function finishPublish(server: ServerState, cause: EventId): void {
  const { name, clientUrls } = server.config;
  server.out.log(
    'published',
    {
      'local-member-id': formatId(server.self),
      'local-member-attributes': `{Name:${name} ClientURLs:[${clientUrls.join(' ')}]}`,
      ...(versionRules(server.config).proposesByV3 ? {} : { 'request-path': pathOf(server.self) }),
      'cluster-id': formatId(server.clusterId),
      'publish-timeout': goDuration(requestTimeoutMicros(server)),
    },
    cause,
  );
  if (!server.loop.isServing) startServing(server, cause);
}

/** Reports whether a preset cluster already has this member's attributes. */
export function canSkipPublish({ config, info, machine, self }: ServerState): boolean {
  if (config.presetCluster === undefined) return false;
  const known =
    info.database?.members.find(({ id }) => id === formatId(self)) ?? machine.cluster.get(self);
  return known !== undefined && valueOf(known) === valueOf(config);
}

/**
 * Starts serving clients once the member has applied as much as it had before a restart, so that
 * its revision never appears to decrease. In etcd, waiting for the publish has that effect.
 */
export function serveWithoutPublish(server: ServerState): void {
  if (server.loop.isServing || !canSkipPublish(server)) return;
  const { config, info, log, loop, machine } = server;
  const before = info.database?.applied ?? loop.recoveredCommit;
  // With a broken rule, applied entries can be lost for good.
  const needed = config.broken.length > 0 ? Math.min(before, log.lastIndex()) : before;
  if (machine.appliedIndex >= needed) startServing(server, server.out.cause);
}

function startServing(server: ServerState, cause: EventId): void {
  server.loop.isServing = true;
  logServing(server);
  if (server.info.migratedTo !== undefined) logStorageChange(server, server.info.migratedTo);
  reportNewerVersion(server, cause);
}

export interface Attributes {
  readonly id: bigint;
  readonly name: string;
  readonly clientUrls: readonly string[];
}

/** Parses the attributes in a publish request. Returns undefined for any other request. */
export function parseAttributes(r: Request): Attributes | undefined {
  const [, zero, members, hex = '', attributes, ...more] = decodeLossless(r.Path).split('/');
  if (`/${zero}/${members}` !== MEMBERS || attributes !== ATTRIBUTES || more.length > 0)
    return undefined;
  if (!/^[0-9a-f]{1,16}$/.test(hex)) return undefined;
  const value: unknown = JSON.parse(decodeLossless(r.Val));
  if (typeof value !== 'object' || value === null) return undefined;
  const name = 'name' in value && typeof value.name === 'string' ? value.name : '';
  const urls: readonly unknown[] =
    'clientURLs' in value && Array.isArray(value.clientURLs) ? value.clientURLs : [];
  return {
    id: BigInt(`0x${hex}`),
    name,
    clientUrls: urls.filter((url) => typeof url === 'string'),
  };
}
