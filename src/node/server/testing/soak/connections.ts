/** Workloads with many connections, and with unusual HTTP/1 requests. */

import { once } from 'node:events';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

import { KVService, MaintenanceService } from '#etcd/api/rpc.ts';
import {
  distinct,
  eventSizes,
  put,
  rangeOf,
  times,
  watch,
  type Workload,
} from '#node/server/testing/soak/workload.ts';

const dialTcp = (endpoint: string) => connect(Number(new URL(endpoint).port), '127.0.0.1');
const versionRequest = (headers = ''): string =>
  `GET /version HTTP/1.1\r\nHost: a\r\n${headers}Connection: close\r\n\r\n`;
const statusLine = (response: string): string | undefined => response.split('\r\n', 1)[0];
const OK = 'HTTP/1.1 200 OK';

async function exchange(endpoint: string, request: string): Promise<string> {
  const socket = dialTcp(endpoint);
  socket.write(request);
  return text(socket);
}

/** Returns the sum of the members' counts of open watch streams. */
async function openWatchStreams(endpoints: readonly string[]): Promise<number> {
  const pages = await Promise.all(
    endpoints.map(async (endpoint) => (await fetch(`${endpoint}/metrics`)).text()),
  );
  return pages.reduce(
    (sum, page) => sum + Number(/^etcd_debugging_mvcc_watch_stream_total (\S+)/m.exec(page)?.[1]),
    0,
  );
}

export const CONNECTION_WORKLOADS: readonly Workload[] = [
  {
    name: 'over a thousand open connections, spread over the members',
    async run({ endpoints, dial, scale }) {
      const clients = times(1200 * scale, (index) => dial(endpoints[index % endpoints.length]));
      const statuses = await Promise.all(
        clients.map(async (client) => (await client.ask(MaintenanceService.Status, {})).status),
      );
      const streams = await Promise.all(clients.map((client) => watch(client, 'everyone')));
      await put(dial(), 'everyone');
      const events = await Promise.all(
        streams.map(async (stream) => (await eventSizes(stream, 1)).length),
      );
      return { statuses: distinct(statuses), events: distinct(events) };
    },
    expected: { statuses: [0], events: [1] },
  },
  {
    name: 'over a thousand short connections, each with its own user agent',
    async run({ endpoint, scale }) {
      const responses: string[] = [];
      for (let round = 0; round < 12 * scale; round++)
        responses.push(
          ...(await Promise.all(
            times(100, (index) =>
              exchange(endpoint, versionRequest(`User-Agent: job-${round}-${index}\r\n`)),
            ),
          )),
        );
      return distinct(responses.map(statusLine));
    },
    expected: [OK],
  },
  {
    name: 'watches that end with their stream or their connection',
    async run({ endpoints, endpoint, dial, scale }) {
      const created: unknown[] = [];
      for (let round = 0; round < 4 * scale; round++) {
        const clients = times(25, () => dial());
        for (const { messages } of await Promise.all(
          clients.map((client) => watch(client, 'reconnect')),
        ))
          created.push(messages[0]?.created);
        for (const client of clients) client.close();
      }
      const body = JSON.stringify({ create_request: { key: 'YQ==' } });
      const gateway = dialTcp(endpoint);
      gateway.write(
        `POST /v3/watch HTTP/1.1\r\nHost: a\r\nContent-Length: ${body.length}\r\n\r\n${body}`,
      );
      await once(gateway, 'data');
      gateway.end();
      const client = dial();
      for (const { stream } of await Promise.all(
        times(100 * scale, () => watch(client, 'reconnect')),
      ))
        stream.destroy(new Error('cancelled'));
      // A leaked watch makes the test time out here.
      while ((await openWatchStreams(endpoints)) !== 0) await sleep(50);
      return {
        created: distinct(created),
        afterwards: (await client.ask(KVService.Range, rangeOf('a'))).status,
      };
    },
    expected: { created: [true], afterwards: 0 },
  },
  {
    name: 'HTTP requests with many or long headers',
    async run({ endpoint }) {
      const many = times(3000, (index) => `Header-${index}: a\r\n`).join('');
      const requests = [versionRequest(many), versionRequest(`Long: ${'a'.repeat(500_000)}\r\n`)];
      return Promise.all(
        requests.map(async (request) => statusLine(await exchange(endpoint, request))),
      );
    },
    expected: [OK, OK],
  },
  {
    name: 'pipelined HTTP requests',
    async run({ endpoint, scale }) {
      const requests =
        'GET /version HTTP/1.1\r\nHost: a\r\n\r\n'.repeat(300 * scale) + versionRequest();
      return 300 * scale + 1 - ((await exchange(endpoint, requests)).split(OK).length - 1);
    },
    expected: 0,
  },
  {
    name: 'an HTTP client that closes its sending side after the request, as nc does',
    async run({ endpoint }) {
      const responses: string[] = [];
      for (let round = 0; round < 10; round++)
        responses.push(
          await text(dialTcp(endpoint).end('GET /version HTTP/1.1\r\nHost: a\r\n\r\n')),
        );
      return distinct(responses.map(statusLine));
    },
    expected: [OK],
  },
];

/**
 * Outlasts Node's default timeouts for headers (60 s, checked every 30 s) and for idle connections
 * (5 s).
 */
export const IDLE_WORKLOAD: Workload = {
  name: 'connections that are silent for 100 seconds',
  async run({ endpoint, dial }) {
    const client = dial();
    const stream = await watch(client, 'patient');
    const [unused, midRequest, keptAlive] = [
      dialTcp(endpoint),
      dialTcp(endpoint),
      dialTcp(endpoint),
    ];
    const responses = Promise.all([unused, midRequest, keptAlive].map((socket) => text(socket)));
    midRequest.write(versionRequest().slice(0, 30));
    keptAlive.write('GET /version HTTP/1.1\r\nHost: a\r\n\r\n');
    await sleep(100_000);
    unused.write(versionRequest());
    midRequest.write(versionRequest().slice(30));
    keptAlive.write(versionRequest());
    await put(client, 'patient');
    return {
      responses: (await responses).map((response) => response.split(OK).length - 1),
      events: await eventSizes(stream, 1),
    };
  },
  expected: { responses: [1, 1, 2], events: [1] },
};
