/** The outgoing bytes of an HTTP/2 connection. */

import type { Socket } from 'node:net';

import { elementAt } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import {
  FRAME_HEAD_BYTES,
  PAYLOAD_BYTES_MAX,
  writeFrame,
  writeFrameHead,
  type OutgoingFrame,
} from '#node/server/http2/frame.ts';
import type { Gate } from '#node/server/http2/gate.ts';

/** With more unsent output than this, the client must read before we accept further requests. */
const UNSENT_BYTES_MAX = 64 * 1024 * 1024;

/** The full frames of a long response go to the socket without a copy. */
const isBorrowed = ({ payload }: OutgoingFrame): boolean => payload.length === PAYLOAD_BYTES_MAX;

/**
 * Mutable. Collects the frames of one simulation step into a single write, because a write costs
 * more than encoding a response. Holds them back while the connection is silent.
 */
export class Output {
  /** Connections with new frames. */
  static #due: Output[] = [];
  readonly #socket: Socket;
  readonly #gate: Gate;
  #frames: OutgoingFrame[] = [];
  #frameBytes = 0;
  #borrowedBytes = 0;
  #callbacks: (() => void)[] = [];

  constructor(socket: Socket, gate: Gate) {
    this.#socket = socket;
    this.#gate = gate;
    socket.on('drain', () => socket.resume());
  }

  /** @param written called when the frame has been written to the socket */
  add(frame: OutgoingFrame, written?: () => void): void {
    if (written !== undefined) this.#callbacks.push(written);
    this.#frameBytes += FRAME_HEAD_BYTES + frame.payload.length;
    if (isBorrowed(frame)) this.#borrowedBytes += frame.payload.length;
    if (this.#frameBytes + this.#socket.writableLength > UNSENT_BYTES_MAX) this.#socket.pause();
    if (this.#frames.push(frame) === 1 && Output.#due.push(this) === 1)
      void Promise.resolve().then(() => Output.#flushDue());
  }

  /** Encodes everything first, because each write evicts the rest from the processor's cache. */
  static #flushDue(): void {
    const due = Output.#due;
    Output.#due = [];
    const encoded = due.map((output) => output.#take());
    due.forEach((output, i) => output.#write(encoded[i]));
  }

  /** Sends the collected frames, or holds them if the connection is silent. */
  flush(): void {
    this.#write(this.#take());
  }

  /** Removes and encodes the frames, if they can be sent. */
  #take(): readonly Bytes[] | undefined {
    if (this.#frames.length === 0 || !this.#socket.writable) return undefined;
    if (this.#gate.isSilent()) {
      this.#gate.onHold();
      return undefined;
    }
    const data = Buffer.allocUnsafe(this.#frameBytes - this.#borrowedBytes);
    const chunks: Bytes[] = [];
    let from = 0;
    let at = 0;
    for (const frame of this.#frames) {
      if (isBorrowed(frame)) {
        at = writeFrameHead(data, at, frame);
        chunks.push(data.subarray(from, at), frame.payload);
        from = at;
      } else at = writeFrame(data, at, frame);
    }
    if (from < at) chunks.push(from === 0 ? data : data.subarray(from));
    this.#frames = [];
    this.#frameBytes = 0;
    this.#borrowedBytes = 0;
    return chunks;
  }

  #write(chunks: readonly Bytes[] | undefined): void {
    if (chunks === undefined) return;
    const socket = this.#socket;
    const last = chunks.length - 1;
    if (last > 0) socket.cork();
    for (let i = 0; i < last; i++) socket.write(elementAt(chunks, i));
    const hasRoom = socket.write(elementAt(chunks, last), this.#takeCallbacks());
    if (last > 0) socket.uncork();
    // Otherwise, a `drain` event follows.
    if (hasRoom && socket.isPaused()) socket.resume();
  }

  /** Returns undefined if there are none, which saves Node a tick after the write. */
  #takeCallbacks(): (() => void) | undefined {
    const callbacks = this.#callbacks;
    if (callbacks.length === 0) return undefined;
    this.#callbacks = [];
    return () => {
      for (const written of callbacks) written();
    };
  }

  /** Sends the collected frames unless the connection is silent, and closes it. */
  close(): void {
    this.flush();
    this.#socket.destroySoon();
  }
}
