/**
 * The HTTP/2 session of one gRPC connection, with the limits of etcd's server in place of Node's
 * defaults.
 */

import {
  constants,
  performServerHandshake,
  type ServerHttp2Stream,
  type ServerOptions,
} from 'node:http2';
import type { Duplex } from 'node:stream';

import { CALLS_MAX, type Connection } from '#node/server/connection.ts';
import { rewriteAuthority } from '#node/server/grpc/authority.ts';
import { GrpcCall } from '#node/server/grpc/calls.ts';
import { FRAME_HEAD_BYTES, FrameFilter, FrameType } from '#node/server/grpc/frame-filter.ts';
import { PingLimit, closeForTooManyPings } from '#node/server/grpc/pings.ts';

const PREFACE_BYTES = 24;
const RESET_FRAME_BYTES = FRAME_HEAD_BYTES + 4;
const STREAM_ID_OFFSET = 5;
const UNLIMITED = 2 ** 31 - 1;
/** etcd starts with 64 KiB and grows its windows as data arrives. */
const WINDOW_BYTES = 1024 * 1024;
/** The limit of Go's gRPC server, less one byte that Node does not accept. */
const HEADERS_BYTES_MAX = 16 * 1024 * 1024 - 1;

const OPTIONS: ServerOptions = {
  settings: {
    // Above our limit on calls, because a client that reaches this one waits without an error.
    maxConcurrentStreams: 2 * CALLS_MAX,
    initialWindowSize: WINDOW_BYTES,
    maxHeaderListSize: HEADERS_BYTES_MAX,
  },
  maxSendHeaderBlockLength: HEADERS_BYTES_MAX,
  // Node counts unread responses as session memory and rejects new streams when there are too many.
  maxSessionMemory: UNLIMITED,
  maxHeaderListPairs: UNLIMITED,
  maxSessionInvalidFrames: UNLIMITED,
  maxSessionRejectedStreams: UNLIMITED,
  maxSettings: UNLIMITED,
};

/**
 * Serves one connection. The caller passes all of its bytes through `incoming` and `outgoing`.
 *
 * nghttp2 closes a connection whose client resets more than 1,000 streams in a burst, and Node 20
 * has no option to change that. gRPC cancels calls by resetting them, so the client's RST_STREAM
 * frames never reach nghttp2. We reset those streams from our side instead, and drop the RST_STREAM
 * frames that this produces.
 */
export class GrpcSession {
  readonly #pings = new PingLimit();
  readonly #streams = new Map<number, ServerHttp2Stream>();
  /** Streams that the client reset before Node reported them. */
  readonly #resetEarly = new Set<number>();
  #lastStreamId = 0;

  readonly incoming = new FrameFilter(
    {
      [FrameType.Headers]: rewriteAuthority,
      [FrameType.Reset]: (frame) => this.#receiveReset(frame),
    },
    PREFACE_BYTES,
  );

  readonly outgoing = new FrameFilter({
    [FrameType.Data]: (frame) => this.#sendResponse(frame),
    [FrameType.Headers]: (frame) => this.#sendResponse(frame),
    [FrameType.Reset]: (frame) =>
      frame.readUInt32BE(FRAME_HEAD_BYTES) === constants.NGHTTP2_CANCEL ? undefined : frame,
  });

  serve(transport: Duplex, connection: Connection): void {
    const session = performServerHandshake(transport, OPTIONS);
    session.on('error', () => session.destroy()); // the client broke the protocol or went away
    session.on('ping', () => {
      if (this.#pings.record(performance.now(), this.#streams.size)) closeForTooManyPings(session);
    });
    session.on('stream', (stream, headers) => {
      stream.on('error', () => undefined); // `close` follows
      const { id } = stream;
      if (id === undefined || stream.destroyed) return;
      this.#lastStreamId = id;
      if (this.#resetEarly.delete(id)) return cancel(stream);
      this.#streams.set(id, stream);
      stream.on('close', () => this.#streams.delete(id));
      new GrpcCall(stream, headers, connection);
    });
  }

  #receiveReset(frame: Buffer): Buffer | undefined {
    const id = frame.readUInt32BE(STREAM_ID_OFFSET) & 0x7f_ff_ff_ff;
    // nghttp2 reports the protocol error.
    if (frame.length !== RESET_FRAME_BYTES || id === 0) return frame;
    const stream = this.#streams.get(id);
    if (stream !== undefined) cancel(stream);
    else if (id > this.#lastStreamId) this.#resetEarly.add(id);
    return undefined;
  }

  /**
   * grpc-go pings throughout a large response to size its window, so each frame of a response
   * excuses a ping.
   */
  #sendResponse(frame: Buffer): Buffer {
    this.#pings.reset();
    return frame;
  }
}

function cancel(stream: ServerHttp2Stream): void {
  stream.close(constants.NGHTTP2_CANCEL);
  // Otherwise the call would stay open until the reset is written, which a frozen connection
  // delays.
  stream.destroy();
}
