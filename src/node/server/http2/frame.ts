/** HTTP/2 frames and error codes (RFC 9113, sections 4, 6 and 7). */

import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';

export const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
export const FRAME_HEAD_BYTES = 9;
/** The default limit, which every peer accepts and which we do not raise. */
export const PAYLOAD_BYTES_MAX = 16_384;
export const STREAM_ID_OFFSET = 5;
/** The largest stream ID and window. It also masks the reserved bit of these fields. */
export const INT31_MAX = 0x7f_ff_ff_ff;

export const FrameType = {
  Data: 0,
  Headers: 1,
  Reset: 3,
  Settings: 4,
  PushPromise: 5,
  Ping: 6,
  GoAway: 7,
  WindowUpdate: 8,
  Continuation: 9,
} as const;

export const Flag = { Ack: 1, EndStream: 1, EndHeaders: 4, Padded: 8, Priority: 0x20 } as const;

export const ErrorCode = {
  None: 0,
  Protocol: 1,
  Internal: 2,
  FlowControl: 3,
  FrameSize: 6,
  RefusedStream: 7,
  Compression: 9,
  EnhanceYourCalm: 11,
} as const;

/** A violation of the protocol, which ends the connection. */
export class ConnectionError extends Error {
  override readonly name = 'ConnectionError';
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

export interface Frame {
  readonly type: number;
  readonly flags: number;
  readonly streamId: number;
  readonly payload: Buffer;
}

export function encodeFrame(
  type: number,
  flags: number,
  streamId: number,
  payload: Bytes = EMPTY_BYTES,
): Buffer {
  const frame = Buffer.allocUnsafe(FRAME_HEAD_BYTES + payload.length);
  writeFrame(frame, 0, { type, flags, streamId, payload });
  return frame;
}

export type OutgoingFrame = Omit<Frame, 'payload'> & { readonly payload: Bytes };

/** Writes the head of a frame at an offset, and returns the offset after it. */
export function writeFrameHead(
  target: Buffer,
  at: number,
  { type, flags, streamId, payload }: OutgoingFrame,
): number {
  target.writeUInt32BE((payload.length << 8) | type, at);
  target[at + 4] = flags;
  target.writeUInt32BE(streamId, at + STREAM_ID_OFFSET);
  return at + FRAME_HEAD_BYTES;
}

/** Writes a frame at an offset, and returns the offset after it. */
export function writeFrame(target: Buffer, at: number, frame: OutgoingFrame): number {
  target.set(frame.payload, writeFrameHead(target, at, frame));
  return at + FRAME_HEAD_BYTES + frame.payload.length;
}

/** Describes a frame without encoding it. */
export const frameOf = (
  type: number,
  flags: number,
  streamId: number,
  payload: Bytes = EMPTY_BYTES,
): OutgoingFrame => ({ type, flags, streamId, payload });

export function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

const PRIORITY_BYTES = 5;

/** Returns the payload of a DATA or HEADERS frame without its padding and priority. */
export function contentOf({ type, flags, payload }: Frame): Buffer {
  const isPadded = (flags & Flag.Padded) !== 0;
  const hasPriority = type === FrameType.Headers && (flags & Flag.Priority) !== 0;
  if (!isPadded && !hasPriority) return payload;
  const start = (isPadded ? 1 : 0) + (hasPriority ? PRIORITY_BYTES : 0);
  const end = payload.length - (isPadded && payload.length > 0 ? payload.readUInt8(0) : 0);
  if (start > end) throw new ConnectionError(ErrorCode.Protocol, 'the padding exceeds the frame');
  return payload.subarray(start, end);
}

/** Splits the bytes of one connection into frames. Mutable. */
export class FrameSplitter {
  readonly #receive: (frame: Frame) => void;
  /** The part of the preface that has not arrived yet. */
  #preface: Buffer;
  #partial: Buffer | undefined;

  /** @param preface the bytes that must precede the first frame */
  constructor(preface: Buffer, receive: (frame: Frame) => void) {
    this.#preface = preface;
    this.#receive = receive;
  }

  /** @throws ConnectionError if the preface is wrong or a frame is too long */
  add(chunk: Buffer): void {
    const data = this.#partial === undefined ? chunk : Buffer.concat([this.#partial, chunk]);
    let at = this.#preface.length === 0 ? 0 : this.#skipPreface(data);
    while (at + FRAME_HEAD_BYTES <= data.length) {
      const lengthAndType = data.readUInt32BE(at);
      const length = lengthAndType >>> 8;
      if (length > PAYLOAD_BYTES_MAX)
        throw new ConnectionError(ErrorCode.FrameSize, `a frame of ${length} bytes is too long`);
      const end = at + FRAME_HEAD_BYTES + length;
      if (end > data.length) break;
      this.#receive({
        type: lengthAndType & 0xff,
        flags: data.readUInt8(at + 4),
        streamId: data.readUInt32BE(at + STREAM_ID_OFFSET) & INT31_MAX,
        payload: data.subarray(at + FRAME_HEAD_BYTES, end),
      });
      at = end;
    }
    // A view would keep the whole chunk in memory.
    this.#partial = at === data.length ? undefined : Buffer.from(data.subarray(at));
  }

  #skipPreface(data: Buffer): number {
    const length = Math.min(data.length, this.#preface.length);
    if (data.compare(this.#preface, 0, length, 0, length) !== 0)
      throw new ConnectionError(ErrorCode.Protocol, 'invalid connection preface');
    this.#preface = this.#preface.subarray(length);
    return length;
  }
}
