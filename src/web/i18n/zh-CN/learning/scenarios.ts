/** Chinese messages for the named scenarios. */

import type { englishScenarios } from '#web/i18n/en/learning/scenarios.ts';

export const chineseScenarios: typeof englishScenarios = {
  title: '场景',
  about: '每个场景分两步演示一个现象：先说看什么，再说它说明了什么。打开时正好在它发生之前。',
  open: '打开',
  copyLink: '复制链接',
  qr: '二维码',
  qrLabel: (name) => `“${name}”的链接二维码`,
  more: '场景：每个演示一个现象',
  of: {
    'leader-killed': {
      name: '领导者宕机',
      shows: '三个成员失去了领导者；另外两个中的一个等不及了，请求投票，成为下一任期的领导者。',
    },
    'decided-early': {
      name: '早已决定',
      shows:
        '旧领导者宕机前几秒，由谁接替就已定了。用不同的随机选择重放，时间线上方的曲线显示是在何时。',
    },
    'two-leaders': {
      name: '两个领导者',
      shows: '网络分成 2 | 3：旧领导者在少数派一侧继续自己的任期，多数派一侧选出了新领导者。',
    },
    'log-truncated': {
      name: '未提交的条目被覆盖',
      shows: '从未到达多数派的条目，在网络恢复后从日志中截去，由新领导者提交的内容取代。',
    },
    'snapshot-installed': {
      name: '快照',
      shows: '一个成员离开太久，它缺少的条目已被压缩：领导者改为发送快照。',
    },
    'quorum-lost': {
      name: '失去多数派',
      shows: '三个成员宕机两个：剩下的一个得不到选票，写入一直等到客户端放弃。',
    },
    'stale-read': {
      name: '读到旧值',
      shows: '在少数派一侧，用 --consistency=s 读到的是旧值；线性一致的读则得不到响应。',
    },
    'lease-survives': {
      name: '领导者宕机，租约还在',
      shows:
        '为租约倒计时的领导者宕机；下一个领导者重新开始倒计时，所以键只会保留得更久，不会更短。',
    },
    'watch-goes-on': {
      name: '监听继续',
      shows: '客户端通过跟随者监听；领导者宕机后，监听照样收到下一次修改，好像什么也没有发生。',
    },
    'rule-broken': {
      name: '规则被破坏',
      shows: '成员忘记自己投过票：同一任期出现两个领导者，检查器指出这一点。',
    },
    'two-candidates': {
      name: '这一票由你来投',
      shows: '两个成员都想当领导者，你是第三个。投一票，就有一个领导者；投两票，就有两个。',
    },
    'two-pasts': {
      name: '两份日志，两种经过',
      shows: '日志不一致，却没有任何错误。画出一个更离奇的状态，问它是否可能。',
    },
  },
};
