import type { englishScoreboard } from '#i18n/en/scoreboard.ts';

export const messages: typeof englishScoreboard = {
  title: '记分板',
  heading: '指标（越低越好）',
  yours: '你的结果',
  budget: '预算',
  reference: '参考实现',
  over: '超出预算',
  unmeasured: '无结果',
  notMeasured: (test) => `测试“${test}”无法完成测量。`,
  notMeasuredReason:
    '检查器无法用你的代码构造出这项测试所需的场景。这并不表示代码有错，但这项测试不算通过。如果这是课程作业，请让老师复核。',
  measures: {
    idleMessages: '空闲集群（消息数）',
    writeMs: '单次写入（毫秒）',
    writeBytes: '连续写入（字节）',
    burstBytes: '并发写入（字节）',
    repairMessages: '日志修复（消息数）',
    failoverMs: '领导者崩溃（毫秒）',
    starvation: '过时的候选者（毫秒）',
  },
};
