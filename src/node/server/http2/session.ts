/**
 * The server side of an HTTP/2 connection (RFC 9113), as far as etcd needs it: there is no server
 * push, and priorities are ignored.
 *
 * `node:http2` does not fit. It used about as much CPU per call as the whole simulated cluster, it
 * rejects the `:authority` that etcd's Go client sends, and it closes a connection whose client
 * cancels more than 1,000 calls in a burst.
 */

import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';

import { PendingMap } from '#base/pending-map.ts';
import { DEFAULT_PORT_LIMITS } from '#sim/external-clients/port-limits.ts';
import {
  ConnectionError,
  ErrorCode,
  Flag,
  FrameSplitter,
  FrameType,
  INT31_MAX,
  PAYLOAD_BYTES_MAX,
  PREFACE,
  contentOf,
  frameOf,
  type OutgoingFrame,
  uint32,
  type Frame,
} from '#node/server/http2/frame.ts';
import {
  HEADERS_BYTES_MAX,
  HeaderDecoder,
  NO_DYNAMIC_TABLE,
  type Field,
} from '#node/server/http2/hpack.ts';
import { IdleProbe, PingLimit } from '#node/server/http2/keepalive.ts';
import { Output } from '#node/server/http2/output.ts';
import { readRequestHeaders, type Headers } from '#node/server/http2/request-headers.ts';
import { Http2Stream, type StreamListener, type StreamOwner } from '#node/server/http2/stream.ts';
import type { Gate } from '#node/server/http2/gate.ts';

const DEFAULT_WINDOW_BYTES = 65_535;
/** etcd starts with 64 KiB and grows its windows as data arrives. */
const WINDOW_BYTES = 1024 * 1024;
const Setting = { MaxStreams: 3, InitialWindow: 4, MaxHeaderList: 6 } as const;
const SETTING_BYTES = 6;
const PING_BYTES = 8;
/** Empty frames take memory too. This is four times what the longest header block needs. */
const BLOCK_FRAMES_MAX = (4 * HEADERS_BYTES_MAX) / PAYLOAD_BYTES_MAX;

const setting = (id: number, value: number): Buffer => Buffer.from([0, id, ...uint32(value)]);
const encodeSettings = (streamsMax: number): Buffer =>
  Buffer.concat([
    // Some clients assume a limit of 100 unless they are told otherwise.
    setting(Setting.MaxStreams, streamsMax),
    setting(Setting.InitialWindow, WINDOW_BYTES),
    setting(Setting.MaxHeaderList, HEADERS_BYTES_MAX),
  ]);

function check(isValid: boolean, code: number, message: string): asserts isValid {
  if (!isValid) throw new ConnectionError(code, message);
}

/** Returns the new size of a send window. */
function resized(window: number, bytes: number): number {
  check(window + bytes <= INT31_MAX, ErrorCode.FlowControl, 'the window is too large');
  return window + bytes;
}

/** A header block that continues in further frames. */
interface PartialBlock {
  readonly first: Frame;
  readonly parts: Buffer[];
  bytes: number;
}

type Accept = (stream: Http2Stream, headers: Headers) => StreamListener;

/** Mutable; lives as long as its socket. */
export class Http2Session implements StreamOwner {
  sendWindow = DEFAULT_WINDOW_BYTES;
  readonly blocked = new Set<Http2Stream>();
  readonly #output: Output;
  readonly #accept: Accept;
  readonly #isSecure: boolean;
  readonly #frames = new FrameSplitter(PREFACE, (frame) => this.#receive(frame));
  readonly #decoder = new HeaderDecoder();
  readonly #pings: PingLimit | undefined;
  readonly #probe: IdleProbe | undefined;
  readonly #streamsMax: number;
  readonly #streams = new PendingMap<number, Http2Stream>();
  #lastStreamId = 0;
  #lastRequest:
    | { readonly fields: readonly Field[]; readonly headers: Headers | undefined }
    | undefined;
  #initialSendWindow = DEFAULT_WINDOW_BYTES;
  /** Bytes received since the connection's last WINDOW_UPDATE. */
  #receivedBytes = 0;
  #partialBlock: PartialBlock | undefined;
  #hasSentHeaders = false;
  #hasFailed = false;
  #isGoingAway = false;

  /** @param accept called for each request */
  constructor(socket: Socket, gate: Gate, accept: Accept, limits = DEFAULT_PORT_LIMITS) {
    this.#output = new Output(socket, gate);
    this.#accept = accept;
    this.#isSecure = socket instanceof TLSSocket;
    this.#streamsMax = Math.min(limits.maxConcurrentStreams, INT31_MAX);
    if (!this.#isSecure) {
      this.#pings = new PingLimit(limits);
      this.#probe = new IdleProbe(limits, {
        isSilent: () => gate.isSilent(),
        ping: () => this.#output.add(frameOf(FrameType.Ping, 0, 0, Buffer.alloc(PING_BYTES))),
        close: () => socket.destroy(),
      });
    }
    this.#output.add(frameOf(FrameType.Settings, 0, 0, encodeSettings(this.#streamsMax)));
    this.#growWindow(0, WINDOW_BYTES - DEFAULT_WINDOW_BYTES);
    socket.on('data', (data: Buffer) => this.read(data));
    socket.on('end', () => socket.destroy());
    socket.on('close', () => {
      this.#probe?.stop();
      for (const stream of this.#streams.values()) this.#abort(stream);
    });
  }

  /** Processes bytes from the client. */
  read(data: Buffer): void {
    if (this.#hasFailed) return;
    this.#probe?.recordActivity();
    try {
      this.#frames.add(data);
    } catch (error) {
      if (!(error instanceof ConnectionError)) throw error;
      this.#hasFailed = true;
      this.#sendGoAway(error.code, error.message);
      this.close();
    }
  }

  /** Ends the open streams, and tells the client that new ones will be ignored (section 6.8). */
  goAway(): void {
    this.#isGoingAway = true;
    for (const stream of this.#streams.values()) stream.cutShort();
    this.#sendGoAway(ErrorCode.None, '');
  }

  /** Closes the connection after the output so far. */
  close(): void {
    this.#output.close();
  }

  #sendGoAway(code: number, message: string): void {
    const payload = [uint32(this.#lastStreamId), uint32(code), Buffer.from(message)];
    this.#output.add(frameOf(FrameType.GoAway, 0, 0, Buffer.concat(payload)));
  }

  /** Sends the output that was held back, or holds it again if the connection is still silent. */
  flush(): void {
    this.#output.flush();
  }

  /**
   * grpc-go pings throughout a large response to size its window, so each frame of a response
   * excuses a ping.
   */
  send(frame: OutgoingFrame, written?: () => void): void {
    this.#pings?.reset();
    this.#output.add(frame, written);
  }

  sendHeaders(streamId: number, block: Buffer, flags: number): void {
    let rest = this.#hasSentHeaders ? block : Buffer.concat([NO_DYNAMIC_TABLE, block]);
    this.#hasSentHeaders = true;
    let type: number = FrameType.Headers;
    let nextFlags = flags;
    while (rest.length > PAYLOAD_BYTES_MAX) {
      this.send(frameOf(type, nextFlags, streamId, rest.subarray(0, PAYLOAD_BYTES_MAX)));
      rest = rest.subarray(PAYLOAD_BYTES_MAX);
      type = FrameType.Continuation;
      nextFlags = 0;
    }
    this.send(frameOf(type, nextFlags | Flag.EndHeaders, streamId, rest));
  }

  forget(stream: Http2Stream): void {
    this.#streams.delete(stream.id);
    if (this.blocked.size > 0) this.blocked.delete(stream);
  }

  #abort(stream: Http2Stream): void {
    this.forget(stream);
    stream.listener?.abort();
  }

  #receive(frame: Frame): void {
    if (this.#partialBlock !== undefined) return this.#continueBlock(this.#partialBlock, frame);
    switch (frame.type) {
      case FrameType.Data:
        return this.#receiveData(frame);
      case FrameType.Headers: {
        const block = contentOf(frame);
        if ((frame.flags & Flag.EndHeaders) !== 0) return this.#receiveHeaders(frame, block);
        this.#partialBlock = { first: frame, parts: [block], bytes: block.length };
        return;
      }
      case FrameType.Reset: {
        check(frame.payload.length === 4, ErrorCode.FrameSize, 'malformed RST_STREAM');
        const stream = this.#streamOf(frame);
        if (stream !== undefined) this.#abort(stream);
        return;
      }
      case FrameType.Settings:
        return this.#receiveSettings(frame);
      case FrameType.Ping:
        return this.#receivePing(frame);
      case FrameType.WindowUpdate:
        return this.#receiveWindowUpdate(frame);
      case FrameType.PushPromise:
      case FrameType.Continuation:
        throw new ConnectionError(ErrorCode.Protocol, `unexpected frame of type ${frame.type}`);
      default:
      // Other frames need no action. After GOAWAY, the client closes the connection.
    }
  }

  /** Returns undefined if the stream has closed, since its frames may still be in flight. */
  #streamOf({ streamId }: Frame): Http2Stream | undefined {
    const wasOpened = streamId > 0 && streamId <= this.#lastStreamId;
    check(wasOpened, ErrorCode.Protocol, 'the stream has not been opened');
    return this.#streams.get(streamId);
  }

  #continueBlock(block: PartialBlock, { type, flags, streamId, payload }: Frame): void {
    const isNext = type === FrameType.Continuation && streamId === block.first.streamId;
    check(isNext, ErrorCode.Protocol, 'expected a CONTINUATION frame');
    block.parts.push(payload);
    block.bytes += payload.length;
    const fits = block.bytes <= HEADERS_BYTES_MAX && block.parts.length <= BLOCK_FRAMES_MAX;
    check(fits, ErrorCode.Protocol, 'the headers are too long');
    if ((flags & Flag.EndHeaders) === 0) return;
    this.#partialBlock = undefined;
    this.#receiveHeaders(block.first, Buffer.concat(block.parts));
  }

  #receiveHeaders(frame: Frame, block: Buffer): void {
    const { streamId } = frame;
    check(streamId % 2 === 1, ErrorCode.Protocol, "a client's stream ID must be odd");
    const fields = this.#decoder.decode(block);
    const isLast = (frame.flags & Flag.EndStream) !== 0;
    if (streamId <= this.#lastStreamId) {
      // A second block holds trailers, which gRPC requests do not use. Only their flag matters.
      if (isLast) this.#receiveData({ ...frame, flags: Flag.EndStream, payload: Buffer.alloc(0) });
      return;
    }
    this.#lastStreamId = streamId;
    if (this.#isGoingAway) return;
    if (this.#lastRequest?.fields !== fields)
      this.#lastRequest = { fields, headers: readRequestHeaders(fields, this.#isSecure) };
    const { headers } = this.#lastRequest;
    if (headers === undefined || this.#streams.size >= this.#streamsMax) {
      const code = headers === undefined ? ErrorCode.Protocol : ErrorCode.RefusedStream;
      return this.#output.add(frameOf(FrameType.Reset, 0, streamId, uint32(code)));
    }
    const stream = new Http2Stream(streamId, this.#initialSendWindow, this);
    this.#streams.set(streamId, stream);
    stream.isRequestComplete = isLast;
    stream.listener = this.#accept(stream, headers);
    if (isLast) stream.listener.end();
  }

  /** Requests are consumed as they arrive, so the windows reopen right away. */
  #receiveData(frame: Frame): void {
    const stream = this.#streamOf(frame);
    const { length } = frame.payload;
    this.#receivedBytes = this.#acknowledge(0, this.#receivedBytes + length);
    if (stream === undefined || stream.isRequestComplete) return;
    stream.isRequestComplete = (frame.flags & Flag.EndStream) !== 0;
    stream.receivedBytes = this.#acknowledge(stream.id, stream.receivedBytes + length);
    const data = contentOf(frame);
    // Flow control does not limit empty frames, so a listener could collect any number of them.
    if (data.length > 0) stream.listener?.data(data);
    if (stream.isRequestComplete) stream.listener?.end();
  }

  /** Reopens a window once a quarter of it is used. Returns the unacknowledged bytes. */
  #acknowledge(streamId: number, bytes: number): number {
    if (bytes < WINDOW_BYTES / 4) return bytes;
    this.#growWindow(streamId, bytes);
    return 0;
  }

  #growWindow(streamId: number, bytes: number): void {
    this.#output.add(frameOf(FrameType.WindowUpdate, 0, streamId, uint32(bytes)));
  }

  #receiveSettings({ flags, streamId, payload }: Frame): void {
    check(streamId === 0, ErrorCode.Protocol, 'SETTINGS on a stream');
    if ((flags & Flag.Ack) !== 0) return;
    check(payload.length % SETTING_BYTES === 0, ErrorCode.FrameSize, 'malformed SETTINGS');
    for (let at = 0; at < payload.length; at += SETTING_BYTES) {
      if (payload.readUInt16BE(at) !== Setting.InitialWindow) continue;
      const window = payload.readUInt32BE(at + 2);
      check(window <= INT31_MAX, ErrorCode.FlowControl, 'the window is too large');
      for (const stream of this.#streams.values())
        stream.sendWindow = resized(stream.sendWindow, window - this.#initialSendWindow);
      this.#initialSendWindow = window;
    }
    this.#output.add(frameOf(FrameType.Settings, Flag.Ack, 0));
    this.#resumeBlocked();
  }

  #receivePing({ flags, streamId, payload }: Frame): void {
    check(streamId === 0, ErrorCode.Protocol, 'PING on a stream');
    check(payload.length === PING_BYTES, ErrorCode.FrameSize, 'malformed PING');
    if ((flags & Flag.Ack) !== 0) return;
    this.#output.add(frameOf(FrameType.Ping, Flag.Ack, 0, payload));
    const isTooOften = this.#pings?.record(performance.now(), this.#streams.size) === true;
    check(!isTooOften, ErrorCode.EnhanceYourCalm, 'too_many_pings');
  }

  #receiveWindowUpdate(frame: Frame): void {
    check(frame.payload.length === 4, ErrorCode.FrameSize, 'malformed WINDOW_UPDATE');
    const bytes = frame.payload.readUInt32BE(0) & INT31_MAX;
    check(bytes > 0, ErrorCode.Protocol, 'WINDOW_UPDATE of 0 bytes');
    if (frame.streamId === 0) {
      this.sendWindow = resized(this.sendWindow, bytes);
      return this.#resumeBlocked();
    }
    const stream = this.#streamOf(frame);
    if (stream === undefined) return;
    stream.sendWindow = resized(stream.sendWindow, bytes);
    stream.resume();
  }

  /** Streams take turns, so that a busy one cannot use up every update of the shared window. */
  #resumeBlocked(): void {
    for (const stream of this.blocked) {
      if (this.sendWindow <= 0) return;
      if (stream.sendWindow <= 0) continue;
      this.blocked.delete(stream);
      stream.resume();
    }
  }
}
