/** Short sentences for the most common events. Their explanations give the details. */

import type { FeedItem } from '#protocol/feed.ts';
import { englishList } from '#i18n/en/cluster/facts.ts';
import { isUser } from '#i18n/user.ts';

/** Returns undefined if the event's full sentence is short enough. */
export function englishBriefFact({ fact, member, term }: FeedItem): string | undefined {
  if (member === undefined) return undefined;
  switch (fact.type) {
    case 'election-timeout':
      return `${member} reached its election timeout.`;
    case 'became-candidate':
      return `${member} started an election for term ${term ?? '?'}.`;
    case 'became-leader':
      return `${member} won the election for term ${term ?? '?'} with ${fact.votes} of ${fact.voters} votes.`;
    case 'stepped-down':
      return `${member} stepped down as leader.`;
    case 'vote-refused':
      return `${member} rejected ${fact.to}’s ${fact.pre ? 'pre-vote' : 'vote'} request.`;
    case 'committed':
      return fact.holders.length < 2
        ? `Entry ${fact.index} was committed.`
        : `Entry ${fact.index} was committed: ${englishList(fact.holders)} have it.`;
    case 'truncated':
      return `${member} removed its conflicting entries from index ${fact.from} on.`;
    case 'answered':
      return fact.ok && isUser(fact.client) ? `Your ${fact.label} succeeded.` : undefined;
    case 'killed':
      return `${member} ${fact.powerLoss ? 'lost power' : 'was killed'}.`;
    case 'started':
      return `${member} ${fact.incarnation > 1 ? 'restarted' : 'started'}.`;
    default:
      return undefined;
  }
}
