/**
 * Explains why a request is pending, failed or succeeded, based on its progress through the client,
 * member, leader, log and store.
 */

import { NO_NODE, nodeId } from '#base/brand.ts';
import { decodePlain } from '#base/serializable.ts';
import { MaintenanceService } from '#etcd/api/rpc.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import {
  eventReason,
  queryRaft,
  feedReasons,
  deliveryReason,
  nameOf,
  simMemberAt,
  simMemberOfId,
  stateReason,
  type ExplainContext,
  type Explanation,
} from '#runtime/explain/context.ts';
import { rulesOutQuorum } from '#runtime/explain/arrange-reasons.ts';
import { cutBefore, notServing } from '#runtime/explain/connectivity.ts';
import { isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import { outcomeOf, traceRequest, type RequestTrace } from '#runtime/explain/request-trace.ts';
import { whyEntryNow, whyNoLeader } from '#runtime/explain/cluster.ts';
import { hasLostQuorum, whyCommitted, whyStale } from '#runtime/explain/replication.ts';
import { slowDiskReasons } from '#runtime/explain/disk.ts';
import { whyLeads } from '#runtime/explain/election-win.ts';
import { whyLost } from '#runtime/explain/message.ts';
import {
  cancellationReasons,
  effectOf,
  errorReason,
  isRefusal,
} from '#runtime/explain/request-error.ts';
import { choiceReason } from '#runtime/explain/user-choice.ts';
import type { WhyQuestion, WhyReason } from '#protocol/explain/why.ts';
import type { RequestRecord } from '#protocol/request-record.ts';
import { obstacleNow, obstacleReasons, targetMember } from '#runtime/explain/request-obstacle.ts';
import { recordedFailure } from '#runtime/explain/request-record.ts';
import { isStreamCall } from '#runtime/frame/stream-calls.ts';

/**
 * Explains a request.
 * @param id the event that opened its call
 */
export async function whyRequest(
  context: ExplainContext,
  id: number,
): Promise<Explanation | undefined> {
  const trace = traceRequest(context, id);
  if (trace === undefined) return undefined;
  const member =
    trace.delivered === undefined
      ? targetMember(context, trace)?.name
      : nameOf(context, trace.delivered.event.member);
  const outcome = outcomeOf(trace);
  const state = isStreamCall(trace.opened.event.method)
    ? (STREAM_STATES[outcome] ?? outcome)
    : outcome;
  const question: WhyQuestion = { type: 'request', label: labelOf(context, trace), member, state };
  return { question, ...(await requestReasons(context, trace, state)) };
}

/** A stream that the client ends counts as closed, whether it completed or was abandoned. */
const STREAM_STATES: Partial<Record<string, 'streams' | 'closed'>> = {
  waiting: 'streams',
  done: 'closed',
  'given-up': 'closed',
};

async function requestReasons(
  context: ExplainContext,
  trace: RequestTrace,
  what: Extract<WhyQuestion, { readonly type: 'request' }>['state'],
): Promise<Omit<Explanation, 'question'>> {
  const { opened, answered, ended, failed, cancelled } = trace;
  const client = nameOf(context, trace.client);
  switch (what) {
    case 'done':
      return {
        reasons: [...doneReasons(context, trace), ...(await transferReasons(context, trace))],
        root: ended?.known,
      };
    case 'failed':
      return {
        reasons: [
          errorReason(context, trace),
          ...(isRefusal(trace) ? [] : await lastReasons(context, trace)),
        ],
        root: answered?.known ?? ended?.known ?? failed?.known,
      };
    case 'given-up': {
      // Terminating a process cancels its calls.
      const signal = cancelled === undefined ? undefined : context.index.get(cancelled.cause);
      const isEnded = signal !== undefined && isTrace(signal, ['process-signalled', 'command']);
      const gaveUp = eventReason(
        isEnded
          ? { type: 'closed-by-client', client }
          : { type: 'deadline', client, effect: effectOf(trace) },
        cancelled,
      );
      return { reasons: [gaveUp, ...(await lastReasons(context, trace))], root: cancelled };
    }
    case 'waiting':
      return { reasons: await stuckReasons(context, trace), root: opened.known };
    case 'streams':
      return {
        reasons: [
          ...obstacleReasons(context, opened.known.id, obstacleNow(context, trace), false),
          stateReason(context, { type: 'streams' }, opened.known),
        ],
        root: opened.known,
      };
    case 'closed': {
      const end = cancelled ?? ended?.known;
      const byMember = cancellationReasons(context, trace);
      if (byMember.length > 0) return { reasons: byMember, root: end };
      return {
        reasons:
          cancelled === undefined
            ? []
            : [eventReason({ type: 'closed-by-client', client }, cancelled)],
        root: end,
      };
    }
  }
}

/** Returns a request's label: its command, or else its method name. */
export function labelOf(context: ExplainContext, { opened }: RequestTrace): string {
  const started = context.index.lastTrace(
    opened.known.place,
    ['process-started'],
    ({ process }) => process === opened.event.process,
  );
  const argv = started && decodePlain(started.event.argv);
  // A call that etcdctl retries inherits the label of whatever broke its connection.
  if (started !== undefined && Array.isArray(argv) && argv[0] === 'etcdctl')
    return started.known.label;
  return opened.known.label === ''
    ? (opened.event.method.split('/').at(-1) ?? '')
    : opened.known.label;
}

/**
 * Explains what was blocking a request just before it ended, since the cluster may have changed
 * since.
 */
async function lastReasons(
  context: ExplainContext,
  { opened, answered, cancelled, failed, ended }: RequestTrace,
): Promise<readonly WhyReason[]> {
  const end = answered?.known ?? cancelled ?? failed?.known ?? ended?.known;
  if (end === undefined || end.at <= opened.known.at) return [];
  const { id } = opened.known;
  const record = recordedFailure(context, id);
  const then = await context.earlier(end.at - 1);
  const trace = then && traceRequest(then, id);
  if (then !== undefined && trace !== undefined)
    return stuckReasons(then, trace, record?.fact ?? {});
  return obstacleReasons(context, id, record?.fact.reason, true, end.place);
}

/** Returns the repair that a write waited for, if its member was cut off from the leader. */
function healReasons(
  context: ExplainContext,
  { received, commit }: RequestTrace,
): readonly WhyReason[] {
  if (received === undefined || commit === undefined) return [];
  const healed = context.index.lastTrace(commit.known.place, ['network-healed'])?.known;
  if (healed === undefined || healed.place < received.place) return [];
  const { cut } = cutBefore(context, received.actor, commit.known.actor, healed.place);
  if (!cut) return [];
  const [member, leader] = [nameOf(context, received.actor), nameOf(context, commit.known.actor)];
  return [eventReason({ type: 'committed-after-heal', member, leader }, healed)];
}

function readIndexReasons(
  context: ExplainContext,
  { readConfirmed, readChoice }: RequestTrace,
): readonly WhyReason[] {
  if (readConfirmed === undefined) return [];
  if (readChoice !== undefined) return [choiceReason(context, readChoice)];
  const { known, event } = readConfirmed;
  const member = nameOf(context, known.actor);
  return [eventReason({ type: 'got-read-index', member, index: event.index }, known)];
}

/** Explains the election that a leadership transfer waited for. */
async function transferReasons(
  context: ExplainContext,
  { opened, answered }: RequestTrace,
): Promise<readonly WhyReason[]> {
  if (opened.event.method !== MaintenanceService.MoveLeader.path || answered === undefined)
    return [];
  const won = context.index.lastOf(answered.known.place, ['became-leader'], () => true);
  // A transfer to the current leader needs no election.
  return won === undefined || won.place < opened.known.place ? [] : whyLeads(context, won);
}

function doneReasons(context: ExplainContext, trace: RequestTrace): readonly WhyReason[] {
  const { answered, commit, readConfirmed, index } = trace;
  const waiters = [answered?.known.actor, trace.leader];
  return [
    ...feedReasons(context, answered?.known),
    ...healReasons(context, trace),
    ...(answered === undefined || (commit ?? readConfirmed) === undefined
      ? []
      : slowDiskReasons(context, waiters, trace.opened.known.place, answered.known.place)),
    ...(commit !== undefined && index !== undefined
      ? whyCommitted(context, commit, index)
      : readIndexReasons(context, trace)),
  ];
}

/**
 * Gives a request's obstacle, followed by how far it got.
 * @param ending set if the request is about to end. The user's requests have their record here.
 */
async function stuckReasons(
  context: ExplainContext,
  trace: RequestTrace,
  ending?: Partial<RequestRecord>,
): Promise<readonly WhyReason[]> {
  const obstacle = ending?.type === undefined ? obstacleNow(context, trace) : ending.reason;
  const member = trace.received && simMemberAt(context, trace.received.actor);
  // A request that was forwarded before the leader was missed does not wait for an election.
  const lacksLeader =
    ['majority-down', 'cut-off', 'no-quorum'].includes(obstacle?.type ?? '') &&
    member?.status?.lead === NO_NODE;
  return [
    ...obstacleReasons(context, trace.opened.known.id, obstacle, ending !== undefined),
    ...(await progressReasons(context, trace)),
    ...(lacksLeader ? whyNoLeader(context, member).filter(rulesOutQuorum) : []),
  ];
}

async function progressReasons(
  context: ExplainContext,
  trace: RequestTrace,
): Promise<readonly WhyReason[]> {
  const { delivered, received, answered, reply } = trace;
  if (answered !== undefined)
    return reply === undefined && trace.ended === undefined ? answerHeld(context, trace) : [];
  if (delivered === undefined || received === undefined) return notReceived(context, trace);
  const member = simMemberAt(context, received.actor);
  if (member?.life !== 'up') return [];
  if (trace.readWaiting === undefined && trace.proposed === undefined)
    return member.status?.lead === NO_NODE ? noLeaderReasons(context, trace, member) : [];
  const waiters = [member.actor, simMemberOfId(context, member.status?.lead ?? NO_NODE)?.actor];
  return [
    ...(await (trace.readWaiting === undefined ? writeReasons : readReasons)(
      context,
      trace,
      member,
    )),
    ...slowDiskReasons(context, waiters, context.end, context.end),
  ];
}

function answerHeld(context: ExplainContext, trace: RequestTrace): readonly WhyReason[] {
  const member = nameOf(context, trace.answered?.known.actor ?? 0);
  const client = nameOf(context, trace.client);
  const cut = cutBefore(context, trace.answered?.known.actor ?? 0, trace.client, context.end);
  return cut.cut
    ? [stateReason(context, { type: 'held-by-network', client, member }, cut.known)]
    : [stateReason(context, { type: 'answer-on-the-way', member, client }, trace.answered?.known)];
}

/** Explains a request that its member has not accepted yet. */
async function notReceived(
  context: ExplainContext,
  trace: RequestTrace,
): Promise<readonly WhyReason[]> {
  const member = targetMember(context, trace);
  if (member?.life !== 'up') return [];
  const cut = cutBefore(context, trace.client, member.actor, context.end);
  if (cut.cut)
    return [
      stateReason(
        context,
        { type: 'held-by-network', client: nameOf(context, trace.client), member: member.name },
        cut.known,
      ),
    ];
  if (trace.delivered !== undefined) {
    const reasons = await notServing(context, member);
    if (reasons.length > 0)
      return [...reasons, ...(member.status?.lead === NO_NODE ? whyNoLeader(context, member) : [])];
  }
  // The member was down when the call arrived, and the client has not been notified yet.
  const lost = context.index
    .effectsOf(trace.opened.known.id)
    .find((known) => isTrace(known, ['message-lost']) && known.place < context.end);
  const call = {
    type: 'message',
    kind: 'call',
    from: nameOf(context, trace.client),
    to: member.name,
  } as const;
  return lost === undefined
    ? [
        stateReason(
          context,
          { ...call, state: 'travels', micros: undefined, loss: undefined },
          trace.opened.known,
        ),
      ]
    : [
        eventReason(
          {
            ...call,
            state: 'lost',
            micros: lost.at - trace.opened.known.at,
            loss: isTlsLoss(lost) ? 'tls' : 'dead',
          },
          lost,
        ),
      ];
}

const isTlsLoss = (known: IndexedEvent): boolean =>
  isTrace(known, ['message-lost']) && known.trace.reason === 'tls';

/** Explains a request whose member has no leader. */
function noLeaderReasons(
  context: ExplainContext,
  { opened }: RequestTrace,
  member: SimMember,
): readonly WhyReason[] {
  const type = isStreamCall(opened.event.method) ? 'stream-needs-leader' : 'waits-for-leader';
  return [stateReason(context, { type, member: member.name }), ...whyNoLeader(context, member)];
}

async function readReasons(
  context: ExplainContext,
  trace: RequestTrace,
  member: SimMember,
): Promise<readonly WhyReason[]> {
  const { readConfirmed, readWaiting, readAsked } = trace;
  if (readConfirmed !== undefined) {
    const applied = member.status?.applied ?? 0;
    return applied < readConfirmed.event.index
      ? [
          stateReason(
            context,
            {
              type: 'waits-to-apply',
              member: member.name,
              index: readConfirmed.event.index,
              applied,
            },
            readConfirmed.known,
          ),
        ]
      : [];
  }
  const lead = member.status?.lead ?? nodeId(0n);
  const leader = lead === 0n ? undefined : context.run.sim.core.slotById.get(lead);
  const waits = stateReason(
    context,
    { type: 'waits-for-read-index', member: member.name, leader: leader?.name },
    readWaiting,
  );
  if (leader === undefined) return [waits, ...whyNoLeader(context, member)];
  const asked =
    readAsked === undefined
      ? []
      : [deliveryReason(context, readAsked), ...whyLost(context, readAsked)];
  const isStale =
    leader.life === 'up' && leader.status?.role === 'leader' && hasLostQuorum(context, leader);
  const raft = isStale ? await queryRaft(context, leader) : undefined;
  return [waits, ...asked, ...(raft === undefined ? [] : whyStale(context, leader, raft))];
}

async function writeReasons(
  context: ExplainContext,
  trace: RequestTrace,
  member: SimMember,
): Promise<readonly WhyReason[]> {
  const { forward, leader, index, proposed, commit } = trace;
  const leading = leader === undefined ? undefined : simMemberAt(context, leader);
  if (forward !== undefined && leading !== undefined) {
    const arrived = forward.end?.event.type === 'message-delivered';
    const passed = stateReason(
      context,
      { type: 'forwarded-to', member: member.name, leader: leading.name, arrived },
      proposed?.known,
    );
    if (!arrived || index === undefined)
      return [passed, deliveryReason(context, forward), ...whyLost(context, forward)];
  }
  if (index === undefined || leading === undefined) return [];
  if (commit === undefined) {
    const entry = await whyEntryNow(context, leading.name, index, trace.appended?.event.term ?? 0);
    return [...deposedReasons(context, trace, leading), ...entry.reasons];
  }
  const applied = member.status?.applied ?? 0;
  if (applied >= index) return [];
  const committer = simMemberAt(context, commit.known.actor);
  // A member that has restarted since may have lost its commit index.
  const committed = committer?.status?.commit ?? 0;
  if (committer !== undefined && committed >= index && (member.status?.commit ?? 0) < index) {
    const untold = {
      type: 'commit-unknown',
      member: member.name,
      leader: committer.name,
      commit: committed,
    } as const;
    return [stateReason(context, untold, commit.known)];
  }
  return [
    stateReason(
      context,
      { type: 'waits-to-apply', member: member.name, index, applied },
      commit.known,
    ),
  ];
}

/** Explains why a leader appended a request's entry, but stopped leading before the commit. */
function deposedReasons(
  context: ExplainContext,
  { appended }: RequestTrace,
  leader: SimMember,
): readonly WhyReason[] {
  if (appended === undefined) return [];
  const fell = context.index.lastRaft(
    context.end,
    leader.actor,
    ['became-follower'],
    (event) => event.reason === 'quorum-not-active' && event.term === appended.event.term,
  );
  if (fell === undefined) return [];
  const isolated = whyNoLeader(context, leader).filter(({ fact }) => fact.type === 'minority-side');
  return [
    ...feedReasons(context, appended.known),
    ...feedReasons(context, fell.known),
    ...isolated,
  ];
}

/** Explains a client's pending or most recent request. */
export async function whyClient(
  context: ExplainContext,
  name: string,
): Promise<Explanation | undefined> {
  const client = [...context.run.sim.core.clients.values()].find((each) => each.name === name);
  const opened =
    client === undefined
      ? undefined
      : context.index.lastTrace(
          context.end,
          ['call-opened'],
          (_event, known) => known.actor === client.actor,
        );
  if (opened === undefined)
    return { question: { type: 'client', client: name }, reasons: [], root: undefined };
  return whyRequest(context, opened.known.id);
}

/** Returns the event that opened the call that this event belongs to, if any. */
export function callOfEvent(
  context: ExplainContext,
  known: IndexedEvent,
): IndexedEvent | undefined {
  const event = known.trace;
  if (event === undefined || !('call' in event)) return undefined;
  const client = 'client' in event ? event.client : known.actor;
  return context.index.last(
    known.place + 1,
    (each) =>
      each.actor === client && isTrace(each, ['call-opened']) && each.trace.call === event.call,
  );
}
