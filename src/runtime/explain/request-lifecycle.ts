/** Derives a request's timed lifecycle stages from the trace. */

import { nameOf, type ExplainContext, type MessageDelivery } from '#runtime/explain/context.ts';
import { isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import { outcomeOf, traceRequest, type RequestTrace } from '#runtime/explain/request-trace.ts';
import type { SaveTrace } from '#runtime/explain/save-trace.ts';
import { labelOf } from '#runtime/explain/request.ts';
import type {
  LifecycleStage,
  LifecycleStageKind,
  RequestLifecycle,
  RequestSummary,
} from '#protocol/explain/request-lifecycle.ts';
import { isStreamCall } from '#runtime/frame/stream-calls.ts';

/** Maximum requests to list. */
const LISTED_MAX = 40;

function summaryOf(context: ExplainContext, trace: RequestTrace): RequestSummary {
  const end = trace.ended?.known ?? trace.failed?.known ?? trace.cancelled;
  return {
    id: trace.opened.known.id,
    label: labelOf(context, trace),
    client: nameOf(context, trace.client),
    at: trace.opened.known.at,
    micros: end === undefined ? undefined : end.at - trace.opened.known.at,
    outcome: outcomeOf(trace),
  };
}

/** Returns recent requests, newest first, excluding long-lived streams. */
export function requestsOf(context: ExplainContext): readonly RequestSummary[] {
  const found: RequestSummary[] = [];
  for (let place = context.end; found.length < LISTED_MAX;) {
    const opened = context.index.lastTrace(
      place,
      ['call-opened'],
      (event) => !isStreamCall(event.method),
    );
    if (opened === undefined) break;
    place = opened.known.place;
    found.push(briefOf(context, opened.known));
  }
  return found;
}

/** Summarizes a request without tracing its log entry, which the list does not show. */
function briefOf(context: ExplainContext, opened: IndexedEvent): RequestSummary {
  const call = isTrace(opened, ['call-opened']) ? opened.trace.call : 0;
  const end = context.index.between(opened.place, context.end).find((known) => {
    if (known.trace === undefined || !('call' in known.trace) || known.trace.call !== call)
      return false;
    if (known.trace.type === 'call-failed') return known.trace.client === opened.actor;
    return (
      known.actor === opened.actor &&
      (known.trace.type === 'call-ended' || known.trace.type === 'call-cancelled')
    );
  });
  const event = end?.trace;
  const outcome =
    event === undefined
      ? 'waiting'
      : event.type === 'call-ended'
        ? event.code === 0
          ? 'done'
          : 'failed'
        : event.type === 'call-cancelled'
          ? 'given-up'
          : 'failed';
  const method = isTrace(opened, ['call-opened'])
    ? (opened.trace.method.split('/').at(-1) ?? '')
    : '';
  return {
    id: opened.id,
    label: opened.label === '' ? method : opened.label,
    client: nameOf(context, opened.actor),
    at: opened.at,
    micros: end === undefined ? undefined : end.at - opened.at,
    outcome,
  };
}

/** Collects stages. `decisive` contains the events on the response's critical path. */
class Stages {
  readonly #context: ExplainContext;
  readonly #decisive: ReadonlySet<number>;
  readonly list: LifecycleStage[] = [];

  constructor(context: ExplainContext, decisive: ReadonlySet<number>) {
    this.#context = context;
    this.#decisive = decisive;
  }

  /** Adds a stage between two events. `end` is undefined if it is still in progress. */
  span(
    kind: LifecycleStageKind,
    actor: number,
    begin: IndexedEvent | undefined,
    end: IndexedEvent | undefined,
    origin?: number,
  ): void {
    if (begin === undefined) return;
    const decisive =
      this.#decisive.has(begin.id) || (end !== undefined && this.#decisive.has(end.id));
    this.list.push({
      kind,
      lane: nameOf(this.#context, actor),
      origin: origin === undefined ? undefined : nameOf(this.#context, origin),
      from: begin.at,
      to: end?.at,
      event: begin.id,
      lost: false,
      decisive,
    });
  }

  journey(kind: LifecycleStageKind, journey: MessageDelivery | undefined): void {
    if (journey === undefined) return;
    this.span(kind, journey.to, journey.sent, journey.end?.known, journey.from);
    const last = this.list.at(-1);
    if (last !== undefined && journey.end?.event.type === 'message-lost')
      this.list[this.list.length - 1] = { ...last, lost: true };
  }

  save(actor: number, save: SaveTrace | undefined): void {
    this.span('save', actor, save?.submitted, save?.completed);
  }
}

/** Returns the event IDs on the critical path from the call to its response. */
function decisiveOf(context: ExplainContext, trace: RequestTrace): ReadonlySet<number> {
  const ids = new Set<number>();
  for (const start of [trace.ended?.known, trace.reply, trace.answered?.known]) {
    for (
      let known = start;
      known !== undefined && !ids.has(known.id);
      known = context.index.get(known.cause)
    )
      ids.add(known.id);
  }
  return ids;
}

/**
 * Returns a request's lifecycle, or undefined if it is no longer retained.
 * @param id the event that opened the call
 */
export function requestLifecycleOf(
  context: ExplainContext,
  id: number,
): RequestLifecycle | undefined {
  const trace = traceRequest(context, id);
  if (trace === undefined) return undefined;
  const stages = new Stages(context, decisiveOf(context, trace));
  const member = trace.received?.actor ?? trace.delivered?.event.member;
  stages.span(
    'call',
    member ?? trace.client,
    trace.opened.known,
    trace.delivered?.known,
    trace.client,
  );
  addRead(stages, trace);
  addWrite(stages, context, trace);
  if (trace.answered !== undefined)
    stages.span(
      'answer',
      trace.client,
      trace.answered.known,
      trace.reply ?? trace.ended?.known,
      trace.answered.known.actor,
    );
  for (const delivery of trace.watched) {
    const arrived = context.index
      .effectsOf(delivery.id)
      .find((known) => isTrace(known, ['call-delivered']) && known.place < context.end);
    if (isTrace(delivery, ['watch-delivered']))
      stages.span('watch', delivery.trace.client, delivery, arrived, delivery.actor);
  }
  return {
    ...summaryOf(context, trace),
    member: member === undefined ? undefined : nameOf(context, member),
    entry: trace.index,
    error: trace.answered?.event.message ?? trace.ended?.event.message ?? '',
    revision: trace.answered?.event.revision ?? 0,
    stages: stages.list
      .map((stage, place) => ({ stage, place }))
      .sort((a, b) => a.stage.from - b.stage.from || a.place - b.place)
      .map(({ stage }) => stage),
  };
}

function addRead(stages: Stages, { readWaiting, readConfirmed, answered }: RequestTrace): void {
  if (readWaiting === undefined) return;
  stages.span('read-index', readWaiting.actor, readWaiting, readConfirmed?.known);
  if (
    readConfirmed !== undefined &&
    (answered === undefined || answered.known.at > readConfirmed.known.at)
  )
    stages.span('apply', readWaiting.actor, readConfirmed.known, answered?.known);
}

function addWrite(stages: Stages, context: ExplainContext, trace: RequestTrace): void {
  const { appended, leader, commit } = trace;
  stages.journey('forward', trace.forward);
  if (appended === undefined || leader === undefined) return;
  stages.span('append', leader, appended.known, appended.known);
  stages.save(leader, trace.leaderSave);
  for (const { actor, sent, save, ack } of trace.replicas) {
    stages.journey('replicate', sent);
    stages.save(actor, save);
    stages.journey('acknowledge', ack);
  }
  if (commit === undefined) return;
  stages.span('commit', leader, commit.known, commit.known);
  for (const delivery of trace.commitNotices)
    stages.span(
      'tell',
      delivery.actor,
      sendingBehind(context, delivery) ?? commit.known,
      delivery,
      leader,
    );
  for (const applied of trace.applied)
    stages.span('apply', applied.actor, applicableFrom(trace, commit.known, applied), applied);
}

/**
 * Returns the event from which a member could apply an entry: the commit notification in the trace,
 * or the apply itself if it learned of the commit earlier.
 */
function applicableFrom(
  { commitNotices }: RequestTrace,
  committed: IndexedEvent,
  applied: IndexedEvent,
): IndexedEvent {
  const news = commitNotices.find(({ actor }) => actor === applied.actor) ?? committed;
  return news.place < applied.place ? news : applied;
}

/** Returns the send event of the message that notified a member of the commit. */
function sendingBehind(context: ExplainContext, delivery: IndexedEvent): IndexedEvent | undefined {
  const delivered = context.index.get(delivery.cause);
  return delivered !== undefined && isTrace(delivered, ['message-delivered'])
    ? context.index.get(delivered.trace.sent)
    : undefined;
}
