/** Advice for slow disks, pauses and clock drift. */

import type { AreaText } from '#analysis/findings/advice.ts';

const LOST_AT = '它在 {lostAt} 卸任领导者。';

const EPISODES = '这些警告先后出现在 {episodes} 个不同的时段。';

const CLOCK_EFFECT = 'Raft 不依赖时钟同步，但证书校验、JWT 过期判断和日志时间戳都依赖它。';

const CLOCK_DOUBT =
  '探测的响应变慢也会触发同样的警告。真正的时钟偏差每 30 秒记录一次，且数值基本不变，' +
  '再提供几分钟的日志即可确定。';

export const performance: AreaText<'performance'> = {
  'disk-slow-wal': {
    title: [
      '{member} 的磁盘太慢，导致集群重新选举了 {losses} 次。',
      '{member} 的磁盘太慢。',
      '磁盘太慢，导致集群重新选举了 {losses} 次。',
      '磁盘太慢，无法满足 etcd 的要求。',
    ],
    what: [
      '写入 WAL 有 {count} 次耗时超过一秒。',
      '最长的一次耗时 {worst}，而 etcd 需要在 10 ms 左右完成。',
      '该成员担任领导者期间，心跳最多延迟了 {late}。',
      LOST_AT,
      EPISODES,
    ],
  },
  'disk-slow-blocked': {
    title: ['{member} 上的 etcd 因等待磁盘而卡住。', 'etcd 因等待磁盘而卡住。'],
    what: ['内核报告 etcd 被阻塞超过 {worst}。', '这通常说明磁盘或网络存储卷失去了响应。'],
  },
  'disk-slow-heartbeats': {
    title: [
      '{member} 未能按时发送心跳，很可能是因为磁盘太慢。',
      '领导者未能按时发送心跳，很可能是因为磁盘太慢。',
    ],
    what: [
      '它的心跳延迟了 {count} 次，最多延迟 {worst}。',
      '领导者在等待 WAL 写入时无法发送心跳。',
      LOST_AT,
      EPISODES,
    ],
    doubt:
      'CPU 不足也会造成同样的现象，而 etcd 只记录超过一秒的慢写入。' +
      '提供该成员的 `/metrics` 输出即可确定。',
  },
  'member-stalled-leader': {
    title: [
      '{member} 停顿了 {worst}，导致集群重新选举了 {losses} 次。',
      '{member} 停顿了 {worst}。',
      '领导者停顿了 {worst}。',
      '领导者发生了停顿。',
    ],
    what: [
      '它直到 {resumedAt} 才再次输出日志，随后发出的心跳延迟了 {worst}。',
      '只要心跳延迟，etcd 就会提示磁盘慢，但日志表明是整个进程停顿了。',
      '内核报告这台机器停顿了 {machinePause}。',
      LOST_AT,
    ],
    doubt:
      '从输入中看不出心跳延迟之前日志是否中断。提供此前一分钟的日志即可确定：' +
      '如果其中有 `slow fdatasync`，原因就是磁盘。',
  },
  'member-stalled-machine': {
    title: ['{member} 所在的机器停顿了 {worst}。', '机器停顿了 {worst}。', '机器发生了停顿。'],
    what: [
      '内核报告有 CPU 在这段时间内没有任何进展。',
      '在虚拟机上，这通常说明宿主机暂停了它，或宿主机过载。',
    ],
  },
  'member-stalled-replaced': {
    title: [
      '{member} 发生停顿，集群在此期间另选了领导者。',
      '领导者发生停顿，集群在此期间另选了领导者。',
    ],
    what: [
      '它直到 {resumedAt} 才再次输出日志，此时距其他成员与它失去联系已有 {worst}。',
      '如果只是网络中断，领导者会因失去多数派而主动卸任。',
    ],
    doubt:
      '这个判断比较了不同机器的时间戳，前提是它们的时钟一致。' +
      '提供当时的内核或虚拟化平台日志即可确定。',
  },
  'member-stalled-follower': {
    title: ['{member} 很可能停顿了数秒。', '有成员很可能停顿了数秒。'],
    what: [
      '它直到 {resumedAt} 才再次输出日志。',
      '它与多个成员的连接在同一时刻超时，随后立即重连成功。',
      '如果只是网络中断，投票成员在此期间应当会发起选举。',
    ],
    doubt:
      '如果选举超时较长，短暂的网络中断也会有类似的表现。提供当时的内核或虚拟化平台日志即可确定。',
  },
  'clock-ahead': {
    title: ['{member} 的时钟比其他成员快 {drift}。', '输出这份日志的成员的时钟比其他成员快。'],
    what: [
      '它测得与多个成员的时钟最多相差 {drift}，超过一秒 etcd 就会警告。',
      CLOCK_EFFECT,
      EPISODES,
    ],
    doubt: CLOCK_DOUBT,
  },
  'clock-behind': {
    title: [
      '{member} 的时钟比 {peer} 慢 {drift}。',
      '{member} 的时钟慢了 {drift}。',
      '各成员的时钟不一致。',
    ],
    what: ['etcd 有 {count} 次报告时钟相差超过一秒。', CLOCK_EFFECT, EPISODES],
    doubt: CLOCK_DOUBT,
  },
};
