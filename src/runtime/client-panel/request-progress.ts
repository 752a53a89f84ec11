/** Derives the current step of a request from the trace. */

import { NO_NODE } from '#base/brand.ts';
import { EMPTY_BYTES, equalBytes, prefixEnd, utf8 } from '#base/bytes.ts';
import { majorityOf } from '#base/majority.ts';
import { isDown } from '#base/process-status.ts';
import { clusterOf, freshestOf } from '#runtime/client-panel/cluster-members.ts';
import { nameOf, simMemberAt, type ExplainContext } from '#runtime/explain/context.ts';
import type { EventMatch, TraceOf } from '#runtime/explain/event-index.ts';
import { traceRequest, type RequestTrace } from '#runtime/explain/request-trace.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { routeTo } from '#sim/state/sim-state.ts';
import type {
  RequestProgress,
  RequestInput,
  RequestStep,
  OutdatedRead,
} from '#protocol/panel-request.ts';

export interface StartedRequest {
  readonly process: string;
  /** Each member's revision at the start, because the trace before it is not at hand. */
  readonly revisions: readonly number[];
}

/** Counts the voters that have the entry on disk. */
function replicationOf(context: ExplainContext, trace: RequestTrace, leader: number): RequestStep {
  const voters = simMemberAt(context, leader)?.status?.voters ?? [];
  const written = [{ actor: leader, save: trace.leaderSave }, ...trace.replicas].filter(
    ({ actor, save }) =>
      save?.completed !== undefined &&
      voters.includes(simMemberAt(context, actor)?.status?.id ?? NO_NODE),
  ).length;
  return { type: 'replicating', written, quorum: majorityOf(voters.length) };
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
  if (trace.readConfirmed !== undefined) return { type: 'confirmed' };
  if (trace.delivered === undefined) {
    return { type: isDown(member) || trace.failed !== undefined ? 'unreachable' : 'sent' };
  }
  if (member.status?.lead === NO_NODE) return { type: 'no-leader' };
  return { type: trace.readWaiting === undefined ? 'received' : 'confirming' };
}

/** Maximum number of keys to compare. */
const COMPARED_MAX = 100;

/** Returns the last revision that a member applied before a position, if the trace has one. */
function revisionAt(context: ExplainContext, member: SimMember, place: number): number | undefined {
  const applied = context.index.lastTrace(
    place,
    ['applied'],
    (event, { actor }) => actor === member.actor && event.revision > 0,
  );
  return applied?.event.revision;
}

/** Returns undefined if the read's result was current when it was served. */
async function outdatedRead(
  context: ExplainContext,
  member: SimMember,
  { known, event }: EventMatch<TraceOf<'request-answered'>>,
  input: Extract<RequestInput, { method: 'get' }>,
  revisions: StartedRequest['revisions'],
): Promise<OutdatedRead | undefined> {
  const members = clusterOf(context.run, member);
  const latest = Math.max(
    ...members.map(
      (each) => revisionAt(context, each, known.place) ?? revisions[each.actor - 1] ?? 0,
    ),
  );
  if (latest <= event.revision) return undefined;
  const { actor } = freshestOf(members) ?? member;
  const start = utf8(input.key);
  const range = { key: start, rangeEnd: input.prefix ? prefixEnd(start) : EMPTY_BYTES };
  const [served, current] = await Promise.all(
    [event.revision, latest].map((revision) =>
      context.run.ask(actor, { type: 'keys', ...range, revision, limit: COMPARED_MAX }),
    ),
  );
  // A revision is compacted, or only members that are down have it.
  if (served?.error !== '' || current?.error !== '') return { latest, isCertain: false };
  const isSame =
    served.count === current.count &&
    served.keys.every(({ key, value }, at) => {
      const other = current.keys[at];
      return other !== undefined && equalBytes(key, other.key) && equalBytes(value, other.value);
    });
  return isSame && !served.more ? undefined : { latest, isCertain: !isSame };
}

/** Returns undefined if the request has not been sent yet or is no longer retained. */
export async function requestProgressOf(
  context: ExplainContext,
  { process, revisions }: StartedRequest,
  input: RequestInput,
): Promise<RequestProgress | undefined> {
  const opened = context.index.lastTrace(
    context.end,
    ['call-opened'],
    (event) => event.process === process,
  );
  if (opened === undefined) return undefined;
  const trace = traceRequest(context, opened.known.id);
  const member = simMemberAt(context, routeTo(context.run.sim.core, opened.event.endpoint));
  if (trace === undefined || member === undefined) return undefined;
  const { answered } = trace;
  return {
    member: member.name,
    step: stepOf(context, trace, member),
    revision: answered?.event.revision ?? 0,
    outdated:
      input.method === 'get' && input.serializable === true && answered?.event.code === 0
        ? await outdatedRead(context, member, answered, input, revisions)
        : undefined,
  };
}
