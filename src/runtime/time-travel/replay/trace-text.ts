/** Formats trace events and recorded commands for display. */

import { formatSimCommand } from '#sim/commands/sim-command-line.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { eventActor, NO_EVENT } from '#base/brand.ts';
import { toHex, type Bytes } from '#base/bytes.ts';
import { decodeAs } from '#base/serializable.ts';
import { textStart } from '#base/text/shorten.ts';
import { decodeEvent } from '#etcd/raft/codec/event-codec.ts';
import { decodeTraceEvent } from '#etcd/trace/event.ts';
import { decodePrintable } from '#protocol/data/byte-text.ts';

interface TraceLine {
  /** Virtual µs. */
  readonly at: number;
  /** Member or client where the event occurred, or `world`. */
  readonly actor: string;
  /** Trace event name, such as `message-sent`, `command` or `became-leader`. */
  readonly kind: string;
  /** Field names and values as text. */
  readonly fields: readonly (readonly [name: string, value: string])[];
}

/** Maximum length of a formatted value. */
const VALUE_MAX = 200;

/**
 * @param record a trace record without its length prefix
 * @param nameOf returns the name of an actor number
 */
export function traceLine(record: Bytes, nameOf: (actor: number) => string): TraceLine {
  const { type, id, cause, at, ...fields } = decodeTraceEvent(record);
  const actor = eventActor(id);
  const own = { at, actor: actor === 0 ? 'world' : nameOf(actor) };
  if (type === 'raft' && 'event' in fields && fields.event instanceof Uint8Array) {
    const { type: kind, ...said } = decodeEvent(fields.event);
    return { ...own, kind, fields: textsOf(said, nameOf) };
  }
  if (type === 'command' && 'command' in fields && fields.command instanceof Uint8Array) {
    // Encoded by the simulator.
    const command = decodeAs<SimCommand>(fields.command);
    return { ...own, kind: type, fields: [['line', formatSimCommand(command) ?? command.type]] };
  }
  const more: readonly (readonly [string, string])[] =
    cause === NO_EVENT ? [] : [['because of', nameOfEvent(cause, nameOf)]];
  return { ...own, kind: type, fields: [...textsOf(fields, nameOf), ...more] };
}

function nameOfEvent(id: number, nameOf: (actor: number) => string): string {
  const stride = 2 ** 40;
  const actor = Math.floor(id / stride);
  return `${actor === 0 ? 'world' : nameOf(actor)} ${id % stride}`;
}

function textsOf(
  fields: object,
  nameOf: (actor: number) => string,
): readonly (readonly [string, string])[] {
  return Object.entries(fields).map(([name, value]: [string, unknown]) => [
    name,
    textStart(textOf(name, value, nameOf), VALUE_MAX),
  ]);
}

const ACTOR_FIELDS = new Set(['member', 'client']);

function textOf(name: string, value: unknown, nameOf: (actor: number) => string): string {
  if (typeof value === 'bigint') return value.toString(16);
  if (typeof value === 'number')
    return ACTOR_FIELDS.has(name) && value > 0 ? nameOf(value) : `${value}`;
  if (value instanceof Uint8Array) return decodePrintable(value) ?? toHex(value);
  if (typeof value === 'string' || typeof value === 'boolean' || value === undefined)
    return String(value);
  return JSON.stringify(value, (_, part: unknown) =>
    typeof part === 'bigint' ? part.toString(16) : part,
  );
}
