/** 页面上的“找出结局已定的时刻”。 */

import type { englishDecisionPoint } from '#web/i18n/en/learning/decision-point.ts';
import { formatTime, formatPercent } from '#web/i18n/measure.ts';

export const chineseDecisionPoint: typeof englishDecisionPoint = {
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
    `这个结局${steps
      .map(
        ({ at, commands }) =>
          `在 ${formatTime(at)} s 由${commands.length > 0 ? '命令' : '偶然'}决定`,
      )
      .join('，')}。`,
  byCommand: (at) => `在 ${formatTime(at)} s，由这条命令决定：`,
  byChance: (at) => `在 ${formatTime(at)} s，由偶然决定：`,
  drawn: '由偶然决定的是延迟、丢包，以及成员成为跟随者时抽到的选举超时。',
  likely: (from, to) =>
    `在此之前，${formatPercent(from)} 的重放得到这个结局；在此之后是 ${formatPercent(to)}。`,
  before: '转到前一刻',
  beginning: (at) => `早在 ${formatTime(at)} s，几乎每次重放就都是这个结局。`,
  gradually: '没有哪一刻决定了结局：它的可能性是逐渐增大的。',
  absent: '无法查明：那一段运行已不在内存中。',
  failed: (detail) => `无法重放这次运行：${detail}`,
  lines: { recorded: '之后所做的一切照旧', untouched: '去掉之后的故障和维护操作' },
  replays: (count) =>
    `时间线上的曲线汇总了 ${count} 次重放。横轴是重放的起始时刻，纵轴是得到这个结局的比例，底部为 0%，顶部为 100%。`,
  columns: { at: '重放起点', share: '得到这个结局的重放' },
};
