/** 页面上的“找出结局已定的时刻”。 */

import type { englishDecisionPoint } from '#i18n/en/decision-point.ts';
import { formatTime, formatPercent } from '#i18n/measure.ts';

const LINES = { recorded: '如果之后的命令照旧', untouched: '如果之后不再有故障' };

export const messages: typeof englishDecisionPoint = {
  ask: '找出结局已定的时刻',
  about: '从越来越早的时刻、用不同的随机时序重放这次运行，找出这个结局从何时起不再取决于运气。',
  outcome: (asked, nameOf) => {
    switch (asked.type) {
      case 'guarantee':
        return `被破坏：${nameOf(asked.property)}`;
      case 'leader':
        return `${asked.member} 在任期 ${asked.term} 的选举中获胜`;
      case 'entry':
        return `任期 ${asked.term} 的条目 ${asked.index} ${asked.fate === 'kept' ? '已提交' : '被替换'}`;
      case 'request':
        return `“${asked.label}”失败`;
    }
  },
  working: '正在从越来越早的时刻重放这次运行…',
  cancel: '取消',
  close: '关闭结果',
  verdict: (steps) =>
    `这个结局由 ${steps
      .map(
        ({ at, commands }) =>
          `${formatTime(at)} s 时的${commands.length > 0 ? `命令“${commands.join('; ')}”` : '随机时序'}`,
      )
      .join('和 ')}${steps.length > 1 ? '共同' : ''}决定。`,
  byCommand: (at) => `${formatTime(at)} s 时的命令：`,
  byChance: (at) => `${formatTime(at)} s 时的随机时序。`,
  randomTiming: '消息延迟、丢包和选举超时都是随机的。',
  randomTimeouts: '成员在每个任期随机抽取选举超时，最短的那个通常赢得下一次选举。',
  events: '这一刻的事件',
  likely: ({ line, from, to, commands }) =>
    line === 'untouched' && commands.length > 0
      ? `没有这条命令和之后的故障，这个结局的概率是 ${formatPercent(from)}；有了这条命令则是 ${formatPercent(to)}。`
      : `${LINES[line]}，这个结局的概率在此从 ${formatPercent(from)} 跃升到 ${formatPercent(to)}。`,
  before: '转到前一刻',
  beginning: (at) => `早在 ${formatTime(at)} s，几乎每次重放就都是这个结局。`,
  gradually: '没有哪一刻决定了结局：它的可能性是逐渐增大的。',
  absent: '无法查明：那一段运行已不在内存中。',
  failed: (detail) => `无法重放这次运行：${detail}`,
  lines: LINES,
  chart: '这个结局的概率随时间的变化',
  method: '如何测得',
  replays: (count) =>
    `这次运行从不同的时刻、用不同的随机时序重放了 ${count} 次。概率是得到这个结局的重放所占的比例。压缩等维护命令也算作故障。时间线上画的是同样的曲线。`,
  columns: { at: '重放起点', share: '得到这个结局的重放' },
};
