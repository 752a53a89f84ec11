/** Chinese definitions of the etcd and Kubernetes terms, by the lesson that teaches them. */

import type { englishEtcdTerms } from '#i18n/en/etcd-terms.ts';
import { chineseGlossary } from '#i18n/zh-CN/page/glossary.ts';
import { term } from '#i18n/glossary.ts';

export const messages: typeof englishEtcdTerms = {
  'keys-and-revisions': {
    endpoint: term('端点', '客户端连接某个成员所用的地址。'),
    prefix: term('前缀', '键的开头部分。一个请求可以读取、监听或删除具有相同前缀的所有键。'),
    revision: chineseGlossary.revision,
    createRevision: term('create_revision', '键被创建时的修订版本。键不存在时，事务看到的是 0。'),
    modRevision: term('mod_revision', '键最后一次被修改时的修订版本。'),
    version: term('version', '键自创建以来被写入的次数，从 1 开始。删除键后重新计数。', '版本'),
    mvcc: term('多版本并发控制', '写入会为键添加新版本，较早的版本在被压缩之前仍可读取。'),
  },
  'read-consistency': {
    serializable: term(
      '可串行化读',
      '由单个成员用自己的存储处理的读取。它不需要多数派，但可能读到旧值。',
      '串行化读',
      '可串行化',
    ),
    consistency: term(
      '一致性',
      '关于读取能看到哪些写入的保证。强一致性意味着能看到所有已完成的写入。',
    ),
    availability: term(
      '可用性',
      '处理请求的能力。与多数派断开的成员无法同时提供可用性和强一致性。',
    ),
  },
  timeouts: {
    unknownOutcome: term(
      '结果未知',
      '写入超时后的状况：它可能失败了，可能成功了，也可能稍后才成功。',
      '未知结果',
    ),
    idempotent: term(
      '幂等',
      '执行一次和执行多次的效果相同。但重复的 put 仍可能覆盖其他客户端的写入。',
      '幂等性',
    ),
  },
  transactions: {
    transaction: term(
      '事务',
      '一种请求：先检查条件，再执行两组操作中的一组，整个过程是一个原子步骤。',
    ),
    compareAndSwap: term('比较并交换', '只有键在客户端读取之后没有变化时才生效的写入。'),
    lostUpdate: term(
      '更新丢失',
      '两个客户端读到同一个值并各自写入修改，后一次写入抹掉了前一次。',
      '丢失更新',
    ),
  },
  watches: {
    watch: chineseGlossary.watch,
    event: term('事件', '监听对一次写入或删除的通知，带有键和这次修改的修订版本。'),
    startRevision: term(
      '起始修订版本',
      '监听报告的第一个修订版本。要续接监听，客户端使用最后收到的修订版本加一。',
    ),
    compactedRevision: term(
      '已压缩的修订版本',
      '历史已被丢弃到的那个修订版本。读取或监听更早的修订版本会失败。',
      '压缩修订版本',
      '已压缩',
      '压缩',
    ),
  },
  leases: {
    lease: chineseGlossary.lease,
    ttl: term(
      '生存时间',
      '租约在不续约时的有效时长。它按领导者的时钟计时，领导者更换后重新计时。',
      '存活时间',
    ),
    serviceDiscovery: term(
      '服务发现',
      '查找某个服务正在运行的实例：每个实例注册一个带租约的键，客户端监听这些键。',
    ),
    keepAlive: term('续约', '为租约续期的请求，使倒计时恢复为完整的 TTL。', '保活'),
  },
  locks: {
    lock: term(
      '锁',
      '使某个客户端成为资源持有者的键。它绑定在租约上，所以暂停的客户端可能在不知情时失去它。',
      '分布式锁',
    ),
    fencingToken: term(
      '防护令牌',
      '随锁的每次易主而增大的编号，例如锁键的 create_revision。受保护的资源会拒绝带有旧令牌的写入。',
      '隔离令牌',
      '栅栏令牌',
    ),
  },
  'cluster-health': {
    memberList: term('member list', '列出配置中所有成员的 etcdctl 命令。它不显示成员是否在运行。'),
    endpointStatus: term(
      'endpoint status',
      '显示各成员自身状态的 etcdctl 命令：是否为领导者、任期、Raft 索引和数据库大小。',
    ),
    endpointHealth: term(
      'endpoint health',
      '在每个端点上尝试线性一致读的 etcdctl 命令。没有多数派时，运行中的成员也会显示为不健康。',
    ),
    alarm: term(
      '告警',
      '作用于整个集群的标志，解除之前会限制请求。NOSPACE 表示数据库已满，CORRUPT 表示数据不一致。',
    ),
  },
  latency: {
    fsyncLatency: term(
      'fsync 延迟',
      '磁盘把一次写入落盘所需的时间。每次提交都要等多数派完成落盘。',
      '落盘延迟',
    ),
    roundTrip: term(
      '往返时间',
      '消息到达另一个成员、响应再返回所需的时间。',
      '往返时延',
      '往返延迟',
    ),
    heartbeatFlag: term(
      '--heartbeat-interval',
      '设置心跳间隔的 etcd 参数，默认 100 ms。建议设为与往返时间相当。',
      '心跳间隔',
    ),
    electionFlag: term(
      '--election-timeout',
      '设置最短选举超时的 etcd 参数，默认 1000 ms。建议至少设为往返时间的十倍。',
    ),
  },
  'rolling-restarts': {
    rollingRestart: term(
      '滚动重启',
      '每次只重启一个成员，等所有成员都健康再重启下一个，使集群始终有多数派。',
    ),
    gracefulShutdown: term(
      '优雅关闭',
      '用 SIGTERM 停止成员。领导者会先转移领导权再退出，而 SIGKILL 不给它这个机会。',
      '优雅停机',
      '优雅停止',
    ),
    leadershipTransfer: term(
      '领导权转移',
      '领导者先让一个跟随者的日志追上自己，再让它立即发起选举。',
    ),
    moveLeader: term('move-leader', '把领导权转移给指定 ID 的成员的 etcdctl 命令。'),
  },
  'replacing-a-member': {
    memberId: term('成员 ID', '标识成员的编号。替换后的成员即使名称相同，也会得到新的 ID。'),
    dataDirectory: term(
      '数据目录',
      '存放成员的预写日志和数据库的目录。丢失它的成员必须先移除，再重新添加。',
    ),
    memberRemove: term(
      'member remove',
      '把成员从配置中移除的 etcdctl 命令。和写入一样，它需要多数派。',
    ),
    memberAdd: term(
      'member add --learner',
      '以学习者身份添加成员的 etcdctl 命令，多数派的大小不变。',
    ),
    memberPromote: term(
      'member promote',
      '把学习者变为投票成员的 etcdctl 命令。学习者追上之前，它会失败。',
      '提升',
    ),
  },
  'compaction-and-defrag': {
    historyCompaction: term(
      '历史压缩',
      '丢弃某个修订版本之前的键的旧版本。它释放数据库文件内部的空间，但不会缩小文件。',
      '压缩',
    ),
    defragmentation: term(
      '碎片整理',
      '重写某个成员的数据库文件，去掉其中的空闲空间。连接到该成员的客户端要等到整理结束。整理领导者还会推迟所有续约请求。',
      '整理碎片',
    ),
    databaseSize: term(
      '数据库大小',
      '成员的数据库文件的大小，包括空闲空间。配额针对的就是这个大小。',
    ),
    sizeInUse: term(
      '已用大小',
      '数据库文件中存放当前数据和历史的部分。碎片整理会把文件缩小到大约这个大小。',
      '使用中的大小',
      '实际使用大小',
    ),
  },
  'disaster-recovery': {
    backup: term(
      '备份',
      '保存某个成员的数据库副本的文件。etcd 的工具称之为快照，但它不同于用来压缩 Raft 日志的快照。',
      '快照',
      '快照文件',
    ),
    snapshotSave: term('etcdctl snapshot save', '为一个运行中的成员的数据库保存备份的命令。'),
    snapshotRestore: term(
      'etcdutl snapshot restore',
      '用备份为新集群创建数据目录的命令。所有成员都要从同一个文件恢复。备份之后的写入会丢失；如果不提升修订版本，它还会倒退。',
    ),
    forceNewCluster: term(
      '--force-new-cluster',
      '把幸存的成员作为单成员集群重启的 etcd 参数。已提交的写入，只要该成员还不知道它已提交，就会丢失。这是最后的手段：请先复制数据目录，并且不要让其他成员再回来。',
    ),
  },
  'kubernetes-objects': {
    apiServer: term('API 服务器', '提供 Kubernetes API 的组件，也是唯一连接 etcd 的组件。'),
    object: term(
      '对象',
      'Kubernetes API 中的一条记录，例如 Pod 或 Deployment。每个对象保存为一个 etcd 键。',
    ),
    registry: term('/registry', 'Kubernetes 所存键的默认前缀，例如 /registry/pods/default/web。'),
    resourceVersion: term(
      'resourceVersion',
      '对象的版本，即其键的 mod_revision；对于列表，则是读取时的修订版本。客户端应原样传回它。',
    ),
  },
  'kubernetes-conflicts': {
    optimisticConcurrency: term(
      '乐观并发',
      '不加锁的更新方式：如果对象在读取之后发生了变化，更新就被拒绝，由客户端重试。',
      '乐观并发控制',
    ),
    conflict: term(
      '409 Conflict',
      '更新带有过时的 resourceVersion 时 API 服务器的响应。应重新读取对象，再重做修改。',
      '409 冲突',
    ),
  },
  'kubernetes-informers': {
    informer: term(
      'informer',
      'Kubernetes 客户端中的组件，通过列出和监听对象，使本地缓存保持最新。',
    ),
    listAndWatch: term(
      '列出并监听',
      '先一次性读取所有对象，再从该列表的 resourceVersion 开始监听变化。',
      '先列出再监听',
      'list-watch',
    ),
    watchCache: term('监听缓存', 'API 服务器在内存中保存的对象及其近期变化，大部分监听由它提供。'),
    gone: term(
      '410 Gone',
      '某个 resourceVersion 之后的变化已不在监听缓存中，或已在 etcd 中被压缩时，API 服务器的响应。',
    ),
    relist: term('重新列出', '监听无法续接时，再次列出所有对象来替换缓存。'),
  },
  'kubernetes-leader-election': {
    leaseObject: term(
      'Lease 对象',
      '记录组件的哪个副本处于活动状态的 Kubernetes 对象。它是普通的键，不是 etcd 租约，etcd 不会让它过期。',
    ),
    holderIdentity: term('holderIdentity', 'Lease 对象中记录当前持有者的字段。'),
    renewTime: term('renewTime', 'Lease 对象中的字段，持有者不断更新它，表明自己仍在运行。'),
    leaseDuration: term(
      '租约时长',
      '备用副本从最后一次看到 Lease 对象变化起，按自己的时钟等待多久才接管。默认是 15 秒。',
      '租期',
    ),
  },
  nospace: {
    quota: term('配额', '成员的数据库文件的大小上限，默认是 2 GiB。', '存储配额'),
    nospace: term(
      'NOSPACE 告警',
      '成员的数据库达到配额时触发的告警。此后整个集群拒绝 put，但仍可读取和删除。',
    ),
    alarmDisarm: term(
      'alarm disarm',
      '解除告警的 etcdctl 命令。要先释放空间，否则 NOSPACE 告警会再次出现。',
    ),
  },
  'revision-bump': {
    bumpRevision: term(
      '--bump-revision',
      '恢复备份时的参数：给备份的修订版本加上一个数，使客户端不会看到修订版本倒退。这个数要远大于备份之后新增的修订版本数，并且要同时使用 --mark-compacted。它不能找回丢失的写入。',
    ),
    markCompacted: term(
      '--mark-compacted',
      '恢复备份时的参数：把提升后的修订版本之前的历史都标记为已压缩，迫使每个监听者重新列出。',
    ),
  },
};
