/** Chinese sentences for the events that the user chose for a member. They cite no rule. */

import type { FeedItem } from '#protocol/feed.ts';

/** Returns what the member did, or undefined if the usual sentence gives no reason. */
function chosenAction({ fact, term }: FeedItem): string | undefined {
  switch (fact.type) {
    case 'vote-granted':
      return fact.pre ? `同意了 ${fact.to} 的预投票请求` : `投票给 ${fact.to}`;
    case 'vote-refused':
      return fact.pre ? `拒绝了 ${fact.to} 的预投票请求` : `拒绝投票给 ${fact.to}`;
    case 'became-candidate':
      return `发起了任期 ${term ?? '?'} 的选举`;
    case 'became-leader':
      return `成为任期 ${term ?? '?'} 的领导者`;
    case 'became-follower':
      return fact.lead === undefined ? '放弃了竞选' : `跟随任期已过期的领导者 ${fact.lead}`;
    case 'truncated':
      return `删除了从索引 ${fact.from} 起的条目`;
    case 'committed':
      return `提交到 ${fact.index}`;
    default:
      return undefined;
  }
}

/** Returns the predicate of a sentence about an event that the user brought about. */
export function chineseChoice(item: FeedItem): string | undefined {
  const { fact, isChosen } = item;
  if (isChosen !== true)
    return fact.type === 'committed' && fact.unstoredOn !== undefined
      ? `提交到 ${fact.index}：你的选择使它把没有保存该条目的 ${fact.unstoredOn} 也计算在内`
      : undefined;
  if (fact.type === 'append-refused')
    return `无法向 ${fact.from} 的日志追加条目：你选择了拒绝该请求`;
  if (fact.type === 'acknowledged')
    return `以为 ${fact.from} 已有条目 ${fact.index}：你选择了只确认而不保存`;
  const action = chosenAction(item);
  return action && `按你的选择${action}`;
}
