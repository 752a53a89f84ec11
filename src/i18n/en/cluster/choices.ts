/** English sentences for the events that the user chose for a member. They cite no rule. */

import type { FeedItem } from '#protocol/feed.ts';

/** Returns what the member did, or undefined if the usual sentence gives no reason. */
function chosenAction({ fact, term }: FeedItem): string | undefined {
  switch (fact.type) {
    case 'vote-granted':
      return fact.pre ? `granted ${fact.to} a pre-vote` : `voted for ${fact.to}`;
    case 'vote-refused':
      return `rejected ${fact.to}’s ${fact.pre ? 'pre-vote' : 'vote'} request`;
    case 'became-candidate':
      return `started an election for term ${term ?? '?'}`;
    case 'became-leader':
      return `became leader in term ${term ?? '?'}`;
    case 'became-follower':
      return fact.lead === undefined ? 'gave up its election' : `follows stale leader ${fact.lead}`;
    case 'truncated':
      return `truncated its log from index ${fact.from}`;
    case 'committed':
      return `committed up to index ${fact.index}`;
    default:
      return undefined;
  }
}

/** Returns the predicate of a sentence about an event that the user brought about. */
export function englishChoice(item: FeedItem): string | undefined {
  const { fact, isChosen } = item;
  if (isChosen !== true)
    return fact.type === 'committed' && fact.unstoredOn !== undefined
      ? `committed up to index ${fact.index}: your choice made it count ${fact.unstoredOn}, which did not store the entry`
      : undefined;
  if (fact.type === 'append-refused')
    return `could not append to ${fact.from}’s log: you chose to reject the request`;
  if (fact.type === 'acknowledged')
    return `believes that ${fact.from} has entry ${fact.index}: you chose to acknowledge it without storing it`;
  const action = chosenAction(item);
  return action && `${action} by your choice`;
}
