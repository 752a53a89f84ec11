/** Advice for problems that status output and metrics show. */

import type { AreaText } from '#analysis/findings/advice.ts';

export const status: AreaText<'status'> = {
  // Alarms and separate clusters
  'status-corrupt-alarm': {
    title: [
      '成员之间的数据不一致，CORRUPT 告警指向 {member}。',
      '成员之间的数据不一致，etcd 已触发 CORRUPT 告警。',
    ],
    what: [
      '损坏检查发现同一修订版本的哈希值不同。',
      'CORRUPT 告警生效期间，集群会拒绝写入，但读取仍可能返回错误的数据。',
    ],
    doubt: '如果受损的是领导者，告警可能指向健康的成员。比较所有成员的哈希值即可确定。',
    steps: {
      findOddHash:
        '在同一修订版本上比较哈希值。多数派不能证明数据是对的，因为它可能是从空数据启动的。',
    },
  },
  'status-hashes-differ': {
    title: ['{member} 的哈希值与其他成员不同。', '各成员的哈希值不同。'],
    what: ['数据相同的成员在同一修订版本上的哈希值也相同。'],
    doubt:
      '如果在有写入时没有使用 `--rev`，或者正在压缩，哈希值也会不同。多数派不能证明数据是对的，' +
      '因为它可能是从空数据启动的。请加入所有成员从上次启动之前开始的日志。',
    steps: {
      readOldKeys: '用 `get --consistency=s` 从每个成员读取一些旧的键，看看哪个成员有这些键。',
    },
  },
  'status-nospace-alarm': {
    title: [
      '{member} 的数据库达到了配额，集群因此拒绝写入。',
      '数据库达到了配额，集群因此拒绝写入。',
    ],
    what: [
      'NOSPACE 告警只允许读取和删除，在手动解除之前一直生效。',
      '数据库占用 {size}。',
      '其中 {inUse} 正在使用。',
      '配额为 {quota}。',
    ],
  },
  'status-at-quota': {
    title: ['{member} 的数据库已用掉至少 95% 的配额。', '数据库已用掉至少 95% 的配额。'],
    what: [
      '数据库占用 {size}。',
      '其中 {inUse} 正在使用。',
      '配额为 {quota}。',
      '达到配额时，etcd 会触发 NOSPACE 告警，整个集群将拒绝写入。',
    ],
    steps: { listAlarms: '查看告警是否已经触发。' },
  },
  'status-separate-clusters': {
    title: ['这些成员分属 {count} 个独立的集群。', '这些成员分属不同的集群。'],
    what: [
      '它们报告的集群 ID 或成员列表不同，因此写入其中一个的数据永远不会到达其他成员。',
      '成员首次启动时 `--initial-cluster` 没有列出其他成员，就会出现这种情况。',
    ],
    doubt:
      '这些输出来自不同的命令。如果它们本就针对不同的集群，或者其间恢复过集群，请忽略此项。' +
      '对所有端点运行一次 `endpoint status -w json` 即可确定。',
  },
  'status-several-leaders': {
    title: [
      '{count} 个成员都自称领导者，说明它们是各自独立的集群。',
      '多个成员都自称领导者，说明它们是各自独立的集群。',
    ],
    what: [
      '一个集群在每个任期内至多有一个领导者。',
      '成员首次启动时如果 `--initial-cluster` 没有列出其他成员，它就会自成一个集群并担任领导者。',
    ],
    doubt:
      '也可能是 etcdctl 运行期间领导者发生了变更，或者同一个成员有多个地址。' +
      '查看每个端点的成员列表即可确定。',
  },

  // Unavailable members
  'status-member-isolated': {
    title: ['{member} 与领导者失去了联系。', '有一个成员与领导者失去了联系。'],
    what: [
      '它能响应客户端，却没有领导者，而其他成员有。',
      '在该成员上，写入和线性一致读都会失败。',
    ],
    doubt: '正在进行的选举或被拒绝的对等证书也会有同样的表现。查看该成员的日志即可确定。',
    steps: { openBothDirections: '双向放通对等端口（通常是 2380），之后该成员会自动追上。' },
  },
  'status-checks-disagree': {
    title: ['同样的成员在一次健康检查中失败，在另一次中却通过了。'],
    what: ['只有存在多数派时检查才会通过，因此集群在那一刻是有多数派的。'],
    doubt:
      '可能是某个客户端连不上，也可能是集群曾中断过一段时间。查看检查失败时各成员的日志即可确定。',
    steps: {
      checkOnMember: '在某个成员的机器上再次运行 `etcdctl endpoint health --cluster`。',
      compareClients: '比较两个客户端的代理变量、TLS 参数和防火墙规则。',
    },
  },
  'status-no-response': {
    title: ['{member} 没有响应 etcdctl。', '有一个成员没有响应 etcdctl。'],
    what: [
      '发往 {endpoint} 的请求失败或超时。',
      '只要投票成员中的多数派保持连通，集群就能继续工作。',
    ],
    doubt:
      '该成员可能已停止、不可达或没有领导者，也可能是 etcdctl 缺少 TLS 参数。' +
      '查看该成员自己的日志即可确定。',
    steps: {
      checkProcess: '在它的机器上确认 etcd 正在运行，并且在监听该地址。',
      testAddress: '在运行 etcdctl 的机器上测试该地址。',
      startMember: '如果 etcd 已停止，请用它现有的数据目录启动。',
      makeReachable: '如果它正在运行，请修正防火墙或 `--listen-client-urls`。',
    },
  },
  'status-unstarted-members': {
    title: ['在新成员启动之前，集群凑不齐多数派。'],
    what: [
      '{voters} 个投票成员中有 {down} 个从未启动。',
      '`member add` 一旦成功，新成员就计入多数派所需的人数。',
    ],
  },
  'status-no-leader': {
    title: ['集群没有领导者。'],
    what: [
      '{leaderless} 个成员报告没有领导者。',
      '{down} 个成员没有响应。',
      '没有投票成员的多数派，健康检查和写入都无法成功。',
    ],
    doubt: '未显示的成员可能仍构成多数派，也可能只是 etcdctl 连不上。查看各成员的日志即可确定。',
    steps: {
      startMissingMembers:
        '用现有数据启动已停止的成员，并放通它们之间的对等端口。多数派会自动选出领导者。',
    },
  },

  // Slow members
  'status-slow-fsync': {
    title: ['{member} 的磁盘写 WAL 太慢。', '磁盘写 WAL 太慢。'],
    what: [
      '{total} 次 WAL 落盘中有 {count} 次超过 {worst}。etcd 要求第 99 百分位低于 10ms。',
      '这些数字涵盖该成员启动以来的全部时间。',
    ],
  },
  'status-slow-commit': {
    title: ['{member} 的磁盘写数据库太慢。', '磁盘写数据库太慢。'],
    what: [
      '{total} 次后端提交中有 {count} 次超过 {worst}。etcd 要求第 99 百分位低于 25ms。',
      '这些数字涵盖该成员启动以来的全部时间。',
    ],
  },
  'status-replication-lag': {
    title: ['{member} 远远落后于领导者。', '有一个成员远远落后于领导者。'],
    what: ['它的 Raft 索引比 {peer} 落后 {count} 个条目。', '从它发起的可串行化读会返回过期数据。'],
    doubt: '磁盘慢与网络慢的表现相同，刚启动的成员也需要时间追赶。查看它和领导者的日志即可确定。',
    steps: {
      watchGap: '运行两次。如果差距在缩小，说明该成员正在追赶。',
      repairLink: '修复它与领导者之间的链路，或降低写入负载。在它追上之前，不要停止其他成员。',
    },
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
      '开销大的请求、慢磁盘或正在进行的碎片整理都可能造成这种情况。该成员的日志可以说明是哪一种。',
    steps: {
      findSlowRequests: '在它的日志中搜索 `took too long`，这些行会指出慢请求。',
      reduceWrites: '降低写入速率，并拆分大事务和大范围删除。',
    },
  },
};
