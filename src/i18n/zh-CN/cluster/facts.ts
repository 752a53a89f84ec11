/** Chinese sentences for every event in a run. */

import { chineseList } from '#i18n/zh-CN/cluster/list.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { FactSentence } from '#i18n/fact-sentence.ts';
import { CHINESE_RULE as RULE, chineseJoin } from '#i18n/zh-CN/page/sentence.ts';
import { chineseAction } from '#i18n/zh-CN/cluster/actions.ts';
import { chineseChoice } from '#i18n/zh-CN/cluster/choices.ts';
import { chineseFault, chineseSubject } from '#i18n/zh-CN/cluster/faults.ts';
import { chinesePropertyName } from '#i18n/zh-CN/cluster/properties.ts';
import { chineseRequestRecord } from '#i18n/zh-CN/cluster/requests.ts';
import { chineseViolations } from '#i18n/zh-CN/cluster/violations.ts';
import { formatShortDuration } from '#i18n/measure.ts';
import { isUser } from '#i18n/user.ts';
import { translateViolation } from '#protocol/violation-messages.ts';
import { unmarked, type MarkCode } from '#i18n/sentence-code.ts';
import { briefLabel } from '#protocol/brief-label.ts';
import { isIgnoredVote } from '#protocol/ignored-vote.ts';

type FactOf<T extends FeedEvent['type']> = Extract<FeedEvent, { readonly type: T }>;

const entries = (count: number, index: number): string =>
  count === 1 ? `条目 ${index}` : count === 0 ? '0 个条目' : `条目 ${index - count + 1}–${index}`;

const ofTerm = (term: number | undefined): string => (term === undefined ? '' : `任期 ${term} 的`);

const LOST: Readonly<Record<FactOf<'message-lost'>['reason'], string>> = {
  cut: '链路已被切断',
  loss: '链路不稳定',
  dead: '它没有运行',
  tls: '两端未能建立 TLS 连接',
  dropped: '你丢弃了它',
};

/** Names a request, with the spaces that Latin text needs around it. */
const request = ({ label }: { readonly label: string }, code: MarkCode): string =>
  label ? ` ${code(briefLabel(label))} ` : '请求';

/** Formats a client name for use mid-sentence, with spaces around Latin names only. */
const who = (client: string): string => (isUser(client) ? '你' : ` ${client} `);

/** Descriptions keyed by etcd-io/raft message type. */
const MESSAGES: Readonly<Record<string, string>> = {
  MsgApp: '追加消息',
  MsgAppResp: '追加的响应',
  MsgHeartbeat: '心跳',
  MsgHeartbeatResp: '心跳的响应',
  MsgVote: '投票请求',
  MsgVoteResp: '投票',
  MsgPreVote: '预投票请求',
  MsgPreVoteResp: '预投票',
  MsgSnap: '快照',
  MsgProp: '转发提案',
  MsgReadIndex: '读索引请求',
  MsgReadIndexResp: '读索引响应',
  MsgTimeoutNow: 'timeout-now 消息',
};

/** 追加为什么对不上。 */
const NO_MATCH: Readonly<Record<string, string>> = {
  true: '那里没有这个条目',
  false: '那里是另一个条目',
  undefined: '那里没有这个条目，或是另一个',
};

const messageName = (kind: string): string => MESSAGES[kind] ?? `消息（${kind}）`;

function prelude({ after }: FactOf<'became-leader'>): string {
  switch (after?.type) {
    case undefined:
      return '';
    case 'split-vote':
      return '，此前出现过选票瓜分';
    case 'log-behind':
      return `，${after.member} 因日志落后而落选`;
    case 'returning-member':
      return `，选举由 ${after.member} 重连引起`;
  }
}

function steppedDown(actor: string, fact: FactOf<'stepped-down'>): Omit<FactSentence, 'actor'> {
  switch (fact.reason) {
    case 'quorum-lost':
      if (fact.isForced) return { text: '被强制退位' };
      return {
        text: '退位：整整一个选举超时内没有收到多数派的消息',
        short: `${actor} 退位：收不到多数派的消息`,
        rule: RULE.checkQuorum,
      };
    case 'higher-term':
      return {
        text: `退位：${fact.byMember === undefined ? '另一个成员' : `${fact.byMember} `}已在更高的任期${fact.newTerm === undefined ? '' : ` ${fact.newTerm}`}`,
        rule: RULE.terms,
      };
    case 'rejected':
      return {
        text: `退位：${fact.byMember === undefined ? '另一个成员' : `${fact.byMember} `}拒绝了它的请求，并返回了更高的任期${fact.newTerm === undefined ? '' : ` ${fact.newTerm}`}`,
        short: `${actor} 退位：任期已过期，请求被${fact.byMember === undefined ? '另一个成员' : ` ${fact.byMember} `}拒绝`,
        rule: RULE.terms,
      };
    case 'removed':
      return { text: '退位：它不再是有投票权的成员' };
  }
}

function voteRefused(actor: string, fact: FactOf<'vote-refused'>): Omit<FactSentence, 'actor'> {
  const rejected = fact.pre ? `拒绝了 ${fact.to} 的预投票请求` : `拒绝投票给 ${fact.to}`;
  const refused = isIgnoredVote(fact)
    ? `忽略了 ${fact.to} 的${fact.pre ? '预' : ''}投票请求`
    : rejected;
  switch (fact.reason) {
    case 'already-voted':
      return {
        text: `${refused}：本任期它已投给${fact.votedFor === undefined ? '别的成员' : fact.votedFor === actor ? '自己' : ` ${fact.votedFor}`}`,
        rule: RULE.election,
      };
    case 'log-behind':
      return { text: `${refused}：自己的日志比对方的新`, rule: RULE.upToDate };
    case 'lease':
      if (fact.isRejected) return { text: `${refused}：本任期已有领导者`, rule: RULE.election };
      if (fact.leader === actor)
        return { text: `${refused}：它自己就是领导者`, rule: RULE.checkQuorum };
      return {
        text: `${refused}：不到一个选举超时之前，它还收到过${fact.leader === undefined ? '领导者' : ` ${fact.leader} `}的消息`,
        short: `${actor} ${refused}：它不久前收到过${fact.leader === undefined ? '领导者' : ` ${fact.leader} `}的消息`,
        rule: RULE.checkQuorum,
      };
    case 'lower-term':
      return { text: `${refused}：该请求来自更低的任期`, rule: RULE.terms };
  }
}

function partitioned(sides: FactOf<'partitioned'>['sides']): string {
  const sorted = sides
    .map((side) => side.map(chineseSubject))
    .toSorted((a, b) => a.length - b.length);
  const [few, many, third] = sorted;
  if (few === undefined || many === undefined) return '中的所有成员都在同一侧';
  if (third !== undefined)
    return `被分成 ${sides.length} 组：${sorted.map(chineseList).join('；')}`;
  return `出现分区：${chineseJoin(chineseList(few), '无法与', many.length > 2 ? '其余成员' : chineseList(many), '通信')}`;
}

/** Returns the long and short forms of an event. */
export function chineseFact(item: FeedItem, code = unmarked): FactSentence {
  const { fact } = item;
  const actor = chineseSubject(item.member ?? '网络');
  const choice = chineseChoice(item);
  if (choice !== undefined) return { actor, text: choice };
  switch (fact.type) {
    case 'election-timeout':
      return {
        actor,
        text: `已有 ${fact.ticks} 个 tick（随机抽到，按自己的时钟约 ${formatShortDuration(fact.afterMicros)}${fact.skipped ? '；启动后的第一次等待会缩短' : ''}）没有收到本任期领导者的消息：选举计时器到期`,
        short: `${actor} 的选举计时器到期`,
        rule: RULE.election,
      };
    case 'became-follower':
      return fact.lead === undefined
        ? {
            actor,
            text: `在任期 ${item.term ?? '?'} 成为跟随者，还不知道谁是领导者`,
            short: `${actor} 等待任期 ${item.term ?? '?'} 的领导者`,
            rule: RULE.terms,
          }
        : {
            actor,
            text: `在任期 ${item.term ?? '?'} 跟随领导者 ${fact.lead}`,
            short: `${actor} 跟随 ${fact.lead}`,
            rule: RULE.election,
          };
    case 'became-pre-candidate':
      return {
        actor,
        text: '发起预投票（pre-vote）：增加任期之前，先确认能否当选',
        short: `${actor} 发起预投票，确认自己能否当选`,
        rule: RULE.preVote,
      };
    case 'became-candidate':
      return {
        actor,
        text: `开始任期 ${item.term ?? '?'}，投票给自己，并请求其他成员投票`,
        short: `${actor} 发起了任期 ${item.term ?? '?'} 的选举`,
        rule: RULE.election,
      };
    case 'became-leader':
      return {
        actor,
        text: `以 ${fact.votes}/${fact.voters} 票赢得任期 ${item.term ?? '?'}${prelude(fact)}`,
        rule: RULE.election,
      };
    case 'stepped-down':
      return { actor, ...steppedDown(actor, fact) };
    case 'vote-granted':
      return fact.pre
        ? {
            actor,
            text: `愿意投票给 ${fact.to}（pre-vote）：它没有收到领导者的消息，对方日志不比它旧`,
            short: `${actor} 愿意投票给 ${fact.to}`,
            rule: RULE.preVote,
          }
        : {
            actor,
            text: `投票给 ${fact.to}：对方的日志不比自己的旧`,
            short: `${actor} 投票给 ${fact.to}`,
            rule: RULE.upToDate,
          };
    case 'leader-refused':
      return {
        actor,
        text: `拒绝了 ${fact.to} 的${MESSAGES[fact.kind] ?? '消息'}：任期 ${fact.staleTerm} 已过期，因此返回了自己的任期 ${fact.ownTerm}`,
        short: `${actor} 拒绝了 ${fact.to} 的${MESSAGES[fact.kind] ?? '消息'}：任期 ${fact.staleTerm} 已过期`,
        rule: RULE.terms,
      };
    case 'vote-refused':
      return { actor, ...voteRefused(actor, fact) };
    case 'appended':
      return {
        actor,
        text: `把${ofTerm(item.term)}${entries(fact.count, fact.index)} 追加到自己的日志${fact.label === '' ? '' : `：${code(briefLabel(fact.label))}`}`,
        rule: RULE.replication,
      };
    case 'replicated':
      return {
        actor,
        text: `把${entries(fact.count, fact.index)} 发给 ${chineseList(fact.to)}`,
        rule: RULE.replication,
      };
    case 'acknowledged':
      return {
        actor,
        text: `得知 ${fact.from} 的日志已保存到 ${fact.index}`,
        short: `${actor} 得知 ${fact.from} 已把条目 ${fact.index} 落盘`,
        rule: RULE.replication,
      };
    case 'append-refused':
      return {
        actor,
        text: `无法在 ${fact.from} 的日志条目 ${fact.index} 之后追加：${NO_MATCH[String(fact.missing)] ?? ''}；${fact.from} 提议从 ${fact.hint} 之后继续`,
        short: `${fact.from} 无法追加 ${actor} 发来的条目：前一个条目缺失或不匹配`,
        rule: RULE.replication,
      };
    case 'truncated':
      return {
        actor,
        text: `删除从 ${fact.from} 起的条目：它们属于任期 ${fact.existingTerm}，领导者在该处是任期 ${fact.newTerm}`,
        short: `${actor} 删除了从索引 ${fact.from} 起的冲突条目`,
        rule: RULE.replication,
      };
    case 'committed':
      return {
        actor,
        text: `提交到${ofTerm(fact.entryTerm)}条目 ${fact.index}${fact.holders.length === 0 ? '' : `：${chineseList(fact.holders)} 已保存，达到多数派`}`,
        short: `${ofTerm(fact.entryTerm)}条目 ${fact.index} 已提交${fact.holders.length < 2 ? '' : `：${chineseList(fact.holders)} 都已落盘`}`,
        rule: RULE.commit,
      };
    case 'applied':
      return {
        actor,
        text: `应用${ofTerm(fact.entryTerm)}条目 ${fact.index}${fact.label === '' ? '' : `（${code(briefLabel(fact.label))}）`}${fact.revision > 0 ? `：存储到达修订版本 ${fact.revision}` : ''}`,
        short: `${actor} 应用${ofTerm(fact.entryTerm)}条目 ${fact.index}${fact.label === '' ? '' : `：${code(briefLabel(fact.label))}`}`,
      };
    case 'saved':
      return {
        actor,
        text: `把 ${fact.bytes} 字节落盘到预写日志，直到条目 ${fact.lastIndex}`,
        short: `${actor} 的日志已落盘，直到条目 ${fact.lastIndex}`,
        rule: RULE.persistence,
      };
    case 'forwarded':
      return {
        actor,
        text: `不是领导者，把${request(fact, code)}转发给 ${fact.to}`,
        rule: RULE.clients,
      };
    case 'request':
      return {
        actor: fact.client === 'you' ? '你' : fact.client,
        text: `${item.member === undefined ? '' : `向 ${item.member} `}发送${request(fact, code).trimEnd()}`,
        short:
          item.member &&
          `${item.member} 收到${who(fact.client)}的请求${fact.label && `：${code(briefLabel(fact.label))}`}`,
      };
    case 'answered':
      if (fact.ok && fact.mayStillFail === true)
        return { actor, text: `响应了${who(fact.client)}的${request(fact, code)}中的一次调用` };
      return fact.ok
        ? {
            actor,
            text: `响应${who(fact.client)}的请求：${request(fact, code).trimStart()}已完成${fact.revision > 0 ? `，修订版本 ${fact.revision}` : ''}`,
            short: isUser(fact.client) ? `你的${request(fact, code)}已完成` : undefined,
          }
        : {
            actor,
            text: `未能为${who(fact.client)}完成${request(fact, code).trimEnd()}：${fact.error}`,
          };
    case 'request-waiting':
    case 'request-resumed':
    case 'read-stale':
    case 'request-failed':
    case 'write-settled':
      return chineseRequestRecord(fact, code);
    case 'watch-created':
      return {
        actor,
        text: `为${who(fact.client)}监听 ${code(fact.label)}${fact.startRevision > 0 ? `，从修订版本 ${fact.startRevision} 起` : ''}`,
      };
    case 'watch-fired':
      return {
        actor,
        text: `通知${who(fact.client)}的监听：${fact.events} 处变化，修订版本 ${fact.revision}`,
      };
    case 'watch-cancelled':
      return {
        actor,
        text: `结束${who(fact.client)}的监听${fact.reason === '' ? '' : `：${fact.reason}`}`,
      };
    case 'lease-expired':
      return {
        actor: '一个租约',
        text: `已过期：领导者在 TTL 内没有收到续约${fact.key && `，因此 etcd 删除了它的所有键，包括 ${code(briefLabel(fact.key))}`}`,
        short: fact.key
          ? `${code(briefLabel(fact.key))} 的租约已过期，它的键已被删除`
          : '一个租约已过期',
      };
    case 'snapshot-sent':
      return {
        actor,
        text: `把截至条目 ${fact.index} 的快照发给 ${fact.to}：它所需的条目已被压缩`,
        rule: RULE.compaction,
      };
    case 'snapshot-applied':
      return {
        actor,
        text: `用截至条目 ${fact.index} 的快照替换自己的状态`,
        rule: RULE.compaction,
      };
    case 'log-compacted':
      return {
        actor,
        text: `丢弃条目 ${fact.index} 及以前的日志：快照中已有`,
        rule: RULE.compaction,
      };
    case 'recovered':
      return {
        actor,
        text: `从磁盘读回 ${fact.entries} 个条目：日志到 ${fact.lastIndex}，已提交到 ${fact.commit}`,
        rule: RULE.persistence,
      };
    case 'started':
      return {
        actor,
        text: fact.incarnation > 1 ? `再次启动（第 ${fact.incarnation} 次）` : '启动',
        short: `${actor} ${fact.incarnation > 1 ? '已重启' : '已启动'}`,
      };
    case 'killed':
      return {
        actor,
        text: fact.powerLoss ? '断电：没有落盘的内容都丢失了' : '被杀死：内存丢失，磁盘还在',
        short: `${actor} ${fact.powerLoss ? '断电了：只有已落盘的内容还在' : '被杀死了：磁盘上的内容还在'}`,
      };
    case 'frozen':
      return { actor, text: '被冻结：不再运行，自己却不知道' };
    case 'thawed':
      return { actor, text: '从冻结处继续运行' };
    case 'wiped':
      return { actor, text: '磁盘被清空：日志、投票记录和键都已丢失' };
    case 'crashed':
    case 'crash-armed':
    case 'crash-point':
    case 'disk-changed':
    case 'clock-changed':
    case 'timer-set':
    case 'client-changed':
    case 'retried':
    case 'link-changed':
      return chineseFault(fact, actor);
    case 'action':
      return chineseAction(fact, chineseList);
    case 'stopped':
      return { actor, text: `退出：${fact.reason}` };
    case 'partitioned':
      return {
        actor: '网络',
        text: partitioned(fact.sides),
      };
    case 'healed':
      return { actor: '网络', text: '恢复：所有成员又能互相通信' };
    case 'message-lost':
      if (fact.reason === 'dead')
        return {
          actor: fact.to,
          text: `没有收到来自 ${fact.from} 的${messageName(fact.kind)}：${LOST.dead}`,
        };
      return {
        actor: '网络',
        text: `丢失了从 ${fact.from} 到 ${fact.to} 的${messageName(fact.kind)}：${LOST[fact.reason]}`,
      };
    case 'command':
      return { actor: '你', text: code(fact.line) };
    case 'ticks-lost':
      return { actor, text: `磁盘繁忙时错过了 ${fact.count} 个 tick：它的计时器变慢了` };
    case 'violated':
      return {
        actor: '检查器',
        text: `发现保证被破坏：${chinesePropertyName(fact.property)}（${translateViolation(fact, chineseViolations)}）`,
      };
  }
}
