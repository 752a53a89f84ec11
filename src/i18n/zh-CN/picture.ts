/** Chinese messages for the cluster drawing of a guided lesson. */

import type { PictureMessages } from '#i18n/en/picture.ts';

export const messages: PictureMessages = {
  title: '图示',
  term: (term) => `任期 ${term}`,
  voters: (count) => `${count} 个投票成员`,
  absent: '无',
  empty: '（空）',
  noData: '无数据',
  timeLeft: (millis) => `还剩 ${millis} ms`,
  votedFor: (name) => `投给了 ${name}`,
  refused: (name) => `拒绝了 ${name}`,
  quorum: (running, voters, needed) => `运行中 ${running}/${voters}，至少需要 ${needed} 个`,
  splitQuorum: (running, voters, needed) =>
    `运行中 ${running}/${voters}，但每一侧都不足 ${needed} 个`,
  disputed: '各成员记录的投票成员数不一致',
  message: {
    commit: (index) => `提交到 ${index}`,
    last: (index, term) => `最后条目 ${index}（任期 ${term}）`,
    previous: (index, term) => `前一条 ${index}（任期 ${term}）`,
    stored: (index) => `已有条目 ${index}`,
    copy: '复制',
    update: '通知',
    rejected: '拒绝',
    response: '响应',
    voteRefused: '拒绝投票',
    heartbeat: '心跳',
    snapshot: '快照',
    forwarded: '转发',
  },
  client: {
    name: '客户端',
    serializable: (value) => `${value}（可串行化读）`,
    watching: '监听中…',
    running: '运行中…',
    stopped: '已停止',
    crashed: '已崩溃',
    holdsLock: '持有锁',
    notFound: '不存在',
    done: '已完成',
  },
  chosen: '你的答案',
  correct: '正确答案',
  actionsFor: (name) => `对 ${name} 的操作`,
  partition: (sides) => `网络分区：${sides.join(' | ')}`,
  cut: (from, to) => `从 ${from} 到 ${to} 的链路已断开。`,
};
