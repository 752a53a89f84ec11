/**
 * Entry point for explaining a selection and finding its related events. Read-only and not traced.
 */

import { eventActor, type EventId } from '#base/brand.ts';
import { arrangeReasons } from '#runtime/explain/arrange-reasons.ts';
import { isEnding } from '#runtime/explain/ended-faults.ts';
import { isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import {
  feedReasons,
  nameOf,
  type ExplainContext,
  type Explanation,
} from '#runtime/explain/context.ts';
import { inspectMember, memberLog, memberMetrics } from '#runtime/explain/member-inspection.ts';
import { relatedTo } from '#runtime/explain/related.ts';
import { isHealed } from '#runtime/explain/repair-changes.ts';
import { whyRepaired } from '#runtime/explain/repair.ts';
import { requestLifecycleOf, requestsOf } from '#runtime/explain/request-lifecycle.ts';
import { whyCluster, whyMember, whyEntryNow } from '#runtime/explain/cluster.ts';
import { whyKey, whyLease, whyWatch } from '#runtime/explain/data.ts';
import { whyLeads } from '#runtime/explain/election-win.ts';
import { winOf } from '#runtime/explain/election.ts';
import { chainOf, eventReasons } from '#runtime/explain/event.ts';
import { whyLink } from '#runtime/explain/link.ts';
import { whyMessage } from '#runtime/explain/message.ts';
import { recordedFailure, REQUEST_MICROS, whyRecorded } from '#runtime/explain/request-record.ts';
import { callOfEvent, whyClient, whyRequest } from '#runtime/explain/request.ts';
import { questionWithTense, reasonWithTense } from '#runtime/explain/tense.ts';
import { LINE_MICROS } from '#protocol/repair-commands.ts';
import type { Selection } from '#protocol/selection.ts';
import type { WhyExplanation, WhyReason } from '#protocol/explain/why.ts';
import { happened } from '#runtime/explain/fault-reasons.ts';

/** Explains the selection, or the cluster if nothing is selected. */
async function whyOf(
  context: ExplainContext,
  selection: Selection | undefined,
): Promise<WhyExplanation> {
  const explain = async (): Promise<Explanation | undefined> =>
    (await explainSelection(context, selection)) ?? explainByReplay(context, selection);
  const part = (selection && (await whyRecorded(context, selection, explain))) ??
    (await explain()) ?? {
      question: { type: 'forgotten' },
      reasons: [],
      root: undefined,
    };
  const { question, root, rootIn = context } = part;
  const causes = root === undefined ? [] : chainOf(rootIn, root);
  // A message was sent because of the event before it.
  const trigger =
    question.type === 'message' && question.state !== 'lost' ? causes.slice(0, 1) : [];
  const { reasons, moments } = arrangeReasons(
    question,
    // Facts about the displayed time need no timestamp.
    distinct([...trigger, ...part.reasons]).map((reason) =>
      reason.of === context.now ? { ...reason, of: undefined } : reason,
    ),
  );
  const known = new Set(
    reasons.filter(({ fact }) => fact.type === 'happened').map(({ event }) => event),
  );
  const chain = distinct([...moments, ...causes]).filter(({ event }) => !known.has(event));
  return {
    question: questionWithTense(context, question),
    reasons: reasons.map((reason) => reasonWithTense(context, reason)),
    chain: chain.map((reason) => reasonWithTense(context, reason)),
  };
}

async function explainSelection(
  context: ExplainContext,
  selection: Selection | undefined,
): Promise<Explanation | undefined> {
  switch (selection?.type) {
    case undefined:
      return whyCluster(context);
    case 'member':
      return whyMember(context, selection.name);
    case 'event':
      return whyEvent(context, selection.id);
    case 'message': {
      const known = context.index.get(selection.id);
      return known && (whyMessage(context, known) ?? whyHiddenEvent(context, known));
    }
    case 'entry':
      return whyEntryNow(context, selection.member, selection.index, selection.term);
    case 'request':
      return whyRequest(context, selection.id);
    case 'link':
      return whyLink(context, selection.from, selection.to);
    case 'client':
      return whyClient(context, selection.name);
    case 'key':
      return whyKey(context, selection.key);
    case 'lease':
      return whyLease(context, selection.id);
    case 'watch':
      return whyWatch(context, selection.member, selection.client, selection.call, selection.watch);
    case 'term':
      return whyTerm(context, selection.term);
  }
}

/** Longer than a response takes to reach its client. */
const RESPONSE_MICROS = 500_000;

/** How far back a replay looks for the fault before a step-down or repair. */
const FAULT_MICROS = 20_000_000;

/** Each run's last answer that needed a replay, because the page repeats its queries. */
const replayed = new WeakMap<
  ExplainContext['run'],
  { readonly id: number; readonly at: number; readonly answer: Explanation }
>();

/** Explains an event that is no longer retained by replaying its time. */
async function explainByReplay(
  context: ExplainContext,
  selection: Selection | undefined,
): Promise<Explanation | undefined> {
  if (
    selection?.type !== 'event' ||
    context.index.get(selection.id) !== undefined ||
    selection.at > context.now
  )
    return undefined;
  const { id, at } = selection;
  const items = context.run.recentFacts.filter((item) => item.id === id);
  const kinds = items.map(({ fact }) => fact.type);
  // Until its response arrives, a request would be explained as hanging.
  const isAnswer = kinds.includes('answered') && at + RESPONSE_MICROS < context.now;
  // Only the next command shows whether a timer was set by a repair.
  const isTimer = kinds.includes('timer-set');
  const until = Math.min(
    context.now,
    at + (isAnswer ? RESPONSE_MICROS : isTimer ? LINE_MICROS : 0),
  );
  const last = replayed.get(context.run);
  if (last?.id === id && last.at === until) return last.answer;
  // An event selection holds an event ID.
  const actor = eventActor(id as EventId);
  // A failed request is selected by the event that opened it, and the time at which it ended.
  const isCall = context.run.sim.core.clients.has(actor);
  const endedAt = recordedFailure(context, id)?.at ?? at;
  const endsFault =
    isTimer ||
    kinds.includes('stepped-down') ||
    items.some((item) => isEnding(item) || isHealed(context, item));
  const micros = isCall || isAnswer ? REQUEST_MICROS : endsFault ? FAULT_MICROS : undefined;
  const since = micros === undefined ? undefined : Math.max(0, endedAt - micros);
  const then = await context.earlier(until, since);
  const answer = then && ((await whyEvent(then, id)) ?? (await whyLastResponder(then, actor)));
  if (answer !== undefined) replayed.set(context.run, { id, at: until, answer });
  return answer;
}

/** Explains the member that has just ended a stream, if the stream's start is out of reach. */
async function whyLastResponder(
  context: ExplainContext,
  client: number,
): Promise<Explanation | undefined> {
  const answered = context.index.lastTrace(
    context.end,
    ['request-answered'],
    (event) => event.client === client && event.message !== '',
  );
  if (answered === undefined || context.now - answered.known.at > RESPONSE_MICROS) return undefined;
  const { known } = answered;
  const item = context.index.itemOf(known.id);
  const member = await whyMember(context, nameOf(context, known.actor));
  return item && member && { ...member, question: { type: 'event', item } };
}

/** Explains an event. Request and response events are explained as their request. */
async function whyEvent(context: ExplainContext, id: number): Promise<Explanation | undefined> {
  const known = context.index.get(id);
  if (known === undefined) return undefined;
  if (isTrace(known, ['request-received', 'request-answered', 'request-proposed', 'call-opened'])) {
    const call = callOfEvent(context, known);
    const request = call === undefined ? undefined : await whyRequest(context, call.id);
    if (request !== undefined) return request;
  }
  const message = isTrace(known, ['message-sent']) ? whyMessage(context, known) : undefined;
  if (message !== undefined) return message;
  // A trace that starts after a leader's election does not show its role change as a step-down.
  const item =
    context.index.itemOf(id) ??
    context.run.recentFacts.find((each) => each.id === id && each.fact.type === 'stepped-down');
  if (item === undefined) return whyHiddenEvent(context, known);
  if (item.fact.type === 'lease-expired')
    return { question: { type: 'event', item }, reasons: [happened(item)], root: known };
  const repair = whyRepaired(context, known, item);
  if (repair !== undefined) return repair;
  const reasons =
    item.fact.type === 'became-leader'
      ? await whyLeads(context, known)
      : eventReasons(context, known);
  return { question: { type: 'event', item }, reasons, root: known };
}

/**
 * Explains an event without a feed item, which reasons and log lines can link to. Falls back to, in
 * order: its message or request, a feed item from the same step, its cause, and its member.
 */
async function whyHiddenEvent(
  context: ExplainContext,
  known: IndexedEvent,
): Promise<Explanation | undefined> {
  if (isTrace(known, ['message-delivered', 'message-lost']))
    return whyEvent(context, known.trace.sent);
  const call = callOfEvent(context, known);
  if (call !== undefined) return whyRequest(context, call.id);
  const reported = context.index
    .effectsOf(known.cause)
    .findLast(
      ({ id, actor, at }) =>
        actor === known.actor && at === known.at && context.index.itemOf(id) !== undefined,
    );
  const actor =
    known.trace !== undefined && 'member' in known.trace ? known.trace.member : known.actor;
  return (
    (await whyEvent(context, reported?.id ?? known.cause)) ??
    whyMember(context, nameOf(context, actor))
  );
}

async function whyTerm(context: ExplainContext, term: number): Promise<Explanation> {
  const won = await winOf(context, term);
  if (won !== undefined) {
    const { q: then, known } = won;
    return {
      question: { type: 'term', term },
      reasons: [...(await whyLeads(context, known, then)), ...feedReasons(then, known)],
      root: known,
      rootIn: then,
    };
  }
  const began = context.index.last(
    context.end,
    (known) => known.raft?.type === 'became-candidate' && known.raft.term === term,
  );
  return {
    question: { type: 'term', term },
    reasons: [
      ...feedReasons(context, began),
      ...(began === undefined ? [] : eventReasons(context, began)),
    ],
    root: began,
  };
}

/** Removes duplicate reasons. */
function distinct(reasons: readonly WhyReason[]): readonly WhyReason[] {
  const seen = new Set<string>();
  return reasons.filter(({ fact, event }) => {
    const key = fact.type === 'happened' ? `event/${event}` : JSON.stringify(fact);
    if (seen.has(key)) return false;
    seen.add(key);
    return true;
  });
}

/** All explanation queries. This module is loaded on first use. */
export const explainQueries = {
  why: whyOf,
  related: relatedTo,
  requests: requestsOf,
  life: requestLifecycleOf,
  member: inspectMember,
  log: memberLog,
  metrics: memberMetrics,
};
export type ExplainQueries = typeof explainQueries;
