/**
 * The trace: every event in a run, in order, each with the ID of its cause.
 *
 * An event is encoded as `varint length`, `varint id`, `varint cause`, `varint at` (µs) and `varint
 * kind`, followed by that kind's fields in {@link TRACE_SCHEMA} order. The trace hash is the
 * SHA-256 of these bytes. Kinds and fields are append-only so that newer versions can read old
 * traces.
 *
 * Members write events to a {@link TraceWriter} during a step and return the bytes, and the
 * simulator adds its own. Nothing is decoded on the hot path. The UI decodes only the part that it
 * displays.
 */

import { appended } from '#base/appended.ts';
import { assertDefined } from '#base/assert.ts';
import { DecodeError, Reader, type Writer } from '#base/codec.ts';
import { eventIdFromNumber, eventId, simTime, type EventId, type SimTime } from '#base/brand.ts';
import { concatBytes, EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { TraceBuffer, type BlockOwner } from '#etcd/trace/buffer.ts';

/** Field encoding: u = varint, id = unsigned 64-bit, t = text, b = bytes, f = flag. */
type FieldType = 'u' | 'id' | 't' | 'b' | 'f';

/**
 * Event kinds, with their stable numbers and fields. Numbers below 100 belong to the simulator,
 * from 100 to members, and from 200 to clients. Append new kinds to a group. Never renumber kinds
 * or reorder fields.
 */
export const TRACE_SCHEMA = {
  'run-started': { kind: 1, fields: { engine: 't', seed: 'u', options: 'b' } },
  /** A recorded simulator command was applied. `command` is its plain encoding. */
  command: { kind: 2, fields: { command: 'b' } },
  'member-started': { kind: 10, fields: { member: 'u', incarnation: 'u' } },
  'member-killed': { kind: 11, fields: { member: 'u', powerLoss: 'f' } },
  'member-frozen': { kind: 12, fields: { member: 'u' } },
  'member-thawed': { kind: 13, fields: { member: 'u' } },
  'member-wiped': { kind: 14, fields: { member: 'u' } },
  /** A failed assertion or an unrecoverable disk stopped the member. */
  'member-crashed': { kind: 15, fields: { member: 'u', reason: 't' } },
  'member-woken': { kind: 16, fields: { member: 'u' } },
  /** A member stopped normally because it was removed from the cluster. */
  'member-stopped': { kind: 17, fields: { member: 'u', reason: 't' } },
  /** The process will crash when it next reaches the crash point. `''` disarms it. */
  'crash-point-armed': { kind: 18, fields: { member: 'u', point: 't', powerLoss: 'f' } },
  'crash-point-reached': { kind: 19, fields: { member: 'u', point: 't', powerLoss: 'f' } },
  'network-partitioned': { kind: 20, fields: { sides: 't' } },
  'network-healed': { kind: 21, fields: {} },
  'link-changed': { kind: 22, fields: { from: 'u', to: 'u', setting: 't' } },
  'message-delivered': { kind: 30, fields: { from: 'u', to: 'u', sent: 'u' } },
  'message-lost': { kind: 31, fields: { from: 'u', to: 'u', sent: 'u', reason: 't' } },
  'message-duplicated': { kind: 32, fields: { from: 'u', to: 'u', sent: 'u' } },
  'disk-completed': { kind: 33, fields: { member: 'u', op: 'u' } },
  'disk-changed': { kind: 34, fields: { member: 'u', setting: 't' } },
  'clock-changed': { kind: 35, fields: { member: 'u', setting: 't' } },
  'timeout-forced': { kind: 36, fields: { member: 'u' } },
  /** An election timer was reset to fire after `ticks`. */
  'timer-set': { kind: 37, fields: { member: 'u', ticks: 'u' } },
  'client-changed': { kind: 38, fields: { client: 'u', setting: 't' } },
  /** A client that retries blindly resent a request with an unknown outcome. */
  'call-retried': { kind: 42, fields: { client: 'u', call: 'u', endpoint: 't' } },
  /**
   * Part of a call crossed the network in either direction. `what` is open, message, window,
   * half-close, cancel, reply or end.
   */
  'call-delivered': { kind: 40, fields: { client: 'u', member: 'u', call: 'u', what: 't' } },
  'call-failed': { kind: 41, fields: { client: 'u', endpoint: 't', call: 'u', reason: 't' } },

  /** One structured event of the Raft core, in the core's own encoding. */
  raft: { kind: 100, fields: { event: 'b' } },
  /** A member sent a Raft message. Later events refer to the message by this event's ID. */
  'message-sent': {
    kind: 101,
    fields: {
      to: 'id',
      message: 't',
      term: 'u',
      logTerm: 'u',
      index: 'u',
      entries: 'u',
      commit: 'u',
      reject: 'f',
      bytes: 'u',
    },
  },
  'save-submitted': {
    kind: 110,
    fields: {
      op: 'u',
      bytes: 'u',
      entries: 'u',
      lastIndex: 'u',
      term: 'u',
      vote: 'id',
      commit: 'u',
      sync: 'f',
    },
  },
  'save-completed': { kind: 111, fields: { op: 'u' } },
  'tick-lost': { kind: 112, fields: { op: 'u' } },
  'backend-committed': { kind: 113, fields: { bytes: 'u' } },
  'snapshot-taken': { kind: 114, fields: { index: 'u', bytes: 'u' } },
  'snapshot-applied': { kind: 115, fields: { index: 'u', bytes: 'u' } },
  'log-compacted': { kind: 116, fields: { index: 'u' } },
  recovered: {
    kind: 117,
    fields: { snapshotIndex: 'u', entries: 'u', lastIndex: 'u', term: 'u', commit: 'u' },
  },
  /**
   * A committed entry was applied. `what` is a short label (put, delete, txn, conf-change, etc.)
   * and `key` is its first key.
   */
  applied: {
    kind: 120,
    fields: { index: 'u', term: 'u', what: 't', key: 'b', revision: 'u', request: 'id' },
  },
  'request-received': {
    kind: 130,
    fields: { client: 'u', call: 'u', method: 't', key: 'b', bytes: 'u' },
  },
  'request-proposed': {
    kind: 131,
    fields: { client: 'u', call: 'u', request: 'id', forwarded: 'f', to: 'id' },
  },
  'read-waiting': { kind: 132, fields: { client: 'u', call: 'u', request: 'id' } },
  'read-confirmed': { kind: 133, fields: { request: 'id', index: 'u' } },
  'request-answered': {
    kind: 134,
    fields: { client: 'u', call: 'u', code: 'u', message: 't', revision: 'u' },
  },
  'watch-created': {
    kind: 140,
    fields: { client: 'u', call: 'u', watch: 'u', key: 'b', rangeEnd: 'b', startRevision: 'u' },
  },
  'watch-delivered': {
    kind: 141,
    fields: { client: 'u', call: 'u', watch: 'u', events: 'u', revision: 'u' },
  },
  'watch-cancelled': { kind: 142, fields: { client: 'u', call: 'u', watch: 'u', reason: 't' } },
  /**
   * An etcd log line. `level` ranges from 0 (debug) to 4 (fatal), `line` is the message's stable
   * ID, and `fields` is plain data.
   */
  log: { kind: 150, fields: { level: 'u', logger: 't', line: 'u', message: 't', fields: 'b' } },
  /**
   * A generic event for the member's higher layers. `topic` names the schema of `data` (plain
   * encoding).
   */
  note: { kind: 160, fields: { topic: 't', data: 'b' } },

  'process-started': { kind: 200, fields: { process: 't', argv: 'b' } },
  'process-exited': { kind: 201, fields: { process: 't', code: 'u' } },
  'process-signalled': { kind: 202, fields: { process: 't', signal: 't' } },
  'process-output': { kind: 203, fields: { process: 't', stderr: 'f', data: 'b' } },
  /** A program changed the machine's files: `what` is write, append, remove, mkdir or rename. */
  'file-changed': { kind: 204, fields: { process: 't', what: 't', path: 't', bytes: 'u' } },
  'call-opened': {
    kind: 210,
    fields: { process: 't', call: 'u', endpoint: 't', method: 't', body: 'b' },
  },
  'call-sent': { kind: 211, fields: { process: 't', call: 'u', bytes: 'u' } },
  'call-cancelled': { kind: 212, fields: { process: 't', call: 'u' } },
  'call-ended': { kind: 213, fields: { process: 't', call: 'u', code: 'u', message: 't' } },
} as const satisfies Record<
  string,
  { readonly kind: number; readonly fields: Readonly<Record<string, FieldType>> }
>;

type Schema = typeof TRACE_SCHEMA;
export type TraceKind = keyof Schema;
type FieldValue<F extends FieldType> = F extends 'u'
  ? number
  : F extends 'id'
    ? bigint
    : F extends 't'
      ? string
      : F extends 'b'
        ? Bytes
        : boolean;

/** The fields of one kind of event. */
export type TraceFields<K extends TraceKind> = {
  readonly [F in keyof Schema[K]['fields']]: FieldValue<Extract<Schema[K]['fields'][F], FieldType>>;
};

/** A decoded event, discriminated by `type`. */
export type TraceEvent = {
  [K in TraceKind]: {
    readonly type: K;
    readonly id: EventId;
    readonly cause: EventId;
    readonly at: SimTime;
  } & TraceFields<K>;
}[TraceKind];

/** A schema row normalized to a uniform object shape. */
interface Layout {
  readonly type: string;
  readonly kind: number;
  readonly fields: readonly { readonly name: string; readonly fieldType: FieldType }[];
}

const LAYOUTS = Object.entries(TRACE_SCHEMA).map(([type, { kind, fields }]): Layout => ({
  type,
  kind,
  fields: Object.entries<FieldType>(fields).map(([name, fieldType]) => ({ name, fieldType })),
}));
const LAYOUT_BY_KIND = new Map(LAYOUTS.map((layout) => [layout.kind, layout]));
const LAYOUT_BY_TYPE = new Map(LAYOUTS.map((layout) => [layout.type, layout]));

function writeField(w: Writer, fieldType: FieldType, value: unknown): void {
  if (fieldType === 'u') w.varint(value as number); // The schema declares a number.
  else if (fieldType === 't') w.text(value as string); // The schema declares text.
  else if (fieldType === 'b') w.bytes(value as Bytes); // The schema declares bytes.
  else if (fieldType === 'id') w.u64(value as bigint); // The schema declares an ID.
  else w.bool(value as boolean); // The schema declares a flag.
}

/** Writes and numbers one actor's events. Mutable and owned by the actor. */
export class TraceWriter implements BlockOwner {
  readonly #buffer: TraceBuffer;
  /** The blocks that have ended, but have not been taken. */
  #blocks: Bytes[] | undefined;
  readonly #actor: number;
  #next: number;

  /**
   * @param actor 0 for the simulator, from 1 for members, and from 1000 for client processes
   * @param next the 1-based number of the next event, continuing from the actor's previous
   * incarnation
   */
  constructor(actor: number, next: number, buffer = new TraceBuffer()) {
    this.#buffer = buffer;
    this.#actor = actor;
    this.#next = next;
  }

  /** Number of the next event. */
  get next(): number {
    return this.#next;
  }

  /** Appends an event and returns its id. */
  emit<K extends TraceKind>(type: K, at: SimTime, cause: EventId, fields: TraceFields<K>): EventId {
    const id = eventId(this.#actor, this.#next++);
    const layout = assertDefined(LAYOUT_BY_TYPE.get(type), type);
    const w = this.#buffer.writerFor(this);
    const start = w.beginBytes();
    w.varint(id).varint(cause).varint(at).varint(layout.kind);
    // Only keys from the schema are read.
    const values = fields as Readonly<Record<string, FieldValue<FieldType>>>;
    let written = 0;
    // Reading properties in their own order needs no lookup, and callers usually follow the schema.
    for (const name in values) {
      const field = layout.fields[written];
      if (field?.name !== name) break;
      writeField(w, field.fieldType, values[name]);
      written++;
    }
    if (written < layout.fields.length)
      for (const { name, fieldType } of layout.fields.slice(written))
        writeField(w, fieldType, values[name]);
    w.endBytes(start);
    return id;
  }

  addBlock(block: Bytes): void {
    this.#blocks = appended(this.#blocks, block);
  }

  /** Returns the events written since the last call. The returned bytes are never overwritten. */
  take(): Bytes {
    this.#buffer.endBlock();
    const blocks = this.#blocks;
    if (blocks === undefined) return EMPTY_BYTES;
    this.#blocks = undefined;
    return blocks.length === 1 ? (blocks[0] ?? EMPTY_BYTES) : concatBytes(blocks);
  }
}

/**
 * Decodes one record's payload, excluding its length prefix.
 * @throws DecodeError
 */
export function decodeTraceEvent(record: Bytes): TraceEvent {
  const r = new Reader(record);
  const id = eventIdFromNumber(r.varint());
  const cause = eventIdFromNumber(r.varint());
  const at = simTime(r.varint());
  const kind = r.varint();
  const layout = LAYOUT_BY_KIND.get(kind);
  if (layout === undefined) throw new DecodeError(`unknown trace event kind ${kind}`);
  const event: Record<string, unknown> = { type: layout.type, id, cause, at };
  for (const { name, fieldType } of layout.fields) {
    event[name] =
      fieldType === 'u'
        ? r.varint()
        : fieldType === 'id'
          ? r.u64()
          : fieldType === 't'
            ? r.text()
            : fieldType === 'b'
              ? r.bytes()
              : r.bool();
  }
  return event as TraceEvent; // The object was built from the schema.
}

/**
 * Calls `visit` with the payload of each record in a trace block.
 * @throws DecodeError
 */
export function forEachRecord(block: Bytes, visit: (record: Bytes) => void): void {
  const r = new Reader(block);
  while (!r.done) visit(r.bytes());
}

/**
 * Decodes a block of trace bytes.
 * @throws DecodeError
 */
export function decodeTrace(block: Bytes): TraceEvent[] {
  const events: TraceEvent[] = [];
  forEachRecord(block, (record) => events.push(decodeTraceEvent(record)));
  return events;
}
