/** Why a message travels, arrived or was lost, and what led to it. */

import {
  about,
  commandOf,
  happened,
  journeyFact,
  journeyOf,
  nameOf,
  slotAt,
  state,
  type Inquiry,
  type Journey,
} from '#runtime/why/inquiry.ts';
import { cutBefore, lifeBefore } from '#runtime/why/reach.ts';
import { isTrace, type Known } from '#runtime/why/event-index.ts';
import type { WhyQuestion, WhyReason } from '#protocol/why/why.ts';

interface Answer {
  readonly question: WhyQuestion;
  readonly reasons: readonly WhyReason[];
  readonly root: Known | undefined;
}

/** A message between members. @param sent the event that sent it */
export function whyMessage(q: Inquiry, sent: Known): Answer | undefined {
  const journey = journeyOf(q, sent);
  if (journey === undefined) return whyCallMessage(q, sent);
  const fact = journeyFact(q, journey);
  if (fact.type !== 'message') return undefined;
  const { kind, from, to } = fact;
  const reasons = fact.state === 'lost' ? whyLost(q, journey) : [];
  return {
    question: { type: 'message', kind, from, to, state: fact.state },
    reasons: [journey.end === undefined ? state(q, fact, sent) : about(fact, journey.end.known), ...reasons],
    root: sent,
  };
}

/** Why it did not get there. */
export function whyLost(q: Inquiry, { sent, from, to, end }: Journey): readonly WhyReason[] {
  if (end?.event.type !== 'message-lost') return [];
  const names = { from: nameOf(q, from), to: nameOf(q, to) };
  switch (end.event.reason) {
    case 'cut': {
      const cut = cutOnTheWay(q, from, to, sent, end.known);
      return cut === undefined ? [] : [state(q, { type: 'blocked', ...names }, cut.known, cut.when), ...happened(q, cut.known)];
    }
    case 'loss': {
      const changed = q.index.lastTrace(sent.place, ['link-changed'], (event) => event.from === from && event.to === to);
      return [state(q, { type: 'by-chance', ...names }, changed?.known, sent), ...happened(q, changed?.known)];
    }
    case 'tls':
      return [];
    case 'dead': {
      const { known } = lifeBefore(q, to, end.known.place);
      return happened(q, known);
    }
    default: {
      const command = q.index.last(end.known.place, (known) => {
        const line = commandOf(known);
        return line?.type === 'message' && line.event === sent.id;
      });
      if (command !== undefined) return [about({ type: 'dropped-by-visitor' }, command)];
      return [state(q, { type: 'inbox-full', member: nameOf(q, to) }, lifeBefore(q, to, end.known.place).known, end.known)];
    }
  }
}

/**
 * The cut that took a message: it was there when that was sent, or came while it was under way, and may have been
 * mended before the loss is noticed.
 */
function cutOnTheWay(
  q: Inquiry,
  from: number,
  to: number,
  sent: Known,
  end: Known,
): { readonly when: Known; readonly known: Known | undefined } | undefined {
  const changes = q.index.between(sent.place, end.place).filter((known) => isTrace(known, ['network-partitioned', 'link-changed']));
  for (const when of [sent, ...changes]) {
    const { cut, known } = cutBefore(q, from, to, when.place + 1);
    if (cut) return { when, known };
  }
  return undefined;
}

/** A piece of a call, an answer or a watch event; undefined for one that neither travels nor arrived. */
function whyCallMessage(q: Inquiry, known: Known): Answer | undefined {
  const delivered = isTrace(known, ['call-delivered'])
    ? known
    : q.index.effectsOf(known.id).find((each) => isTrace(each, ['call-delivered']));
  const root = isTrace(known, ['call-delivered']) ? (q.index.get(known.cause) ?? known) : known;
  const arrived = delivered !== undefined && delivered.place < q.end && isTrace(delivered, ['call-delivered']) ? delivered : undefined;
  const names = callEnds(q, root, arrived?.trace);
  if (names === undefined || (arrived === undefined && isOver(q, root))) return undefined;
  const state = arrived === undefined ? ('travels' as const) : ('arrived' as const);
  const micros = arrived === undefined ? undefined : arrived.at - root.at;
  return {
    question: { type: 'message', ...names, state },
    reasons: [about({ type: 'message', ...names, state, micros, loss: undefined }, arrived ?? root)],
    root,
  };
}

/** Whether a piece of a call will not arrive any more: it was refused, or its client has ended the call. */
function isOver(q: Inquiry, { id, actor, trace }: Known): boolean {
  if (q.index.effectsOf(id).some((each) => each.place < q.end && isTrace(each, ['message-lost']))) return true;
  if (trace === undefined || !('call' in trace)) return false;
  return q.run.world.core.clients.get('client' in trace ? trace.client : actor)?.calls.has(trace.call) !== true;
}

type Ends = Pick<Extract<WhyQuestion, { readonly type: 'message' }>, 'kind' | 'from' | 'to'>;

function callEnds(q: Inquiry, root: Known, arrived: { readonly client: number; readonly member: number } | undefined): Ends | undefined {
  const event = root.trace;
  switch (event?.type) {
    case 'call-opened':
    case 'call-sent': {
      const member = arrived?.member ?? q.run.world.core.clients.get(root.actor)?.calls.get(event.call)?.member;
      return {
        kind: 'call',
        from: nameOf(q, root.actor),
        to: member === undefined || slotAt(q, member) === undefined ? '' : nameOf(q, member),
      };
    }
    case 'request-answered':
      return { kind: 'reply', from: nameOf(q, root.actor), to: nameOf(q, event.client) };
    case 'watch-delivered':
    case 'watch-created':
    case 'watch-cancelled':
      return { kind: 'watch-event', from: nameOf(q, root.actor), to: nameOf(q, event.client) };
    default:
      return undefined;
  }
}
