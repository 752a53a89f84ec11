/**
 * Translates between the host's ports and the addresses inside the simulation, so that a run does
 * not depend on `--client-port` and real clients still receive URLs that they can dial.
 */

import { unescape } from 'node:querystring';

import type * as rpc from '#etcd/api/gen/rpc.ts';
import { methodByPath } from '#etcd/api/rpc.ts';
import type { CallEvent } from '#terminal/program.ts';
import { fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
import { endpointOf } from '#base/text/member-urls.ts';
import type { ExternalConnection } from '#sim/external-clients/clients.ts';
import type { ExternalInput } from '#sim/external-clients/input.ts';
import type { MemberAddress } from '#sim/external-clients/member-ports.ts';
import type { Backend, BackendConnection, BackendListener } from '#node/server/connection.ts';

type MapUrls = (urls: readonly string[]) => readonly string[];
type Rewrite = (body: Bytes, map: MapUrls) => Bytes;
type HttpHead = Extract<CallEvent, { type: 'http-head' }>;

const CLUSTER_SERVICE = '/etcdserverpb.Cluster/';
const MEMBERS_PATH = /^\/(?:v3\w*\/cluster\/member\/|v2\/members)/;
const MACHINES_PATH = /^\/v2\/machines(?:\?|$)/;
const CLIENT_URLS = /(?<="clientURLs":)\[(?:"(?:[^"\\]|\\.)*",? ?)*\]/g;
const LOCAL_HTTP = /^http(?=:\/\/(?:127\.0\.0\.1|localhost):)/;
const PORT = /:\d+$/;

const portOf = (endpoint: string): number => Number(PORT.exec(endpoint)?.[0].slice(1));

/**
 * Replaces the client URLs of simulated members with their host URLs. Other URLs are left
 * unchanged.
 */
function hostUrls(urls: readonly string[], addresses: readonly MemberAddress[]): readonly string[] {
  return urls.map((url) => {
    const port = addresses.find((address) => address.url === url)?.port;
    if (port === undefined) return url;
    return `${url.slice(0, url.indexOf(':'))}://${url.includes('//localhost:') ? 'localhost' : '127.0.0.1'}:${port}`;
  });
}

function grpcRewrite(path: string): Rewrite | undefined {
  const codec = path.startsWith(CLUSTER_SERVICE) ? methodByPath(path)?.response : undefined;
  if (codec === undefined) return undefined;
  return (body, map) => {
    // Every response of this service lists the members. The `member` of MemberAdd has no client
    // URLs yet.
    const response = codec.decode(body) as Pick<rpc.MemberListResponse, 'members'>;
    const members = response.members.map((member) => ({
      ...member,
      clientURLs: map(member.clientURLs),
    }));
    return codec.encode({ ...response, members }).finish();
  };
}

const rewriteJson: Rewrite = (body, map) =>
  utf8(
    fromUtf8(body).replaceAll(CLIENT_URLS, (list) =>
      // The pattern matches only arrays of strings.
      JSON.stringify(map(JSON.parse(list) as string[])),
    ),
  );

const rewriteMachines: Rewrite = (body, map) =>
  utf8(map(fromUtf8(body).split(', ')).toSorted().join(', '));

/**
 * Returns how to rewrite the response, or undefined if it has no client URLs. Keys and values are
 * never touched.
 */
function rewriteFor(input: ExternalInput): Rewrite | undefined {
  if (input.do === 'call') return grpcRewrite(input.method);
  if (input.do !== 'http') return undefined;
  const target = unescape(input.target);
  return MEMBERS_PATH.test(target)
    ? rewriteJson
    : MACHINES_PATH.test(target)
      ? rewriteMachines
      : undefined;
}

function withLength(head: HttpHead, length: number): HttpHead {
  return {
    ...head,
    headers: head.headers.map(([name, value]) => [
      name,
      name === 'Content-Length' ? String(length) : value,
    ]),
  };
}

/**
 * A member uses the port of the `Host` header to tell its client, peer and metrics listeners apart.
 */
function withHostHeader(input: ExternalInput, from: number, to: number): ExternalInput {
  if (input.do !== 'http') return input;
  const headers = input.headers.map(
    ([name, value]) =>
      [
        name,
        name.toLowerCase() === 'host' && portOf(value) === from
          ? value.replace(PORT, `:${to}`)
          : value,
      ] as const,
  );
  return { ...input, headers };
}

/** Translates one connection's requests and responses. Mutable. */
class MappedConnection implements BackendConnection, BackendListener {
  readonly #listener: BackendListener;
  readonly #upstream: BackendConnection;
  readonly #hostPort: number;
  readonly #port: number;
  readonly #map: MapUrls;
  /** The calls whose responses have client URLs. Most connections never make one. */
  #calls: Map<number, { readonly rewrite: Rewrite; head?: HttpHead }> | undefined;

  constructor(
    backend: Backend,
    about: ExternalConnection,
    listener: BackendListener,
    hostPort: number,
    map: MapUrls,
  ) {
    this.#listener = listener;
    this.#hostPort = hostPort;
    this.#port = portOf(about.endpoint);
    this.#map = map;
    this.#upstream = backend.connect(about, this);
  }

  send(input: ExternalInput): void {
    const rewrite = rewriteFor(input);
    if (rewrite !== undefined) (this.#calls ??= new Map()).set(input.call, { rewrite });
    else if (input.do === 'cancel') this.#calls?.delete(input.call);
    this.#upstream.send(withHostHeader(input, this.#hostPort, this.#port));
  }

  call(call: number, event: CallEvent): void {
    const listener = this.#listener;
    const open = this.#calls?.get(call);
    if (open === undefined) return listener.call(call, event);
    // The head waits for the body, whose length changes. These responses have a single message or
    // body.
    if (event.type === 'http-head') return void (open.head = event);
    this.#calls?.delete(call);
    const mapped =
      'body' in event && event.body.length > 0
        ? { ...event, body: open.rewrite(event.body, this.#map) }
        : undefined;
    if (open.head !== undefined)
      listener.call(
        call,
        mapped === undefined ? open.head : withLength(open.head, mapped.body.length),
      );
    listener.call(call, mapped ?? event);
  }

  close(): void {
    this.#upstream.close();
  }

  isSilent(): boolean {
    return this.#upstream.isSilent();
  }

  ended(refusal?: string): void {
    this.#listener.ended(refusal);
  }

  reset(): void {
    this.#listener.reset?.();
  }
}

/**
 * Wraps a backend, which then sees only simulated addresses.
 * @param addresses returns the current mapping
 * @param scheme of the host's ports
 */
export function withHostAddresses(
  backend: Backend,
  addresses: () => readonly MemberAddress[],
  scheme = 'http',
): Backend {
  const map: MapUrls = (urls) => [
    ...new Set(hostUrls(urls, addresses()).map((url) => url.replace(LOCAL_HTTP, scheme))),
  ];
  return {
    ...backend,
    connect: (about, listener) => {
      const hostPort = portOf(about.endpoint);
      const url = addresses().find(
        (address) => address.port === hostPort && address.url.startsWith('http://'),
      )?.url;
      const endpoint =
        url === undefined ? about.endpoint : endpointOf(url).replace(/^localhost:/, '127.0.0.1:');
      return new MappedConnection(backend, { ...about, endpoint }, listener, hostPort, map);
    },
  };
}
