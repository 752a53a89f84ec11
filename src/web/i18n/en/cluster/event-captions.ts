/**
 * Short, beginner-friendly captions for the latest event. The event feed describes the same events
 * with their reasons.
 */

import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { MessageView } from '#protocol/frame.ts';
import { englishFact, englishList } from '#web/i18n/en/cluster/facts.ts';
import { isUser } from '#web/i18n/user.ts';

type FactOf<T extends FeedEvent['type']> = Extract<FeedEvent, { readonly type: T }>;

const entries = (count: number, index: number): string =>
  count > 1 ? `entries ${index - count + 1}–${index}` : `entry ${index}`;
const about = (label: string): string => (label === '' ? '' : `: ${label}`);
const client = (name: string): string => (isUser(name) ? 'you' : name);

function refusal({ reason, votedFor, leader }: FactOf<'vote-refused'>): string {
  switch (reason) {
    case 'already-voted':
      return `it has voted for ${votedFor ?? 'another member'} in this term`;
    case 'log-behind':
      return 'its own log is newer';
    case 'lease':
      return `it still hears from ${leader ?? 'a leader'}`;
    case 'lower-term':
      return 'that term is over';
  }
}

function resignation({ reason, byMember }: FactOf<'stepped-down'>): string {
  switch (reason) {
    case 'quorum-lost':
      return 'no longer hears from a majority, so it stops leading.';
    case 'higher-term':
      return `learns from ${byMember ?? 'another member'} that there is a newer term, so it stops leading.`;
    case 'removed':
      return 'no longer has a vote, so it stops leading.';
  }
}

/** Returns the caption for an election or role change event. */
function raftStep(who: string, term: number | undefined, fact: FeedEvent): string | undefined {
  switch (fact.type) {
    case 'election-timeout':
      return `${who} has not heard from a leader for too long.`;
    case 'became-pre-candidate':
      return `${who} asks the others whether they would vote for it.`;
    case 'became-candidate':
      return `${who} starts term ${term ?? '?'} and asks for votes.`;
    case 'became-leader':
      return `${who} has ${fact.votes} of ${fact.voters} votes and leads term ${term ?? '?'}.`;
    case 'became-follower':
      return fact.lead === undefined
        ? `${who} waits for the leader of term ${term ?? '?'}.`
        : `${who} follows ${fact.lead}.`;
    case 'stepped-down':
      return `${who} ${resignation(fact)}`;
    case 'vote-granted':
      return fact.pre ? `${who} would vote for ${fact.to}.` : `${who} votes for ${fact.to}.`;
    case 'vote-refused':
      return `${who} ${fact.pre ? 'would' : 'does'} not vote for ${fact.to}: ${refusal(fact)}.`;
    default:
      return undefined;
  }
}

/** Returns the caption for a log replication event. */
function logStep(who: string, fact: FeedEvent): string | undefined {
  switch (fact.type) {
    case 'appended':
      return `${who} adds ${entries(fact.count, fact.index)} to its log${about(fact.label)}.`;
    case 'replicated':
      return `${who} sends ${entries(fact.count, fact.index)} to ${englishList(fact.to)}.`;
    case 'saved':
      return `${who} has its log on disk, up to entry ${fact.lastIndex}.`;
    case 'acknowledged':
      return `${who} hears that ${fact.from} has entry ${fact.index} on disk.`;
    case 'committed':
      return fact.holders.length === 0
        ? `${who} learns that entry ${fact.index} is committed.`
        : `Entry ${fact.index} is committed: ${englishList(fact.holders)} ${fact.holders.length === 1 ? 'has' : 'have'} it on disk.`;
    case 'applied':
      return `${who} applies entry ${fact.index}${about(fact.label)}.`;
    case 'truncated':
      return `${who} removes its entries from ${fact.from} on: the leader has different ones there.`;
    case 'append-refused':
      return `${fact.from} cannot append what ${who} sent: the entry before it is missing or different.`;
    default:
      return undefined;
  }
}

/** Returns the caption for a client event. */
function clientStep(who: string, member: string | undefined, fact: FeedEvent): string | undefined {
  switch (fact.type) {
    case 'request':
      return `${isUser(fact.client) ? 'Your request' : `A request from ${fact.client}`} reaches ${member ?? 'the cluster'}${about(fact.label)}.`;
    case 'forwarded':
      return `${who} is not the leader, so it forwards the request to ${fact.to}.`;
    case 'answered':
      return fact.ok
        ? `${who} answers ${client(fact.client)}: done${fact.label === '' ? '' : ` (${fact.label})`}.`
        : `${who} answers ${client(fact.client)} with an error: ${fact.error}.`;
    case 'watch-fired':
      return `${who} notifies ${client(fact.client)} of ${fact.events === 1 ? 'a change' : `${fact.events} changes`}, revision ${fact.revision}.`;
    default:
      return undefined;
  }
}

export const englishEventCaptions = {
  label: 'What just happened',
  fact: (item: FeedItem): string => {
    const { fact, member, term } = item;
    const who = member ?? 'The network';
    const short = raftStep(who, term, fact) ?? logStep(who, fact) ?? clientStep(who, member, fact);
    if (short !== undefined) return short;
    const { actor, text } = englishFact(item);
    return `${actor.startsWith('the ') ? `The ${actor.slice(4)}` : actor} ${text}.`;
  },
  /** @param kind display name of the message type */
  arrived: ({ from, to }: Pick<MessageView, 'from' | 'to'>, kind: string): string =>
    `From ${client(from)} to ${client(to)}: ${kind}, arrived.`,
  sent: ({ from, to }: Pick<MessageView, 'from' | 'to'>, kind: string): string =>
    `From ${client(from)} to ${client(to)}: ${kind}, sent.`,
};
