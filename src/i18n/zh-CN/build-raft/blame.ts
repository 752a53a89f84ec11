import type { blame as english } from '#i18n/en/build-raft/blame.ts';

export const blame: typeof english = {
  notes: {
    set: ({ member, subject, value }) =>
      `${member} 在这里把 ${subject} 设为 ${value ?? 'undefined'}。`,
    stored: ({ member, subject }) => `${member} 在这里写入了条目 ${subject}。`,
    removed: ({ member, subject }) => `${member} 在这里删除了条目 ${subject}。`,
    skipped: ({ member, subject }) =>
      `${member} 在这里没有${subject.startsWith('ctx.') ? '调用' : '修改'} ${subject}。`,
    sent: ({ member, subject }) => `${member} 在这里发出了 ${subject}。`,
    called: ({ member, subject }) => `${member} 在这里调用了 ${subject}。`,
    invalid: ({ member }) => `${member} 的状态在这里变得不合法。`,
    threw: ({ member }) => `${member} 的处理函数在这里出错。`,
  },
  at: (line, note) => `第 ${line} 行：${note}`,
  alsoCheck: (note, lines) => `${note}请同时检查第 ${lines.join('、')} 行。`,
  dependsOn: '这一步取决于：',
  lines: (from, to) => (from === to ? `第 ${from} 行` : `第 ${from}–${to} 行`),
  caution: '请先检查标出的代码。原因也可能是漏了某项检查，或者之前的某个值、某个辅助函数有误。',
  stack: '调用栈：',
  frame: (name, line) => `${name || '匿名函数'}，第 ${line} 行`,
};
