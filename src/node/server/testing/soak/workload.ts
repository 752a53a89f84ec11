/** The shape of a soak test's workload, and the requests that workloads share. */

import {
  PutRequest,
  RangeRequest,
  WatchCreateRequest,
  type WatchRequest,
  type WatchResponse,
} from '#etcd/api/gen/rpc.ts';
import { KVService, WatchService } from '#etcd/api/rpc.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import type { GrpcClient, GrpcStream } from '#node/server/testing/grpc-client.ts';

export interface Target {
  readonly endpoints: readonly string[];
  /** The first of the endpoints. */
  readonly endpoint: string;
  /** Opens a connection that is closed when the test ends. */
  readonly dial: (endpoint?: string) => GrpcClient;
  /** Multiplies the amount of traffic. */
  readonly scale: number;
}

/** Traffic, and an outcome that is the same at every scale, on real etcd and on the playground. */
export interface Workload {
  readonly name: string;
  readonly run: (target: Target) => Promise<unknown>;
  readonly expected: unknown;
}

export const MEGABYTE = 1_000_000;

export const times = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index));

/** Reduces many results to the different ones, so that a failure is readable. */
export const distinct = <T>(results: readonly T[]): T[] => [...new Set(results)];

export const rangeOf = (key: string): RangeRequest => ({
  ...RangeRequest.decode(EMPTY_BYTES),
  key: utf8(key),
});

/** Writes a value of the given length and returns the gRPC status. */
export async function put(client: GrpcClient, key: string, bytes = 1): Promise<number> {
  const request = {
    ...PutRequest.decode(EMPTY_BYTES),
    key: utf8(key),
    value: new Uint8Array(bytes).fill(120),
  };
  return (await client.ask(KVService.Put, request)).status;
}

export const createWatch = (key: string): WatchRequest => ({
  requestUnion: {
    type: 'createRequest',
    value: { ...WatchCreateRequest.decode(EMPTY_BYTES), key: utf8(key) },
  },
});

export type WatchStream = GrpcStream<WatchRequest, WatchResponse>;

/** Opens a stream with one watch and waits until the watch is created. */
export async function watch(client: GrpcClient, key: string): Promise<WatchStream> {
  const stream = client.open(WatchService.Watch);
  stream.send(createWatch(key));
  await stream.until(1);
  return stream;
}

/**
 * Waits for a number of events, or for the end of the stream, and returns the lengths of their
 * values.
 */
export async function eventSizes(stream: WatchStream, count: number): Promise<number[]> {
  for (;;) {
    const sizes = stream.messages.flatMap(({ events }) =>
      events.map(({ kv }) => kv?.value.length ?? 0),
    );
    if (sizes.length >= count || stream.stream.closed) return sizes;
    await stream.until(stream.messages.length + 1);
  }
}
