/** The common terms in Chinese. */

import type { englishGlossary } from '#i18n/en/page/glossary.ts';

export const chineseGlossary: typeof englishGlossary = {
  leader: {
    name: '领导者',
    means: '决定所有写入次序的那一个成员，其他成员复制它的日志。',
    aliases: [],
    common: true,
  },
  term: {
    name: '任期',
    means: '每次选举都会增大的编号：它说明哪个领导者最新，一个任期最多只有一个领导者。',
    common: true,
  },
  candidate: {
    name: '候选者',
    means: '已发起选举、正在请求投票的成员。',
    common: true,
  },
  'pre-candidate': {
    name: '预候选者',
    means: '先通过预投票（PreVote）询问能否当选的成员，以免打扰其他成员仍能联系上的领导者。',
    common: ['预候选者', '预投票', 'PreVote'],
  },
  quorum: {
    name: '多数派',
    means:
      '超过半数的投票成员，例如 3 个中的 2 个。选举和提交都需要多数派，而任何两个多数派都有共同的成员。',
    aliases: ['法定人数'],
    common: true,
  },
  log: {
    name: '日志',
    means: '按次序排列的所有修改；每个成员的磁盘上都有一份，其中每个修改是一个条目。',
    aliases: ['Raft 日志'],
    common: true,
  },
  committed: {
    name: '已提交',
    means:
      '条目已成定局，永远不会被覆盖。多数派保存了领导者本任期的条目后，它和之前的所有条目都被提交。',
    aliases: ['提交'],
    common: true,
  },
  applied: {
    name: '已应用',
    means: '成员已执行这个已提交的条目：它用来响应的数据中已有这个修改。',
    aliases: ['应用'],
    common: ['已应用', '应用'],
  },
  heartbeat: {
    name: '心跳',
    means: '领导者定期发出的消息。跟随者在选举超时之前没有收到，就会发起选举。',
    common: true,
  },
  match: {
    name: 'match (●)',
    means: '领导者已知该成员与自己一致的最高日志索引。',
    common: ['● match'],
  },
  next: {
    name: 'next (▸)',
    means: '领导者接下来要发给该成员的条目。',
    common: ['▸ next'],
  },
  bootstrap: {
    name: '启动条目',
    means: '每份日志最前面的条目：记录新集群有哪些成员。',
    common: true,
  },
  publish: {
    name: 'publish',
    means: '成员启动后写入的条目：告诉所有成员它的名称，以及客户端怎样连接它。',
    common: true,
  },
  empty: {
    name: '空条目',
    means: '新领导者最先追加的、不含数据的条目。它提交时，之前的条目也随之提交。',
    aliases: ['空操作条目', 'no-op 条目', 'no-op'],
    common: ['no-op'],
  },
  snapshot: {
    name: '快照',
    means: '键值存储的完整副本，记录了应用到某个日志索引时的全部数据。它涵盖的条目可以丢弃。',
    common: true,
  },
  revision: {
    name: '修订版本',
    means: '整个集群共用的计数器，数据每修改一次就增大。较早的修订版本在被压缩之前都可以读取。',
    common: true,
  },
  lease: {
    name: '租约',
    means: '键的生存时间（TTL）。没有按时续约，租约就会过期，绑定的键随之删除。',
    aliases: ['etcd 租约'],
    common: true,
  },
  watch: {
    name: '监听',
    means: '一直保持的请求：键的每次修改都按次序通知客户端。',
    aliases: ['监听者'],
    common: true,
  },
};
