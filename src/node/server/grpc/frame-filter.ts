/**
 * Rewrites HTTP/2 frames (RFC 9113, section 4.1) on their way between a socket and Node's session.
 */

export const FRAME_HEAD_BYTES = 9;
export const FrameType = { Data: 0, Headers: 1, Reset: 3 } as const;

/** Returns the frame that takes the place of a complete frame, or undefined to drop it. */
type Rewrite = (frame: Buffer) => Buffer | undefined;

/** Filters one direction of one connection. */
export class FrameFilter {
  readonly #rewrites: Readonly<Partial<Record<number, Rewrite>>>;
  /** An incomplete frame header, or an incomplete frame that will be rewritten. */
  #partial: Buffer = Buffer.alloc(0);
  /** How many of the next bytes pass unchanged. */
  #passing: number;

  /**
   * @param rewrites by frame type; other frames pass unchanged
   * @param prefaceBytes how many bytes precede the first frame
   */
  constructor(rewrites: Readonly<Partial<Record<number, Rewrite>>>, prefaceBytes = 0) {
    this.#rewrites = rewrites;
    this.#passing = prefaceBytes;
  }

  pass(data: Buffer): Buffer {
    const out: Buffer[] = [];
    let rest = this.#partial.length === 0 ? data : Buffer.concat([this.#partial, data]);
    while (rest.length > 0) {
      if (this.#passing > 0) {
        const passed = rest.subarray(0, this.#passing);
        this.#passing -= passed.length;
        out.push(passed);
        rest = rest.subarray(passed.length);
        continue;
      }
      if (rest.length < FRAME_HEAD_BYTES) break;
      const length = FRAME_HEAD_BYTES + rest.readUIntBE(0, 3);
      const rewrite = this.#rewrites[rest.readUInt8(3)];
      if (rewrite === undefined) {
        this.#passing = length;
        continue;
      }
      if (rest.length < length) break;
      const frame = rewrite(rest.subarray(0, length));
      if (frame !== undefined) out.push(frame);
      rest = rest.subarray(length);
    }
    // An empty view would keep the whole chunk in memory.
    this.#partial = Buffer.from(rest);
    return Buffer.concat(out);
  }
}
