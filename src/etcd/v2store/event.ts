/**
 * v2 store events and external node views (v2store.Event, v2store.NodeExtern), as plain data and
 * JSON.
 */

import { civilDate } from '#base/calendar.ts';
import { goTextJson } from '#etcd/v2store/go-text.ts';

export const ACTIONS = [
  'get',
  'create',
  'set',
  'update',
  'delete',
  'compareAndSwap',
  'compareAndDelete',
  'expire',
] as const;
export type V2Action = (typeof ACTIONS)[number];

/** A node at the time of an event. */
export interface NodeView {
  /** Includes the store prefix. */
  readonly key: string;
  /** Absent for directories and deleted nodes. */
  readonly value?: string;
  readonly dir: boolean;
  /** Unix nanoseconds, 0n for none. */
  readonly expiration: bigint;
  /** Seconds left, rounded up. Omitted from JSON if 0. */
  readonly ttl: number;
  readonly nodes?: readonly NodeView[];
  readonly modifiedIndex: number;
  readonly createdIndex: number;
}

export interface V2Event {
  readonly action: V2Action;
  readonly node: NodeView;
  readonly prevNode?: NodeView;
  /** The store's index after the event. */
  readonly etcdIndex: number;
  /** A refresh is recorded in the history but does not notify watchers. */
  readonly isRefresh: boolean;
}

/** Reports whether the event created a node, which results in HTTP 201. */
export const isCreated = ({ action, prevNode }: V2Event): boolean =>
  action === 'create' || (action === 'set' && prevNode === undefined);

const NANOS = 1_000_000_000n;
const DAY_SECONDS = 86_400n;

/**
 * Formats Unix nanoseconds as RFC 3339 in UTC, without trailing zeros in the fraction.
 * @param nanos a time in the int64 range (years 1677 to 2262)
 */
export function rfc3339(nanos: bigint): string {
  const fraction = ((nanos % NANOS) + NANOS) % NANOS;
  const seconds = (nanos - fraction) / NANOS;
  const rest = ((seconds % DAY_SECONDS) + DAY_SECONDS) % DAY_SECONDS;
  const { year, month, day } = civilDate(Number((seconds - rest) / DAY_SECONDS));
  const two = (n: bigint | number): string => `${n}`.padStart(2, '0');
  const time = `${two(rest / 3600n)}:${two((rest / 60n) % 60n)}:${two(rest % 60n)}`;
  const digits = `${fraction}`.padStart(9, '0').replace(/(?<!0)0+$/, '');
  return `${`${year}`.padStart(4, '0')}-${two(month)}-${two(day)}T${time}${digits === '' ? '' : `.${digits}`}Z`;
}

function nodeJson(node: NodeView, prefix: string): string {
  const key = node.key.startsWith(prefix) ? node.key.slice(prefix.length) : node.key;
  const parts: string[] = [];
  if (key !== '') parts.push(`"key":${goTextJson(key)}`);
  if (node.value !== undefined) parts.push(`"value":${goTextJson(node.value)}`);
  if (node.dir) parts.push('"dir":true');
  if (node.expiration !== 0n) parts.push(`"expiration":"${rfc3339(node.expiration)}"`);
  if (node.ttl !== 0) parts.push(`"ttl":${node.ttl}`);
  if (node.nodes !== undefined && node.nodes.length > 0)
    parts.push(`"nodes":[${node.nodes.map((n) => nodeJson(n, prefix)).join(',')}]`);
  if (node.modifiedIndex !== 0) parts.push(`"modifiedIndex":${node.modifiedIndex}`);
  if (node.createdIndex !== 0) parts.push(`"createdIndex":${node.createdIndex}`);
  return `{${parts.join(',')}}`;
}

/**
 * Formats an event as API JSON, without the trailing newline.
 * @param prefix stripped from keys, such as `/1`
 * @param isBare output only the action (`noValueOnSuccess`)
 */
export function eventJson(
  { action, node, prevNode }: V2Event,
  prefix: string,
  isBare = false,
): string {
  if (
    isBare &&
    (action === 'set' || action === 'compareAndSwap' || action === 'create' || action === 'update')
  )
    return `{"action":"${action}"}`;
  const before = prevNode === undefined ? '' : `,"prevNode":${nodeJson(prevNode, prefix)}`;
  return `{"action":"${action}","node":${nodeJson(node, prefix)}${before}}`;
}
