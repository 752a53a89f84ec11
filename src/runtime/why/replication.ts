/**
 * Why entries are where they are: committed or not, refused, replaced, sent as a snapshot. From the core's reasons, the
 * leader's bookkeeping and the messages.
 */

import { nodeId } from '#base/brand.ts';
import type { LogAnswer, RaftAnswer } from '#etcd/server/contract/inspection.ts';
import { worldTime, type Slot } from '#sim/state/slot.ts';
import { isRaft, isTrace, type Found, type Known, type RaftOf } from '#runtime/why/event-index.ts';
import {
  about,
  askRaft,
  happened,
  idName,
  leaderOf,
  majorityOf,
  nameOf,
  slotAt,
  slotNamed,
  state,
  ticksToMicros,
  votersOf,
  type Inquiry,
} from '#runtime/why/inquiry.ts';
import { areInTouch, lifeBefore } from '#runtime/why/reach.ts';
import { acknowledgements, missingOf } from '#runtime/why/missing.ts';
import type { WhyQuestion, WhyReason } from '#protocol/why/why.ts';

/** The event by which a leader committed an index with its quorum; the first that is remembered. */
export function commitOf(q: Inquiry, index: number): Found<RaftOf<'commit-advanced'>> | undefined {
  const known = q.index.lastOf(
    q.end,
    ['commit-advanced'],
    (each) => isRaft(each, ['commit-advanced']) && each.raft.reason === 'quorum' && each.raft.previous < index && index <= each.raft.index,
  );
  return known !== undefined && isRaft(known, ['commit-advanced']) ? { known, event: known.raft } : undefined;
}

/**
 * Why a leader could commit: who holds it, how the last of them said so, and whose term it is.
 * @param index the entry in question
 */
export function whyCommitted(q: Inquiry, { known, event }: Found<RaftOf<'commit-advanced'>>, index: number): readonly WhyReason[] {
  const holders = event.acks.map((id) => idName(q, id));
  const leader = slotAt(q, known.actor);
  const of = leader === undefined ? holders.length : votersOf(q, leader, known.place).count;
  const held = state(q, { type: 'holders', index: event.index, holders, needed: majorityOf(of), of }, known, known);
  const acknowledged = q.index.get(known.cause);
  const own = q.index.lastRaft(known.place, known.actor, ['became-leader'])?.event.term;
  const covered =
    own !== undefined && index < event.index ? [about({ type: 'covered-by-own-term', index: event.index, term: own }, known)] : [];
  return [held, ...covered, ...happened(q, acknowledged)];
}

/**
 * Term of an entry in a member's log, or of the one that was applied there; undefined if it has none, or does not say.
 */
async function termAt(q: Inquiry, slot: Slot, index: number): Promise<number | undefined> {
  const answer = await q.run.ask(slot.actor, { type: 'log', from: index, to: index });
  const log = answer as unknown as LogAnswer | undefined; // the member's own type, of the same build
  const cells = log?.cells ?? q.run.details.get(slot.actor)?.cells ?? [];
  return cells.find((cell) => cell.index === index)?.term ?? appliedTerm(q, slot, index);
}

const appliedTerm = (q: Inquiry, { status }: Slot, index: number): number | undefined =>
  index < (status?.firstIndex ?? 0) ? q.index.lastTrace(q.end, ['applied'], (event) => event.index === index)?.event.term : undefined;

/** What awaits a leader that is not in touch with a majority. */
export function whyStale(q: Inquiry, leader: Slot, raft: RaftAnswer): readonly WhyReason[] {
  const hears = votersOf(q, leader).slots.filter((slot) => slot !== leader && areInTouch(q, slot, leader));
  const claims = state(q, { type: 'claims', member: leader.name, hears: hears.map(({ name }) => name), term: leader.status?.term ?? 0 });
  const { status, config } = leader;
  // One that was removed stops by itself.
  if (!config.checkQuorum || status?.voters.includes(status.id) !== true) return [claims];
  const ticks = Math.round(config.electionMicros / config.heartbeatMicros);
  // Whom it has heard since its last check counts once more.
  const heard = raft.progress.filter(({ id, active }) => active && status.voters.some((voter) => voter === id && voter !== status.id));
  const checks = heard.length + 1 < majorityOf(status.voters.length) ? 1 : 2;
  const at = worldTime(leader, status.nextTickAt + ticksToMicros(q, checks * ticks - raft.electionElapsed - 1));
  return [claims, state(q, { type: 'will-step-down', member: leader.name, micros: Math.max(0, at - q.now) })];
}

const entryQuestion = (member: string, index: number, what: Extract<WhyQuestion, { readonly type: 'entry' }>['state']): WhyQuestion => ({
  type: 'entry',
  member,
  index,
  state: what,
});

/** Why an entry is committed, or is not. */
export async function whyEntry(
  q: Inquiry,
  member: string,
  index: number,
  term: number,
): Promise<{ readonly question: WhyQuestion; readonly reasons: readonly WhyReason[]; readonly root: Known | undefined }> {
  const slot = slotNamed(q, member);
  const status = slot?.status;
  if (slot === undefined || status === undefined) return { question: { type: 'forgotten' }, reasons: [], root: undefined };
  const root = appendOf(q, slot, index);
  if (index <= status.commit)
    return { question: entryQuestion(member, index, 'committed'), reasons: committedReasons(q, slot, index), root };
  const present = slot.life === 'up' || slot.life === 'frozen' ? await termAt(q, slot, index) : term;
  if (present !== term) return { question: entryQuestion(member, index, 'gone'), reasons: goneReasons(q, slot, index), root: undefined };
  const leader = leaderOf(q);
  const leading = status.role === 'leader' && slot.life === 'up' ? slot : leader;
  if (leading === undefined) return { question: entryQuestion(member, index, 'uncommitted'), reasons: [...happened(q, root)], root };
  const theirs = leading === slot ? term : await termAt(q, leading, index);
  // What a leader has compacted is committed: as this entry, if nothing else is known.
  const isKnown = theirs !== undefined || index >= (leading.status?.firstIndex ?? 0);
  if (theirs !== term && isKnown)
    return { question: entryQuestion(member, index, 'uncommitted'), reasons: replacedBy(q, leading, index, term, theirs), root };
  if ((leading.status?.commit ?? 0) >= index) {
    const commit = commitOf(q, index);
    const untold = state(q, { type: 'not-told', member, leader: leading.name, commit: leading.status?.commit ?? 0 }, commit?.known);
    const { life, known } = lifeBefore(q, slot.actor, q.end);
    const silence = life === 'up' ? [] : [state(q, { type: 'silent', member, to: leading.name, reason: life }, known)];
    return {
      question: entryQuestion(member, index, 'not-known-committed'),
      reasons: [untold, ...silence, ...(commit === undefined ? [] : whyCommitted(q, commit, index))],
      root,
    };
  }
  const raft = await askRaft(q, leading);
  if (raft === undefined) return { question: entryQuestion(member, index, 'uncommitted'), reasons: [], root };
  const acks = acknowledgements(q, leading, index, raft);
  const rule =
    acks.have >= acks.needed && term < (leading.status?.term ?? 0)
      ? [state(q, { type: 'own-term-rule', index, entryTerm: term, leaderTerm: leading.status?.term ?? 0 })]
      : [];
  const stale = acks.have < acks.needed && hasLost(q, leading) ? whyStale(q, leading, raft) : [];
  const rival = leader !== undefined && leader !== leading ? replacedBy(q, leader, index, term, await termAt(q, leader, index)) : [];
  return { question: entryQuestion(member, index, 'uncommitted'), reasons: [...acks.reasons, ...rule, ...stale, ...rival], root };
}

/** Whether a leader is not in touch with a majority of its voters. */
export function hasLost(q: Inquiry, leader: Slot): boolean {
  const voters = votersOf(q, leader);
  const heard = voters.slots.filter((slot) => slot === leader || areInTouch(q, slot, leader)).length;
  return heard < majorityOf(voters.count);
}

function replacedBy(q: Inquiry, leader: Slot, index: number, ownTerm: number, theirTerm: number | undefined): readonly WhyReason[] {
  const other = state(q, { type: 'other-leader', leader: leader.name, term: leader.status?.term ?? 0, index });
  if (theirTerm === ownTerm) return [other];
  return [other, state(q, { type: 'will-be-replaced', leader: leader.name, index, ownTerm, theirTerm })];
}

function committedReasons(q: Inquiry, slot: Slot, index: number): readonly WhyReason[] {
  const commit = commitOf(q, index);
  const reasons = commit === undefined ? [] : whyCommitted(q, commit, index);
  const told = q.index.lastRaft(
    q.end,
    slot.actor,
    ['commit-advanced'],
    (event) => event.reason === 'told-by-leader' && event.previous < index && index <= event.index,
  );
  const news = told === undefined ? undefined : q.index.get(told.known.cause);
  const fromLeader =
    told === undefined || news === undefined || !isTrace(news, ['message-delivered'])
      ? []
      : [about({ type: 'told-commit', member: slot.name, leader: nameOf(q, news.trace.from), index: told.event.index }, told.known)];
  const applied = slot.status?.applied ?? 0;
  const waits = applied < index ? [state(q, { type: 'not-applied', member: slot.name, index, applied })] : [];
  return [...reasons, ...fromLeader, ...waits];
}

function goneReasons(q: Inquiry, slot: Slot, index: number): readonly WhyReason[] {
  const conflict = q.index.lastRaft(q.end, slot.actor, ['conflict-found'], (event) => event.index <= index);
  return conflict === undefined ? [] : [...whyConflict(q, conflict.known, conflict.event), ...happened(q, conflict.known)];
}

/** Why a member removed entries of its own. */
export function whyConflict(q: Inquiry, known: Known, event: RaftOf<'conflict-found'>): readonly WhyReason[] {
  const reasons: WhyReason[] = [
    about(
      { type: 'conflict', member: nameOf(q, known.actor), index: event.index, ownTerm: event.existingTerm, newTerm: event.conflictingTerm },
      known,
    ),
  ];
  const won = q.index.last(known.place, (each) => isRaft(each, ['became-leader']) && each.raft.term === event.conflictingTerm);
  return [...reasons, about({ type: 'never-committed', index: event.index }, known), ...happened(q, won)];
}

/** Where an entry entered a member's log. */
export function appendOf(q: Inquiry, slot: Slot, index: number): Known | undefined {
  return q.index.lastRaft(q.end, slot.actor, ['entries-appended'], (event) => event.first <= index && index <= event.last)?.known;
}

/** Why a follower refused an append, told at either end. */
export function whyAppendRefused(q: Inquiry, known: Known): readonly WhyReason[] {
  const refusal = isRaft(known, ['append-rejection-received']) ? refusalBehind(q, known) : known;
  if (refusal === undefined || !isRaft(refusal, ['append-rejected'])) return [];
  const { peer, index, logTerm, ownTerm } = refusal.raft;
  const follower = nameOf(q, refusal.actor);
  const leader = idName(q, peer);
  const mismatch = about({ type: 'log-mismatch', follower, leader, index, leaderTerm: logTerm, ownTerm }, refusal);
  // A refusal that comes late changes nothing.
  const after = q.index
    .between(known.place, Math.min(known.place + 8, q.end))
    .filter((each) => each.cause === known.cause && each.actor === known.actor);
  const back = after.find((each) => isRaft(each, ['progress-decreased']));
  if (back === undefined) return [mismatch];
  // Where its log does not reach back that far, it tries no further append.
  const snapshot = after.find((each) => isRaft(each, ['snapshot-sent']));
  if (snapshot !== undefined) return [mismatch, ...whySnapshot(q, snapshot, snapshot.raft)];
  return [mismatch, about({ type: 'backs-up', leader, follower, to: back.raft.progress.next - 1 }, back)];
}

/** The refusal at the follower whose answer the leader received. */
function refusalBehind(q: Inquiry, received: Known): Known | undefined {
  const delivered = q.index.get(received.cause);
  if (delivered === undefined || !isTrace(delivered, ['message-delivered'])) return undefined;
  return q.index.lastRaft(delivered.place, delivered.trace.from, ['append-rejected'])?.known;
}

/** Why a leader sends a snapshot instead of entries. */
export function whySnapshot(q: Inquiry, known: Known, event: RaftOf<'snapshot-sent'>): readonly WhyReason[] {
  const compacted = q.index.lastTrace(known.place, ['log-compacted'], (_event, each) => each.actor === known.actor);
  return [
    about({ type: 'needs-snapshot', member: idName(q, nodeId(event.peer)), next: event.progress.next, first: event.firstIndex }, known),
    ...happened(q, compacted?.known),
  ];
}

/** Why a member is behind its leader. */
export async function whyBehind(q: Inquiry, slot: Slot): Promise<readonly WhyReason[]> {
  const leader = leaderOf(q);
  if (leader === undefined || leader === slot) return [];
  const raft = await askRaft(q, leader);
  const progress = raft?.progress.find(({ id }) => id === slot.status?.id);
  const last = leader.status?.lastIndex ?? 0;
  if (raft === undefined || progress === undefined || progress.match >= last) return [];
  const kind = progress.state === 'replicate' || progress.state === 'snapshot' ? progress.state : 'probe';
  const { reason, known } = missingOf(q, leader, slot, progress.match + 1, raft);
  const behind = state(q, { type: 'behind', member: slot.name, by: last - progress.match, match: progress.match, last, state: kind });
  const lacks = state(
    q,
    { type: 'missing-ack', index: progress.match + 1, leader: leader.name, voter: slot.name, reason, match: progress.match },
    known,
  );
  const sent =
    kind === 'snapshot' ? q.index.lastRaft(q.end, leader.actor, ['snapshot-sent'], (event) => event.peer === slot.status?.id) : undefined;
  return [behind, lacks, ...(sent === undefined ? [] : whySnapshot(q, sent.known, sent.event))];
}
