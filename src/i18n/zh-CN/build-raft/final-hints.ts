/** The text above the code of each final hint. The build for courses empties this file. */

export const FINAL_HINTS: Readonly<Record<string, string>> = {
  1: '下面是选举的核心部分。在你的 RequestVote 中，`lastLogIndex` 是 `log.length - 1`，`lastLogTerm` 是该条目的任期。',
  2: '下面是跟随者通过一致性检查之后的处理，以及应用条目的循环。',
  3: '下面是这两条规则。新领导者也可以追加一个空条目 `{ term, command: null }`，让旧条目更早提交，不过测试并不要求这样做。',
  4: '正确的 `onStart` 可以只有这么短。',
  5: '如果读请求经过日志，需要改动的就只有这些。第二段对每条命令执行一次。',
  6: '下面是如何生成快照，以及如何保存自己的或领导者的快照。',
  7: '下面是领导者的改动，以及跟随者的查找过程。',
  disk: '对于第 1 到 5 步，这五处调用就够了。',
};
