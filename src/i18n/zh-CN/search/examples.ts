/** Chinese search hints for the examples, by name. */

import type { SearchHints } from '#i18n/registry/search-hints.ts';

export const hints: SearchHints = {
  'leader-killed': {
    keywords: '领导者宕机，故障转移，主从切换，自动切主，重新选主',
    questions: '领导者挂了怎么办？谁来接管？换了领导者数据还在吗？',
  },
  'two-leaders': {
    keywords: '双主，脑裂，新旧领导者并存，多个领导者',
    questions: '会同时出现两个领导者吗？出现双主时谁能写成功？',
  },
  'paper-figure-7': {
    keywords: '论文图七，日志缺失，多余的日志，六个跟随者',
    questions: '论文图 7 的日志是怎么修复的？领导者会删自己的日志吗？',
  },
  'paper-figure-8': {
    keywords: '论文图八，已复制但未提交，日志被覆盖，幽灵复现',
    questions: '复制到多数派的日志还会丢吗？论文图 8 讲的是什么？',
  },
  'log-truncated': {
    keywords: '日志回滚，丢弃未提交的写入，撤销日志，覆盖日志',
    questions: '没提交的日志会怎样？为什么日志里的条目消失了？',
  },
  'snapshot-installed': {
    keywords: '全量同步，状态传输，长时间离线，追数据',
    questions: '节点停了很久再启动会怎样？需要的日志已经被删了怎么办？',
  },
  'quorum-lost': {
    keywords: '失去多数派，三台挂两台，集群不可用，无法写入，CheckQuorum',
    questions: '一半以上的节点挂了会怎样？只剩一个节点还能用吗？',
  },
  'stale-read': {
    keywords: '读到旧值，过期数据，本地读，被隔离的节点',
    questions: '为什么读出来的是旧数据？断网的节点还能读吗？',
  },
  'lease-survives': {
    keywords: 'TTL 重置，过期延迟，租约延长，切主后的 TTL',
    questions: '换了领导者租约还有效吗？为什么键比预期晚过期？',
  },
  'watch-goes-on': {
    keywords: '订阅不中断，事件顺序，在跟随者上监听，选举期间的监听',
    questions: '切主会影响监听吗？选举期间会丢事件吗？',
  },
  'decided-early': {
    keywords: '转折点，预测选举结果，运气，根因分析',
    questions: '为什么偏偏是这个节点当选？结果是什么时候定下来的？',
  },
  'two-candidates': {
    keywords: '两人竞选，关键一票，一个任期一票，决定胜负',
    questions: '两个候选者该投给谁？能两个都投吗？',
  },
  'two-pasts': {
    keywords: '日志分叉，同一索引内容不同，可能的状态，状态可达',
    questions: '两个节点同一位置的日志能不一样吗？这种日志状态可能出现吗？',
  },
  'issue-13433': {
    keywords: '迟到的写入，值被改回去，写入乱序',
    questions: '为什么新值又变回了旧值？',
  },
  'issue-18424': {
    keywords: '重复写入，响应丢失，至少一次',
    questions: '为什么一次 put 执行了两遍？',
  },
  'issue-10811': {
    keywords: '锁失效，持锁进程暂停，锁不互斥',
    questions: '为什么两个进程同时拿到了锁？',
  },
  'issue-9888': {
    keywords: 'TTL 反复重置，键一直不删除，租约不过期',
    questions: '为什么过了 TTL 键还在？',
  },
  'issue-8980': {
    keywords: '监听卡住，收不到事件，WithRequireLeader',
    questions: '为什么监听没反应也不报错？',
  },
  'issue-8877': {
    keywords: '1000 条事件上限，错误码 401，waitIndex，outdated and cleared',
    questions: '为什么 v2 监听很少变化的键会失败？',
  },
  'issue-10566': {
    keywords: '键不存在，不等于，事务条件不成立',
    questions: '为什么键不存在时比较总是失败？',
  },
  'issue-14267': {
    keywords: '文件大小不变，空闲页，忘了碎片整理',
    questions: '为什么压缩之后空间没有变小？',
  },
  'issue-9992': {
    keywords: '解除告警，告警未清除，alarm disarm',
    questions: '为什么腾出空间后还是不能写？',
  },
  'issue-2780': {
    keywords: '节点启动失败，误删数据目录，initial-cluster-state',
    questions: '为什么删了数据目录就起不来了？',
  },
  'issue-10254': {
    keywords: '启动时 panic，清空数据后重新加入，tocommit is out of range',
    questions: '为什么清空数据的节点一加入就 panic？',
  },
  'issue-7820': {
    keywords: '单节点扩成两个，member add 后卡住，新节点没启动',
    questions: '为什么单节点加了一个成员就不可用了？',
  },
  'issue-6103': {
    keywords: 'member remove 超时，故障节点删不掉，移除需要多数派',
    questions: '为什么 member remove 会卡住？',
  },
  'issue-3329': {
    keywords: 'force-new-cluster，强制新建集群，唯一幸存的节点',
    questions: '怎么用仅剩的一个节点重建集群？',
  },
  'issue-10450': {
    keywords: 'ErrCompacted，监听被取消，历史版本已被压缩',
    questions: '为什么不能从旧版本开始监听？',
  },
  'issue-13350': {
    keywords: 'move-leader 不生效，成员 ID 选错，脚本错误',
    questions: '为什么 move-leader 成功了领导者却没变？',
  },
  'issue-13093': {
    keywords: '各自成为独立集群，还原后不同步，漏了 initial-cluster',
    questions: '为什么还原后每个节点都是领导者？',
  },
  'issue-8129': {
    keywords: '部分网络分区，跟随者连不上领导者，单条链路故障',
    questions: '为什么只有一个节点上的请求超时？',
  },
  'issue-10114': {
    keywords: 'member add 被拒绝，先删后加，strict-reconfig-check',
    questions: '为什么有节点故障时加不了新节点？',
  },
  'issue-9563': {
    keywords: '没开预投票，任期膨胀，被迫退位',
    questions: '为什么跟随者一重连领导者就下台了？',
  },
  'issue-14370': {
    keywords: '单机丢数据，单节点持久性，已确认的写入丢失',
    questions: '单节点集群会丢已经成功的写入吗？',
  },
  'issue-17780': {
    keywords: '修订版本倒退，压缩后重启，版本号变小',
    questions: '为什么重启后修订版本变小了？',
  },
  'issue-18089': {
    keywords: '删除事件丢失，墓碑被压缩，漏掉 DELETE',
    questions: '为什么键被删了却没有事件？',
  },
  'issue-15271': {
    keywords: '收到旧事件，起始版本被忽略，安装快照后的监听',
    questions: '为什么会收到起始版本之前的事件？',
  },
  'issue-20418': {
    keywords: 'ReadIndex 缺陷，请求 ID 复用，迟到的心跳响应',
    questions: '线性一致读怎么会返回旧值？',
  },
  'rule-broken': {
    keywords: '重复投票，一人多票，选举安全性',
    questions: '为什么一个任期只能投一票？',
  },
  'break-forget-vote-on-restart': {
    keywords: 'votedFor，投票没有持久化，重启失忆',
    questions: '为什么投票记录要持久化？',
  },
  'break-vote-for-outdated-log': {
    keywords: '不比较日志，落后的候选者当选，去掉选举限制',
    questions: '投票时不检查日志会怎样？',
  },
  'break-lead-into-higher-term': {
    keywords: '拒绝退位，不肯下台，不降级',
    questions: '为什么看到更高的任期必须退位？',
  },
  'break-commit-without-majority': {
    keywords: '异步复制，acks=1，领导者单独提交',
    questions: '领导者不等跟随者确认会怎样？',
  },
  'break-commit-older-term': {
    keywords: '去掉当前任期限制，不安全的提交，按副本数提交',
    questions: '直接提交之前任期的日志会怎样？',
  },
  'break-ack-before-flush': {
    keywords: '关闭 fsync，异步落盘，页缓存，unsafe-no-fsync',
    questions: '没落盘就返回成功会怎样？',
  },
  'break-keep-conflicting': {
    keywords: '不截断日志，跟随者保留旧条目，已提交条目不同',
    questions: '跟随者不删除冲突的日志会怎样？',
  },
  'break-skip-log-matching': {
    keywords: '盲目追加，忽略 prevLogTerm，不校验日志',
    questions: '追加前不检查前一条日志会怎样？',
  },
  'break-swap-applies': {
    keywords: '确定性状态机，执行顺序，日志相同数据不同',
    questions: '为什么所有节点必须按相同顺序执行？',
  },
  'break-read-without-quorum': {
    keywords: '跳过 ReadIndex，不确认身份，违反线性一致性',
    questions: '领导者不确认就处理读请求会怎样？',
  },
  'break-count-learners': {
    keywords: '学习者的确认，非投票成员计票，只有一个投票成员',
    questions: '为什么学习者不算在多数派里？',
  },
  'break-many-conf-changes': {
    keywords: '多数派不相交，并发配置变更，批量移除',
    questions: '两个成员变更同时进行会怎样？',
  },
  'break-lease-clock': {
    keywords: '提前过期，TTL 被缩短，锁提前释放',
    questions: '新领导者让租约提前到期会怎样？',
  },
  'break-watch-resume': {
    keywords: '差一错误，事件缺口，恢复位置错误',
    questions: '监听恢复时晚了一个版本会怎样？',
  },
};
