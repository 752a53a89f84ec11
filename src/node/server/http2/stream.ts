/** One HTTP/2 stream: a request, and its response under flow control (RFC 9113, section 5). */

import { appended } from '#base/appended.ts';
import {
  ErrorCode,
  Flag,
  FrameType,
  PAYLOAD_BYTES_MAX,
  frameOf,
  type OutgoingFrame,
  uint32,
} from '#node/server/http2/frame.ts';
import { encodeHeaders } from '#node/server/http2/hpack.ts';

const EMPTY_RESPONSE = encodeHeaders({ ':status': 200, 'content-length': 0 });
const NO_TRAILERS = Buffer.alloc(0);

/** Receives the events of a request. */
export interface StreamListener {
  /** @param data never empty */
  data(data: Buffer): void;
  /** The request is complete. */
  end(): void;
  /** The client has reset the stream, or the connection has closed. */
  abort(): void;
}

/** The parts of a connection that its streams share. */
export interface StreamOwner {
  /** How many bytes of DATA the connection may send. */
  sendWindow: number;
  /** Streams whose data is waiting for a window. */
  readonly blocked: Set<Http2Stream>;
  send(frame: OutgoingFrame, written?: () => void): void;
  sendHeaders(streamId: number, block: Buffer, flags: number): void;
  forget(stream: Http2Stream): void;
}

interface Unsent {
  data: Buffer;
  readonly written: (() => void) | undefined;
}

/** Mutable; open until its response has ended or it is aborted. */
export class Http2Stream {
  readonly id: number;
  readonly #owner: StreamOwner;
  listener: StreamListener | undefined;
  /** How many bytes of DATA the stream may send. It is negative if the client has shrunk it. */
  sendWindow: number;
  /** Bytes received since the last WINDOW_UPDATE. */
  receivedBytes = 0;
  isRequestComplete = false;
  #unsent: Unsent[] = [];
  #trailers: Buffer | undefined;
  #hasResponded = false;

  constructor(id: number, sendWindow: number, owner: StreamOwner) {
    this.id = id;
    this.sendWindow = sendWindow;
    this.#owner = owner;
  }

  /** Sends the response's encoded headers. */
  respond(headers: Buffer): void {
    this.#hasResponded = true;
    this.#owner.sendHeaders(this.id, headers, 0);
  }

  /** @param written called when all of the data has been written to the socket */
  write(data: Buffer, written?: () => void): void {
    this.#unsent = appended(this.#unsent, { data, written });
    this.resume();
  }

  /** Ends the response with an optional header block, after any data that is still waiting. */
  end(trailers: Buffer = NO_TRAILERS): void {
    this.#trailers = trailers;
    this.resume();
  }

  /** Breaks off the response. */
  reset(): void {
    this.#owner.send(frameOf(FrameType.Reset, 0, this.id, uint32(ErrorCode.Internal)));
    this.#owner.forget(this);
  }

  /** Ends the response as Go's HTTP server does when a handler returns: without trailers. */
  cutShort(): void {
    if (this.#trailers !== undefined) return;
    this.listener?.abort();
    this.end(this.#hasResponded ? NO_TRAILERS : EMPTY_RESPONSE);
  }

  /** Sends as much as the windows allow. */
  resume(): void {
    const owner = this.#owner;
    for (let next = this.#unsent[0]; next !== undefined; next = this.#unsent[0]) {
      const { data } = next;
      const length = Math.min(data.length, this.sendWindow, owner.sendWindow, PAYLOAD_BYTES_MAX);
      if (length <= 0) return void owner.blocked.add(this);
      this.sendWindow -= length;
      owner.sendWindow -= length;
      if (length === data.length) {
        this.#unsent.shift();
        owner.send(frameOf(FrameType.Data, 0, this.id, data), next.written);
      } else {
        next.data = data.subarray(length);
        owner.send(frameOf(FrameType.Data, 0, this.id, data.subarray(0, length)));
      }
    }
    if (owner.blocked.size > 0) owner.blocked.delete(this);
    if (this.#trailers === undefined) return;
    if (this.#trailers === NO_TRAILERS)
      owner.send(frameOf(FrameType.Data, Flag.EndStream, this.id));
    else owner.sendHeaders(this.id, this.#trailers, Flag.EndStream);
    // As in Go's server, this tells the client to stop sending (section 8.1).
    if (!this.isRequestComplete)
      owner.send(frameOf(FrameType.Reset, 0, this.id, uint32(ErrorCode.None)));
    owner.forget(this);
  }
}
