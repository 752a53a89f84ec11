/** Chinese messages for practice problems and the worksheet. */

import type { englishPractice } from '#i18n/en/practice.ts';
import { messages as reachability } from '#i18n/zh-CN/reachability.ts';
import type { EntryId, ReplyProblem, TermLog } from '#protocol/practice.ts';

const list = (names: readonly string[]): string => names.join('、');
const entry = ({ index, term }: EntryId): string => `索引 ${index}、任期 ${term} 的条目`;
const terms = (log: TermLog): string => `[${log.join('\u00A0')}]`;
const stale = ({ member, term, messageTerm }: ReplyProblem): string =>
  `请求来自任期 ${messageTerm}，而 ${member} 已处于任期 ${term}，所以无论日志如何都会拒绝。论文中会返回拒绝响应，这里的 Raft 核心则直接忽略该请求。`;

export const messages: typeof englishPractice = {
  title: '练习',
  about: '考试风格的习题，想练多少就有多少。每道题都附有讲解。',
  topic: '题型',
  topics: {
    mixed: '全部题型',
    election: '选举',
    safe: '安全的条目',
    reply: '响应',
    repair: '日志修复',
    possible: '日志是否可能',
  },
  difficulty: '难度',
  levels: {
    rising: '1 级到 4 级',
    1: '1 级：热身',
    2: '2 级：作业',
    3: '3 级：考试',
    4: '4 级：图 7',
  },
  score: (topic, right, all) => `${topic}：已做 ${all} 题，答对 ${right} 题`,
  levelUp: (level) => `该题型升到 ${level} 级。`,
  levelDown: (level) => `该题型暂时回到 ${level} 级。`,
  loading: '正在运行 Raft…',
  failed: (reason) => `无法生成题目：${reason}`,
  retry: '重试',
  unsaved: '浏览器的存储空间已满或被禁用，你的难度和得分不会保存，离开本页后就会丢失。',
  badLink: (text) => `无法识别“${text}”，已重新出题。请检查链接是否完整。`,
  check: '检查答案',
  skip: '跳过',
  next: '下一题',
  showMe: '演示给我看',
  copyLink: '复制链接',
  right: '答对了',
  wrong: '不太对',
  rule: (name) => `规则：${name}`,
  paragraph: (sentences) => sentences.join(''),
  legend: '每个方块是一个日志条目，其中的数字是条目的任期。',
  keys: '用方向键移动，按空格键选择。',
  marked: '图中现在显示的是正确答案，红色虚线框标出了你答错的地方。',
  entryOf: (member, id) => `${member}，${entry(id)}`,
  election: {
    question: '谁能赢得下一次选举？',
    given: (term) =>
      `所有成员刚刚重启，都是任期 ${term} 的跟随者。其中一个发起任期 ${term + 1} 的选举，没有竞争者，也没有消息丢失。`,
    how: '选出所有作为该候选者能够当选的成员。',
    onPaper: '圈出所有作为该候选者能够当选的成员。',
    answer: (names) => `${list(names)} 能够当选。`,
    wins: (name, voters, all) =>
      `${name} 得到 ${all} 票中的 ${voters.length} 票（${list(voters)}），当选。`,
    loses: (name, voters, all) =>
      `${name} 只得到 ${all} 票中的 ${voters.length} 票（${list(voters)}），落选。`,
    lengthLoses: (voter) => `长度帮不了它：${voter} 的日志并不更长，但最后一个条目的任期更高。`,
    behind: '其余成员的日志要么末尾任期更高，要么末尾任期相同但更长。',
    termWins: (voter) => `${voter} 的日志虽然更长，但投票者先比较最后一个条目的任期。`,
    enough: '候选者的日志只需不比某个多数派（包括它自己）的日志旧，就能当选。',
    proof: (name) => `${name} 发起选举`,
  },
  safe: {
    question: '哪些条目是安全的？',
    given:
      '所有成员刚刚重启成为跟随者，没有在途消息。此后可能发生任意的选举、写入、崩溃和消息丢失。永远不会被覆盖的条目才是安全的。',
    how: '选出所有安全的条目。同一条目的副本会一起选中。',
    onPaper: '圈出所有安全的条目。',
    answer: (last) =>
      last.index === 1
        ? `只有${entry(last)}是安全的。`
        : `${entry(last)}，以及同一日志中它之前的条目，都是安全的。`,
    survives: (id, winners) =>
      `${entry(id)}是安全的。只有 ${list(winners)} 能赢得下一次选举。当选者持有这个条目，此后的每一任领导者也是如此。`,
    minority: (id, copies, all, rival) =>
      `${all} 个成员中只有 ${copies} 个持有${entry(id)}。${rival} 没有它也能当选，随后将它覆盖。`,
    figure8: (id, copies, all, rival) =>
      `${all} 个成员中有 ${copies} 个持有${entry(id)}，但仅有多数派还不够。${rival} 的日志末尾任期比其中至少一个成员的高，没有它也能当选并将它覆盖，正如论文的图 8。`,
    proof: (name) => `${name} 当选并复制自己的日志`,
  },
  reply: {
    question: (member, request) => `${member} 如何响应这个 ${request}？`,
    given: (member, term, vote) =>
      `${member} 处于任期 ${term}，在该任期${vote === undefined ? '尚未投票' : `已投票给${vote === member ? '自己' : ` ${vote}`}`}。请求可能是延迟或重复的。忽略请求也算作拒绝。`,
    decision: '响应',
    reject: '拒绝',
    termAfter: (member) => `${member} 此后的任期`,
    answer: (decision, term) => `${decision}，此后的任期为 ${term}。`,
    adoptsTerm: ({ member, messageTerm }) =>
      `${member} 进入任期 ${messageTerm}。无论是否接受请求，成员都会先改用更高的任期。`,
    keepsTerm: ({ member, term }) =>
      `${member} 仍处于任期 ${term}。只有任期更高的请求才会改变成员的任期。`,
    proof: (name) => `${name} 收到请求`,
  },
  vote: {
    how: '选择响应和任期。',
    onPaper: '勾选响应，并填写任期。',
    accept: '同意投票',
    newTerm: '它之前投出的票不计入这个任期。',
    sameCandidate: '它可以再次投票给同一个候选者。',
    outcomes: {
      stale,
      voted: ({ member, term, vote }) =>
        `${member} 在任期 ${term} 已投票给 ${vote}。无论日志如何，它都不能再投给另一个候选者。`,
      'lower-last-term': ({ member, from, anchor }, last) =>
        `${from} 的日志末尾任期是 ${anchor.term}，${member} 的是 ${last.term}。无论长短，候选者的日志都较旧，所以 ${member} 拒绝投票。`,
      shorter: ({ member, from, anchor }, last) =>
        `两份日志的末尾任期都是 ${last.term}，因此比较长度。${from} 到索引 ${anchor.index} 为止，${member} 到索引 ${last.index} 为止，所以 ${member} 拒绝投票。`,
      'higher-last-term': ({ member, from, anchor }, last) =>
        `${from} 的日志末尾任期是 ${anchor.term}，${member} 的是 ${last.term}。无论长短，候选者的日志都较新，所以 ${member} 同意投票。`,
      'long-enough': ({ member, from }, last) =>
        `两份日志的末尾任期都是 ${last.term}，且 ${from} 的日志至少一样长，所以 ${member} 同意投票。`,
    },
  },
  append: {
    how: '选择响应和任期。如果日志有变化，先选中要删除的第一个条目（如有），再追加新条目。',
    onPaper: '勾选响应，并填写任期和处理后的日志。',
    accept: '接受',
    unchanged: '被拒绝的请求不会改变日志。',
    outcomes: {
      stale,
      missing: ({ member, anchor }) =>
        `${member} 在索引 ${anchor.index} 处没有条目，所以拒绝请求。日志中不能有空洞。`,
      mismatch: ({ member, anchor }) =>
        `${member} 在索引 ${anchor.index} 处有条目，但任期不是 ${anchor.term}，所以拒绝请求。`,
      conflict: ({ member, anchor }, kept) =>
        `${member} 有${entry(anchor)}，所以接受请求。索引 ${kept + 1} 处的任期冲突，它删除该条目及其后的所有条目，再追加新条目。`,
      extends: ({ member, anchor }, kept) =>
        `${member} 有${entry(anchor)}，所以接受请求。没有冲突，它只从索引 ${kept + 1} 起追加自己缺少的条目。`,
      known: ({ member, anchor }) =>
        `${member} 有${entry(anchor)}，所以接受请求。请求中的条目它都已持有。只有冲突才会删除条目，所以日志不变。`,
    },
  },
  repair: {
    question: '修复之后，日志是什么样的？',
    given: (leader, term) =>
      `${leader} 在任期 ${term} 当选，并已追加了图中该任期的那个条目。它不再追加条目，一直担任领导者，且能联系到所有跟随者。`,
    how: (member) =>
      `在每份会丢失条目的日志中，选中被删除的第一个条目，然后补全 ${member} 的日志。`,
    onPaper: (member) => `划掉所有会被删除的条目，并填写 ${member} 最终的日志。`,
    answer: (leader) => `所有日志最终都与 ${leader} 的相同。`,
    leaderKeeps: (leader) => `${leader} 是领导者，而领导者从不删除自己的条目。`,
    keeps: (member, index) => `${member} 保留索引 ${index} 及之前的条目，因为它们与领导者的一致。`,
    deletes: (member, id, leaderTerm) =>
      `在索引 ${id.index} 处，${member} 的条目任期是 ${id.term}，领导者的是 ${leaderTerm}。${member} 删除该条目及其后的所有条目。`,
    proof: (leader, first) => `${leader} 修复日志${first === leader ? '' : `，从 ${first} 开始`}`,
  },
  possible: {
    question: '这组日志可能出现吗？',
    given:
      '图中是所有成员的完整日志。它们最初都是空的，此后可能发生过任意的选举、写入、崩溃和消息丢失。',
    how: '判断 Raft 能否产生这组日志。如果不能，选出它违反的第一条规则。',
    onPaper: '勾选 Raft 能否产生这组日志。如果不能，再勾选它违反的第一条规则。',
    verdict: '判断',
    yes: '可能',
    no: '不可能',
    reason: '违反的规则',
    shared: reachability,
    isPossible: '这组日志可能出现。',
    isImpossible: (rule) => `这组日志不可能出现，它违反了这条规则：${rule}`,
    history: '下面的过程就能产生这组日志：',
    copies: (index, followers) => `它把条目 ${index} 及之前的日志复制给 ${list(followers)}。`,
    marked: '框出的条目说明了这组日志为什么不可能出现。',
    termFalls: (name, id, before) =>
      `${name} 的条目 ${id.index} 来自任期 ${id.term}，它的前一个条目却来自任期 ${before}。`,
    whyTermsRise:
      '领导者用自己的当前任期创建新条目，这个任期不小于它日志中的任何任期；而跟随者只有在前一个条目与领导者一致时，才会接受新条目。',
    sameEntry: (one, other, id) =>
      `${one} 和 ${other} 的条目 ${id.index} 是同一个条目：索引相同，任期都是 ${id.term}。它由唯一的领导者创建，而跟随者只有在前一个条目一致时才接受新条目，所以到它为止，两份日志都必须与该领导者的日志相同。`,
    earlierDifference: (index, one, other) =>
      `但两者的条目 ${index} 不同，任期分别是 ${one} 和 ${other}。`,
    candidate: (name, id, log) =>
      `${name} 的条目 ${id.index} 是任期 ${id.term} 的第一个条目，所以该任期的领导者当选时，日志是 ${terms(log)}。`,
    rival: (name, id) => `${name} 的条目 ${id.index}（任期 ${id.term}）`,
    refusals: (rivals, all) =>
      `但 ${list(rivals)}都来自更早的任期，含有其中任何一个的日志都比它新。这些条目互相冲突，只能由 ${rivals.length} 个不同的成员分别持有，而这些成员都不会投票给它。因此它最多得到 ${all} 票中的 ${all - rivals.length} 票。`,
    termsRise: (name, log) =>
      `每份日志中的任期都没有变小，例如 ${name} 的日志是 ${terms(log)}。跳过某些任期是允许的。`,
    logsMatch: (one, other, index) =>
      `日志匹配特性成立。例如 ${one} 和 ${other} 在索引 ${index} 处不同，但此后没有索引和任期都相同的条目，所以这是允许的。`,
    votesSuffice: '每一任领导者都能得到足够的选票。',
    votesLater: '这里不必计算选票，因为这组日志已经违反了排在前面的规则。',
    proof: () => '产生这组日志的过程',
  },
  builder: {
    title: (member) => `${member} 此后的日志`,
    append: '追加',
    appendTerm: (term) => `追加一个任期 ${term} 的条目`,
    undo: '撤销',
    yours: '你',
    lacks: (id) => `你的日志太短：缺少${entry(id)}。`,
    extra: (last) => `你的日志太长：应该到索引 ${last} 为止。`,
    differs: (id, given) => `在索引 ${id.index} 处，你填的任期是 ${given}，应该是 ${id.term}。`,
  },
  worksheet: {
    title: 'Raft 练习卷',
    open: '打印练习卷',
    about:
      '相同的设置总是生成相同的题目。参考答案另起一页。知道种子就能看到答案，所以种子只印在答案页上。',
    firstTopics: '前四种题型',
    seed: '种子',
    badSeed: (text) => `“${text}”不是有效的种子。请输入不超过九位的非负整数。`,
    count: '题数',
    newSeed: '换一个种子',
    print: '打印',
    name: '姓名',
    assume: '请依据 Raft 论文图 2 的规则作答。集群成员始终不变。',
    key: (seed) => `参考答案（种子 ${seed}）`,
  },
};
