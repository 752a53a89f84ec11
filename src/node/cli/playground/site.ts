/** `etcd-playground`: serves the page, prints its URL and opens it in the browser. */

import { readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';

import open from 'open';

import { errorMessage } from '#base/error-message.ts';
import { DEFAULT_HOST_PORT, HOST_PORTS_MAX } from '#base/text/host-ports.ts';
import type { SiteArguments } from '#node/cli/playground/arguments.ts';
import type { AttachQuery } from '#protocol/remote.ts';
import { readEndpoints } from '#runtime/remote/endpoints.ts';
import { readAccess } from '#node/server/attach/access.ts';
import { RemoteClusterHandler } from '#node/server/attach/remote-cluster-handler.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';
import { createRemoteReader } from '#node/server/attach/gateway.ts';
import { freeClientPort } from '#node/server/ports/free-ports.ts';
import { serveSite, type OpenPageFiles, type ServedSite } from '#node/server/page/site.ts';
import { PageConnection } from '#node/server/page/page-connection.ts';

/**
 * Source of the page's files and its default address. The address must never change, because
 * browsers store saved runs per origin.
 */
export interface PageSource {
  readonly openFiles: OpenPageFiles;
  /** Host name used for 127.0.0.1 in the URL. */
  readonly loopback: string;
  readonly port: number;
}

const EXIT_DELAY_MILLIS = 500;
const LOCAL = /^http:\/\/(?:127\.0\.0\.1|localhost|\[::1\]):/;
const WILDCARD_HOSTS = new Set(['0.0.0.0', '::']);

/** Returns the URLs of the page, starting with the one for the local machine. */
function addressesOf(host: string, port: number, loopback: string): readonly string[] {
  const names = WILDCARD_HOSTS.has(host)
    ? [
        '127.0.0.1',
        ...Object.values(networkInterfaces()).flatMap((each = []) =>
          each
            .filter(({ family, internal }) => family === 'IPv4' && !internal)
            .map(({ address }) => address),
        ),
      ]
    : [host.includes(':') ? `[${host}]` : host];
  return names.map((name) => `http://${name === '127.0.0.1' ? loopback : name}:${port}/`);
}

function printPorts(ports: readonly number[]): void {
  if (ports.length === 0) console.log('No cluster is serving clients.');
  else
    console.log(
      `The playground cluster is serving clients: etcdctl --endpoints=${ports.map((port) => `127.0.0.1:${port}`).join(',')} put hello world`,
    );
}

function printPortFailure(port: number, error: Error): void {
  console.log(`Cannot open client port ${port} (${error.message}).`);
  console.log('Use --client-port 12379 to choose different ports.');
}

function printRefusedPorts(ports: readonly number[]): void {
  console.log(
    `The page asked for ports that do not match --client-port: ${ports.join(', ')}. Open the address printed above.`,
  );
}

const stopped = (): Promise<void> =>
  new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
      process.once(signal, () => resolve());
  });

/**
 * Converts the CLI's connection flags to the query that the page would send.
 * @throws Error if a file cannot be read
 */
function queryOf(
  endpoints: readonly string[],
  { cacert, cert, key, user = '', password = '' }: SiteArguments['access'] = {},
): AttachQuery {
  const read = (file: string | undefined): string => {
    if (file === undefined) return '';
    const text = readFileSync(file, 'utf8');
    if (text === '') throw new Error(`${file} is empty`);
    return text;
  };
  return {
    endpoints: endpoints.join(','),
    user,
    password,
    ca: read(cacert),
    cert: read(cert),
    key: read(key),
  };
}

/**
 * Creates a reader for a remote cluster.
 * @throws Error if a certificate or key is invalid
 */
function readerFor(query: AttachQuery, mayWrite: boolean): RemoteClusterReader {
  const user = query.user === '' ? undefined : { name: query.user, password: query.password };
  return createRemoteReader(
    readEndpoints(query.endpoints, query),
    readAccess(query),
    user,
    mayWrite,
  );
}

/** Returns the startup message that describes how to use the page. */
function introduction(
  { attach, write }: SiteArguments,
  hasClientPorts: boolean,
): readonly string[] {
  if (attach !== undefined)
    return [
      `Attached to the real cluster at ${attach.join(', ')}. ${write ? 'Commands that change it require your confirmation' : 'Access is read-only'}.`,
    ];
  return [
    'Kill the leader, partition the network or slow down a disk, then rewind to see how Raft recovered.',
    hasClientPorts
      ? 'While the page is open, etcdctl and your own programs can use its cluster.'
      : 'Client ports require a page served at 127.0.0.1. Use --host 0.0.0.0 to include that address.',
  ];
}

export async function runSite(
  given: SiteArguments,
  { openFiles, loopback, port }: PageSource,
  version: string,
): Promise<number> {
  const wanted = given.port ?? port;
  // A simulated copy of a remote cluster avoids the default ports, because the remote cluster and
  // its clients may be using them.
  const wantedClientPort = given.clientPort ?? (given.attach === undefined ? undefined : 0);
  const clientPort =
    wantedClientPort === 0 ? await freeClientPort(HOST_PORTS_MAX) : wantedClientPort;
  const events = { opened: printPorts, failed: printPortFailure, refused: printRefusedPorts };
  const connection = new PageConnection(events, clientPort ?? DEFAULT_HOST_PORT);
  const readerOf = (query: AttachQuery): RemoteClusterReader => readerFor(query, given.write);
  const attached = new RemoteClusterHandler({ secret: connection.secret, readerOf });
  let secret: string | undefined;
  try {
    secret =
      given.attach === undefined
        ? undefined
        : attached.add(readerOf(queryOf(given.attach, given.access)));
  } catch (error) {
    console.error(`etcd-playground: ${errorMessage(error)}`);
    return 1;
  }
  let site: ServedSite;
  try {
    site = await serveSite(
      openFiles,
      given.host,
      wanted,
      (...asked) => connection.upgrade(...asked),
      attached.answer,
    );
  } catch (error) {
    console.error(
      `etcd-playground: cannot serve at ${given.host}:${wanted}: ${errorMessage(error)}`,
    );
    return 1;
  }
  if (wanted !== 0 && site.port !== wanted)
    console.log(`Port ${wanted} is in use. Using port ${site.port} instead.`);
  const [plain = '', ...others] = addressesOf(given.host, site.port, loopback);
  const query = Object.entries({
    attached: secret,
    clients: connection.secret,
    'client-port': clientPort,
  })
    .flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}`))
    .join('&');
  // Client ports are only available to a page on the local machine.
  const address = LOCAL.test(plain) ? `${plain}?${query}` : plain;
  const done = stopped();
  console.log(
    [
      `etcd playground ${version}`,
      ...introduction(given, LOCAL.test(plain)),
      ...others.map((other) => `From other machines: ${other}`),
      'Press Ctrl-C to stop. Open:',
      '',
      address,
    ].join('\n'),
  );
  if (given.open)
    await open(address).catch(() =>
      console.log('Could not open a browser. Open the address manually.'),
    );
  await done;
  await connection.close();
  await site.close();
  // grpc-js cannot abort a TCP connect, so an unreachable member would keep the process alive for
  // minutes.
  setTimeout(() => process.exit(), EXIT_DELAY_MILLIS).unref();
  return 0;
}
