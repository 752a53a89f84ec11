/** Follows a write through the trace until it is committed, or certain never to be. */

import { eventActor, nodeId, type EventId, type NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { Reader } from '#base/codec.ts';
import { isDown } from '#base/process-status.ts';
import { decodeEvent } from '#etcd/raft/codec/event-codec.ts';
import { decodeTraceEvent, TRACE_SCHEMA, type TraceEvent } from '#etcd/trace/event.ts';
import type { WriteFate } from '#protocol/request-failure.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** Mutable. Checkpoints store these fields. */
export interface FollowedWrite {
  readonly client: number;
  readonly call: number;
  /** The ID in its log entry, once it has been proposed. */
  request?: bigint;
  /** Its latest event on the way to the leader. */
  hop?: number;
  /** The leader that it was forwarded to, until it arrives. */
  forwardedTo?: NodeId | undefined;
  /** Whether a retry or a duplicated message may have added a second entry. */
  mayHaveCopy: boolean;
  appended?:
    | { readonly leader: number; readonly term: number; readonly index: number | undefined }
    | undefined;
  /**
   * The index of a committed entry with a later term. Terms never decrease along a log, so the
   * write cannot be committed after it.
   */
  supersededAt?: number;
  /** The event in which a member first applied it. */
  appliedIn?: EventId;
}

const ALWAYS_READ = new Set<number>(
  (['applied', 'request-proposed', 'message-duplicated'] as const).map(
    (type) => TRACE_SCHEMA[type].kind,
  ),
);

function appendIn(event: TraceEvent): FollowedWrite['appended'] {
  const raft = event.type === 'raft' ? decodeEvent(event.event) : undefined;
  return raft?.type === 'entries-appended' && raft.proposed
    ? {
        leader: eventActor(event.id),
        term: raft.term,
        index: raft.first === raft.last ? raft.last : undefined,
      }
    : undefined;
}

function followForwarding(write: FollowedWrite, event: TraceEvent): void {
  if (event.type === 'message-duplicated') write.mayHaveCopy ||= event.sent === write.hop;
  if (event.cause !== write.hop) return;
  const appended = appendIn(event);
  if (appended !== undefined) write.appended ??= appended;
  else if (event.type === 'message-delivered')
    [write.hop, write.forwardedTo] = [event.id, undefined];
  else if (event.type === 'message-sent' && event.message === 'MsgProp') write.hop = event.id;
}

/** @param appendBefore returns the last append that precedes the event in its member's step */
function follow(
  write: FollowedWrite,
  event: TraceEvent,
  appendBefore: () => FollowedWrite['appended'],
  { slots }: SimState,
): void {
  if (event.type === 'request-proposed') {
    if (event.client !== write.client || event.call !== write.call) return;
    write.request = event.request;
    if (event.forwarded) [write.hop, write.forwardedTo] = [event.id, nodeId(event.to)];
    else write.appended = appendBefore();
  } else if (event.type !== 'applied') followForwarding(write, event);
  else if (event.request === write.request) write.appliedIn ??= event.id;
  else if (write.appended !== undefined && event.term > write.appended.term) {
    const [leader, other] = [slots[write.appended.leader - 1], slots[eventActor(event.id) - 1]];
    if (leader?.cluster?.id === other?.cluster?.id) write.supersededAt ??= event.index;
  }
}

/** Updates the writes from a trace block. It decodes few records, since traffic may be heavy. */
export function followWrites(writes: readonly FollowedWrite[], block: Bytes, core: SimState): void {
  const raftRecords: number[] = [];
  const eventAt = (offset: number): TraceEvent =>
    decodeTraceEvent(new Reader(block.subarray(offset)).bytes());
  const appendBefore = (): FollowedWrite['appended'] =>
    raftRecords.map((offset) => appendIn(eventAt(offset))).findLast((each) => each !== undefined);
  for (const r = new Reader(block); !r.done;) {
    const { offset } = r;
    const end = r.varint() + r.offset;
    r.skipVarints(1); // The ID.
    const cause = r.varint();
    r.skipVarints(1); // The time.
    const kind = r.varint();
    r.skip(end - r.offset);
    if (kind === TRACE_SCHEMA.raft.kind) raftRecords.push(offset);
    if (!ALWAYS_READ.has(kind) && writes.every(({ hop }) => hop !== cause)) continue;
    const event = eventAt(offset);
    for (const write of writes) follow(write, event, appendBefore, core);
  }
}

/** Returns undefined while the outcome is open, and while its old leader runs with the entry. */
export function fateOf(write: FollowedWrite, { slots }: SimState): WriteFate | undefined {
  const { appliedIn, appended, supersededAt, mayHaveCopy } = write;
  if (appliedIn !== undefined) return 'committed';
  const leader = appended && slots[appended.leader - 1];
  if (leader === undefined || supersededAt === undefined || mayHaveCopy) return undefined;
  // A forced cluster or a disabled rule can commit two different logs.
  if (slots.some(({ restores = 0, config }) => restores > 0 || config.broken.length > 0))
    return undefined;
  return isDown(leader) || (leader.status?.commit ?? 0) >= supersededAt ? 'lost' : undefined;
}
