/** 页面上的“这种状态可能吗？”。 */

import { withoutVote } from '#analysis/reachability/format.ts';
import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import type { RuleViolation, SketchLocation } from '#analysis/reachability/rules.ts';
import type { englishReachability } from '#i18n/en/reachability.ts';

function neverThere(drawing: StateSketch, term: number): string {
  const names = withoutVote(drawing, term);
  return names.length === 0 ? '' : `${names.join('、')} 从未进入该任期。`;
}

function breach(drawing: StateSketch, found: RuleViolation): string {
  const { rule, entry, term, other } = found;
  const nameOf = (place: SketchLocation | undefined): string =>
    drawing[place?.member ?? 0]?.name ?? '';
  const name = nameOf(found);
  const before = (place: SketchLocation | undefined): string =>
    drawing[place?.member ?? 0]?.log?.slice(0, Math.max(0, (place?.entry ?? 0) - 1)).join(' ') ||
    '空';
  switch (rule) {
    case 'no-holes':
      return `${name} 缺少条目 ${entry}，后面却还有条目：成员只有在拥有前一个条目后才接收下一个。`;
    case 'terms-never-fall':
      return `${name} 的条目 ${entry} 属于任期 ${term}，却排在更高任期的条目之后：一份日志里任期从不变小。`;
    case 'one-past':
      return `${name} 的条目 ${entry} 和 ${nameOf(other)} 的条目 ${other?.entry} 都属于任期 ${term}，由同一个领导者写入同一份日志；但在该任期之前，${name} 的内容是 ${before(found)}，${nameOf(other)} 的是 ${before(other)}。`;
    case 'one-leader':
      return `${name} 和 ${nameOf(other)} 都是任期 ${term} 的领导者：每个成员在一个任期里只投一票，所以只有一个能得到多数派的选票。`;
    case 'own-term': {
      const leads = drawing[found.member]?.leads;
      if (entry === 0)
        return `${name} 领导任期 ${leads}，所以它自己的任期是 ${leads}，不是 ${term}。`;
      return leads === undefined
        ? `${name} 的条目 ${entry} 属于任期 ${term}：拥有它的成员已进入该任期，而成员自己的任期从不变小。`
        : `${name} 的条目 ${entry} 属于任期 ${term}：拥有它的成员已进入该任期，不再领导更早的任期。`;
    }
    case 'leader-runs':
      return `${name} 已停止，却领导任期 ${term}：没有运行的成员不领导任何任期。它可能直到停止前都是领导者：那就画成处于任期 ${term} 并已停止。`;
    case 'leader-has-its-term':
      return `${name} 的条目 ${entry} 属于任期 ${term}，而该任期的领导者 ${nameOf(other)} 没有它：新条目只由领导者写入。`;
    case 'committed-stays':
      return other === undefined
        ? `${name} 的条目 ${entry} 不可能已提交：那样多数派和之后的每个领导者都会拥有它，而这样的运行得不到这些日志。`
        : `${name} 的条目 ${entry} 标为已提交，而 ${nameOf(other)} 另一个不同的条目 ${other.entry} 也标为已提交。`;
    case 'majority-elects':
      return entry === 0
        ? `${name} 不可能领导任期 ${term}：不可能有多数派把票投给它的日志。${neverThere(drawing, term)}`
        : `${name} 的条目 ${entry} 属于任期 ${term}，但没有成员可能领导过该任期：之前的日志是 ${before(found)}，不可能得到多数派的选票。${neverThere(drawing, term)}`;
  }
}

const STEP_ACTIONS = {
  elect: '当选',
  append: '追加条目',
  replicate: '复制条目',
  campaign: '发起选举',
};

export const messages: typeof englishReachability = {
  title: '集群状态',
  about: '每一行是一个成员的日志，每个数字是一个条目的任期。',
  keys: '在条目上按键：数字设定任期，+ 和 − 改变任期，c：提交到此处，Delete 删除，方向键移动。',
  ask: '这可能发生吗？',
  present: '画出当前集群',
  example: '画一个例子…',
  examples: {
    'figure-7': '新领导者当选时的各份日志（论文图 7）',
    'figure-8': '旧条目已在多数派上（图 8）',
    'terms-fall': '任期变小的日志',
    'two-leaders': '同时有两个领导者',
    'lost-commit': '新领导者缺少已提交的条目',
  },
  questions: {
    'figure-7': '跟随者有的缺少条目，有的多出条目，有的两者兼有：仅靠崩溃能让日志相差这么多吗？',
    'figure-8':
      '条目 2（任期 2）已在五个成员中的三个上，却尚未提交，因为 S5 的日志以更高的任期 3 结尾，它仍可能当选并覆盖该条目。',
    'terms-fall': '任期 2 的条目排在任期 3 的条目之后：旧领导者能在新领导者之后追加条目吗？',
    'two-leaders': 'S1 和 S2 在不同的任期里同时担任领导者：Raft 允许这样吗？',
    'lost-commit':
      'S1 已提交条目 2（任期 1），领导者 S2 在该位置却是另一个条目：已提交的写入会丢失吗？',
  },
  position: {
    present: '演示这个局面',
    share: '分享这个局面',
    shifted: (entries, terms) => `索引比你输入的大 ${entries}，任期大 ${terms}。`,
    filled: (names) => `${names.join('、')} 的日志由模拟器选定。`,
    lags: (names) => `${names.join('、')} 还不知道你标记的提交索引。`,
  },
  addMember: '添加成员',
  removeMember: (name) => `移除 ${name}`,
  addEntry: (name) => `给 ${name} 添加条目`,
  role: (name) => `${name} 的角色`,
  anyRole: '领导与否均可',
  inTerm: (term) => `处于任期 ${term}`,
  dead: '已停止',
  isDead: (name) => `${name} 已停止`,
  anyLog: '日志不限',
  leads: (term) => `领导任期 ${term}`,
  entry: (name, index, term, isCommitted) =>
    `${name}，条目 ${index}：${term === 0 ? '缺少' : `任期 ${term}`}${isCommitted ? '，已提交' : ''}`,
  lower: '降低任期',
  higher: '提高任期',
  commit: '提交到此处',
  hole: '缺少',
  remove: '删除',
  chosen: (name, index) => `${name}，条目 ${index}`,
  noneChosen: '选择一个条目来修改。',
  fromCluster: (leftOut, lower) =>
    [
      leftOut === 0 ? '' : `省略了所有成员共有的前 ${leftOut} 个条目。`,
      lower === 0 ? '' : `任期比集群中的小 ${lower}。`,
    ].join(''),
  tooMuch: '当前集群各份日志的差别太大，无法画出。',
  working: '正在寻找到达该状态的路径…',
  cancel: '取消',
  possible: '可能。以下步骤会到达该状态：',
  noSteps: '可能。新建的集群就处于这个状态。',
  impossible: '不可能。',
  notFound: (steps) =>
    `在 ${steps} 步内，既没有找到到达该状态的运行，也没有证明它不存在。这不等于“不可能”。`,
  notPlayed: '没有规则禁止它，但集群没有按应当到达该状态的运行进行。',
  play: '在模拟集群中打开',
  playing: '正在打开…',
  part: '其中已经不可能的最小部分：',
  rules: {
    'no-holes': '日志没有空洞。',
    'terms-never-fall': '一份日志里任期从不变小。',
    'one-past': '两份日志若有同一个条目，它之前的内容也相同。',
    'one-leader': '一个任期最多有一个领导者。',
    'own-term': '成员自己的任期不会落后于它的日志，领导者领导的是自己的任期。',
    'leader-runs': '已停止的成员不是领导者。',
    'leader-has-its-term': '领导者拥有其任期的全部条目。',
    'committed-stays': '已提交的内容不会丢失。',
    'majority-elects': '领导者由多数派选出，且日志不能落后于投票者。',
  },
  breach,
  steps: '步骤',
  previous: '上一步',
  next: '下一步',
  afterStep: (step, count) => `第 ${step} 步之后（共 ${count} 步）`,
  roleInTerm: (role, term) => `${role}，任期 ${term}`,
  roles: {
    follower: '跟随者',
    'pre-candidate': '预候选者',
    candidate: '候选者',
    leader: '领导者',
    stale: '旧领导者',
    down: '已停止',
  },
  legend: { committed: '已知已提交', uncommitted: '尚不知已提交', changed: '本步写入' },
  sentences: (parts) => parts.join(''),
  elected: (leader, term, voters) =>
    `${leader} ${voters.length === 0 ? '' : `获得 ${voters.join('、')} 的选票，`}赢得任期 ${term} 的选举。`,
  entries: (from, to, terms) =>
    `条目 ${from === to ? from : `${from}–${to}`}（任期 ${terms.join('、')}）`,
  thenAppends: (entries) => `它追加${entries}。`,
  appends: (leader, entries) => `${leader} 追加${entries}。`,
  replicates: (leader, entries, followers) =>
    `${leader} 把${entries}复制给 ${followers.join('、')}。`,
  staysUncommitted: (index, copies, members) =>
    `条目 ${index} 已在 ${members} 个成员中的 ${copies} 个上，但尚未提交：旧任期的条目只能随领导者自己任期的条目一起提交。`,
  overwrites: (names) => `${names.join('、')} 上冲突的条目被覆盖。`,
  commits: (index) => `条目 ${index} 由此提交。`,
  campaigns: (name, term) => `${name} 发起任期 ${term} 的选举，但它的投票请求丢失了。`,
  stop: (names) => `${names.join('、')} 停止。`,
  bookmark: (number, step) =>
    `第 ${number} 步：${step.type === 'stop' ? '成员停止' : `etcd-${step.member + 1} ${STEP_ACTIONS[step.type]}`}`,
  renumbered: (first, { entries: count, terms }) =>
    count === 0
      ? `每一步都会成为时间线上的书签。${first === 'etcd-1' ? '' : `在模拟集群中，${first} 名为 etcd-1。`}`
      : `每一步都会成为时间线上的书签。在模拟集群中，${first === 'etcd-1' ? '' : `${first} 名为 etcd-1，`}索引大 ${count}，任期大 ${terms}，因为新集群会先写入自己的条目。`,
};
