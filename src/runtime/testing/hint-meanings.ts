/** The meaning of each takeover hint, as a predicate that does not know the correct choice. */

import type { HintFacts } from '#runtime/testing/hint-facts.ts';

type Predicate = (facts: HintFacts, index: number) => boolean;

/** A general claim about Raft that is false under all rules. */
const misconception: Predicate = () => false;

/** `#` stands for a number. `index` is the commit index that the choice proposes. */
export const HINT_MEANINGS: readonly (readonly [english: string, chinese: string, Predicate])[] = [
  [
    'I have not voted in its term, and its log is not behind mine.',
    '我在它的任期还没投过票，而且它的日志不比我的旧。',
    (f) => !f.hasVoted && !f.isLogAhead,
  ],
  [
    'I have already voted in its term, or my log is more up-to-date.',
    '我在它的任期已经投过票，或者我的日志比它的新。',
    (f) => f.hasVoted || f.isLogAhead,
  ],
  [
    'I already voted for it, and its log is not behind mine.',
    '我已经把票投给了它，而且它的日志不比我的旧。',
    (f) => f.votedForSender && !f.isLogAhead,
  ],
  [
    'I voted for a different candidate, or my log is more up-to-date.',
    '我投的是另一个候选者，或者我的日志比它的新。',
    (f) => f.votedForOther || f.isLogAhead,
  ],
  ['Only a granted vote needs a response.', '只有同意投票时才需要响应。', misconception],
  [
    'I know of no active leader, and its log is not behind mine.',
    '据我所知没有活跃的领导者，而且它的日志不比我的旧。',
    (f) => !f.hasActiveLeader && !f.isLogAhead,
  ],
  [
    'I know of no active leader, but my log is more up-to-date.',
    '据我所知没有活跃的领导者，但我的日志比它的新。',
    (f) => !f.hasActiveLeader && f.isLogAhead,
  ],
  [
    'The leader was active a moment ago (CheckQuorum).',
    '领导者刚刚还是活跃的（CheckQuorum）。',
    (f) => f.hasActiveLeader,
  ],
  [
    'Its term has no leader yet, and its log is not behind mine.',
    '它的任期还没有领导者，而且它的日志不比我的旧。',
    (f) => !f.termHasLeader && !f.isLogAhead,
  ],
  [
    'Its term already has a leader, or my log is more up-to-date.',
    '它的任期已经有领导者，或者我的日志比它的新。',
    (f) => f.termHasLeader || f.isLogAhead,
  ],
  [
    'Its term is current, and its log is not behind mine.',
    '它的任期没有过期，而且它的日志不比我的旧。',
    (f) => !f.isStale && !f.isLogAhead,
  ],
  [
    'Its term is stale, or my log is more up-to-date.',
    '它的任期已经过期，或者我的日志比它的新。',
    (f) => f.isStale || f.isLogAhead,
  ],
  [
    'Its term is current, but my log is more up-to-date.',
    '它的任期没有过期，但我的日志比它的新。',
    (f) => !f.isStale && f.isLogAhead,
  ],
  ['Its term is stale.', '它的任期已经过期。', (f) => f.isStale],
  ['A quorum voted for me.', '多数派支持我。', (f) => f.hasWon],
  [
    'I need more votes and can still get them.',
    '我的票还不够，但仍有可能凑够。',
    (f) => !f.hasWon && !f.hasLost,
  ],
  [
    'A quorum would vote for me, so I can start an election.',
    '多数派愿意投票给我，我可以发起选举。',
    (f) => f.hasWon,
  ],
  [
    'I need more pre-votes and can still get them.',
    '我的预投票还不够，但仍有可能凑够。',
    (f) => !f.hasWon && !f.hasLost,
  ],
  ['Too many members rejected me.', '拒绝我的成员太多了。', (f) => f.hasLost],
  ['I can try again when my timer runs out.', '选举超时后我可以再试一次。', (f) => !f.hasWon],
  ['Its term is higher than mine.', '它的任期比我的高。', (f) => f.isHigher],
  ['I have the preceding entry.', '前一个条目我有。', (f) => f.hasEntry],
  ['I do not have the preceding entry.', '前一个条目我没有。', (f) => !f.hasEntry],
  ['It is safe to store them later.', '以后再存也是安全的。', misconception],
  ['The leader does not need a response.', '领导者不需要响应。', misconception],
  ['I have that entry.', '那个条目我有。', (f) => f.hasEntry],
  ['I do not have that entry.', '那个条目我没有。', (f) => !f.hasEntry],
  [
    'My answer does not affect which entries it sends.',
    '我的响应不影响它发送哪些条目。',
    misconception,
  ],
  ['It was elected in my term.', '它是在我的任期当选的。', (f) => f.isFromLeaderOfTerm],
  [
    'Its term is stale, so it needs to step down.',
    '它的任期已经结束，应该让它知道。',
    (f) => f.isStale,
  ],
  ['An acknowledgment promises nothing.', '确认不代表任何承诺。', misconception],
  [
    'Only the current leader gets a response.',
    '只有现任领导者才会得到响应。',
    (f) => !f.answersStaleLeaders,
  ],
  [
    'Its term is stale, and PreVote or CheckQuorum is on.',
    '它的任期已经过期，而且开启了 PreVote 或 CheckQuorum。',
    (f) => f.isStale && (f.rules.preVote || f.rules.checkQuorum),
  ],
  ['An earlier claim to leadership takes priority.', '谁先争取领导权，谁就优先。', misconception],
  ['It has already won this term.', '它已经赢得了这个任期。', (f) => f.isFromLeaderOfTerm],
  ['Our logs match at an earlier index.', '再往前，我们的日志是一致的。', (f) => f.isRejection],
  ['An entry counts once I have sent it.', '条目只要发出去就算数。', misconception],
  ['It will fetch the missing entries itself.', '它会自己来取缺少的条目。', misconception],
  ['I do not have its last entry.', '它的最后一个条目我没有。', (f) => !f.hasEntry],
  ['I already have its last entry.', '它的最后一个条目我已经有了。', (f) => f.hasEntry],
  ['A leader’s data is always current.', '领导者的数据总是最新的。', misconception],
  ['Another member may be the leader by now.', '现在的领导者可能已经是别人。', (f) => f.voters > 1],
  ['It can serve the read without me.', '没有我，它也能完成这次读取。', misconception],
  [
    'I remain the leader, and a quorum must store it.',
    '我继续担任领导者，而它需要多数派保存。',
    (f) => !f.isTransferring,
  ],
  ['I am the leader, so my writes are final.', '我是领导者，我写的就是定论。', misconception],
  ['I am giving up leadership.', '我正在交出领导权。', (f) => f.isTransferring],
  [
    'The leader requested it, and I am ready.',
    '领导者要我这样做，而且我已准备好。',
    (f) => !f.mustApplyFirst,
  ],
  [
    'I must first apply a membership change or snapshot.',
    '我必须先应用成员变更或快照。',
    (f) => f.mustApplyFirst,
  ],
  [
    'No quorum has acknowledged a later entry of my term.',
    '多数派还没有确认本任期更靠后的条目。',
    (f, index) => f.lastOnQuorum <= index,
  ],
  [
    'It is my term’s last entry on a quorum (# of #).',
    '它是多数派已保存的本任期最后一个条目（#/#）。',
    (f, index) => f.lastOnQuorum === index,
  ],
  ['No quorum is needed; # of # is enough.', '不需要多数派，#/# 就够了。', misconception],
];
