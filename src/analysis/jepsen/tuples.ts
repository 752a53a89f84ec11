/**
 * Unpacks tuple values. Jepsen's multi-register tests embed the key in the value as `[k v]`, and
 * invoke reads with `[k nil]`. Its etcd tests add a version that each write increments: `[k
 * [version v]]`. A read's invocation reveals the shape, since a plain register is read with nil.
 */

import type { HistoryEvent } from '#analysis/jepsen/event.ts';
import { isList, textOf, type Plain } from '#analysis/jepsen/value.ts';

const REGISTER: ReadonlySet<string> = new Set([
  'read',
  'get',
  'write',
  'put',
  'cas',
  'append',
  'delete',
]);

const isPair = (plain: Plain): plain is readonly [Plain, Plain] =>
  isList(plain) && plain.length === 2;
const isNothing = (plain: Plain): boolean => plain === null || plain === undefined;
const isNothingTwice = (plain: Plain): boolean => isPair(plain) && plain.every(isNothing);

/** The structure of a history's values. */
interface Shape {
  readonly isKeyed: boolean;
  readonly isVersioned: boolean;
}

function shapeOf(events: readonly HistoryEvent[]): Shape {
  for (const { type, f, key, value } of events) {
    if (type !== 'invoke' || key !== undefined || (f !== 'read' && f !== 'get') || !isPair(value))
      continue;
    if (isNothingTwice(value)) return { isKeyed: false, isVersioned: true };
    if (isNothing(value[1]) || isNothingTwice(value[1]))
      return { isKeyed: true, isVersioned: !isNothing(value[1]) };
  }
  // There are no reads. In a plain register's compare-and-set, the second element is a single value
  // rather than a pair.
  const isKeyed = events.some(
    ({ type, f, key, value }) =>
      type === 'invoke' && f === 'cas' && key === undefined && isPair(value) && isPair(value[1]),
  );
  return { isKeyed, isVersioned: false };
}

/** Extracts keys and versions from the values. */
export function withoutTuples(events: readonly HistoryEvent[]): {
  readonly events: readonly HistoryEvent[];
  readonly isKeyed: boolean;
  readonly isVersioned: boolean;
} {
  const { isKeyed, isVersioned } = shapeOf(events);
  if (!isKeyed && !isVersioned) return { events, isKeyed, isVersioned };
  const plain = events.map((event): HistoryEvent => {
    let { key, value, version } = event;
    // A completion need not repeat the operation's name.
    if ((event.f !== '' && !REGISTER.has(event.f)) || !isList(value)) return event;
    if (isKeyed) {
      const [name, ...rest] = value;
      key = textOf(name);
      // Compare-and-set is `[k [old new]]` or `[k old new]`.
      value = rest.length > 1 ? rest : rest[0];
    }
    if (isVersioned && isPair(value)) {
      version = typeof value[0] === 'number' ? value[0] : undefined;
      value = value[1];
    }
    return { ...event, key, value, version };
  });
  return { events: plain, isKeyed, isVersioned };
}
