/**
 * Short, beginner-friendly captions for the latest event. The event feed describes the same events
 * with their reasons.
 */

import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { MessageView } from '#protocol/frame.ts';
import { englishFact, englishList } from '#i18n/en/cluster/facts.ts';
import { isUser } from '#i18n/user.ts';

type FactOf<T extends FeedEvent['type']> = Extract<FeedEvent, { readonly type: T }>;

const entries = (count: number, index: number): string =>
  count > 1 ? `entries ${index - count + 1}–${index}` : `entry ${index}`;
const about = (label: string): string => (label === '' ? '' : `: ${label}`);
const client = (name: string): string => (isUser(name) ? 'you' : name);

function refusal({ reason, votedFor, leader }: FactOf<'vote-refused'>): string {
  switch (reason) {
    case 'already-voted':
      return `it already voted for ${votedFor ?? 'another member'} in this term`;
    case 'log-behind':
      return 'its own log is more up to date';
    case 'lease':
      return `it is still in contact with ${leader ?? 'a leader'}`;
    case 'lower-term':
      return 'the request has a stale term';
  }
}

function resignation({ reason, byMember }: FactOf<'stepped-down'>): string {
  switch (reason) {
    case 'quorum-lost':
      return 'loses contact with a quorum and steps down.';
    case 'higher-term':
      return `sees a higher term from ${byMember ?? 'another member'} and steps down.`;
    case 'removed':
      return 'is no longer a voting member and steps down.';
  }
}

/** Returns the caption for an election or role change event. */
function raftStep(who: string, term: number | undefined, fact: FeedEvent): string | undefined {
  switch (fact.type) {
    case 'election-timeout':
      return `${who} reaches its election timeout.`;
    case 'became-pre-candidate':
      return `${who} starts a pre-vote to check that it can win.`;
    case 'became-candidate':
      return `${who} starts term ${term ?? '?'} and requests votes.`;
    case 'became-leader':
      return `${who} has ${fact.votes} of ${fact.voters} votes and becomes leader in term ${term ?? '?'}.`;
    case 'became-follower':
      return fact.lead === undefined
        ? `${who} waits for the leader of term ${term ?? '?'}.`
        : `${who} follows ${fact.lead}.`;
    case 'stepped-down':
      return `${who} ${resignation(fact)}`;
    case 'vote-granted':
      return fact.pre ? `${who} grants ${fact.to} a pre-vote.` : `${who} votes for ${fact.to}.`;
    case 'vote-refused':
      return `${who} rejects ${fact.to}’s ${fact.pre ? 'pre-vote' : 'vote'} request: ${refusal(fact)}.`;
    default:
      return undefined;
  }
}

/** Returns the caption for a log replication event. */
function logStep(who: string, fact: FeedEvent): string | undefined {
  switch (fact.type) {
    case 'appended':
      return `${who} appends ${entries(fact.count, fact.index)} to its log${about(fact.label)}.`;
    case 'replicated':
      return `${who} sends ${entries(fact.count, fact.index)} to ${englishList(fact.to)}.`;
    case 'saved':
      return `${who} syncs its log to disk, up to entry ${fact.lastIndex}.`;
    case 'acknowledged':
      return `${who} learns that ${fact.from} has entry ${fact.index} on disk.`;
    case 'committed':
      return fact.holders.length === 0
        ? `${who} learns that entry ${fact.index} is committed.`
        : `Entry ${fact.index} is committed: ${englishList(fact.holders)} ${fact.holders.length === 1 ? 'has' : 'have'} it on disk.`;
    case 'applied':
      return `${who} applies entry ${fact.index}${about(fact.label)}.`;
    case 'truncated':
      return `${who} truncates its log from index ${fact.from}: those entries conflict with the leader’s.`;
    case 'append-refused':
      return `${fact.from} rejects the entries from ${who}: the preceding entry is missing or different.`;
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
        ? `${who} responds to ${client(fact.client)}: success${fact.label === '' ? '' : ` (${fact.label})`}.`
        : `${who} responds to ${client(fact.client)} with an error: ${fact.error}.`;
    case 'watch-fired':
      return `${who} notifies ${client(fact.client)} of ${fact.events === 1 ? 'a change' : `${fact.events} changes`}, revision ${fact.revision}.`;
    default:
      return undefined;
  }
}

export const englishEventCaptions = {
  label: 'Latest event',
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
