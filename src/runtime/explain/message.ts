/** Explains whether a message is in flight, delivered or lost, and why. */

import {
  eventReason,
  commandOf,
  feedReasons,
  deliveryFact,
  deliveryOf,
  nameOf,
  simMemberAt,
  stateReason,
  type ExplainContext,
  type MessageDelivery,
} from '#runtime/explain/context.ts';
import { cutBefore, processStatusAt } from '#runtime/explain/connectivity.ts';
import { isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import type { WhyQuestion, WhyReason } from '#protocol/explain/why.ts';

interface Explanation {
  readonly question: WhyQuestion;
  readonly reasons: readonly WhyReason[];
  readonly root: IndexedEvent | undefined;
}

/**
 * Explains a peer message or a client call message.
 * @param sent the event that sent it
 */
export function whyMessage(context: ExplainContext, sent: IndexedEvent): Explanation | undefined {
  const journey = deliveryOf(context, sent);
  if (journey === undefined) return whyCallMessage(context, sent);
  const fact = deliveryFact(context, journey);
  if (fact.type !== 'message') return undefined;
  const { kind, from, to } = fact;
  const reasons = fact.state === 'lost' ? whyLost(context, journey) : [];
  return {
    question: { type: 'message', kind, from, to, state: fact.state },
    reasons: [
      journey.end === undefined
        ? stateReason(context, fact, sent)
        : eventReason(fact, journey.end.known),
      ...reasons,
    ],
    root: sent,
  };
}

/** Explains why a message was lost. */
export function whyLost(
  context: ExplainContext,
  { sent, from, to, end }: MessageDelivery,
): readonly WhyReason[] {
  if (end?.event.type !== 'message-lost') return [];
  const names = { from: nameOf(context, from), to: nameOf(context, to) };
  switch (end.event.reason) {
    case 'cut': {
      const cut = cutInFlight(context, from, to, sent, end.known);
      return cut === undefined
        ? []
        : [
            stateReason(context, { type: 'blocked', ...names }, cut.known, cut.when),
            ...feedReasons(context, cut.known),
          ];
    }
    case 'loss': {
      const changed = context.index.lastTrace(
        sent.place,
        ['link-changed'],
        (event) => event.from === from && event.to === to,
      );
      return [
        stateReason(context, { type: 'by-chance', ...names }, changed?.known, sent),
        ...feedReasons(context, changed?.known),
      ];
    }
    case 'tls':
      return [];
    case 'dead': {
      const { known } = processStatusAt(context, to, end.known.place);
      return feedReasons(context, known);
    }
    default: {
      const command = context.index.last(end.known.place, (known) => {
        const line = commandOf(known);
        return line?.type === 'message' && line.event === sent.id;
      });
      if (command !== undefined) return [eventReason({ type: 'dropped-by-user' }, command)];
      return [
        stateReason(
          context,
          { type: 'inbox-full', member: nameOf(context, to) },
          processStatusAt(context, to, end.known.place).known,
          end.known,
        ),
      ];
    }
  }
}

/**
 * Finds the partition that dropped a message. It existed at send time or started while the message
 * was in flight, and may have healed before the loss was detected.
 */
function cutInFlight(
  context: ExplainContext,
  from: number,
  to: number,
  sent: IndexedEvent,
  end: IndexedEvent,
): { readonly when: IndexedEvent; readonly known: IndexedEvent | undefined } | undefined {
  const changes = context.index
    .between(sent.place, end.place)
    .filter((known) => isTrace(known, ['network-partitioned', 'link-changed']));
  for (const when of [sent, ...changes]) {
    const { cut, known } = cutBefore(context, from, to, when.place + 1);
    if (cut) return { when, known };
  }
  return undefined;
}

/**
 * Explains a call message, response or watch event. Returns undefined if it is neither in flight
 * nor delivered.
 */
function whyCallMessage(context: ExplainContext, known: IndexedEvent): Explanation | undefined {
  const delivered = isTrace(known, ['call-delivered'])
    ? known
    : context.index.effectsOf(known.id).find((each) => isTrace(each, ['call-delivered']));
  const root = isTrace(known, ['call-delivered'])
    ? (context.index.get(known.cause) ?? known)
    : known;
  const arrived =
    delivered !== undefined &&
    delivered.place < context.end &&
    isTrace(delivered, ['call-delivered'])
      ? delivered
      : undefined;
  const names = callEnds(context, root, arrived?.trace);
  if (names === undefined || (arrived === undefined && isOver(context, root))) return undefined;
  const state = arrived === undefined ? ('travels' as const) : ('arrived' as const);
  const micros = arrived === undefined ? undefined : arrived.at - root.at;
  return {
    question: { type: 'message', ...names, state },
    reasons: [
      eventReason({ type: 'message', ...names, state, micros, loss: undefined }, arrived ?? root),
    ],
    root,
  };
}

/**
 * Returns whether a call message will never arrive, because it was refused or the client ended the
 * call.
 */
function isOver(context: ExplainContext, { id, actor, trace }: IndexedEvent): boolean {
  if (
    context.index
      .effectsOf(id)
      .some((each) => each.place < context.end && isTrace(each, ['message-lost']))
  )
    return true;
  if (trace === undefined || !('call' in trace)) return false;
  return (
    context.run.sim.core.clients
      .get('client' in trace ? trace.client : actor)
      ?.calls.has(trace.call) !== true
  );
}

type Ends = Pick<Extract<WhyQuestion, { readonly type: 'message' }>, 'kind' | 'from' | 'to'>;

function callEnds(
  context: ExplainContext,
  root: IndexedEvent,
  arrived: { readonly client: number; readonly member: number } | undefined,
): Ends | undefined {
  const event = root.trace;
  switch (event?.type) {
    case 'call-opened':
    case 'call-sent': {
      const member =
        arrived?.member ??
        context.run.sim.core.clients.get(root.actor)?.calls.get(event.call)?.member;
      return {
        kind: 'call',
        from: nameOf(context, root.actor),
        to:
          member === undefined || simMemberAt(context, member) === undefined
            ? ''
            : nameOf(context, member),
      };
    }
    case 'request-answered':
    case 'watch-created':
    case 'watch-cancelled':
      return {
        kind: 'reply',
        from: nameOf(context, root.actor),
        to: nameOf(context, event.client),
      };
    case 'watch-delivered':
      return {
        kind: 'watch-event',
        from: nameOf(context, root.actor),
        to: nameOf(context, event.client),
      };
    default:
      return undefined;
  }
}
