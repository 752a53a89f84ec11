/** Chinese hints. */

import { chineseList } from '#web/i18n/zh-CN/cluster/facts.ts';
import type { HintId, HintMessages } from '#web/i18n/hint-id.ts';

/** Text and button label for each hint. */
export const chineseHints: Readonly<Record<HintId, HintMessages>> = {
  'wait-election': {
    text: () => '每个成员等待领导者的时间是随机的。谁先等不及，谁就请求其他成员投票。',
    action: undefined,
  },
  put: {
    text: (who) =>
      `${who} 是领导者 leader。写入一个键，跟着它走：先到领导者，再到多数派，最后才返回“OK”。`,
    action: () => '写入一个键',
  },
  log: {
    text: () => '这次写入现在是每个成员日志中同一位置的一个条目。看一看吧。',
    action: () => '显示日志',
  },
  'kill-leader': {
    text: (who) => `如果领导者 ${who} 宕机了呢？已确认的内容一个都不能丢。`,
    action: (who) => `杀死 ${who}`,
  },
  restart: {
    text: (who) => `${who} 已停止。重新启动它：它读自己的磁盘，然后追上来。`,
    action: (who) => `重启 ${who}`,
  },
  crashed: { text: (who) => `${who} 自己停止了。报告在“成员”页。`, action: (who) => `查看 ${who}` },
  'no-quorum': {
    text: (who, others) =>
      `能互相通信的成员不足多数派（quorum），什么都无法提交。${others.length === 0 ? '' : '一起'}重启 ${chineseList([who, ...others])} 就能恢复多数派。`,
    action: (who) => `重启 ${who}`,
  },
  'quorum-gone': {
    text: () => '仅靠重启无法恢复多数派。请修复缺失的成员，或从快照恢复。',
    action: () => '打开终端',
  },
  thaw: {
    text: (who) => `${who} 被冻结。在别的成员看来它和宕机一样，它自己不知道时间在走。`,
    action: (who) => `解冻 ${who}`,
  },
  cut: { text: () => '把网络切成两半：只有拥有多数派的一侧能继续。', action: () => '切断网络' },
  'write-minority': {
    text: (who) => `向少数派一侧的 ${who} 写入一个键：请求一直挂起，最后超时。`,
    action: (who) => `向 ${who} 写入`,
  },
  heal: { text: () => '恢复网络，看各份日志 log 如何重新一致。', action: () => '恢复' },
  pause: { text: () => '太快了跟不上？按空格键让时间停下，停多久都行。', action: () => '暂停' },
  step: {
    text: () => '时间已停下。按 . 键前进一步，集群图上的句子会说明这一步做了什么。',
    action: () => '单步',
  },
  run: { text: () => '可以继续单步，也可以按空格键让时间继续走。', action: () => '运行' },
  terminal: {
    text: () => '这里的一切都可以写成命令：在终端输入 etcdctl 和 play 命令。',
    action: () => '打开终端',
  },
  free: { text: () => '基本的你都看过了。集群还会发生什么？一次看一件事：', action: () => '继续' },
};
