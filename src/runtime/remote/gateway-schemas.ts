/**
 * Schemas for the parts of etcd's JSON gateway responses that we read. The gateway omits zero
 * values and encodes 64-bit integers as strings.
 */

import * as v from 'valibot';

import { fromBase64 } from '#base/text/base64.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';

const count = v.optional(
  v.pipe(
    v.union([v.string(), v.number()]),
    v.transform(Number),
    v.check((read) => Number.isFinite(read)),
  ),
  0,
);
const hex = v.optional(
  v.pipe(
    v.string(),
    v.regex(/^-?\d{1,20}$/),
    v.transform((text) => (text === '0' ? '' : BigInt.asUintN(64, BigInt(text)).toString(16))),
  ),
  '0',
);
const text = v.optional(v.string(), '');
const texts = v.optional(v.array(v.string()), []);
const bytes = v.optional(
  v.pipe(
    v.string(),
    v.transform(fromBase64),
    v.check((read) => read.type === 'ok'),
    v.transform((read): Bytes => (read.type === 'ok' ? read.bytes : EMPTY_BYTES)),
  ),
  '',
);
const header = v.object({ cluster_id: hex, member_id: hex, revision: count });

export const statusResponseSchema = v.object({
  header,
  version: text,
  dbSize: count,
  dbSizeInUse: count,
  leader: hex,
  raftIndex: count,
  raftAppliedIndex: count,
  raftTerm: count,
  isLearner: v.optional(v.boolean(), false),
  errors: texts,
});

export const membersResponseSchema = v.object({
  members: v.optional(
    v.array(
      v.object({
        ID: hex,
        name: text,
        peerURLs: texts,
        clientURLs: texts,
        isLearner: v.optional(v.boolean(), false),
      }),
    ),
    [],
  ),
});

export const rangeResponseSchema = v.object({
  header,
  count,
  kvs: v.optional(
    v.array(
      v.object({
        key: bytes,
        value: bytes,
        create_revision: count,
        mod_revision: count,
        version: count,
        lease: hex,
      }),
    ),
    [],
  ),
});

export const authenticateResponseSchema = v.object({ token: v.string() });

/** Returns undefined if the text does not match the schema. */
export function parseGatewayResponse<T extends v.GenericSchema>(
  schema: T,
  given: string,
): v.InferOutput<T> | undefined {
  try {
    const read = v.safeParse(schema, JSON.parse(given));
    return read.success ? read.output : undefined;
  } catch {
    return undefined;
  }
}
