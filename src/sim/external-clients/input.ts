/**
 * What a program outside of the simulation does on its connection, as lines of text: a run records them as input of the
 * process that stands for it (`program.ts`), so that the run plays again without the program.
 */

import * as v from 'valibot';

import { base64, fromBase64 } from '#base/text/base64.ts';
import type { Bytes } from '#base/bytes.ts';

/** `call` is the number that the connection gives to a call. */
export type ExternalInput =
  /** A gRPC call. `open`: more messages follow. */
  | {
      readonly do: 'call';
      readonly call: number;
      readonly method: string;
      readonly body: Bytes;
      readonly open?: true;
      readonly token?: string;
      readonly requireLeader?: true;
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
  /** So many bytes of a stream's answers have been taken. */
  | { readonly do: 'take'; readonly call: number; readonly bytes: number };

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

/** The line that {@link readExternalInput} reads, with its end. */
export const externalLine = (input: ExternalInput): string =>
  `${JSON.stringify('body' in input ? { ...input, body: base64(input.body) } : input)}\n`;

/** Reads a line; undefined if it says nothing that can be done. */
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
