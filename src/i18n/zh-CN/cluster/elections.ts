/** Chinese sentences that explain an election. */

import { chineseList } from '#i18n/zh-CN/cluster/list.ts';
import { chineseObstacle, chineseObstacles } from '#i18n/zh-CN/cluster/requests.ts';
import { CHINESE_RULE as RULE } from '#i18n/zh-CN/page/sentence.ts';
import type { WhySentence } from '#i18n/fact-sentence.ts';
import { formatShortDuration } from '#i18n/measure.ts';
import { termRanges } from '#i18n/term-ranges.ts';
import type { ElectionFact, TimerStart } from '#protocol/explain/election-facts.ts';
import { isPlainStop } from '#protocol/request-record.ts';

type FactOf<T extends ElectionFact['type']> = Extract<ElectionFact, { readonly type: T }>;

function unheard({ leader, term, peers, faults = [] }: FactOf<'leader-lost'>, who: string): string {
  const [fault] = faults;
  const cause = chineseObstacles(faults, true);
  if (fault?.type === 'slow-disk' && fault.member === leader)
    return `${who} 的磁盘当时很慢，它在等待 fsync 期间没有发送心跳。`;
  if (fault?.type !== 'clock-rate')
    return `${cause}，所以 ${chineseList(peers)} 没有及时收到${who} 的心跳。`;
  return fault.member === leader
    ? `${cause}，所以它作为任期 ${term} 的领导者，发送心跳的间隔过长。`
    : `${cause}，所以还没等到${who} 的下一次心跳就超时了。`;
}

function leaderLost(fact: FactOf<'leader-lost'>): WhySentence {
  const { leader, term, how, peers, faults = [] } = fact;
  const [fault] = faults;
  const who = `任期 ${term} 的领导者 ${leader}`;
  const others = chineseList(peers);
  switch (how) {
    case 'killed':
      return { text: `${who} 被杀死，心跳随之中断。` };
    case 'frozen':
      return { text: `${who} 被冻结，心跳随之中断。` };
    case 'crashed':
    case 'stopped':
      return fault?.type === 'down'
        ? { text: `${chineseObstacle({ ...fault, member: who }, true)}，心跳随之中断。` }
        : { text: `${who} ${how === 'crashed' ? '崩溃了' : '停止了运行'}。` };
    case 'restarted':
      return { text: `${who} 被重启，心跳随之中断。` };
    case 'forced':
      return { text: `你强制${who} 退位。` };
    case 'unheard':
      return { text: unheard(fact, who) };
    case 'removed':
      return { text: `${who} 被移出了集群。` };
    case 'cut':
      return { text: `${who} 当时与 ${others} 之间的网络被切断。` };
    case 'quorum-lost':
      return {
        text:
          fault !== undefined
            ? `${who} 因没有及时收到多数派的消息而退位：${chineseObstacles(faults, true)}。`
            : `${who} 因联系不上多数派而退位${peers.length === 0 ? '' : `：当时 ${others} 没有运行`}。`,
        rule: RULE.checkQuorum,
      };
    case 'transferred':
    case 'shut-down':
      return {
        text: `${who} ${how === 'shut-down' ? '在正常关闭前' : ''}把领导权交给 ${others}，后者不等计时器到期就发起了选举。`,
        rule: RULE.transfer,
      };
    case 'deposed':
      return { text: `${who} 从 ${others} 得知更高的任期，随即退位。`, rule: RULE.terms };
    case 'returning-member':
      return {
        text: `${others} 在网络断开期间提高了任期。重新连上后，更高的任期迫使${who} 退位。`,
        rule: RULE.terms,
      };
  }
}

function campaignsFailed({
  reason,
  terms,
  candidates,
  peers,
  wasCut,
  isSample,
  faults = [],
}: FactOf<'campaigns-failed'>): WhySentence {
  const [who, others] = [chineseList(candidates), chineseList(peers)];
  const when = `任期 ${chineseList(termRanges(terms))}`;
  const failed = (why: string, rule: string): WhySentence =>
    terms.length === 0
      ? { text: `预投票未通过，任期没有因此增加：${why}。`, rule: RULE.preVote }
      : { text: `${isSample ? '最近的选举' : `${when} `}没有选出领导者：${why}。`, rule };
  switch (reason) {
    case 'split-vote':
      return {
        text: `${when} 出现选票瓜分：${who} 把票投给了自己，没有候选者得到多数派的选票。`,
        rule: RULE.election,
      };
    case 'log-behind':
      return failed(`${who} 的日志落后，被 ${others} 拒绝`, RULE.upToDate);
    case 'chosen':
      return { text: failed(`你替 ${others} 做的决定使 ${who} 未能当选`, RULE.election).text };
    case 'lease':
      return failed(`${others} 当时仍认为领导者还在运行，没有支持 ${who}`, RULE.checkQuorum);
    case 'unreachable':
      return failed(
        `当时 ${peers.length === 0 ? '' : `${others} 没有运行，`}${who} ${wasCut ? '的网络被切断，' : ''}联系不上多数派`,
        RULE.election,
      );
    case 'interrupted':
      return failed(
        `竞选期间，${faults.every(isPlainStop) ? `${who} 被杀死` : chineseObstacles(faults, false)}`,
        RULE.election,
      );
    case 'obstructed':
      return failed(`${chineseObstacles(faults, true)}，及时到达的选票不够`, RULE.election);
    case 'overtaken':
      return failed(`${who} 还没收到足够的选票，就得知了更高的任期`, RULE.terms);
    case 'unfinished':
      return failed(`${who} 没有及时收到足够的选票`, RULE.election);
  }
}

function timerStart(start: TimerStart): string {
  switch (start.by) {
    case 'leader':
      return `它最后一次接受领导者 ${start.peer} 的消息`;
    case 'vote':
      return `它给 ${start.peer} 投票`;
    case 'higher-term':
      return `它从 ${start.peer} 得知更高的任期`;
    case 'startup':
      return '它启动';
    case 'campaign':
      return '它上一次竞选';
    case 'follower':
      return '它成为跟随者';
    case 'user':
      return '你设置计时器';
  }
}

function timedOut({
  member,
  ticks,
  micros,
  elapsed,
  skipped,
  start,
  isFirst,
}: FactOf<'timed-out'>): string {
  const since = start === undefined ? '按它自己的时钟历时' : `距${timerStart(start)}`;
  const own = elapsed === undefined ? '' : `，按它自己的时钟是 ${formatShortDuration(micros)}`;
  const length = skipped
    ? '启动后的第一次等待会缩短'
    : `${start?.by === 'user' ? '' : '随机抽到的超时为 '}${ticks} 个 tick${own}`;
  return `${member} 的选举计时器${isFirst === true ? '最先' : ''}到期，${since}约 ${formatShortDuration(elapsed ?? micros)}（${length}）。`;
}

function majority({ member, voters, behind, needed, of }: FactOf<'majority'>): string {
  const logs = behind.length === 0 ? '' : `当时它的日志比 ${chineseList(behind)} 的新。`;
  return `${member} 得到 ${of} 票中的 ${voters.length} 票，来自 ${chineseList(voters)}；多数派至少 ${needed} 个。${logs}`;
}

export function chineseElection(fact: ElectionFact): WhySentence {
  switch (fact.type) {
    case 'first-election':
      return {
        text: fact.isAfterWipe
          ? '所有成员的数据都被清空，集群重新开始，当时还没有领导者。'
          : '集群是新建的，当时还没有领导者。',
      };
    case 'leader-lost':
      return leaderLost(fact);
    case 'campaigns-failed':
      return campaignsFailed(fact);
    case 'voter-restarted':
      return { text: `${chineseList(fact.members)} 重启后又可以投票了。` };
    case 'timers-aligned':
      return { text: `你对齐了 ${chineseList(fact.members)} 的选举计时器。` };
    case 'timed-out':
      return { text: timedOut(fact), rule: RULE.election };
    case 'majority':
      return { text: majority(fact), rule: RULE.election };
    case 'leader-kept':
      return { text: `没有成员的任期更高，${fact.leader} 仍是任期 ${fact.term} 的领导者。` };
  }
}
