/** 页面上的“这是何时决定的？”。 */

import type { englishDecisionPoint } from '#web/i18n/en/learning/decision-point.ts';
import { formatTime, formatPercent } from '#web/i18n/measure.ts';

export const chineseDecisionPoint: typeof englishDecisionPoint = {
  ask: '这是何时决定的？',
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
  working: '正在用不同的随机选择重放这次运行…',
  cancel: '取消',
  close: '关闭结果',
  byCommand: (at) => `在 ${formatTime(at)} s，由这条命令决定：`,
  byChance: (at) => `在 ${formatTime(at)} s，由偶然决定：`,
  drawn: '由偶然决定的是延迟、丢包，以及成员成为跟随者时抽到的选举超时。',
  likely: (from, to) =>
    `在此之前，${formatPercent(from)} 的重放得到这个结局；在此之后是 ${formatPercent(to)}。`,
  before: '转到前一刻',
  beginning: (at) => `早在 ${formatTime(at)} s，几乎每次重放就都是这个结局。`,
  gradually: '不是在某一刻：它是逐渐变得可能的。',
  absent: '无法查明：那一段运行已不在内存中。',
  failed: (detail) => `无法重放这次运行：${detail}`,
  lines: { recorded: '之后所做的一切照旧', untouched: '去掉之后的故障和维护操作' },
  replays: (count) => `重放 ${count} 次。时间线上方的曲线：从每个时刻开始，有多少次得到这个结局`,
  columns: { at: '时刻', share: '得到这个结局的重放' },
};
