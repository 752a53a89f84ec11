/** The facts about a measure that is over its budget. */

import type { FactWordings } from '#analysis/build-raft/explain/wording.ts';

export const EFFICIENCY = {
  'put-stalled': {
    text: '{client} 的 put 在 {seconds} 秒内没有成功，因此测试无法完成测量。',
    headline: ['多数派是健康的，', 'put 却没有完成。'],
    question: '跟踪这个 put 的追加、复制、提交和响应。它停在了哪一步？',
  },
  'busy-when-idle': {
    text: '在没有客户端请求的 10 秒内，成员之间发送了 {value} 条消息，预算是 {budget} 条。',
    headline: ['集群处于空闲状态，', '却发送了 {value} 条消息。'],
  },
  'sent-on-timer': {
    text: '其中 {count} 条是 {member} 在计时器“{name}”到期时发送的，大约每 {ms} 毫秒一次。',
    question: '在一个选举超时之内，跟随者需要收到多少次心跳？',
  },
  'sent-on-many-timers': {
    text: '其中 {count} 条是 {member} 通过 {names} 个不同的计时器发送的。',
    question: '所有条目都得到确认之后，这些计时器中还有哪些是必需的？',
  },
  'sent-on-reply': {
    text: '其中 {count} 条是 {member} 在收到 {type} 消息时发送的。',
    question: '如果对方已经是最新的，还需要回应它的 {type} 吗？',
  },
  'slow-puts': {
    text: '连续 20 次 put 的耗时中位数是 {value} 毫秒，预算是 {budget} 毫秒。',
    headline: ['一条消息只需 5 毫秒，', '一次 put 却要 {value} 毫秒。'],
  },
  'put-stages': {
    text: '耗时居中的那次 put 到达后，{member} 过了 {toSend} 毫秒发出条目，又过了 {toCommit} 毫秒提交，再过了 {toReply} 毫秒响应。',
  },
  'entry-waited-for-timer': {
    text: '{member} 直到计时器“{name}”到期才发出条目。',
    question: '领导者最早可以在什么时候发出新条目？',
  },
  'entry-waited': {
    text: '最长的等待发生在 {member} 发出条目之前。',
    question: '领导者最早可以在什么时候发出新条目？',
  },
  'slow-commit': {
    text: '等待提交的时间最长，而一次往返只需 {ms} 毫秒。',
    question: '跟随者何时确认条目？领导者又在何时统计这些确认？',
  },
  'slow-reply': {
    text: '最长的等待发生在 {member} 提交条目之后。',
    question: '领导者在应用已提交的条目并响应之前，还在等什么？',
  },
  'heavy-puts': {
    text: '为了连续 20 次、每次 5,000 个字符的 put，成员之间发送了 {value} 字节，预算是 {budget} 字节。',
    headline: ['客户端写入了 100,000 字节，', '成员却发送了 {value} 字节。'],
  },
  'heavy-burst': {
    text: '为了 40 个并发的、每个 1,000 个字符的 put，成员之间发送了 {value} 字节，预算是 {budget} 字节。',
    headline: ['客户端写入了 40,000 字节，', '成员却发送了 {value} 字节。'],
  },
  'bytes-by-type': {
    text: '{count} 条 {type} 消息占了 {bytes} 字节。',
    question: '这些 {type} 消息中，哪些内容是接收方已经有的？',
  },
  'value-repeated': {
    text: '{member} 把同一个值向 {receiver} 发送了 {count} 次。',
  },
  'resent-late': {
    text: '其中 {count} 次，距离 {member} 第一次发给 {receiver} 已经超过了一次往返的时间。',
    question: '{receiver} 确认一个条目之后，下一条消息应该从哪个索引开始？',
  },
  'resent-in-flight': {
    text: '其中 {count} 次发生在一次往返之内，{member} 没有等待 {receiver} 的响应。',
    question: '又一个请求到达时，领导者如何知道哪些条目已经在传输中？',
  },
  'resent-on-reply': {
    text: '其中 {count} 次是 {member} 收到 {type} 消息后发出的，距离第一次发给 {receiver} 不超过一次往返的时间。',
    question: '响应到达时，领导者如何知道哪些条目已经发送过？',
  },
  'resent-on-timer': {
    text: '其中 {count} 次是 {member} 在计时器“{name}”到期时发出的，那时 {receiver} 还来不及确认第一次发送。',
    question: '这个计时器到期时，领导者如何知道哪些条目已经在传输中？',
  },
  'resent-after-success': {
    text: '收到 {receiver} 的成功响应后，{member} 从索引 {to} 开始重发条目，而此前 nextIndex 已经到了 {from}。',
    question: '响应到达时，后面的条目可能还在传输中。成功的响应应该让 nextIndex 变小吗？',
  },
  'costly-repair': {
    text: '为了替换 {follower} 日志中冲突的条目，{member} 和 {follower} 交换了 {value} 条消息，预算是 {budget} 条。',
    headline: ['{follower} 的日志修复了，', '却用了 {value} 条消息。'],
  },
  'endless-repair': {
    text: '交换 {value} 条消息之后，{member} 和 {follower} 的日志仍不一致，测试就此停止。预算是 {budget} 条。',
    headline: ['{value} 条消息之后，', '{follower} 的日志仍未修复。'],
  },
  'repair-stalled': {
    text: '{member} 和 {follower} 连通了 {seconds} 秒，日志却仍不一致。',
    headline: ['{seconds} 秒之后，', '{follower} 的日志仍未修复。'],
    question: '跟随者拒绝条目之后，领导者会发送什么？',
  },
  'slow-backup': {
    text: '在前 {count} 条消息期间，{follower} 没有保存 {member} 的任何条目。',
    question:
      '拒绝消息可以告诉领导者什么，让它一次跳过许多条目？日志太短和任期冲突这两种情况都要考虑。',
  },
  'constant-backup': {
    text: '在 {member} 的大部分请求中，{field} 每次只减少 {step}：从 {from} 变为 {to}，依此类推。',
  },
  'probe-repeated': {
    text: '{follower} 拒绝了 prevLogIndex {index} 之后，{member} 又发送了相同的 prevLogIndex。',
    question:
      '如果发送条目会推进 nextIndex，那么拒绝消息到达时它的值是多少？下一次尝试应该从哪里开始？',
  },
  'hint-ignored': {
    text: '{follower} 的拒绝消息带有 conflictIndex {hint}，但 {member} 没有据此回退：下一个 prevLogIndex 是 {next}。',
    question: '拒绝消息已经指明了从哪里重试。领导者收到它时，是如何确定 nextIndex 的？',
  },
  'hint-too-short': {
    text: '{follower} 拒绝 prevLogIndex {index} 时给出的 conflictIndex 是 {hint}，最多只能让领导者回退一个条目。',
    question: '跟随者一次可以排除多少个条目？日志太短和任期冲突这两种情况都要考虑。',
  },
  'slow-transfer': {
    text: '{member} 找到日志一致的位置之后，又用了 {count} 条消息，分 {batches} 批把条目复制给 {follower}。',
    question: '每条消息携带了多少个新条目？它可以携带多少个？',
  },
  'slow-failover': {
    text: '在 9 次领导者崩溃中，从崩溃到 put 成功的耗时中位数是 {value} 毫秒，预算是 {budget} 毫秒。',
    headline: ['领导者崩溃后，', '客户端要等 {value} 毫秒。'],
  },
  'failover-stages': {
    text: '在耗时居中的那次崩溃之后，过了 {toCampaign} 毫秒开始选举，又过了 {toWin} 毫秒选出领导者，再过了 {toPut} 毫秒完成 put。',
  },
  'late-campaign': {
    text: '最长的等待发生在 {member} 成为第一个候选者之前。',
    question: '跟随者错过多少次心跳之后，就可以认为领导者出了故障？',
  },
  'slow-election': {
    text: '等待 {member} 当选的时间最长，其间共有 {count} 次参选。',
    question: '各成员的选举超时是否相差得足够大，能让一个候选者在下一个开始之前完成选举？',
  },
  'slow-first-put': {
    text: '最长的等待发生在 {member} 当选之后。',
    question: '新领导者在处理客户端请求之前，还在等什么？',
  },
  starved: {
    text: '{member} 和 {outdated} 在 {value} 毫秒内一直没有领导者，预算是 {budget} 毫秒。{outdated} 的日志已经过时，而且它的时钟以三倍速运行。',
    headline: ['{member} 本可以当选，', '却有 {value} 毫秒没有领导者。'],
    question: '只有 {member} 能够当选。哪些事件推迟了它的选举超时？哪些才应该推迟？',
  },
  'futile-campaigns': {
    text: '{outdated} 发起了 {count} 次选举，{member} 发起了 {own} 次。',
  },
  'postponed-by': {
    text: '{member} 收到 {outdated} 的 {type} 消息时，推迟了自己的选举。',
  },
  'reset-without-vote': {
    text: '{member} 有 {count} 次在收到 {outdated} 的消息时重置了选举计时器，却并没有投票给它。',
    question: '根据图 2，哪两种事件会让跟随者暂不发起选举？',
  },
} as const satisfies FactWordings;
