/** Chinese messages for the panels and the command transcript of guided lessons. */

import type { englishLessonPanels } from '#web/i18n/en/learning/lesson-panels.ts';

export const chineseLessonPanels: typeof englishLessonPanels = {
  member: '成员',
  down: '已停止',
  log: {
    title: 'Raft 日志',
    index: '索引',
    uncommitted: '未提交',
    committed: '已提交',
    applied: '已应用',
    noOp: '空条目',
    startup: '启动',
    snapshot: '快照',
    upTo: (index) => `到 ${index}`,
    commit: '提交索引',
    last: '最后条目',
    lastEntry: (term, index) => `任期 ${term}，索引 ${index}`,
    copies: (index, copies, members) =>
      copies === 0
        ? `没有成员拥有条目 ${index}`
        : `${members} 个成员中有 ${copies} 个拥有条目 ${index}`,
    conflict: (index) => `各日志在索引 ${index} 处的条目不同`,
    choose: (index) => `选择条目 ${index}`,
    chooseHint: '请选择一列作答',
    chosen: '你的答案',
    correct: '正确',
  },
  transcript: {
    title: '命令和输出',
    waiting: '等待响应…',
    error: '错误：',
    showEarlier: (count) => `显示之前的 ${count} 条命令`,
    hideEarlier: '隐藏之前的命令',
    txn: { compares: '如果', success: '那么', failure: '否则' },
  },
};
