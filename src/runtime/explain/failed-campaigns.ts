/** Explains the campaigns that elected no leader, merging those that failed for the same reason. */

import { majorityOf } from '#base/majority.ts';
import { sortedNames } from '#base/sorted-names.ts';
import { cutBefore, processStatusAt } from '#runtime/explain/connectivity.ts';
import {
  eventReason,
  nameOf,
  simMemberAt,
  simMemberNamed,
  votersOf,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import type { IndexedEvent } from '#runtime/explain/event-index.ts';
import { obstaclesOf, type Instant } from '#runtime/explain/observed-faults.ts';
import { setbackOf, type Setback } from '#runtime/explain/setback.ts';
import { refusalOf, votersWho, type Campaign } from '#runtime/feed/campaigns.ts';
import type { CampaignFailure } from '#protocol/explain/election-facts.ts';
import type { WhyReason } from '#protocol/explain/why.ts';

interface Reach {
  readonly voters: number;
  /** The other voters that were not running. */
  readonly down: readonly string[];
  /** The running voters behind a cut link, and the latest event that cut one. */
  readonly cut: readonly string[];
  readonly cutBy: IndexedEvent | undefined;
  /** Whether one of those links still worked in one direction. */
  readonly isOneWay: boolean;
  readonly hasQuorum: boolean;
}

/** Returns which voters a member could exchange messages with at a trace position. */
export function reachOf(context: ExplainContext, actor: number, place: number): Reach {
  const member = simMemberAt(context, actor);
  const { slots, count } = member ? votersOf(context, member, place) : { slots: [], count: 0 };
  const down: string[] = [];
  const cut: string[] = [];
  let cutBy: IndexedEvent | undefined;
  let isOneWay = false;
  for (const other of slots.filter((slot) => slot !== member)) {
    const [link, back] = [
      cutBefore(context, actor, other.actor, place),
      cutBefore(context, other.actor, actor, place),
    ].filter((way) => way.cut);
    if (processStatusAt(context, other.actor, place).life !== 'up') down.push(other.name);
    else if (link !== undefined) {
      cut.push(other.name);
      isOneWay ||= back === undefined;
      if ((link.known?.place ?? -1) > (cutBy?.place ?? -1)) cutBy = link.known;
    }
  }
  const hasQuorum = slots.length - down.length - cut.length >= majorityOf(count);
  return { voters: count, down: down.sort(), cut: cut.sort(), cutBy, isOneWay, hasQuorum };
}

interface Failure extends Campaign {
  readonly known: IndexedEvent;
  readonly reason: CampaignFailure;
  readonly reach: Reach;
  readonly faults?: Setback['faults'];
  /** The member for which the user ignored a vote request, or did not act on a vote. */
  readonly controlled?: string;
  readonly believers?: readonly string[];
}

/** Returns the member for which the user gave up a vote in a campaign, without rejecting it. */
function controlledIn(
  context: ExplainContext,
  { actor }: IndexedEvent,
  { term }: Campaign,
  until: Instant,
): string | undefined {
  const choice = context.index.lastChoice(until.place, ({ event, sent, does }) => {
    if (sent === undefined || sent.term !== term) return false;
    if (sent.message === 'MsgVote') return event.from === actor && does === 'ignore';
    return sent.message === 'MsgVoteResp' && event.to === actor && !sent.reject && does !== 'lead';
  });
  return choice && nameOf(context, choice.event.to);
}

/** Returns the voters that refused because of their leader, and have run ever since. */
function believersOf(
  context: ExplainContext,
  campaign: Campaign,
  start: IndexedEvent,
  until: Instant,
): readonly string[] {
  return votersWho(campaign, 'lease').filter((name) => {
    const voter = simMemberNamed(context, name);
    if (voter === undefined) return false;
    const { life, known } = processStatusAt(context, voter.actor, until.place);
    // A thawed member remembers its leader, but a restarted one does not.
    return life === 'up' && (known?.trace?.type !== 'member-started' || known.place < start.place);
  });
}

function failureOf(
  context: ExplainContext,
  campaign: Campaign,
  until: Instant,
): Failure | undefined {
  const known = context.index.get(campaign.start.id);
  // On slow links, a term can be won after a later one has begun.
  const hasWinner = context.index.lastOf(
    context.end,
    ['became-leader'],
    ({ raft }) => raft?.type === 'became-leader' && raft.term === campaign.term,
  );
  if (known === undefined || hasWinner) return undefined;
  const reach = reachOf(context, known.actor, known.place);
  if (reach.voters === 0) return undefined;
  const isAlone = !reach.hasQuorum && campaign.answers.size < majorityOf(reach.voters);
  const failure = { ...campaign, known, reach };
  const refusal = refusalOf(campaign, reach.voters);
  if (refusal === 'lease') {
    const believers = believersOf(context, campaign, known, until);
    if (believers.length > 0) return { ...failure, reason: refusal, believers };
    // The voters' outage is the story. Only a lost term still has to be accounted for.
    return campaign.term === undefined ? undefined : { ...failure, reason: 'unfinished' };
  }
  if (refusal !== undefined) return { ...failure, reason: refusal };
  const controlled = controlledIn(context, known, campaign, until);
  if (controlled !== undefined && reach.hasQuorum)
    return { ...failure, reason: 'chosen', controlled };
  const setback = isAlone && !reach.isOneWay ? undefined : setbackOf(context, known, until);
  if (setback?.faults !== undefined) return { ...failure, ...setback };
  if (isAlone) return { ...failure, reason: 'unreachable' };
  // Such a pre-vote succeeded or was overtaken, and leaves no term to account for.
  if (campaign.term === undefined) return undefined;
  return { ...failure, reason: setback?.reason ?? 'unfinished' };
}

/** If a term's candidates failed for different reasons, the first of these explains the term. */
const PRIORITY: readonly CampaignFailure[] = [
  'split-vote',
  'interrupted',
  'chosen',
  'log-behind',
  'lease',
  'obstructed',
  'unreachable',
  'overtaken',
  'unfinished',
];

function peersOf({ reason, reach }: Failure, group: readonly Failure[]): readonly string[] {
  if (reason === 'unreachable')
    return reach.down.filter((name) => group.every((each) => each.reach.down.includes(name)));
  return reason === 'log-behind' || reason === 'lease' || reason === 'chosen'
    ? sortedNames(
        group.flatMap((each) => each.controlled ?? each.believers ?? votersWho(each, reason)),
      )
    : [];
}

/**
 * Returns one reason per kind of failure, oldest first, each linked to its first campaign.
 * @param campaigns pre-votes, and campaigns in terms without a winner
 */
export function whyCampaignsFailed(
  context: ExplainContext,
  campaigns: readonly Campaign[],
  until: Instant,
): readonly WhyReason[] {
  const all = campaigns.flatMap((campaign) => failureOf(context, campaign, until) ?? []);
  const groups = new Map<string, [Failure, ...Failure[]]>();
  for (const failure of all) {
    const { term, reason } = failure;
    const isOutranked = (other: Failure): boolean =>
      other.term === term && PRIORITY.indexOf(other.reason) < PRIORITY.indexOf(reason);
    if (term !== undefined && all.some(isOutranked)) continue;
    // A candidate with an outdated log would have lost the pre-vote anyway.
    const isOutdated = (other: Failure): boolean =>
      other.candidate === failure.candidate && other.reason === 'log-behind';
    if (term === undefined && reason === 'lease' && all.some(isOutdated)) continue;
    const key = `${reason}/${term === undefined}`;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [failure]);
    else group.push(failure);
  }
  return [...groups.values()].map((group) => {
    const [first] = group;
    const { reason } = first;
    const terms = [...new Set(group.flatMap(({ term }) => term ?? []))].sort((a, b) => a - b);
    const rivals =
      reason === 'split-vote'
        ? all.filter(({ term }) => term !== undefined && terms.includes(term))
        : group;
    return eventReason(
      {
        type: 'campaigns-failed',
        reason,
        terms,
        candidates: sortedNames(rivals.map(({ candidate }) => candidate)),
        peers: peersOf(first, group),
        wasCut:
          reason === 'unreachable' &&
          group.every(({ reach }) => reach.cut.length > 0 && !reach.isOneWay),
        ...(first.faults && { faults: obstaclesOf(group.flatMap(({ faults = [] }) => faults)) }),
      },
      first.known,
    );
  });
}
