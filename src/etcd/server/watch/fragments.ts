/**
 * Splits large watch responses for watchers that request fragmentation (sendFragments in
 * server/etcdserver/api/v3rpc/watch.go). Each fragment is below the limit or has a single event.
 * All but the last have `fragment` set.
 */

import { elementAt } from '#base/assert.ts';
import { Event } from '#etcd/api/gen/kv.ts';
import type { WatchResponse } from '#etcd/api/gen/rpc.ts';
import { WatchService } from '#etcd/api/rpc.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';

/** Overhead that etcd allows per message above the request limit. */
const GRPC_OVERHEAD_BYTES = 512 * 1024;

/** Returns the size above which a response is fragmented. */
export const fragmentLimit = ({ config }: Pick<ServerState, 'config'>): number =>
  config.maxRequestBytes + GRPC_OVERHEAD_BYTES;

type Response = Partial<WatchResponse> & { readonly events: readonly Event[] };

/** @param limit the size limit in bytes */
export function fragmentsOf(whole: Response, limit: number): readonly Response[] {
  const { events } = whole;
  if (events.length < 2) return [whole];
  const { response } = WatchService.Watch;
  const empty = response
    .encode(response.create({ ...whole, events: [], fragment: true }))
    .finish().length;
  const sizes = events.map((event) => framed(Event.encode(event).finish().length));
  if (sizes.reduce((sum, size) => sum + size, empty) < limit) return [whole];
  const pieces: Response[] = [];
  for (let at = 0; at < events.length;) {
    const first = at++;
    for (let size = empty + elementAt(sizes, first); at < events.length; at++) {
      size += elementAt(sizes, at);
      if (size >= limit) break;
    }
    pieces.push({ ...whole, events: events.slice(first, at), fragment: at < events.length });
  }
  return pieces;
}

/** Returns the size of an embedded message, including its tag and length prefix. */
const framed = (bytes: number): number =>
  bytes + 1 + (bytes < 0x80 ? 1 : bytes < 0x4000 ? 2 : bytes < 0x20_0000 ? 3 : 4);
