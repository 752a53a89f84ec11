/** The rules, facts and test titles of step 6. */

import type { FactWordings } from '#analysis/build-raft/explain/wording.ts';

export const SNAPSHOT_RULES = {
  'snapshot-integrity': {
    name: '快照完整性',
    statement: '快照保存的是截至其索引的已提交条目的执行结果',
    question: '快照的索引、任期和 store 是否对应同一个条目？',
  },
  'log-size': {
    name: '日志大小',
    statement: '成员用快照替换已应用的条目，状态不会无限增长',
    question: '无论领导者还是跟随者，每条推进 lastApplied 的路径之后都检查了 ctx.maxLog 吗？',
  },
};

export const SNAPSHOT_FACTS = {
  'snapshot-wrong-term': {
    text: '{member} 的快照标记为索引 {index}、任期 {term}，但条目 {index} 属于任期 {entryTerm}。',
    headline: ['{member} 的快照', '任期有误。'],
    question:
      '以后比较日志时，快照的任期会代替某个条目的任期。是哪个条目？你的代码又是从哪里取的任期？',
  },
  'snapshot-uncommitted': {
    text: '{member} 的快照截至索引 {index}，但还没有成员提交过这个索引。它的 lastApplied 是 {lastApplied}。',
    headline: ['{member} 的快照', '包含未提交的索引。'],
    question: '生成快照时，状态机里包含哪些条目？',
  },
  'snapshot-wrong-store': {
    text: '{member} 的快照截至索引 {index}，其中 {key}="{value}"，但应用截至该索引的条目应得到 {key}="{expected}"。',
    headline: ['{member} 的快照', '与日志不符。'],
  },
  'snapshot-of-other-index': {
    text: '快照保存的是应用完条目 {actual} 时的状态机，而不是应用完条目 {index} 时的。',
    question: '调用 ctx.dump 的那一刻，哪个索引才对应状态机的内容？',
  },
  'snapshot-received': {
    text: '{member} 是在处理 {sender} 的消息时恢复这个快照的。',
    question: '{sender} 发出的索引、任期和 store 是否相互对应？{member} 是否原样保留了这三项？',
  },
  'log-too-long': {
    text: '{member} 的日志保留了 {count} 个已应用的条目，但 ctx.maxLog 是 {maxLog}。',
    headline: ['{member} 保留了 {count} 个已应用的条目，', '超过了上限 {maxLog}。'],
  },
  'no-snapshot': {
    text: '它的 lastApplied 是 {lastApplied}，而且还没有快照。',
  },
  'snapshot-behind': {
    text: '它的 lastApplied 是 {lastApplied}，而快照只到索引 {index}。',
  },
  'state-too-large': {
    text: '向三个键写入 {writes} 次之后，{member} 的状态转成 JSON 有 {bytes} 字节，而上限是 {limit}。其中 {field} 占 {fieldBytes} 字节。',
    headline: ['{member} 的状态', '太大了。'],
    question: '{field} 是否随每次写入增长？其中哪些内容以后还用得到？',
  },
  'restored-backward': {
    text: '{member} 已经应用了条目 {applied}，却恢复了一个只到索引 {index} 的快照。',
    headline: ['{member} 恢复的快照', '撤销了已应用的条目。'],
    question: '快照可能迟到，也可能重复到达。什么情况下它对这个成员来说没有新内容？',
  },
  'restored-unrecorded': {
    text: '{member} 恢复了截至索引 {index} 的快照，但它的 lastApplied 仍是 {lastApplied}。',
    headline: ['{member} 恢复了快照，', '却没有推进 lastApplied。'],
    question: 'ctx.restore 只替换状态机。哪些索引必须随之更新？',
  },
  'restored-unsaved': {
    text: '{member} 恢复了截至索引 {index} 的快照，却没有把它存入 state.persistent.snapshot。',
    question: '重启之后，{member} 要从哪里找回截至索引 {index} 的条目？',
  },
  'installed-old-snapshot': {
    text: '{member} 安装了一个只到索引 {index} 的快照，而当时它的 lastApplied 已经是 {lastApplied}。',
    question: '快照可能迟到，也可能重复到达。什么情况下它对这个成员来说没有新内容？',
  },
  'dropped-after-snapshot': {
    text: '{member} 安装了索引为 {index}、任期为 {term} 的快照。它的日志在该索引处与快照一致，却丢弃了后面的条目。',
    question: '领导者可能已经把这些条目计入多数派。跟随者在什么情况下必须保留快照之后的条目？',
  },
  'kept-after-snapshot': {
    text: '{member} 安装了索引为 {index}、任期为 {term} 的快照。它在该索引处的条目属于任期 {ownTerm}，却保留了后面的条目。',
    question: '如果跟随者的条目与快照冲突，它后面的条目还可能正确吗？',
  },
  'snapshot-assumed': {
    text: '{member} 收到了索引为 {index}、任期为 {term} 的快照。它自己在该索引的条目来自任期 {ownTerm}，却认为日志一致，没有安装快照。',
    question: '日志即使足够长，也可能与快照冲突。跟随者保留自己的条目之前，必须比较什么？',
  },
  'restored-uncommitted': {
    text: '{member} 恢复了截至索引 {index} 的快照，却没有把 commitIndex 提高到该索引。',
    question: 'ctx.restore 只替换状态机。哪些索引必须随之改变？',
  },
  'log-cut-wrongly': {
    text: '{member} 保存了截至索引 {index} 的快照，而同一次调用使该索引之后的条目错位或丢失。',
    question: '截断之后，log[1] 应该是哪个条目？它在原数组中位于什么位置？',
  },
  'snapshot-moved-back': {
    text: '{member} 的快照原本截至索引 {from}，却被换成了只到索引 {index} 的旧快照。',
    question: '这份旧快照从何而来？{member} 保存较新的快照时，应该如何处理它？',
  },
  'entries-inside-snapshot': {
    text: '这条消息的 prevLogIndex 是 {previous}，而 {member} 的快照已经包含截至索引 {index} 的条目。',
    question: '如果 AppendEntries 的起点落在快照之内，你的代码会怎样处理？',
  },
  'log-shifted': {
    text: '当时 {member} 的快照截至索引 {index}，所以最后一个索引是 {lastIndex}，而 log.length 是 {length}。',
    question: '这段代码是否换算了日志索引和数组下标？它会不会访问快照之内的索引？',
  },
  'log-all-compacted': {
    text: '当时 {member} 的快照截至索引 {index}，日志里只剩占位条目 log[0]。',
    question: '所有条目都进入快照之后，这段代码用的是什么索引和任期？',
  },
  'started-unrestored': {
    text: '{member} 重启时带有截至索引 {index} 的快照，却没有调用 ctx.restore。',
    question: '重启会清空状态机。快照中的条目要怎样回到状态机里？',
  },
  'installed-unrestored': {
    text: '{member} 保存了截至索引 {index} 的快照，却没有调用 ctx.restore。',
    question: '快照中的条目已经不在日志里。它们要怎样进入状态机？',
  },
  'first-in-snapshot': {
    text: '第一份位于索引 {index}，包含在 {member} 此前恢复的快照中。',
    question: '恢复快照之后，{member} 如何知道其中包含哪些请求？',
  },
  'restored-sessions': {
    text: '{member} 此前恢复过截至索引 {index} 的快照。',
    question:
      '恢复之后，{member} 记录的各客户端最新请求及其结果，是否恰好是应用完条目 {index} 时的样子？',
  },
  'sessions-ahead': {
    text: '该快照中客户端 {client} 的序号已经是 {seq}，而它的请求 {seq} 位于快照之后的索引 {later}。',
    question: '快照中的客户端表是何时复制的？应用之后的条目时，还会修改这个对象吗？',
  },
  'sessions-not-restored': {
    text: '快照中有客户端 {client} 的记录，但恢复快照的那次调用没有把它复制到 {field}，而 {member} 应用写入时更新的正是这个字段。',
  },
  'snapshot-needed': {
    text: '{leader} 已经用快照替换了截至索引 {covered} 的条目，所以 {member} 只有安装快照才能赶上。',
    question:
      '要发给 {member} 的下一个条目已不在日志里时，{leader} 会发送什么？如果这条消息丢了呢？',
  },
  'snapshot-ignored': {
    text: '{member} 收到过快照，但仍然落后。',
    question: '是哪个条件让 {member} 没能安装领导者的最新快照？',
  },
  'snapshot-not-recorded': {
    text: '领导者的快照截至索引 {covered}，{member} 已拥有其中的全部内容，但 {leader} 为它记录的 nextIndex 仍是 {nextIndex}。',
    question: '{member} 如何响应快照（包括它已经有的快照）？这个响应又如何改变 nextIndex？',
  },
} satisfies FactWordings;

export const SNAPSHOT_TITLES = {
  'first-snapshots': '在两任领导者下压缩日志',
  'follower-behind-snapshot': '跟随者需要快照',
  'restart-from-snapshot': '所有成员从快照重启',
  'compacted-voters': '落后的候选者向已压缩日志的成员请求投票',
  'compact-after-election': '选举之后立即压缩日志',
  'late-snapshot': '旧的快照和条目迟到',
  'matching-snapshot': '跟随者收到已有的快照和条目',
  'conflicting-snapshot': '快照与更长的日志冲突',
  'conflict-after-snapshot': '紧接在快照之后的冲突',
  'retry-after-snapshot': '客户端重试已进入快照的写入',
  'compacting-leaders': '领导者更替期间的快照',
  'bounded-state': '写入 300 次后状态依然很小',
  'random-snapshots': '随机故障下的快照',
};
