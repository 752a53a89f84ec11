/** gRPC over HTTP/2: one stream as a call, with gRPC's statuses and the texts of its Go server. */

import { goQuote } from '#base/text/go-quote.ts';
import { gunzipSync, gzipSync } from 'node:zlib';

import { Code } from '#etcd/api/errors.ts';
import type { Draft } from '#etcd/api/wire.ts';
import type { ExternalInput } from '#sim/external-clients/input.ts';
import type { CallEvent } from '#terminal/program.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import type { CallHandle, Connection } from '#node/server/connection.ts';
import { FrameReader, frameHead, frameMessage } from '#node/server/grpc/frames.ts';
import { GRPC_TYPE, type GrpcHeaders } from '#node/server/grpc/headers.ts';
import { encodeHeaders } from '#node/server/http2/hpack.ts';
import type { Http2Stream, StreamListener } from '#node/server/http2/stream.ts';

/** Number of bytes by which etcd lets a gRPC message exceed `--max-request-bytes`. */
const OVERHEAD_BYTES = 512 * 1024;
/** Maximum `setTimeout` delay, about 24 days. */
const TIMER_MILLIS_MAX = 2 ** 31 - 1;
/** A longer response is sent after its frame's head, instead of being copied behind it. */
const COPIED_BYTES_MAX = 256 * 1024;
const GZIP = 'gzip';
/** Nearly every response has these headers and trailers, so they are encoded only once. */
const USUAL_HEADERS = encodeHeaders({ ':status': 200, 'content-type': GRPC_TYPE });
const OK_TRAILERS = encodeHeaders({ 'grpc-status': Code.OK, 'grpc-message': '' });

/** Percent-encodes a status message for `grpc-message`. */
export const encodeStatusMessage = (message: string): string =>
  Array.from(Buffer.from(message), (byte) =>
    byte >= 0x20 && byte < 0x7f && byte !== 0x25
      ? String.fromCharCode(byte)
      : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`,
  ).join('');

/** Mutable; lives as long as its stream. */
export class GrpcCall implements StreamListener {
  readonly #stream: Http2Stream;
  readonly #headers: GrpcHeaders;
  readonly #connection: Connection;
  readonly #isUnary: boolean;
  /** Whether the member waits for its responses to be written before it sends more. */
  readonly #isPaced: boolean;
  readonly #bytesMax: number;
  readonly #frames: FrameReader;
  #call: CallHandle | undefined;
  #timer: NodeJS.Timeout | undefined;
  /**
   * Applies to both request and response, because Go's server compresses whenever the client does.
   */
  #isGzip = false;
  /** Once set, further client messages are ignored. */
  #isRequestComplete = false;
  #hasResponded = false;
  #isOver = false;

  constructor(stream: Http2Stream, headers: GrpcHeaders, connection: Connection) {
    this.#stream = stream;
    this.#headers = headers;
    this.#connection = connection;
    this.#isUnary = headers.kind !== 'bidi';
    this.#isPaced = headers.kind !== 'unary';
    this.#bytesMax = connection.requestBytesMax + OVERHEAD_BYTES;
    this.#frames = new FrameReader(this.#bytesMax);
    this.#start();
  }

  #start(): void {
    const { refusal, timeoutMillis: millis, encoding } = this.#headers;
    if (refusal !== undefined) return this.#end(refusal.code, refusal.message, refusal.status);
    // A deadline below a millisecond has already passed.
    if (millis !== undefined && millis < 1)
      return this.#end(Code.DeadlineExceeded, 'context deadline exceeded');
    if (millis !== undefined)
      this.#timer = setTimeout(
        () => this.#end(Code.DeadlineExceeded, 'context deadline exceeded'),
        Math.min(millis, TIMER_MILLIS_MAX),
      );
    if (encoding !== '' && encoding !== 'identity' && encoding !== GZIP)
      return this.#end(
        Code.Unimplemented,
        `grpc: Decompressor is not installed for grpc-encoding ${goQuote(encoding)}`,
      );
    this.#isGzip = encoding === GZIP;
    // Open the stream even without a message, since it may be rejected when there is no leader.
    // Usually the first message arrives before this runs.
    if (!this.#isUnary)
      setImmediate(() => {
        if (this.#call === undefined && !this.#isOver) this.#open(EMPTY_BYTES, true);
      });
  }

  data(data: Buffer): void {
    if (this.#isOver || this.#isRequestComplete) return;
    for (const frame of this.#frames.add(data)) {
      if (frame.type === 'too-long')
        this.#end(
          Code.ResourceExhausted,
          `grpc: received message larger than max (${frame.bytes} vs. ${this.#bytesMax})`,
        );
      else if (frame.flag > 1)
        this.#end(Code.Internal, `grpc: received unexpected payload format ${frame.flag}`);
      else if (frame.flag === 0) this.#message(frame.body);
      else this.#compressed(frame.body, this.#bytesMax);
      if (this.#isOver || this.#isRequestComplete) return;
    }
  }

  end(): void {
    if (this.#isOver || this.#isRequestComplete) return;
    if (this.#frames.hasPartialMessage) this.#end(Code.Unknown, 'unexpected EOF');
    else if (this.#call !== undefined) this.#call.halfClose();
    // The handler of an existing method fails to read its request.
    else if (this.#isUnary && this.#headers.kind !== undefined) this.#end(Code.Unknown, 'EOF');
    else this.#open(EMPTY_BYTES, false);
  }

  #compressed(body: Buffer, max: number): void {
    if (!this.#isGzip)
      return this.#end(Code.Internal, 'grpc: compressed flag set with identity or empty encoding');
    try {
      this.#message(gunzipSync(body, { maxOutputLength: max }));
    } catch (error) {
      if (!(error instanceof Error && 'code' in error)) throw error; // Not a zlib error.
      if (error.code === 'ERR_BUFFER_TOO_LARGE')
        this.#end(
          Code.ResourceExhausted,
          `grpc: received message after decompression larger than max ${max}`,
        );
      else
        this.#end(
          Code.Internal,
          `grpc: failed to decompress the received message: ${error.message}`,
        );
    }
  }

  #message(body: Buffer): void {
    if (this.#call === undefined) {
      // A member ignores the half-close of a unary call, so none is sent.
      const call = this.#open(body, true);
      if (this.#isUnary) this.#isRequestComplete = true;
      // A message with only default values encodes to zero bytes, but it still counts as a stream
      // message.
      else if (body.length === 0) call.message(body);
    } else this.#call.message(body);
  }

  #open(body: Uint8Array, isOpen: boolean): CallHandle {
    const { method, token, requiresLeader, apiVersion, agent } = this.#headers;
    const input: Draft<Omit<Extract<ExternalInput, { do: 'call' }>, 'call'>> = {
      do: 'call',
      method,
      // A Buffer would have to be copied.
      body: new Uint8Array(body.buffer, body.byteOffset, body.length),
    };
    if (isOpen) input.open = true;
    if (token !== '') input.token = token;
    if (requiresLeader) input.requireLeader = true;
    if (apiVersion !== undefined) input.apiVersion = apiVersion;
    return (this.#call = this.#connection.open(agent, input, (event) => this.#receive(event)));
  }

  #receive(event: CallEvent): void {
    if (event.type === 'end') {
      this.#call = undefined;
      this.#end(event.code, event.message);
      return;
    }
    if (event.type !== 'message' || this.#isOver) return;
    if (!this.#hasResponded) this.#stream.respond(this.#responseHeaders());
    this.#hasResponded = true;
    const { body } = event;
    const { length } = body;
    const written = this.#isPaced ? () => this.#call?.take(length) : undefined;
    if (this.#isGzip) this.#stream.write(frameMessage(gzipSync(body), true), written);
    else if (length <= COPIED_BYTES_MAX) this.#stream.write(frameMessage(body), written);
    else {
      this.#stream.write(frameHead(length));
      this.#stream.write(Buffer.from(body.buffer, body.byteOffset, length), written);
    }
  }

  #responseHeaders(): Buffer {
    const type = this.#headers.contentType;
    if (type === GRPC_TYPE && !this.#isGzip) return USUAL_HEADERS;
    const encoding = this.#isGzip ? { 'grpc-encoding': GZIP } : {};
    return encodeHeaders({ ':status': 200, 'content-type': type, ...encoding });
  }

  /** Sends the final status and cancels the call if it is still open. */
  #end(code: number, message: string, httpStatus = 200): void {
    if (this.#isOver) return;
    this.abort();
    if (this.#hasResponded && code === Code.OK && message === '')
      return this.#stream.end(OK_TRAILERS);
    const head = this.#hasResponded
      ? {}
      : { ':status': httpStatus, 'content-type': this.#headers.contentType };
    const status = { 'grpc-status': code, 'grpc-message': encodeStatusMessage(message) };
    this.#stream.end(encodeHeaders({ ...head, ...status }));
  }

  abort(): void {
    this.#isOver = true;
    clearTimeout(this.#timer);
    this.#call?.cancel();
    this.#call = undefined;
  }
}
