/** Chinese messages for the briefs of Build Raft. */

import type { StepMessages } from '#i18n/en/build-raft-steps.ts';
import { chineseBriefs } from '#i18n/zh-CN/build-raft/briefs.ts';
import { FINAL_HINTS } from '#i18n/zh-CN/build-raft/final-hints.ts';

export const messages: StepMessages = {
  briefs: chineseBriefs,
  finalHints: FINAL_HINTS,
  figures: {
    compacted:
      's1 的快照覆盖到索引 5，所以它的 `log[1]` 是条目 6。s2 需要条目 3，但 s1 已经没有了。',
    installed: 's1 发送 InstallSnapshot。s2 恢复快照后，AppendEntries 就能从条目 6 继续。',
    conflicting:
      '条目上的数字是任期。s2 拒绝索引 8 时返回 `conflictIndex: 6`，拒绝索引 5 时返回 `conflictIndex: 3`。索引 2 一致，只试了三次，而不是七次。',
    unsaved: '条目 3 还只在内存中，s2 就确认了它，于是 s1 将它提交。',
    lost: 's2 崩溃，丢失了这个已提交的条目。现在 s2 和 s3 可以选出一个没有它的领导者。',
  },
  tryDisk: '想自己编写保存状态的代码？试试手动落盘',
  requiredStubs: '从这里开始：需要添加或修改的函数',
  model: {
    title: '你的代码如何运行',
    items: [
      '每个成员都运行你的这份文件。**测试框架**（也就是我们的模拟器）每次调用一个处理函数：`onStart`、`onTimer` 或 `onMessage`。处理函数从不等待，消息的响应会在之后的某次调用中到达。',
      '`state.persistent` 包含 `currentTerm`、`votedFor` 和 `log`。`state.volatile` 包含 `role`、`leaderId` 以及图 2 中的其他字段。',
      '所有数据都放在 `state` 中，不要使用顶层变量。你自己的字段放在 `state.volatile.extra` 或 `state.persistent.extra` 中。请使用数组和普通对象，不要用 Set 或 Map。',
      '通过 `ctx` 执行操作：`ctx.send(to, message)` 发送消息，`ctx.setTimer(name, ms)` 设置或替换一个只触发一次的计时器，`ctx.cancelTimer(name)` 则取消它。你自己的 ID 是 `ctx.id`。请用 `ctx.random()` 代替 `Math.random()`。',
      '`ctx.debug(text)` 输出一行文字。重放失败的运行并选中对应的事件，就能看到它。',
    ],
  },
  tasks: '你的任务',
  tests: '测试内容',
  reading: '背景知识',
  paper: (sections) => `Raft 论文 ${sections}`,
  openPaper: '阅读 Raft 论文（英文 PDF）',
  lesson: (title) => `课程：${title}`,
  skeleton: '如需本步骤的代码框架，请选择“文件 → 使用之前步骤的参考实现”。',
  stubs: '想沿用自己的代码？查看需要添加或修改的函数',
  aboutStubs: '新增的函数可以直接复制。在其余函数中，`// …` 代表你已有的代码。',
  hints: '提示',
  showHint: (number, count) => `显示第 ${number} 条提示（共 ${count} 条）`,
  hideHints: '收起提示',
};
