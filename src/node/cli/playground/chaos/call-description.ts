/** Classifies and names a real client's calls before they reach the simulator. */

import { createHash } from 'node:crypto';

import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { goQuote } from '#base/text/go-quote.ts';
import { shorten, textEnd, textStart } from '#base/text/shorten.ts';
import { gatewayMethod } from '#etcd/api/json/gateway.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { isInRange, keyRange, type ByteKeyRange } from '#etcd/mvcc/keys/byte-key.ts';
import { readBody } from '#node/cli/playground/chaos/client-request.ts';
import type { ExternalRequest } from '#sim/external-clients/input.ts';
import { labelOf } from '#sim/external-clients/labels.ts';

const DESCRIPTION_CHARS_MAX = 60;
/** A description is extended to include this many keys, and this much of the text after them. */
const KEYS_MIN = 2;
const REST_CHARS_MIN = 12;
const KEY_CHARS_MAX = 56;
const KEY_START_CHARS = 16;
const HASH_CHARS = 4;

const KEY_METHODS = [KVService.Put, KVService.Range, KVService.RangeStream, KVService.DeleteRange];

interface Operand {
  readonly key: Bytes;
  readonly rangeEnd?: Bytes;
}

type Txn = ReturnType<typeof KVService.Txn.request.decode>;

const pathOf = (request: ExternalRequest): string | undefined =>
  request.do === 'call' ? request.method : gatewayMethod(request.target)?.path;

export const isRead = (request: ExternalRequest): boolean =>
  request.method === 'GET' || pathOf(request) === KVService.Range.path;

function txnOf(request: ExternalRequest): Txn | undefined {
  if (pathOf(request) !== KVService.Txn.path) return undefined;
  const { request: codec, requestType } = KVService.Txn;
  return readBody(codec, requestType, request.body, request.do === 'http');
}

function txnOperands({ compare, success, failure }: Txn): readonly Operand[] {
  const operations = [...success, ...failure].flatMap(({ request }): readonly Operand[] => {
    if (request === undefined) return [];
    return request.type === 'requestTxn' ? txnOperands(request.value) : [request.value];
  });
  return [...operations, ...compare];
}

/** Returns the keys and ranges that a call of the KV service names. */
function operandsOf(request: ExternalRequest): readonly Operand[] {
  const txn = txnOf(request);
  if (txn !== undefined) return txnOperands(txn);
  const method = KEY_METHODS.find(({ path }) => path === pathOf(request));
  if (method === undefined) return [];
  const isJson = request.do === 'http';
  const operand = readBody<Operand>(method.request, method.requestType, request.body, isJson);
  return operand === undefined ? [] : [operand];
}

const rangesOf = (request: ExternalRequest): readonly ByteKeyRange[] =>
  operandsOf(request).map(({ key, rangeEnd }) => keyRange(key, rangeEnd));

export function sharesKey(first: ExternalRequest, second: ExternalRequest): boolean {
  const others = rangesOf(second);
  return rangesOf(first).some((a) =>
    others.some((b) => isInRange(a.start, b) || isInRange(b.start, a)),
  );
}

/** Replaces the middle of a long key with a hash, because keys may differ only there. */
function shortenKey(key: string): string {
  if (key.length <= KEY_CHARS_MAX) return key;
  const hash = createHash('sha256').update(key).digest('hex').slice(0, HASH_CHARS);
  const start = `${textStart(key, KEY_START_CHARS)}…${hash}…`;
  return start + textEnd(key, KEY_CHARS_MAX - start.length);
}

/** Splits a call's label after its first keys, which it shortens. */
function splitLabel(request: ExternalRequest): readonly [start: string, rest: string] {
  const keys = [...new Set(operandsOf(request).map(({ key }) => fromUtf8(key)))];
  if (txnOf(request) !== undefined) {
    const words = keys.map((key) => ` ${shortenKey(key)}`);
    return [`txn${words.slice(0, KEYS_MIN).join('')}`, words.slice(KEYS_MIN).join('')];
  }
  const label = labelOf(request) ?? request.method;
  // Other labels are shortened as a whole, because a v2 request has its key in the URL.
  const [key = label] = keys;
  const at = label.indexOf(key);
  return [label.slice(0, at) + shortenKey(key), label.slice(at + key.length)];
}

/** Returns one short, printable line, such as `put foo bar`. A transaction lists its keys. */
export function describeCall(request: ExternalRequest): string {
  const [start, rest] = splitLabel(request);
  const room = Math.max(DESCRIPTION_CHARS_MAX - start.length, REST_CHARS_MIN);
  const label = start + shorten(rest, room);
  return label.replaceAll(/\p{C}/gu, (character) => goQuote(character).slice(1, -1));
}
