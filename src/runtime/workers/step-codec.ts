/**
 * Binary encoding of a member's step input and output, for messages between the simulator and the
 * member's worker. It transfers one buffer each way instead of cloning hundreds of objects. Cloning
 * 100 objects costs three times as much as a 4 KB buffer.
 *
 * Both sides come from the same build, so the format has no version. Malformed data throws
 * DecodeError.
 */

import { HTTP_VERSIONS } from '#base/text/http-syntax.ts';
import { unreachable } from '#base/assert.ts';
import { eventIdFromNumber, nodeId, simTime, type EventId, type NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError, type Reader, type Writer } from '#base/codec.ts';
import { DECISIONS } from '#base/manual-action.ts';
import type {
  Busy,
  CallId,
  DatabaseMetadata,
  Halt,
  InboxItem,
  MemberStatus,
  OutMessage,
  RemoteCluster,
  Reply,
  SaveRequest,
  StepInput,
  StepOutput,
  StoredBackend,
} from '#etcd/server/contract/step.ts';
import { parseCrashPoint } from '#etcd/server/contract/crash-points.ts';
import type { LogLineName } from '#etcd/server/contract/log-lines.ts';
import { decodeAs, decodePlain, encodePlain, type Serializable } from '#base/serializable.ts';
import { TextReader, TextWriter } from '#runtime/workers/text-table.ts';

const ITEM = {
  wake: 0,
  peer: 1,
  unreachable: 2,
  'snapshot-sent': 3,
  call: 4,
  'call-message': 5,
  'call-half-close': 6,
  'call-cancel': 7,
  http: 8,
  saved: 9,
  'election-timeout': 10,
  'call-read': 11,
  'election-timer': 12,
  arm: 13,
  'fail-assertion': 14,
  terminate: 15,
  complaint: 16,
  probed: 17,
  apart: 18,
  trim: 19,
} as const;
const REPLY = { message: 0, end: 1, 'http-head': 2, 'http-body': 3 } as const;
const TARGETS = ['wal', 'backend', 'snapshot'] as const;
const ROLES = ['follower', 'pre-candidate', 'candidate', 'leader'] as const;
const HALTS = ['assertion', 'disk', 'removed', 'start', 'crash-point', 'terminated'] as const;

/**
 * Returns the item at `index` of a fixed list.
 * @throws DecodeError if it is out of range
 */
function pick<T>(list: readonly T[], index: number, what: string): T {
  const value = list[index];
  if (value === undefined) throw new DecodeError(`unknown ${what} ${index}`);
  return value;
}

const readEvent = (r: Reader): EventId => eventIdFromNumber(r.varint());
const readNode = (r: Reader): NodeId => nodeId(r.u64());
const writeCall = (w: Writer, id: CallId): Writer => w.varint(id.client).varint(id.call);
const readCall = (r: Reader): CallId => ({ client: r.varint(), call: r.varint() });

function writeHeaders(
  w: Writer,
  texts: TextWriter,
  headers: readonly (readonly [string, string])[],
): void {
  w.varint(headers.length);
  for (const [name, value] of headers) {
    texts.write(name);
    w.text(value);
  }
}

function readHeaders(r: Reader, texts: TextReader): (readonly [string, string])[] {
  return readList(r, () => [texts.read(), r.text()] as const);
}

function readList<T>(r: Reader, read: () => T): T[] {
  const n = r.varint();
  const out: T[] = [];
  for (let i = 0; i < n; i++) out.push(read());
  return out;
}

function writeItem(w: Writer, texts: TextWriter, item: InboxItem): void {
  w.u8(ITEM[item.type]).varint(item.cause);
  switch (item.type) {
    case 'wake':
    case 'terminate':
    case 'trim':
      return;
    case 'election-timeout':
      w.bool(item.stepDown === true);
      return;
    case 'fail-assertion':
      w.text(item.reason ?? '');
      return;
    case 'peer':
      w.bytes(item.message).bool(item.decision !== undefined);
      if (item.decision !== undefined)
        w.u8(DECISIONS.indexOf(item.decision.does)).varint((item.decision.index ?? -1) + 1);
      return;
    case 'unreachable':
      w.u64(item.peer);
      return;
    case 'snapshot-sent':
      w.u64(item.peer).bool(item.ok);
      return;
    case 'call':
      writeCall(w, item.id);
      texts.write(item.method);
      w.bytes(item.body);
      texts.write(item.token);
      w.bool(item.requireLeader ?? false).bool(item.apiVersion !== undefined);
      if (item.apiVersion !== undefined) texts.write(item.apiVersion);
      return;
    case 'call-message':
      writeCall(w, item.id).bytes(item.body);
      return;
    case 'call-read':
      writeCall(w, item.id).varint(item.bytes);
      return;
    case 'call-half-close':
    case 'call-cancel':
      writeCall(w, item.id);
      return;
    case 'http':
      writeCall(w, item.id);
      texts.write(item.method);
      w.text(item.target);
      writeHeaders(w, texts, item.headers);
      w.bytes(item.body).bool(item.rawVersion !== undefined);
      if (item.rawVersion !== undefined) w.u8(HTTP_VERSIONS.indexOf(item.rawVersion));
      return;
    case 'apart':
      for (const peers of [item.peers, item.recent]) {
        w.varint(peers.length);
        for (const peer of peers) w.u64(peer);
      }
      return;
    case 'probed':
      w.u64(item.peer).varint(item.micros);
      return;
    case 'complaint':
      w.text(item.line).bytes(encodePlain(item.fields));
      return;
    case 'saved':
      w.varint(item.op);
      return;
    case 'election-timer':
      w.varint(item.ticks);
      return;
    case 'arm':
      w.text(item.point);
      return;
    default:
      unreachable(item, 'inbox item');
  }
}

function readOpening(r: Reader, texts: TextReader, cause: EventId): InboxItem {
  const call = {
    type: 'call',
    id: readCall(r),
    method: texts.read(),
    body: r.bytes(),
    token: texts.read(),
    cause,
  } as const;
  const opening = r.bool() ? { ...call, requireLeader: true } : call;
  return r.bool() ? { ...opening, apiVersion: texts.read() } : opening;
}

function readPeer(r: Reader, cause: EventId): InboxItem {
  const message = r.bytes();
  if (!r.bool()) return { type: 'peer', message, cause };
  const does = pick(DECISIONS, r.u8(), 'decision');
  const index = r.varint() - 1;
  return { type: 'peer', message, cause, decision: index < 0 ? { does } : { does, index } };
}

const readNodes = (r: Reader): NodeId[] => Array.from({ length: r.varint() }, () => readNode(r));

function readItem(r: Reader, texts: TextReader): InboxItem {
  const tag = r.u8();
  const cause = readEvent(r);
  switch (tag) {
    case ITEM.wake:
      return { type: 'wake', cause };
    case ITEM['election-timeout']:
      return r.bool()
        ? { type: 'election-timeout', stepDown: true, cause }
        : { type: 'election-timeout', cause };
    case ITEM['fail-assertion']:
      return { type: 'fail-assertion', reason: r.text() || undefined, cause };
    case ITEM.peer:
      return readPeer(r, cause);
    case ITEM.unreachable:
      return { type: 'unreachable', peer: readNode(r), cause };
    case ITEM['snapshot-sent']:
      return { type: 'snapshot-sent', peer: readNode(r), ok: r.bool(), cause };
    case ITEM.call:
      return readOpening(r, texts, cause);
    case ITEM['call-message']:
      return { type: 'call-message', id: readCall(r), body: r.bytes(), cause };
    case ITEM['call-read']:
      return { type: 'call-read', id: readCall(r), bytes: r.varint(), cause };
    case ITEM['call-half-close']:
      return { type: 'call-half-close', id: readCall(r), cause };
    case ITEM['call-cancel']:
      return { type: 'call-cancel', id: readCall(r), cause };
    case ITEM.http:
      return {
        type: 'http',
        id: readCall(r),
        method: texts.read(),
        target: r.text(),
        headers: readHeaders(r, texts),
        body: r.bytes(),
        ...(r.bool() && { rawVersion: pick(HTTP_VERSIONS, r.u8(), 'HTTP version') }),
        cause,
      };
    case ITEM.apart:
      return { type: 'apart', peers: readNodes(r), recent: readNodes(r), cause };
    case ITEM.probed:
      return { type: 'probed', peer: readNode(r), micros: r.varint(), cause };
    case ITEM.complaint:
      return {
        type: 'complaint',
        line: r.text() as LogLineName,
        fields: decodePlain(r.bytes()) as Readonly<Record<string, Serializable>>,
        cause,
      }; // Written by `writeItem`.
    case ITEM.saved:
      return { type: 'saved', op: r.varint(), cause };
    case ITEM['election-timer']:
      return { type: 'election-timer', ticks: r.varint(), cause };
    case ITEM.terminate:
      return { type: 'terminate', cause };
    case ITEM.trim:
      return { type: 'trim', cause };
    case ITEM.arm:
      return { type: 'arm', point: parseCrashPoint(r.text()) ?? '', cause };
    default:
      throw new DecodeError(`unknown inbox item ${tag}`);
  }
}

export function writeStepInput(w: Writer, input: StepInput): void {
  const texts = new TextWriter(w);
  w.varint(input.now)
    .f64(input.wallOffset ?? 0)
    .varint(input.items.length);
  for (const item of input.items) writeItem(w, texts, item);
}

/**
 * Decodes the output of {@link writeStepInput}. Byte fields are views into the source.
 * @throws DecodeError
 */
export function readStepInput(r: Reader): StepInput {
  const texts = new TextReader(r);
  const now = simTime(r.varint());
  const wallOffset = r.f64();
  return {
    now,
    ...(wallOffset === 0 ? {} : { wallOffset }),
    items: readList(r, () => readItem(r, texts)),
  };
}

function writeReply(w: Writer, texts: TextWriter, reply: Reply): void {
  writeCall(w.u8(REPLY[reply.type]), reply.id).varint(reply.event);
  switch (reply.type) {
    case 'message':
      w.bytes(reply.body);
      return;
    case 'end':
      w.varint(reply.code);
      texts.write(reply.message);
      return;
    case 'http-head':
      w.varint(reply.status);
      writeHeaders(w, texts, reply.headers);
      w.bool(reply.reason !== undefined);
      if (reply.reason !== undefined) w.text(reply.reason);
      return;
    case 'http-body':
      w.bytes(reply.body).bool(reply.last);
      return;
    default:
      unreachable(reply, 'reply');
  }
}

function readReply(r: Reader, texts: TextReader): Reply {
  const tag = r.u8();
  const id = readCall(r);
  const event = readEvent(r);
  switch (tag) {
    case REPLY.message:
      return { type: 'message', id, body: r.bytes(), event };
    case REPLY.end:
      return { type: 'end', id, code: r.varint(), message: texts.read(), event };
    case REPLY['http-head']:
      return {
        type: 'http-head',
        id,
        status: r.varint(),
        headers: readHeaders(r, texts),
        ...(r.bool() && { reason: r.text() }),
        event,
      };
    case REPLY['http-body']:
      return { type: 'http-body', id, body: r.bytes(), last: r.bool(), event };
    default:
      throw new DecodeError(`unknown reply ${tag}`);
  }
}

function writeStatus(w: Writer, s: MemberStatus): void {
  w.u64(s.id).u8(ROLES.indexOf(s.role)).bool(s.learner).varint(s.term).u64(s.vote).u64(s.lead);
  w.varint(s.commit).varint(s.applied).varint(s.firstIndex).varint(s.lastIndex).varint(s.lastTerm);
  w.varint(s.revision)
    .f64(s.compactRevision)
    .varint(s.electionElapsed)
    .varint(s.electionTimeout)
    .varint(s.nextTickAt)
    .varint(s.saving);
  w.varint(s.voters.length);
  for (const voter of s.voters) w.u64(voter);
}

function readStatus(r: Reader): MemberStatus {
  return {
    id: readNode(r),
    role: pick(ROLES, r.u8(), 'role'),
    learner: r.bool(),
    term: r.varint(),
    vote: readNode(r),
    lead: readNode(r),
    commit: r.varint(),
    applied: r.varint(),
    firstIndex: r.varint(),
    lastIndex: r.varint(),
    lastTerm: r.varint(),
    revision: r.varint(),
    compactRevision: r.f64(), // Signed, because etcd uses -1 for "never compacted".
    electionElapsed: r.varint(),
    electionTimeout: r.varint(),
    nextTickAt: simTime(r.varint()),
    saving: r.varint(),
    voters: readList(r, () => readNode(r)),
  };
}

function writeOutMessage(w: Writer, texts: TextWriter, m: OutMessage): void {
  w.u64(m.to).bytes(m.message);
  texts.write(m.kind);
  w.varint(m.event);
}

const readOutMessage = (r: Reader, texts: TextReader): OutMessage => ({
  to: readNode(r),
  message: r.bytes(),
  kind: texts.read(),
  event: readEvent(r),
});

function writeHalt(w: Writer, halt: Halt | undefined): void {
  w.u8(halt === undefined ? 0 : HALTS.indexOf(halt.type) + 1);
  if (halt !== undefined) w.text(halt.message).varint(halt.event);
}

function readHalt(r: Reader): Halt | undefined {
  const tag = r.u8();
  return tag === 0
    ? undefined
    : { type: pick(HALTS, tag - 1, 'halt'), message: r.text(), event: readEvent(r) };
}

export function writeStepOutput(w: Writer, out: StepOutput): void {
  const texts = new TextWriter(w);
  w.varint(out.wakeAt === undefined ? 0 : out.wakeAt + 1);
  w.varint(out.messages.length);
  for (const m of out.messages) writeOutMessage(w, texts, m);
  w.varint(out.replies.length);
  for (const reply of out.replies) writeReply(w, texts, reply);
  w.varint(out.saves.length);
  for (const save of out.saves)
    w.varint(save.op).u8(TARGETS.indexOf(save.target)).varint(save.bytes).varint(save.event);
  w.bytes(out.trace).varint(out.nextEvent);
  writeStatus(w, out.status);
  for (const update of [out.cluster, out.database, out.backend, out.busy]) {
    w.bool(update !== undefined);
    if (update !== undefined) w.bytes(encodePlain(update));
  }
  writeHalt(w, out.halt);
}

/**
 * Decodes the output of {@link writeStepOutput}. Byte fields are views into the source.
 * @throws DecodeError
 */
export function readStepOutput(r: Reader): StepOutput {
  const texts = new TextReader(r);
  const wake = r.varint();
  const messages = readList(r, () => readOutMessage(r, texts));
  const replies = readList(r, () => readReply(r, texts));
  const saves = readList<SaveRequest>(r, () => ({
    op: r.varint(),
    target: pick(TARGETS, r.u8(), 'save target'),
    bytes: r.varint(),
    event: readEvent(r),
  }));
  const trace: Bytes = r.bytes();
  const nextEvent = r.varint();
  const status = readStatus(r);
  // Written by `writeStepOutput` in the same build.
  const cluster = r.bool() ? decodeAs<RemoteCluster>(r.bytes()) : undefined;
  const database = r.bool() ? decodeAs<DatabaseMetadata>(r.bytes()) : undefined;
  const backend = r.bool() ? decodeAs<StoredBackend>(r.bytes()) : undefined;
  const busy = r.bool() ? decodeAs<Busy>(r.bytes()) : undefined;
  const halt = readHalt(r);
  return {
    wakeAt: wake === 0 ? undefined : simTime(wake - 1),
    messages,
    replies,
    saves,
    trace,
    nextEvent,
    status,
    ...(cluster === undefined ? {} : { cluster }),
    ...(database === undefined ? {} : { database }),
    ...(backend === undefined ? {} : { backend }),
    ...(busy === undefined ? {} : { busy }),
    ...(halt === undefined ? {} : { halt }),
  };
}
