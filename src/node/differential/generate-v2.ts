/**
 * Generates v2 API requests: key operations with every form parameter, the other endpoints, and
 * invalid input.
 */

import type { RandomSource } from '#node/differential/random-source.ts';
import type { DifferentialOperation, RequestOperation } from '#node/differential/operation.ts';

const KEYS = [
  '/a',
  '/b',
  '/a/b',
  '/dir',
  '/dir/x',
  '/dir/y',
  '/dir/sub',
  '/dir/sub/z',
  '/_hid',
  '/dir/_h',
  '/dir/_h/x',
  '/q',
  '/键',
  '/',
] as const;
const ODD_KEYS = ['', '/a/', '/dir//x', '/%20', '/a%2Fb', '/a?b', '/A', '/_etcd', '/a b'] as const;
const FORM: readonly [string, string] = ['Content-Type', 'application/x-www-form-urlencoded'];
const ODD_BOOLS = ['', '1', 'TRUE', 'T', 'yes', 'maybe', '0'] as const;
const ODD_NUMBERS = [
  '',
  '-1',
  '0',
  'x',
  '1.5',
  '18446744073709551616',
  '99999',
  '+3',
  ' 3',
] as const;
/** How long to observe a long-polling request. */
const OBSERVE_MILLIS = 250;

/**
 * Options for a v2 sequence. Keys with a TTL make the leader submit its own proposals, so the Raft
 * index is then not comparable.
 */
export interface V2Style {
  readonly hasTtl: boolean;
}

const bool = (d: RandomSource): string =>
  d.chance(0.93) ? d.of('true', 'false') : d.of(...ODD_BOOLS);
const index = (d: RandomSource): string =>
  d.chance(0.9) ? `${d.below(30)}` : d.of(...ODD_NUMBERS);
const value = (d: RandomSource): string => d.of('1', '2', 'v w', '', '值', '{"a":1}', 'x=y&z', '+');
const key = (d: RandomSource): string => (d.chance(0.95) ? d.of(...KEYS) : d.of(...ODD_KEYS));
const path = (d: RandomSource): string => `/v2/keys${encodeURI(key(d))}`;

function params(pairs: readonly (readonly [string, unknown])[]): string {
  return pairs.map(([name, text]) => `${name}=${encodeURIComponent(String(text))}`).join('&');
}

/** Builds a key request with its parameters in the query string or a form body. */
function keyed(
  d: RandomSource,
  method: string,
  pairs: readonly (readonly [string, unknown])[],
  style: V2Style,
): RequestOperation {
  const text = params(pairs);
  const inForm = (method === 'PUT' || method === 'POST') && d.chance(0.8);
  const query = inForm || text === '' ? '' : `?${text}`;
  const waits = pairs.some(([name, on]) => name === 'wait' && on === 'true');
  return {
    type: 'request',
    method,
    path: `${path(d)}${query}`,
    headers: inForm ? [FORM] : [],
    body: inForm ? text : undefined,
    isLoose: style.hasTtl || !pairs.some(([name, on]) => name === 'sorted' && on === 'true'),
    ...(waits ? { lookMillis: OBSERVE_MILLIS } : {}),
  };
}

/** Includes each parameter with its own probability. */
function some(
  d: RandomSource,
  ...choices: readonly (readonly [chance: number, name: string, make: () => unknown])[]
): (readonly [string, unknown])[] {
  return choices.flatMap(([chance, name, make]) =>
    d.chance(chance) ? [[name, make()] as const] : [],
  );
}

const ttl = (d: RandomSource): string =>
  d.chance(0.9) ? `${100 + d.below(900)}` : d.of('', 'x', '-5', '1e3');

function write(d: RandomSource, style: V2Style): RequestOperation {
  return keyed(
    d,
    'PUT',
    some(
      d,
      [0.85, 'value', () => value(d)],
      [style.hasTtl ? 0.4 : 0, 'ttl', () => ttl(d)],
      [style.hasTtl ? 0.15 : 0, 'refresh', () => bool(d)],
      [0.15, 'dir', () => bool(d)],
      [0.2, 'prevExist', () => bool(d)],
      [0.15, 'prevValue', () => value(d)],
      [0.15, 'prevIndex', () => index(d)],
      [0.08, 'noValueOnSuccess', () => bool(d)],
    ),
    style,
  );
}

const remove = (d: RandomSource, style: V2Style): RequestOperation =>
  keyed(
    d,
    'DELETE',
    some(
      d,
      [0.3, 'dir', () => bool(d)],
      [0.35, 'recursive', () => bool(d)],
      [0.2, 'prevValue', () => value(d)],
      [0.2, 'prevIndex', () => index(d)],
    ),
    style,
  );

const read = (d: RandomSource, style: V2Style): RequestOperation =>
  keyed(
    d,
    d.chance(0.93) ? 'GET' : 'HEAD',
    some(
      d,
      [0.4, 'recursive', () => bool(d)],
      [0.4, 'sorted', () => bool(d)],
      [0.2, 'quorum', () => bool(d)],
      [0.05, 'wait', () => 'false'],
    ),
    style,
  );

const wait = (d: RandomSource, style: V2Style): RequestOperation =>
  keyed(
    d,
    'GET',
    [
      ['wait', 'true'],
      ...some(
        d,
        [0.7, 'waitIndex', () => index(d)],
        [0.4, 'recursive', () => bool(d)],
        [0.2, 'stream', () => bool(d)],
        [0.1, 'quorum', () => bool(d)],
      ),
    ],
    style,
  );

const PAGES = [
  '/v2/members',
  '/v2/members/',
  '/v2/members/leader',
  '/v2/members/1',
  '/v2/members/zz',
  '/v2/members/8e9e05c52164694d',
  '/v2/machines',
  '/v2/machines/',
  '/v2/keys',
  '/v2/key',
  '/v2',
  '/v2/',
  '/v2/stats/store',
  '/v2/stats/nosuch',
  '/v2/auth',
  '/v2/auth/enable',
  '/v2/auth/users',
  '/v2/auth/users/',
  '/v2/auth/users/u',
  '/v2/auth/roles',
  '/v2/auth/roles/guest',
  '/v2/auth/roles/r',
  '/version',
  '/health',
] as const;
const BODIES = [
  '',
  '{}',
  '{',
  'null',
  '{"name":"x"}',
  '{"peerURLs":[]}',
  '{"peerURLs":["x"]}',
  '{"peerURLs":1}',
  '{"role":"r"}',
  '{"user":"u"}',
] as const;

/**
 * Generates a request for a non-key endpoint. Never adds a member, which would break a
 * single-member cluster.
 */
function page(d: RandomSource): RequestOperation {
  const method = d.weighted<string>([
    [6, () => 'GET'],
    [2, () => d.of('PUT', 'POST', 'DELETE')],
    [1, () => d.of('HEAD', 'PATCH', 'OPTIONS')],
  ]);
  const where = d.of(...PAGES);
  const targetsRunningMember = where.endsWith('8e9e05c52164694d');
  const hasBody = method === 'PUT' || method === 'POST';
  return {
    type: 'request',
    method: targetsRunningMember ? 'GET' : method,
    path: where,
    headers:
      hasBody && !targetsRunningMember && d.chance(0.8)
        ? [['Content-Type', 'application/json']]
        : [],
    body: hasBody && !targetsRunningMember ? d.of(...BODIES) : undefined,
    isLoose: true,
    ...(where.includes('/stats/store') ? { headOnly: true } : {}),
  };
}

const inOrder = (d: RandomSource, style: V2Style): RequestOperation =>
  keyed(
    d,
    'POST',
    some(
      d,
      [0.9, 'value', () => value(d)],
      [style.hasTtl ? 0.2 : 0, 'ttl', () => ttl(d)],
      [0.1, 'dir', () => bool(d)],
    ),
    style,
  );

/** Writes a key that expires during the sequence. */
const expiry = (d: RandomSource, style: V2Style): readonly DifferentialOperation[] => {
  const op = keyed(d, 'PUT', [['value', '1'], ['ttl', 1]], style); // prettier-ignore
  const where = op.path.replace(/\?.*/, '');
  const look: RequestOperation = {
    type: 'request',
    method: 'GET',
    path: where,
    headers: [],
    body: undefined,
    isLoose: true,
  };
  return [op, { type: 'pass', millis: 2600 }, look];
};

/** Generates the next operation, or occasionally three. */
export function v2Operations(d: RandomSource, style: V2Style): readonly DifferentialOperation[] {
  return d.weighted<readonly DifferentialOperation[]>([
    [10, () => [write(d, style)]],
    [7, () => [read(d, style)]],
    [4, () => [remove(d, style)]],
    [3, () => [inOrder(d, style)]],
    [1, () => [wait(d, style)]],
    [1.5, () => [page(d)]],
    [style.hasTtl ? 0.2 : 0, () => expiry(d, style)],
  ]);
}
