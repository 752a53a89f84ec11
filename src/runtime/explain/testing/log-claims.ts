/** Verifies reasons about logs and commits against the run. */

import type { Claims } from '#runtime/explain/testing/claim.ts';
import { isSilent } from '#runtime/explain/testing/election-claims.ts';
import type { Moment } from '#runtime/explain/testing/moment.ts';
import type { RecordedEvent } from '#runtime/explain/testing/witness.ts';
import type { WhyFact } from '#protocol/explain/why.ts';

const majority = (of: number): number => Math.floor(of / 2) + 1;

/** Returns whether the last append of an entry, or its last acknowledgment, was lost. */
function isLost(m: Moment, { voter, leader, index }: Missing, missed: boolean): boolean {
  const carried = m
    .sent(leader, voter, ['MsgApp'])
    .findLast(({ event }) => event.index < index && index <= event.index + event.entries);
  const recorded = m
    .sent(voter, leader, ['MsgAppResp'])
    .findLast(({ event }) => !event.reject && event.index >= index);
  return [carried, recorded]
    .map((sent) => sent && m.endOf(sent)?.event)
    .some((end) => end?.type === 'message-lost' && (end.reason === 'dead') === missed);
}

/**
 * Returns whether a completed save fsynced this index. Raft learns of the fsync late if its term
 * changed meanwhile.
 */
function isFlushOf({ witness }: Moment, completed: RecordedEvent, index: number): boolean {
  const submitted = witness.get(witness.get(completed.cause)?.cause ?? 0)?.event;
  return (
    submitted?.type === 'save-submitted' &&
    submitted.sync &&
    submitted.entries > 0 &&
    submitted.lastIndex >= index
  );
}

/**
 * Returns whether a member had an entry on disk by the moment: written, recovered or received in a
 * snapshot.
 */
function hadDurable(m: Moment, member: string, index: number): boolean {
  const actor = m.actor(member);
  return (
    m
      .core('entries-durable')
      .findLast((recorded) => recorded.actor === actor && recorded.event.index >= index) !==
      undefined ||
    m
      .trace('save-completed')
      .some((recorded) => recorded.actor === actor && isFlushOf(m, recorded, index)) ||
    m
      .trace('recovered')
      .some((recorded) => recorded.actor === actor && recorded.event.lastIndex >= index) ||
    m
      .trace('snapshot-applied')
      .some((recorded) => recorded.actor === actor && recorded.event.index >= index) ||
    m
      .core('raft-started')
      .some((recorded) => recorded.actor === actor && recorded.event.lastIndex >= index)
  );
}

const MISSING: {
  readonly [R in Extract<WhyFact, { readonly type: 'missing-ack' }>['reason']]: (
    m: Moment,
    fact: Missing,
  ) => Promise<boolean> | boolean;
} = {
  dead: (m, { voter, leader }) => isSilent(m, voter, leader, 'dead'),
  crashed: (m, { voter, leader }) => isSilent(m, voter, leader, 'crashed'),
  frozen: (m, { voter, leader }) => isSilent(m, voter, leader, 'frozen'),
  cut: (m, { voter, leader }) => m.isCut(voter, leader) || m.isCut(leader, voter),
  // A message that arrived in this step may not have been processed yet.
  'on-the-way': (m, { voter, leader }) =>
    [m.sent(leader, voter, ['MsgApp', 'MsgSnap']), m.sent(voter, leader, ['MsgAppResp'])].some(
      (way) => way.findLast((sent) => m.endOf(sent) === undefined) !== undefined,
    ),
  saving: (m, { voter, index }) =>
    m.memberWas(
      voter,
      ({ status }) => status !== undefined && status.saving !== 0 && status.lastIndex >= index,
    ),
  snapshot: async (m, { voter, leader }) =>
    (await progressOf(m, leader, voter))?.state === 'snapshot',
  behind: async (m, { voter, leader, index }) => {
    const progress = await progressOf(m, leader, voter);
    return progress !== undefined && (progress.next <= index || progress.state === 'probe');
  },
  unanswered: async (m, { voter, leader, index }) =>
    ((await progressOf(m, leader, voter))?.next ?? 0) > index,
  lost: (m, fact) => isLost(m, fact, false),
  missed: (m, fact) => isLost(m, fact, true),
};
type Missing = Extract<WhyFact, { readonly type: 'missing-ack' }>;

async function progressOf(m: Moment, leader: string, voter: string) {
  const raft = await m.raft(leader);
  return raft?.progress.find(({ id }) => m.idName(id) === voter);
}

export const LOG_CLAIMS: Claims<
  | 'will-step-down'
  | 'no-quorum-check'
  | 'claims'
  | 'holders'
  | 'missing-ack'
  | 'own-term-rule'
  | 'covered-by-own-term'
  | 'other-leader'
  | 'leads-elsewhere'
  | 'will-be-replaced'
  | 'commit-unknown'
  | 'not-applied'
  | 'log-mismatch'
  | 'backs-up'
  | 'conflict'
  | 'never-committed'
  | 'commit-learned'
  | 'needs-snapshot'
  | 'behind'
> = {
  'will-step-down': ({ member, micros }, m) => {
    // The prediction only holds if no command intervenes.
    const end = m.at + micros;
    const disturbed = m.witness.trace('command').some(({ at }) => at > m.at && at <= end + 1000);
    if (disturbed || end > m.witness.until - 1000) return true;
    const fell = m.witness
      .core('became-follower')
      .find(({ actor, at }) => actor === m.actor(member) && at > m.at);
    return fell !== undefined && Math.abs(fell.at - end) <= 1000;
  },
  'no-quorum-check': ({ member }, m) => m.memberWas(member, ({ config }) => !config.checkQuorum),
  claims: ({ member, hears, term }, m) =>
    m.memberWas(member, ({ status, life }, still) => {
      const others = still.slots.filter(
        ({ name, status: other }) =>
          name !== member && other !== undefined && status?.voters.includes(other.id),
      );
      const near = others
        .filter(({ name }) => m.inTouch(still, name, member))
        .map(({ name }) => name);
      return (
        life === 'up' &&
        status?.role === 'leader' &&
        status.term === term &&
        near.sort().join() === [...hears].sort().join()
      );
    }),
  holders: ({ index, holders, needed, of }, m) =>
    needed === majority(of) &&
    m.was((still) => still.slots.some(({ status }) => status?.voters.length === of)) &&
    holders.every((name) => hadDurable(m, name, index)),
  'missing-ack': async (fact, m) => {
    const { leader, voter, match, index } = fact;
    if (!m.memberWas(leader, ({ status, life }) => life === 'up' && status?.role === 'leader'))
      return false;
    const known =
      leader === voter
        ? (await m.raft(leader))?.stable
        : (await progressOf(m, leader, voter))?.match;
    return known === match && match < index && (await MISSING[fact.reason](m, fact));
  },
  'own-term-rule': ({ index, entryTerm, leaderTerm }, m) =>
    entryTerm < leaderTerm &&
    m.was((still) =>
      still.slots.some(
        ({ status }) =>
          status?.role === 'leader' && status.term === leaderTerm && status.commit < index,
      ),
    ),
  'covered-by-own-term': ({ index, term }, m) =>
    m
      .core('entries-appended')
      .some(({ event }) => event.first <= index && index <= event.last && event.term === term),
  'other-leader': ({ leader, term }, m) => leads(m, leader, term),
  'leads-elsewhere': ({ leader, term }, m) => leads(m, leader, term),
  'will-be-replaced': async ({ leader, index, ownTerm, theirTerm }, m) => {
    // An entry that the leader has compacted must have been applied.
    const compacted = m
      .trace('applied')
      .find(({ event }) => event.index === index && event.term === theirTerm)?.event.term;
    if (theirTerm === ownTerm || ((await m.termAt(leader, index)) ?? compacted) !== theirTerm)
      return false;
    return (
      theirTerm !== undefined ||
      m.memberWas(leader, ({ status }) => (status?.lastIndex ?? 0) < index)
    );
  },
  'commit-unknown': ({ member, leader, commit }, m) =>
    m.was((still) => {
      const [own, theirs] = [member, leader].map(
        (name) => still.slots.find((slot) => slot.name === name)?.status,
      );
      return theirs?.commit === commit && (own?.commit ?? 0) < commit;
    }),
  'not-applied': ({ member, index, applied }, m) =>
    applied < index && m.memberWas(member, ({ status }) => (status?.applied ?? 0) === applied),
  'log-mismatch': ({ follower, leader, index, leaderTerm, ownTerm }, m) => {
    const { recorded } = m;
    if (
      recorded?.event.type !== 'append-rejected' ||
      recorded.actor !== m.actor(follower) ||
      m.idName(recorded.event.peer) !== leader
    )
      return false;
    const lacks = m.witness.stills(recorded.at).some((still) => {
      const status = still.slots.find(({ name }) => name === follower)?.status;
      return (status?.lastIndex ?? 0) < index || index < (status?.firstIndex ?? 0);
    });
    return (
      recorded.event.index === index &&
      recorded.event.logTerm === leaderTerm &&
      leaderTerm !== ownTerm &&
      (ownTerm !== 0 || lacks)
    );
  },
  'backs-up': ({ leader, follower, to }, m) => {
    const { recorded } = m;
    if (recorded?.event.type !== 'progress-decreased') return false;
    const later = ['MsgApp', 'MsgSnap']
      .flatMap((message) => m.witness.sentBy(m.actor(leader), message))
      .filter(({ place, event }) => place > recorded.place && m.idName(event.to) === follower);
    // Appends created before the rejection was processed are sent together with the new one.
    const first = Math.min(...later.map(({ at }) => at));
    return (
      later.length === 0 ||
      later.some(({ at, event }) => at === first && event.message === 'MsgApp' && event.index <= to)
    );
  },
  conflict: ({ member, index, ownTerm, newTerm }, m) => {
    const event = m.recorded?.event;
    return (
      event?.type === 'conflict-found' &&
      m.recorded?.actor === m.actor(member) &&
      event.index === index &&
      event.existingTerm === ownTerm &&
      event.conflictingTerm === newTerm
    );
  },
  'never-committed': ({ index }, m) => {
    const event = m.recorded?.event;
    return (
      event?.type === 'conflict-found' &&
      m
        .trace('applied')
        .every(
          (recorded) =>
            recorded.event.index !== index || recorded.event.term !== event.existingTerm,
        )
    );
  },
  'commit-learned': ({ member, leader, index }, m) => {
    const { recorded } = m;
    const delivered = recorded === undefined ? undefined : m.witness.get(recorded.cause);
    if (
      recorded?.event.type !== 'commit-advanced' ||
      recorded.actor !== m.actor(member) ||
      recorded.event.index !== index
    )
      return false;
    return (
      delivered?.event.type === 'message-delivered' && delivered.event.from === m.actor(leader)
    );
  },
  'needs-snapshot': ({ member, next, first }, m) => {
    const event = m.recorded?.event;
    return (
      event?.type === 'snapshot-sent' &&
      m.idName(event.peer) === member &&
      event.progress.next === next &&
      next < first &&
      event.firstIndex === first
    );
  },
  behind: async ({ member, by, match, last }, m) => {
    const leader = m.stills[0]?.slots
      .filter(({ life, status }) => life === 'up' && status?.role === 'leader')
      .sort((a, b) => (b.status?.term ?? 0) - (a.status?.term ?? 0))[0];
    if (leader === undefined) return false;
    return (
      by === last - match &&
      leader.status?.lastIndex === last &&
      (await progressOf(m, leader.name, member))?.match === match
    );
  },
};

const leads = (m: Moment, leader: string, term: number): boolean =>
  m.memberWas(
    leader,
    ({ life, status }) => life === 'up' && status?.role === 'leader' && status.term === term,
  );
