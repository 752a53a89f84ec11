/** Explains why there is or is not a leader, and a member's state. */

import { NO_NODE } from '#base/brand.ts';
import { majorityOf } from '#base/majority.ts';
import { isRaft, type IndexedEvent } from '#runtime/explain/event-index.ts';
import {
  eventReason,
  queryRaft,
  feedReasons,
  idName,
  leaderOf,
  simMemberNamed,
  simMemberOfId,
  simMembers,
  stateReason,
  ticksToMicros,
  votersOf,
  type ExplainContext,
  type Voters,
} from '#runtime/explain/context.ts';
import { whyLeads } from '#runtime/explain/election-win.ts';
import { whyOutage } from '#runtime/explain/outage.ts';
import { ballotsOf } from '#runtime/explain/ballots.ts';
import { whyCampaign, whySilent, whySteppedDown, winOf } from '#runtime/explain/election.ts';
import { hasLostQuorum, whyBehind, whyEntry, whyStale } from '#runtime/explain/replication.ts';
import { processStatusAt, notServing } from '#runtime/explain/connectivity.ts';
import { isGone } from '#runtime/frame/membership.ts';
import { isStartingUp, type SimMember } from '#sim/state/sim-member.ts';
import { memberTimeToSimTime } from '#sim/state/sim-member.ts';
import { restartReasons, slowDiskReasons } from '#runtime/explain/disk.ts';
import type { MemberRole } from '#protocol/frame.ts';
import type { WhyQuestion, WhyReason } from '#protocol/explain/why.ts';

interface Explanation {
  readonly question: WhyQuestion;
  readonly reasons: readonly WhyReason[];
  /** The event being explained. */
  readonly root: IndexedEvent | undefined;
  /** Context that contains the root event, if the displayed time's context no longer does. */
  readonly rootIn?: ExplainContext | undefined;
}

const isElecting = (slot: SimMember): boolean =>
  slot.life === 'up' &&
  (slot.status?.role === 'candidate' || slot.status?.role === 'pre-candidate');

/** Explains why the current leader was elected, or why there is none. */
export async function whyCluster(context: ExplainContext): Promise<Explanation> {
  const leader = leaderOf(context);
  if (leader !== undefined) {
    const term = leader.status?.term ?? 0;
    return {
      question: { type: 'leads', leader: leader.name, term },
      ...(await whyLeadsNow(context, leader)),
    };
  }
  const electing = simMembers(context).filter(isElecting);
  const fresh =
    electing.length === 0 &&
    simMembers(context).every(
      (slot) => slot.life === 'up' && slot.incarnation <= 1 && (slot.status?.term ?? 0) <= 1,
    );
  const question: WhyQuestion = fresh
    ? { type: 'booting' }
    : { type: 'no-leader', electing: electing.map(({ name }) => name) };
  return {
    question,
    reasons: await whyOutage(context, whyNoLeader(context, undefined)),
    root: undefined,
  };
}

/**
 * Explains how a member won its term and, if it has lost its followers, why it still acts as
 * leader.
 */
async function whyLeadsNow(
  context: ExplainContext,
  leader: SimMember,
): Promise<Omit<Explanation, 'question'>> {
  const won = await winOf(context, leader.status?.term ?? 0, leader.actor);
  const stale = await staleReasons(context, leader);
  return {
    reasons: [...(won === undefined ? [] : await whyLeads(context, won.known, won.q)), ...stale],
    root: won?.known,
    rootIn: won?.q,
  };
}

async function staleReasons(
  context: ExplainContext,
  leader: SimMember,
): Promise<readonly WhyReason[]> {
  const raft = hasLostQuorum(context, leader) ? await queryRaft(context, leader) : undefined;
  return raft === undefined ? [] : whyStale(context, leader, raft);
}

/**
 * Explains why there is no leader, or none that a member can reach.
 * @param near member whose perspective to take, or undefined for the whole cluster
 */
export function whyNoLeader(
  context: ExplainContext,
  near: SimMember | undefined,
): readonly WhyReason[] {
  const loading = ({ name }: SimMember): WhyReason =>
    stateReason(context, { type: 'loading', member: name });
  if (near !== undefined && isStartingUp(near)) return [loading(near)];
  const asks =
    near ?? simMembers(context).find((slot) => slot.life === 'up') ?? simMembers(context)[0];
  if (asks === undefined) return [];
  const voters = votersOf(context, asks);
  if (voters.count === 0) return [];
  const needed = majorityOf(voters.count);
  const living = voters.slots.filter((slot) => slot.life === 'up');
  const gone = voters.slots.filter((slot) => slot.life !== 'up');
  // A member that was added but never started has only an ID.
  const unborn = (asks.status?.voters ?? [])
    .filter((id) => simMemberOfId(context, id) === undefined)
    .map((id) => idName(context, id));
  const reasons: WhyReason[] = [
    stateReason(context, {
      type: 'alive',
      up: living.map(({ name }) => name),
      down: [...gone.map(({ name }) => name), ...unborn],
      needed,
      of: voters.count,
    }),
    ...living.filter(isStartingUp).map(loading),
    ...gone.flatMap((slot) =>
      feedReasons(context, processStatusAt(context, slot.actor, context.end).known),
    ),
  ];
  if (living.length < needed) return reasons;
  const parted = splitOf(context, voters, near, needed);
  if (parted === undefined) return [...electionReasons(context, living), ...reasons];
  const leader = leaderOf(context);
  const elsewhere =
    leader === undefined || leader === near
      ? []
      : [
          stateReason(context, {
            type: 'leads-elsewhere',
            leader: leader.name,
            term: leader.status?.term ?? 0,
          }),
        ];
  return [parted, ...elsewhere, ...reasons.slice(1)];
}

/**
 * Explains why an entry is or is not committed. If there is no leader to commit it, also explains
 * that.
 */
export async function whyEntryNow(
  context: ExplainContext,
  member: string,
  index: number,
  term: number,
): ReturnType<typeof whyEntry> {
  const answer = await whyEntry(context, member, index, term);
  const { question } = answer;
  if (
    question.type !== 'entry' ||
    question.state !== 'uncommitted' ||
    leaderOf(context) !== undefined
  )
    return answer;
  return {
    ...answer,
    reasons: [...answer.reasons, ...whyNoLeader(context, simMemberNamed(context, member))],
  };
}

/**
 * Returns a reason if a partition leaves no side with a quorum, or separates this member from the
 * side that has one.
 */
function splitOf(
  context: ExplainContext,
  voters: Voters,
  near: SimMember | undefined,
  needed: number,
): WhyReason | undefined {
  const { sides } = context.run.sim.core.links;
  if (sides.length === 0) return undefined;
  const living = voters.slots.filter((slot) => slot.life === 'up');
  const named = sides.map((side) =>
    living.filter(({ actor }) => side.includes(actor)).map(({ name }) => name),
  );
  const parted = context.index.lastTrace(context.end, ['network-partitioned'])?.known;
  if (named.every((side) => side.length < needed))
    return stateReason(context, { type: 'split', sides: named, needed }, parted);
  const own = near === undefined ? -1 : sides.findIndex((side) => side.includes(near.actor));
  const side = named[own];
  if (near === undefined || side === undefined || side.length >= needed) return undefined;
  return stateReason(
    context,
    { type: 'minority-side', member: near.name, side, needed, of: voters.count },
    parted,
  );
}

/** Explains an election that is in progress or imminent. */
function electionReasons(
  context: ExplainContext,
  living: readonly SimMember[],
): readonly WhyReason[] {
  const electing = living.filter(isElecting);
  const terms = new Set(
    electing.filter((slot) => slot.status?.role === 'candidate').map((slot) => slot.status?.term),
  );
  const split = [...terms].flatMap((term) => {
    const rivals = electing.filter(
      (slot) => slot.status?.term === term && slot.status?.role === 'candidate',
    );
    return term === undefined || rivals.length < 2
      ? []
      : [
          stateReason(context, {
            type: 'split-vote',
            term,
            candidates: rivals.map(({ name }) => name),
          }),
        ];
  });
  const ballots = electing.flatMap((slot) => campaignBallots(context, slot));
  if (electing.length > 0)
    return [
      ...split,
      ...ballots,
      ...electing.slice(0, 1).flatMap((slot) => whyCampaign(context, slot.actor, context.end)),
    ];
  // Include voters that were added after the queried member last had contact with the cluster.
  const next = simMembers(context)
    .filter(({ cluster }) => living.some((slot) => slot.cluster?.id === cluster?.id))
    .flatMap((slot) => {
      const left = timeoutIn(context, slot);
      return left === undefined ? [] : [{ slot, left }];
    })
    .sort((a, b) => a.left - b.left)[0];
  // A step-down before the last win belongs to an earlier outage.
  const last = context.index.lastOf(
    context.end,
    ['became-follower', 'became-leader'],
    (known) => !isRaft(known, ['became-follower']) || known.raft.reason === 'quorum-not-active',
  );
  const stepped =
    last !== undefined && isRaft(last, ['became-follower'])
      ? whySteppedDown(context, last, last.raft)
      : [];
  const silent = next === undefined ? [] : whySilent(context, next.slot.actor, undefined);
  return [
    ...(next === undefined
      ? []
      : [
          stateReason(context, { type: 'next-timeout', member: next.slot.name, micros: next.left }),
        ]),
    ...silent,
    ...(silent.length === 0 ? stepped : []),
  ];
}

/** Returns the µs until a member's election timer fires, or undefined for a leader or non-voter. */
function timeoutIn(context: ExplainContext, slot: SimMember): number | undefined {
  const { status, life } = slot;
  if (
    status === undefined ||
    life !== 'up' ||
    isStartingUp(slot) ||
    status.role === 'leader' ||
    !status.voters.includes(status.id)
  )
    return undefined;
  const ticks = Math.max(0, status.electionTimeout - status.electionElapsed - 1);
  const fires = memberTimeToSimTime(slot, status.nextTickAt + ticksToMicros(context, ticks));
  return Math.max(0, fires - context.now);
}

function campaignBallots(context: ExplainContext, slot: SimMember): readonly WhyReason[] {
  const pre = slot.status?.role === 'pre-candidate';
  const began = context.index.lastRaft(
    context.end,
    slot.actor,
    pre ? ['became-pre-candidate'] : ['became-candidate'],
  );
  return began === undefined ? [] : ballotsOf(context, slot, began.known.place, pre);
}

type MemberState = Extract<WhyQuestion, { readonly type: 'member' }>['state'];

function stateOf(context: ExplainContext, slot: SimMember): MemberState {
  if (slot.life !== 'up') return slot.life;
  const role: MemberRole = slot.status?.role ?? 'follower';
  if (role === 'leader') return hasLostQuorum(context, slot) ? 'stale-leader' : 'leader';
  if (role !== 'follower') return role;
  if ((slot.status?.lead ?? NO_NODE) === NO_NODE) return 'leaderless';
  return 'follower';
}

/** Distinguishes a follower that lacks entries from one that only has to acknowledge them. */
function lagOf(context: ExplainContext, { status }: SimMember): MemberState {
  const leader = leaderOf(context)?.status;
  return status?.lastIndex === leader?.lastIndex && status?.lastTerm === leader?.lastTerm
    ? 'unacknowledged'
    : 'behind';
}

/** Explains a member's current state. */
export async function whyMember(
  context: ExplainContext,
  name: string,
): Promise<Explanation | undefined> {
  const slot = simMemberNamed(context, name);
  if (slot === undefined) return undefined;
  const lead =
    slot.status === undefined || slot.status.lead === NO_NODE
      ? undefined
      : context.actorNames.nodeName(slot.status.lead);
  const behind =
    slot.life === 'up' && slot.status?.role === 'follower' ? await whyBehind(context, slot) : [];
  const own = stateOf(context, slot);
  const what = own === 'follower' && behind.length > 0 ? lagOf(context, slot) : own;
  const question: WhyQuestion = {
    type: 'member',
    member: name,
    state: what,
    term: slot.status?.term ?? 0,
    lead,
    ...(isGone(slot, context.run.sim.core.slots) && { isRemoved: true }),
  };
  const answer = await memberReasons(context, slot, what, behind);
  return {
    question,
    ...answer,
    reasons: [
      ...(await notServing(context, slot)),
      ...answer.reasons,
      ...slowDiskReasons(context, [slot.actor], context.end, context.end),
    ],
  };
}

/** Returns whether a new fault came after a step-down, whose story would be mistaken for it. */
function hasFaultSince(context: ExplainContext, { actor }: SimMember, fell: IndexedEvent): boolean {
  const cut = context.index.lastTrace(
    context.end,
    ['network-partitioned', 'link-changed'],
    (event) =>
      event.type === 'network-partitioned' ||
      ([event.from, event.to].includes(actor) && event.setting.includes('cut=true')),
  );
  return [cut, processStatusAt(context, actor, context.end)].some(
    (fault) => (fault?.known?.place ?? -1) > fell.place,
  );
}

async function memberReasons(
  context: ExplainContext,
  slot: SimMember,
  what: MemberState,
  behind: readonly WhyReason[],
): Promise<Omit<Explanation, 'question'>> {
  switch (what) {
    case 'dead':
    case 'crashed':
    case 'frozen': {
      const { known } = processStatusAt(context, slot.actor, context.end);
      const happened = feedReasons(context, known);
      // A crash point's event is easier to read than its exit message.
      const stopped =
        slot.crash === undefined || (slot.ended === 'crash-point' && happened.length > 0)
          ? happened
          : [eventReason({ type: 'crash', member: slot.name, reason: slot.crash }, known)];
      return {
        reasons: [...stopped, ...(what === 'frozen' ? [] : restartReasons(context, slot))],
        root: known,
      };
    }
    case 'leader':
      return whyLeadsNow(context, slot);
    case 'stale-leader':
      return { reasons: await staleReasons(context, slot), root: undefined };
    case 'candidate':
    case 'pre-candidate': {
      const began = context.index.lastRaft(context.end, slot.actor, [
        what === 'candidate' ? 'became-candidate' : 'became-pre-candidate',
      ]);
      return {
        reasons: [
          ...campaignBallots(context, slot),
          ...whyCampaign(context, slot.actor, context.end),
        ],
        root: began?.known,
      };
    }
    case 'leaderless':
      return { reasons: whyNoLeader(context, slot), root: undefined };
    case 'behind':
    case 'unacknowledged':
    case 'follower': {
      const { lead = NO_NODE, term = 0 } = slot.status ?? {};
      // A member that learns the leader and the term from one message emits `became-follower`
      // without `leader-found`.
      const found = context.index.lastRaft(
        context.end,
        slot.actor,
        ['leader-found', 'became-follower'],
        (event) =>
          event.term === term &&
          (event.type === 'leader-found' ? event.leader : event.lead) === lead,
      );
      const follows =
        lead === NO_NODE
          ? []
          : [
              eventReason(
                {
                  type: 'follows',
                  member: slot.name,
                  leader: context.actorNames.nodeName(lead),
                  term,
                } as const,
                found?.known,
              ),
            ];
      const led = context.index.lastRaft(context.end, slot.actor, ['became-leader']);
      const fell =
        led === undefined
          ? undefined
          : context.index.lastRaft(
              context.end,
              slot.actor,
              ['became-follower'],
              (_event, known) => known.place > led.known.place,
            );
      const after =
        fell === undefined || hasFaultSince(context, slot, fell.known)
          ? []
          : [
              ...feedReasons(context, fell.known),
              ...whySteppedDown(context, fell.known, fell.event),
            ];
      const won =
        lead === NO_NODE
          ? undefined
          : await winOf(context, term, simMemberOfId(context, lead)?.actor);
      return {
        reasons: [
          ...behind,
          ...follows,
          ...after,
          ...(won === undefined ? [] : feedReasons(won.q, won.known)),
        ],
        root: found?.known,
      };
    }
  }
}
