/**
 * Follows a write from its client to a log, until it is committed or certain never to be. The trace
 * shows where it goes next, and the member that holds it is asked whether it still does.
 */

import type { ApplyProblem } from '#base/apply-problem.ts';
import { eventActor } from '#base/brand.ts';
import { isDown } from '#base/process-status.ts';
import { decodeEvent } from '#etcd/raft/codec/event-codec.ts';
import { carriesRequest } from '#etcd/server/contract/entry-request.ts';
import { raftMessageIn } from '#etcd/server/contract/envelope.ts';
import type { WriteInspection } from '#etcd/server/contract/inspection.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { TraceEvent } from '#etcd/trace/event.ts';
import type { WriteResult } from '#protocol/request-record.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { SimEvent } from '#sim/state/event-queue.ts';
import { isStartingUp } from '#sim/state/sim-member.ts';
import { simMemberOf, type SimState } from '#sim/state/sim-state.ts';

/** Where a write is before it enters a log. `actor` is the member that has it or will get it. */
type Place =
  | { readonly type: 'call'; readonly actor: number }
  | { readonly type: 'member'; readonly actor: number; readonly incarnation: number }
  /** A forwarded proposal, identified by the event that sent it. */
  | { readonly type: 'message'; readonly actor: number; readonly sent: number }
  | { readonly type: 'log' | 'nowhere' }
  /** The write comes from a checkpoint that did not record its place. */
  | { readonly type: 'unknown' };

interface Position {
  readonly actor: number;
  readonly term: number;
  readonly index: number | undefined;
}

/** Mutable. Checkpoints store these fields. */
export interface FollowedWrite extends CallId {
  place: Place;
  /** The IDs of its proposals. A blind retry adds another. */
  requests: readonly bigint[];
  /** Whether a retry or a duplicated message may have added a second entry. */
  mayHaveCopy: boolean;
  /** Set if the member was over its quota, and proposed an alarm in place of the write. */
  isOverQuota?: true;
  /** The leader that it was forwarded to, until it arrives. */
  forwardedTo?: number | undefined;
  appended?: Position | undefined;
  /**
   * The index of a committed entry with a later term. Terms never decrease along a log, so the
   * write cannot be committed after it.
   */
  supersededAt?: number | undefined;
  /** `problem` is null if it took effect, and undefined until a member has been asked. */
  applied?: Position & { readonly problem?: ApplyProblem | null };
  /** The current step's events that {@link locateWrite} has yet to act on. */
  news?: News | undefined;
}

interface News {
  readonly isProposed?: true;
  /** The entries that the write's holder appended as the leader. */
  readonly append?: { readonly first: number; readonly last: number; readonly term: number };
  readonly appliedAs?: bigint;
}

export const newWrite = (id: CallId, member: number): FollowedWrite => ({
  ...id,
  place: member === 0 ? { type: 'nowhere' } : { type: 'call', actor: member },
  requests: [],
  mayHaveCopy: false,
});

const heldBy = (core: SimState, actor: number): Place => ({
  type: 'member',
  actor,
  incarnation: simMemberOf(core, actor).incarnation,
});

function hasExited(core: SimState, place: Extract<Place, { type: 'member' }>): boolean {
  const slot = simMemberOf(core, place.actor);
  return isDown(slot) || slot.incarnation !== place.incarnation;
}

function noteApplied(
  write: FollowedWrite,
  event: Extract<TraceEvent, { readonly type: 'applied' }>,
  { slots }: SimState,
): void {
  const { index, term, request, what } = event;
  const actor = eventActor(event.id);
  if (!write.requests.includes(request)) {
    if (write.appended === undefined || term <= write.appended.term) return;
    if (slots[write.appended.actor - 1]?.cluster?.id === slots[actor - 1]?.cluster?.id)
      write.supersededAt ??= index;
  } else if (what === 'alarm') write.isOverQuota = true;
  else if (write.applied?.problem === undefined && write.news?.appliedAs === undefined) {
    write.applied = { actor, index, term };
    write.news = { ...write.news, appliedAs: request };
  }
}

/** Updates a write from a trace event. */
export function noteEvent(write: FollowedWrite, event: TraceEvent, core: SimState): void {
  const { place } = write;
  if ('client' in event && 'call' in event)
    if (event.client !== write.client || event.call !== write.call) return;
  switch (event.type) {
    case 'call-delivered':
      if (event.what !== 'open') return;
      write.mayHaveCopy ||= write.requests.length > 0;
      write.place = heldBy(core, event.member);
      return;
    case 'request-proposed':
      write.requests = [...write.requests, event.request];
      write.place = heldBy(core, eventActor(event.id));
      write.news = { ...write.news, isProposed: true };
      return;
    case 'message-delivered':
      if (place.type !== 'message' || place.sent !== event.sent) return;
      [write.place, write.forwardedTo] = [heldBy(core, event.to), undefined];
      return;
    case 'message-duplicated':
      write.mayHaveCopy ||= place.type === 'message' && place.sent === event.sent;
      return;
    case 'raft': {
      if (place.type !== 'member' || place.actor !== eventActor(event.id)) return;
      const raft = decodeEvent(event.event);
      if (raft.type !== 'entries-appended' || !raft.proposed) return;
      const first = Math.min(raft.first, write.news?.append?.first ?? Infinity);
      write.news = { ...write.news, append: { first, last: raft.last, term: raft.term } };
      return;
    }
    case 'applied':
      return noteApplied(write, event, core);
    default:
  }
}

/** Returns whether a call or a message is in flight, on a cut link, or with a frozen member. */
function isInTransit(core: SimState, write: FollowedWrite, to: number, sent?: number): boolean {
  const isIt = (item: SimEvent): boolean =>
    item.type === 'peer'
      ? item.flight.sent === sent
      : item.type === 'call' &&
        sent === undefined &&
        item.flight.kind === 'open' &&
        item.item.id.client === write.client &&
        item.item.id.call === write.call;
  return (
    simMemberOf(core, to).backlog.some(isIt) ||
    core.links.find(write.client, to)?.held.some(isIt) === true ||
    core.agenda.entries().some(({ item }) => isIt(item))
  );
}

/** Returns the message in which a member has just forwarded a proposal. */
function proposalInFlight(
  core: SimState,
  from: number,
  request: bigint,
): Extract<Place, { type: 'message' }> | undefined {
  for (const { item } of core.agenda.entries()) {
    if (item.type !== 'peer') continue;
    const { kind, sentAt, to, sent } = item.flight;
    if (kind !== 'MsgProp' || item.flight.from !== from || sentAt !== core.now) continue;
    if (carriesRequest(raftMessageIn(item.message), request))
      return { type: 'message', actor: to, sent };
  }
  return undefined;
}

function inspect(
  run: ReadableRun,
  actor: number,
  { client, call }: FollowedWrite,
  request: bigint,
  { first = 1, last = 0 }: Partial<News['append']> = {},
): Promise<WriteInspection | undefined> {
  return run.ask(actor, { type: 'write', call: { client, call }, request, from: first, to: last });
}

async function askHolder(
  run: ReadableRun,
  write: FollowedWrite,
  actor: number,
  append: News['append'],
): Promise<void> {
  const request = write.requests.at(-1);
  const answer = await inspect(run, actor, write, request ?? 0n, append);
  const slot = simMemberOf(run.sim.core, actor);
  if (answer?.isAlarm === true) write.isOverQuota = true;
  if (write.place.type !== 'member' || answer?.isQueued === true || isStartingUp(slot)) return;
  // A member that has crashed or was deposed in this step may have sent an entry that it now lacks.
  const mayHaveAppended =
    request !== undefined && (answer === undefined || slot.status?.term !== append?.term);
  const entry = answer?.entry ?? (append && mayHaveAppended && { ...append, index: undefined });
  if (entry) write.appended ??= { actor, index: entry.index, term: entry.term };
  write.place = { type: entry ? 'log' : 'nowhere' };
}

/**
 * Updates a write after a step.
 * @param stepped the members that ran in it
 * @param hasFailed whether its request has failed. Only then does it matter if it was dropped.
 * @returns a promise if a member must be asked
 */
export function locateWrite(
  run: ReadableRun,
  write: FollowedWrite,
  stepped: readonly number[],
  hasFailed: boolean,
): Promise<void> | undefined {
  const { core } = run.sim;
  const { place, news, applied } = write;
  write.news = undefined;
  if (applied !== undefined && news?.appliedAs !== undefined)
    return inspect(run, applied.actor, write, news.appliedAs).then((answer) => {
      if (answer !== undefined) write.applied = { ...applied, problem: answer.problem ?? null };
    });
  if (place.type === 'call' || place.type === 'message') {
    const sent = place.type === 'message' ? place.sent : undefined;
    if (hasFailed && !isInTransit(core, write, place.actor, sent))
      write.place = { type: 'nowhere' };
    return undefined;
  }
  if (place.type !== 'member') return undefined;
  if (stepped.includes(place.actor)) {
    const request = write.requests.at(-1);
    const forward =
      request === undefined ? undefined : proposalInFlight(core, place.actor, request);
    if (forward !== undefined) [write.place, write.forwardedTo] = [forward, forward.actor];
    if (news !== undefined || (hasFailed && forward === undefined))
      return askHolder(run, write, place.actor, news?.append);
    if (forward !== undefined) return undefined;
  }
  if (hasExited(core, place)) write.place = { type: 'nowhere' };
  return undefined;
}

/** Returns undefined while the outcome is open, and while its old leader runs with the entry. */
export function resultOf(write: FollowedWrite, core: SimState): WriteResult | undefined {
  const { applied, appended, supersededAt, mayHaveCopy, place } = write;
  const entryOf = ({ actor, index, term }: Position): WriteResult['entry'] =>
    index === undefined ? undefined : { member: simMemberOf(core, actor).name, index, term };
  if (applied !== undefined)
    return applied.problem === undefined
      ? undefined
      : { type: 'committed', entry: entryOf(applied), problem: applied.problem ?? undefined };
  if (mayHaveCopy) return undefined;
  if (write.isOverQuota === true) return { type: 'unlogged' };
  if (appended === undefined) return place.type === 'nowhere' ? { type: 'unlogged' } : undefined;
  if (supersededAt === undefined) return undefined;
  // A forced cluster or a disabled rule can commit two different logs.
  if (core.slots.some(({ restores = 0, config }) => restores > 0 || config.broken.length > 0))
    return undefined;
  const leader = simMemberOf(core, appended.actor);
  return isDown(leader) || (leader.status?.commit ?? 0) >= supersededAt
    ? { type: 'lost', entry: entryOf(appended) }
    : undefined;
}
