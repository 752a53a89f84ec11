import type { FactWordings } from '#analysis/build-raft/explain/wording.ts';

export const DISK_FACTS = {
  'won-term-twice': {
    text: '{member} 第二次成为任期 {term} 的领导者，因此可能创建两个索引和任期相同、内容却不同的条目。',
    headline: ['{member} 在任期 {term} ', '第二次当选。'],
    question: '靠什么防止 {member} 再次领导它已经赢得过的任期？',
  },
  'committed-unsaved': {
    text: '{member} 提交条目 {index}（{entry}）时，{size} 块磁盘中有 {count} 块保存了它，未达到多数派。',
    headline: ['{member} 提交了条目 {index}，', '但 {size} 块磁盘中有 {count} 块保存了它。'],
  },
  'saved-entry-replaced': {
    text: '一次写盘从 {member} 的磁盘上删除了已提交的条目 {index}（{entry}）。现在 {size} 块磁盘中有 {count} 块保存了它。',
    headline: ['条目 {index} 已提交，', '但现在 {size} 块磁盘中有 {count} 块保存了它。'],
    question: '如果尚未完成的写盘还可能覆盖某个条目，它在磁盘上算安全吗？',
  },
  'write-storm': {
    text: '{member} 在一秒内从 onPersisted 发起了超过 10,000 次写盘。',
    headline: ['{member} 发起了', '过多的写盘。'],
    question: '即使状态没有变化，onPersisted 是否也会再次写盘？',
  },
  'during-persisted': {
    text: '当时 {member} 正在处理写盘完成事件（标记 {tag}）。',
  },
  'voted-unsaved': {
    text: '{member} 响应 {candidate} 时，它在任期 {term} 的投票只在内存中，还不在磁盘上。',
  },
  'won-unsaved': {
    text: '{member} 赢得任期 {term} 时，它投给自己的那一票只在内存中，还不在磁盘上。',
  },
  'answered-in-unsaved-term': {
    text: '{member} 确认条目 {index} 时，新任期 {term} 只在内存中，还不在磁盘上。而只有这个任期才能阻止之前的领导者替换该条目。',
  },
  'vote-lost': {
    text: '随后 {member} 崩溃，磁盘上的 currentTerm 为 {savedTerm}，votedFor 为 {savedVote}。',
  },
  'acknowledged-unsaved': {
    text: '{leader} 计入了 {member} 的一条响应，但发出响应时，条目 {index} 只在 {member} 的内存中，还不在磁盘上。',
  },
  'counted-unclaimed': {
    text: '条目 {index} 只在 {member} 的内存中，还不在磁盘上。{member} 的响应并未确认该条目，{leader} 却计入了这个副本。',
    question: '这条响应确认的是哪个任期的哪些条目？',
  },
  'own-copy-unsaved': {
    text: '{member} 自己的条目 {index} 只在内存中，还不在磁盘上，所以这个副本还不能计入。',
  },
  'only-in-memory': {
    text: '在 {members:list} 上，条目 {index} 只在内存中，还不在磁盘上。',
    question: '领导者如何知道某个副本在断电后仍然存在？',
  },
  'entry-lost': {
    text: '随后 {member} 崩溃，丢失了条目 {index}。',
  },
  'write-not-started': {
    text: '那次修改之后，{member} 既没有调用 persist，也没有调用 persistLater。',
    question: '哪些修改必须先由 {member} 保存，才能被任何成员依赖？',
  },
  'write-predates-change': {
    text: '标记为 {tag} 的写盘完成后，{member} 就继续往下执行了，但这次写盘在该修改之前就已开始。',
    question: '完成的写盘包含的是哪个时刻的状态？写盘开始之后的修改又由谁来保存？',
  },
  'write-unfinished': {
    text: '{member} 已经用 persistLater 发起写盘，但写盘尚未完成。',
    question: '{member} 如何得知这次写盘已经完成？哪些事情必须等到那时再做？',
  },
  'answered-during-write': {
    text: '当时 {member} 在响应一条后来的消息，而条目 {index} 仍在写盘。',
    question: '写盘期间收到心跳或重复的消息时，{member} 最多可以确认到哪个索引？',
  },
  'write-was-earlier': {
    text: '标记为 {tag} 的写盘刚刚完成，但它开始时 {member} 还没有条目 {index}。',
    question: '如果日志在写盘完成前变长了，这次写盘包含哪些条目？',
  },
  'write-was-replaced': {
    text: '标记为 {tag} 的写盘刚刚完成，但它写入的是另一个条目 {index}（{entry}），{member} 此后已将其替换。',
    question: '如果写盘开始后日志被截断过，写盘完成还能证明什么？',
  },
  'disk-has-replaced': {
    text: '{member} 的磁盘上仍是另一个条目 {index}（{entry}），因为替换它的写盘尚未完成。',
    question: '替换条目之后，{member} 可以认为日志的哪一部分已经保存？',
  },
} as const satisfies FactWordings;

export const DISK_TITLES = {
  'unsaved-vote': '投票者在磁盘卡住时崩溃',
  'unsaved-candidacy': '候选者在磁盘卡住时崩溃',
  'unsaved-entries': '条目等待卡住的磁盘',
  'replaced-write': '条目在写盘期间被替换',
  'slow-disks': '磁盘缓慢时领导者更替',
  'recovery-from-slow-disks': '多数派从磁盘缓慢中恢复',
  'unsaved-snapshot': '跟随者在保存快照时崩溃',
  'snapshots-on-slow-disks': '磁盘缓慢时压缩日志',
};
