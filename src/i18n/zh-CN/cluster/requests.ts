/** Chinese sentences for the user's failed requests. */

import type {
  FailureKind,
  FailureReason,
  RequestFailureEvent,
  WriteFate,
} from '#protocol/request-failure.ts';
import type { FactSentence } from '#i18n/fact-sentence.ts';
import { CHINESE_RULE as RULE } from '#i18n/zh-CN/page/sentence.ts';

const ENDINGS: Readonly<Record<FailureKind, string>> = {
  'timed-out': '已超时',
  refused: '无法建立连接',
  disconnected: '连接已断开',
  rejected: '被拒绝',
  canceled: '被取消',
  stopped: '已停止',
};

const FATES: Readonly<Record<WriteFate, string>> = {
  committed: '最终还是提交了：它已复制到多数派',
  lost: '已丢失：新领导者的日志中没有它',
};

const CLIENT_SAW: Partial<Readonly<Record<FailureKind, string>>> = {
  'timed-out': '只知道请求超时',
  disconnected: '只知道连接断开',
};

function reasonText(reason: FailureReason): string {
  switch (reason.type) {
    case 'down':
      return `${reason.member} 没有运行`;
    case 'frozen':
      return `${reason.member} 被冻结`;
    case 'unreachable':
      return `你无法连接 ${reason.member}`;
    case 'no-quorum':
      return `${reason.member} 联系不上多数派`;
    case 'no-leader':
      return `${reason.member} 没有领导者`;
    case 'slow-disk':
      return `${reason.member} 还在等待磁盘`;
    case 'leader-unreachable':
      return `${reason.member} 联系不上它的领导者 ${reason.leader}`;
    case 'forward-lost':
      return `${reason.member} 转发了它，但 ${reason.leader} 没有收到`;
    case 'error':
      return reason.text;
  }
}

export function chineseRequestFailure(fact: RequestFailureEvent): FactSentence {
  const actor = fact.label === '' ? '你的请求' : `你的 ${fact.label}`;
  if (fact.type === 'write-settled') {
    const text = `${FATES[fact.fate]}。客户端${CLIENT_SAW[fact.kind] ?? '并不知道这个结果'}`;
    return { actor, text, rule: RULE.clients };
  }
  const reason = fact.reason === undefined ? '' : `：${reasonText(fact.reason)}`;
  return { actor, text: `${ENDINGS[fact.kind]}${reason}` };
}
