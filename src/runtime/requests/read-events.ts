/** Picks out the trace events about the user's calls. It decodes few, as traffic may be heavy. */

import { eventActor, eventIdFromNumber } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { Reader } from '#base/codec.ts';
import {
  decodeTraceEvent,
  TRACE_SCHEMA,
  type TraceEvent,
  type TraceKind,
} from '#etcd/trace/event.ts';
import type { FollowedWrite } from '#runtime/requests/follow-write.ts';

const kindsOf = (...types: readonly TraceKind[]): ReadonlySet<number> =>
  new Set(types.map((type) => TRACE_SCHEMA[type].kind));

/** The first field of these is the client. */
const OF_CALL = kindsOf(
  'call-delivered',
  'request-received',
  'request-proposed',
  'request-answered',
);
const OF_LOG = kindsOf('applied', 'message-duplicated');

function concerns(write: FollowedWrite, kind: number, actor: number, cause: number): boolean {
  const { place } = write;
  if (OF_LOG.has(kind)) return write.requests.length > 0;
  if (place.type === 'message') return place.sent === cause;
  return place.type === 'member' && place.actor === actor && kind === TRACE_SCHEMA.raft.kind;
}

/** Visits the events of a client's calls, and those that may concern one of its writes. */
export function forEachEventOf(
  client: number,
  writes: readonly FollowedWrite[],
  block: Bytes,
  visit: (event: TraceEvent) => void,
): void {
  for (const r = new Reader(block); !r.done;) {
    const length = r.varint();
    const start = r.offset;
    const actor = eventActor(eventIdFromNumber(r.varint()));
    const cause = r.varint();
    r.skipVarints(1); // The time.
    const kind = r.varint();
    const isWanted = OF_CALL.has(kind)
      ? r.varint() === client
      : writes.some((write) => concerns(write, kind, actor, cause));
    r.skip(start + length - r.offset);
    if (isWanted) visit(decodeTraceEvent(block.subarray(start, start + length)));
  }
}
