/** The facts that lead up to the violation of a safety rule. */

import type { FactWordings } from '#analysis/build-raft/explain/wording.ts';

export const CAUSES = {
  // The call that broke the rule
  'during-message': {
    text: '当时 {member} 正在处理一条 {type} 消息，它是 {sender} 在任期 {senderTerm} 发出的。',
  },
  'during-timer': {
    text: '当时 {member} 正在处理计时器 "{name}"。',
  },
  'during-request': {
    text: '当时 {member} 正在处理客户端 {client} 的请求。',
  },
  'during-restart': {
    text: '当时 {member} 正在崩溃后重启。',
    question: 'onStart 在崩溃之后也会执行。状态中的哪些部分必须保持原样？',
  },

  // A repeated call
  'state-differs': {
    text: '第一次调用后，{field} 是 {first}；第二次调用后是 {second}。',
  },
  'effect-differs': {
    text: '第一次调用执行了操作 {first}，第二次执行的是 {second}。',
  },
  'effect-missing': {
    text: '第一次调用执行了操作 {first}，第二次没有。',
  },
  'effect-added': {
    text: '第二次调用执行了操作 {second}，第一次没有。',
  },
  'repeat-failed': {
    text: '第一次调用成功了，第二次却失败了：{detail}',
  },

  // Votes
  'vote-cast': {
    text: '{member} 此前已在任期 {term} 投票给 {candidate}。',
  },
  'campaigned-in-same-term': {
    text: '{member} 发起了选举，却没有增加 currentTerm，任期仍然是 {term}。',
    question: '成员发起选举时，首先必须做什么？',
  },
  'voted-twice': {
    text: '{member} 在该任期先投票给 {first}，又投给了 {second}。',
    question: '第二个投票请求到达时，{member} 怎样才能知道自己已经投过票？',
  },
  'voted-across-restart': {
    text: '{member} 投票给 {first}，重启之后又在同一任期投给了 {second}。',
    question: '重启之后，{member} 对自己的第一次投票还知道些什么？',
  },
  'vote-unrecorded': {
    text: '{member} 投票给 {candidate} 时，它的 votedFor 并没有变成 {candidate}。',
  },
  'own-vote-unrecorded': {
    text: '{member} 成为候选者时，它的 votedFor 并没有变成 {member}。',
  },
  'elected-by-minority': {
    text: '{leader} 成为了领导者，但在任期 {term}，{size} 个成员中只有 {count} 个投票给它：{voters:list}。',
    question: '{leader} 统计了哪些选票？在 {size} 个成员中它需要多少票？',
  },
  'elected-alone': {
    text: '{leader} 成为了领导者，但在任期 {term} 没有任何其他成员投票给它。',
    question: '{leader} 统计了哪些选票？它需要多少票？',
  },
  'kept-leading': {
    text: '{leader} 原是任期 {from} 的领导者，进入任期 {term} 时仍保留了这个角色。',
    question: '更高的任期对领导者自己的角色意味着什么？',
  },
  'won-as-follower': {
    text: '{leader} 成为领导者时是跟随者，而不是候选者。',
    question: '选票可能在选举结束后才到达。成员处于哪种角色时才可以统计它？',
  },
  'started-as-leader': {
    text: '{leader} 在重启时直接让自己成为了任期 {term} 的领导者。',
    question: '持久状态能证明一次选举的结果吗？',
  },
  'late-vote': {
    text: '{leader} 在任期 {term} 收到了 {voter} 在任期 {voteTerm} 投出的选票。',
    question: '响应可能延迟任意长的时间。{leader} 如何知道一张选票属于哪次选举？',
  },
  'earlier-vote': {
    text: '{leader} 曾在更早的选举（任期 {voteTerm}）中收到 {voter} 的选票。',
    question: '{leader} 发起下一次选举时，之前收集的选票怎么样了？',
  },
  'repeated-vote': {
    text: '{leader} 不止一次收到了 {voter} 的选票。',
    question: '网络可能把一条消息送达两次。{leader} 统计的是响应，还是投票的成员？',
  },
  'won-on-refusal': {
    text: '使 {leader} 成为领导者的那条响应来自 {voter}，而它拒绝了投票。',
    question: '{leader} 把哪些响应算作选票？',
  },
  'won-on-unbacked-message': {
    text: '{leader} 凭 {voter} 的一条 {type} 消息当选，而后者在任期 {voteTerm} 发送它时，votedFor 是 {votedFor}。',
    question: '那条消息是这次选举的选票吗？如果是，{voter} 把这次投票记录在哪里？',
  },
  'voted-on-old-write': {
    text: '任期 {writeTerm} 的一次磁盘写入完成时，{voter} 向 {leader} 发送了任期 {term} 的选票。此时它的 votedFor 已是 {votedFor}。',
    question: '写入期间任期可能改变。等待这次写入的响应属于哪个任期？',
  },
  'tally-carried-over': {
    text: '{leader} 发起任期 {term} 的选举时，{field} 中仍有 {voter}，这是它之前收到 {type} 消息时加入的。',
    question: '选举开始时，{field} 中应该有哪些成员？',
  },
  'voted-for-older-log': {
    text: '{voter} 投票给了 {leader}，但它自己最后一个条目（索引 {voterIndex}，任期 {voterTerm}）的任期高于候选者的（索引 {lastIndex}，任期 {lastTerm}）。',
    question: '你的代码在每次投票之前都比较了两份日志吗？它如何判断哪一份比较新？',
  },
  'voted-for-shorter-log': {
    text: '{voter} 投票给了 {leader}，但两份日志都以任期 {lastTerm} 结尾，而它自己的更长（最后的索引是 {voterIndex}，候选者是 {lastIndex}）。',
    question: '你的代码在每次投票之前都比较了两份日志吗？它如何判断哪一份比较新？',
  },
  'misreported-log': {
    text: '{leader} 的投票请求带有索引 {sentIndex} 和任期 {sentTerm}，这与它日志的结尾不符。',
    question: '候选者是如何算出自己最后一个条目的索引和任期的？',
  },
  'votes-were-fair': {
    text: '{voters:list} 投票给了 {leader}，而 {leader} 的日志（最后的索引是 {lastIndex}，任期 {lastTerm}）至少和每个投票者的一样新。',
  },

  // Changes to a log
  'obeyed-old-term': {
    text: '{member} 已处于任期 {term}，却根据 {sender} 在任期 {senderTerm} 发出的消息修改了日志的索引 {index}。',
    question: '从这条消息的任期，{member} 能对发送者得出什么结论？',
  },
  'obeyed-non-leader': {
    text: '{member} 根据 {sender} 的消息修改了日志的索引 {index}，而 {sender} 发出消息时并不是领导者。',
    question: '你的哪些计时器和处理函数会发送条目？领导者退位之后，它们还可能执行吗？',
  },
  'dropped-without-conflict': {
    text: '{member} 根据 {sender} 的消息删除了条目 {index}，但发送者的日志与这个条目并不冲突。',
    question:
      '消息可能乱序到达。如果一条消息的条目比跟随者的日志结束得早，后面的条目应该怎样处理？',
  },
  'dropped-unprompted': {
    text: '{member} 在处理 {sender} 发来的 {type} 消息时删除了条目 {index}，而这条消息不带任何条目。',
    question: '条目可能已经提交，而 {member} 并不知道。成员只有看到什么证据才可以删除条目？',
  },
  'dropped-on-start': {
    text: '{member} 在重启时删除了条目 {index}。',
    question: '重启之后，{member} 能分辨哪些条目已被领导者计入多数派吗？',
  },
  'stored-after-conflict': {
    text: '{member} 保存了来自 {sender} 的条目 {index}，却保留了自己的条目 {differing}，而后者与发送者的日志冲突。',
    question: '跟随者如何发现自己的某个条目与领导者的日志冲突？发现之后必须怎么做？',
  },
  'kept-after-conflict': {
    text: '{member} 用来自 {sender} 的条目替换了自己的条目 {index}，却保留了旧条目之后的那些条目。',
    question: '如果一个条目与领导者的日志冲突，它之后的条目又会怎样？',
  },
  'stored-elsewhere': {
    text: '{member} 根据 {sender} 的消息把（{entry}）保存在索引 {index}，但发送者的日志在该位置并不是这个条目。',
    question:
      '即使消息重复到达，或者跟随者的日志比预期的更长或更短，每个条目是否仍会原样保存在正确的索引上？',
  },
  'created-by-non-leader': {
    text: '{member} 在不是领导者时创建了条目 {index}（{entry}）。',
    question: '哪些成员可以创建条目？其他成员收到请求时应该怎么做？',
  },
  'created-with-other-term': {
    text: '{member} 在担任任期 {term} 的领导者时，在索引 {index} 写入了（{entry}）。',
    question: '条目的任期说明了它的什么来历？',
  },
  'entry-written': {
    text: '{member} 在任期 {term} 把（{entry}）保存在索引 {index}。',
  },

  // Commits
  'committed-by': {
    text: '{member} 在任期 {term} 提交了条目 {index}，当时 {holders:list} 保存了该条目。',
  },
  'committed-old-term': {
    text: '{member} 作为任期 {term} 的领导者提交了条目 {index}，当时 {holders:list} 保存了该条目。这个条目来自任期 {entryTerm}，且没有任期 {term} 的条目与它一同提交。',
    question: '这个条目已在多数派上，却仍可能被替换。对哪些条目来说，只统计副本数就足够了？',
  },
  'committed-unmatched': {
    text: '{member} 是在收到 {sender} 的消息后提交的，但发送者的日志在索引 {index} 并不是（{entry}）。',
    question: '处理完这条消息，{member} 能确定自己的日志有多少与领导者一致？',
  },
  'commit-sent-unchecked': {
    text: '{member} 的日志只到索引 {agreed} 与 {sender} 一致，但 {sender} 在不带条目的 {type} 消息中发送了提交索引 {commitIndex}，{member} 直接采用了它。',
    question: '跟随者只能提交已确认与领导者一致的条目。这条消息中的提交索引受什么限制？',
  },
  'committed-past-message': {
    text: '这条消息只覆盖到索引 {covered}，{member} 却把 commitIndex 提高到了 {commitIndex}。',
    question: '消息末尾之后的条目可能来自之前的领导者。跟随者最多能按 leaderCommit 提交到哪里？',
  },
  'previous-unmatched': {
    text: '消息的 prevLogIndex 是 {index}，prevLogTerm 是 {term}。{member} 的日志中没有这样的条目，却仍然按这条消息执行了。',
    question: '跟随者在提交或确认任何条目之前，AppendEntries 必须先通过什么检查？',
  },
  'kept-from-old-term': {
    text: '{member} 使用了 extra.{field} 的值 {index}。这个值是在任期 {oldTerm} 设置的，进入任期 {term} 时没有重置。',
    question: '新领导者的日志可能不同。任期 {oldTerm} 留下的值，到了任期 {term} 还有意义吗？',
  },
  'failed-beyond-log': {
    text: '{member} 刚把 commitIndex 设为 {commitIndex}，但它的日志只到索引 {lastIndex}。',
    question: '{member} 能确定自己的日志有多少与领导者一致？',
  },
  'previous-beyond-log': {
    text: '消息的 prevLogIndex 是 {index}，但 {member} 的日志只到索引 {lastIndex}。',
    question: '如果跟随者在 prevLogIndex 处没有条目，应该怎么做？',
  },
  'committed-ahead': {
    text: '{member} 根据 {sender} 的消息提交了条目 {index}，而发送者自己的 commitIndex 只有 {commitIndex}。',
    question: '跟随者如何得知一个条目已经提交？',
  },
  'misreported-commit': {
    text: '{leader} 把这条消息的 {field} 设成了 {claimed}，但它自己的 commitIndex 只有 {commitIndex}。',
    question: '领导者可以把哪个索引宣布为已提交？',
  },
  'committed-without-leader': {
    text: '{member} 提交条目 {index} 时不是领导者，也没有在处理来自领导者的消息。',
    question: '不是领导者的成员怎样才能知道一个条目已经提交？',
  },
  'kept-conflict': {
    text: '{sender} 向 {member} 发送了索引 {index} 上的另一个条目，{member} 报告成功，却保留了自己的（{entry}）。',
    question: '跟随者在某个索引上已有条目，但任期不同时，必须怎么做？',
  },
  'counted-wrongly': {
    text: '{leader} 把 {member} 的 matchIndex 设为 {matchIndex}，但 {member} 并没有领导者日志中的条目 {index}。',
    question: '请求发出之后，两份日志都可能变化。一条响应究竟确认了哪些条目？',
  },
  'acknowledged-past-message': {
    text: '{member} 确认了索引 {claimed}，但它所响应的消息只覆盖到索引 {covered}。',
    question: '消息末尾之后的条目可能来自之前的领导者。跟随者可以确认到哪个索引？',
  },
  'counted-past-reply': {
    text: '{member} 的响应只确认到索引 {claimed}，所以领导者记录的更高索引另有来源。',
    question: '请求还在传输时，领导者的日志和 nextIndex 都可能变化。新的 matchIndex 应该从哪里来？',
  },
  'counted-too-few': {
    text: '按照 {leader} 自己的 matchIndex，算上它自己，{size} 个成员中只有 {count} 个拥有条目 {index}，而多数派需要 {majority} 个。',
    question: '{leader} 如何算出 {size} 个成员中多数派都已拥有的最高索引？',
  },
  'match-indexes': {
    text: '它的各个 matchIndex 为 {indexes:list}，它自己的日志截至索引 {lastIndex}。',
  },
  'counted-old-reply': {
    text: '{leader} 在任期 {term} 把 {member} 的 matchIndex 设为 {matchIndex}，依据的却是 {member} 在任期 {replyTerm} 发出的响应。',
    question: '来自其他任期的响应，能说明领导者现在这份日志的什么情况？',
  },
  'counted-in-old-term': {
    text: '{leader} 为 {member} 记录的 matchIndex {matchIndex} 来自任期 {term}，而 {member} 并没有领导者日志中的条目 {index}。',
    question: '成员再次成为领导者的那一刻，对其他成员的日志知道些什么？',
  },

  // Applying
  'applied-before-crash': {
    text: '{member} 在崩溃前应用过这个条目，但重启会清空状态机。',
    question: '状态机在崩溃后不会保留。你的哪些数据描述的是状态机，却保留了下来？',
  },
  'first-applied': {
    text: '{member} 此前已在索引 {index} 应用过同一个请求。',
  },
  'elected-between': {
    text: '其间，{member} 成为了任期 {term} 的领导者。',
    question: '新领导者对自己当选之前应用过的请求知道些什么？',
  },
  'older-request-between': {
    text: '同一客户端更早的请求 {seq} 位于两份副本之间，在索引 {index}。',
  },
  'changed-on-skip': {
    text: '{member} 跳过了条目 {index}，却仍然修改了 extra.{field}。',
    question: '跳过某个客户端的旧请求之后，{member} 应该记住该客户端的哪些信息？',
  },
  'result-was-empty': {
    text: '客户端 {client} 的请求 {seq}（索引 {index}）的结果是空字符串。',
    question: '你的去重检查能区分“结果为空”和“没有结果”吗？',
  },
  'newer-request-between': {
    text: '同一客户端的请求 {seq} 位于两份副本之间，在索引 {index}。',
    question: '同一客户端的旧请求可能比新请求晚到。这时你的代码如何认出它？',
  },

  // Replies
  'replied-before-commit': {
    text: '{member} 发出响应时，这次写入位于它日志的索引 {index}，而它的 commitIndex 是 {commitIndex}。',
  },
  'replied-without-entry': {
    text: '{member} 发出响应时，这次写入并不在它的日志中。',
    question: '{member} 为什么认为这个请求已经完成？',
  },
  'replied-after-overwrite': {
    text: '{member} 曾把这次写入保存在索引 {index}，但发出响应时该条目已不在日志中。',
    question: '某个索引提交时，{member} 如何知道那里仍是当初放入的请求？',
  },
  'replied-to-repeat': {
    text: '这次写入此前已在索引 {index} 生效，{member} 响应的是它的重发。',
    question: '如果键在首次执行之后变了，重复的写入应得到哪个结果？',
  },
  'missed-write': {
    text: '这次读取漏掉了索引 {index} 的写入（{command}），而客户端 {client} 此前已收到它的确认。',
  },
  'newer-value-seen': {
    text: '客户端 {client} 此前已经看到了较新的值 "{value}"。',
  },
  'read-from-non-leader': {
    text: '{member} 响应时并不是领导者。',
    question: '成员怎样才能知道自己的状态机包含全部已确认的写入？',
  },
  'read-after-waiting': {
    text: '{member} 不是领导者。它暂缓了这次读取，在 lastApplied 为 {lastApplied} 时作出了响应。',
    question:
      '{member} 等待的是哪个索引？这个索引从何而来？它是否涵盖了这次读取开始前已完成的所有写入？',
  },
  'read-from-old-leader': {
    text: '{member} 以任期 {term} 的领导者身份作出响应，但 {leader} 此前已赢得任期 {laterTerm}。',
    question: '{member} 有什么证据表明，读取到达之后自己仍是领导者？',
  },
  'read-at-once': {
    text: '读取请求一到达，{member} 就作出了响应，没有先向多数派确认自己的领导者身份。',
  },
  'read-on-old-reply': {
    text: '{member} 收到 {peer} 的响应后就放行了读取，但这条响应对应的消息是在读取到达之前发出的。',
    question: '这样的响应无法证明读取到达之后的情况。{member} 如何区分它和对之后消息的响应？',
  },
  'read-on-few-replies': {
    text: '读取到达之后，算上 {member} 自己，{size} 个成员中只有 {count} 个确认过它的任期。',
    question:
      '{member} 把哪些响应算作确认？它会不会把同一个成员算两次，或者把早于读取的响应也算进去？',
  },
  'read-before-catching-up': {
    text: '{member} 以任期 {term} 的领导者身份作出响应，它的 commitIndex 是 {commitIndex}，而条目 {index} 已在更早的任期提交。',
    question: '新领导者拥有全部已提交的条目。它到什么时候才知道具体是哪些？',
  },
  'read-despite-applying': {
    text: '{member} 响应时已经应用了条目 {index}，因此它的状态机中有较新的值。',
    question: '这个响应里的值从何而来？它是什么时候读出的？',
  },
  'read-before-applying': {
    text: '{member} 响应时已提交条目 {index}，但它的 lastApplied 是 {lastApplied}。',
    question: '状态机必须包含哪些条目，才能响应这次读取？',
  },
} satisfies FactWordings;
