/**
 * Explains why entries are committed, uncommitted, rejected, overwritten or sent as a snapshot.
 * Uses Raft events, the leader's progress tracking and messages.
 */

import { nodeId } from '#base/brand.ts';
import { majorityOf } from '#base/majority.ts';
import type { RaftInspection } from '#etcd/server/contract/inspection.ts';
import { memberTimeToSimTime, type SimMember } from '#sim/state/sim-member.ts';
import {
  isRaft,
  isTrace,
  type EventMatch,
  type IndexedEvent,
  type RaftOf,
} from '#runtime/explain/event-index.ts';
import {
  eventReason,
  queryRaft,
  feedReasons,
  idName,
  leaderOf,
  nameOf,
  simMemberAt,
  simMemberNamed,
  stateReason,
  ticksToMicros,
  votersOf,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import { whyCaughtUp } from '#runtime/explain/catch-up.ts';
import { areConnected, processStatusAt } from '#runtime/explain/connectivity.ts';
import { slowDiskReasons } from '#runtime/explain/disk.ts';
import { whyLacking, acknowledgements, missingAckReason } from '#runtime/explain/missing-acks.ts';
import { choiceReason, whyChosen } from '#runtime/explain/user-choice.ts';
import type { WhyQuestion, WhyReason } from '#protocol/explain/why.ts';
import type { LogCell } from '#protocol/frame.ts';

/** Finds the retained event in which a leader committed an index by quorum. */
export function commitOf(
  context: ExplainContext,
  index: number,
): EventMatch<RaftOf<'commit-advanced'>> | undefined {
  const known = context.index.lastOf(
    context.end,
    ['commit-advanced'],
    (each) =>
      isRaft(each, ['commit-advanced']) &&
      each.raft.reason === 'quorum' &&
      each.raft.previous < index &&
      index <= each.raft.index,
  );
  return known !== undefined && isRaft(known, ['commit-advanced'])
    ? { known, event: known.raft }
    : undefined;
}

/**
 * Explains a commit: which members have the entry, the deciding acknowledgment and the entry's
 * term.
 * @param index the entry to explain
 */
export function whyCommitted(
  context: ExplainContext,
  { known, event }: EventMatch<RaftOf<'commit-advanced'>>,
  index: number,
): readonly WhyReason[] {
  const holders = event.acks.map((id) => idName(context, id));
  const leader = simMemberAt(context, known.actor);
  const of = leader === undefined ? holders.length : votersOf(context, leader, known.place).count;
  const held = stateReason(
    context,
    { type: 'holders', index: event.index, holders, needed: majorityOf(of), of },
    known,
    known,
  );
  const chosen = whyChosen(context, known);
  if (chosen !== undefined) return [chosen, held];
  const fact = context.index.itemOf(known.id)?.fact;
  if (fact?.type === 'committed' && fact.unstoredOn !== undefined)
    return [...feedReasons(context, known), held];
  const acknowledged = context.index.get(known.cause);
  const own = context.index.lastRaft(known.place, known.actor, ['became-leader'])?.event.term;
  const covered =
    own !== undefined && index < event.index
      ? [eventReason({ type: 'covered-by-own-term', index: event.index, term: own }, known)]
      : [];
  const savers = [known.actor, ...holders.map((name) => simMemberNamed(context, name)?.actor)];
  const appended = (leader && appendOf(context, leader, index)) ?? known;
  const slow = slowDiskReasons(context, savers, appended.place, known.place);
  return [held, ...covered, ...feedReasons(context, acknowledged), ...slow];
}

/**
 * Returns the term of an entry in a member's log, or of the applied entry if it was compacted.
 * Returns undefined if it is absent or unknown.
 */
async function termAt(
  context: ExplainContext,
  slot: SimMember,
  index: number,
): Promise<number | undefined> {
  const log = await context.run.ask(slot.actor, { type: 'log', from: index, to: index });
  return lastKnownTerm(context, slot, index, log?.cells);
}

const lastKnownTerm = (
  context: ExplainContext,
  slot: SimMember,
  index: number,
  cells: readonly Pick<LogCell, 'index' | 'term'>[] = context.run.details.get(slot.actor)?.cells ??
    [],
): number | undefined =>
  cells.find((cell) => cell.index === index)?.term ?? appliedTerm(context, slot, index);

const appliedTerm = (
  context: ExplainContext,
  { status }: SimMember,
  index: number,
): number | undefined =>
  index < (status?.firstIndex ?? 0)
    ? context.index.lastTrace(context.end, ['applied'], (event) => event.index === index)?.event
        .term
    : undefined;

/** Explains what will happen to a leader that cannot reach a quorum. */
export function whyStale(
  context: ExplainContext,
  leader: SimMember,
  raft: RaftInspection,
): readonly WhyReason[] {
  const hears = votersOf(context, leader).slots.filter(
    (slot) => slot !== leader && areConnected(context, slot, leader),
  );
  const claims = stateReason(context, {
    type: 'claims',
    member: leader.name,
    hears: hears.map(({ name }) => name),
    term: leader.status?.term ?? 0,
  });
  const { status, config } = leader;
  // A removed leader shuts down on its own.
  if (status?.voters.includes(status.id) !== true) return [claims];
  if (!config.checkQuorum)
    return [claims, stateReason(context, { type: 'no-quorum-check', member: leader.name })];
  const ticks = Math.round(config.electionMicros / config.heartbeatMicros);
  // Voters that were active since the last quorum check still count in the next one.
  const heard = raft.progress.filter(
    ({ id, active }) =>
      active && status.voters.some((voter) => voter === id && voter !== status.id),
  );
  const checks = heard.length + 1 < majorityOf(status.voters.length) ? 1 : 2;
  const at = memberTimeToSimTime(
    leader,
    status.nextTickAt + ticksToMicros(context, checks * ticks - raft.electionElapsed - 1),
  );
  return [
    claims,
    stateReason(context, {
      type: 'will-step-down',
      member: leader.name,
      micros: Math.max(0, at - context.now),
    }),
  ];
}

type EntryState = Extract<WhyQuestion, { readonly type: 'entry' }>['state'];

/** Explains why an entry is or is not committed. */
export async function whyEntry(
  context: ExplainContext,
  member: string,
  index: number,
  term: number,
): Promise<{
  readonly question: WhyQuestion;
  readonly reasons: readonly WhyReason[];
  readonly root: IndexedEvent | undefined;
}> {
  const slot = simMemberNamed(context, member);
  const status = slot?.status;
  if (slot === undefined || status === undefined)
    return { question: { type: 'forgotten' }, reasons: [], root: undefined };
  const question = (state: EntryState): WhyQuestion => ({
    type: 'entry',
    member,
    index,
    term,
    state,
  });
  const root = appendOf(context, slot, index);
  const present =
    slot.life === 'up' || slot.life === 'frozen'
      ? await termAt(context, slot, index)
      : (lastKnownTerm(context, slot, index) ?? term);
  // The commit index may cover a different entry that has replaced this one.
  if (index <= status.commit && (present ?? term) === term)
    return {
      question: question('committed'),
      reasons: [
        ...committedReasons(context, slot, index),
        ...whyCaughtUp(context, { index, term }, commitOf(context, index)?.known),
        ...(await whyLacking(context, slot, index)),
      ],
      root,
    };
  if (present !== term)
    return {
      question: question('gone'),
      reasons: goneReasons(context, slot, index, term),
      root: undefined,
    };
  const leader = leaderOf(context);
  const leading = status.role === 'leader' && slot.life === 'up' ? slot : leader;
  if (leading === undefined)
    return {
      question: question('uncommitted'),
      reasons: [...feedReasons(context, root)],
      root,
    };
  const theirs = leading === slot ? term : await termAt(context, leading, index);
  // An index that the leader has compacted is committed. Assume that it was this entry unless known
  // otherwise.
  const isKnown = theirs !== undefined || index >= (leading.status?.firstIndex ?? 0);
  if (theirs !== term && isKnown)
    return {
      question: question('uncommitted'),
      reasons: replacedBy(context, leading, index, term, theirs),
      root,
    };
  if ((leading.status?.commit ?? 0) >= index) {
    const commit = commitOf(context, index);
    const untold = stateReason(
      context,
      { type: 'commit-unknown', member, leader: leading.name, commit: leading.status?.commit ?? 0 },
      commit?.known,
    );
    const { life, known } = processStatusAt(context, slot.actor, context.end);
    const silence =
      life === 'up'
        ? []
        : [stateReason(context, { type: 'silent', member, to: leading.name, reason: life }, known)];
    return {
      question: question('not-known-committed'),
      reasons: [
        untold,
        ...silence,
        ...(commit === undefined ? [] : whyCommitted(context, commit, index)),
      ],
      root,
    };
  }
  const raft = await queryRaft(context, leading);
  if (raft === undefined) return { question: question('uncommitted'), reasons: [], root };
  const acks = acknowledgements(context, leading, index, raft);
  const rule =
    acks.have >= acks.needed && term < (leading.status?.term ?? 0)
      ? [
          stateReason(context, {
            type: 'own-term-rule',
            index,
            entryTerm: term,
            leaderTerm: leading.status?.term ?? 0,
          }),
        ]
      : [];
  const stale =
    acks.have < acks.needed && hasLostQuorum(context, leading)
      ? whyStale(context, leading, raft)
      : [];
  const rival =
    leader !== undefined && leader !== leading
      ? replacedBy(context, leader, index, term, await termAt(context, leader, index))
      : [];
  const choice = context.index.lastChoice(
    context.end,
    ({ event, sent, does }) =>
      (event.from === leading.actor || event.to === leading.actor) &&
      (sent?.message === 'MsgApp' || sent?.message === 'MsgAppResp') &&
      sent.term === leading.status?.term &&
      sent.index + sent.entries >= index &&
      ['ignore', 'refuse', 'commit'].includes(does),
  );
  const chosen = choice === undefined ? [] : [choiceReason(context, choice)];
  return {
    question: question('uncommitted'),
    reasons: [...chosen, ...acks.reasons, ...rule, ...stale, ...rival],
    root,
  };
}

/** Returns whether a leader cannot reach a quorum of its voters. */
export function hasLostQuorum(context: ExplainContext, leader: SimMember): boolean {
  const voters = votersOf(context, leader);
  const heard = voters.slots.filter(
    (slot) => slot === leader || areConnected(context, slot, leader),
  ).length;
  return heard < majorityOf(voters.count);
}

function replacedBy(
  context: ExplainContext,
  leader: SimMember,
  index: number,
  ownTerm: number,
  theirTerm: number | undefined,
): readonly WhyReason[] {
  const other = stateReason(context, {
    type: 'other-leader',
    leader: leader.name,
    term: leader.status?.term ?? 0,
    index,
  });
  if (theirTerm === ownTerm) return [other];
  return [
    other,
    stateReason(context, {
      type: 'will-be-replaced',
      leader: leader.name,
      index,
      ownTerm,
      theirTerm,
    }),
  ];
}

function committedReasons(
  context: ExplainContext,
  slot: SimMember,
  index: number,
): readonly WhyReason[] {
  const commit = commitOf(context, index);
  const reasons = commit === undefined ? [] : whyCommitted(context, commit, index);
  const commitNotice = context.index.lastRaft(
    context.end,
    slot.actor,
    ['commit-advanced'],
    (event) => event.reason === 'told-by-leader' && event.previous < index && index <= event.index,
  );
  const news = commitNotice === undefined ? undefined : context.index.get(commitNotice.known.cause);
  const fromLeader =
    commitNotice === undefined || news === undefined || !isTrace(news, ['message-delivered'])
      ? []
      : [
          eventReason(
            {
              type: 'commit-learned',
              member: slot.name,
              leader: nameOf(context, news.trace.from),
              index: commitNotice.event.index,
            },
            commitNotice.known,
          ),
        ];
  const applied = slot.status?.applied ?? 0;
  const waits =
    applied < index
      ? [stateReason(context, { type: 'not-applied', member: slot.name, index, applied })]
      : [];
  return [...reasons, ...fromLeader, ...waits];
}

function goneReasons(
  context: ExplainContext,
  slot: SimMember,
  index: number,
  term: number,
): readonly WhyReason[] {
  const conflict = context.index.lastRaft(
    context.end,
    slot.actor,
    ['conflict-found'],
    // Terms never decrease within a log, so any other conflict removed a different entry.
    (event) =>
      event.index === index
        ? event.existingTerm === term
        : event.index < index && event.existingTerm <= term,
  );
  return conflict === undefined
    ? []
    : [
        ...whyConflict(context, conflict.known, conflict.event),
        ...feedReasons(context, conflict.known),
      ];
}

/** Explains why a member truncated its own entries. */
export function whyConflict(
  context: ExplainContext,
  known: IndexedEvent,
  event: RaftOf<'conflict-found'>,
): readonly WhyReason[] {
  const chosen = whyChosen(context, known);
  if (chosen !== undefined) return [chosen];
  const reasons: WhyReason[] = [
    eventReason(
      {
        type: 'conflict',
        member: nameOf(context, known.actor),
        index: event.index,
        ownTerm: event.existingTerm,
        newTerm: event.conflictingTerm,
      },
      known,
    ),
  ];
  const won = context.index.last(
    known.place,
    (each) => isRaft(each, ['became-leader']) && each.raft.term === event.conflictingTerm,
  );
  const commit = commitOf({ ...context, end: known.place }, event.index)?.known;
  return [
    ...reasons,
    (commit?.actor === known.actor ? whyChosen(context, commit) : undefined) ??
      eventReason({ type: 'never-committed', index: event.index }, known),
    ...feedReasons(context, won),
  ];
}

/** Returns the event that appended an entry to a member's log. */
export function appendOf(
  context: ExplainContext,
  slot: SimMember,
  index: number,
): IndexedEvent | undefined {
  return context.index.lastRaft(
    context.end,
    slot.actor,
    ['entries-appended'],
    (event) => event.first <= index && index <= event.last,
  )?.known;
}

/**
 * Explains why a follower rejected an append, given the event at either the follower or the leader.
 */
export function whyAppendRefused(
  context: ExplainContext,
  known: IndexedEvent,
): readonly WhyReason[] {
  const refusal = isRaft(known, ['append-rejection-received'])
    ? rejectionEvent(context, known)
    : known;
  if (refusal === undefined || !isRaft(refusal, ['append-rejected'])) return [];
  const { peer, index, logTerm, ownTerm } = refusal.raft;
  const follower = nameOf(context, refusal.actor);
  const leader = idName(context, peer);
  const mismatch =
    whyChosen(context, refusal) ??
    eventReason(
      { type: 'log-mismatch', follower, leader, index, leaderTerm: logTerm, ownTerm },
      refusal,
    );
  // A stale rejection has no effect.
  const after = context.index
    .between(known.place, Math.min(known.place + 8, context.end))
    .filter((each) => each.cause === known.cause && each.actor === known.actor);
  const back = after.find((each) => isRaft(each, ['progress-decreased']));
  if (back === undefined) return [mismatch];
  // If the leader's log does not reach back that far, it sends a snapshot instead of retrying.
  const snapshot = after.find((each) => isRaft(each, ['snapshot-sent']));
  if (snapshot !== undefined) return [mismatch, ...whySnapshot(context, snapshot, snapshot.raft)];
  return [
    mismatch,
    eventReason({ type: 'backs-up', leader, follower, to: back.raft.progress.next - 1 }, back),
  ];
}

/** Returns the follower's rejection event for a rejection that the leader received. */
function rejectionEvent(context: ExplainContext, received: IndexedEvent): IndexedEvent | undefined {
  const delivered = context.index.get(received.cause);
  if (delivered === undefined || !isTrace(delivered, ['message-delivered'])) return undefined;
  return context.index.lastRaft(delivered.place, delivered.trace.from, ['append-rejected'])?.known;
}

/** Explains why a leader sends a snapshot instead of entries. */
export function whySnapshot(
  context: ExplainContext,
  known: IndexedEvent,
  event: RaftOf<'snapshot-sent'>,
): readonly WhyReason[] {
  const compacted = context.index.lastTrace(
    known.place,
    ['log-compacted'],
    (_event, each) => each.actor === known.actor,
  );
  return [
    eventReason(
      {
        type: 'needs-snapshot',
        member: idName(context, nodeId(event.peer)),
        next: event.progress.next,
        first: event.firstIndex,
      },
      known,
    ),
    ...feedReasons(context, compacted?.known),
  ];
}

/** Explains why a member lags behind the leader. */
export async function whyBehind(
  context: ExplainContext,
  slot: SimMember,
): Promise<readonly WhyReason[]> {
  const leader = leaderOf(context);
  if (leader === undefined || leader === slot) return [];
  const raft = await queryRaft(context, leader);
  const progress = raft?.progress.find(({ id }) => id === slot.status?.id);
  const last = leader.status?.lastIndex ?? 0;
  if (raft === undefined || progress === undefined || progress.match >= last) return [];
  const kind =
    progress.state === 'replicate' || progress.state === 'snapshot' ? progress.state : 'probe';
  const { reason, known } = missingAckReason(context, leader, slot, progress.match + 1, raft);
  const behind = stateReason(context, {
    type: 'behind',
    member: slot.name,
    by: last - progress.match,
    match: progress.match,
    last,
    state: kind,
  });
  const lacks = stateReason(
    context,
    {
      type: 'missing-ack',
      index: progress.match + 1,
      leader: leader.name,
      voter: slot.name,
      reason,
      match: progress.match,
    },
    known,
  );
  const sent =
    kind === 'snapshot'
      ? context.index.lastRaft(
          context.end,
          leader.actor,
          ['snapshot-sent'],
          (event) => event.peer === slot.status?.id,
        )
      : undefined;
  return [
    behind,
    lacks,
    ...(sent === undefined ? [] : whySnapshot(context, sent.known, sent.event)),
  ];
}
