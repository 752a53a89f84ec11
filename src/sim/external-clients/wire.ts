/**
 * Text protocol between the server with real ports and the tab that runs the simulator. Each
 * message is an ordered list.
 */

import * as v from 'valibot';

import { GATEWAY_RELEASES } from '#etcd/api/json/gateway.ts';
import type { CallEvent } from '#terminal/program.ts';
import { base64, fromBase64 } from '#base/text/base64.ts';
import type { Bytes } from '#base/bytes.ts';
import type { ExternalConnection } from '#sim/external-clients/clients.ts';
import type { MemberAddress, MemberPlace } from '#sim/external-clients/member-ports.ts';

/**
 * A message from the server. `connection` is the server's connection number, and `line` uses the
 * format in `input.ts`.
 */
export type ToTab =
  | ({ readonly do: 'connect'; readonly connection: number } & ExternalConnection)
  | { readonly do: 'say'; readonly connection: number; readonly line: string }
  | { readonly do: 'close'; readonly connection: number };

/** A message from the tab. */
export type FromTab =
  | {
      readonly tell: 'call';
      readonly connection: number;
      readonly call: number;
      readonly event: CallEvent;
    }
  | { readonly tell: 'ended'; readonly connection: number; readonly refusal?: string | undefined }
  /**
   * Sent whenever a field changes. `silent` lists the connections that currently get no responses.
   */
  | {
      readonly tell: 'members';
      readonly places: readonly MemberPlace[];
      readonly addresses: readonly MemberAddress[];
      /** See `terminatedProcessesOf`. */
      readonly terminated: readonly number[];
      readonly silent: readonly number[];
    };

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const port = v.pipe(count, v.minValue(1), v.maxValue(65_535));
const name = v.pipe(v.string(), v.maxLength(1000));

const toTab = v.array(
  v.variant('do', [
    v.object({
      do: v.literal('connect'),
      connection: count,
      endpoint: name,
      agent: v.string(),
      address: name,
    }),
    v.object({ do: v.literal('say'), connection: count, line: v.string() }),
    v.object({ do: v.literal('close'), connection: count }),
  ]),
) satisfies v.GenericSchema<unknown, readonly ToTab[]>;

const body = v.pipe(
  v.string(),
  v.transform((text): Bytes => {
    const read = fromBase64(text);
    return read.type === 'ok' ? read.bytes : new Uint8Array(0);
  }),
);
const event = v.variant('type', [
  v.object({ type: v.literal('message'), body }),
  v.object({ type: v.literal('end'), code: count, message: v.string() }),
  v.object({ type: v.picklist(['refused', 'broken']) }),
  v.object({
    type: v.literal('http-head'),
    status: count,
    headers: v.array(v.tuple([v.string(), v.string()])),
  }),
  v.object({ type: v.literal('http-body'), body, last: v.boolean() }),
]) satisfies v.GenericSchema<unknown, CallEvent>;

const portProcess = v.object({ id: count, gateway: v.picklist(GATEWAY_RELEASES) });
const portLimits = v.object({
  maxRequestBytes: count,
  maxConcurrentStreams: count,
  keepaliveMinMicros: count,
  keepaliveIntervalMicros: count,
  keepaliveTimeoutMicros: count,
});

const fromTab = v.array(
  v.variant('tell', [
    v.object({ tell: v.literal('call'), connection: count, call: count, event }),
    v.object({ tell: v.literal('ended'), connection: count, refusal: v.optional(v.string()) }),
    v.object({
      tell: v.literal('members'),
      places: v.array(
        v.object({
          port,
          isFrozen: v.boolean(),
          process: portProcess,
          limits: portLimits,
        }),
      ),
      terminated: v.array(count),
      addresses: v.array(v.object({ url: v.string(), port })),
      silent: v.array(count),
    }),
  ]),
) satisfies v.GenericSchema<unknown, readonly FromTab[]>;

export const textToTab = (messages: readonly ToTab[]): string => JSON.stringify(messages);

export const textFromTab = (messages: readonly FromTab[]): string =>
  JSON.stringify(messages, (key, value: unknown) =>
    key === 'body' && value instanceof Uint8Array ? base64(value) : value,
  );

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** @returns undefined if the message is invalid */
export function readToTab(text: string): readonly ToTab[] | undefined {
  const read = v.safeParse(toTab, parsed(text));
  return read.success ? read.output : undefined;
}

/** @returns undefined if the message is invalid */
export function readFromTab(text: string): readonly FromTab[] | undefined {
  const read = v.safeParse(fromTab, parsed(text));
  return read.success ? read.output : undefined;
}
