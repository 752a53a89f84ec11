/** Chinese search hints for the lessons, by name. */

import type { SearchHints } from '#i18n/registry/search-hints.ts';

export const hints: SearchHints = {
  'what-is-etcd': {
    keywords: '入门，零基础，共识算法，分布式键值存储，高可用，单点故障，类似 ZooKeeper，Paxos',
    questions: 'etcd 是干什么的？Raft 的原理是什么？新手从哪里学起？为什么需要多个副本？',
  },
  'terms-and-elections': {
    keywords: '选主，选举流程，投票，心跳，节点角色，纪元，epoch',
    questions: '领导者是怎么选出来的？什么时候发起选举？任期是什么意思？怎么知道领导者还活着？',
  },
  'split-votes': {
    keywords: '平票，票数相同，选票瓜分，同时竞选，随机超时，重新选举',
    questions: '两个候选者票数一样怎么办？为什么选举超时是随机的？没人当选会怎样？',
  },
  quorum: {
    keywords: '过半，半数以上，多数派，奇数节点，偶数节点，容错能力，2f+1，三节点还是五节点',
    questions: '为什么节点数是奇数？最少需要几台机器？最多能挂几个节点？四个节点比三个好吗？',
  },
  prevote: {
    keywords: '预投票，预选举，节点反复掉线，任期暴涨，重新连上，多余的选举',
    questions: '掉线的节点回来为什么会触发选举？怎么防止不稳定的节点干扰集群？',
  },
  'quiz-elections': {
    keywords: '选举测试题，选主练习题，自测',
    questions: '怎么检验选举学会了没有？',
  },
  'replicating-a-write': {
    keywords: '日志复制，写入流程，数据同步，主从复制，副本，提交和应用的区别，AppendEntries',
    questions: '数据是怎么同步到其他节点的？什么时候才算写成功？要等所有节点都写完吗？',
  },
  partitions: {
    keywords: '脑裂，断网，网络隔离，网络不通，少数派，CAP 定理',
    questions: '网络断成两半会怎样？两边都能写入吗？网络恢复后以谁的数据为准？',
  },
  'log-matching': {
    keywords:
      '日志不一致，日志冲突，日志对齐，一致性检查，nextIndex 回退，prevLogIndex，消息重复，掉线后追上进度',
    questions: '跟随者的日志和领导者不一样怎么办？中间漏了一条日志怎么补？',
  },
  persistence: {
    keywords: '断电，落盘，预写日志，WAL，fsync，写磁盘，重启恢复',
    questions: '所有节点同时停电会丢数据吗？哪些状态必须存到磁盘？重启后数据还在吗？',
  },
  snapshots: {
    keywords: '日志太大，日志无限增长，清理旧日志，检查点，InstallSnapshot，节点落后',
    questions: '日志越来越多怎么办？落后太多的节点怎么追上？',
  },
  'quiz-replication': {
    keywords: '复制测试题，日志练习题，自测',
    questions: '怎么检验日志复制学会了没有？',
  },
  'election-restriction': {
    keywords: '当选条件，拒绝投票，日志新旧比较，日志最长，lastLogTerm，lastLogIndex',
    questions: '数据落后的节点能当领导者吗？什么样的节点才有资格当选？怎么判断谁的日志比较新？',
  },
  'figure-8': {
    keywords: '之前任期的日志，提交规则，空日志，no-op，间接提交，论文 5.4.2',
    questions: '为什么只能提交当前任期的日志？新领导者为什么要先写一条空日志？',
  },
  'safety-properties': {
    keywords: '五大性质，不变式，正确性，活性，状态机安全，论文图 3',
    questions: 'Raft 能保证什么？安全性和活性有什么区别？Raft 一定可用吗？',
  },
  'leader-completeness': {
    keywords: '安全性证明，归纳法，多数派交集，正确性推导，论文 5.4.3',
    questions: '为什么已提交的数据不会丢？新领导者为什么一定有全部已提交的日志？',
  },
  'be-a-member': {
    keywords: '角色扮演，动手练习，自己当节点，手动投票，节点视角',
    questions: '能自己扮演一个节点吗？单个节点知道哪些信息？',
  },
  'late-messages': {
    keywords: '消息乱序，消息延迟，过期的 RPC，实现细节，边界情况，MIT 6.824 实验',
    questions: '收到过期的响应怎么处理？自己实现 Raft 有哪些坑？',
  },
  'membership-changes': {
    keywords: '扩容，缩容，添加节点，删除节点，配置变更，单步变更，学习者，不投票的观察者',
    questions: '怎么从三个节点扩到五个？为什么一次只能加一个节点？learner 有什么用？',
  },
  'joining-and-leaving': {
    keywords: '联合共识，两阶段变更，移除领导者，被踢出的节点，节点退出',
    questions: '能一次变更多个节点吗？领导者把自己移除会怎样？被移除的节点还会发起选举吗？',
  },
  'clients-and-speed': {
    keywords: '请求去重，恰好一次，客户端会话，请求序号，批量写入，吞吐量，性能优化，时钟漂移',
    questions: '怎么避免请求重复执行？怎么提高写入速度？租约读安全吗？',
  },
  'quiz-safety': {
    keywords: '安全性测试题，练习题，自测',
    questions: '怎么检验安全性学会了没有？',
  },
  'keys-and-revisions': {
    keywords: '增删改查，MVCC，多版本，版本号，历史记录，前缀查询，目录，数据模型',
    questions: '怎么存取数据？怎么查一个键以前的值？怎么列出某个目录下的所有键？',
  },
  'read-consistency': {
    keywords: '强一致性，最终一致性，读写分离，从节点读，主从延迟，一致性级别',
    questions: '读到的一定是最新值吗？可以从跟随者读吗？为什么刚写完却读到旧数据？',
  },
  'read-index': {
    keywords: '读流程，读索引，确认领导者身份，旧主，过期的领导者',
    questions: '领导者为什么不能直接读本地数据？线性一致读是怎么实现的？读请求要写日志吗？',
  },
  timeouts: {
    keywords:
      '请求超时，幂等，安全重试，没有响应，结果不确定，context deadline exceeded，request timed out',
    questions: '写入超时到底成功了没有？报错之后能直接重试吗？',
  },
  transactions: {
    keywords: 'CAS，txn，原子操作，并发写，竞态条件，互相覆盖，条件写入，Redis MULTI',
    questions: '两个客户端同时修改一个键怎么办？怎么在值没变时才写入？怎么一次修改多个键？',
  },
  watches: {
    keywords: '订阅，变更通知，发布订阅，事件推送，配置热加载，代替轮询，断线重连',
    questions: '键变化时怎么收到通知？怎么知道数据被改了？断线期间会漏掉事件吗？',
  },
  leases: {
    keywords: 'TTL，过期时间，自动删除，续约，保活，临时节点，服务注册，Redis EXPIRE',
    questions: '怎么让键到期自动消失？怎么发现服务下线了？怎么做注册中心？',
  },
  locks: {
    keywords: '互斥，加锁，抢锁，锁过期，防护令牌，Redlock，SETNX，GC 停顿',
    questions: '怎么保证同一时间只有一个进程执行任务？持有锁的客户端卡住了怎么办？',
  },
  'quiz-using-etcd': {
    keywords: '客户端测试题，API 练习题，自测',
    questions: '怎么检验 etcd 的用法学会了没有？',
  },
  'cluster-health': {
    keywords: '监控，巡检，故障排查，查看集群状态，endpoint status，endpoint health，member list',
    questions: '集群是否正常？怎么看哪个节点挂了？怎么查看谁是领导者？',
  },
  'rolling-restarts': {
    keywords: '不停机升级，滚动升级，平滑重启，优雅停机，停机维护，手动切主，move-leader',
    questions: '怎么升级才不影响业务？应该先重启哪个节点？怎么指定领导者？',
  },
  'replacing-a-member': {
    keywords: '换机器，磁盘坏了，硬件故障，数据目录损坏，重建节点，member promote',
    questions: '一台机器彻底坏了怎么换？先加新节点还是先删旧节点？',
  },
  latency: {
    keywords: '延迟高，频繁切主，网络抖动，参数调优，心跳间隔，跨机房部署，SSD，磁盘 IO',
    questions: 'etcd 为什么很慢？为什么领导者老是换？选举超时设多少合适？',
  },
  'compaction-and-defrag': {
    keywords: '数据库太大，释放磁盘空间，文件瘦身，清理历史版本，defrag，VACUUM，OPTIMIZE TABLE',
    questions: '数据库为什么越来越大？怎么回收空间？碎片整理会阻塞请求吗？',
  },
  'disaster-recovery': {
    keywords: '灾难恢复，容灾，数据还原，找回数据，机房被毁，snapshot save，snapshot restore',
    questions: '怎么备份数据？一半以上的机器都坏了怎么恢复？从备份还原会丢多少数据？',
  },
  'quiz-running-etcd': {
    keywords: '运维测试题，练习题，自测',
    questions: '怎么检验运维学会了没有？',
  },
  'kubernetes-objects': {
    keywords: 'k8s 存储，kube-apiserver，kubectl，Pod 数据，控制平面，资源版本',
    questions: 'k8s 和 etcd 是什么关系？Pod 存在哪里？resourceVersion 是什么意思？',
  },
  'kubernetes-conflicts': {
    keywords:
      '乐观锁，k8s 修改冲突，冲突重试，the object has been modified，Operation cannot be fulfilled',
    questions: '为什么修改 k8s 资源会报冲突？两个控制器同时修改一个对象怎么办？',
  },
  'kubernetes-informers': {
    keywords:
      'list-watch 机制，k8s 控制器缓存，全量拉取，资源版本太旧，client-go，too old resource version',
    questions: '控制器是怎么感知资源变化的？informer 为什么要重新 list？',
  },
  'kubernetes-leader-election': {
    keywords:
      'k8s 组件选主，调度器高可用，控制器多副本，备用实例接管，leader-elect，leaderelection lost',
    questions: '多个调度器怎么保证只有一个在工作？k8s 的 Lease 和 etcd 的租约一样吗？',
  },
  nospace: {
    keywords:
      '磁盘满了，空间不足，容量上限，只能读不能写，database space exceeded，quota-backend-bytes',
    questions: 'etcd 写满了怎么办？为什么删了数据还是写不进去？',
  },
  'revision-bump': {
    keywords: 'k8s 集群还原，版本号回退，控制器缓存过期，bump-revision，mark-compacted',
    questions: '怎么安全地还原 k8s 的数据？为什么还原后控制器看不到变化？',
  },
  'final-quiz': {
    keywords: '期末考试，总复习，综合测试题',
    questions: '怎么检验整门课学会了没有？',
  },
};
