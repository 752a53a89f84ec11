/** Applies v2 API requests from the log (server/etcdserver/apply_v2.go). */

import { decodeLossless } from '#base/bytes.ts';
import { releaseOf } from '#base/etcd-version.ts';
import type { Request } from '#etcd/api/gen/raft-internal.ts';
import { nodeId, simTime, type EventId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { Lifetime, V2Result } from '#etcd/v2store/store.ts';
import { onVersionSet } from '#etcd/server/cluster/version-monitor.ts';
import { isLeader, type ServerState } from '#etcd/server/state/server-state.ts';
import { parseAttributes } from '#etcd/server/cluster/publish.ts';
import { proposeV2 } from '#etcd/server/proposals/propose-v2.ts';
import { wallNanos } from '#etcd/server/contract/wall-clock.ts';
import { storeClusterValue, VERSION_KEY } from '#etcd/server/state/v2-store.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';

/** Interval at which the leader removes expired keys, in µs. */
const SYNC_MICROS = 500_000;

/**
 * The outcome of a v2 entry: a short label and key for the trace, and the result for a waiting
 * call, if any.
 */
export interface V2Applied {
  readonly what: string;
  readonly key: Bytes | undefined;
  readonly result: V2Result | undefined;
}

/**
 * Applies a v2 request. Published attributes and the cluster version also update the membership.
 */
export function applyV2(server: ServerState, r: Request): V2Applied {
  const path = decodeLossless(r.Path);
  if (r.Method === 'PUT' && isPlainSet(r)) {
    if (path === VERSION_KEY) {
      onVersionSet(server, decodeLossless(r.Val));
      storeClusterValue(server, path, decodeLossless(r.Val));
      return { what: 'cluster-version', key: undefined, result: undefined };
    }
    const attributes = parseAttributes(r);
    if (attributes !== undefined) {
      server.machine.cluster.publish(nodeId(attributes.id), attributes.name, attributes.clientUrls);
      if (server.machine.cluster.get(nodeId(attributes.id)) !== undefined)
        storeClusterValue(server, path, decodeLossless(r.Val));
      return { what: 'publish', key: undefined, result: undefined };
    }
  }
  if (!releaseOf(server.config.profile).hasV2) {
    const event = server.out.log('disallowed-v2-entry', { method: r.Method });
    server.halt = {
      type: 'start',
      message: 'detected disallowed v2 WAL for stage --v2-deprecation=write-only',
      event,
    };
    return { what: 'v2', key: undefined, result: undefined };
  }
  const result = changeStore(server, r, path);
  if (result === undefined) return { what: 'v2', key: undefined, result: undefined };
  const key: Bytes | undefined = r.Path.length > 2 ? r.Path.subarray(2) : undefined;
  return { what: `v2 ${r.Method.toLowerCase()}`, key, result };
}

const isPlainSet = (r: Request): boolean =>
  r.PrevExist === undefined && r.PrevIndex === 0n && r.PrevValue.length === 0;

/** @returns undefined for a request that has no result */
function changeStore(server: ServerState, r: Request, path: string): V2Result | undefined {
  const { v2 } = server.machine;
  const now = wallNanos(server);
  const value = decodeLossless(r.Val);
  const lifetime: Lifetime = { expiration: r.Expiration, refresh: r.Refresh ?? false };
  const expected = { prevValue: decodeLossless(r.PrevValue), prevIndex: r.PrevIndex };
  const compares = r.PrevIndex > 0n || expected.prevValue !== '';
  switch (r.Method) {
    case 'POST':
      return v2.create(path, true, { dir: r.Dir, value, lifetime }, now);
    case 'PUT':
      if (r.PrevExist === false)
        return v2.create(path, false, { dir: r.Dir, value, lifetime }, now);
      if (compares) return v2.compareAndSwap(path, expected, { value, lifetime }, now);
      if (r.PrevExist === true)
        return v2.update(
          path,
          value,
          lifetime,
          now,
          versionRules(server.config).updatesDirectories,
        );
      return v2.set(path, { dir: r.Dir, value, lifetime }, now);
    case 'DELETE':
      return compares
        ? v2.compareAndDelete(path, expected, now)
        : v2.delete(path, { dir: r.Dir, recursive: r.Recursive }, now);
    case 'QGET':
      return v2.get(path, { recursive: r.Recursive, sorted: r.Sorted }, now);
    case 'SYNC':
      v2.deleteExpired(r.Time, now);
      return undefined;
    default:
      return undefined;
  }
}

/**
 * Runs the leader's sync ticker while any key has a TTL. Ticks are aligned to the member's start
 * time.
 */
export function armSync(server: ServerState): void {
  const { loop, info, out } = server;
  if (!isLeader(server) || server.machine.v2.expiring.size === 0) loop.syncAt = simTime(0);
  else if (loop.syncAt === 0)
    loop.syncAt = simTime(
      info.now + (Math.floor((out.now - info.now) / SYNC_MICROS) + 1) * SYNC_MICROS,
    );
}

/**
 * Proposes a SYNC entry. When applying it, every member removes the keys that have expired by the
 * leader's clock.
 */
export function onSyncTimer(server: ServerState, cause: EventId): void {
  if (server.loop.syncAt === 0 || server.out.now < server.loop.syncAt) return;
  server.loop.syncAt = simTime(0);
  proposeV2(
    server,
    { type: 'nobody' },
    { Method: 'SYNC', path: '', Time: wallNanos(server) },
    cause,
  );
}
