/**
 * Protocol between the simulation worker and a member's worker. Each message is one transferred
 * buffer: `varint number, u8 type, body`. A reply carries its request's number. Both sides come
 * from the same build.
 */

import { unreachable } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import { DecodeError, Reader, Writer } from '#base/codec.ts';
import {
  asSerializable,
  decodeAs,
  decodePlain,
  encodePlain,
  type Serializable,
} from '#base/serializable.ts';
import type {
  InspectQuery,
  MemberConfig,
  StartInfo,
  StepOutput,
} from '#etcd/server/contract/step.ts';
import {
  readStepInput,
  readStepOutput,
  writeStepInput,
  writeStepOutput,
} from '#runtime/workers/step-codec.ts';
import type { DiskDamage } from '#etcd/wal/disk-faults.ts';
import { readMemberCheckpoint, writeMemberCheckpoint } from '#sim/state/member-checkpoint-codec.ts';
import type {
  DiskOnExit,
  MemberCheckpoint,
  MemberOp,
  RestoreInfo,
} from '#sim/state/member-host.ts';

export type NodeRequest =
  | { readonly type: 'perform'; readonly ops: readonly MemberOp[] }
  | { readonly type: 'inspect'; readonly question: InspectQuery }
  | { readonly type: 'checkpoint' }
  /** Moves the member into the worker. `startup` is undefined if it was never started. */
  | {
      readonly type: 'restore';
      readonly checkpoint: MemberCheckpoint;
      readonly startup: RestoreInfo | undefined;
    };

/**
 * A checkpoint block, or its index among the previous checkpoint's blocks (state blocks first, then
 * disk blocks).
 */
export type SentBlock = Bytes | number;
export type SentCheckpoint = Omit<MemberCheckpoint, 'stateBlocks' | 'diskBlocks'> & {
  readonly stateBlocks: readonly SentBlock[];
  readonly diskBlocks: readonly SentBlock[];
};

export type NodeReply =
  | { readonly type: 'done' }
  | { readonly type: 'performed'; readonly outputs: readonly StepOutput[] }
  | { readonly type: 'answer'; readonly answer: Serializable }
  | { readonly type: 'checkpoint'; readonly checkpoint: SentCheckpoint }
  | { readonly type: 'failed'; readonly message: string };

const REQUEST = { perform: 0, inspect: 1, checkpoint: 2, restore: 3 } as const;
const REPLY = { done: 0, performed: 1, answer: 2, checkpoint: 3, failed: 4 } as const;

const writePlain = (w: Writer, value: Serializable): Writer => w.bytes(encodePlain(value));
const readPlain = (r: Reader): Serializable => decodePlain(r.bytes());

function writeDiskOnExit(w: Writer, fate: DiskOnExit): void {
  if (fate.type === 'power-loss') w.u8(1).varint(fate.keepBytes);
  else w.u8(fate.type === 'keep' ? 0 : 2);
}

function readDiskOnExit(r: Reader): DiskOnExit {
  const tag = r.u8();
  if (tag === 1) return { type: 'power-loss', keepBytes: r.varint() };
  return { type: tag === 0 ? 'keep' : 'wipe' };
}

const writeInfo = (w: Writer, info: StartInfo): void => void writePlain(w, asSerializable(info));

// Written by `writeInfo` in the same build.
const readInfo = (r: Reader): StartInfo => decodeAs<StartInfo>(r.bytes());

// Written by `writeOp` in the same build.
const readConfig = (r: Reader): MemberConfig => decodeAs<MemberConfig>(r.bytes());

function writeOp(w: Writer, op: MemberOp): void {
  switch (op.type) {
    case 'step':
      writeStepInput(w.u8(0), op.input);
      return;
    case 'start':
      writePlain(w.u8(1), asSerializable(op.config));
      writeInfo(w, op.info);
      return;
    case 'kill':
      writeDiskOnExit(w.u8(2), op.disk);
      return;
    case 'disk':
      writePlain(w.u8(4), asSerializable(op.damage));
      return;
    case 'files':
      w.u8(3).text(op.folder).varint(op.files.length);
      for (const { name, bytes } of op.files) w.text(name).bytes(bytes);
      return;
    default:
      unreachable(op, 'member operation');
  }
}

function readOp(r: Reader): MemberOp {
  const tag = r.u8();
  if (tag === 0) return { type: 'step', input: readStepInput(r) };
  if (tag === 1) return { type: 'start', config: readConfig(r), info: readInfo(r) };
  if (tag === 2) return { type: 'kill', disk: readDiskOnExit(r) };
  if (tag === 3)
    return {
      type: 'files',
      folder: r.text(),
      files: Array.from({ length: r.varint() }, () => ({ name: r.text(), bytes: r.bytes() })),
    };
  // Written by `writeOp` in the same build.
  if (tag === 4) return { type: 'disk', damage: decodeAs<DiskDamage>(r.bytes()) };
  throw new DecodeError(`unknown member operation ${tag}`);
}

function writeOps(w: Writer, ops: readonly MemberOp[]): void {
  w.varint(ops.length);
  for (const op of ops) writeOp(w, op);
}

const readOps = (r: Reader): readonly MemberOp[] =>
  Array.from({ length: r.varint() }, () => readOp(r));

function writeSent(w: Writer, c: SentCheckpoint): void {
  w.varint(c.actor).bool(c.state !== undefined);
  if (c.state !== undefined) w.bytes(c.state);
  w.bytes(c.disk);
  for (const blocks of [c.stateBlocks, c.diskBlocks]) {
    w.varint(blocks.length);
    for (const block of blocks) {
      if (typeof block === 'number') w.varint(block + 1);
      else w.varint(0).bytes(block);
    }
  }
}

function readSent(r: Reader): SentCheckpoint {
  const own = { actor: r.varint(), state: r.bool() ? r.bytes() : undefined, disk: r.bytes() };
  const blocks = (): readonly SentBlock[] =>
    Array.from({ length: r.varint() }, () => {
      const known = r.varint();
      return known === 0 ? r.bytes().slice() : known - 1;
    });
  return { ...own, stateBlocks: blocks(), diskBlocks: blocks() };
}

/**
 * Shared scratch buffer, copied once per message. Growing a new buffer each time would create more
 * garbage than the message itself.
 */
const scratch = new Writer(64 * 1024);

function freshScratch(): Writer {
  scratch.reset();
  return scratch;
}

/** Encodes a request into a new, transferable buffer. */
export function encodeRequest(number: number, request: NodeRequest): Uint8Array<ArrayBuffer> {
  const w = freshScratch();
  w.varint(number).u8(REQUEST[request.type]);
  switch (request.type) {
    case 'perform':
      writeOps(w, request.ops);
      break;
    case 'inspect':
      writePlain(w, asSerializable(request.question));
      break;
    case 'restore':
      writeMemberCheckpoint(w, request.checkpoint);
      w.bool(request.startup !== undefined);
      if (request.startup === undefined) break;
      writePlain(w, asSerializable(request.startup.config));
      writeInfo(w, request.startup.info);
      break;
    case 'checkpoint':
      break;
    default:
      unreachable(request, 'node request');
  }
  return w.finish();
}

/**
 * Decodes a request. Byte fields are views into the buffer.
 * @throws DecodeError
 */
export function decodeRequest(bytes: Bytes): {
  readonly number: number;
  readonly request: NodeRequest;
} {
  const r = new Reader(bytes);
  const number = r.varint();
  return { number, request: readRequest(r) };
}

function readRequest(r: Reader): NodeRequest {
  const tag = r.u8();
  switch (tag) {
    case REQUEST.perform:
      return { type: 'perform', ops: readOps(r) };
    case REQUEST.inspect:
      // Written by `encodeRequest` in the same build.
      return { type: 'inspect', question: decodeAs<InspectQuery>(r.bytes()) };
    case REQUEST.checkpoint:
      return { type: 'checkpoint' };
    case REQUEST.restore:
      return {
        type: 'restore',
        checkpoint: readMemberCheckpoint(r),
        startup: r.bool() ? { config: readConfig(r), info: readInfo(r) } : undefined,
      };
    default:
      throw new DecodeError(`unknown request ${tag}`);
  }
}

/** Encodes a reply into a new, transferable buffer. */
export function encodeReply(number: number, reply: NodeReply): Uint8Array<ArrayBuffer> {
  const w = freshScratch();
  w.varint(number).u8(REPLY[reply.type]);
  switch (reply.type) {
    case 'done':
      break;
    case 'performed':
      w.varint(reply.outputs.length);
      for (const output of reply.outputs) writeStepOutput(w, output);
      break;
    case 'answer':
      writePlain(w, reply.answer);
      break;
    case 'checkpoint':
      writeSent(w, reply.checkpoint);
      break;
    case 'failed':
      w.text(reply.message);
      break;
    default:
      unreachable(reply, 'node reply');
  }
  return w.finish();
}

/**
 * Decodes a reply. Byte fields are views into the buffer.
 * @throws DecodeError
 */
export function decodeReply(bytes: Bytes): { readonly number: number; readonly reply: NodeReply } {
  const r = new Reader(bytes);
  const number = r.varint();
  return { number, reply: readReply(r) };
}

function readReply(r: Reader): NodeReply {
  const tag = r.u8();
  switch (tag) {
    case REPLY.done:
      return { type: 'done' };
    case REPLY.performed:
      return {
        type: 'performed',
        outputs: Array.from({ length: r.varint() }, () => readStepOutput(r)),
      };
    case REPLY.answer:
      return { type: 'answer', answer: readPlain(r) };
    case REPLY.checkpoint:
      return { type: 'checkpoint', checkpoint: readSent(r) };
    case REPLY.failed:
      return { type: 'failed', message: r.text() };
    default:
      throw new DecodeError(`unknown reply ${tag}`);
  }
}
