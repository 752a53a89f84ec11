/** Derives the current step of a request from the trace. */

import { NO_NODE } from '#base/brand.ts';
import { majorityOf } from '#base/majority.ts';
import { isDown } from '#base/process-status.ts';
import { AuthService } from '#etcd/api/rpc.ts';
import { nameOf, simMemberAt, type ExplainContext } from '#runtime/explain/context.ts';
import { traceRequest, type RequestTrace } from '#runtime/explain/request-trace.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { routeTo } from '#sim/state/sim-state.ts';
import type { RequestProgress, RequestStep } from '#protocol/panel-request.ts';

function isOverwritten(context: ExplainContext, trace: RequestTrace): boolean {
  const { appended, replicas, index = 0 } = trace;
  return [appended?.known, ...replicas.map((each) => each.appended)].some(
    (copy) =>
      copy !== undefined &&
      context.index.lastRaft(
        context.end,
        copy.actor,
        ['conflict-found', 'snapshot-restored'],
        (event, { place }) =>
          place > copy.place && (event.type === 'snapshot-restored' || event.index <= index),
      ) !== undefined,
  );
}

/** Counts the voters that have the entry on disk. */
function replicationOf(context: ExplainContext, trace: RequestTrace, leader: number): RequestStep {
  const voters = simMemberAt(context, leader)?.status?.voters ?? [];
  const written = [{ actor: leader, save: trace.leaderSave }, ...trace.replicas].filter(
    ({ actor, save }) =>
      save?.completed !== undefined &&
      voters.includes(simMemberAt(context, actor)?.status?.id ?? NO_NODE),
  ).length;
  return {
    type: 'replicating',
    written,
    quorum: majorityOf(voters.length),
    ...(isOverwritten(context, trace) && { isOverwritten: true }),
  };
}

function stepOf(context: ExplainContext, trace: RequestTrace, member: SimMember): RequestStep {
  const { leader, forward } = trace;
  if (trace.answered !== undefined) return { type: 'responding' };
  if (trace.commit !== undefined) return { type: 'committed' };
  if (leader !== undefined && trace.appended !== undefined)
    return replicationOf(context, trace, leader);
  if (leader !== undefined && forward !== undefined)
    return {
      type: forward.end?.event.type === 'message-lost' ? 'forward-lost' : 'forwarded',
      leader: nameOf(context, leader),
    };
  if (trace.readChoice !== undefined) return { type: 'received' };
  if (trace.readConfirmed !== undefined) return { type: 'confirmed' };
  if (trace.delivered === undefined) {
    return { type: isDown(member) || trace.failed !== undefined ? 'unreachable' : 'sent' };
  }
  if (member.status?.lead === NO_NODE) return { type: 'no-leader' };
  return { type: trace.readWaiting === undefined ? 'received' : 'confirming' };
}

/** The steps of a login that also describe its request. A committed login is no committed put. */
const LOGIN_STEPS: ReadonlySet<RequestStep['type']> = new Set(['sent', 'unreachable', 'no-leader']);

/** Returns undefined if the request has not been sent yet or is no longer retained. */
export function requestProgressOf(
  context: ExplainContext,
  process: string,
): RequestProgress | undefined {
  const opened = context.index.lastTrace(
    context.end,
    ['call-opened'],
    (event) => event.process === process,
  );
  if (opened === undefined) return undefined;
  const trace = traceRequest(context, opened.known.id);
  const member = simMemberAt(context, routeTo(context.run.sim.core, opened.event.endpoint));
  if (trace === undefined || member === undefined) return undefined;
  const step = stepOf(context, trace, member);
  const isLogin = opened.event.method === AuthService.Authenticate.path;
  return {
    member: member.name,
    step: isLogin && !LOGIN_STEPS.has(step.type) ? { type: 'received' } : step,
    revision: trace.answered?.event.revision ?? 0,
  };
}
