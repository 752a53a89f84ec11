/** Chinese descriptions in the editor's completion list. */

import type { ApiDocs } from '#i18n/en/build-raft/api-docs.ts';

export const chineseApiDocs: ApiDocs = {
  context: {
    id: '本成员的 ID，例如 "s1"。',
    peers: '其他所有成员的 ID。集群共有 peers.length + 1 个成员。',
    send: '向另一个成员发送单向消息。消息可能丢失、延迟或重复。',
    setTimer: '在 ms 毫秒后调用一次 onTimer，并替换同名的计时器。',
    cancelTimer: '取消这个名称的计时器（如果已设置）。',
    random: '返回 [0, 1) 内的数。请用它代替 Math.random。',
    apply: '在状态机上执行该索引处的条目并返回结果。它不会更新 lastApplied。',
    read: '返回键在本成员状态机中的值，这个值可能已过时。',
    reply: '用 { ok: true, value } 或 { ok: false, leaderId } 响应客户端。',
    debug: '向调试输出添加一行，重放时可以看到。',
  },
  state: {
    persistent: '崩溃后仍保留的状态，在处理函数返回时保存。',
    volatile: '崩溃时丢失的状态。',
  },
  persistent: {
    currentTerm: '本成员见过的最高任期。初始为 0。',
    votedFor: '本成员在 currentTerm 中把票投给了谁，未投票则为 null。',
    log: '日志条目。log[0] 是占位条目，所以最后的索引是 log.length - 1。',
    extra: '你自己的、崩溃后必须保留的字段。只能是普通数据。',
  },
  volatile: {
    role: "'follower'、'candidate' 或 'leader'。",
    leaderId: '本成员所知的领导者，未知则为 null。',
    commitIndex: '已知已提交的最高索引。初始为 0。',
    lastApplied: '已应用或已跳过的最高索引。初始为 0。',
    nextIndex: '领导者接下来要发给各成员的条目的索引。',
    matchIndex: '各成员的日志中已知与领导者一致的最高索引。',
    extra: '你自己的、崩溃时丢失的字段。只能是普通数据，不能用 Map 或 Set。',
  },
  entry: {
    term: '领导者创建这个条目时的任期。',
    command: '客户端的请求，空操作则为 null。',
  },
  message: {
    type: '消息的类型，例如 RequestVote 或 AppendEntriesReply。',
    term: '发送方的 currentTerm。',
    candidateId: 'RequestVote：请求投票的候选者。',
    lastLogIndex: 'RequestVote：候选者最后一个条目的索引。',
    lastLogTerm: 'RequestVote：候选者最后一个条目的任期。',
    voteGranted: 'RequestVoteReply：候选者是否得到了这一票。',
    leaderId: 'AppendEntries：发送消息的领导者。',
    prevLogIndex: 'AppendEntries：新条目之前那个条目的索引。',
    prevLogTerm: 'AppendEntries：prevLogIndex 处条目的任期。',
    entries: 'AppendEntries：要保存的条目。心跳中为空。',
    leaderCommit: 'AppendEntries：领导者的 commitIndex。',
    success: 'AppendEntriesReply：跟随者的日志在 prevLogIndex 处是否一致。',
    matchIndex: 'AppendEntriesReply：成功时为 prevLogIndex + entries.length，否则为 0。',
  },
  request: {
    clientId: '客户端的 ID，例如 "c1"。',
    seq: '客户端给这个请求的编号：1、2、3，依此类推。',
    operation: '要执行的 put、append 或 get。',
  },
  operation: {
    type: "'put'、'append' 或 'get'。",
    key: '要读写的键。',
    value: '要写入或追加的值。get 没有这个字段。',
  },
};
