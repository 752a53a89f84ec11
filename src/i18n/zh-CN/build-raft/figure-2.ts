/** The Chinese summary of Raft in the names of the Build Raft API. */

import type { englishFigure2 } from '#i18n/en/build-raft/figure-2.ts';

export const chineseFigure2: typeof englishFigure2 = {
  about:
    '本页用你代码中的名称概括 Raft。内容与论文的图 2 对应，并补充了应对迟到和重复消息所需的检查。',
  sections: [
    {
      title: '崩溃后保留的状态（state.persistent）',
      items: [
        '`currentTerm`：本成员所知的最高任期，初始为 0。',
        '`votedFor`：本成员在该任期把票投给了谁，没投则为 null。',
        '`log`：形如 `{ term, command }` 的条目。`log[0]` 只是占位，所以最后的索引是 `log.length - 1`。',
      ],
    },
    {
      title: '崩溃后重置的状态（state.volatile）',
      items: [
        '`role` 和 `leaderId`：每个成员启动时都是跟随者，且不知道领导者是谁。',
        '`commitIndex`：已知已提交的最大日志索引，初始为 0。',
        '`lastApplied`：已应用到状态机的最大日志索引，初始为 0。',
        '`nextIndex[peer]`：领导者发给该成员的下一批条目从哪里开始。',
        '`matchIndex[peer]`：已知已复制到该成员的最大日志索引。',
      ],
    },
    {
      title: '所有成员（§5.1、§5.3）',
      items: [
        '处理 `term` 更高的消息之前，先采用该任期、清空 `votedFor` 并成为跟随者。',
        '拒绝 `term` 更低的请求，忽略任期更低的响应。每条消息都带上 `currentTerm`。',
        '只要 `lastApplied` 落后于 `commitIndex`，就把它加一，并用它调用 `ctx.apply`。',
      ],
    },
    {
      title: '跟随者和候选者（§5.2）',
      items: [
        '时长随机的选举计时器到期后，进入下一个任期并成为候选者。投自己一票，重置计时器，再向其他所有成员发送 RequestVote。',
        '本任期的每个投票者只计一次。连同自己在内得到整个集群多数派的选票，就成为领导者。',
      ],
    },
    {
      title: '收到 RequestVote（§5.2、§5.4.1）',
      items: [
        '请求包含 `term`、`candidateId`、`lastLogIndex` 和 `lastLogTerm`。响应包含 `term` 和 `voteGranted`。',
        '如果本任期已经投给了别的成员，就拒绝。',
        '如果你的日志比对方的新，也拒绝：即最后一个条目的任期高于 `lastLogTerm`，或者任期相同而索引大于 `lastLogIndex`。',
        '否则设置 `votedFor`，重置选举计时器，并投出选票。',
      ],
    },
    {
      title: '收到 AppendEntries（§5.3）',
      items: [
        '请求包含 `term`、`leaderId`、`prevLogIndex`、`prevLogTerm`、`entries` 和 `leaderCommit`。响应包含 `term`、`success` 和 `matchIndex`。',
        '只要任期不低于你的，发送者就是你的领导者。成为跟随者，并重置选举计时器。',
        '除非 `log[prevLogIndex]` 存在且任期为 `prevLogTerm`，否则拒绝请求。',
        '把 `entries` 放在该索引之后。已有的条目保持不动；一旦遇到任期不同的条目，就从那里起丢弃你余下的日志。',
        '在响应中返回 `matchIndex = prevLogIndex + entries.length`。把 `commitIndex` 提高到该值与 `leaderCommit` 中较小的一个，但绝不降低。',
      ],
    },
    {
      title: '领导者（§5.3、§5.4.2）',
      items: [
        '当选时，把每个 `nextIndex` 设为 `log.length`，每个 `matchIndex` 设为 0。',
        '用 AppendEntries 向其他每个成员发送从其 `nextIndex` 开始的日志。当选后立即发送，之后以远短于选举超时的间隔重复，没有条目也要发。',
        '把每个客户端请求连同 `currentTerm` 追加到日志，应用之后再响应。',
        '成功后，提高该成员的 `matchIndex`，并从下一个条目继续。被拒绝后，回退它的 `nextIndex` 并重发。',
        '找出既保存在多数派上、又属于 `currentTerm` 的最后一个条目，把 `commitIndex` 提高到那里。',
      ],
    },
  ],
};
