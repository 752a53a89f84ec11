/**
 * A member's client port on this machine. As in etcd, gRPC and HTTP share the port, and the
 * protocol is detected from a connection's first bytes.
 */

import {
  createServer as createHttpServer,
  type Server as HttpServer,
  type ServerResponse,
} from 'node:http';
import { createServer, type Server, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';

import type { GatewayRelease } from '#etcd/api/json/gateway.ts';
import { DEFAULT_PORT_LIMITS } from '#sim/external-clients/port-limits.ts';
import { Connection, type Backend } from '#node/server/connection.ts';
import { GatedStream } from '#node/server/ports/gated-stream.ts';
import { GrpcCall } from '#node/server/grpc/calls.ts';
import { grpcHeaderReader } from '#node/server/grpc/headers.ts';
import { Http2Session } from '#node/server/http2/session.ts';
import type { Headers } from '#node/server/http2/request-headers.ts';
import type { Http2Stream, StreamListener } from '#node/server/http2/stream.ts';
import { HttpCall } from '#node/server/ports/http-calls.ts';
import { http1Exchange, http2Exchange } from '#node/server/ports/http-exchanges.ts';
import { withSharedReads } from '#node/server/ports/shared-reads.ts';
import { TlsAcceptor } from '#node/server/tls/acceptor.ts';
import type { ServerTls } from '#node/server/tls/load.ts';

/** Ports are only reachable from this machine. */
const HOST = '127.0.0.1';
/**
 * Maximum connections per port. Calls on additional connections are rejected with an explanation.
 */
const CONNECTIONS_MAX = 10_000;
/** The kernel lowers this to its own maximum, which is what Go uses. Node's default is 511. */
const BACKLOG = 65_535;
/** Start of the HTTP/2 preface, `PRI * HTTP/2.0`. No HTTP/1 method starts this way. */
const HTTP2_PREFIX = 'PRI';
/** Matches the limit of Go's HTTP server. */
const HEADERS_BYTES_MAX = 1024 * 1024;

/**
 * etcd answers these even if the client has closed its sending side, as `nc` does. It cancels other
 * requests.
 */
const PROBE_PATH = /^\/(version|health|metrics)(\?|$)/;

/** How long Go's HTTP/2 server keeps a connection open after GOAWAY. */
const LINGER_MILLIS = 1000;

/** An open connection whose protocol is known. */
interface Served {
  readonly connection: Connection;
  readonly stream: GatedStream | Http2Session;
  readonly httpCalls: Set<HttpCall>;
  /** The response to its latest HTTP/1 request. */
  response?: ServerResponse;
}

/** Mutable; open until {@link MemberPort.close}. */
export class MemberPort {
  readonly port: number;
  readonly #server: Server;
  readonly #http: HttpServer;
  readonly #tls: TlsAcceptor | undefined;
  readonly #sockets = new Set<Socket>();
  /** Connections with output that is held back. */
  readonly #holding = new Set<GatedStream | Http2Session>();
  readonly #connectionsMax: number;
  readonly #byStream = new WeakMap<Duplex, Served>();
  readonly #served = new Map<Socket, Served>();
  #isFrozen = false;
  #limits = DEFAULT_PORT_LIMITS;
  #closed: Promise<void> | undefined;

  private constructor(
    port: number,
    server: Server,
    backend: Backend,
    connectionsMax: number,
    tls: ServerTls | undefined,
  ) {
    this.#connectionsMax = connectionsMax;
    this.port = port;
    this.#server = server;
    this.#tls =
      tls && new TlsAcceptor(tls, backend, (socket, named) => this.#detect(socket, named));
    const options = {
      keepAliveTimeout: 0,
      requestTimeout: 0,
      headersTimeout: 0,
      maxHeaderSize: HEADERS_BYTES_MAX,
    };
    this.#http = createHttpServer(options, (request, response) => {
      const served = this.#byStream.get(request.socket);
      if (served === undefined) return void response.destroy();
      served.response = response;
      const exchange = http1Exchange(request, response);
      const call = new HttpCall(exchange, served.connection, served.httpCalls);
      request.on('data', (data: Buffer) => call.data(data)).on('end', () => call.end());
      response.on('close', () => call.abort());
    });
    this.#http.maxHeadersCount = 0; // unlimited; by default Node drops headers silently
    Object.assign(this.#http, { httpAllowHalfOpen: true }); // missing from Node's types
    server.on('connection', (socket) => this.#accept(socket, backend));
  }

  /**
   * Opens a port.
   * @throws Error if it is in use
   */
  static listen(
    port: number,
    backend: Backend,
    connectionsMax = CONNECTIONS_MAX,
    tls?: ServerTls,
  ): Promise<MemberPort> {
    const server = createServer({ noDelay: true, allowHalfOpen: true });
    // Leave room for connections that are being rejected. Any beyond that are closed immediately.
    server.maxConnections = 2 * connectionsMax;
    return new Promise((resolve, reject) => {
      server.once('error', reject);
      server.listen(port, HOST, BACKLOG, () => {
        server.off('error', reject);
        resolve(new MemberPort(port, server, backend, connectionsMax, tls));
      });
    });
  }

  /** Withholds responses if the member is frozen, or if the client is frozen or partitioned. */
  update(isFrozen: boolean, limits = this.#limits): void {
    // Connections outlive a reset, which can change the member's flags.
    if (limits.maxRequestBytes !== this.#limits.maxRequestBytes)
      for (const { connection } of this.#served.values())
        connection.requestBytesMax = limits.maxRequestBytes;
    this.#limits = limits;
    this.#isFrozen = isFrozen;
    this.#tls?.update(isFrozen);
    this.flush();
  }

  /** Sends the held output of connections that are no longer silent. */
  flush(): void {
    if (this.#isFrozen || this.#holding.size === 0) return;
    const holding = Array.from(this.#holding);
    this.#holding.clear();
    for (const stream of holding) stream.flush();
  }

  /** Stops listening and closes all open connections. */
  close(): Promise<void> {
    for (const socket of [...this.#sockets, ...this.#served.keys()]) socket.destroy();
    return this.#stopListening();
  }

  /**
   * Stops listening and ends the connections as etcd does after SIGTERM. It does not wait for open
   * calls, because closing the listener stops its gRPC server (server/embed/serve.go).
   */
  async shutDown(gateway: GatewayRelease): Promise<void> {
    const closed = this.#stopListening();
    const isSecure = this.#tls !== undefined;
    // A served socket may wrap or replace an accepted one.
    const served = new Set(Array.from(this.#served.keys(), ({ remotePort }) => remotePort));
    for (const socket of this.#sockets) if (!served.has(socket.remotePort)) socket.destroy();
    for (const [socket, { connection, stream, httpCalls, response }] of this.#served) {
      const isSilent = this.#isFrozen || connection.isSilent;
      connection.close();
      if (!isSilent) for (const call of httpCalls) call.shutDown(gateway, isSecure);
      if (isSilent) socket.destroy();
      else if (stream instanceof GatedStream) {
        // A response is written in several turns.
        if (response?.writableEnded === true && !response.writableFinished)
          response.once('finish', () => socket.destroySoon());
        else socket.destroySoon();
      }
      // With TLS, gRPC runs inside Go's HTTP server, which shuts down in an orderly way.
      else if (isSecure) stream.goAway();
      else stream.close();
    }
    const timer = setTimeout(() => void this.close(), LINGER_MILLIS);
    await closed;
    clearTimeout(timer);
  }

  #stopListening(): Promise<void> {
    return (this.#closed ??= new Promise((resolve) => this.#server.close(() => resolve())));
  }

  #accept(socket: Socket, backend: Backend): void {
    this.#sockets.add(socket);
    socket.on('close', () => this.#sockets.delete(socket));
    socket.on('error', () => socket.destroy());
    if (this.#tls === undefined) this.#detect(socket, backend);
    else this.#tls.accept(socket);
  }

  #detect(socket: Socket, backend: Backend): void {
    let prefix: Buffer = Buffer.alloc(0);
    const detectProtocol = (data: Buffer): void => {
      prefix = Buffer.concat([prefix, data]);
      if (prefix.length < HTTP2_PREFIX.length && HTTP2_PREFIX.startsWith(prefix.toString('latin1')))
        return;
      socket.off('data', detectProtocol);
      // etcd closes connections of other protocols, such as TLS, without a response.
      if (/^[A-Za-z]/.test(prefix.toString('latin1', 0, 1))) this.#serve(socket, prefix, backend);
      else socket.destroy();
    };
    socket.on('data', detectProtocol);
    socket.on('end', () => {
      if (prefix.length < HTTP2_PREFIX.length) socket.destroy();
    });
  }

  #serve(accepted: Socket, prefix: Buffer, backend: Backend): void {
    const isHttp2 = prefix.toString('latin1', 0, HTTP2_PREFIX.length) === HTTP2_PREFIX;
    const about = {
      endpoint: `${HOST}:${this.port}`,
      address: `${accepted.remoteAddress ?? HOST}:${accepted.remotePort ?? 0}`,
    };
    const socket =
      isHttp2 && this.#tls === undefined
        ? withSharedReads(accepted, (data) => session?.read(data))
        : accepted;
    const connection = new Connection(backend, about, () => socket.destroy());
    connection.requestBytesMax = this.#limits.maxRequestBytes;
    if (this.#served.size >= this.#connectionsMax)
      connection.refuse(`a member has at most ${this.#connectionsMax} connections`);
    const gate = {
      isSilent: () => this.#isFrozen || connection.isSilent,
      onHold: () => this.#holding.add(stream),
    };
    const httpCalls = new Set<HttpCall>();
    const readGrpcHeaders = grpcHeaderReader();
    // Without TLS, etcd hands every HTTP/2 connection to its gRPC server.
    const accept = (call: Http2Stream, headers: Headers): StreamListener =>
      this.#tls === undefined || headers.get('content-type')?.includes('application/grpc') === true
        ? new GrpcCall(call, readGrpcHeaders(headers), connection)
        : new HttpCall(http2Exchange(call, headers), connection, httpCalls);
    const session: Http2Session | undefined = isHttp2
      ? new Http2Session(socket, gate, accept, this.#limits)
      : undefined;
    const stream: GatedStream | Http2Session = session ?? new GatedStream(socket, prefix, gate);
    const served: Served = { connection, stream, httpCalls };
    this.#served.set(socket, served);
    // This runs before the session aborts its streams, so that they send no input after the close.
    socket.prependListener('close', () => {
      this.#served.delete(socket);
      this.#holding.delete(stream);
      connection.close();
    });
    if (stream instanceof Http2Session) return stream.read(prefix);
    stream.on('error', () => undefined); // A `close` event follows.
    this.#byStream.set(stream, served);
    this.#http.emit('connection', stream);
    stream.on('end', () => {
      const { response } = served;
      if (response?.writableFinished === false && PROBE_PATH.test(response.req.url ?? ''))
        response.once('close', () => stream.end());
      else stream.end();
    });
  }
}
