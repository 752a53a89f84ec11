/**
 * An external program's actions on its connection, encoded as lines of text. They are recorded as
 * stdin of its proxy process (`program.ts`), so the run can be replayed without the program.
 */

import * as v from 'valibot';

import { methodByPath } from '#etcd/api/rpc.ts';
import { base64, fromBase64 } from '#base/text/base64.ts';
import type { Bytes } from '#base/bytes.ts';
import { extended } from '#base/serializable.ts';

/** `call` is the call's number within its connection. */
export type ExternalInput =
  /** A gRPC call. Unless it is `open`, a half-close follows the body. */
  | {
      readonly do: 'call';
      readonly call: number;
      readonly method: string;
      readonly body: Bytes;
      readonly open?: true;
      readonly token?: string;
      readonly requireLeader?: true;
      readonly apiVersion?: string;
    }
  | {
      readonly do: 'http';
      readonly call: number;
      readonly method: string;
      readonly target: string;
      readonly headers: readonly (readonly [string, string])[];
      readonly body: Bytes;
    }
  | { readonly do: 'message'; readonly call: number; readonly body: Bytes }
  | { readonly do: 'half-close' | 'cancel'; readonly call: number }
  /** Flow control: the client has consumed this many response bytes. */
  | { readonly do: 'take'; readonly call: number; readonly bytes: number };

/** The input that opens a call. */
export type ExternalRequest = Extract<ExternalInput, { do: 'call' | 'http' }>;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(1));
const body = v.pipe(
  v.string(),
  v.rawTransform(({ dataset, addIssue, NEVER }) => {
    const read = fromBase64(dataset.value);
    if (read.type === 'ok') return read.bytes;
    addIssue({ message: read.message });
    return NEVER;
  }),
);

const schema = v.variant('do', [
  v.object({
    do: v.literal('call'),
    call: count,
    method: v.string(),
    body,
    open: v.exactOptional(v.literal(true)),
    token: v.exactOptional(v.string()),
    requireLeader: v.exactOptional(v.literal(true)),
    apiVersion: v.exactOptional(v.string()),
  }),
  v.object({
    do: v.literal('http'),
    call: count,
    method: v.string(),
    target: v.string(),
    headers: v.array(v.tuple([v.string(), v.string()])),
    body,
  }),
  v.object({ do: v.literal('message'), call: count, body }),
  v.object({ do: v.picklist(['half-close', 'cancel']), call: count }),
  v.object({ do: v.literal('take'), call: count, bytes: count }),
]) satisfies v.GenericSchema<unknown, ExternalInput>;

export type Base64Encoder = (bytes: Bytes) => string;

/** Encodes input as a newline-terminated line for {@link readExternalInput}. */
export const encodeExternalInput = (input: ExternalInput): string =>
  encodeExternalInputWith(base64, input);

export function encodeExternalInputWith(toBase64: Base64Encoder, input: ExternalInput): string {
  if (input.do !== 'call')
    return `${JSON.stringify('body' in input ? extended(input, { body: toBase64(input.body) }) : input)}\n`;
  // Most inputs are calls, and most of a call is its body, which needs no escaping.
  const { call, method, open, token, requireLeader, apiVersion } = input;
  const options =
    (open === true ? ',"open":true' : '') +
    (token === undefined ? '' : `,"token":${JSON.stringify(token)}`) +
    (requireLeader === true ? ',"requireLeader":true' : '') +
    (apiVersion === undefined ? '' : `,"apiVersion":${JSON.stringify(apiVersion)}`);
  const quoted = methodByPath(method) === undefined ? JSON.stringify(method) : `"${method}"`;
  // Joining makes a flat string, which is faster to read.
  return [
    '{"do":"call","method":',
    quoted,
    ',"body":"',
    toBase64(input.body),
    '"',
    options,
    ',"call":',
    call,
    '}\n',
  ].join('');
}

/** Parses a line. Returns undefined if it is invalid. */
export function readExternalInput(line: string): ExternalInput | undefined {
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
  const parsed = v.safeParse(schema, value);
  return parsed.success ? parsed.output : undefined;
}
