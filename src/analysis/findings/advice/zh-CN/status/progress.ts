import type { RuleAdvice } from '#analysis/findings/advice.ts';
import {
  CHECK_DISK_LOAD,
  CHECK_IN_USE,
  CHECK_PEER_PORT,
  FASTER_DISK,
} from '#analysis/findings/advice/zh-CN/status/steps.ts';

export const progress: RuleAdvice = {
  'status-slow-fsync': {
    title: ['{member} 的磁盘写 WAL 太慢。', '磁盘写 WAL 太慢。'],
    what: [
      '{total} 次 WAL 落盘中有 {count} 次超过 {worst}。etcd 要求第 99 百分位低于 10ms。',
      '这些数字涵盖该成员启动以来的全部时间。',
    ],
    check: [CHECK_DISK_LOAD],
    fix: [FASTER_DISK],
  },
  'status-slow-commit': {
    title: ['{member} 的磁盘写数据库太慢。', '磁盘写数据库太慢。'],
    what: [
      '{total} 次后端提交中有 {count} 次超过 {worst}。etcd 要求第 99 百分位低于 25ms。',
      '这些数字涵盖该成员启动以来的全部时间。',
    ],
    check: [CHECK_DISK_LOAD, CHECK_IN_USE],
    fix: [FASTER_DISK],
  },
  'status-replication-lag': {
    title: ['{member} 远远落后于领导者。', '有一个成员远远落后于领导者。'],
    what: ['它的 Raft 索引比 {peer} 落后 {count} 个条目。', '从它发起的可串行化读会返回过期数据。'],
    doubt: '磁盘慢与网络慢的表现相同，刚启动的成员也需要时间追赶。查看它和领导者的日志即可确定。',
    check: [
      {
        text: '运行两次。如果差距在缩小，说明该成员正在追赶。',
        command: 'etcdctl --endpoints={endpoints} endpoint status -w table',
      },
      CHECK_PEER_PORT,
    ],
    fix: [
      {
        text: '修复它与领导者之间的链路，或降低写入负载。在它追上之前，不要停止其他成员。',
      },
    ],
  },
  'status-apply-lag': {
    title: [
      '{member} 应用条目的速度跟不上提交的速度。',
      '有一个成员应用条目的速度跟不上提交的速度。',
    ],
    what: [
      '有 {count} 个已提交的条目在等待应用。',
      '超过 5000 个时，etcd 会以 `too many requests` 拒绝写入。',
    ],
    doubt:
      '开销大的请求、慢磁盘或正在进行的碎片整理都可能造成这种情况。' +
      '该成员的日志可以说明是哪一种。',
    check: [
      {
        text: '在它的日志中搜索 `took too long`，这些行会指出慢请求。',
      },
      CHECK_DISK_LOAD,
    ],
    fix: [
      {
        text: '降低写入速率，并拆分大事务和大范围删除。',
      },
    ],
  },
};
