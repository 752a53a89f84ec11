/** Minimal gRPC test client over Node's HTTP/2 that exposes the raw responses. */

import {
  connect,
  type IncomingHttpHeaders,
  type ClientHttp2Session,
  type ClientHttp2Stream,
} from 'node:http2';

import type { Method } from '#etcd/api/rpc.ts';
import { FrameReader, frameMessage } from '#node/server/grpc/frames.ts';

export interface Reply<Response> {
  readonly messages: readonly Response[];
  readonly status: number;
  readonly text: string;
}

const MESSAGE_MAX = 64 * 1024 * 1024;
/** Tests should meet the server's limits, not the client's. */
const OPTIONS = {
  maxSessionMemory: 1000,
  maxSendHeaderBlockLength: MESSAGE_MAX,
  rejectUnauthorized: false,
};

/** An open gRPC stream. */
export class GrpcStream<Request, Response> {
  readonly stream: ClientHttp2Stream;
  readonly #method: Method<Request, Response>;
  readonly messages: Response[] = [];
  readonly ended: Promise<Reply<Response>>;
  readonly #heard: (() => void)[] = [];

  constructor(
    session: ClientHttp2Session,
    method: Method<Request, Response>,
    headers: Readonly<Record<string, string>> = {},
  ) {
    this.#method = method;
    const frames = new FrameReader(MESSAGE_MAX);
    this.stream = session.request({
      ':method': 'POST',
      ':path': method.path,
      'content-type': 'application/grpc',
      te: 'trailers',
      'user-agent': 'tester/1',
      ...headers,
    });
    let status = -1;
    let text = '';
    const look = (given: IncomingHttpHeaders): void => {
      if (given['grpc-status'] === undefined) return;
      status = Number(given['grpc-status']);
      text = decodeURIComponent(`${given['grpc-message']?.toString() ?? ''}`);
    };
    this.stream.on('response', look);
    this.stream.on('trailers', look);
    this.stream.on('data', (data: Buffer) => {
      for (const frame of frames.add(data))
        if (frame.type === 'message') this.messages.push(method.response.decode(frame.body));
      for (const heard of this.#heard.splice(0)) heard();
    });
    this.stream.on('error', () => undefined);
    this.ended = new Promise((resolve) => {
      this.stream.on('close', () => {
        for (const heard of this.#heard.splice(0)) heard();
        resolve({ messages: this.messages, status, text });
      });
    });
  }

  send(request: Request): void {
    this.stream.write(frameMessage(this.#method.request.encode(request).finish()));
  }

  /** Resolves once `count` messages have arrived or the stream has ended. */
  async until(count: number): Promise<void> {
    while (this.messages.length < count && !this.stream.closed)
      await new Promise<void>((resolve) => this.#heard.push(resolve));
  }
}

export class GrpcClient {
  readonly session: ClientHttp2Session;

  constructor(endpoint: string) {
    this.session = connect(endpoint, OPTIONS);
    this.session.on('error', () => undefined); // Pending calls end along with the session.
  }

  open<Request, Response>(
    method: Method<Request, Response>,
    headers?: Readonly<Record<string, string>>,
  ): GrpcStream<Request, Response> {
    return new GrpcStream(this.session, method, headers);
  }

  ask<Request, Response>(
    method: Method<Request, Response>,
    request: Request,
    headers?: Readonly<Record<string, string>>,
  ): Promise<Reply<Response>> {
    const call = this.open(method, headers);
    call.send(request);
    call.stream.end();
    return call.ended;
  }

  close(): void {
    this.session.destroy();
  }
}
