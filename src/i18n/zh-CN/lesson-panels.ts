/** Chinese messages for the panels and the command transcript of guided lessons. */

import type { englishLessonPanels } from '#i18n/en/lesson-panels.ts';

export const messages: typeof englishLessonPanels = {
  member: '成员',
  down: '已停止',
  log: {
    facts: (commit, term, index) => `提交索引 ${commit} · 最后条目：任期 ${term}，索引 ${index}`,
    members: (count) => `${count} 个成员`,
    voters: (count) => `${count} 个投票成员`,
    entry: (index, term) =>
      term === undefined ? `条目 ${index}` : `条目 ${index}（任期 ${term}）`,
    copies: (entry, copies, group, quorum) =>
      `${entry}：${group}中 ${copies} 个已有${quorum === undefined ? '' : copies < quorum ? '，未过半数' : '，已过半数'}`,
    compacted: (index, count, group) => `${group}中有 ${count} 个已压缩条目 ${index}`,
    choose: (index) => `选择条目 ${index}`,
    chooseHint: '请选择一列作答',
    chosen: '你的答案',
    correct: '正确',
  },
  store: {
    key: '键',
    value: '值',
    summary: (revision, member) => `${member} 上的修订版本 ${revision}`,
    hidden: (count) => `另有 ${count} 项未显示`,
    unavailable: '没有正在运行的成员。',
  },
  keys: {
    title: '键',
    lease: '租约',
    empty: (prefix) => (prefix === '' ? '没有任何键。' : `没有以 ${prefix} 开头的键`),
    missing: '不存在',
    secondsLeft: (seconds) => `剩 ${seconds} 秒`,
  },
  history: {
    title: '历史',
    revision: '修订版本',
    change: '变更',
    watchers: '等待的监听者',
    waiting: (clients) => `← ${clients.join('、')} 在等待`,
    watching: (clients) => `← ${clients.join('、')}`,
    empty: '还没有任何变更。',
    kept: '保留',
    compacted: (revision) => `${revision} 之前的修订版本已被压缩`,
    absent: {
      compacted: '已被压缩，无法再读取',
      future: '还不存在',
      initial: '空的存储',
      unlisted: '没有修改这些键',
    },
    unchanged: '没有已存储的变更',
  },
  majorities: {
    title: '两个多数派',
    size: '成员数',
    help: '左右拖动方块，点按可添加或移除。',
    enough: (has, of) => `✓ ${has}/${of}`,
    short: (has, of, needs) => `${has}/${of}，需要 ${needs}`,
    stored: {
      label: '保存了条目',
      mark: '条目',
      tooFew: '副本太少。条目没有提交，也就没有向客户端承诺过什么。',
    },
    voted: {
      label: '投票给新领导者',
      mark: '选票',
      tooFew: '票数太少。候选者没有当选，也就覆盖不了任何条目。',
    },
    shared: (count) => `有 ${count} 个成员同属两组。你能把它减到零吗？`,
    farthest: (shared, quorum, size) =>
      `${shared.join(' 和 ')} 仍同属两组。完全分开需要 ${quorum} + ${quorum} 个成员，可一共只有 ${size} 个。`,
  },
  joint: {
    title: '旧配置：etcd-1 到 etcd-3。新配置：全部五个。',
    pair: '候选者 A 和 B 的配置',
    names: { old: '旧', joint: '联合', new: '新' },
    votes: (candidate, configuration) => `投给 ${candidate}（${configuration}配置）`,
    loses: (candidate) => `${candidate} 没有凑齐所需的多数派，无法当选。`,
    shared: (shared) => `按这种投法，${shared.join('、')} 就得投两次票。`,
    split: '同一任期出现了两个领导者！两者都当选了，而且没有成员重复投票。',
  },
  disks: {
    title: '内存与磁盘',
    note: '* 与磁盘上的不同',
    memory: '内存',
    disk: '磁盘',
    term: '任期',
    vote: '投票',
    lastIndex: '最后索引',
    noVote: '无',
    emptyMemory: (status) => `空（${status}）`,
    emptyDisk: '没有可读的日志',
  },
  safety: {
    title: '安全性质',
    note: 'Raft 论文图 3',
    meanings: {
      'election-safety': '每个任期最多一个领导者',
      'leader-append-only': '领导者只向自己的日志追加',
      'log-matching': '索引和任期相同，则此前都相同',
      'leader-completeness': '新领导者拥有全部已提交条目',
      'state-machine-safety': '所有成员应用相同的条目',
    },
    name: (name) => name,
    violations: {
      'election-safety': (members) => `被破坏：${members.join(' 和 ')} 是同一任期的领导者`,
      'leader-append-only': ([leader], index) => `被破坏：${leader} 覆盖了自己的条目 ${index}`,
      'log-matching': (members, index) =>
        `被破坏：${members.join(' 和 ')} 在条目 ${index} 之前不同`,
      'leader-completeness': ([leader], index) =>
        `被破坏：领导者 ${leader} 缺少已提交的条目 ${index}`,
      'state-machine-safety': (members, index) =>
        members.length === 1
          ? `被破坏：${members[0]} 越过了自己的日志末尾或提交索引`
          : `被破坏：${members.join(' 和 ')} ${index === 0 ? '' : `在条目 ${index} 上`}不一致`,
    },
    others: (names) => `其他被破坏的保证：${names.join('、')}`,
  },
  transcript: {
    title: '命令和输出',
    client: '客户端',
    waiting: '暂无输出…',
    error: '错误：',
    showEarlier: (count) => `显示之前的 ${count} 条命令`,
    hideEarlier: '隐藏之前的命令',
    txn: { compares: '如果', success: '那么', failure: '否则' },
    outcomes: { true: '✓ 成立', false: '✕ 不成立', ran: '已执行', skipped: '已跳过' },
  },
};
