/** Why there is a leader or none, why a member is what it is, and why a link does not carry. */

import { NO_NODE } from '#base/brand.ts';
import { isRaft, type Known } from '#runtime/why/event-index.ts';
import {
  about,
  askRaft,
  happened,
  idName,
  leaderOf,
  majorityOf,
  slotNamed,
  slotOfId,
  slots,
  state,
  ticksToMicros,
  votersOf,
  type Inquiry,
  type Voters,
} from '#runtime/why/inquiry.ts';
import { ballotsOf } from '#runtime/why/ballots.ts';
import { whyCampaign, whyLeads, whySilent, whySteppedDown, winOf } from '#runtime/why/election.ts';
import { hasLost, whyBehind, whyEntry, whyStale } from '#runtime/why/replication.ts';
import { cutBefore, lifeBefore, notServing } from '#runtime/why/reach.ts';
import type { Slot } from '#sim/state/slot.ts';
import { canComeBack, worldTime } from '#sim/state/slot.ts';
import { isPlain } from '#sim/state/links.ts';
import type { MemberRole } from '#protocol/frame.ts';
import type { WhyQuestion, WhyReason } from '#protocol/why/why.ts';

interface Answer {
  readonly question: WhyQuestion;
  readonly reasons: readonly WhyReason[];
  /** The event in question. */
  readonly root: Known | undefined;
  /** What knows the root, if that is more than what is remembered at the instant that is shown. */
  readonly rootIn?: Inquiry | undefined;
}

const isElecting = (slot: Slot): boolean =>
  slot.life === 'up' && (slot.status?.role === 'candidate' || slot.status?.role === 'pre-candidate');

/** The cluster as a whole: who leads and why, or why nobody does. */
export async function whyCluster(q: Inquiry): Promise<Answer> {
  const leader = leaderOf(q);
  if (leader !== undefined) {
    const term = leader.status?.term ?? 0;
    return { question: { type: 'leads', leader: leader.name, term }, ...(await whyLeadsNow(q, leader)) };
  }
  const electing = slots(q).filter(isElecting);
  const fresh =
    electing.length === 0 && slots(q).every((slot) => slot.life === 'up' && slot.incarnation <= 1 && (slot.status?.term ?? 0) <= 1);
  const question: WhyQuestion = fresh ? { type: 'booting' } : { type: 'no-leader', electing: electing.map(({ name }) => name) };
  return { question, reasons: whyNoLeader(q, undefined), root: undefined };
}

/** Why a member leads: how it won its term, and why it still thinks so if nobody follows it. */
async function whyLeadsNow(q: Inquiry, leader: Slot): Promise<Omit<Answer, 'question'>> {
  const won = await winOf(q, leader.status?.term ?? 0, leader.actor);
  const raft = hasLost(q, leader) ? await askRaft(q, leader) : undefined;
  const stale = raft === undefined ? [] : whyStale(q, leader, raft);
  return { reasons: [...stale, ...(won === undefined ? [] : whyLeads(won.q, won.known))], root: won?.known, rootIn: won?.q };
}

/**
 * Why nobody leads, or nobody that one member could hear.
 * @param near the member that asks; undefined: the whole cluster
 */
export function whyNoLeader(q: Inquiry, near: Slot | undefined): readonly WhyReason[] {
  const asks = near ?? slots(q).find((slot) => slot.life === 'up') ?? slots(q)[0];
  if (asks === undefined) return [];
  const voters = votersOf(q, asks);
  if (voters.count === 0) return [];
  const needed = majorityOf(voters.count);
  const living = voters.slots.filter((slot) => slot.life === 'up');
  const gone = voters.slots.filter((slot) => slot.life !== 'up');
  // Who was added and never started is known by its id alone.
  const unborn = (asks.status?.voters ?? []).filter((id) => slotOfId(q, id) === undefined).map((id) => idName(q, id));
  const reasons: WhyReason[] = [
    state(q, {
      type: 'alive',
      up: living.map(({ name }) => name),
      down: [...gone.map(({ name }) => name), ...unborn],
      needed,
      of: voters.count,
    }),
    ...gone.flatMap((slot) => happened(q, lifeBefore(q, slot.actor, q.end).known)),
  ];
  if (living.length < needed) return reasons;
  const parted = splitOf(q, voters, near, needed);
  if (parted === undefined) return [...electionReasons(q, living), ...reasons];
  const leader = leaderOf(q);
  const elsewhere =
    leader === undefined || leader === near
      ? []
      : [state(q, { type: 'leads-elsewhere', leader: leader.name, term: leader.status?.term ?? 0 })];
  return [parted, ...elsewhere, ...reasons.slice(1)];
}

/** Why an entry is committed, or is not; while nobody leads, also why nobody does: only a leader can commit it. */
export async function whyEntryNow(q: Inquiry, member: string, index: number, term: number): ReturnType<typeof whyEntry> {
  const answer = await whyEntry(q, member, index, term);
  const { question } = answer;
  if (question.type !== 'entry' || question.state !== 'uncommitted' || leaderOf(q) !== undefined) return answer;
  return { ...answer, reasons: [...answer.reasons, ...whyNoLeader(q, slotNamed(q, member))] };
}

/** The network keeps every majority apart, or this member from the one that there is. */
function splitOf(q: Inquiry, voters: Voters, near: Slot | undefined, needed: number): WhyReason | undefined {
  const { sides } = q.run.world.core.links;
  if (sides.length === 0) return undefined;
  const living = voters.slots.filter((slot) => slot.life === 'up');
  const named = sides.map((side) => living.filter(({ actor }) => side.includes(actor)).map(({ name }) => name));
  const parted = q.index.lastTrace(q.end, ['network-partitioned'])?.known;
  if (named.every((side) => side.length < needed)) return state(q, { type: 'split', sides: named, needed }, parted);
  const own = near === undefined ? -1 : sides.findIndex((side) => side.includes(near.actor));
  const side = named[own];
  if (near === undefined || side === undefined || side.length >= needed) return undefined;
  return state(q, { type: 'minority-side', member: near.name, side, needed, of: voters.count }, parted);
}

/** An election is under way, or bound to come. */
function electionReasons(q: Inquiry, living: readonly Slot[]): readonly WhyReason[] {
  const electing = living.filter(isElecting);
  const terms = new Set(electing.filter((slot) => slot.status?.role === 'candidate').map((slot) => slot.status?.term));
  const split = [...terms].flatMap((term) => {
    const rivals = electing.filter((slot) => slot.status?.term === term && slot.status?.role === 'candidate');
    return term === undefined || rivals.length < 2
      ? []
      : [state(q, { type: 'split-vote', term, candidates: rivals.map(({ name }) => name) })];
  });
  const ballots = electing.flatMap((slot) => campaignBallots(q, slot));
  if (electing.length > 0) return [...split, ...ballots, ...electing.slice(0, 1).flatMap((slot) => whyCampaign(q, slot.actor, q.end))];
  // Also of a voter that was added after who asks last heard of the cluster.
  const next = slots(q)
    .filter(({ cluster }) => living.some((slot) => slot.cluster?.id === cluster?.id))
    .flatMap((slot) => {
      const left = timeoutIn(q, slot);
      return left === undefined ? [] : [{ slot, left }];
    })
    .sort((a, b) => a.left - b.left)[0];
  const last = q.index.last(q.end, (known) => isRaft(known, ['became-follower']) && known.raft.reason === 'quorum-not-active');
  const stepped = last !== undefined && isRaft(last, ['became-follower']) ? whySteppedDown(q, last, last.raft) : [];
  const silent = next === undefined ? [] : whySilent(q, next.slot.actor, undefined);
  return [
    ...(next === undefined ? [] : [state(q, { type: 'next-timeout', member: next.slot.name, micros: next.left })]),
    ...silent,
    ...(silent.length === 0 ? stepped : []),
  ];
}

/** µs until a member's election timer fires; undefined for a leader, and for who is no voter. */
function timeoutIn(q: Inquiry, slot: Slot): number | undefined {
  const { status, life } = slot;
  if (status === undefined || life !== 'up' || status.role === 'leader' || !status.voters.includes(status.id)) return undefined;
  const ticks = Math.max(0, status.electionTimeout - status.electionElapsed - 1);
  const fires = worldTime(slot, status.nextTickAt + ticksToMicros(q, ticks));
  return Math.max(0, fires - q.now);
}

function campaignBallots(q: Inquiry, slot: Slot): readonly WhyReason[] {
  const pre = slot.status?.role === 'pre-candidate';
  const began = q.index.lastRaft(q.end, slot.actor, pre ? ['became-pre-candidate'] : ['became-candidate']);
  return began === undefined ? [] : ballotsOf(q, slot, began.known.place, pre);
}

type MemberState = Extract<WhyQuestion, { readonly type: 'member' }>['state'];

function stateOf(q: Inquiry, slot: Slot): MemberState {
  if (slot.life !== 'up') return slot.life;
  const role: MemberRole = slot.status?.role ?? 'follower';
  if (role === 'leader') return hasLost(q, slot) ? 'stale-leader' : 'leader';
  if (role !== 'follower') return role;
  if ((slot.status?.lead ?? NO_NODE) === NO_NODE) return 'leaderless';
  return 'follower';
}

/** Why a member is what it is. */
export async function whyMember(q: Inquiry, name: string): Promise<Answer | undefined> {
  const slot = slotNamed(q, name);
  if (slot === undefined) return undefined;
  const lead = slot.status === undefined || slot.status.lead === NO_NODE ? undefined : q.actorNames.nodeName(slot.status.lead);
  const behind = slot.life === 'up' && slot.status?.role === 'follower' ? await whyBehind(q, slot) : [];
  const own = stateOf(q, slot);
  const what = own === 'follower' && behind.length > 0 ? 'behind' : own;
  const question: WhyQuestion = { type: 'member', member: name, state: what, term: slot.status?.term ?? 0, lead };
  const answer = await memberReasons(q, slot, what, behind);
  return { question, ...answer, reasons: [...(await notServing(q, slot)), ...answer.reasons] };
}

async function memberReasons(q: Inquiry, slot: Slot, what: MemberState, behind: readonly WhyReason[]): Promise<Omit<Answer, 'question'>> {
  switch (what) {
    case 'dead':
    case 'crashed':
    case 'frozen': {
      const { known } = lifeBefore(q, slot.actor, q.end);
      const crash = slot.crash === undefined ? [] : [about({ type: 'crash', member: slot.name, reason: slot.crash }, known)];
      const helps = what === 'frozen' || !canComeBack(slot) ? [] : [state(q, { type: 'restart-helps', member: slot.name })];
      return { reasons: [...(crash.length > 0 ? crash : happened(q, known)), ...helps], root: known };
    }
    case 'leader':
    case 'stale-leader':
      return whyLeadsNow(q, slot);
    case 'candidate':
    case 'pre-candidate': {
      const began = q.index.lastRaft(q.end, slot.actor, [what === 'candidate' ? 'became-candidate' : 'became-pre-candidate']);
      return { reasons: [...campaignBallots(q, slot), ...whyCampaign(q, slot.actor, q.end)], root: began?.known };
    }
    case 'leaderless':
      return { reasons: whyNoLeader(q, slot), root: undefined };
    case 'behind':
    case 'follower': {
      const { lead = NO_NODE, term = 0 } = slot.status ?? {};
      // Who learns of a leader and of its term by one message becomes its follower at once, and finds none.
      const found = q.index.lastRaft(
        q.end,
        slot.actor,
        ['leader-found', 'became-follower'],
        (event) => event.term === term && (event.type === 'leader-found' ? event.leader : event.lead) === lead,
      );
      const follows =
        lead === NO_NODE
          ? []
          : [about({ type: 'follows', member: slot.name, leader: q.actorNames.nodeName(lead), term } as const, found?.known)];
      const led = q.index.lastRaft(q.end, slot.actor, ['became-leader']);
      const fell =
        led === undefined
          ? undefined
          : q.index.lastRaft(q.end, slot.actor, ['became-follower'], (_event, known) => known.place > led.known.place);
      const after = fell === undefined ? [] : [...happened(q, fell.known), ...whySteppedDown(q, fell.known, fell.event)];
      const won = lead === NO_NODE ? undefined : await winOf(q, term, slotOfId(q, lead)?.actor);
      return { reasons: [...behind, ...follows, ...after, ...(won === undefined ? [] : happened(won.q, won.known))], root: found?.known };
    }
  }
}

/** Why one way between two members carries or does not. */
export function whyLink(q: Inquiry, from: string, to: string): Answer | undefined {
  const [a, b] = [slotNamed(q, from), slotNamed(q, to)];
  if (a === undefined || b === undefined) return undefined;
  const cut = cutBefore(q, a.actor, b.actor, q.end);
  const { links } = q.run.world.core;
  const link = links.find(a.actor, b.actor);
  const changed = q.index.lastTrace(q.end, ['link-changed'], (event) => event.from === a.actor && event.to === b.actor);
  const isChanged = link !== undefined && !isPlain({ ...link, cut: false });
  const blocked = links.isCut(a.actor, b.actor);
  const question: WhyQuestion = { type: 'link', from, to, state: blocked ? 'cut' : isChanged ? 'changed' : 'whole' };
  const reasons = [
    ...(blocked ? [state(q, { type: 'blocked', from, to }, cut.known), ...happened(q, cut.known)] : []),
    ...(isChanged && changed !== undefined
      ? [about({ type: 'link-setting', from, to, setting: changed.event.setting }, changed.known), ...happened(q, changed.known)]
      : []),
    ...[a, b].filter((slot) => slot.life !== 'up').flatMap((slot) => happened(q, lifeBefore(q, slot.actor, q.end).known)),
  ];
  return { question, reasons, root: cut.known ?? changed?.known };
}
