/** The expected results come from etcd 3.5.16. */

import { expect, it } from 'vitest';

import type { Field } from '#node/server/http2/hpack.ts';
import { readRequestHeaders } from '#node/server/http2/request-headers.ts';

const PSEUDO: readonly Field[] = [
  [':method', 'POST'],
  [':scheme', 'http'],
  [':path', '/'],
];

/** Returns whether the request is accepted without TLS, and with it. */
const accepts = (...fields: readonly Field[]): readonly boolean[] =>
  [false, true].map((isSecure) => readRequestHeaders(fields, isSecure) !== undefined);

it.each<Field>([
  ['X-A', 'b'],
  ['connection', 'close'],
  ['a', 'b\nc'],
  ['a', 'b\n'],
  ['a', 'b\rc'],
  ['a', 'b\0c'],
  ['a', 'b\x01c'],
  ['a', 'b\x7fc'],
  ['a b', 'c'],
  ['a:b', 'c'],
  ['', 'c'],
  [':path', '/'],
  [':status', '200'],
  [':unknown', 'a'],
])('rejects the header %j with the value %j', (name, value) => {
  expect(accepts(...PSEUDO, [name, value])).toEqual([false, false]);
});

it.each<Field>([
  ['keep-alive', '1'],
  ['proxy-connection', 'a'],
  ['transfer-encoding', 'chunked'],
  ['upgrade', 'a'],
  ['te', 'gzip'],
])('rejects the header %j with the value %j only over TLS', (name, value) => {
  expect(accepts(...PSEUDO, [name, value])).toEqual([true, false]);
});

it.each(['b\tc', 'b\xe9', ' b ', ''])('accepts the value %j', (value) => {
  expect(accepts(...PSEUDO, ['te', 'trailers'], ['a', value])).toEqual([true, true]);
});

it('checks repeated headers, and the pseudo-headers as a whole', () => {
  expect(accepts(...PSEUDO, ['a', 'b'], ['a', '\n'])).toEqual([false, false]);
  expect(accepts(['a', 'b'], ...PSEUDO)).toEqual([false, false]);
  expect(accepts(...PSEUDO.slice(1))).toEqual([true, false]);
});
