/** Chinese definitions of the Raft terms, by the lesson that teaches them. */

import type { englishRaftTerms } from '#i18n/en/raft-terms.ts';
import { chineseGlossary } from '#i18n/zh-CN/page/glossary.ts';
import { term } from '#i18n/glossary.ts';

export const messages: typeof englishRaftTerms = {
  'what-is-etcd': {
    etcd: term(
      'etcd',
      '一种键值存储，在多台服务器上各保存一份数据，因此部分服务器故障时仍能工作。',
    ),
    raft: term('Raft', 'etcd 使用的共识算法：成员选出领导者，领导者把日志复制给其他成员。'),
    store: term('键值存储', '一种数据库：每个值都保存在一个名称下，这个名称叫作键。'),
    replication: term('复制', '在多台服务器上保存同一份数据的副本。', '日志复制'),
    cluster: term('集群', '一组协同工作、对外表现为一个存储的 etcd 服务器。'),
    member: term('成员', '集群中的一台 etcd 服务器。Raft 论文称之为服务器。', '节点'),
    consensus: term(
      '共识',
      '即使部分服务器故障或消息丢失，多台服务器仍就同一个修改序列达成一致。',
      '共识算法',
    ),
    leader: chineseGlossary.leader,
    log: chineseGlossary.log,
    stateMachine: term(
      '复制状态机',
      '多台服务器从相同的状态开始，按相同的顺序应用相同的日志，因而得到相同的结果。应用条目的过程必须是确定性的。',
      '状态机',
    ),
    majority: term(
      '过半数',
      '多于投票成员总数的一半，例如 3 个中的 2 个、5 个中的 3 个。这样的一组成员叫作多数派。',
      '多数派',
    ),
  },
  'terms-and-elections': {
    follower: term('跟随者', '复制领导者的日志并响应投票请求的成员。每个成员启动时都是跟随者。'),
    candidate: chineseGlossary.candidate,
    election: term(
      '选举',
      '为新任期选出领导者的投票。候选者得到多数派的选票（包括自己的一票）即当选。',
      '领导者选举',
    ),
    electionTimeout: term(
      '选举超时',
      '成员收不到领导者的消息时，发起选举前等待的时间。',
      '选举计时器',
    ),
    term: chineseGlossary.term,
    requestVote: term(
      'RequestVote',
      '候选者请求投票的消息，带有它的任期，以及它最后一个条目的索引和任期。',
      '投票请求',
    ),
    quorum: chineseGlossary.quorum,
    heartbeat: chineseGlossary.heartbeat,
  },
  'split-votes': {
    splitVote: term(
      '选票瓜分',
      '没有候选者得到多数派选票的选举。这个任期没有领导者，随后会再次选举。',
      '选票分裂',
      '分票',
      '分裂投票',
      '平票',
    ),
    randomTimeout: term(
      '随机选举超时',
      '每个成员随机选取的选举超时，使得通常有一个成员明显早于其他成员超时。',
      '随机化选举超时',
      '随机超时',
    ),
  },
  quorum: {
    faultTolerance: term(
      '容错能力',
      '在仍有多数派的前提下，集群能承受的故障成员数。容忍 f 个故障需要 2f + 1 个投票成员。',
      '容错',
    ),
    quorumLoss: term(
      '失去多数派',
      '能互相通信的投票成员不足多数派的状态。在多数派恢复之前，写入和线性一致读都会失败。',
      '多数派丢失',
    ),
  },
  prevote: {
    preVote: term(
      '预投票',
      '不改变任期的试探性投票。只有多数派愿意投票给它，成员才发起真正的选举。',
    ),
    preCandidate: chineseGlossary['pre-candidate'],
    checkQuorum: term(
      'CheckQuorum',
      '一条规则：领导者在一个选举超时内没有收到多数派的消息，就退位。它还让仍能收到领导者消息的成员忽略候选者。',
    ),
  },
  'replicating-a-write': {
    entry: term('条目', '日志中的一次修改，带有索引和创建它的领导者的任期。', '日志条目'),
    index: term('索引', '条目在日志中的位置，从 1 开始计数。', '日志索引'),
    appendEntries: term('AppendEntries', '领导者把条目和自己的提交索引发给跟随者的消息。'),
    committed: chineseGlossary.committed,
    commitIndex: term('提交索引', '成员已知已提交的最后一个条目的索引。'),
    applied: chineseGlossary.applied,
  },
  partitions: {
    partition: term('网络分区', '一种网络故障：仍在运行的成员被分成互相无法通信的几组。', '分区'),
    splitBrain: term(
      '脑裂',
      '系统的两部分各自接受写入，导致数据不一致。Raft 中只有多数派能提交，因此不会发生脑裂。',
    ),
  },
  'log-matching': {
    noOp: chineseGlossary.empty,
    consistencyCheck: term(
      '一致性检查',
      '只有新条目之前的那个条目在索引和任期上都与领导者的一致，跟随者才接受新条目。',
    ),
    logMatching: term(
      '日志匹配',
      '若两份日志中有索引和任期都相同的条目，则该条目及之前的内容完全相同。',
      '日志匹配特性',
      '日志匹配性质',
    ),
    nextIndex: term(
      '下一个索引',
      '领导者接下来要发给某个跟随者的条目的索引。被拒绝后，领导者会把它调小。',
      '下一索引',
    ),
    matchIndex: term('匹配索引', '领导者已知某个跟随者的日志与自己一致的最高索引。'),
  },
  snapshots: {
    snapshot: chineseGlossary.snapshot,
    logCompaction: term(
      '日志压缩',
      '在快照涵盖日志开头的条目之后丢弃它们。这不会删除键的旧修订版本。',
      '压缩',
    ),
    installSnapshot: term(
      'InstallSnapshot',
      '跟随者需要的条目已被领导者丢弃时，领导者用来发送快照的消息。',
    ),
  },
  'election-restriction': {
    upToDate: term(
      '日志的新旧',
      '两份日志中，最后一个条目任期较高的那份较新。只有任期相同时，才以较长的那份为新。',
      '新旧',
      '至少一样新',
      '一样新',
    ),
    electionRestriction: term('选举限制', '如果候选者的日志不如自己的新，成员就拒绝投票给它。'),
    leaderCompleteness: term(
      '领导者完整性',
      '在某个任期提交的条目，一定在之后每个任期的领导者的日志里。',
      '领导者完备性',
    ),
  },
  'figure-8': {
    indirectCommit: term(
      '间接提交',
      '更早任期的条目不能凭副本数提交，只能随领导者本任期的后续条目一起提交。',
    ),
  },
  'leader-completeness': {
    induction: term(
      '归纳法',
      '一种证明方法：先证明第一种情形，再证明后面每种情形都能由之前的推出。',
    ),
  },
  persistence: {
    persistentState: term(
      '持久状态',
      '成员的任期、投票和日志。成员先把它们的变化落盘，再作出响应或请求投票。',
      '持久化状态',
    ),
    wal: term('预写日志', '成员追加写入持久状态的文件（WAL），重启时从中读回。', '预写式日志'),
    fsync: term('fsync', '一个系统调用：等待已写入的数据真正落盘，使其在断电后仍然存在。', '落盘'),
  },
  'read-index': {
    staleRead: term(
      '过期读',
      '没有看到在它开始之前就已完成的写入的读取。',
      '陈旧读',
      '过时读',
      '读到旧值',
    ),
    linearizable: term(
      '线性一致读',
      '能看到在它开始之前完成的所有写入的读取。这是 etcd 的默认方式，需要多数派。',
      '线性一致',
      '线性一致性',
    ),
    readIndex: term(
      'ReadIndex',
      'etcd 实现线性一致读的方法。新领导者必须先提交一个本任期的条目。每次读取时，领导者记下提交索引，再发出新的心跳，等多数派接受。成员应用到该索引后才响应。',
      '读索引',
    ),
  },
  'membership-changes': {
    configuration: term('配置', '集群中投票成员和学习者的名单，它决定多数派的大小。', '集群配置'),
    configurationChange: term(
      '配置变更',
      '添加、移除或提升成员的日志条目。etcd 每次只变更一个成员，使新旧多数派必有交集。要等上一次变更已应用，并且领导者提交过本任期的条目，才能开始变更。',
      '成员变更',
    ),
    voter: term(
      '投票成员',
      '有投票权的成员。从加入时起它就计入多数派的基数，即使它已停止或日志还是空的。',
      '投票者',
    ),
    learner: term('学习者', '接收日志的成员，但在被提升之前既不投票，也不计入多数派。'),
    jointConsensus: term(
      '联合共识',
      '一次变更多个成员的方法：过渡期间的决定需要同时得到新旧两个多数派。etcd 的成员 API 不使用它。',
      '共同一致',
    ),
  },
  'safety-properties': {
    safety: term(
      '安全性',
      '保证坏事永不发生，例如丢失已提交的条目。Raft 的安全性不依赖时间。',
      '安全性质',
    ),
    liveness: term('活性', '保证好事终将发生，例如选出领导者。它需要多数派和及时送达的消息。'),
    electionSafety: term('选举安全', '每个任期最多选出一个领导者。', '选举安全性'),
    appendOnly: term('领导者只追加', '领导者从不覆盖或删除自己日志中的条目。', '领导者仅追加'),
    stateMachineSafety: term(
      '状态机安全',
      '任何两个成员都不会在同一索引处应用不同的条目。',
      '状态机安全性',
    ),
  },
  'late-messages': {
    staleTerm: term('过期任期', '低于接收者当前任期的任期。带着它的消息不会改变接收者的状态。'),
    broadcastTime: term(
      '广播时间',
      '向其他所有成员并行发送请求并收到响应的平均时间，包括它们写磁盘的时间。',
    ),
  },
  'joining-and-leaving': {
    disruptiveServer: term(
      '干扰服务器',
      '被移除或被隔离的成员，它发起的选举会抬高任期，使正常的领导者退位。',
    ),
    chunk: term('分块', '在 Raft 论文中，一条 InstallSnapshot 消息所携带的那部分快照。'),
  },
  'clients-and-speed': {
    serialNumber: term(
      '序列号',
      '客户端给请求的编号，重试时保持不变，使状态机只执行一次。客户端一次只发一个请求，编号逐个增大。',
    ),
    leaseRead: term(
      '租约读',
      '由领导者独自响应的读取，期限是一个选举超时，从发出多数派接受的那次心跳算起。只有这些成员在此期间拒绝投票，且时钟漂移有上限、领导者为它留出余量时才安全。',
    ),
    pipelining: term('流水线', '不等之前的条目得到确认，就继续发送后面的条目。'),
    batching: term('批处理', '用一条消息或一次 fsync 处理多个条目。'),
  },
};
