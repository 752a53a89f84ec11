/**
 * Compares two responses. First normalizes values that legitimately differ between two runs of the
 * same etcd:
 * - the date
 * - server-assigned IDs, which are replaced by their capture names
 * - remaining TTLs
 * - the order of lease keys and alarms (Go maps are unordered)
 * - file sizes
 */

import type { TargetResponse } from '#node/differential/operation.ts';

/**
 * Server-assigned values by capture name. Later steps use the newest value for a name, and
 * comparisons use all of them.
 */
export class Captures {
  readonly #newest = new Map<string, string>();
  readonly #all: (readonly [name: string, value: string])[] = [];

  add(name: string, value: string): void {
    this.#newest.set(name, value);
    this.#all.push([`${name} ${this.#all.length}`, value]);
  }

  get(name: string): string | undefined {
    return this.#newest.get(name);
  }

  all(): readonly (readonly [name: string, value: string])[] {
    return this.#all;
  }
}

/**
 * Allowed difference in remaining TTL, in seconds. Sequences can be slow on a busy machine. Short
 * leases are tested by waiting for them to expire.
 */
const TTL_SLACK = 60n;
const SHOWN_MAX = 1200;

/** Nonexistent ID to substitute for names that have not been captured. */
const UNKNOWN = '1';

/** Replaces `{{name}}` placeholders with the values captured from this server. */
export const substituteCaptures = (text: string, captures: Captures): string =>
  text.replace(/\{\{(\w+)\}\}/g, (_, name: string) => captures.get(name) ?? UNKNOWN);

/** Converts an ID to hex, as it appears in error messages. */
const hexOf = (value: string): string | undefined =>
  /^\d{6,20}$/.test(value) ? BigInt(value).toString(16) : undefined;

function canonicalBody(body: string, captures: Captures): string {
  let text = body;
  for (const [name, value] of captures.all()) {
    text = text.replaceAll(value, `{{${name}}}`);
    // Lock and election keys contain the lease ID in hex and are base64-encoded.
    const hex = hexOf(value);
    if (hex !== undefined) text = text.replaceAll(hex, `{{hex ${name}}}`);
  }
  return groupByWatcher(text)
    .replace(/"(dbSize|dbSizeInUse)":"\d+"/g, '"$1":"…"')
    .replace(
      /"(members|alarms)":\[([^[\]]*(?:\[[^\]]*\][^[\]]*)*)\]/g,
      (_, name: string, items: string) =>
        `"${name}":[${items
          .split(/(?<=\}),/)
          .map((item) => item.trim()) // The newer gateway inserts spaces unpredictably.
          .sort()
          .join(',')}]`,
    )
    .replace(
      /"(keys|errors)":\[([^\]]*)\]/g,
      (_, name: string, items: string) =>
        `"${name}":[${items
          .split(',')
          .map((item) => item.trim())
          .sort()
          .join(',')}]`,
    );
}

/**
 * Groups watch responses by watcher, because watchers on one stream are notified in arbitrary
 * order.
 */
function groupByWatcher(body: string): string {
  if (!body.startsWith('{"result":')) return body;
  const watcher = (line: string): number => Number(/"watch_id":"(-?\d+)"/.exec(line)?.[1] ?? 0);
  return body
    .split(/(?<=\n)/)
    .sort((a, b) => watcher(a) - watcher(b))
    .join('');
}

const TTL = /"TTL":"(-?\d+)"/g;

/**
 * Replaces the remaining TTLs in `actual` with those in `expected` where they are within tolerance.
 */
function withTimesOf(expected: string, actual: string): string {
  const times = [...expected.matchAll(TTL)].map((match) => BigInt(match[1] ?? '0'));
  let at = 0;
  return actual.replace(TTL, (whole, text: string) => {
    const wanted = times[at++];
    const missing = wanted === undefined ? undefined : wanted - BigInt(text);
    return missing !== undefined && missing >= -TTL_SLACK && missing <= TTL_SLACK
      ? `"TTL":"${wanted}"`
      : whole;
  });
}

/**
 * Tolerates an applied index that lags by one, because a member responds before it records the
 * entry as applied.
 */
function withAppliedOf(expected: string, actual: string): string {
  const wanted = /"raftIndex":"(\d+)".*"raftAppliedIndex":"(\d+)"/.exec(expected);
  return wanted !== null && BigInt(wanted[1] ?? '0') === BigInt(wanted[2] ?? '0') + 1n
    ? actual.replace(
        `"raftAppliedIndex":"${wanted[1] ?? ''}"`,
        `"raftAppliedIndex":"${wanted[2] ?? ''}"`,
      )
    : actual;
}

/**
 * Normalizes values that depend on Go map order or on the leader's own proposals: the order of v2
 * key listings, the Raft index and timestamps.
 */
export function normalizeV2Response(answer: TargetResponse): TargetResponse {
  const body = answer.body
    .split(/(?<=\n)/)
    .map(normalizeV2Line)
    .join('');
  // A timestamp's length depends on its nanoseconds, and the omitted body of a HEAD response may
  // contain one.
  const hasTimes = body === '' || body.includes('"expiration":"…"');
  const headers = answer.headers
    .filter((line) => !hasTimes || !LENGTH.test(line))
    .map((line) => (line.startsWith('X-Raft-Index: ') ? 'X-Raft-Index: …' : line));
  return { ...answer, headers, body };
}

function normalizeV2Line(line: string): string {
  if (!line.startsWith('{')) return line;
  const timeless = line
    .replace(/"expiration":"[^"]*"/g, '"expiration":"…"')
    .replace(/"ttl":\d{2,}/g, '"ttl":"…"');
  if (!timeless.includes('"nodes":[')) return timeless;
  const end = timeless.endsWith('\n') ? '\n' : '';
  return `${JSON.stringify(JSON.parse(timeless), (_, item: unknown) => (isListing(item) ? sortedNodes(item) : item))}${end}`;
}

interface Listing {
  readonly nodes: readonly { readonly key?: string }[];
}
const isListing = (item: unknown): item is Listing =>
  typeof item === 'object' && item !== null && 'nodes' in item && Array.isArray(item.nodes);
const sortedNodes = (item: Listing): Listing => ({
  ...item,
  nodes: [...item.nodes].sort((a, b) => ((a.key ?? '') < (b.key ?? '') ? -1 : 1)),
});

/** Date and connection headers, which are unrelated to etcd's behavior. */
const IGNORED_HEADERS = /^(?:date|connection|keep-alive):/i;
const LENGTH = /^(?:content-length|transfer-encoding):/i;

function headersOf({ headers }: TargetResponse, withLength: boolean): string {
  return headers
    .filter((line) => !IGNORED_HEADERS.test(line) && (withLength || !LENGTH.test(line)))
    .join('\n');
}

/**
 * Describes the differences between two responses, or returns undefined if they match.
 * @param headOnly skips the bodies, which are machine-dependent
 */
export function diffResponses(
  expected: { readonly answer: TargetResponse; readonly captures: Captures },
  actual: { readonly answer: TargetResponse; readonly captures: Captures },
  headOnly = false,
): string | undefined {
  const [a, b] = [expected.answer, actual.answer];
  // Real etcd closes the connection when a handler panics, so there is nothing to compare.
  if (a.outcome === 'broken') return undefined;
  const lines: string[] = [];
  const add = (what: string, wanted: string, got: string): void => {
    if (wanted !== got)
      lines.push(
        `  ${what}: real  ${shorten(wanted)}`,
        `  ${' '.repeat(what.length)}  here  ${shorten(got)}`,
      );
  };
  const wanted = headOnly ? '' : canonicalBody(a.body, expected.captures);
  const got = headOnly
    ? ''
    : withAppliedOf(wanted, withTimesOf(wanted, canonicalBody(b.body, actual.captures)));
  add('outcome', a.outcome, b.outcome);
  add('status', `${a.status}`, `${b.status}`);
  // Ignore the length of a body that contains IDs or times.
  const isExact = !headOnly && a.body === wanted && b.body === got;
  add('headers', headersOf(a, isExact), headersOf(b, isExact));
  add('body', wanted, got);
  return lines.length === 0 ? undefined : lines.join('\n');
}

const shorten = (text: string): string => {
  const shown = JSON.stringify(text).slice(1, -1).replaceAll('\\"', '"');
  return shown.length > SHOWN_MAX ? `${shown.slice(0, SHOWN_MAX)}… (${shown.length})` : shown;
};
