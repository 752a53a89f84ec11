/** Chinese questions, explanations and labels for the Events tab. */

import type { DiskProblem } from '#base/process-status.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { MessageView } from '#protocol/frame.ts';
import type {
  BallotReason,
  CatchUpFault,
  MissingReason,
  SilenceReason,
  WhyFact,
  WhyQuestion,
} from '#protocol/explain/why.ts';
import { chineseObstacles, chineseObstacleSentence } from '#i18n/zh-CN/cluster/requests.ts';
import { chineseList } from '#i18n/zh-CN/cluster/list.ts';
import { chineseFact } from '#i18n/zh-CN/cluster/facts.ts';
import { withNames, type MergedFact } from '#i18n/merge-reasons.ts';
import { chineseElection } from '#i18n/zh-CN/cluster/elections.ts';
import { chineseFault, REPLACE, WITHOUT_QUORUM } from '#i18n/zh-CN/cluster/faults.ts';
import type { FactSentence, WhySentence } from '#i18n/fact-sentence.ts';
import type { ExplainMessages } from '#i18n/en/why.ts';
import { CHINESE_RULE as RULE, chineseSentence } from '#i18n/zh-CN/page/sentence.ts';
import { formatShortDuration } from '#i18n/measure.ts';
import { unmarked, type MarkCode } from '#i18n/sentence-code.ts';
import { briefLabel } from '#protocol/brief-label.ts';
import { isIgnoredVote } from '#protocol/ignored-vote.ts';

type Kind = MessageView['kind'];

const KINDS: Readonly<Record<Kind, string>> = {
  append: '追加消息',
  'append-ack': '确认',
  'append-nack': '追加拒绝响应',
  heartbeat: '心跳',
  'heartbeat-ack': '心跳的响应',
  vote: '投票请求',
  'vote-grant': '选票',
  'vote-refusal': '拒绝投票的响应',
  'pre-vote': '预投票请求',
  'pre-vote-grant': '预投票',
  'pre-vote-refusal': '预投票的拒绝',
  snapshot: '快照',
  'timeout-now': '立即竞选的命令',
  forward: '转发提案',
  'read-index': '读索引请求',
  'read-index-answer': '读索引响应',
  'non-raft': '非 Raft 消息',
  call: '请求',
  reply: '响应',
  'watch-event': '监听事件',
};

const DOWN = { dead: '没有运行', crashed: '已崩溃', frozen: '被冻结' } as const;

/** Explains why `to` receives nothing from `member`. */
function silent(member: string, to: string, reason: SilenceReason): string {
  switch (reason) {
    case 'dead':
    case 'crashed':
    case 'frozen':
      return `${member} ${DOWN[reason]}`;
    case 'removed':
      return `${member} 已从集群中移除`;
    case 'cut':
      return `从 ${member} 到 ${to} 的链路被切断`;
    case 'lost':
      return `${member} 最后发给 ${to} 的消息在途中丢失`;
    case 'missed':
      return `${member} 最后一次发消息时 ${to} 没有运行`;
    case 'not-leading':
      return `${member} 已不再是领导者`;
    case 'unknown':
      return `${to} 没有收到 ${member} 的消息`;
  }
}

const NO_BALLOT: Readonly<Record<BallotReason, string>> = {
  dead: '它没有运行',
  crashed: '它已崩溃',
  frozen: '它被冻结',
  cut: '两者之间的链路被切断',
  lost: '两者之间的一条消息丢失了',
  missed: '请求到达时它没有运行',
  'not-asked': '还没有向它请求',
  unknown: '它还没有决定',
  'on-the-way': '请求还在途中',
};

const MISSING: Readonly<Record<MissingReason, string>> = {
  dead: '它没有运行',
  crashed: '它已崩溃',
  frozen: '它被冻结',
  cut: '它与领导者之间的链路被切断',
  'on-the-way': '消息还在途中',
  saving: '它的磁盘还在写，落盘之后才会响应',
  snapshot: '它需要先得到快照',
  behind: '领导者给它的复制还没有到这里',
  unanswered: '领导者已发出，还在等它响应',
  lost: '最后一条与此有关的消息在途中丢失，还会再发',
  missed: '领导者最后一次发消息时它没有运行，还会再发',
};

const RECOVERY = `${REPLACE}。${WITHOUT_QUORUM}`;
const DISK_PROBLEMS: Readonly<Record<DiskProblem, string>> = {
  wiped: `已被清空。日志和投票记录都已丢失，它不能再以原来的身份安全地加入集群。${RECOVERY}`,
  corrupt: `数据已损坏，校验失败时 etcd 会拒绝启动。${RECOVERY}`,
  full: '已满，etcd 无法写入时会退出。“全部修复”会释放空间并重启它',
  fsync: '每次 fsync 都失败，etcd 会因此退出。“全部修复”会修好磁盘并重启它',
};

const ENDED_DISK_PROBLEMS: Readonly<Record<DiskProblem, string>> = {
  wiped: '当时已被清空',
  corrupt: '数据当时已损坏',
  full: '当时已满',
  fsync: '当时每次 fsync 都失败',
};

const CATCH_UP: Readonly<Record<CatchUpFault, { state: string; after: string }>> = {
  down: { state: '没有运行', after: '重启后，' },
  frozen: { state: '处于冻结状态', after: '恢复运行后，' },
  cut: { state: '与领导者断开', after: '与领导者恢复通信后，' },
};

/** Describes the event of a fault that has ended. Earlier states already start with their time. */
function endedFault(item: FeedItem, code: MarkCode): FactSentence {
  const { actor, text, rule } = chineseFact(item, code);
  const { fact } = item;
  return {
    actor: `此前，${actor}`,
    text: fact.type === 'crashed' ? `崩溃：${fact.reason}` : text,
    ...(rule !== undefined && { rule }),
  };
}

const EFFECT = { none: '', unknown: '请求是否生效不得而知。' } as const;

const sentence = ({ actor, text }: FactSentence): string =>
  `${chineseSentence(actor, text).trim()}。`;

const client = (name: string): string => (name === 'you' ? '你的客户端' : name);
const spaced = (name: string): string => (name === 'you' ? client(name) : ` ${name} `);
const route = ({ from, to }: { readonly from: string; readonly to: string }): string =>
  `从${spaced(from)}到${spaced(to)}`;

function question(asked: WhyQuestion, code = unmarked): string {
  switch (asked.type) {
    case 'no-leader':
      return '为什么没有领导者？';
    case 'leads':
      return `为什么 ${asked.leader} 是任期 ${asked.term} 的领导者？`;
    case 'booting':
      return '为什么还没有领导者？';
    case 'member':
      return memberQuestion(asked);
    case 'entry':
      return entryQuestion(asked);
    case 'request':
      return {
        waiting: `${code(briefLabel(asked.label))} 为什么一直没有响应？`,
        done: `${code(briefLabel(asked.label))} 为什么成功？`,
        failed: `${code(briefLabel(asked.label))} 为什么失败？`,
        'given-up': `${code(briefLabel(asked.label))} 为什么超时？`,
        streams: `${code(briefLabel(asked.label))} 为什么还开着？`,
        closed: `${code(briefLabel(asked.label))} 为什么结束了？`,
      }[asked.state];
    case 'message':
      return {
        travels: `从 ${asked.from} 到 ${asked.to} 的${KINDS[asked.kind]}为什么在途中？`,
        arrived: `${asked.from} 为什么向 ${asked.to} 发送这个${KINDS[asked.kind]}？`,
        lost: `从 ${asked.from} 到 ${asked.to} 的${KINDS[asked.kind]}为什么丢失？`,
      }[asked.state];
    case 'repair':
      return asked.keptLeader === undefined
        ? '这次修复消除了哪些故障？'
        : `${asked.started === undefined ? '修复' : `${asked.started} 启动`}后，${asked.keptLeader} 为什么仍是领导者？`;
    case 'event':
      return eventQuestion(asked, code);
    case 'link':
      return {
        cut: `为什么${route(asked)}的消息无法送达？`,
        changed: `${route(asked)}的链路改了什么？`,
        whole: `${route(asked)}的链路正常`,
      }[asked.state];
    case 'client':
      return `${client(asked.client)}在等什么？`;
    case 'key':
      return `键 ${code(asked.key)} 为什么是这个值？`;
    case 'lease':
      return `租约 ${asked.lease} 还有多久？`;
    case 'watch':
      return asked.state === 'open'
        ? `对 ${code(asked.label)} 的监听看到了什么？`
        : `对 ${code(asked.label)} 的监听为什么结束？`;
    case 'term':
      return `任期 ${asked.term} 为什么开始？`;
    case 'forgotten':
      return '这件事已不在内存中';
  }
}

function memberQuestion({
  member,
  state,
  term,
  lead,
  isRemoved,
}: Extract<WhyQuestion, { readonly type: 'member' }>): string {
  switch (state) {
    case 'leader':
      return `为什么 ${member} 是任期 ${term} 的领导者？`;
    case 'stale-leader':
      return `${member} 为什么是没有多数派支持的领导者？`;
    case 'candidate':
      return `${member} 为什么是任期 ${term} 的候选者？`;
    case 'pre-candidate':
      return `${member} 为什么发起预投票？`;
    case 'leaderless':
      return `${member} 为什么不知道领导者？`;
    case 'behind':
      return `${member} 为什么落后？`;
    case 'unacknowledged':
      return `领导者为什么还没有收到 ${member} 的确认？`;
    case 'follower':
      return lead === undefined ? `${member} 为什么是跟随者？` : `${member} 为什么跟随 ${lead}？`;
    case 'dead':
      return isRemoved ? `${member} 为什么离开了集群？` : `${member} 为什么没有运行？`;
    case 'crashed':
      return `${member} 为什么崩溃？`;
    case 'frozen':
      return `${member} 为什么被冻结？`;
  }
}

function entryQuestion({
  member,
  index,
  term,
  state,
}: Extract<WhyQuestion, { readonly type: 'entry' }>): string {
  const entry = `任期 ${term} 的条目 ${index}`;
  switch (state) {
    case 'committed':
      return `${member} 上${entry} 为什么已提交？`;
    case 'uncommitted':
      return `${member} 上${entry} 为什么没有提交？`;
    case 'not-known-committed':
      return `${member} 为什么不知道${entry} 已提交？`;
    case 'gone':
      return `${entry} 为什么从 ${member} 消失？`;
  }
}

function eventQuestion(
  { item, isPast }: Extract<WhyQuestion, { readonly type: 'event' }>,
  code: MarkCode,
): string {
  const who = item.member ?? '';
  const { fact } = item;
  switch (fact.type) {
    case 'election-timeout':
      return `${who} 的选举计时器为什么到期？`;
    case 'became-pre-candidate':
      return `${who} 为什么发起预投票？`;
    case 'became-candidate':
      return `${who} 为什么成为任期 ${item.term ?? '?'} 的候选者？`;
    case 'became-leader':
      return `${who} 为什么赢得任期 ${item.term ?? '?'}？`;
    case 'became-follower':
      return fact.lead === undefined
        ? `${who} 为什么成为跟随者？`
        : `${who} 为什么跟随 ${fact.lead}？`;
    case 'stepped-down':
      return `${who} 为什么退位？`;
    case 'vote-granted':
      return fact.pre ? `${who} 为什么愿意投票给 ${fact.to}？` : `${who} 为什么投票给 ${fact.to}？`;
    case 'lease-expired':
      return '这个租约为什么过期？';
    case 'vote-refused':
      if (isIgnoredVote(fact))
        return `${who} 为什么忽略 ${fact.to} 的${fact.pre ? '预' : ''}投票请求？`;
      return fact.pre
        ? `${who} 为什么不愿投票给 ${fact.to}？`
        : `${who} 为什么拒绝投票给 ${fact.to}？`;
    case 'leader-refused':
      return `${who} 为什么拒绝 ${fact.to} 的请求？`;
    case 'append-refused':
      return `${fact.from} 为什么拒绝追加？`;
    case 'truncated':
      return `${who} 为什么删除从 ${fact.from} 起的条目？`;
    case 'committed':
      return `${who} 为什么可以提交条目 ${fact.index}？`;
    case 'snapshot-sent':
      return `${fact.to} 为什么得到快照？`;
    case 'request-waiting':
    case 'request-resumed':
      return `为什么 ${code(briefLabel(fact.label))} 需要等待？`;
    case 'read-stale':
      return `为什么 ${code(briefLabel(fact.label))} ${fact.isCertain ? '' : '可能'}返回了过时的数据？`;
    case 'write-settled':
      return `${code(briefLabel(fact.label))} 的结果如何？`;
    case 'watch-cancelled':
      return '这个监听为什么结束？';
    case 'message-lost':
      return `从 ${fact.from} 到 ${fact.to} 的消息为什么丢失？`;
    case 'crashed':
      return `${who} 为什么崩溃？`;
    default: {
      const { actor, text } = (isPast ? endedFault : chineseFact)(item, code);
      return `为什么：${chineseSentence(actor, text)}`;
    }
  }
}

function reason(fact: WhyFact, code = unmarked, isPast = false): WhySentence {
  switch (fact.type) {
    case 'happened': {
      if (fact.item.fact.type === 'command')
        return { text: `你执行了命令 ${code(fact.item.fact.line)}` };
      const event = (isPast ? endedFault : chineseFact)(fact.item, code);
      // The event also describes the disk, which may have changed since.
      if (fact.item.fact.type === 'killed' && !fact.item.fact.powerLoss)
        return { text: sentence({ ...event, text: '被杀死了' }) };
      return { text: sentence(event), rule: event.rule };
    }
    case 'message': {
      const what = `${route(fact)}的${KINDS[fact.kind]}`;
      if (fact.state === 'travels') return { text: `${what}还在途中。` };
      const took = fact.micros === undefined ? '' : `经过 ${formatShortDuration(fact.micros)} `;
      return {
        text:
          fact.state === 'arrived'
            ? `${what}${took}到达。`
            : `${what}${took}${took === '' ? '' : '后'}丢失。`,
      };
    }
    case 'first-election':
    case 'leader-lost':
    case 'campaigns-failed':
    case 'voter-restarted':
    case 'timers-aligned':
    case 'timed-out':
    case 'majority':
    case 'leader-kept':
      return chineseElection(fact);
    case 'asked-to-campaign':
      return fact.by === 'user'
        ? { text: `你让 ${fact.member} 立即超时。` }
        : { text: `领导者把领导权交给 ${fact.member}，让它立即竞选。`, rule: RULE.transfer };
    case 'last-heard':
      return {
        text: `在此之前 ${formatShortDuration(fact.before)}，${fact.member} 最后一次收到 ${fact.leader} 的消息${fact.hadOlderTerm === true ? '，但该消息的任期较旧，没有重置计时器' : ''}。`,
      };
    case 'never-heard':
      return { text: `${fact.member} 启动以来没有收到过任何领导者的消息。` };
    case 'silent':
      return { text: `${silent(fact.member, fact.to, fact.reason)}。` };
    case 'pre-vote-won':
      return {
        text: `${fact.voters} 个投票成员中有 ${fact.granted} 个愿意投给 ${fact.member}，所以它增加了任期。`,
        rule: RULE.preVote,
      };
    case 'ballot':
      if (fact.isIgnored)
        return {
          text: `${fact.voter} 忽略了 ${fact.candidate} 的${fact.pre ? '预' : ''}投票请求。`,
          rule: RULE.checkQuorum,
        };
      return {
        text: fact.pre
          ? `${fact.voter} ${fact.granted ? '愿意' : '不愿'}投票给 ${fact.candidate}。`
          : `${fact.voter} ${fact.granted ? '投票给' : '没有投票给'}${fact.voter === fact.candidate ? '自己' : ` ${fact.candidate}`}。`,
        rule: fact.pre ? RULE.preVote : RULE.election,
      };
    case 'no-ballot':
      return { text: `${fact.voter} 还没有响应 ${fact.candidate}：${NO_BALLOT[fact.reason]}。` };
    case 'voted-for':
      return {
        text: `${fact.voter} 在任期 ${fact.term} 已投票给${fact.voter === fact.votedFor ? '自己' : ` ${fact.votedFor}`}，一个任期只有一票。`,
        rule: RULE.election,
      };
    case 'compared-logs':
      return {
        text: `${fact.voter} 的日志止于任期 ${fact.own.term} 的条目 ${fact.own.index}，${fact.candidate} 的止于任期 ${fact.theirs.term} 的条目 ${fact.theirs.index}：${fact.behind ? '投票者的日志比候选者的新' : '候选者的日志不比它旧'}。先比较最后一个条目的任期，任期相同才比较长度。`,
        rule: RULE.upToDate,
      };
    case 'in-lease':
      return {
        text:
          fact.voter === fact.leader
            ? `${fact.voter} 是领导者，不到一个选举超时之前还收到过多数派的消息。`
            : `${fact.micros === undefined ? '不久' : `${formatShortDuration(fact.micros)} `}之前 ${fact.voter} 还收到过${fact.leader === undefined ? '领导者' : ` ${fact.leader} `}的消息，不到一个选举超时：${fact.isRejected ? '成员已知某个任期的领导者时，会拒绝该任期的投票请求' : '在这段时间内，成员会忽略投票请求'}。`,
        rule: RULE.checkQuorum,
      };
    case 'older-term':
      return { text: `${fact.from} 的请求来自比 ${fact.own} 更低的任期。`, rule: RULE.terms };
    case 'newer-term':
      return {
        text: `来自 ${fact.from} 的${fact.kind === undefined ? '消息' : KINDS[fact.kind]}带有任期 ${fact.term}，而接收方的任期是 ${fact.own}。见到更高的任期，就改用该任期并转为跟随者。`,
        rule: RULE.terms,
      };
    case 'quorum-check':
      return {
        text: `在整个选举超时里它${fact.active.length === 0 ? '没有收到其他投票成员的消息' : `只收到投票成员 ${chineseList(fact.active)} 的消息`}。连同自己是 ${fact.of} 个中的 ${fact.active.length + 1} 个，多数派至少 ${fact.needed} 个。`,
        rule: RULE.checkQuorum,
      };
    case 'will-step-down':
      return {
        text: `如果一直这样，${formatShortDuration(fact.micros)} 之后 ${fact.member} 会在检查多数派时退位。`,
        rule: RULE.checkQuorum,
      };
    case 'no-quorum-check':
      return {
        text: `与 Raft 论文一样，这里没有启用 CheckQuorum，所以 ${fact.member} 只有见到更高的任期才会退位。没有多数派，它无法提交新条目。`,
        rule: RULE.checkQuorum,
      };
    case 'claims':
      return {
        text: `${fact.member} 是任期 ${fact.term} 的领导者，但${fact.hears.length === 0 ? '与其他投票成员都没有联系' : `只与投票成员 ${chineseList(fact.hears)} 有联系`}。`,
      };
    case 'follows':
      return {
        text: `${fact.member} 收到了任期 ${fact.term} 的领导者 ${fact.leader} 的消息。`,
        rule: RULE.election,
      };
    case 'holders':
      return {
        text: `据领导者所知，${fact.holders.length === 0 ? `还没有成员把条目 ${fact.index} 落盘` : `${chineseList(fact.holders)} 已把条目 ${fact.index} 落盘`}：${fact.of} 个中的 ${fact.holders.length} 个，多数派至少 ${fact.needed} 个。`,
        rule: RULE.replication,
      };
    case 'missing-ack':
      return { text: `${fact.voter} 还没有确认条目 ${fact.index}：${MISSING[fact.reason]}。` };
    case 'own-term-rule':
      return {
        text: `多数派已有它，但它属于任期 ${fact.entryTerm}：领导者（任期 ${fact.leaderTerm}）只有对本任期的条目，才能凭副本数过半直接提交；更早任期的条目随之一起提交。`,
        rule: RULE.ownTerm,
      };
    case 'covered-by-own-term':
      return {
        text: `它与条目 ${fact.index} 一起提交，后者属于领导者自己的任期 ${fact.term}。`,
        rule: RULE.ownTerm,
      };
    case 'other-leader':
    case 'leads-elsewhere':
      return { text: `${fact.leader} 是任期 ${fact.term} 的领导者。`, rule: RULE.terms };
    case 'will-be-replaced':
      return {
        text: `${fact.leader} ${fact.theirTerm === undefined ? `没有条目 ${fact.index}` : `在 ${fact.index} 处是任期 ${fact.theirTerm} 的条目`}：一旦彼此收到消息，以它的日志为准，这个条目会被替换。`,
        rule: RULE.replication,
      };
    case 'commit-unknown':
      return {
        text: `${fact.leader} 已提交到 ${fact.commit}；下一条到达的消息会告诉 ${fact.member}。`,
        rule: RULE.replication,
      };
    case 'not-applied':
      return { text: `${fact.member} 目前应用到 ${fact.applied}。` };
    case 'log-mismatch':
      return {
        text:
          fact.ownTerm === 0
            ? `${fact.follower} 没有条目 ${fact.index}，而 ${fact.leader} 要在它之后追加。`
            : `${fact.follower} 在 ${fact.index} 处是任期 ${fact.ownTerm} 的条目，${fact.leader} 的是任期 ${fact.leaderTerm}：日志一致之后才能追加。`,
        rule: RULE.replication,
      };
    case 'backs-up':
      return { text: `${fact.leader} 退回到 ${fact.to}，从那里再试。`, rule: RULE.replication };
    case 'conflict':
      return {
        text: `在 ${fact.index} 处 ${fact.member} 是任期 ${fact.ownTerm} 的条目，领导者的是任期 ${fact.newTerm}：以领导者的日志为准。`,
        rule: RULE.replication,
      };
    case 'fell-behind':
      return {
        text: `复制条目 ${fact.index} 时，${fact.member} ${CATCH_UP[fact.fault].state}，因此落后了。`,
      };
    case 'caught-up': {
      const { member, leader, first, last, after } = fact;
      const start = `${after === undefined ? '' : CATCH_UP[after].after}${member} 赶上了进度：`;
      return first === undefined
        ? {
            text: `${start}日志已被压缩，所以 ${leader} 向它发送了截至条目 ${last} 的快照。`,
            rule: RULE.compaction,
          }
        : {
            text: `${start}${leader} 向它发送了条目 ${first === last ? last : `${first}–${last}`}。`,
            rule: RULE.replication,
          };
    }
    case 'never-committed':
      return {
        text: `从 ${fact.index} 起的条目从未提交，所以没有客户端收到过成功响应。`,
        rule: RULE.commit,
      };
    case 'commit-learned':
      return {
        text: `${fact.leader} 告诉 ${fact.member}：到 ${fact.index} 为止都已提交。`,
        rule: RULE.replication,
      };
    case 'needs-snapshot':
      return {
        text: `${fact.member} 需要从 ${fact.next} 起的日志，而领导者的日志从 ${fact.first} 开始：更早的已在快照里。`,
        rule: RULE.compaction,
      };
    case 'behind':
      return {
        text: `领导者的日志到 ${fact.last}，它知道 ${fact.member} 的到 ${fact.match}：还有 ${fact.by} 个条目未确认。`,
      };
    case 'alive':
      return {
        text:
          fact.down.length === 0
            ? `全部 ${fact.of} 个投票成员都在运行，选举需要其中 ${fact.needed} 个。`
            : `${fact.faults ? chineseObstacles(fact.faults, false) : `${chineseList(fact.down)} 没有运行`}：${fact.of} 个投票成员剩下 ${fact.up.length} 个，选举需要 ${fact.needed} 个。`,
        rule: RULE.election,
      };
    case 'split':
      return {
        text: `网络被切断。在运行的投票成员分成 ${fact.sides.map((side) => (side.length === 0 ? '（无）' : chineseList(side))).join(' | ')}：没有一侧达到多数派所需的 ${fact.needed} 个。`,
        rule: RULE.election,
      };
    case 'minority-side':
      return {
        text: `网络被切断，${fact.member} 在少数派一侧：${fact.of} 个投票成员中${fact.side.length === 0 ? '没有一个在那里运行' : `只有 ${chineseList(fact.side)} 在那里运行`}，多数派至少 ${fact.needed} 个。`,
        rule: RULE.election,
      };
    case 'split-vote':
      return {
        text: `${chineseList(fact.candidates)} 在同一个任期 ${fact.term} 里拉票：选票可能分散，那就由下一次超时决定。`,
        rule: RULE.election,
      };
    case 'next-timeout':
      return {
        text: `下一个到期的选举计时器属于 ${fact.member}，还有 ${formatShortDuration(fact.micros)}。`,
        rule: RULE.election,
      };
    case 'blocked':
      return { text: `${route(fact)}的链路被切断。` };
    case 'link-setting':
      return { text: sentence(chineseFault({ ...fact, type: 'link-changed' }, '')) };
    case 'fault-forgotten':
      return { text: '这次修复消除了一个已不在记录历史中的故障。' };
    case 'by-chance':
      return { text: `从 ${fact.from} 到 ${fact.to} 的链路会随机丢失消息。` };
    case 'chosen-by-user':
      return {
        text: `你${fact.isIgnored ? `让 ${fact.member} 忽略` : `替 ${fact.member} 决定如何处理`}来自 ${fact.from} 的一条消息，没有交给 Raft 的规则来判断。`,
      };
    case 'dropped-by-user':
      return { text: '你丢弃了它。' };
    case 'inbox-full':
      return { text: `${fact.member} 没有读取消息，它的接收队列已满。` };
    case 'obstacle':
      return { text: chineseObstacleSentence(fact.obstacle, fact.hasEnded || isPast) };
    case 'committed-after-heal':
      return {
        text: `${fact.member} 曾与 ${fact.leader} 断开，网络恢复后 ${fact.leader} 才提交了这次写入。`,
      };
    case 'held-by-network':
      return {
        text: `${client(fact.client)}与 ${fact.member} 之间的链路被切断：发出的内容在那里等待。`,
      };
    case 'waits-for-leader':
      return {
        text: `${fact.member} 不知道领导者，无处转发这个请求，只能让它等待。`,
        rule: RULE.clients,
      };
    case 'not-serving': {
      const why =
        fact.waitsFor === 'leader'
          ? '它要先经日志公布自己的名字和地址，却还不知道可以交给哪个领导者'
          : '公布它名字和地址的条目还没有应用';
      const waiting = fact.held === 0 ? '' : `有 ${fact.held} 个请求在那里等待。`;
      return {
        text: `${fact.member} 已启动，但还不为客户端服务：${why}。${waiting}`,
        rule: RULE.publish,
      };
    }
    case 'forwarded-to':
      return {
        text: `${fact.member} 不是领导者，已转发给 ${fact.leader}${fact.arrived ? '' : '，但还没有到达'}。`,
        rule: RULE.clients,
      };
    case 'waits-for-read-index':
      return {
        text:
          fact.leader === undefined
            ? `线性一致读需要领导者给出索引，而 ${fact.member} 不知道领导者。`
            : `线性一致读要等 ${fact.leader} 从多数派确认自己仍是领导者。`,
        rule: RULE.readIndex,
      };
    case 'got-read-index':
      return {
        text: `领导者确认了读索引 ${fact.index}，因此 ${fact.member} 应用该条目后即可响应。`,
        rule: RULE.readIndex,
      };
    case 'waits-to-apply':
      return {
        text: `它需要 ${fact.member} 的存储里有条目 ${fact.index}，目前应用到 ${fact.applied}。`,
        rule: RULE.readIndex,
      };
    case 'answer-on-the-way':
      return { text: `${fact.member} 已响应，响应在去往${client(fact.client)}的途中。` };
    case 'local-read':
      return {
        text: '可串行化读直接返回该成员自己的副本，不会向领导者确认它是否最新。',
        rule: RULE.clients,
      };
    case 'no-timeout':
      return { text: '客户端没有为这个请求设置超时，所以它会一直等待，而不会失败。' };
    case 'streams':
      return { text: '这是一个流：在有人结束它之前一直打开。' };
    case 'error':
      return {
        text:
          fact.effect === 'unknown'
            ? `“${fact.text}”：是否生效不得而知，仍有可能完成。`
            : `etcd 返回了错误“${fact.text}”。`,
      };
    case 'deadline':
      return {
        text: `${chineseSentence(client(fact.client), '等待超时')}。${EFFECT[fact.effect]}`,
      };
    case 'not-connected':
      return { text: `${chineseSentence(client(fact.client), '无法连接到')} ${fact.endpoint}。` };
    case 'connection-broke':
      return { text: `请求还没有完成，连接就中断了。${EFFECT[fact.effect]}` };
    case 'stream-needs-leader':
      return { text: `${fact.member} 不知道谁是领导者，而这个流需要领导者才能获得最新数据。` };
    case 'watch-from':
      return {
        text:
          fact.revision > 0
            ? `它要从修订版本 ${fact.revision} 开始。`
            : `它从创建时起监听 ${code(fact.key)}。`,
      };
    case 'compacted':
      return {
        text: `${fact.member} 上修订版本 ${fact.revision} 以下的内容都已压缩：它要的变化已经没有了。`,
      };
    case 'closed-by-client':
      return { text: `${client(fact.client)}结束了它。` };
    case 'server-refused':
      return { text: `etcd 拒绝了请求：“${fact.text}”。` };
    case 'crash':
      return { text: `${fact.member} 停止，错误为“${fact.reason}”。` };
    case 'loading':
      return { text: `${fact.member} 仍在加载数据，尚未参与 Raft。` };
    case 'disk-unusable':
      return {
        text: `${fact.member} 的磁盘${(isPast ? ENDED_DISK_PROBLEMS : DISK_PROBLEMS)[fact.problem]}。`,
      };
    case 'slow-disk':
      return {
        text: `${fact.member} 的磁盘很慢，它为一次 fsync ${fact.isDone ? '' : '已经'}等待了 ${formatShortDuration(fact.micros)}。`,
        rule: RULE.persistence,
      };
    case 'removed':
      return { text: `${fact.member} 已从集群中移除，重启也无法让它回到集群。` };
    case 'restart-helps':
      return {
        text: `它的磁盘还在：再次启动后，${fact.member} 会读回内容并赶上。`,
        rule: RULE.persistence,
      };
    case 'key-state':
      return fact.value === undefined
        ? { text: `${fact.member} 现在没有键 ${code(fact.key)}。` }
        : {
            text: `在 ${fact.member} 上它是 ${code(fact.value || '""')}，写于修订版本 ${fact.revision}，版本 ${fact.version}。`,
          };
    case 'lease-state':
      return {
        text: `它的期限是 ${fact.ttlSeconds} s${fact.leftMicros === undefined ? '，只有领导者在倒计时' : `，还剩 ${formatShortDuration(fact.leftMicros)}`}。${fact.keys.length === 0 ? '没有键使用它。' : `结束时会删除 ${chineseList(fact.keys.map(code))}。`}`,
      };
    case 'lease-gone':
      return { text: `${fact.member} 现在没有这个租约：它已撤销、已到期，或尚未创建。` };
  }
}

function merged({ fact, members, candidates }: MergedFact, isPast = false): string {
  const text =
    fact.type === 'no-ballot' && members.length === 0
      ? `${chineseList(candidates)} 还在等待其他成员的响应：${NO_BALLOT[fact.reason]}。`
      : reason(withNames(fact, chineseList(members), chineseList(candidates)), unmarked, isPast)
          .text;
  // A crash quotes an error.
  if (fact.type === 'happened' && fact.item.fact.type === 'crashed') return text;
  const named = (names: readonly string[]): string =>
    members.length === 0 ? '那些成员' : ` ${chineseList(names)} `;
  // After a list of candidates, “它们” could mean either group.
  const voters = candidates.length > 1 ? named(members) : '它们';
  return (members.length === 1 ? text : text.replaceAll('它', voters))
    .replace('： ', '：')
    .replace('两者之间的链路', `通往${named(candidates)}的链路`)
    .replace('两者之间的一条消息', `与${named(candidates)}往来的消息`);
}

export const messages: ExplainMessages = {
  question,
  reason,
  merged,
  title: '为什么',
  chain: '来龙去脉',
  forgotten: '这件事早于目前保留的历史。在时间线上回到那一刻，即可重新查看。',
  noReasons: '已加载的历史中没有更多解释。',
  asOf: (instant) => `${instant} 时：`,
  goThere: (text) => `转到：${text}`,
  followed: '这个请求的完整过程',
};
