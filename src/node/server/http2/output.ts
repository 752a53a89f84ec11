/** The outgoing bytes of an HTTP/2 connection. */

import type { Socket } from 'node:net';

import { FRAME_HEAD_BYTES, writeFrame, type OutgoingFrame } from '#node/server/http2/frame.ts';
import type { Gate } from '#node/server/http2/gate.ts';

/** With more unsent output than this, the client must read before we accept further requests. */
const UNSENT_BYTES_MAX = 64 * 1024 * 1024;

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
  #take(): Buffer | undefined {
    if (this.#frames.length === 0 || !this.#socket.writable) return undefined;
    if (this.#gate.isSilent()) {
      this.#gate.onHold();
      return undefined;
    }
    const data = Buffer.allocUnsafe(this.#frameBytes);
    let at = 0;
    for (const frame of this.#frames) at = writeFrame(data, at, frame);
    this.#frames = [];
    this.#frameBytes = 0;
    return data;
  }

  #write(data: Buffer | undefined): void {
    if (data === undefined) return;
    const socket = this.#socket;
    const hasRoom = socket.write(data, this.#takeCallbacks());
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
