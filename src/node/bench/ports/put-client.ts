/**
 * A gRPC client that only sends one kind of put, as pre-encoded HTTP/2 frames on a raw socket. A
 * general client would use more CPU than the server that it measures.
 */

import { connect, type Socket } from 'node:net';

import { PutRequest } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { frameMessage } from '#node/server/grpc/frames.ts';
import {
  FRAME_HEAD_BYTES,
  Flag,
  FrameSplitter,
  FrameType,
  PREFACE,
  STREAM_ID_OFFSET,
  encodeFrame,
  uint32,
  type Frame,
} from '#node/server/http2/frame.ts';
import { HeaderDecoder } from '#node/server/http2/hpack.ts';

const VALUE_BYTES = 256;
/** More than all the responses of a run. */
const WINDOW_BYTES = 2 ** 30;
/** All clients read into this buffer, one at a time. */
const READ_BUFFER = Buffer.alloc(64 * 1024);

const text = (value: string): readonly number[] => [value.length, ...utf8(value)];
/** `:method: POST` and `:scheme: http`, from HPACK's static table. */
const STATIC_HEADERS = [0x83, 0x86];
/** The first request adds five headers to the server's table, as real clients do. */
const firstHeaders = (host: string): Buffer =>
  Buffer.from(
    [
      STATIC_HEADERS,
      [0x44, ...text(KVService.Put.path)],
      [0x41, ...text(host)],
      [0x5f, ...text('application/grpc')],
      [0x7a, ...text('bench/1')],
      [0x40, ...text('te'), ...text('trailers')],
    ].flat(),
  );
const LATER_HEADERS = Buffer.from([...STATIC_HEADERS, 0xc2, 0xc1, 0xc0, 0xbf, 0xbe]);

/** Mutable; one connection with at most one put in flight. */
export class PutClient {
  readonly #socket: Socket;
  readonly #done: (error?: Error) => void;
  readonly #decoder = new HeaderDecoder();
  readonly #frames = new FrameSplitter(Buffer.alloc(0), (frame) => this.#receive(frame));
  readonly #first: Buffer;
  readonly #later: Buffer;
  #streamId = -1;

  /** @param done called when a put ends, with an error unless its status is OK */
  constructor(endpoint: string, key: string, done: (error?: Error) => void) {
    const { host, hostname, port } = new URL(endpoint);
    const value = new Uint8Array(VALUE_BYTES);
    const put = PutRequest.encode({ ...PutRequest.decode(EMPTY_BYTES), key: utf8(key), value });
    const data = encodeFrame(FrameType.Data, Flag.EndStream, 0, frameMessage(put.finish()));
    const request = (headers: Buffer): Buffer =>
      Buffer.concat([encodeFrame(FrameType.Headers, Flag.EndHeaders, 0, headers), data]);
    this.#first = request(firstHeaders(host));
    this.#later = request(LATER_HEADERS);
    this.#done = done;
    this.#socket = connect({
      host: hostname,
      port: Number(port),
      noDelay: true,
      onread: { buffer: READ_BUFFER, callback: (length) => this.#read(length) },
    });
    this.#socket.on('error', done);
    this.#socket.on('end', () => done(new Error(`${endpoint} closed the connection`)));
    this.#socket.write(
      Buffer.concat([
        PREFACE,
        encodeFrame(FrameType.Settings, 0, 0),
        encodeFrame(FrameType.WindowUpdate, 0, 0, uint32(WINDOW_BYTES)),
      ]),
    );
  }

  put(): void {
    this.#streamId += 2;
    // The previous request has been answered, so its buffer is free.
    const request = this.#streamId === 1 ? this.#first : this.#later;
    const dataAt = FRAME_HEAD_BYTES + request.readUIntBE(0, 3);
    request.writeUInt32BE(this.#streamId, STREAM_ID_OFFSET);
    request.writeUInt32BE(this.#streamId, dataAt + STREAM_ID_OFFSET);
    this.#socket.write(request);
  }

  close(): void {
    this.#socket.destroy();
  }

  #read(length: number): boolean {
    this.#frames.add(READ_BUFFER.subarray(0, length));
    return true;
  }

  #receive({ type, flags, streamId, payload }: Frame): void {
    if (this.#socket.destroyed) return;
    if (type === FrameType.Headers) {
      const status = new Map(this.#decoder.decode(payload)).get('grpc-status');
      if ((flags & Flag.EndStream) !== 0)
        this.#done(status === '0' ? undefined : new Error(`a put ended with status ${status}`));
    } else if (type === FrameType.Settings || type === FrameType.Ping) {
      const echo = type === FrameType.Ping ? payload : EMPTY_BYTES;
      if ((flags & Flag.Ack) === 0) this.#socket.write(encodeFrame(type, Flag.Ack, 0, echo));
    } else if (
      type === FrameType.GoAway ||
      (type === FrameType.Reset && streamId === this.#streamId)
    )
      this.#done(new Error('the server aborted a put'));
  }
}
