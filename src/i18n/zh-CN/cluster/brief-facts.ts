/** Short Chinese sentences for the most common events. */

import type { FeedItem } from '#protocol/feed.ts';
import { chineseList } from '#i18n/zh-CN/cluster/facts.ts';
import { isUser } from '#i18n/user.ts';

export function chineseBriefFact({ fact, member, term }: FeedItem): string | undefined {
  if (member === undefined) return undefined;
  switch (fact.type) {
    case 'election-timeout':
      return `${member} 的选举计时器到期。`;
    case 'became-candidate':
      return `${member} 发起了任期 ${term ?? '?'} 的选举。`;
    case 'became-leader':
      return `${member} 以 ${fact.votes}/${fact.voters} 票赢得任期 ${term ?? '?'}。`;
    case 'stepped-down':
      return `${member} 不再是领导者。`;
    case 'vote-refused':
      return `${member} 拒绝了 ${fact.to} 的${fact.pre ? '预投票' : '投票'}请求。`;
    case 'committed':
      return fact.holders.length < 2
        ? `条目 ${fact.index} 已提交。`
        : `条目 ${fact.index} 已提交：${chineseList(fact.holders)} 已保存。`;
    case 'truncated':
      return `${member} 删除了从索引 ${fact.from} 起的冲突条目。`;
    case 'answered':
      return fact.ok && isUser(fact.client) ? `你的 ${fact.label} 已完成。` : undefined;
    case 'killed':
      return `${member} ${fact.powerLoss ? '断电了' : '被杀死了'}。`;
    case 'started':
      return `${member} ${fact.incarnation > 1 ? '已重启' : '已启动'}。`;
    default:
      return undefined;
  }
}
