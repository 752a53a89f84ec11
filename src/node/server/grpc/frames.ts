/** Messages of gRPC as they lie in the body of an HTTP/2 stream: a flag, a length of four bytes, the message. */

import type { Bytes } from '#base/bytes.ts';

const HEAD_BYTES = 5;

export function frameMessage(message: Bytes, isCompressed = false): Buffer {
  const frame = Buffer.allocUnsafe(HEAD_BYTES + message.length);
  frame[0] = isCompressed ? 1 : 0;
  frame.writeUInt32BE(message.length, 1);
  frame.set(message, HEAD_BYTES);
  return frame;
}

export type ReadFrame =
  /** `flag` 1: it is compressed. */
  | { readonly type: 'message'; readonly body: Buffer; readonly flag: number }
  /** Over the limit; what follows is not read. */
  | { readonly type: 'too-long'; readonly bytes: number };

/** Cuts what arrives into messages. Mutable; one for a stream. */
export class FrameReader {
  readonly #max: number;
  #parts: Buffer[] = [];
  #bytes = 0;

  /** @param max bytes of a message */
  constructor(max: number) {
    this.#max = max;
  }

  /** Whether the last bytes are an incomplete message. */
  get hasPartialMessage(): boolean {
    return this.#bytes > 0;
  }

  add(data: Buffer): readonly ReadFrame[] {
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
      this.#parts = [all.subarray(HEAD_BYTES + length)];
      this.#bytes -= HEAD_BYTES + length;
    }
    return read;
  }

  /** The first piece, at least so long. */
  #joined(bytes: number): Buffer {
    const [first] = this.#parts;
    if (first !== undefined && first.length >= bytes) return first;
    const all = Buffer.concat(this.#parts);
    this.#parts = [all];
    return all;
  }
}
