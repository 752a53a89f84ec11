/** The facts about a healthy group that makes no progress. */

import type { FactWordings } from '#analysis/build-raft/explain/wording.ts';

export const LIVENESS = {
  'field-missing': {
    text: '{member} 发送的 {type} 消息缺少标准字段 {field}，因此读取 {field} 的代码会得到 undefined。这条消息只有 {fields:list}。',
  },

  // Elections
  'no-stable-leader': {
    text: '{group:list} 正常运行且互相连通了 {seconds} 秒，却没有选出一个能维持 5 秒的领导者。',
    headline: ['多数派是健康的，', '却没有稳定的领导者。'],
  },
  'no-campaign': {
    text: '其间没有任何成员发起选举。',
    question: '跟随者收不到领导者的消息时，靠什么发起选举？',
  },
  'asks-without-campaign': {
    text: '{member} 超时并发送 {type} 消息共 {count} 次，却始终没有成为新任期的候选者。',
    question: '{member} 在等待什么响应？其他成员为什么没有发送？',
  },
  'refused-without-leader': {
    text: '距离上次收到领导者的消息已有 {seconds} 秒，{member} 仍然忽略或拒绝了 {sender} 的 {type}，尽管 {sender} 的日志至少和它自己的一样新。',
    question: '是哪个条件让 {member} 拒绝的？领导者不再发来消息之后，应该由什么来改变这个条件？',
  },
  'leader-remembered': {
    text: '自那个领导者的最后一条消息以来，{member} 的 {field} 一直是 true，没有任何计时器清除它。',
  },
  'no-timer': {
    text: '{member} 没有设置任何计时器，因此在收到消息之前什么也不会做。',
    question: '{member} 上最后执行的是哪个处理函数？在那之后，本应由什么来唤醒它？',
  },
  'started-without-timer': {
    text: '{member} 没有在 onStart 中设置计时器。',
    question: '成员启动或重启后，如果收不到领导者的消息，靠什么发起选举？',
  },
  'resigned-without-timer': {
    text: '{member} 卸任领导者时，没有重新启动选举计时器。',
    question: '有哪个计时器是跟随者需要、而领导者不需要的？',
  },
  'timer-not-renewed': {
    text: '计时器“{name}”到期后，{member} 没有再设置任何计时器。',
    question: '计时器只触发一次。如果之后没有选举成功，应该发生什么？',
  },
  'follower-keeps-sending': {
    text: '{member} 不是领导者，却不断向 {receiver} 发送 {type} 消息，后者每次都会重新设置计时器。',
    question: '{member} 会通过哪些途径不再是领导者？每一种都应该发生吗？还有什么必须随之停止？',
  },
  'timer-outlived-leader': {
    text: '{member} 已不再是领导者，但它的计时器“{name}”仍在运行，并继续发送这些消息。',
  },
  'elections-without-winner': {
    text: '连续 {count} 次选举都无人当选。',
  },
  'term-ignored': {
    text: '{member} 收到了 {sender} 发来的任期 {sentTerm}，却仍停留在任期 {term}。',
    question: '消息中的任期比自己的高时，成员首先要做什么？',
  },
  'split-vote': {
    text: '在任期 {term}，{candidates:list} 都是候选者，谁也没有得到多数派的选票。',
    question: '候选者靠什么在新任期重新发起选举，又靠什么与其他候选者错开时间？',
  },
  'fixed-timeout': {
    text: '每个候选者每次都把计时器“{name}”设为同样的 {ms} ms。',
    question: '为什么这些成员总是同时发起选举？',
  },
  'too-few-votes': {
    text: '在任期 {term}，{member} 是唯一的候选者，却仍没有得到多数派的选票。',
    question: '投票请求到达其他成员了吗？是哪个条件让它们拒绝投票？',
  },
  'vote-carried-over': {
    text: '{member} 进入任期 {term} 时，votedFor 仍和之前的任期一样是 {votedFor}。',
    question: '一张选票对投票的成员有多长时间的约束力？',
  },
  'vote-withheld': {
    text: '{member} 在任期 {term} 尚未投票，却没有投给 {candidate}，而 {candidate} 的日志（最后的索引是 {lastIndex}，任期 {lastTerm}）并不比它自己的（最后的索引是 {voterIndex}，任期 {voterTerm}）旧。',
    question: '是哪个条件让 {member} 拒绝投票？图 2 有这个要求吗？',
  },
  'majority-without-leader': {
    text: '在任期 {term}，{voters:list} 投票给了 {member}，已构成多数派，但它没有成为领导者。',
    question: '{member} 统计了哪些选票？它在等待多少票？',
  },
  'leaders-replaced': {
    text: '其间共选出了 {count} 次领导者。',
  },
  'leader-gave-up': {
    text: '{leader} 担任任期 {term} 的领导者 {ms} 毫秒后就退位了。',
    question: '{leader} 为什么放弃了领导者角色？能连通多数派的领导者应该这样吗？',
  },
  'leader-timed-out': {
    text: '{leader} 已经是领导者，却在计时器“{name}”到期时发起了新的选举。',
    question: '成员成为领导者后，选举计时器应该如何处理？',
  },
  'leader-challenged': {
    text: '{leader} 是任期 {term} 的领导者，但 {member} 在最后一次收到它的消息 {ms} 毫秒后进入了更高的任期。',
    question: '领导者正常运行时，靠什么阻止跟随者发起选举？',
  },
  'timer-not-reset': {
    text: '{member} 收到了 {leader} 的 {count} 条消息，却一直没有重置计时器“{name}”，计时器随后到期。',
  },
  'leader-silent': {
    text: '从 {member} 设置计时器“{name}”到计时器到期，{leader} 没有向它发送任何心跳。',
    question: '领导者是否一直在发送心跳？心跳间隔是否远小于最短的选举超时？',
  },
  'term-not-shared': {
    text: '{leader} 是任期 {term} 的领导者，但 {member} 处于任期 {memberTerm}。',
    question: '成员如何得知其他成员的任期更高？请求和响应都能做到这一点吗？',
  },

  // Requests
  'request-stalled': {
    text: '客户端 {client} 在 {seconds} 秒内不断向 {group:list} 发送请求（{operation} {key}），始终没有成功，而这些成员都正常运行且互相连通。',
    headline: ['多数派是健康的，', '客户端 {client} 却得不到结果。'],
  },
  'write-not-applied': {
    text: '索引 {index} 的写入已经成功，但 30 秒后 {member} 仍未应用它。',
    headline: ['条目 {index} 已提交，', '但 {member} 始终没有应用它。'],
  },
  'request-ignored': {
    text: '领导者 {leader} 收到了请求，却什么也没有做。要么 onClientRequest 没有导出，要么它没有修改 state、也没有发送任何内容就返回了。',
    question: 'onClientRequest 的定义前面有 export 吗？它在领导者上做了什么？',
  },
  'request-not-appended': {
    text: '领导者 {leader} 的日志中没有这个请求。',
    question: 'onClientRequest 在领导者上做了什么？',
  },
  'follower-behind': {
    text: '领导者 {leader} 拥有条目 {index}，但 {member} 的日志只到索引 {agreed} 与它一致。',
    question: '领导者向 {member} 发送了哪些条目？{member} 响应之后，双方各有什么变化？',
  },
  'entries-not-sent': {
    text: '{member} 最近收到的 {count} 条消息都不带条目。',
    question: '即使之前的消息丢失了，领导者靠什么把 {member} 缺少的条目发给它？',
  },
  'replicated-not-committed': {
    text: '条目 {index} 已在多数派上，但领导者 {leader} 的 commitIndex 停在 {commitIndex}。',
    question: '领导者什么时候检查条目能否提交？它统计了哪些成员的副本？',
  },
  'copy-not-recorded': {
    text: '{member} 拥有条目 {index}，但领导者为 {member} 记录的 matchIndex 停在 {matchIndex}。',
    question: '{member} 在响应中报告了哪个索引？在领导者上，你的哪个函数负责记录它？',
  },
  'commit-not-learned': {
    text: '{member} 拥有条目 {index}，但它的 commitIndex 停在 {commitIndex}。',
    question: '没有新条目可发送时，跟随者如何得知提交的进展？',
  },
  'committed-not-applied': {
    text: '{member} 已提交条目 {index}，但它的 lastApplied 停在 {lastApplied}。',
    question: 'commitIndex 会在哪些地方前进？在每个地方，接下来会发生什么？',
  },
  'applied-not-answered': {
    text: '领导者 {leader} 已在索引 {index} 应用了这个请求，但客户端没有收到成功的响应。',
    question: '你的代码在哪里响应客户端？重复的请求也会走到那里吗？',
  },
  'repeat-unanswered': {
    text: '应用这个请求之后，{leader} 又收到 {count} 次重复的请求，却始终没有用之前的结果作出响应。',
    question: '如果第一次响应丢失了，你的代码在哪里响应被识别为重复的请求？',
  },
  'read-unanswered': {
    text: '领导者 {leader} 没有完成这次读取。',
    question: '这次读取在等待什么？由谁来检查等待的条件是否已满足？',
  },
  'read-before-commit': {
    text: '领导者 {leader} 没有完成这次读取，也还没有提交任何属于自己任期 {term} 的条目。',
    question: '如果没有客户端写入，领导者如何才能提交一个自己任期的条目？',
  },

  // Endless exchanges
  'endless-exchange': {
    text: '{member} 和 {peer} 不停地响应对方的消息，却没有任何进展，导致网络中消息泛滥。',
    headline: ['{member} 和 {peer} ', '陷入了无休止的消息往返。'],
  },
  'keeps-rejecting': {
    text: '{member} 一直拒绝 prevLogIndex 为 {index} 的请求。',
  },
  'match-too-high': {
    text: '{leader} 为 {member} 记录的 matchIndex 是 {matchIndex}，但两者的日志只到索引 {agreed} 一致。',
    question: '这个 matchIndex 是怎么来的？当时 {member} 真的拥有这些条目吗？',
  },
  'counted-unconfirmed': {
    text: '{leader} 没有收到 {member} 的成功响应，就把为 {member} 记录的 matchIndex 设成了 {matchIndex}。',
    question: '任何消息都可能丢失，那么此时 {leader} 对 {member} 的日志能确定什么？',
  },
  'rejects-matching': {
    text: '{member} 的日志在索引 {index} 处与领导者一致，一致性检查本应通过。',
    question: '是哪个条件让 {member} 拒绝了请求？',
  },
  'misreported-previous': {
    text: '{leader} 发送的 prevLogTerm 是 {sentTerm}，但它自己的条目 {index} 来自任期 {term}。',
    question: 'prevLogTerm 描述的是哪个条目？',
  },
  'next-index-stuck': {
    text: '两者的日志只到索引 {agreed} 一致，但 {leader} 不断向 {member} 发送更大的 prevLogIndex。',
    question: '请求被拒绝后，nextIndex 如何变化？在下一次被拒绝之前，是否有代码撤销了这个变化？',
  },
  'hint-past-conflict': {
    text: '{member} 在拒绝响应中把 {field} 设为 {hint}，这个值无法让 {leader} 继续回退。',
    question: '{leader} 应该从哪个索引重试？{member} 是如何算出这个索引的？',
  },
  'request-empty': {
    text: '{leader} 本该向 {member} 发送条目 {index}，发出的请求却不带任何条目：prevLogIndex 为 {previous}，而领导者的日志到索引 {lastIndex} 为止。',
    question: '{leader} 如何选取请求中的条目？为什么漏掉了条目 {index}？',
  },
  'resent-on-success': {
    text: '{leader} 每收到 {member} 的一个成功响应，就再发送一个请求。它为 {member} 记录的 nextIndex 停在 {nextIndex}，而它的日志到索引 {lastIndex} 为止。',
    question: '成功的响应应当如何改变 nextIndex？什么时候就没有内容需要发送了？',
  },
  'answers-every-reply': {
    text: '{member} 每收到一条 {received}，就再发送一条 {type}。',
    question: '这条 {received} 需要响应吗？再发一次，结果会有什么不同？',
  },
} satisfies FactWordings;
