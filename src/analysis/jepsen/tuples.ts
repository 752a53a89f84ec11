/**
 * Jepsen's tests of several registers at once write the key into the value: `[k v]`, asked as `[k nil]`. Those of etcd
 * write the version beside the value too, `[k [version v]]`, which each write of a key raises by one. What was asked by
 * a read tells which it is: a read of a plain register asks for nothing.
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

/** What the values of a history are made of. */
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
  // Nobody read. Of a plain register the second is a new value, not two.
  const isKeyed = events.some(
    ({ type, f, key, value }) =>
      type === 'invoke' && f === 'cas' && key === undefined && isPair(value) && isPair(value[1]),
  );
  return { isKeyed, isVersioned: false };
}

/** Takes keys and versions out of the values. */
export function withoutTuples(events: readonly HistoryEvent[]): {
  readonly events: readonly HistoryEvent[];
  readonly isVersioned: boolean;
} {
  const { isKeyed, isVersioned } = shapeOf(events);
  if (!isKeyed && !isVersioned) return { events, isVersioned };
  const plain = events.map((event): HistoryEvent => {
    let { key, value, version } = event;
    if (!REGISTER.has(event.f) || !isList(value)) return event;
    if (isKeyed) {
      const [name, ...rest] = value;
      key = textOf(name);
      // Compare and set is `[k [old new]]`, or `[k old new]`.
      value = rest.length > 1 ? rest : rest[0];
    }
    if (isVersioned && isPair(value)) {
      version = typeof value[0] === 'number' ? value[0] : undefined;
      value = value[1];
    }
    return { ...event, key, value, version };
  });
  return { events: plain, isVersioned };
}
