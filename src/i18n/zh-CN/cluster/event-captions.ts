/** Short Chinese captions for the latest event. */

import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { chineseFact, chineseList } from '#i18n/zh-CN/cluster/facts.ts';
import type { englishEventCaptions } from '#i18n/en/cluster/event-captions.ts';
import { chineseSentence } from '#i18n/zh-CN/page/sentence.ts';
import { isUser } from '#i18n/user.ts';

type FactOf<T extends FeedEvent['type']> = Extract<FeedEvent, { readonly type: T }>;

const entries = (count: number, index: number): string =>
  count > 1 ? `条目 ${index - count + 1}–${index}` : `条目 ${index}`;
const about = (label: string): string => (label === '' ? '' : `：${label}`);
/** Formats a client name for use mid-sentence, with spaces around Latin names. */
const client = (name: string): string => (isUser(name) ? '你' : ` ${name} `);

function refusal({ reason, votedFor, leader }: FactOf<'vote-refused'>): string {
  switch (reason) {
    case 'already-voted':
      return `本任期它已投给${votedFor === undefined ? '别的成员' : ` ${votedFor}`}`;
    case 'log-behind':
      return '自己的日志比对方的新';
    case 'lease':
      return `它仍能收到${leader === undefined ? '领导者' : ` ${leader} `}的消息`;
    case 'lower-term':
      return '那个任期已经过去';
  }
}

function resignation({ reason, byMember }: FactOf<'stepped-down'>): string {
  switch (reason) {
    case 'quorum-lost':
      return '收不到多数派的消息，不再担任领导者。';
    case 'higher-term':
      return `从${byMember === undefined ? '别的成员' : ` ${byMember} `}得知已有更高的任期，不再担任领导者。`;
    case 'removed':
      return '不再有投票权，不再担任领导者。';
  }
}

function raftStep(who: string, term: number | undefined, fact: FeedEvent): string | undefined {
  switch (fact.type) {
    case 'election-timeout':
      return `${who} 太久没有收到领导者的消息。`;
    case 'became-pre-candidate':
      return `${who} 先问其他成员：会不会投票给它。`;
    case 'became-candidate':
      return `${who} 开始任期 ${term ?? '?'}，请求投票。`;
    case 'became-leader':
      return `${who} 得到 ${fact.votes}/${fact.voters} 票，成为任期 ${term ?? '?'} 的领导者。`;
    case 'became-follower':
      return fact.lead === undefined
        ? `${who} 等待任期 ${term ?? '?'} 的领导者。`
        : `${who} 跟随 ${fact.lead}。`;
    case 'stepped-down':
      return `${who} ${resignation(fact)}`;
    case 'vote-granted':
      return fact.pre ? `${who} 愿意投票给 ${fact.to}。` : `${who} 投票给 ${fact.to}。`;
    case 'vote-refused':
      return `${who} ${fact.pre ? '不会' : '不'}投票给 ${fact.to}：${refusal(fact)}。`;
    default:
      return undefined;
  }
}

function logStep(who: string, fact: FeedEvent): string | undefined {
  switch (fact.type) {
    case 'appended':
      return `${who} 把${entries(fact.count, fact.index)} 追加到自己的日志${about(fact.label)}。`;
    case 'replicated':
      return `${who} 把${entries(fact.count, fact.index)} 发给 ${chineseList(fact.to)}。`;
    case 'saved':
      return `${who} 的日志已落盘，直到条目 ${fact.lastIndex}。`;
    case 'acknowledged':
      return `${who} 得知 ${fact.from} 已把条目 ${fact.index} 落盘。`;
    case 'committed':
      return fact.holders.length === 0
        ? `${who} 得知条目 ${fact.index} 已提交。`
        : `条目 ${fact.index} 已提交：${chineseList(fact.holders)} 都已落盘。`;
    case 'applied':
      return `${who} 应用条目 ${fact.index}${about(fact.label)}。`;
    case 'truncated':
      return `${who} 删除从 ${fact.from} 起的条目：领导者在那里是别的条目。`;
    case 'append-refused':
      return `${fact.from} 无法追加 ${who} 发来的条目：它前面的日志有缺口或不同。`;
    default:
      return undefined;
  }
}

function clientStep(who: string, member: string | undefined, fact: FeedEvent): string | undefined {
  switch (fact.type) {
    case 'request':
      return `${isUser(fact.client) ? '你' : `${fact.client} `}的请求到达${member === undefined ? '集群' : ` ${member}`}${about(fact.label)}。`;
    case 'forwarded':
      return `${who} 不是领导者，把请求转发给 ${fact.to}。`;
    case 'answered':
      return fact.ok
        ? `${who} 响应${client(fact.client).trimEnd()}：已完成${fact.label === '' ? '' : `（${fact.label}）`}。`
        : `${who} 响应${client(fact.client).trimEnd()}：出错，${fact.error}。`;
    case 'watch-fired':
      return `${who} 通知${client(fact.client).trimEnd()}：${fact.events} 处变化，修订版本 ${fact.revision}。`;
    default:
      return undefined;
  }
}

export const chineseEventCaptions: typeof englishEventCaptions = {
  label: '刚刚发生了什么',
  fact: (item: FeedItem) => {
    const { fact, member, term } = item;
    const who = member ?? '网络';
    const short = raftStep(who, term, fact) ?? logStep(who, fact) ?? clientStep(who, member, fact);
    if (short !== undefined) return short;
    const { actor, text } = chineseFact(item);
    return `${chineseSentence(actor, text)}。`;
  },
  arrived: ({ from, to }, kind) =>
    `从${client(from)}到${client(to)}的${kind}已到达。`.replaceAll('  ', ' '),
  sent: ({ from, to }, kind) =>
    `从${client(from)}到${client(to)}的${kind}已发出。`.replaceAll('  ', ' '),
};
