/** Workloads that strain a single gRPC connection. */

import { once } from 'node:events';
import { constants } from 'node:http2';

import { KVService, LeaseService, WatchService } from '#etcd/api/rpc.ts';
import type { GrpcClient } from '#node/server/testing/grpc-client.ts';
import {
  createWatch,
  distinct,
  eventSizes,
  MEGABYTE,
  put,
  rangeOf,
  times,
  watch,
  type Workload,
} from '#node/server/testing/soak/workload.ts';

const ping = (client: GrpcClient): Promise<unknown> =>
  new Promise((resolve) => client.session.ping(resolve));

/** Starts to read a key, and stops reading once the response has begun. */
async function stalledRange(client: GrpcClient, key: string) {
  const call = client.open(KVService.Range);
  call.stream.pause();
  call.send(rangeOf(key));
  call.stream.end();
  await Promise.race([once(call.stream, 'response'), call.ended]);
  return call;
}

/** Pings until the server objects, and returns its reason. */
async function pingUntilGoaway(client: GrpcClient): Promise<string> {
  let reason = 'none';
  client.session.on('goaway', (code, _stream, data) => (reason = `${code} ${String(data)}`));
  for (let sent = 0; sent < 100 && !client.session.destroyed; sent++) await ping(client);
  return reason;
}

export const STREAM_WORKLOADS: readonly Workload[] = [
  {
    name: 'large requests, responses and events at the same time',
    async run({ dial, scale }) {
      const client = dial();
      const stream = await watch(client, 'large');
      const statuses: number[] = [];
      const sizes: unknown[] = [];
      for (let round = 0; round < scale; round++) {
        statuses.push(await put(client, 'large', MEGABYTE));
        const reads = times(4, () => client.ask(KVService.Range, rangeOf('large')));
        statuses.push(...(await Promise.all(times(2, () => put(client, 'large', MEGABYTE)))));
        sizes.push(
          ...(await Promise.all(reads)).map(({ messages }) => messages[0]?.kvs[0]?.value.length),
        );
      }
      const events = await eventSizes(stream, 3 * scale);
      return {
        statuses: distinct(statuses),
        sizes: distinct([...sizes, ...events]),
        missing: 3 * scale - events.length,
      };
    },
    expected: { statuses: [0], sizes: [MEGABYTE], missing: 0 },
  },
  {
    name: 'requests that are too large',
    async run({ dial }) {
      const client = dial();
      return [
        await put(client, 'huge', 2 * MEGABYTE),
        await put(client, 'huge', 3 * MEGABYTE),
        await put(client, 'huge'),
      ];
    },
    expected: [3, 8, 0],
  },
  {
    name: 'new calls while 80 MB of responses are unread',
    async run({ dial }) {
      const client = dial();
      await put(client, 'unread', MEGABYTE);
      const calls = await Promise.all(times(80, () => stalledRange(client, 'unread')));
      const meanwhile = await put(client, 'meanwhile');
      for (const { stream } of calls) stream.resume();
      const replies = await Promise.all(calls.map(({ ended }) => ended));
      return {
        meanwhile,
        sizes: distinct(replies.map(({ messages }) => messages[0]?.kvs[0]?.value.length)),
      };
    },
    expected: { meanwhile: 0, sizes: [MEGABYTE] },
  },
  {
    name: 'a watcher that stops reading and then catches up',
    async run({ dial, scale }) {
      const [reader, writer] = [dial(), dial()];
      const stream = await watch(reader, 'slow');
      stream.stream.pause();
      for (let round = 0; round < 6 * scale; round++)
        await Promise.all(times(50, () => put(writer, 'slow', 2000)));
      stream.stream.resume();
      return 300 * scale - (await eventSizes(stream, 300 * scale)).length;
    },
    expected: 0,
  },
  {
    name: 'thousands of watches on one stream',
    async run({ dial, scale }) {
      const client = dial();
      const count = 2000 * scale;
      const stream = client.open(WatchService.Watch);
      for (let sent = 0; sent < count; sent++) stream.send(createWatch('shared'));
      await stream.until(count);
      await put(client, 'shared');
      await stream.until(2 * count);
      return (
        count -
        distinct(
          stream.messages.filter(({ events }) => events.length === 1).map(({ watchId }) => watchId),
        ).length
      );
    },
    expected: 0,
  },
  {
    name: 'thousands of watch streams that are cancelled at once',
    async run({ dial, scale }) {
      const client = dial();
      const streams = await Promise.all(times(1500 * scale, () => watch(client, 'streams')));
      await put(client, 'streams');
      const events = await Promise.all(
        streams.map(async (stream) => (await eventSizes(stream, 1)).length),
      );
      for (const { stream } of streams) stream.close(constants.NGHTTP2_CANCEL);
      await Promise.all(streams.map(({ ended }) => ended));
      return { events: distinct(events), afterwards: await put(client, 'streams') };
    },
    expected: { events: [1], afterwards: 0 },
  },
  {
    name: 'calls that are cancelled before any response',
    async run({ dial, scale }) {
      const client = dial();
      const bystander = await watch(client, 'bystander');
      for (let round = 0; round < 15 * scale; round++) {
        const calls = times(100, () => client.open(LeaseService.LeaseKeepAlive));
        await new Promise(setImmediate);
        for (const { stream } of calls) stream.close(constants.NGHTTP2_CANCEL);
        await Promise.all(calls.map(({ ended }) => ended));
      }
      return [await put(client, 'bystander'), await eventSizes(bystander, 1)];
    },
    expected: [0, [1]],
  },
  {
    name: 'calls that are cancelled in the middle of a large response',
    async run({ dial, scale }) {
      const client = dial();
      await put(client, 'abandoned', MEGABYTE / 4);
      for (let round = 0; round < 2 * scale; round++)
        for (const { stream } of await Promise.all(
          times(20, () => stalledRange(client, 'abandoned')),
        ))
          stream.close(constants.NGHTTP2_CANCEL);
      return (await client.ask(KVService.Range, rangeOf('abandoned'))).messages[0]?.kvs[0]?.value
        .length;
    },
    expected: MEGABYTE / 4,
  },
  {
    name: 'calls that the server rejects',
    async run({ dial, scale }) {
      const client = dial();
      const unknown = { ...KVService.Range, path: '/etcdserverpb.KV/Unknown' };
      const statuses: number[] = [];
      for (let round = 0; round < 12 * scale; round++)
        for (const { status } of await Promise.all(
          times(100, () => client.ask(unknown, rangeOf('a'))),
        ))
          statuses.push(status);
      return { statuses: distinct(statuses), afterwards: await put(client, 'rejected') };
    },
    expected: { statuses: [12], afterwards: 0 },
  },
  {
    name: 'metadata with many or long entries',
    async run({ dial }) {
      const client = dial();
      const statusWith = async (count: number, bytes: number): Promise<number> => {
        const metadata = Object.fromEntries(
          times(count, (index) => [`entry-${index}`, 'a'.repeat(bytes)]),
        );
        return (await client.ask(KVService.Range, rangeOf('a'), metadata)).status;
      };
      return [await statusWith(1000, 1), await statusWith(5, 20_000)];
    },
    expected: [0, 0],
  },
  {
    name: 'pings on an idle connection',
    async run({ dial }) {
      const client = dial();
      await put(client, 'idle');
      return pingUntilGoaway(client);
    },
    expected: '11 too_many_pings',
  },
  {
    name: 'pings from a client that has stopped reading a response',
    async run({ dial }) {
      const client = dial();
      await put(client, 'stalled', MEGABYTE);
      await stalledRange(client, 'stalled');
      return pingUntilGoaway(client);
    },
    expected: '11 too_many_pings',
  },
  {
    name: 'a ping after every response',
    async run({ dial, scale }) {
      const client = dial();
      const statuses: number[] = [];
      for (let round = 0; round < 30 * scale; round++) {
        statuses.push((await client.ask(KVService.Range, rangeOf('a'))).status);
        await ping(client);
      }
      return distinct(statuses);
    },
    expected: [0],
  },
];
