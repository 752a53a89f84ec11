/**
 * Why a request hangs, failed or is done: where it stands between its client, its member, the leader, the log, the
 * store and back.
 */

import { endpointOf } from '#base/text/member-urls.ts';
import { NO_NODE, nodeId } from '#base/brand.ts';
import type { Slot } from '#sim/state/slot.ts';
import { about, askRaft, happened, journeyReason, nameOf, slotAt, state, type Inquiry } from '#runtime/why/inquiry.ts';
import { cutBefore, lifeBefore, notServing, silenceOf } from '#runtime/why/reach.ts';
import { isTrace, type Known } from '#runtime/why/event-index.ts';
import { isStreamCall, outcomeOf, traceRequest, type RequestTrace } from '#runtime/why/request-trace.ts';
import { whyEntryNow, whyNoLeader } from '#runtime/why/cluster.ts';
import { hasLost, whyCommitted, whyStale } from '#runtime/why/replication.ts';
import type { WhyQuestion, WhyReason } from '#protocol/why/why.ts';

interface Answer {
  readonly question: WhyQuestion;
  readonly reasons: readonly WhyReason[];
  readonly root: Known | undefined;
}

/** @param id the event that opened its call */
export async function whyRequest(q: Inquiry, id: number): Promise<Answer | undefined> {
  const trace = traceRequest(q, id);
  if (trace === undefined) return undefined;
  const member = trace.delivered === undefined ? memberAsked(q, trace)?.name : nameOf(q, trace.delivered.event.member);
  const outcome = outcomeOf(trace);
  const state = isStreamCall(trace.opened.event.method) ? (STREAM_STATES[outcome] ?? outcome) : outcome;
  const question: WhyQuestion = { type: 'request', label: labelOf(trace), member, state };
  return { question, ...(await requestReasons(q, trace, state)) };
}

/** A stream is done or given up when its client ends it. */
const STREAM_STATES: Partial<Record<string, 'streams' | 'closed'>> = { waiting: 'streams', done: 'closed', 'given-up': 'closed' };

async function requestReasons(
  q: Inquiry,
  trace: RequestTrace,
  what: Extract<WhyQuestion, { readonly type: 'request' }>['state'],
): Promise<Omit<Answer, 'question'>> {
  const { opened, answered, ended, failed, cancelled } = trace;
  const client = nameOf(q, trace.client);
  switch (what) {
    case 'done':
      return { reasons: doneReasons(q, trace), root: ended?.known };
    case 'failed':
      return {
        reasons: [...errorReasons(trace), ...(isRefusal(trace) ? [] : await lastReasons(q, trace))],
        root: answered?.known ?? ended?.known ?? failed?.known,
      };
    case 'given-up': {
      // A program that is ended takes its calls with it.
      const signal = cancelled === undefined ? undefined : q.index.get(cancelled.cause);
      const isEnded = signal !== undefined && isTrace(signal, ['process-signalled', 'command']);
      const gaveUp = about({ type: isEnded ? 'closed-by-client' : 'deadline', client }, cancelled);
      return { reasons: [gaveUp, ...(await lastReasons(q, trace))], root: cancelled };
    }
    case 'waiting':
      return { reasons: await stuckReasons(q, trace), root: opened.known };
    case 'streams':
      return { reasons: [state(q, { type: 'streams' }, opened.known)], root: opened.known };
    case 'closed': {
      const end = cancelled ?? ended?.known;
      return { reasons: cancelled === undefined ? [] : [about({ type: 'closed-by-client', client }, cancelled)], root: end };
    }
  }
}

/** What it is about: the words of its command, or the name of its method. */
export function labelOf({ opened }: RequestTrace): string {
  return opened.known.label === '' ? (opened.event.method.split('/').at(-1) ?? '') : opened.known.label;
}

/** The member that listens at the endpoint that the client named. */
function memberAsked(q: Inquiry, trace: RequestTrace): Slot | undefined {
  const open = q.run.world.core.clients.get(trace.client)?.calls.get(trace.opened.event.call);
  if (open !== undefined) return slotAt(q, open.member);
  const { endpoint } = trace.opened.event;
  return q.run.world.core.slots.find((slot) =>
    [...slot.config.clientUrls, ...slot.config.listenClientUrls].some((url) => url.endsWith(endpointOf(endpoint))),
  );
}

const UNKNOWN_EFFECT = /timed out|deadline exceeded|unavailable|leader changed|lost leader|connection|EOF/i;

/** What an error says, and whether the request may have taken effect all the same. */
function errorOf({ answered, ended, failed }: RequestTrace): { readonly text: string; readonly effect: 'none' | 'unknown' } {
  const text = answered?.event.message ?? ended?.event.message ?? failed?.event.reason ?? '';
  return { text, effect: failed?.event.reason !== 'refused' && UNKNOWN_EFFECT.test(text) ? 'unknown' : 'none' };
}

const errorReasons = (trace: RequestTrace): readonly WhyReason[] => [
  about({ type: 'error', ...errorOf(trace) }, trace.answered?.known ?? trace.ended?.known ?? trace.failed?.known),
];

/** A member looked at it and said no: how far it had come has nothing to do with that. */
const isRefusal = (trace: RequestTrace): boolean =>
  trace.failed === undefined && errorOf(trace).effect === 'none' && !/no leader/.test(errorOf(trace).text);

/** Where it stood, and what kept it there, just before it ended: the cluster may be another since. */
async function lastReasons(q: Inquiry, { opened, answered, cancelled, failed, ended }: RequestTrace): Promise<readonly WhyReason[]> {
  const end = answered?.known ?? cancelled ?? failed?.known ?? ended?.known;
  if (end === undefined || end.at <= opened.known.at) return [];
  const then = await q.earlier(end.at - 1);
  const trace = then && traceRequest(then, opened.known.id);
  return then === undefined || trace === undefined ? [] : stuckReasons(then, trace);
}

function doneReasons(q: Inquiry, trace: RequestTrace): readonly WhyReason[] {
  const { answered, commit, readConfirmed, index } = trace;
  if (commit !== undefined && index !== undefined) return [...happened(q, answered?.known), ...whyCommitted(q, commit, index)];
  return [...happened(q, answered?.known), ...(readConfirmed === undefined ? [] : happened(q, readConfirmed.known))];
}

/** Where it stands, and what keeps it there. */
async function stuckReasons(q: Inquiry, trace: RequestTrace): Promise<readonly WhyReason[]> {
  const { delivered, received, answered, reply } = trace;
  if (answered !== undefined) return reply === undefined && trace.ended === undefined ? answerHeld(q, trace) : [];
  if (delivered === undefined || received === undefined) return notReceived(q, trace);
  const member = slotAt(q, received.actor);
  if (member === undefined) return [];
  const { life, known } = lifeBefore(q, member.actor, q.end);
  if (life !== 'up') return [state(q, { type: 'endpoint-silent', member: member.name, reason: life }, known), ...happened(q, known)];
  if (trace.readWaiting !== undefined) return readReasons(q, trace, member);
  if (trace.proposed === undefined) return member.status?.lead === NO_NODE ? noLeaderReasons(q, member) : [];
  return writeReasons(q, trace, member);
}

function answerHeld(q: Inquiry, trace: RequestTrace): readonly WhyReason[] {
  const member = nameOf(q, trace.answered?.known.actor ?? 0);
  const client = nameOf(q, trace.client);
  const cut = cutBefore(q, trace.answered?.known.actor ?? 0, trace.client, q.end);
  return cut.cut
    ? [state(q, { type: 'held-by-network', client, member }, cut.known)]
    : [state(q, { type: 'answer-on-the-way', member, client }, trace.answered?.known)];
}

/** It has not been taken by its member. */
async function notReceived(q: Inquiry, trace: RequestTrace): Promise<readonly WhyReason[]> {
  const member = memberAsked(q, trace);
  if (member === undefined) return [];
  const { life, known } = lifeBefore(q, member.actor, q.end);
  if (life !== 'up') return [state(q, { type: 'endpoint-silent', member: member.name, reason: life }, known), ...happened(q, known)];
  const cut = cutBefore(q, trace.client, member.actor, q.end);
  if (cut.cut) return [state(q, { type: 'held-by-network', client: nameOf(q, trace.client), member: member.name }, cut.known)];
  if (trace.delivered !== undefined) {
    const reasons = await notServing(q, member);
    if (reasons.length > 0) return [...reasons, ...(member.status?.lead === NO_NODE ? whyNoLeader(q, member) : [])];
  }
  // Nobody ran there when it came, and the client is yet to hear of it.
  const lost = q.index.effectsOf(trace.opened.known.id).find((known) => isTrace(known, ['message-lost']) && known.place < q.end);
  const call = { type: 'message', kind: 'call', from: nameOf(q, trace.client), to: member.name } as const;
  return lost === undefined
    ? [state(q, { ...call, state: 'travels', micros: undefined, loss: undefined }, trace.opened.known)]
    : [about({ ...call, state: 'lost', micros: lost.at - trace.opened.known.at, loss: isTlsLoss(lost) ? 'tls' : 'dead' }, lost)];
}

const isTlsLoss = (known: Known): boolean => isTrace(known, ['message-lost']) && known.trace.reason === 'tls';

/** The member knows no leader to propose it to. */
function noLeaderReasons(q: Inquiry, member: Slot): readonly WhyReason[] {
  return [state(q, { type: 'waits-for-leader', member: member.name }), ...whyNoLeader(q, member)];
}

async function readReasons(q: Inquiry, trace: RequestTrace, member: Slot): Promise<readonly WhyReason[]> {
  const { readConfirmed, readWaiting, readAsked } = trace;
  if (readConfirmed !== undefined) {
    const applied = member.status?.applied ?? 0;
    return applied < readConfirmed.event.index
      ? [state(q, { type: 'waits-to-apply', member: member.name, index: readConfirmed.event.index, applied }, readConfirmed.known)]
      : [];
  }
  const lead = member.status?.lead ?? nodeId(0n);
  const leader = lead === 0n ? undefined : q.run.world.core.slotById.get(lead);
  const waits = state(q, { type: 'waits-for-read-index', member: member.name, leader: leader?.name }, readWaiting);
  if (leader === undefined) return [waits, ...whyNoLeader(q, member)];
  const asked = readAsked === undefined ? [] : [journeyReason(q, readAsked)];
  const silent = leader === member ? undefined : silenceOf(q, leader.actor, member.actor, q.end);
  const isLeading = leader.life === 'up' && leader.status?.role === 'leader';
  if (isLeading && (leader === member || hasLost(q, leader))) {
    const raft = hasLost(q, leader) ? await askRaft(q, leader) : undefined;
    return [waits, ...asked, ...(raft === undefined ? [] : whyStale(q, leader, raft))];
  }
  const reason = silent?.reason === 'unknown' && !isLeading ? 'not-leading' : silent?.reason;
  const why = { type: 'silent', member: leader.name, to: member.name } as const;
  return [waits, ...asked, ...(reason === undefined || reason === 'unknown' ? [] : [state(q, { ...why, reason }, silent?.known)])];
}

async function writeReasons(q: Inquiry, trace: RequestTrace, member: Slot): Promise<readonly WhyReason[]> {
  const { forward, leader, index, proposed, commit } = trace;
  const leading = leader === undefined ? undefined : slotAt(q, leader);
  if (forward !== undefined && leading !== undefined) {
    const arrived = forward.end?.event.type === 'message-delivered';
    const passed = state(q, { type: 'forwarded-to', member: member.name, leader: leading.name, arrived }, proposed?.known);
    if (!arrived || index === undefined) return [passed, journeyReason(q, forward), ...leaderSilent(q, leading, member)];
  }
  if (index === undefined || leading === undefined) return [];
  if (commit === undefined) {
    const entry = await whyEntryNow(q, leading.name, index, trace.appended?.event.term ?? 0);
    return entry.reasons;
  }
  const applied = member.status?.applied ?? 0;
  if (applied >= index) return [];
  const committer = slotAt(q, commit.known.actor);
  // Who was started again since may not know any more what it committed.
  const committed = committer?.status?.commit ?? 0;
  if (committer !== undefined && committed >= index && (member.status?.commit ?? 0) < index) {
    const untold = { type: 'not-told', member: member.name, leader: committer.name, commit: committed } as const;
    return [state(q, untold, commit.known), ...leaderSilent(q, committer, member)];
  }
  return [state(q, { type: 'waits-to-apply', member: member.name, index, applied }, commit.known)];
}

function leaderSilent(q: Inquiry, leader: Slot, member: Slot): readonly WhyReason[] {
  const { reason, known } = silenceOf(q, leader.actor, member.actor, q.end);
  return reason === 'unknown'
    ? []
    : [state(q, { type: 'silent', member: leader.name, to: member.name, reason }, known), ...happened(q, known)];
}

/** What a client waits for or did last. */
export async function whyClient(q: Inquiry, name: string): Promise<Answer | undefined> {
  const client = [...q.run.world.core.clients.values()].find((each) => each.name === name);
  const opened =
    client === undefined ? undefined : q.index.lastTrace(q.end, ['call-opened'], (_event, known) => known.actor === client.actor);
  if (opened === undefined) return { question: { type: 'client', client: name }, reasons: [], root: undefined };
  return whyRequest(q, opened.known.id);
}

/** The call that an event belongs to, if it belongs to one. */
export function callBehind(q: Inquiry, known: Known): Known | undefined {
  const event = known.trace;
  if (event === undefined || !('call' in event)) return undefined;
  const client = 'client' in event ? event.client : known.actor;
  return q.index.last(known.place + 1, (each) => each.actor === client && isTrace(each, ['call-opened']) && each.trace.call === event.call);
}
