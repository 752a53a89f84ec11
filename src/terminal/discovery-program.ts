/**
 * Implements `--discovery URL`, which runs before the member starts. It registers in a key
 * directory on another cluster's v2 API and waits until `_config/size` members have registered.
 *
 * It is a simulated program, so its requests are part of the run. It prints its log lines and
 * result as JSON lines for the code that starts the member.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import {
  endOnSignal,
  endpointError,
  exchange,
  formatV2Failure,
  type EndpointError,
} from '#terminal/etcdctl-v2/client.ts';
import {
  fieldOf,
  itemsOf,
  numberOf,
  parseJson,
  textOf,
  type JsonValue,
} from '#terminal/etcdctl-v2/json.ts';
import { encodeValues, parseEndpoint, type Endpoint } from '#terminal/etcdctl-v2/url.ts';
import {
  enterPhase,
  exit,
  type IoResult,
  type IoRequest,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import type { ServerLine } from '#terminal/etcd-flags/start.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { fromSerializable, type Serializable } from '#base/serializable.ts';

/** The internal subcommand of `etcd` that runs discovery. Users never type it. */
export const JOIN_SUBCOMMAND = '(join)';

/** One line of the program's output. */
export type DiscoveryOutput =
  | { readonly type: 'line'; readonly line: ServerLine }
  | { readonly type: 'cluster'; readonly text: string }
  | { readonly type: 'failed'; readonly message: string };

/** A registered member. */
interface Node {
  readonly id: string;
  readonly value: string;
  readonly created: number;
}

export const REQUEST_MICROS = 5_000_000;
const RETRY_TIMER = 2;
/** Maximum number of backoff doublings, which keeps the delay finite. */
const RETRIES_MAX = 16;
const KEY_EXISTS = 105;

export const printDiscoveryOutput = (ctx: ScriptContext, word: DiscoveryOutput): void =>
  ctx.stdout(`${JSON.stringify(word)}\n`);
const log = (
  ctx: ScriptContext,
  level: ServerLine['level'],
  message: string,
  fields: Readonly<Record<string, Serializable>>,
): void => printDiscoveryOutput(ctx, { type: 'line', line: { level, message, fields } });

/** The discovery service to query. */
interface DiscoveryTarget {
  readonly endpoint: Endpoint;
  readonly path: string;
  readonly self: string;
}

type RequestResult =
  | { readonly ok: true; readonly body: JsonValue; readonly index: number }
  | { readonly ok: false; readonly error: EndpointError };

function* sendRequest(
  ctx: ScriptContext,
  { endpoint }: DiscoveryTarget,
  method: string,
  target: string,
  body?: string,
): Generator<IoRequest, RequestResult, IoResult> {
  const request = {
    method,
    target,
    ...(body === undefined ? {} : { body, contentType: 'application/x-www-form-urlencoded' }),
  };
  const isWatch = target.includes('wait=true');
  const limits = {
    authorization: '',
    headMicros: isWatch ? 0 : MICROS_PER_SECOND,
    totalMicros: isWatch ? 0 : REQUEST_MICROS,
  };
  const outcome = yield* exchange(ctx, endpoint, request, limits);
  const error = endpointError(endpoint, outcome);
  if (error !== undefined) return { ok: false, error };
  if (outcome.type !== 'response')
    return { ok: false, error: { message: outcome.type, connection: true } };
  const index = outcome.headers.find(([name]) => name.toLowerCase() === 'x-etcd-index')?.[1] ?? '0';
  return { ok: true, body: parseJson(fromUtf8(outcome.body)), index: Number(index) };
}

/**
 * Formats an error response, such as `100: Key not found (/discovery) [3]`. Returns undefined on
 * success.
 */
function refusal(body: JsonValue): string | undefined {
  if (body === undefined)
    return 'client: response is invalid json. The endpoint is probably not valid etcd cluster endpoint';
  const code = fieldOf(body, 'errorCode');
  if (code === undefined) return undefined;
  return `${numberOf(code)}: ${textOf(fieldOf(body, 'message'))} (${textOf(fieldOf(body, 'cause'))}) [${numberOf(fieldOf(body, 'index'))}]`;
}

const nodeOf = (value: JsonValue): Node => ({
  id: textOf(fieldOf(value, 'key')).replace(/^.*\//s, ''),
  value: textOf(fieldOf(value, 'value')),
  created: numberOf(fieldOf(value, 'createdIndex')),
});

class DiscoveryError extends Error {
  override readonly name = 'DiscoveryError';
}

/**
 * Sends a GET, retrying until a response arrives. An error or invalid response aborts discovery.
 */
function* getWithRetry(
  ctx: ScriptContext,
  place: DiscoveryTarget,
  target: string,
  what: string,
): Generator<IoRequest, Extract<RequestResult, { readonly ok: true }>, IoResult> {
  for (let retries = 1; ; retries = Math.min(retries + 1, RETRIES_MAX)) {
    const heard = yield* sendRequest(ctx, place, 'GET', target);
    if (heard.ok) {
      const problem = refusal(heard.body);
      if (problem !== undefined) throw new DiscoveryError(problem);
      return heard;
    }
    const url = place.endpoint.base;
    const error = formatV2Failure({ type: 'cluster', errors: [heard.error] });
    const path = target.replace(/\?.*/, '');
    const detail = `error #0: ${heard.error.message}\n`;
    log(ctx, 'warn', 'failed to get from discovery server', {
      'discovery-url': url,
      path,
      error,
      'err-detail': detail,
    });
    log(ctx, 'info', 'retry connecting to discovery service', {
      url,
      reason: what,
      backoff: `${2 ** retries}s`,
    });
    ctx.timer(RETRY_TIMER, 2 ** retries * MICROS_PER_SECOND);
    for (let isOver = false; !isOver;) {
      const event = yield { type: 'next', lines: false };
      endOnSignal(event);
      isOver = event.type === 'timer' && event.timer === RETRY_TIMER;
    }
  }
}

interface ClusterListing {
  readonly nodes: readonly Node[];
  readonly size: number;
  readonly index: number;
}

/**
 * Lists registered members in registration order. Fails if the cluster is full without this member.
 */
function* checkCluster(
  ctx: ScriptContext,
  place: DiscoveryTarget,
): Generator<IoRequest, ClusterListing, IoResult> {
  const { path, self } = place;
  const what = 'cluster status check';
  const config = yield* getWithRetry(
    ctx,
    place,
    `${path}/_config/size?quorum=false&recursive=false&sorted=false`,
    what,
  );
  const text = textOf(fieldOf(fieldOf(config.body, 'node'), 'value'));
  if (!/^\d{1,9}$/.test(text)) throw new DiscoveryError('discovery: size key is bad');
  const size = Number(text);
  const listed = yield* getWithRetry(
    ctx,
    place,
    `${path}?quorum=false&recursive=false&sorted=false`,
    what,
  );
  const all = itemsOf(fieldOf(fieldOf(listed.body, 'node'), 'nodes')).map(nodeOf);
  const nodes = all.filter(({ id }) => id !== '_config').toSorted((a, b) => a.created - b.created);
  const own = nodes.findIndex(({ id }) => id === self);
  if (nodes.length >= size && (own < 0 || own >= size))
    throw new DiscoveryError('discovery: cluster is full');
  return { nodes, size, index: listed.index };
}

function* join(ctx: ScriptContext): Script {
  const [url = '', self = '', value = ''] = ctx.args;
  try {
    const parsed = parseEndpoint(url);
    if (parsed.type === 'error') throw new DiscoveryError(parsed.message);
    const path = url.replace(/^[a-z]+:\/\/[^/]*/, '').replace(/(?<!\/)\/+$/, '');
    const endpoint = { ...parsed.endpoint, base: url.replace(/^([a-z]+:\/\/[^/]*).*/, '$1') };
    const place: DiscoveryTarget = { endpoint, path, self };
    yield* checkCluster(ctx, place);
    const created = yield* sendRequest(
      ctx,
      place,
      'PUT',
      `${path}/${self}?prevExist=false`,
      encodeValues({ value }),
    );
    const problem = created.ok ? refusal(created.body) : created.error.message;
    if (problem !== undefined)
      throw new DiscoveryError(
        problem.startsWith(`${KEY_EXISTS}:`) ? 'discovery: found duplicate id' : problem,
      );
    return enterPhase('await', {
      place: { ...place },
      ...(yield* checkCluster(ctx, place)),
      isFirst: true,
    });
  } catch (error) {
    return failed(ctx, error);
  }
}

function failed(ctx: ScriptContext, error: unknown): ReturnType<typeof exit> {
  if (!(error instanceof DiscoveryError)) throw error;
  printDiscoveryOutput(ctx, { type: 'failed', message: error.message });
  return exit(1);
}

/** Waits for the next member until all have registered. */
function* wait(ctx: ScriptContext, plain: Serializable): Script {
  // Only this file enters the phase.
  const data = fromSerializable<
    ClusterListing & {
      readonly place: DiscoveryTarget;
      readonly isFirst: boolean;
    }
  >(plain);
  const { place, nodes, size, index, isFirst } = data;
  const url = place.endpoint.base;
  for (const { id } of isFirst ? nodes : nodes.slice(-1)) {
    const isSelf = id === place.self;
    log(ctx, 'info', `found ${isSelf ? 'self' : 'peer'} from discovery server`, {
      'discovery-url': url,
      [isSelf ? 'self' : 'peer']: id,
    });
  }
  if (nodes.length >= size) {
    log(ctx, 'info', 'found all needed peers from discovery server', {
      'discovery-url': url,
      'found-peers': size,
    });
    printDiscoveryOutput(ctx, { type: 'cluster', text: nodes.map((node) => node.value).join(',') });
    return exit();
  }
  const counts = { 'found-peers': nodes.length, 'needed-peers': size - nodes.length };
  log(ctx, 'info', 'found peers from discovery server; waiting for more', {
    'discovery-url': url,
    ...counts,
  });
  try {
    const target = `${place.path}?recursive=true&wait=true&waitIndex=${index + 1}`;
    const news = yield* getWithRetry(ctx, place, target, 'waiting for other nodes');
    const node = nodeOf(fieldOf(news.body, 'node'));
    const next = numberOf(fieldOf(fieldOf(news.body, 'node'), 'modifiedIndex'));
    return enterPhase('await', {
      ...data,
      nodes: nodes.concat(node),
      index: next,
      isFirst: false,
    });
  } catch (error) {
    return failed(ctx, error);
  }
}

/** Phases of `etcd (join) URL ID NAME=URL,…`, starting with `join`. */
export const URL_PHASES = new Map([
  ['join', join],
  ['await', wait],
]);
