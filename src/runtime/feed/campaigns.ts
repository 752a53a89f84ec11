/** Reads campaigns and their results from feed items, for both the caption and "Why?". */

import { majorityOf } from '#base/majority.ts';
import type { ElectionPrelude, FeedEvent, FeedItem } from '#protocol/feed.ts';

/** `chosen` is a refusal that the user chose. */
type Answer =
  | 'granted'
  | 'chosen'
  | Extract<FeedEvent, { readonly type: 'vote-refused' }>['reason'];

/** One member's request for votes or pre-votes. */
export interface Campaign {
  readonly start: FeedItem;
  readonly candidate: string;
  /** Undefined for a pre-vote. */
  readonly term: number | undefined;
  /** By voter, including the candidate. */
  readonly answers: Map<string, Answer>;
}

export function campaignsIn(items: readonly FeedItem[]): readonly Campaign[] {
  const campaigns: Campaign[] = [];
  for (const item of items) {
    const { fact, member } = item;
    if (member === undefined) continue;
    if (fact.type === 'became-candidate' || fact.type === 'became-pre-candidate') {
      const term = fact.type === 'became-candidate' ? item.term : undefined;
      campaigns.push({
        start: item,
        candidate: member,
        term,
        answers: new Map([[member, 'granted']]),
      });
    } else if (fact.type === 'vote-granted' || fact.type === 'vote-refused') {
      const given = fact.type === 'vote-granted' ? 'granted' : fact.reason;
      if (given === 'lower-term') continue;
      const answer = given !== 'granted' && item.isChosen ? 'chosen' : given;
      // A voter that still follows a leader does not adopt the candidate's term.
      const isAnswered = ({ term }: Campaign): boolean =>
        term === undefined ? fact.pre : !fact.pre && (answer === 'lease' || term === item.term);
      const asked = campaigns.findLast((each) => each.candidate === fact.to && isAnswered(each));
      if (asked?.answers.has(member) === false) asked.answers.set(member, answer);
    }
  }
  return campaigns;
}

export const votersWho = ({ answers }: Campaign, answer: Answer): readonly string[] =>
  [...answers.keys()].filter((voter) => answers.get(voter) === answer);

/** Returns why a campaign that reached a majority of the voters did not get their votes. */
export function refusalOf(
  campaign: Campaign,
  voters: number,
): 'split-vote' | 'chosen' | 'log-behind' | 'lease' | undefined {
  const count = (answer: Answer): number => votersWho(campaign, answer).length;
  const missing = majorityOf(voters) - count('granted');
  if (missing <= 0 || campaign.answers.size < majorityOf(voters)) return undefined;
  if (campaign.term !== undefined && count('already-voted') >= missing) return 'split-vote';
  if (count('chosen') > 0) return 'chosen';
  if (count('log-behind') > 0) return 'log-behind';
  return count('lease') > 0 ? 'lease' : undefined;
}

const changesNetwork = ({ fact }: FeedItem): boolean =>
  fact.type === 'healed' || (fact.type === 'link-changed' && fact.setting.includes('cut=false'));

/**
 * Returns the member that campaigned in vain until the network was repaired, and whose term then
 * deposed the leader.
 * @param items the items since that leader's election
 */
export function returningMember(items: readonly FeedItem[], voters: number): string | undefined {
  const fell = items.findLast(({ fact }) => fact.type === 'stepped-down');
  if (fell?.fact.type !== 'stepped-down') return undefined;
  const { newTerm } = fell.fact;
  const repair = items.findLast((item) => item.seq < fell.seq && changesNetwork(item));
  if (repair === undefined || newTerm === undefined) return undefined;
  const campaigns = campaignsIn(items).filter(({ start }) => start.seq < fell.seq);
  return campaigns.find(
    ({ start, candidate, term, answers }) =>
      term !== undefined &&
      start.seq < repair.seq &&
      answers.size < majorityOf(voters) &&
      campaigns.some((each) => each.candidate === candidate && each.term === newTerm),
  )?.candidate;
}

const ELECTION_STEPS: ReadonlySet<FeedEvent['type']> = new Set([
  'became-pre-candidate',
  'became-candidate',
  'vote-granted',
  'vote-refused',
  'stepped-down',
]);
/** Few enough for a checkpoint's feed to hold them, so that a replay finds the same prelude. */
const STEPS_MAX = 100;

/** The steps toward the next election win. Mutable and owned by the feed. */
export class ElectionSteps {
  #items: FeedItem[] = [];
  #wonTerm = 0;

  add(item: FeedItem): void {
    const { fact } = item;
    if (fact.type === 'became-leader') {
      this.#items = [];
      this.#wonTerm = item.term ?? 0;
    } else if (ELECTION_STEPS.has(fact.type) || changesNetwork(item)) {
      this.#items.push(item);
      if (this.#items.length > STEPS_MAX) this.#items.shift();
    }
  }

  /** Returns what set a win in this term apart from an ordinary one, if anything did. */
  preludeTo(term: number, winner: string, voters: number): ElectionPrelude | undefined {
    const member = returningMember(this.#items, voters);
    if (member !== undefined) return { type: 'returning-member', member };
    for (const campaign of campaignsIn(this.#items).toReversed()) {
      if (campaign.term !== undefined && (campaign.term >= term || campaign.term <= this.#wonTerm))
        continue;
      const type = refusalOf(campaign, voters);
      if (type === 'split-vote') return { type };
      if (type === 'log-behind' && campaign.candidate !== winner)
        return { type, member: campaign.candidate };
    }
    return undefined;
  }
}
