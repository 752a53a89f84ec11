import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

import { nonEmpty } from '#base/testing/non-empty.ts';
import { readEnvelope, titleOf } from '#web/features/data/kubernetes/envelope.ts';
import { objectJson, type Schema } from '#web/features/data/kubernetes/object-json.ts';

const read = (path: string) => readFileSync(path, 'utf8');
const SCHEMA: Schema = JSON.parse(read('src/web/features/data/kubernetes/schema.json'));
const RECORDED = nonEmpty(
  read('testdata/kubernetes/objects.jsonl').trim().split('\n'),
  'recorded objects',
).map((line) => {
  const { key, value, json } = JSON.parse(line);
  return { key, json, value: Buffer.from(value, 'base64') };
});

function envelopeOf(value: Uint8Array) {
  const object = readEnvelope(value);
  if (object === undefined) throw new Error('not a Kubernetes object');
  return object;
}
const decode = (value: Uint8Array, schema = SCHEMA) =>
  JSON.parse(objectJson(envelopeOf(value), schema)) as Record<string, unknown>;

describe.each(RECORDED)('$key', ({ value, json }) => {
  it('has every field that the API server returned', () => {
    expect(decode(value)).toMatchObject(json);
    expect(decode(value)['metadata']).not.toHaveProperty('managedFields');
  });

  it('has a title even if only the start of the value is loaded', () => {
    expect(titleOf(envelopeOf(value.subarray(0, 120)))).toBe(`${json.kind} default/web`);
  });

  it('stays readable if it is cut short or damaged', async () => {
    const at = fc.integer({ min: 60, max: value.length - 1 });
    await fc.assert(
      fc.property(at, at, fc.nat(255), (end, damaged, byte) => {
        expect(decode(value.with(damaged, byte).subarray(0, end))['kind']).toBe(json.kind);
      }),
    );
  });
});

it('names the fields of an unknown kind by their numbers', () => {
  const lease = RECORDED.find(({ json }) => json.kind === 'Lease')?.value ?? new Uint8Array();
  const { 'coordination.v1.Lease': _, ...schema } = SCHEMA;
  expect(decode(lease, schema)).toMatchObject({ metadata: { name: 'web' }, 2: expect.anything() });
  expect(JSON.stringify(decode(lease, schema)[2])).toContain('alpha');
});

it.each(['', 'k8s', 'k8s\0', 'k8s\0text', 'k8s:enc:aescbc:v1:key1:x', '{"kind":"Pod"}'])(
  'does not take %j for a protobuf object',
  (text) => expect(readEnvelope(Buffer.from(text))).toBeUndefined(),
);
