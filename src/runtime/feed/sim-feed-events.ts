/**
 * Converts simulator and member trace events into feed events. See raft-feed-events.ts for Raft
 * core events.
 */

import { eventActor, nodeId, type EventId } from '#base/brand.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { INNER_CLIENT } from '#etcd/server/state/outbox.ts';
import { decodeAs } from '#base/serializable.ts';
import { formatShownCommand } from '#runtime/feed/shown-command.ts';
import type { KeyWrites } from '#runtime/feed/key-writes.ts';
import type { PartialCalls } from '#runtime/feed/partial-calls.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { TraceEvent } from '#etcd/trace/event.ts';
import type { FeedEvent } from '#protocol/feed.ts';

/**
 * Details of earlier sends and writes, used to describe their later outcome. Mutable. The feed owns
 * it and bounds its size.
 */
export interface EventMemory {
  /** Raft messages, keyed by the ID of the send event. */
  readonly messages: Map<EventId, SentMessage>;
  /** Highest index that one member acknowledged to another, keyed by `from/to`. */
  readonly acknowledged: Map<string, number>;
  /** Writes in progress, keyed by `actor/op`. */
  readonly saves: Map<
    string,
    { readonly bytes: number; readonly entries: number; readonly lastIndex: number }
  >;
  /** Ticks missed during the current write, keyed by actor. */
  readonly lostTicks: Map<number, number>;
  readonly partialCalls: PartialCalls;
  readonly keyWrites: KeyWrites;
}

/** The message fields needed to describe its delivery or loss. */
export interface SentMessage {
  readonly kind: string;
  readonly term: number;
  readonly index: number;
  readonly entries: number;
  readonly reject: boolean;
}

const QUIET_LOSSES: ReadonlySet<string> = new Set([
  'MsgHeartbeat',
  'MsgHeartbeatResp',
  'MsgAppResp',
]);
type LossReason = Extract<FeedEvent, { readonly type: 'message-lost' }>['reason'];
const lossReason = (text: string): LossReason =>
  text === 'cut' || text === 'loss' || text === 'dead' || text === 'tls' ? text : 'dropped';
const memberSides = (text: string): readonly (readonly string[])[] =>
  text === '' ? [] : text.split(' / ').map((side) => side.split(','));

/**
 * Returns the feed event for a trace event, if any. Also returns the affected member if it is not
 * the event's actor.
 */
export function traceFeedEvent(
  event: TraceEvent,
  memory: EventMemory,
  actorNames: ActorNames,
  label: string,
): { readonly fact: FeedEvent; readonly member?: string } | undefined {
  return (
    simFeedEvent(event, memory, actorNames) ?? memberFeedEvent(event, memory, actorNames, label)
  );
}

function simFeedEvent(
  event: TraceEvent,
  memory: EventMemory,
  actorNames: ActorNames,
): { readonly fact: FeedEvent; readonly member?: string } | undefined {
  const at = (
    member: number,
    fact: FeedEvent,
  ): { readonly fact: FeedEvent; readonly member: string } => ({
    fact,
    member: actorNames.actorName(member),
  });
  switch (event.type) {
    case 'command': {
      // Encoded by the simulator.
      const line = formatShownCommand(decodeAs<SimCommand>(event.command));
      return line === undefined ? undefined : { fact: { type: 'command', line } };
    }
    case 'member-started':
      return at(event.member, { type: 'started', incarnation: event.incarnation });
    case 'member-killed':
      return at(event.member, { type: 'killed', powerLoss: event.powerLoss });
    case 'member-frozen':
      return at(event.member, { type: 'frozen' });
    case 'member-thawed':
      return at(event.member, { type: 'thawed' });
    case 'member-wiped':
      return at(event.member, { type: 'wiped' });
    case 'member-crashed':
      return at(event.member, { type: 'crashed', reason: event.reason });
    case 'member-stopped':
      return at(event.member, { type: 'stopped', reason: event.reason });
    case 'crash-point-armed':
      return at(event.member, {
        type: 'crash-armed',
        point: event.point,
        powerLoss: event.powerLoss,
      });
    case 'crash-point-reached':
      return at(event.member, {
        type: 'crash-point',
        point: event.point,
        powerLoss: event.powerLoss,
      });
    case 'disk-changed':
      return at(event.member, { type: 'disk-changed', setting: event.setting });
    case 'clock-changed':
      return at(event.member, { type: 'clock-changed', setting: event.setting });
    case 'timer-set':
      return at(event.member, { type: 'timer-set', ticks: event.ticks });
    case 'client-changed':
      return {
        fact: {
          type: 'client-changed',
          client: actorNames.actorName(event.client),
          blind: event.setting === 'retry=blind',
        },
      };
    case 'call-retried':
      return {
        fact: {
          type: 'retried',
          client: actorNames.actorName(event.client),
          endpoint: event.endpoint,
        },
      };
    case 'network-partitioned':
      return { fact: { type: 'partitioned', sides: memberSides(event.sides) } };
    case 'network-healed':
      return { fact: { type: 'healed' } };
    case 'link-changed':
      return {
        fact: {
          type: 'link-changed',
          from: actorNames.actorName(event.from),
          to: actorNames.actorName(event.to),
          setting: event.setting,
        },
      };
    case 'message-delivered': {
      const fact = acknowledged(event, memory, actorNames);
      return fact === undefined ? undefined : at(event.to, fact);
    }
    case 'message-lost': {
      const kind = memory.messages.get(event.cause)?.kind ?? '';
      if (kind === '' || QUIET_LOSSES.has(kind) || event.to === 0) return undefined;
      return at(event.from, {
        type: 'message-lost',
        from: actorNames.actorName(event.from),
        to: actorNames.actorName(event.to),
        kind,
        reason: lossReason(event.reason),
      });
    }
    default:
      return undefined;
  }
}

/** Reports an MsgAppResp that advances the follower's match index. */
function acknowledged(
  event: Extract<TraceEvent, { readonly type: 'message-delivered' }>,
  memory: EventMemory,
  actorNames: ActorNames,
): FeedEvent | undefined {
  const sent = memory.messages.get(event.cause);
  if (sent?.kind !== 'MsgAppResp' || sent.reject) return undefined;
  const key = `${event.from}/${event.to}`;
  if (sent.index <= (memory.acknowledged.get(key) ?? 0)) return undefined;
  memory.acknowledged.set(key, sent.index);
  return { type: 'acknowledged', index: sent.index, from: actorNames.actorName(event.from) };
}

function memberFeedEvent(
  event: TraceEvent,
  memory: EventMemory,
  actorNames: ActorNames,
  label: string,
): { readonly fact: FeedEvent } | undefined {
  const actor = eventActor(event.id);
  const client = (number: number): string => actorNames.actorName(number);
  // Skip requests that a member sends to itself to implement locks.
  if ('client' in event && event.client === INNER_CLIENT) return undefined;
  switch (event.type) {
    case 'message-sent':
      memory.messages.set(event.id, {
        kind: event.message,
        term: event.term,
        index: event.index,
        entries: event.entries,
        reject: event.reject,
      });
      if (event.message !== 'MsgApp' || event.entries === 0) return undefined;
      return {
        fact: {
          type: 'replicated',
          index: event.index + event.entries,
          count: event.entries,
          to: [actorNames.nodeName(nodeId(event.to))],
        },
      };
    case 'save-submitted':
      memory.saves.set(`${actor}/${event.op}`, {
        bytes: event.bytes,
        entries: event.entries,
        lastIndex: event.lastIndex,
      });
      return undefined;
    case 'save-completed':
      return saved(actor, event.op, memory);
    case 'tick-lost':
      memory.lostTicks.set(actor, (memory.lostTicks.get(actor) ?? 0) + 1);
      return undefined;
    case 'snapshot-applied':
      return { fact: { type: 'snapshot-applied', index: event.index } };
    case 'log-compacted':
      return { fact: { type: 'log-compacted', index: event.index } };
    case 'recovered':
      return {
        fact: {
          type: 'recovered',
          entries: event.entries,
          lastIndex: event.lastIndex,
          commit: event.commit,
        },
      };
    case 'applied':
      return {
        fact: {
          type: 'applied',
          index: event.index,
          entryTerm: event.term,
          label:
            label === '' && event.what !== 'empty' ? appliedText(event.what, event.key) : label,
          revision: event.revision,
        },
      };
    case 'request-received':
      return { fact: { type: 'request', client: client(event.client), label } };
    case 'request-proposed':
      return event.forwarded
        ? { fact: { type: 'forwarded', to: actorNames.nodeName(nodeId(event.to)), label } }
        : undefined;
    case 'request-answered':
      return {
        fact: {
          type: 'answered',
          client: client(event.client),
          label,
          ok: event.code === 0,
          error: event.message,
          revision: event.revision,
          isKeyWrite: memory.keyWrites.take(event.client, event.call),
          ...(memory.partialCalls.has(event.client, event.call) && { mayStillFail: true }),
        },
      };
    case 'watch-created':
      return {
        fact: {
          type: 'watch-created',
          client: client(event.client),
          // A watch on all keys starts at the zero byte.
          label: fromUtf8(event.key).replace('\0', '') || '""',
          startRevision: event.startRevision,
        },
      };
    case 'watch-delivered':
      return {
        fact: {
          type: 'watch-fired',
          client: client(event.client),
          revision: event.revision,
          events: event.events,
        },
      };
    case 'watch-cancelled':
      return {
        fact: { type: 'watch-cancelled', client: client(event.client), reason: event.reason },
      };
    default:
      return undefined;
  }
}

const appliedText = (what: string, key: Uint8Array): string =>
  key.length === 0 ? what : `${what} ${fromUtf8(key)}`;

function saved(
  actor: number,
  op: number,
  memory: EventMemory,
): { readonly fact: FeedEvent } | undefined {
  const save = memory.saves.get(`${actor}/${op}`);
  memory.saves.delete(`${actor}/${op}`);
  const lost = memory.lostTicks.get(actor) ?? 0;
  memory.lostTicks.delete(actor);
  if (lost > 0) return { fact: { type: 'ticks-lost', count: lost } };
  return save === undefined || save.entries === 0
    ? undefined
    : { fact: { type: 'saved', bytes: save.bytes, lastIndex: save.lastIndex } };
}
