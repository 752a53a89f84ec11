/** gRPC message framing in an HTTP/2 stream: a flag byte, a four-byte length and the message. */

import type { Bytes } from '#base/bytes.ts';

const HEAD_BYTES = 5;

export function frameMessage(message: Bytes, isCompressed = false): Buffer {
  const frame = Buffer.allocUnsafe(HEAD_BYTES + message.length);
  frame[0] = isCompressed ? 1 : 0;
  frame.writeUInt32BE(message.length, 1);
  frame.set(message, HEAD_BYTES);
  return frame;
}

/** Returns the bytes that precede an uncompressed message. */
export function frameHead(length: number): Buffer {
  const head = Buffer.alloc(HEAD_BYTES);
  head.writeUInt32BE(length, 1);
  return head;
}

export type ReadFrame =
  /** `flag` is 1 for a compressed message. */
  | { readonly type: 'message'; readonly body: Buffer; readonly flag: number }
  /** A message over the size limit. The rest of the stream is not read. */
  | { readonly type: 'too-long'; readonly bytes: number };

/** Splits the incoming bytes of one stream into messages. Mutable. */
export class FrameReader {
  readonly #max: number;
  #parts: Buffer[] = [];
  #bytes = 0;

  /** @param max maximum message size in bytes */
  constructor(max: number) {
    this.#max = max;
  }

  /** Whether the buffered bytes form an incomplete message. */
  get hasPartialMessage(): boolean {
    return this.#bytes > 0;
  }

  add(data: Buffer): readonly ReadFrame[] {
    // Usually, the data is exactly one message.
    const size = data.length - HEAD_BYTES;
    if (this.#bytes === 0 && size >= 0 && size <= this.#max && data.readUInt32BE(1) === size)
      return [{ type: 'message', body: data.subarray(HEAD_BYTES), flag: data.readUInt8(0) }];
    this.#parts.push(data);
    this.#bytes += data.length;
    const read: ReadFrame[] = [];
    while (this.#bytes >= HEAD_BYTES) {
      const head = this.#joined(HEAD_BYTES);
      const length = head.readUInt32BE(1);
      if (length > this.#max) return [...read, { type: 'too-long', bytes: length }];
      if (this.#bytes < HEAD_BYTES + length) break;
      const all = this.#joined(HEAD_BYTES + length);
      read.push({
        type: 'message',
        body: all.subarray(HEAD_BYTES, HEAD_BYTES + length),
        flag: all[0] ?? 0,
      });
      this.#bytes -= HEAD_BYTES + length;
      this.#parts = this.#bytes === 0 ? [] : [all.subarray(HEAD_BYTES + length)];
    }
    return read;
  }

  /** Returns the first buffered chunk, concatenating all chunks if it is shorter than `bytes`. */
  #joined(bytes: number): Buffer {
    const [first] = this.#parts;
    if (first !== undefined && first.length >= bytes) return first;
    const all = Buffer.concat(this.#parts);
    this.#parts = [all];
    return all;
  }
}
