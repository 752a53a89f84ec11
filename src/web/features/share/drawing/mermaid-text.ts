/**
 * Exports a time range of the history as a Mermaid sequence diagram, for use in a web page or
 * README.
 */

import type { FlightRecord, SpaceTimeData } from '#protocol/space-time.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { lifeName } from '#i18n/member-status.ts';

/**
 * Maximum messages per diagram. Longer diagrams are unreadable, and Mermaid rejects very long ones.
 * The newest messages are kept.
 */
export const MERMAID_MESSAGES_MAX = 200;

/** @param nameOf returns a lane's display name */
export interface MermaidOptions {
  /** Inclusive time range, in virtual µs. */
  readonly from: number;
  readonly to: number;
  /** Optional filter. Only matching messages and their senders and receivers are included. */
  readonly only?: ((flight: FlightRecord) => boolean) | undefined;
  readonly messages: LocaleMessages;
  readonly nameOf: (lane: string) => string;
}

/** A diagram line and its time in µs. */
interface Line {
  readonly at: number;
  readonly text: string;
}

/**
 * Mermaid syntax: `#` and `&` start entities, `;` ends a statement, `<` starts HTML, `$$` a
 * formula, `%%` a directive and a backtick Markdown.
 */
const SYNTAX = /[#&;<>$%`]/g;

function escapeWord(word: string): string {
  const escaped = word.replace(SYNTAX, (mark) => `#${mark.charCodeAt(0)};`);
  // Mermaid can mistake a colon before an entity for a style's color.
  return escaped === word ? word : escaped.replaceAll(':', '#58;');
}

/** Escapes text as Mermaid entities, on one line. */
const plain = (text: string): string => text.split(/\s+/).map(escapeWord).join(' ');

/** Returns the arrow for a message. Responses are dashed, and lost messages end in a cross. */
function arrowOf({ kind, lost }: FlightRecord): string {
  const isAnswer =
    kind === 'reply' ||
    kind.endsWith('-ack') ||
    kind.endsWith('-nack') ||
    kind.endsWith('-grant') ||
    kind.endsWith('-refusal');
  if (lost) return isAnswer ? '--x' : '-x';
  return isAnswer ? '-->>' : '->>';
}

/**
 * Returns the Mermaid source, ending in a newline. If the range has no messages, the diagram still
 * lists its participants.
 */
export function formatMermaid(
  history: SpaceTimeData,
  { from, to, only, messages, nameOf }: MermaidOptions,
): string {
  const all = [...history.clients, ...history.members];
  const flights = history.flights
    .filter(
      (flight) =>
        flight.sentAt >= from &&
        flight.sentAt <= to &&
        all.includes(flight.from) &&
        all.includes(flight.to),
    )
    .filter(only ?? (() => true))
    .slice(-MERMAID_MESSAGES_MAX);
  const lanes =
    only === undefined
      ? all
      : all.filter((lane) => flights.some((flight) => flight.from === lane || flight.to === lane));
  const idOf = new Map(lanes.map((lane, at) => [lane, `p${at}`]));
  const since = flights.length === MERMAID_MESSAGES_MAX ? (flights[0]?.sentAt ?? from) : from;
  const lines: Line[] = flights.map((flight) => {
    const label = flight.label === '' ? '' : `: ${flight.label}`;
    const term = flight.term === 0 ? '' : ` (${messages.transport.term(flight.term)})`;
    const text = `${messages.kinds[flight.kind]}${term}${label}, ${messages.transport.now(flight.sentAt)}`;
    return {
      at: flight.sentAt,
      text: `${idOf.get(flight.from) ?? ''}${arrowOf(flight)}${idOf.get(flight.to) ?? ''}: ${plain(text)}`,
    };
  });
  const note = (lane: string, at: number, text: string): void => {
    const id = idOf.get(lane);
    if (id !== undefined && at >= since && at <= to)
      lines.push({ at, text: `Note over ${id}: ${plain(text)}` });
  };
  for (const { lane, at, role, term } of history.roles)
    note(lane, at, `${messages.roles[role]}, ${messages.transport.term(term)}`);
  for (const change of history.lives) note(change.lane, change.at, lifeName(change, messages));
  const body = lines
    .map((line, order) => ({ ...line, order }))
    .sort((a, b) => a.at - b.at || a.order - b.order);
  const participants = lanes.map(
    (lane) => `participant ${idOf.get(lane) ?? ''} as ${plain(nameOf(lane))}`,
  );
  return `${['sequenceDiagram', ...participants, ...body.map(({ text }) => text)].join('\n    ')}\n`;
}
