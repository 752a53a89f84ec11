/**
 * Binary encoding of events: the type's stable number, followed by its fields in the order listed
 * in event.ts.
 */

import { assertDefined } from '#base/assert.ts';
import type { NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError, encodeWith, Reader, type Writer } from '#base/codec.ts';
import {
  decodeConfChange,
  encodeConfChange,
  type ConfChange,
} from '#etcd/raft/membership/conf-change-entry.ts';
import type { Configuration } from '#etcd/raft/membership/configuration.ts';
import { RAFT_EVENTS, type FieldSpec, type RaftEvent } from '#etcd/raft/event.ts';
import type { ProgressView } from '#etcd/raft/replication/progress.ts';
import {
  readIds,
  readIndex,
  readEnumValue,
  readId,
  writeIds,
} from '#etcd/raft/codec/state-codec.ts';

/** The event table's rows in a uniform shape. */
const LAYOUTS = Object.entries(RAFT_EVENTS).map(([type, { id, fields }]) => ({
  type,
  id,
  fields: Object.entries<FieldSpec>(fields).map(([name, spec]) => ({ name, spec })),
}));
const LAYOUT_BY_TYPE = new Map(LAYOUTS.map((layout) => [layout.type, layout]));
const LAYOUT_BY_ID = new Map(LAYOUTS.map((layout): [number, typeof layout] => [layout.id, layout]));

const FLOWS = ['probe', 'replicate', 'snapshot'] as const;

function writeProgress(w: Writer, view: ProgressView): void {
  w.u8(FLOWS.indexOf(view.state))
    .varint(view.match)
    .varint(view.next)
    .bool(view.isLearner)
    .bool(view.paused);
  w.varint(view.pendingSnapshot)
    .bool(view.recentActive)
    .varint(view.inflight)
    .bool(view.inflightFull);
}

const readProgress = (r: Reader): ProgressView => ({
  state: readEnumValue(r, FLOWS, 'progress state'),
  match: readIndex(r),
  next: readIndex(r),
  isLearner: r.bool(),
  paused: r.bool(),
  pendingSnapshot: readIndex(r),
  recentActive: r.bool(),
  inflight: r.varint(),
  inflightFull: r.bool(),
});

export function writeConfiguration(w: Writer, config: Configuration): void {
  writeIds(w, config.voters);
  writeIds(w, config.outgoing);
  writeIds(w, config.learners);
  writeIds(w, config.learnersNext);
  w.bool(config.autoLeave);
}

export const readConfiguration = (r: Reader): Configuration => ({
  voters: readIds(r),
  outgoing: readIds(r),
  learners: readIds(r),
  learnersNext: readIds(r),
  autoLeave: r.bool(),
});

function writeChange(w: Writer, change: ConfChange): void {
  w.u8(change.version).bytes(encodeConfChange(change));
}

function readChange(r: Reader): ConfChange {
  const version = r.u8();
  if (version !== 1 && version !== 2)
    throw new DecodeError(`unknown version ${version} of a configuration change`);
  return decodeConfChange(version === 1 ? 'EntryConfChange' : 'EntryConfChangeV2', r.copy());
}

function writeField(w: Writer, spec: FieldSpec, value: unknown): void {
  // The table in event.ts determines each value's type, which the compiler cannot track through a
  // lookup by name.
  if (spec === 'n') w.varint(value as number); // matches `spec`
  else if (spec === 'id') w.u64(value as NodeId); // matches `spec`
  else if (spec === 'f') w.bool(value as boolean); // matches `spec`
  else if (spec === 'ids') writeIds(w, value as readonly NodeId[]); // matches `spec`
  else if (spec === 'config') writeConfiguration(w, value as Configuration); // matches `spec`
  else if (spec === 'progress') writeProgress(w, value as ProgressView); // matches `spec`
  else if (spec === 'change') writeChange(w, value as ConfChange); // matches `spec`
  else w.u8(spec.indexOf(value as string)); // matches `spec`
}

function readField(r: Reader, spec: FieldSpec): unknown {
  if (spec === 'n') return r.varint();
  if (spec === 'id') return readId(r);
  if (spec === 'f') return r.bool();
  if (spec === 'ids') return readIds(r);
  if (spec === 'config') return readConfiguration(r);
  if (spec === 'progress') return readProgress(r);
  return spec === 'change' ? readChange(r) : readEnumValue(r, spec, 'word');
}

/** Appends one event to `w`. */
export function writeEvent(w: Writer, event: RaftEvent): void {
  const { id, fields } = assertDefined(LAYOUT_BY_TYPE.get(event.type), 'type of an event');
  w.varint(id);
  for (const { name, spec } of fields) writeField(w, spec, Reflect.get(event, name));
}

export const encodeEvent = (event: RaftEvent): Bytes => encodeWith(writeEvent, event);

/**
 * Decodes the output of {@link encodeEvent}.
 * @throws DecodeError on any other input
 */
export function decodeEvent(bytes: Bytes): RaftEvent {
  const r = new Reader(bytes);
  const id = r.varint();
  const layout = LAYOUT_BY_ID.get(id);
  if (layout === undefined) throw new DecodeError(`unknown event ${id}`);
  const values: Record<string, unknown> = { type: layout.type };
  for (const { name, spec } of layout.fields) values[name] = readField(r, spec);
  if (!r.done) throw new DecodeError(`${bytes.length - r.offset} bytes after the event`);
  return values as RaftEvent; // has exactly the fields listed for its type
}
