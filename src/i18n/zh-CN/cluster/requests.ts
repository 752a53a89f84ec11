/** Chinese sentences for the records of the user's requests. */

import type {
  DownCause,
  FailureKind,
  Obstacle,
  RequestRecord,
  WriteResult,
} from '#protocol/request-record.ts';
import type { FactSentence } from '#i18n/fact-sentence.ts';
import { CHINESE_RULE as RULE } from '#i18n/zh-CN/page/sentence.ts';
import { groupObstacles, type ObstacleGroup } from '#i18n/obstacle-groups.ts';
import { chineseList } from '#i18n/zh-CN/cluster/list.ts';
import type { MarkCode } from '#i18n/sentence-code.ts';
import { briefLabel } from '#protocol/brief-label.ts';

const ENDINGS: Readonly<Record<FailureKind, string>> = {
  'timed-out': '已超时',
  refused: '无法建立连接',
  disconnected: '连接已断开',
  rejected: '被拒绝',
  canceled: '被取消',
  stopped: '已停止',
};

const CLIENT_SAW: Partial<Readonly<Record<FailureKind, string>>> = {
  'timed-out': '只知道请求超时',
  disconnected: '只知道连接断开',
};

const DOWN: Readonly<Record<Exclude<DownCause, 'stopped'>, string>> = {
  crashed: '已崩溃',
  removed: '已被移出集群',
  wiped: '的数据已被清空',
  corrupt: '因磁盘损坏而退出',
  full: '因磁盘已满而退出',
  fsync: '因 fsync 失败而退出',
};

/** Returns a clause without final punctuation. */
export const chineseObstacles = (obstacles: readonly Obstacle[], hasEnded: boolean): string =>
  groupObstacles(obstacles)
    .map((group) => clause(group, hasEnded))
    .join('，');

export const chineseObstacle = (obstacle: Obstacle, hasEnded: boolean): string =>
  chineseObstacles([obstacle], hasEnded);

function clause({ obstacle, members, ends }: ObstacleGroup, hasEnded: boolean): string {
  if (obstacle.type === 'error') return obstacle.text;
  const then = hasEnded ? '当时' : '';
  const names = chineseList(members);
  if ('from' in obstacle) {
    const states = { 'cut-link': '被切断', 'lossy-link': '在丢失消息', 'slow-link': '很慢' };
    if (ends === undefined) return `${names} 之间${then}有多条链路${states[obstacle.type]}`;
    const from = obstacle.from === 'you' ? '你' : ` ${chineseList(ends[0])} `;
    const to = obstacle.to === 'you' ? '你' : ` ${chineseList(ends[1])} `;
    return `从${from}到${to}的链路${then}${states[obstacle.type]}`;
  }
  const member = 'isLeader' in obstacle ? `领导者 ${names}` : names;
  switch (obstacle.type) {
    case 'down':
      return `${member} ${obstacle.cause === 'stopped' ? `${then}没有运行` : DOWN[obstacle.cause]}`;
    case 'frozen':
      return `${member} ${then}被冻结`;
    case 'unreachable':
      return `与 ${member} 的连接${then}被切断`;
    case 'not-serving':
      return `${member} ${then}还没有重新加入集群`;
    case 'majority-down':
      return `${then}停止的成员太多，凑不齐多数派`;
    case 'cut-off':
      return `${member} ${then}与多数派断开`;
    case 'no-quorum':
      return `${member} ${then}联系不上多数派`;
    case 'no-leader':
      return `${member} ${then}没有领导者`;
    case 'leader-changed':
      return '它被一次选举打断';
    case 'slow-disk':
      return `${member} 的磁盘${then}很慢`;
    case 'clock-rate':
      return `${member} 的时钟速率${then}${obstacle.rate === undefined ? '不正常' : `是正常的 ${obstacle.rate} 倍`}`;
    case 'over-quota':
      return `数据库${then}已超出配额`;
    case 'leader-unreachable':
      return `${member} ${then}联系不上领导者 ${obstacle.leader}`;
    case 'forward-lost':
      return `${member} 转发了它，但 ${obstacle.leader} ${then}还没有收到`;
  }
}

export const chineseObstacleSentence = (obstacle: Obstacle, hasEnded: boolean): string =>
  `${chineseObstacle(obstacle, hasEnded)}。`;

const because = (reason: Obstacle | undefined, hasEnded = true): string =>
  reason === undefined ? '' : `：${chineseObstacle(reason, hasEnded)}`;

function resultText({ type, problem }: WriteResult, reason: Obstacle | undefined): string {
  if (type === 'unlogged') return `从未写入日志${because(reason)}`;
  if (type === 'lost') return '已丢失：新领导者的日志中没有它';
  if (problem === undefined) return '最终还是提交了：它已复制到多数派';
  return problem.type === 'error'
    ? `已提交，但没有生效：${problem.text.replace('etcdserver: ', '')}`
    : '已提交，但比较条件不成立';
}

export function chineseRequestRecord(fact: RequestRecord, code: MarkCode): FactSentence {
  const actor = fact.label === '' ? '你的请求' : `你的 ${code(briefLabel(fact.label))}`;
  switch (fact.type) {
    case 'request-waiting':
      return { actor, text: `正在等待${because(fact.reason, false)}` };
    case 'request-resumed':
      return { actor, text: `现已连接。此前一直在等待${because(fact.reason)}` };
    case 'request-failed':
      return { actor, text: `${ENDINGS[fact.kind]}${because(fact.reason)}` };
    case 'write-settled': {
      const saw = CLIENT_SAW[fact.kind] ?? '并不知道这个结果';
      const text = `${resultText(fact.result, fact.reason)}。客户端${saw}`;
      return { actor, text, rule: RULE.clients };
    }
    case 'read-stale': {
      const returned = fact.isCertain ? '返回了' : '可能返回了';
      return { actor, text: `${returned}过时的数据：${fact.member} 当时还没有应用最新的写入` };
    }
  }
}
