/** Maps a student's messages, which may be of any type and shape, to the playground's. */

import { elementAt } from '#base/assert.ts';
import { shortenToFit } from '#base/text/shorten.ts';
import type { Json, RaftMessage } from '#protocol/build-raft/handler.ts';
import type { RunEvent } from '#protocol/build-raft/run.ts';
import type { EntryView, MessageView } from '#protocol/frame.ts';
import { HEALTHY_DELAY_MS, type Flight } from '#web/features/build-raft/replay/drawing/flights.ts';
import { operationLabel, toMicros } from '#web/features/build-raft/replay/drawing/member-views.ts';
import type { RunIndex } from '#web/features/build-raft/replay/drawing/run-index.ts';

type Appearance = Pick<MessageView, 'kind' | 'name' | 'entries' | 'carried' | 'fields'>;

const NAME_MAX = 24;
const CLIENT_TIMEOUT_MS = 1000;
/** The most messages drawn at once. */
const FLIGHTS_MAX = 200;
/** A lost message is shown at the event that sent it and at this many more. */
const LOST_EVENTS = 2;
/** Where a lost message is crossed out, as a fraction of its path. */
const LOST_AT = 0.4;

export const messageName = ({ type }: RaftMessage): string => shortenToFit(type, NAME_MAX);

const isHeartbeat = ({ type, entries }: RaftMessage): boolean =>
  type === 'AppendEntries' && Array.isArray(entries) && entries.length === 0;

const indexField = (index: Json | undefined): MessageView['fields'] =>
  typeof index === 'number' ? [['index', String(index)]] : [];

const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' ? { ...value } : {};

/** Describes an entry in a message, unless the student gave it a different shape. */
function entryOf(entry: unknown, previous: Json | undefined): EntryView | undefined {
  const { term, command } = fieldsOf(entry);
  if (typeof term !== 'number' || typeof previous !== 'number') return undefined;
  const position = { index: previous + 1, term };
  if (command === null) return { ...position, kind: 'empty', label: '' };
  const { type, key, value = '' } = fieldsOf(fieldsOf(command)['operation']);
  const isOperation = type === 'put' || type === 'append' || type === 'get';
  if (!isOperation || typeof key !== 'string' || typeof value !== 'string') return undefined;
  return { ...position, kind: 'normal', label: operationLabel({ type, key, value }) };
}

function appearanceOf(content: Flight['content'], sender: RunEvent): Appearance {
  const plain = { entries: 0, fields: [] };
  if (content === 'request') return { ...plain, kind: 'call' };
  if (content === 'reply') return { ...plain, kind: 'reply' };
  const { type, voteGranted, success, entries, prevLogIndex, matchIndex } = content;
  if (type === 'RequestVote') return { ...plain, kind: 'vote' };
  if (type === 'RequestVoteReply' && typeof voteGranted === 'boolean')
    return { ...plain, kind: voteGranted ? 'vote-grant' : 'vote-refusal' };
  if (type === 'InstallSnapshot') return { ...plain, kind: 'snapshot' };
  if (isHeartbeat(content)) return { ...plain, kind: 'heartbeat' };
  if (type === 'AppendEntries') {
    const count = Array.isArray(entries) ? entries.length : 0;
    const first = Array.isArray(entries) ? entryOf(entries[0], prevLogIndex) : undefined;
    return {
      kind: 'append',
      entries: count,
      fields: indexField(prevLogIndex),
      ...(first && { carried: [first] }),
    };
  }
  if (type === 'AppendEntriesReply' && typeof success === 'boolean') {
    if (!success) return { ...plain, kind: 'append-nack' };
    const trigger = sender.type === 'handler' ? sender.event : undefined;
    return trigger?.type === 'message' && isHeartbeat(trigger.message)
      ? { ...plain, kind: 'heartbeat-ack' }
      : { ...plain, kind: 'append-ack', fields: indexField(matchIndex) };
  }
  // This kind has the shape for other messages.
  return { ...plain, kind: 'read-index', name: messageName(content) };
}

/** Returns the flights that an event sent or received, or that were in flight across it. */
export function flightsAt({ flights }: RunIndex, position: number): readonly Flight[] {
  const found: Flight[] = [];
  for (let sent = position; sent >= 0 && found.length < FLIGHTS_MAX; sent--)
    for (const flight of elementAt(flights, sent)) {
      const last = flight.arrivesAt === undefined ? sent + LOST_EVENTS : flight.received;
      if (position <= (last ?? Infinity)) found.push(flight);
    }
  return found.slice(0, FLIGHTS_MAX);
}

/**
 * Returns the messages to draw at `now` (ms). Their times are stretched, so that one that was just
 * sent or received is still on its link. A view's `id` is the position of its flight in `flights`.
 */
export function messageViews(
  { events }: RunIndex,
  flights: readonly Flight[],
  now: number,
): readonly MessageView[] {
  return flights.flatMap((flight, id): MessageView[] => {
    const { from, to, content, arrivesAt } = flight;
    const sender = elementAt(events, flight.sent);
    const view = { id, from, to, term: 0, ...appearanceOf(content, sender) };
    if (arrivesAt === undefined) {
      if (now > sender.at + 2 * HEALTHY_DELAY_MS) return [];
      const times = { sentAt: toMicros(now - 1), arrivesAt: toMicros(now + 1) };
      return [{ ...view, ...times, lost: { at: LOST_AT, reason: 'loss' } }];
    }
    // A client's repeated attempts are not events, so only their last moments are known.
    const isRetry = content === 'request' && arrivesAt - sender.at >= CLIENT_TIMEOUT_MS;
    const sentAt = isRetry ? arrivesAt - HEALTHY_DELAY_MS : sender.at;
    if (now < sentAt || now > arrivesAt) return [];
    const margin = Math.max(0.1, (arrivesAt - sentAt) / 4);
    // A message that has just been received stays clear of the response that it caused.
    const [start, end] =
      now === arrivesAt ? [now - 1, now + 1] : [sentAt - margin, arrivesAt + margin];
    const times = { sentAt: toMicros(start), arrivesAt: toMicros(end) };
    return [{ ...view, ...times, lost: undefined }];
  });
}
