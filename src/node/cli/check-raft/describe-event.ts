/** Describes an event of a run: what happened, how the state changed, and what the member sent. */

import type { Labels } from '#node/cli/check-raft/labels.ts';
import type {
  ClientReply,
  ClientRequest,
  RaftMessage,
  RaftState,
  Snapshot,
} from '#protocol/build-raft/handler.ts';
import type { HandlerRan, RunEvent } from '#protocol/build-raft/run.ts';
import { shorten } from '#base/text/shorten.ts';

const VALUE_CHARACTERS_MAX = 40;
const LOG_ENTRIES_MAX = 12;

export interface DescribedEvent {
  readonly id: number;
  readonly at: number;
  readonly text: string;
  readonly details: readonly string[];
  readonly debug: readonly string[];
  /** Whether the explanation refers to it. */
  readonly cited: boolean;
}

function brief(value: unknown): string {
  const text = JSON.stringify(value);
  return shorten(text, VALUE_CHARACTERS_MAX);
}

function requestText({ seq, operation }: ClientRequest): string {
  const value = operation.type === 'get' ? '' : ` ${brief(operation.value)}`;
  return `#${seq} (${operation.type} ${operation.key}${value})`;
}

const replyText = (seq: number, reply: ClientReply): string =>
  `#${seq} (${reply.ok ? `ok ${brief(reply.value)}` : 'ok: false'})`;

/** Shows only the length of an array, since it is usually a list of entries. */
function messageText({ type, ...fields }: RaftMessage): string {
  const parts = Object.entries(fields).map(
    ([name, value]) => `${name}=${Array.isArray(value) ? `[${value.length}]` : brief(value)}`,
  );
  return `${type}(${parts.join(' ')})`;
}

const snapshotText = (snapshot: Snapshot | undefined): string =>
  snapshot === undefined ? 'undefined' : `(index=${snapshot.index} term=${snapshot.term})`;

/** Shows the term of each entry after the snapshot, as the paper's figures do. */
function logText({ log, snapshot }: RaftState['persistent']): string {
  const first = Math.max(1 + (snapshot?.index ?? 0), log.length - LOG_ENTRIES_MAX);
  const terms = log.slice(first).map(({ term }) => `t${term}`);
  return `[${first > 1 ? `…${first}: ` : ''}${terms.join(' ')}]`;
}

const fieldsOf = ({ persistent, volatile }: RaftState): Readonly<Record<string, string>> => ({
  role: volatile.role,
  currentTerm: String(persistent.currentTerm),
  votedFor: String(persistent.votedFor),
  log: logText(persistent),
  snapshot: snapshotText(persistent.snapshot),
  commitIndex: String(volatile.commitIndex),
  lastApplied: String(volatile.lastApplied),
});

function detailsOf({ before, after, effects }: HandlerRan, labels: Labels): string[] {
  const old = fieldsOf(before);
  const changes = Object.entries(fieldsOf(after))
    .filter(([name, value]) => value !== old[name])
    .map(([name, value]) => `${name} ${old[name]} → ${value}`);
  const receivers = new Map<string, string[]>();
  const send = (what: string, to: string): void => void receivers.getOrInsert(what, []).push(to);
  const applied: number[] = [];
  const storage = new Set<string>();
  for (const effect of effects) {
    if (effect.type === 'restore') storage.add(labels.restores(snapshotText(effect.snapshot)));
    if (effect.type === 'persist') storage.add(labels.persists);
    if (effect.type === 'persistLater') storage.add(labels.persistsLater(effect.tag));
    if (effect.type === 'send') send(effect.message.type, effect.to);
    if (effect.type === 'reply') send(replyText(effect.seq, effect.reply), effect.clientId);
    if (effect.type === 'apply') applied.push(effect.index);
  }
  return [
    changes.join(', '),
    ...storage,
    applied.length === 0 ? '' : labels.applies(applied.join(', ')),
    ...[...receivers].map(([what, to]) => labels.sends(what, [...new Set(to)].join(', '))),
  ].filter((line) => line !== '');
}

function callText({ member, event }: HandlerRan, labels: Labels): string {
  switch (event.type) {
    case 'start':
      return labels.starts(member);
    case 'timer':
      return labels.timer(member, brief(event.name));
    case 'message':
      return labels.receives(member, messageText(event.message), event.from);
    case 'persisted':
      return labels.persisted(member, event.tag);
    case 'request':
      return labels.receives(member, requestText(event.request), event.request.clientId);
  }
}

function eventText(event: RunEvent, labels: Labels): string {
  switch (event.type) {
    case 'handler':
      return callText(event, labels);
    case 'crash':
      return labels.crashes(event.member);
    case 'invoke':
      return labels.begins(event.request.clientId, requestText(event.request));
    case 'response': {
      const { request, reply, member } = event;
      return labels.receives(request.clientId, replyText(request.seq, reply), member);
    }
  }
}

export function describeEvent(
  event: RunEvent,
  labels: Labels,
): Omit<DescribedEvent, 'id' | 'cited'> {
  const [at, text] = [Math.round(event.at), eventText(event, labels)];
  if (event.type === 'crash' && event.disk !== undefined) {
    const { currentTerm, votedFor } = event.disk;
    const saved = `currentTerm ${currentTerm}, votedFor ${votedFor}, log ${logText(event.disk)}`;
    return { at, text, details: [labels.onDisk(saved)], debug: [] };
  }
  if (event.type !== 'handler') return { at, text, details: [], debug: [] };
  const debug = event.effects.flatMap((effect) => (effect.type === 'debug' ? effect.text : []));
  return { at, text, details: detailsOf(event, labels), debug };
}
