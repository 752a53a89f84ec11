/** Chinese messages for takeover mode, in which “你” refers to the member that the user controls. */

import type {
  ManualAction,
  DecisionName,
  DefaultDecisionReason,
  ManualPromptKind,
} from '#base/manual-action.ts';
import type { DecisionPrompt, SpecialRule, VerdictView } from '#protocol/takeover.ts';
import type { TakeoverMessages } from '#i18n/en/takeover.ts';

const entries = ({ entries: sent }: DecisionPrompt): string => {
  const [first, last] = [sent[0]?.index, sent.at(-1)?.index];
  return first === last ? `条目 ${first ?? 0}` : `条目 ${first ?? 0} 到 ${last ?? 0}`;
};

const holders = ({ self, others }: DecisionPrompt, index: number): number =>
  Number(self.stable >= index) + others.filter((other) => other.index >= index).length;

const QUESTIONS: Readonly<Record<ManualPromptKind, (asked: DecisionPrompt) => string>> = {
  vote: ({ from, term, place }) =>
    `${from} 请你在任期 ${term} 投它一票。它的日志以任期 ${place.term} 的条目 ${place.index} 结尾。`,
  'pre-vote': ({ from, term, place }) =>
    `${from} 问你：在任期 ${term} 会投它吗？它的日志以任期 ${place.term} 的条目 ${place.index} 结尾。`,
  votes: ({ from, votes, majority, isPreVote }) =>
    `你发起了${isPreVote ? '预投票' : '选举'}，${from} 已响应。多数派至少 ${majority} 票；你有 ${votes.length} 票${votes.length === 0 ? '' : `，来自 ${votes.join('、')}`}。`,
  append: (asked) =>
    asked.entries.length === 0
      ? `${asked.from} 是任期 ${asked.term} 的领导者，它问你的日志里有没有任期 ${asked.place.term} 的条目 ${asked.place.index}。`
      : `${asked.from} 是任期 ${asked.term} 的领导者，发来${entries(asked)}，接在任期 ${asked.place.term} 的条目 ${asked.place.index} 后面。`,
  'old-leader': ({ from, term, self }) =>
    `${from} 自称是任期 ${term} 的领导者。你在任期 ${self.term}。`,
  'other-leader': ({ from, term, self }) =>
    term > self.term
      ? `${from} 的消息属于任期 ${term}。你在任期 ${self.term}。`
      : `${from} 说它领导任期 ${term}。`,
  commit: ({ from, place }) => `${from} 已保存到条目 ${place.index}。日志提交到哪里了？`,
  refused: ({ from, place }) => `${from} 拒绝了你发的内容：它没有你的条目 ${place.index}。`,
  snapshot: ({ from, place, self }) =>
    `${from} 发来快照，内容到条目 ${place.index} 为止。你的日志到 ${self.last.index} 结束。`,
  read: ({ from }) => `${from} 要替客户端读取。它必须先应用到日志的哪里？`,
  proposal: ({ from }) => `${from} 转来客户端要写入的内容。`,
  'timeout-now': ({ from }) => `${from} 把领导权交给你。`,
};

const CHOICES: Readonly<
  Record<
    ManualPromptKind,
    Partial<Readonly<Record<DecisionName, { readonly text: string; readonly because: string }>>>
  >
> = {
  vote: {
    grant: { text: '投它一票', because: '我在它的任期还没投过票，而且它的日志不比我的旧。' },
    refuse: { text: '拒绝', because: '我在它的任期已经投过票，或者我的日志比它的新。' },
    ignore: { text: '不响应', because: '只有同意投票时才需要响应。' },
  },
  'pre-vote': {
    grant: { text: '会投它', because: '我在它的任期还没投过票，而且它的日志不比我的旧。' },
    refuse: { text: '不会', because: '我在它的任期已经投过票，或者我的日志比它的新。' },
    ignore: { text: '不响应', because: '只有同意投票时才需要响应。' },
  },
  votes: {
    lead: { text: '开始', because: '多数派支持我。' },
    wait: { text: '等待', because: '我的票还不够，但仍有可能凑够。' },
    'step-down': { text: '放弃', because: '拒绝我的成员太多了。' },
  },
  append: {
    append: { text: '追加这些条目', because: '前一个条目我有。' },
    refuse: { text: '拒绝', because: '前一个条目我没有。' },
    acknowledge: { text: '只确认，不保存', because: '以后再存也是安全的。' },
    ignore: { text: '不响应', because: '领导者不需要响应。' },
  },
  'old-leader': {
    append: { text: '服从', because: '它是在我的任期当选的。' },
    refuse: { text: '告诉它新的任期', because: '它的任期已经结束，应该让它知道。' },
    acknowledge: { text: '只确认，不保存', because: '确认不代表任何承诺。' },
    ignore: { text: '不响应', because: '只有现任领导者才会得到响应。' },
  },
  'other-leader': {
    'step-down': { text: '转为跟随者', because: '它的任期比我的高。' },
    lead: { text: '担任该任期的领导者', because: '谁先争取领导权，谁就优先。' },
    ignore: { text: '不响应', because: '它的任期已经过期。' },
  },
  commit: {},
  refused: {
    resend: { text: '往回退，把更早的条目也发给它', because: '再往前，我们的日志是一致的。' },
    count: { text: '照样算它有', because: '条目只要发出去就算数。' },
    ignore: { text: '不响应', because: '它会自己来取缺少的条目。' },
  },
  snapshot: {
    append: { text: '安装快照', because: '它的最后一个条目我没有。' },
    acknowledge: { text: '说已接收，保留自己的日志', because: '它的最后一个条目我已经有了。' },
    ignore: { text: '不响应', because: '领导者不需要响应。' },
  },
  read: {
    answer: { text: '马上响应', because: '领导者的数据总是最新的。' },
    ask: { text: '先问其他成员', because: '现在的领导者可能已经是别人。' },
    ignore: { text: '不响应', because: '没有我，它也能完成这次读取。' },
  },
  proposal: {
    append: { text: '写入日志，发给所有成员', because: '我继续担任领导者，而它需要多数派保存。' },
    commit: { text: '写入日志，马上算作已提交', because: '我是领导者，我写的就是定论。' },
    ignore: { text: '丢弃', because: '我正在交出领导权。' },
  },
  'timeout-now': {
    campaign: { text: '马上请求投票', because: '领导者要我这样做，而且我已准备好。' },
    ignore: { text: '不响应', because: '我必须先应用成员变更或快照。' },
  },
};

const PROBE_CHOICES: (typeof CHOICES)['append'] = {
  append: { text: '有', because: '那个条目我有。' },
  refuse: { text: '没有', because: '那个条目我没有。' },
  acknowledge: { text: '照样说有', because: '我的响应不影响它发送哪些条目。' },
  ignore: { text: '不响应', because: '领导者不需要响应。' },
};

const SPECIAL_HINTS: Readonly<Record<SpecialRule, Partial<Record<DecisionName, string>>>> = {
  'leader-lease': {
    grant: '据我所知没有活跃的领导者，而且它的日志不比我的旧。',
    refuse: '据我所知没有活跃的领导者，但我的日志比它的新。',
    ignore: '领导者刚刚还是活跃的（CheckQuorum）。',
  },
  'repeated-vote': {
    grant: '我已经把票投给了它，而且它的日志不比我的旧。',
    refuse: '我投的是另一个候选者，或者我的日志比它的新。',
  },
  'known-leader': {
    grant: '它的任期还没有领导者，而且它的日志不比我的旧。',
    refuse: '它的任期已经有领导者，或者我的日志比它的新。',
  },
  'rejects-stale-vote': {
    grant: '它的任期没有过期，而且它的日志不比我的旧。',
    refuse: '它的任期已经过期，或者我的日志比它的新。',
  },
  'ignores-stale-vote': {
    grant: '它的任期没有过期，而且它的日志不比我的旧。',
    refuse: '它的任期没有过期，但我的日志比它的新。',
    ignore: '它的任期已经过期。',
  },
  'ignores-stale-leader': {
    refuse: '它的任期已经过期，而且开启了 PreVote 或 CheckQuorum。',
    ignore: '它的任期已经过期。',
  },
  'awaits-timeout': { wait: '选举超时后我可以再试一次。', 'step-down': '它的任期比我的高。' },
  'same-term-leader': { 'step-down': '它已经赢得了这个任期。' },
};

const PRE_VOTE_CHOICES: (typeof CHOICES)['votes'] = {
  ...CHOICES.votes,
  lead: { text: '开始', because: '多数派愿意投票给我，我可以发起选举。' },
  wait: { text: '等待', because: '我的预投票还不够，但仍有可能凑够。' },
};

function choicesOf({ kind, entries: sent, isPreVote }: DecisionPrompt): (typeof CHOICES)['append'] {
  if (isPreVote) return PRE_VOTE_CHOICES;
  return kind === 'append' && sent.length === 0 ? PROBE_CHOICES : CHOICES[kind];
}

function hintText(asked: DecisionPrompt, { does, index = 0 }: ManualAction): string {
  const { kind, rule, self, others } = asked;
  if (kind !== 'commit')
    return (rule && SPECIAL_HINTS[rule][does]) ?? choicesOf(asked)[does]?.because ?? '';
  const copies = holders(asked, index);
  if (index !== self.commit && copies < asked.majority)
    return `不需要多数派，${copies}/${others.length + 1} 就够了。`;
  return index === self.commit
    ? '多数派还没有确认本任期更靠后的条目。'
    : `它是多数派已保存的本任期最后一个条目（${copies}/${others.length + 1}）。`;
}

function choiceText(asked: DecisionPrompt, { does, index = 0 }: ManualAction): string {
  const { kind, self } = asked;
  if (kind === 'commit')
    return index === self.commit ? `到条目 ${index}，和之前一样` : `到条目 ${index}`;
  return choicesOf(asked)[does]?.text ?? does;
}

const REASONS: Readonly<Record<DefaultDecisionReason, (asked: DecisionPrompt) => string>> = {
  free: ({ kind }) =>
    kind === 'vote'
      ? '这个任期你还没投过票，而且它的日志不比你的旧。'
      : '你收不到领导者的消息，而且它的日志不比你的旧。',
  again: () => '这个任期的票已经给了它，再说一次什么也不会改变。',
  'voted-for-other': ({ self }) =>
    `这个任期的票已经投给了${self.vote === undefined ? '别的成员' : ` ${self.vote}`}。每个任期只有一票。`,
  'follows-a-leader': ({ self }) =>
    `这个任期已经由${self.lead === undefined ? '别的成员' : ` ${self.lead} `}领导。`,
  'log-not-up-to-date': () => '你的日志比它的新。领导者必须拥有全部已提交的内容。',
  'lower-term': ({ term }) => `任期 ${term} 已经结束。`,
  'in-lease': ({ self }) =>
    `你刚刚还收到${self.lead === undefined ? '领导者' : ` ${self.lead} `}的消息。领导者仍然活跃时，成员会忽略投票请求。`,
  fits: () => '前一个条目在你的日志里。',
  conflict: () => '前一个条目在你的日志里。你原来写在后面的从未提交，会被替换。',
  'has-it-all': () => '你已经有这些条目，所以直接确认。',
  'no-match': ({ place }) => `你的条目 ${place.index} 是另一个：再往前日志才一致。`,
  gap: ({ self }) => `你的日志到 ${self.last.index} 结束。没有前一个条目，后面的就没有位置。`,
  'old-term': ({ term, from }) =>
    `任期 ${term} 已经结束，它的一切都不再算数。你的响应会让 ${from} 知道。`,
  'higher-term': ({ term }) => `任期 ${term} 比你的高，所以你改用该任期并转为跟随者。`,
  elected: ({ from }) => `这个任期，多数派选了 ${from}。`,
  majority: ({ kind, isPreVote }) => {
    if (isPreVote) return '多数派在预投票中支持你，所以你发起选举。';
    return kind === 'votes' ? '多数派支持你。' : '多数派已把它落盘。';
  },
  'no-majority': ({ kind }) =>
    kind === 'votes' ? '还没有得到多数派的选票。' : '后面的条目还没有得到多数派的确认。',
  lost: () => '多数派反对你。',
  'awaits-timeout': () =>
    '多数派拒绝了你。按照 Raft 论文，你仍是候选者，直到选举超时、收到当选者的消息或发现更高的任期。',
  'older-term': () => '多数派有它，但它属于更早的任期：只能和你自己任期的条目一起提交。',
  'goes-back': () => '再往前总有一处日志一致。从那里起，它接收你的日志。',
  behind: () => '你缺的条目，领导者已经没有了。',
  'may-be-deposed': () => '领导者可能已经换了，而你还不知道。要由多数派确认它们仍然跟随你。',
  'first-commit': () => '你在自己的任期里还没提交过，所以可能不知道全部已提交的内容。',
  'leader-appends': () => '你本任期的条目保存到多数派之后，才算提交。',
  'handing-over': () => '你正在移交领导权，不再接收写入。',
  'asked-by-leader': () => '是领导者要求的，不必等计时器。',
  'cannot-lead': () => '你现在不能当领导者。',
};

function consequence({ asked: { kind }, chosen, risk }: VerdictView): string {
  switch (risk) {
    case 'election-safety':
      return '现在一个任期可能有两个领导者。';
    case 'log-matching':
      return '现在两份日志可能有同一个条目，前面却不同。';
    case 'leader-completeness':
      if (chosen?.does === 'acknowledge')
        return '现在领导者以为你已经有了它的条目。它可能把你计入多数派，而你可能在这些索引上应用不同的条目。';
      return kind === 'vote'
        ? '现在可能由缺少已提交内容的成员领导。'
        : '现在可能有内容算作已提交，却没有多数派拥有。下一个领导者可能缺少它。';
    case 'state-machine-safety':
      return '现在两个成员可能在同一位置应用不同的条目。';
    case 'linearizability':
      return '现在客户端可能读到早已被覆盖的值。';
    case undefined:
      return harmless(kind, chosen?.does);
  }
}

function harmless(kind: ManualPromptKind, does: DecisionName | undefined): string {
  if (does === 'ignore') return '没有破坏什么：消息本来就会丢失，然后重发。';
  if (does === 'acknowledge')
    return '没存就不能说已存。领导者很快会提到你没有的条目，那时 etcd 会自己停止。';
  if (kind === 'vote' || kind === 'pre-vote' || kind === 'votes')
    return does === 'grant'
      ? '没有破坏什么：最多多一次不必要的选举。'
      : '没有破坏什么：只是选举更久。';
  if (kind === 'append') return '这是安全的：领导者会重新发送这些条目。';
  return kind === 'commit'
    ? '这是安全的，但客户端只能继续等待。'
    : '没有破坏什么：只是多花一点时间。';
}

export const messages: TakeoverMessages = {
  region: '由你决定的成员',
  title: (member) => `你是 ${member}`,
  handBack: '交还',
  grades: { help: '显示理由', free: '没有提示', clock: '限时' },
  grade: '难度',
  players: '玩家',
  player: (number) => `玩家 ${number}`,
  nameOf: (number) => `玩家 ${number} 的名字`,
  score: (right, answers) => (answers === 0 ? '' : `${answers} 次对 ${right} 次`),
  round: (round) => `第 ${round} 个决定`,
  waits: '时间继续，直到有消息要你决定。',
  idle: (hasOtherLeader) =>
    `还没有需要你决定的消息。可以在“客户端”中写入一个键，或者${hasOtherLeader ? '杀死领导者' : '注入故障'}。`,
  reminder: '你做出决定后，时间才会继续，新故障才会生效。',
  paused: '时间已暂停。',
  past: '这是过去。回到现在再决定，或者从这里继续运行。',
  down: (member) => `${member} 没有运行，所以收不到消息。`,
  self: ({ self }) => [
    ['任期', `${self.term}`],
    [`任期 ${self.term} 的投票`, self.vote ?? '还没投'],
    ['最近已知的领导者', self.lead ?? '没有'],
    ['最后的条目', `${self.last.index}，任期 ${self.last.term}`],
    ['提交索引', `${self.commit}`],
  ],
  question: (asked) => QUESTIONS[asked.kind](asked),
  yours: '你的日志',
  choices: '你可以',
  choice: choiceText,
  chosen: (asked, chosen) => `${choiceText(asked, chosen)}。`,
  because: hintText,
  upTo: '已提交到条目',
  decide: '决定',
  left: (seconds) => `${seconds} s`,
  right: '正确。',
  wrong: ({ asked, own }) => `应该是“${choiceText(asked, own)}”。`,
  late: ({ asked, own }) => `太晚了：应该是“${choiceText(asked, own)}”，成员已自己这样做。`,
  goOn: '下一个决定',
  reason: ({ asked, reason }) => REASONS[reason](asked),
  consequence,
  brokenRule: (rule) => `规则：${rule}`,
  broken: '被破坏：',
};
