/**
 * Explains a won election in three parts: why there was one, why earlier attempts failed, and why
 * this member won.
 */

import { majorityOf } from '#base/majority.ts';
import {
  electionMicrosOf,
  eventReason,
  idName,
  nameOf,
  simMembers,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import { voterCountAt, whyCampaign } from '#runtime/explain/election.ts';
import { isRaft, isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import { whyCampaignsFailed } from '#runtime/explain/failed-campaigns.ts';
import {
  deposal,
  leadershipsUpTo,
  lossReason,
  tenureOf,
  whyLeaderLost,
  type Leadership,
} from '#runtime/explain/leader-loss.ts';
import { campaignsIn } from '#runtime/feed/campaigns.ts';
import { whyChosen } from '#runtime/explain/user-choice.ts';
import type { WhyReason } from '#protocol/explain/why.ts';

/** How far before a win a replay may start, in virtual µs. */
const REPLAY_MICROS_MAX = 60_000_000;

/** Each run's last answer that needed a replay, because the page repeats its queries. */
const replayed = new WeakMap<
  ExplainContext['run'],
  { readonly won: IndexedEvent; readonly reasons: readonly WhyReason[] }
>();

/**
 * Explains a win, replaying the time since the last leader if that is no longer retained.
 * @param shown the context of the displayed time
 * @param context a context that contains the win
 */
export async function whyLeads(
  shown: ExplainContext,
  won: IndexedEvent,
  context = shown,
): Promise<readonly WhyReason[]> {
  if (!isRaft(won, ['became-leader'])) return [];
  const chosen = whyChosen(context, won);
  if (chosen !== undefined) return [chosen];
  const { term } = won.raft;
  const previous = leadershipsUpTo(context, won.at).findLast((each) => each.term !== term);
  const since = troubleSince(context, won.at, previous);
  if (context.index.since <= since) return winReasons(context, won, term, previous);
  const last = replayed.get(shown.run);
  if (last?.won.id === won.id && last.won.at === won.at) return last.reasons;
  const then = await shown.earlier(won.at, since);
  const again = then?.index.get(won.id);
  if (then === undefined || again === undefined) return winReasons(context, won, term, previous);
  const reasons = winReasons(then, again, term, previous);
  replayed.set(shown.run, { won, reasons });
  return reasons;
}

/** Returns a time before the fault that ended a leadership. A timer runs under two timeouts. */
export function troubleSince(
  context: ExplainContext,
  until: number,
  previous: Leadership | undefined,
): number {
  const from = previous?.from ?? 0;
  const timeouts = context.run.timeline.items.flatMap((item) =>
    item.type === 'mark' && item.kind === 'election' && item.at > from ? [item.at] : [],
  );
  const noticed = Math.min(until, previous?.to ?? Infinity, ...timeouts);
  const timeout = electionMicrosOf(context);
  return Math.max(0, noticed - 3 * timeout, until - REPLAY_MICROS_MAX);
}

function winReasons(
  context: ExplainContext,
  won: IndexedEvent,
  term: number,
  previous: Leadership | undefined,
): readonly WhyReason[] {
  const { index } = context;
  const asked = index.lastRaft(won.place, won.actor, ['became-candidate'])?.known;
  const votes = asked && votesFor(context, asked, won);
  const voters = votes?.fact.type === 'majority' ? votes.fact.voters : [];
  const [trigger, ...silence] = whyCampaign(context, won.actor, (asked ?? won).place);
  // Terms start over after a restore.
  const cause =
    previous !== undefined && previous.term < term
      ? whyLeaderLost(context, previous, won)
      : firstElection(context, won);
  const how = cause?.fact.type === 'leader-lost' ? cause.fact.how : undefined;
  const isLeaderHampered = how === 'cut' || (cause !== undefined && 'faults' in cause.fact);
  const since = cause?.at ?? previous?.from ?? 0;
  // A quorum check notices a fault up to two timeouts late.
  const faultAt = since - (how === 'quorum-lost' ? 2 * electionMicrosOf(context) : 0);
  const campaigns = campaignsIn(
    index.itemsBetween(index.endAt(previous?.from ?? -1), won.place),
  ).filter((each) =>
    each.term === undefined
      ? // The pre-votes of a leader that is still out of reach delay no one.
        each.start.at >= faultAt &&
        (!isLeaderHampered ||
          each.candidate !== previous?.leader ||
          voters.includes(each.candidate))
      : each.term > (previous?.term ?? 0) && each.term < term,
  );
  const failures = whyCampaignsFailed(context, campaigns, won);
  const attempts = [
    ...failures.flatMap((failure) => [...alignedTimers(context, failure), failure]),
    ...restartsOf(context, voters, cause?.at ?? won.at, won),
  ];
  const isHandedOver =
    (how === 'transferred' || how === 'shut-down') &&
    trigger?.fact.type === 'asked-to-campaign' &&
    trigger.fact.by === 'leader';
  const own = trigger === undefined || isHandedOver ? [] : [markFirst(context, trigger, won)];
  const isChallenged = how === undefined || how === 'unheard' || how === 'deposed';
  const deposed = isChallenged ? whyDeposed(context, previous, won) : undefined;
  // A leader that the winning campaign itself deposed is an effect of the election.
  const effect =
    (how !== 'deposed' || attempts.length === 0) && (deposed?.at ?? 0) > (trigger?.at ?? Infinity)
      ? deposed
      : undefined;
  const opening = cause === undefined || (how === 'deposed' && effect) ? silence : [cause];
  const fall = deposed !== undefined && effect === undefined ? [deposed] : [];
  const steps = [...attempts, ...fall].sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
  return [...opening, ...steps, ...own, effect, votes].filter((reason) => reason !== undefined);
}

function whyDeposed(
  context: ExplainContext,
  previous: Leadership | undefined,
  won: IndexedEvent,
): WhyReason | undefined {
  const loss = previous && deposal(context, tenureOf(context, previous, won)?.end);
  return loss && lossReason(previous.leader, previous.term, loss);
}

function firstElection(context: ExplainContext, won: IndexedEvent): WhyReason | undefined {
  const { index } = context;
  const led = index.lastOf(won.place, ['became-leader'], () => true);
  const wipes = simMembers(context).map(
    ({ actor }) =>
      index.lastTrace(won.place, ['member-wiped'], ({ member }) => member === actor)?.known,
  );
  if (wipes.every((wipe) => wipe !== undefined && wipe.place > (led?.place ?? -1)))
    return eventReason({ type: 'first-election', isAfterWipe: true }, wipes[0]);
  const started = index.lastTrace(
    won.place,
    ['member-started'],
    ({ member, incarnation }) => member === won.actor && incarnation === 1,
  );
  return index.since > 0 || led !== undefined
    ? undefined
    : eventReason({ type: 'first-election' }, started?.known);
}

/** Returns a reason if the user brought about a split vote by aligning the timers. */
function alignedTimers(context: ExplainContext, { fact, event }: WhyReason): readonly WhyReason[] {
  const known = context.index.get(event);
  if (fact.type !== 'campaigns-failed' || fact.reason !== 'split-vote' || known === undefined)
    return [];
  const set = context.index.lastTrace(
    known.place,
    ['timer-set'],
    ({ member }) => member === known.actor,
  );
  const drawn = context.index.lastRaft(known.place - 1, known.actor, ['election-timeout-drawn']);
  if (set === undefined || set.known.place < (drawn?.known.place ?? -1)) return [];
  const members = context.index
    .effectsOf(set.known.cause)
    .flatMap((each) =>
      isTrace(each, ['timer-set']) && each.trace.ticks === set.event.ticks
        ? [nameOf(context, each.trace.member)]
        : [],
    );
  return members.length < 2 ? [] : [eventReason({ type: 'timers-aligned', members }, set.known)];
}

/** Returns the restarts, from a time on, of the members that made up the majority. */
function restartsOf(
  context: ExplainContext,
  voters: readonly string[],
  since: number,
  won: IndexedEvent,
): readonly WhyReason[] {
  const restarts = voters.flatMap((member) => {
    const started = context.index.lastTrace(
      won.place,
      ['member-started'],
      (event) => nameOf(context, event.member) === member,
    );
    return started !== undefined && started.event.incarnation > 1 && started.known.at >= since
      ? [{ member, known: started.known }]
      : [];
  });
  const members = restarts.map(({ member }) => member);
  const [last] = restarts.toSorted((a, b) => b.known.place - a.known.place);
  return last === undefined ? [] : [eventReason({ type: 'voter-restarted', members }, last.known)];
}

/** Adds to the winner's timeout whether it came before every other member's. */
function markFirst({ index }: ExplainContext, reason: WhyReason, won: IndexedEvent): WhyReason {
  const { fact, at } = reason;
  if (fact.type !== 'timed-out' || fact.start === undefined || at === undefined) return reason;
  const rival = index.lastOf(
    index.endAt(at),
    ['election-started'],
    ({ actor }) => actor !== won.actor,
  );
  return {
    ...reason,
    fact: { ...fact, isFirst: rival === undefined || rival.at <= fact.start.at },
  };
}

function votesFor(
  context: ExplainContext,
  asked: IndexedEvent,
  won: IndexedEvent,
): WhyReason | undefined {
  const member = nameOf(context, won.actor);
  const granted = new Set<string>();
  const older = new Set<string>();
  let counted: IndexedEvent | undefined;
  for (const known of context.index.between(asked.place, won.place)) {
    const { raft, actor } = known;
    if (
      raft?.type === 'vote-cast' &&
      raft.message === 'MsgVote' &&
      idName(context, raft.peer) === member
    ) {
      if ((raft.logTerm - raft.peerLogTerm || raft.index - raft.peerIndex) < 0)
        older.add(nameOf(context, actor));
    } else if (actor !== won.actor) continue;
    if (raft?.type === 'votes-counted') counted = known;
    if (raft?.type === 'vote-received' && !raft.rejected) granted.add(idName(context, raft.peer));
  }
  const of = voterCountAt(context, won);
  if (counted === undefined || of === 0 || granted.size === 0) return undefined;
  const voters = [...granted].sort();
  const behind = voters.filter((voter) => older.has(voter));
  return eventReason(
    { type: 'majority', member, voters, behind, needed: majorityOf(of), of },
    counted,
  );
}
