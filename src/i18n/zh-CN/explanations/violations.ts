/** The facts that state how a safety rule was broken. */

import type { FactWordings } from '#analysis/build-raft/explain/wording.ts';

export const VIOLATIONS = {
  // Handlers
  exception: {
    text: '{member} 上的处理函数抛出了异常：{detail}',
    headline: ['{member} ', '抛出了异常。'],
    question:
      '出错那一行的名称都和 API 中的拼写一致吗？如果这一行读取了超出日志范围的索引，该索引来自之前的哪条消息？',
  },
  'invalid-state': {
    text: '{member} 上的处理函数返回后，state 中有不合法的值：{detail}',
    headline: ['{member} ', '的状态不合法。'],
    question: '这次调用在哪里给该字段赋值？API 规定它是什么类型？',
  },
  'invalid-argument': {
    text: '{member} 上的处理函数向 ctx 传入了不合法的参数：{detail}',
    headline: ['{member} ', '传入了不合法的参数。'],
    question: '这个参数从何而来？API 接受哪些值？',
  },
  'invalid-answer': {
    text: '在 {member} 的一次调用中，程序输出的一行不是合法的响应：{detail}',
    headline: ['{member} ', '给出了不合法的响应。'],
    question: '程序是否每次调用只向标准输出写一行 JSON，且同时包含 state 和 effects？',
  },
  exited: {
    text: '程序在 {member} 的一次调用中退出了：{detail}',
    headline: ['{member} ', '退出了。'],
  },
  'too-slow': {
    text: '{member} 上的处理函数已被终止：{detail}',
    headline: ['{member} ', '的处理函数没有结束。'],
  },
  'out-of-memory': {
    text: '{member} 上的处理函数占用的内存过多：{detail}',
    headline: ['{member} ', '耗尽了内存。'],
    question: '这次调用中哪个数组、字符串或对象在增长？它靠什么停止增长？',
  },
  'message-storm': {
    text: '{member} 在一秒内发送了超过 10,000 条消息。',
    headline: ['{member} ', '发送的消息过多。'],
    question: '你的哪些消息会引发更多消息？这种往返靠什么结束？',
  },
  'answers-differ': {
    text: '重新加载你的代码后，重复 {member} 上的一次调用，得到了不同的结果。',
    headline: ['{member} ', '依赖状态之外的数据。'],
  },

  // Elections
  'two-leaders': {
    text: '{first} 和 {second} 都在任期 {term} 成为了领导者。',
    headline: ['{second} 是任期 {term} 的领导者，', '但 {first} 已经赢得了这个任期。'],
  },
  'term-decreased': {
    text: '{member} 从任期 {from} 退回到了任期 {to}。',
    headline: ['{member} 原本处于任期 {from}，', '却退回到了任期 {to}。'],
  },
  'vote-changed': {
    text: '{member} 把自己在任期 {term} 的选票从 {first} 改投给了 {second}。',
    headline: ['{member} 在任期 {term} 投票给 {first}，', '随后又投给了 {second}。'],
    question: '成员投票之前，votedFor 必须满足什么条件？',
  },
  'vote-cleared': {
    text: '{member} 把 votedFor 从 {first} 重置为 null，但它仍处于任期 {term}。',
    headline: ['{member} 在任期 {term} 投票给 {first}，', '却忘记了这一票。'],
  },

  // Logs
  'leader-dropped-entry': {
    text: '{member} 在担任任期 {term} 的领导者期间，丢弃了自己日志中的条目 {index}（{entry}）。',
    headline: ['{member} 是任期 {term} 的领导者，', '却丢弃了自己的条目 {index}。'],
  },
  'entries-differ': {
    text: '{member} 和 {other} 在索引 {index} 都有任期 {term} 的条目，但内容不同：{member} 的是（{entry}），{other} 的是（{otherEntry}）。',
    headline: ['{member} 和 {other} 的条目 {index} 任期相同，', '命令却不同。'],
  },
  'prefixes-differ': {
    text: '{member} 和 {other} 在索引 {index} 都有任期 {term} 的条目，但两份日志在索引 {differing} 不同：{member} 的是（{entry}），{other} 的是（{otherEntry}）。',
    headline: ['{member} 和 {other} 的条目 {index} 一致，', '条目 {differing} 却不同。'],
  },

  // Commits
  'elected-without-entry': {
    text: '条目 {index}（{entry}）已在任期 {commitTerm} 提交，但 {leader} 在缺少它的情况下成为了任期 {term} 的领导者。',
    headline: ['{leader} 是任期 {term} 的领导者，', '却缺少已提交的条目 {index}。'],
  },
  'committed-too-late': {
    text: '{member} 在任期 {commitTerm} 提交了条目 {index}（{entry}），但 {leader} 此前已在缺少它的情况下成为了任期 {term} 的领导者。',
    headline: ['{member} 提交了条目 {index}，', '但任期 {term} 的领导者没有它。'],
  },
  'two-commits': {
    text: '{member} 在索引 {index} 提交了（{entry}），而 {other} 此前已在该索引提交了（{otherEntry}）。',
    headline: ['{member} 提交了条目 {index}，', '却与 {other} 提交的不同。'],
  },
  'committed-entry-dropped': {
    text: '{member} 丢弃了条目 {index}（{entry}），而它的 commitIndex 已是 {commitIndex}。',
    headline: ['{member} 已经提交了条目 {index}，', '随后却丢弃了它。'],
  },
  'index-decreased': {
    text: '{member} 把 {field} 从 {from} 减小到了 {to}。',
    headline: ['{member} 的 {field} ', '从 {from} 退回到了 {to}。'],
    question: '消息可能迟到，新领导者知道的也可能比跟随者少。你赋的值可能比当前的值小吗？',
  },
  'commit-beyond-log': {
    text: '{member} 的 commitIndex 是 {commitIndex}，但它的日志只到索引 {lastIndex}。',
    headline: ['{member} 提交了条目 {commitIndex}，', '却没有这个条目。'],
    question: '这个成员能确定自己的日志有多少与领导者一致？',
  },
  'applied-beyond-commit': {
    text: '{member} 的 lastApplied 是 {lastApplied}，但 commitIndex 只有 {commitIndex}。',
    headline: ['{member} 应用了条目 {lastApplied}，', '却还没有提交它。'],
    question: '条目一旦应用就无法撤销。哪些条目可以安全地应用？',
  },
  'committed-on-minority': {
    text: '{member} 提交条目 {index}（{entry}）时，{size} 个成员中只有 {count} 个拥有它：{holders:list}。',
    headline: ['{member} 提交了条目 {index}，', '但 {size} 个成员中只有 {count} 个拥有它。'],
  },
  'majority-lost': {
    text: '{member} 丢弃了已提交的条目 {index}（{entry}），现在 {size} 个成员中只有 {count} 个拥有它。',
    headline: ['条目 {index} 已提交，', '但现在 {size} 个成员中只有 {count} 个拥有它。'],
    question: '跟随者什么时候才可以删除日志中的条目？',
  },

  // Applying
  'applied-placeholder': {
    text: '{member} 应用了索引 0，但 log[0] 只是占位条目。第一个真正的条目的索引是 1。',
    headline: ['{member} 应用了 log[0]，', '但它只是占位条目。'],
  },
  'applied-again': {
    text: '{member} 应用了条目 {index}，而它的 lastApplied 已是 {lastApplied}。',
    headline: ['{member} 应用了条目 {index}，', '但它早已越过这个条目。'],
  },
  'applied-out-of-order': {
    text: '{member} 在同一次调用中先应用了条目 {previous}，又应用了条目 {index}。',
    headline: ['{member} ', '没有按顺序应用条目 {index}。'],
  },
  'applied-unrecorded': {
    text: '{member} 应用了条目 {index}，但调用结束时 lastApplied 是 {lastApplied}。',
    headline: ['{member} 应用了条目 {index}，', '但 lastApplied 是 {lastApplied}。'],
  },
  'entry-skipped': {
    text: '{member} 把 lastApplied 推进到了 {lastApplied}，却没有应用条目 {index}（{entry}）。它是一次写入，也不是重复的请求。',
    headline: ['{member} ', '跳过了条目 {index}。'],
    question:
      '你的代码中哪条路径会推进 lastApplied 却不调用 ctx.apply？这个条目为什么走了那条路径？',
  },
  'applied-twice': {
    text: '{member} 在索引 {index} 第二次应用了客户端 {client} 的请求 {seq}（{command}）。',
    headline: ['{member} ', '两次应用了 {command}。'],
  },

  // Clients
  'acknowledged-uncommitted': {
    text: '{member} 告诉客户端 {client} 写入（{command}）已成功，但当时没有任何成员提交它。',
    headline: ['{member} 确认了 {command}，', '但它还没有提交。'],
  },
  'stale-read': {
    text: '客户端 {client} 从 {member} 读取 {key}，得到 "{value}"，而这个值在读取开始之前就已过时。',
    headline: ['{member} 响应了对 {key} 的读取，', '返回的却是旧值。'],
  },
  'wrong-result': {
    text: '客户端 {client} 从 {member} 得到（{command}）的结果 "{value}"，而客户端操作的任何顺序都无法解释全部结果。按已提交日志的顺序，结果应是 "{expected}"。',
    headline: ['{member} 响应了 {command}，', '结果却不可能出现。'],
  },
} satisfies FactWordings;
