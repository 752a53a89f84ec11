/** Chinese messages for the cluster drawing of a guided lesson. */

import type { PictureMessages } from '#web/i18n/en/learning/picture.ts';

export const chinesePicture: PictureMessages = {
  title: '图示',
  term: (term) => `任期 ${term}`,
  removed: '已移除',
  empty: '空',
  noData: '无数据',
  timeLeft: (millis) => `还剩 ${millis} ms`,
  tally: (votes, voters) => `得票 ${votes}/${voters}`,
  preTally: (votes, voters) => `预投票 ${votes}/${voters}`,
  refusals: (count) => `${count} 票拒绝`,
  votedFor: (name) => `投给了 ${name}`,
  refused: (name) => `拒绝了 ${name}`,
  quorum: (running, voters, needed) => `${voters} 个中有 ${running} 个在运行，需要 ${needed} 个`,
  side: (size, voters) => `${voters} 个中的 ${size} 个`,
  message: {
    commit: (index) => `提交到 ${index}`,
    last: (index, term) => `最后条目 ${index}（任期 ${term}）`,
    previous: (index, term) => `前一条 ${index}（任期 ${term}）`,
    stored: (index) => `已有条目 ${index}`,
    rejected: '拒绝',
    voteRefused: '拒绝投票',
    heartbeat: '心跳',
    snapshot: '快照',
    forwarded: '转发',
    lost: '已丢失',
  },
  client: {
    name: '客户端',
    waiting: '等待中…',
    watching: '监听中…',
    running: '运行中…',
    notFound: '不存在',
    done: '已完成',
  },
  chosen: '你的答案',
  correct: '正确答案',
  actionsFor: (name) => `对 ${name} 的操作`,
  partition: (sides) => `网络分区：${sides.join(' | ')}`,
  cut: (from, to) => `从 ${from} 到 ${to} 的链路已断开。`,
};
