/**
 * Chinese message catalog. Technical terms include the English word on first use, as in “任期 term”.
 */

import type { RunChange } from '#protocol/shared-run.ts';
import { chineseList } from '#i18n/zh-CN/cluster/list.ts';
import { chineseFact } from '#i18n/zh-CN/cluster/facts.ts';
import { chineseGlossary } from '#i18n/zh-CN/page/glossary.ts';
import { chineseFaultToolbar, chineseNavigation } from '#i18n/zh-CN/page/navigation.ts';
import { chineseViews } from '#i18n/zh-CN/page/views.ts';
import { chineseControls } from '#i18n/zh-CN/page/controls.ts';
import { chineseArmedLabel } from '#i18n/zh-CN/cluster/faults.ts';
import { chineseHeadline } from '#i18n/zh-CN/page/headline.ts';
import { chineseLesson } from '#i18n/zh-CN/page/lesson.ts';
import { chineseClient } from '#i18n/zh-CN/page/client.ts';
import { chineseFiles } from '#i18n/zh-CN/page/files.ts';
import { chineseShare } from '#i18n/zh-CN/page/share.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { chineseSentence, chineseSpace } from '#i18n/zh-CN/page/sentence.ts';
import { formatShortDuration, formatTime } from '#i18n/measure.ts';

/** 运行回来了，此前由引擎的另一版本执行。 */
const OLDER = {
  'goes-on': '此运行由本页的较早版本开始，现在由当前版本继续。',
  'played-again': '此运行由本页的较早版本开始，当前版本重新执行了其中的命令。',
};

const RUN_CHANGES: Record<RunChange['type'], (name: string, other: string) => string> = {
  later: (name, other) =>
    `${other}已更新为较新的版本${name === other ? '' : `，并改名为${name}`}。你原来的版本保留在历史版本中。`,
  earlier: (name) => `${name}保持不变。文件中的是旧副本，已保留在历史版本中。`,
  taken: (name, other) => `有两个不同的运行都叫${name}，其中一个列为${other}。`,
  displaced: (name, other) =>
    `文件中的教案使用另一个名为${name}的运行，因此你原有的运行现在列为${other}。`,
  renamed: (name, other) => `${other}已按文件改名为${name}。`,
  known: (name, other) => `文件中的${other}已存在，名为${name}。`,
  'file-plays': (name, other) =>
    `${name}在两台电脑上都被修改过。教案使用文件中的版本，此浏览器中的版本列为${other}。`,
  'stored-plays': (name, other) =>
    `${name}在两台电脑上都被修改过。教案使用此浏览器中的版本，文件中的版本列为${other}。`,
  separate: (name, other) =>
    `你修改了${other}，因此“运行记录”中列有${name}的两个版本。教案使用最后修改的那个。`,
};

const RESULTS = {
  'no-storage':
    '浏览器的存储拒绝访问或没有响应：这个集群只在内存中，刷新后会丢失从现在起发生的一切。',
  'storage-full': '浏览器的存储空间已满，刷新后会丢失新的更改。请删除一个运行以腾出空间。',
  'second-tab': '你的运行已在另一个标签页中打开，因此本页使用单独的运行。',
  'run-elsewhere': '那个运行已在另一个标签页中打开。请切换到该标签页，或关闭它后重试。',
  'run-taken':
    '另一个标签页打开或删除了这个运行，因此本页改用一个未命名的副本继续。请在“运行记录”中为副本命名，备份才会包含它。',
  'run-rebuilt':
    '此运行保存的数据有一部分已损坏，因此已根据其中的命令重建。请检查最近的更改是否还在。',
  'runs-not-deleted': '浏览器的存储拒绝访问或没有响应，因此有些运行没有删除。请重试。',
  'run-in-use': '有一个运行正在另一个标签页中打开，因此没有删除。请关闭那个标签页后重试。',
  'experiment-kept': '这一步已重新开始。你更改过的集群保留在“运行记录”中。',
  'run-missing': '此浏览器中没有保存那个运行。',
  'run-unavailable': '浏览器的存储拒绝访问或没有响应，因此无法打开那个运行。请重试。',
  'bookmarks-full': '这个运行的书签已达上限。请删除一个后重试。',
  'no-free-terminal': '没有空闲的终端标签页，命令未启动。请在终端面板中关闭一个标签页，然后重试。',
} as const;

export const messages: LocaleMessages = {
  name: 'etcd playground',
  languageName: '简体中文',
  you: '你',
  network: '网络',
  loading: '正在本标签页中启动集群。',
  slowStart: '集群启动得很慢。可以再等一会儿，也可以重试。',
  tryAgain: '重试',
  runSummary: {
    members: (count) => `${count} 个成员`,
    seed: (seed) => `种子 ${seed}`,
    release: (profile) => `etcd ${profile}`,
  },
  headline: chineseHeadline,
  fact: chineseFact,
  list: chineseList,
  names: (names) => names.join('、'),
  clauses: (parts) => parts.join('，'),
  space: chineseSpace,
  spoken: (sentences) => sentences.map((sentence) => `${sentence}。`).join(''),
  caption: {
    position: '从这个局面开始，Raft 会怎么做？',
    label: '刚刚发生了什么',
    earlier: (request, result) => `之前：${request} → ${result}`,
    outcome: (write, isCommitted, lacking) =>
      !isCommitted
        ? `${write} 尚未提交，正在等待多数派确认。`
        : `${write} 已提交；${
            lacking.length === 0
              ? '所有成员都有这个条目'
              : `${lacking.length > 3 ? `${lacking.length} 个成员` : `${chineseList(lacking)} `}还没有这个条目`
          }。`,
    arrived: (from, to, kind) =>
      ['从', from, '到', to, `的${kind}已到达。`].reduce(chineseSentence),
    sent: (from, to, kind) => ['从', from, '到', to, `的${kind}已发出。`].reduce(chineseSentence),
  },
  glossary: { title: '词汇', of: chineseGlossary },
  navigation: chineseNavigation,
  faults: chineseFaultToolbar,
  controls: chineseControls,
  views: chineseViews,
  roles: { follower: '跟随者', 'pre-candidate': '预候选者', candidate: '候选者', leader: '领导者' },
  lives: { up: '运行中', frozen: '被冻结', dead: '已停止', crashed: '已崩溃' },
  kinds: {
    append: '追加 AppendEntries',
    'append-ack': '追加确认',
    'append-nack': '追加被拒',
    heartbeat: '心跳 Heartbeat',
    'heartbeat-ack': '心跳响应',
    vote: '投票请求 RequestVote',
    'vote-grant': '同意投票',
    'vote-refusal': '拒绝投票',
    'pre-vote': '预投票请求 PreVote',
    'pre-vote-grant': '同意预投票',
    'pre-vote-refusal': '拒绝预投票',
    snapshot: '快照 InstallSnapshot',
    'timeout-now': '立即超时 timeout now',
    forward: '转发的提案',
    'read-index': 'read-index 请求',
    'read-index-answer': 'read-index 响应',
    'non-raft': '非 Raft 消息',
    call: '请求',
    reply: '响应',
    'watch-event': '监听事件 watch',
  },
  header: {
    newCluster: '新集群',
    runs: '运行记录',
    share: '分享',
    present: '演示',
    leaveRoom: '结束演示',
    openAgain: '回到开头',
    openWhole: '打开完整页面',
    languageLabel: (name) => `语言：${name}`,
    theme: { light: '浅色', dark: '深色' },
    themeLabel: (theme) => `主题：${theme}`,
    help: '帮助、图例和按键',
  },
  stage: {
    title: '集群图',
    ring: '成员和消息',
    term: '任期',
    member: (name, role, term, life) => `${name}，${role}，任期 ${term}，${life}`,
    down: (name, life) => `${name}，${life}`,
    indexes: (last, commit) => `日志 ${last} · 提交 ${commit}`,
    entries: (first, last) => (first === last ? `条目 ${first}` : `条目 ${first}–${last}`),
    learner: '学习者 learner',
    withoutQuorum: '领导者，没有多数派支持',
    noQuorum: '没有多数派',
    notStarted: '尚未启动',
    loading: '加载中',
    badges: {
      restarted: '刚重启',
      crash: '崩溃后重启',
      'power-loss': '已断电',
      'power-cycled': '断电后重启',
      wiped: '磁盘被清空',
      restored: '从备份恢复',
      forced: '强制启动',
    },
    faultOf: {
      disk: '磁盘',
      database: '数据库',
      full: '磁盘已满',
      fsync: '落盘失败',
      tear: '写入不完整',
      corrupt: '磁盘损坏',
      clock: '时钟',
      armed: chineseArmedLabel,
    },
    everyLink: (note) => `所有链路：${note}`,
    bundle: (count, from, to) => `${count} 条消息，从 ${from} 到 ${to}`,
    clientLabel: (name, activity) =>
      activity === undefined ? `${name}，客户端` : `${name}，客户端：${activity}`,
    timeout: (micros) => `${formatShortDuration(micros)} 后超时`,
    message: (kind, from, to) => `${kind}，从 ${from} 到 ${to}`,
    removed: '已移除',
    newMember: '新成员',
    newLearner: '新学习者',
    waiting: '等待中…',
    awaitsLeader: '等待选出领导者',
    side: {
      majority: '多数派',
      minority: '少数派',
      noMajority: '未过半',
      count: (size, voters) => `${size}/${voters}`,
      running: (size, voters) => `运行中 ${size}/${voters}`,
      cannotCommit: '无法提交',
      disputed: '成员配置不同',
    },
    cut: '分区',
    sideB: '另一侧',
    empty: '还没有成员。',
  },
  tally: {
    count: {
      'pre-vote': (count) => `${count} 张预投票`,
      vote: (count) => `${count} 票`,
      entry: (count) => `${count} 份副本`,
      read: (count) => `${count} 个确认`,
    },
    needs: (count, quorum) => `${count}，需要 ${quorum}`,
    about: (name, state) => `${name}：${state}`,
    read: '读取',
    committed: '已提交',
    failed: '执行失败',
    butFailed: '已提交，但执行失败',
    elected: '已当选',
    electedWith: (votes, voters) => `以 ${votes}/${voters} 票当选`,
    unelected: '未当选',
    neverElected: (term) => `未在任期 ${term} 当选`,
    old: (name) => `${name} 旧`,
    oldEntry: '旧条目',
    ofOldTerm: (copies) => `${copies}，旧任期`,
  },
  legend: {
    title: '图例',
    lost: '丢失',
    timer: '距选举超时的剩余时间',
    leader: '领导者 leader',
    follower: '跟随者 follower',
    candidate: '候选者 candidate',
    frozen: '被冻结',
    dead: '已停止',
    stale: '没有多数派支持的领导者',
    entry: '条目，颜色表示任期',
    match: '领导者已知一致的最后一个条目',
    next: '领导者将发送的下一个条目',
    cause: '所选内容的起因',
    effect: '所选内容的结果',
    tally: '选票或副本（虚线：未计入），竖线表示多数派',
  },
  actions: {
    kill: '杀死',
    restart: '重启',
    freeze: '冻结',
    thaw: '解冻',
    isolate: '隔离',
    timeout: '立即超时',
    wipe: '清空磁盘',
    inspect: '详情',
    close: '关闭',
    request: '请求',
    cutHere: '就这样切断',
    cancel: '取消',
    chosen: (names) =>
      names.length === 0
        ? '在成员之间拖出一条线，或点击要分开的成员。'
        : `${chineseList(names)} | 其余成员`,
    lastCommand: '上一条命令',
    start: '开始',
    size: (nodes) => `${nodes} 个成员`,
    seed: '种子',
    newExplained: '新集群会取代现在的集群。可以通过“撤销”或“运行记录”返回。',
    membersLabel: '成员数',
  },
  transport: {
    title: '时间',
    play: '运行',
    pause: '暂停',
    step: '单步',
    stepSize: '步长',
    stepSizes: { event: '一个事件', message: '一条消息', state: '一次状态变化', term: '一个任期' },
    pace: '速度',
    adaptive: '自动',
    fastest: '尽可能快',
    rate: (rate) => (rate >= 1 ? `${rate}×` : `1/${Math.round(1 / rate)}×`),
    now: (micros) => `${formatTime(micros)} s`,
    timeline: '时间线',
    term: (term) => `任期 ${term}`,
    leads: (term, leader) => `任期 ${term} · 领导者 ${leader}`,
    leaders: (count) => `${count} 个领导者`,
    noLeader: '没有领导者',
    bookmark: '书签',
    more: '更多时间控制',
    marks: {
      election: '选举',
      leader: '当选',
      crash: '停止',
      restart: '重启',
      freeze: '冻结',
      thaw: '解冻',
      cut: '分区',
      heal: '恢复',
      violation: '保证被破坏',
      command: '命令',
    },
    needsTime: '时间已暂停，继续运行后才能完成。',
    needsDecision: (member) => `${member} 在等你决定。`,
    run: '运行',
    stepBack: '后退一步',
    scrub: '前往本次运行的某一时刻',
    forgotten: '历史从这里开始',
    forgottenExplained: '运行很长时，内存中只保留最近的一段。保存的运行或链接仍包含全部内容。',
    recordedEnd: '记录到此结束。点“运行”继续。',
    scrubHint: '拖动时间线可回到过去',
    past: (now, head) => `过去：${formatTime(now)} s / ${formatTime(head)} s。`,
    opening: '正在打开运行记录…',
    pastHint: '点“运行”可重演；做任何改动都会新建分支。',
    present: '回到现在',
  },
  spaceTime: {
    title: '时空图',
    time: '时空图',
    label: (from, to) => `时空图，从 ${formatTime(from)} s 到 ${formatTime(to)} s`,
    begins: (at) => `历史记录从 ${formatTime(at)} s 开始`,
    zoomIn: '放大',
    zoomOut: '缩小',
    quiet: (micros) => formatShortDuration(micros),
    applied: (index) => `已应用到 ${index}`,
    stood: (role, term) => `${role}，${term}`,
    flight: (kind, from, to, sent, ended, label) =>
      `${kind}${label === '' ? '' : `（${label}）`}，${from} → ${to}，${formatTime(sent)} s${ended === undefined ? '' : ` 到 ${formatTime(ended)} s`}`,
  },
  files: chineseFiles,
  share: chineseShare,
  lesson: chineseLesson,
  branches: {
    title: '分支',
    open: (count) => `${count} 个分支`,
    explained: '在过去做任何改动都会新建分支，原来的运行会保留。',
    name: (id, name) => (name === '' ? `分支 ${id}` : name),
    fork: (name) => `${name}：前往此分支`,
    span: (forkedAt, head) => `从 ${formatTime(forkedAt)} s 到 ${formatTime(head)} s`,
    here: '你在这里',
    go: '前往',
    rename: '名称',
    delete: '删除',
    confirm: (title) => `要删除“${title}”及其书签吗？此操作无法撤销。`,
    cancel: '取消',
    deleteBranch: '删除分支',
  },
  log: {
    title: 'Raft 日志',
    index: '索引',
    close: '隐藏 Raft 日志',
    key: ['✓ = 已提交', '虚线 = 尚未提交'],
    termKey: '数字和颜色 = 任期',
    allMatch: (count) => `${count} 份日志一致`,
    behind: (names) => (names.length === 1 ? `${names.join()} 落后` : `${names.length} 份日志落后`),
    diverged: (names) =>
      names.length === 1 ? `${names.join()} 已分叉` : `${names.length} 份日志已分叉`,
    conflictAt: (index) => (index === undefined ? '日志存在冲突' : `日志在索引 ${index} 处冲突`),
    endsAt: (index) => `止于索引 ${index}`,
    overwritten: '已被覆盖',
    leaderKnows: (leader) => `● match ▸ next，${leader} 所知`,
    bootstrap: '启动条目',
    compacted: '已压缩',
    cell: (index, term, label) => `索引 ${index}，任期 ${term}${label && `，${label}`}`,
    committed: '已提交',
    uncommitted: '未提交',
    applied: '已应用',
    unstable: '尚未落盘',
    conflict: '领导者在此处的条目不同',
    match: 'match',
    next: 'next',
    block: (what, from, to) => `${what}，${from} 到 ${to}`,
    empty: '写入一个键，日志就会增加一个条目。',
    newMember: '新成员',
    emptyEntry: '空条目',
    emptyEntryName: '新领导者的空条目',
    scroll: '日志，可左右滚动',
  },
  panels: {
    log: '日志',
    details: '详情',
    terminal: '终端',
    client: '客户端',
    member: '成员',
    why: '事件',
    data: '数据',
    safety: '安全',
    rules: '规则',
  },
  events: {
    empty: '还没有事件。选举、请求和故障会显示在这里。',
    sentence: (text) => `${text}。`,
    why: '为什么？',
    whyLeader: (leader) =>
      leader === undefined ? '为什么没有领导者？' : `为什么 ${leader} 是领导者？`,
    back: '返回事件列表',
    newer: (count) => `${count} 条新事件`,
    quiet: '显示全部',
    quietExplained: '包括确认、落盘和丢失的心跳',
    time: '时间（秒）',
    filter: '筛选',
    search: '搜索',
    about: '事件类型',
    everyone: '所有成员',
    groups: { all: '全部', election: '选举', log: '日志', request: '请求', fault: '故障' },
    noMatch: '没有匹配的事件。请清除搜索或筛选。',
    cause: '原因',
    effect: '结果',
  },
  member: {
    choose: '在集群图上选择一个成员，或按 1 到 9。',
    role: '角色',
    life: '状态',
    term: '任期 term',
    vote: '投票给',
    lead: '跟随',
    commit: '已提交 commit',
    applied: '已应用 applied',
    last: '最后条目',
    first: '最早条目',
    revision: '修订版本 revision',
    compacted: '已压缩到',
    id: 'ID',
    client: '客户端地址',
    host: '本机地址',
    peer: '成员间地址',
    runs: '启动次数',
    timer: '选举计时器',
    timerText: (left, ticks) =>
      `共 ${ticks} 个 tick，还剩 ${formatShortDuration(Math.max(0, left))}`,
    none: '–',
    progress: '它所知的其他成员',
    peerName: '成员',
    state: '状态',
    states: { probe: '探测 probe', replicate: '复制 replicate', snapshot: '快照 InstallSnapshot' },
    match: 'Match',
    next: 'Next',
    inflight: '在途',
    inactive: '无响应',
    saving: '正在写盘',
    crash: '崩溃原因',
    votes: '得票',
    voteStates: { granted: '同意', refused: '拒绝', pending: '未响应' },
    lastTerm: (index, term) => `${index}（任期 ${term}）`,
  },
  client: chineseClient,
  terminal: {
    title: '终端',
    input: '命令行',
    output: '终端输出',
    welcome: '这里可以运行 etcdctl 和 play 命令。试试：etcdctl put foo bar、play status、play help',
    interrupt: '中断',
    clear: '清屏',
    fromPage: '来自点击',
    running: '运行中',
    tabs: '终端',
    open: '新建终端',
    close: (number) => `关闭终端 ${number}`,
    numbered: (number) => `终端 ${number}`,
    split: '并排',
    more: '终端的更多操作',
    save: '保存终端记录',
    load: '运行脚本…',
    endpoint: 'etcdctl 连接哪个成员',
    talksTo: '端点…',
    allMembers: '所有成员',
    silent: (member) => `${member} 没有响应：发给它的请求会超时。`,
    talkTo: (member) => `改连 ${member}`,
    searching: (text) => `（搜索历史）${text}`,
    keyBar: '终端按键',
    keys: {
      tab: '补全（Tab）',
      interrupt: '中断（Ctrl-C）',
      up: '上一行',
      down: '下一行',
      left: '左移',
      right: '右移',
    },
    voice: '终端的输出',
    manyLines: (count, last) => `又有 ${count} 行，最后一行：${last}`,
  },
  notices: {
    text: (notice) => {
      switch (notice.type) {
        case 'no-storage':
        case 'storage-full':
        case 'second-tab':
        case 'run-elsewhere':
        case 'run-taken':
        case 'run-rebuilt':
        case 'runs-not-deleted':
        case 'run-in-use':
        case 'run-missing':
        case 'run-unavailable':
        case 'bookmarks-full':
        case 'no-free-terminal':
        case 'experiment-kept':
          return RESULTS[notice.type];
        case 'plans-restored':
          return notice.isSaved
            ? '文件中的教案已在教师页面中。'
            : '存储空间已满或被禁用，文件中的教案仅存在于此标签页中。';
        case 'run-named':
          return RUN_CHANGES[notice.change.type](
            `“${notice.change.name}”`,
            `“${notice.change.other}”`,
          );
        case 'restored':
          return `已回到原来的时刻，${formatTime(notice.now)} s。${notice.older === undefined ? '' : OLDER[notice.older]}`;
        case 'stored-run-broken':
          return `无法读取保存的运行：${notice.detail}`;
        case 'bad-link':
          return `链接中没有可以重放的运行：${notice.detail}`;
        case 'other-engine':
          if (notice.isWhole) return OLDER['goes-on'];
          return `此链接由引擎版本 ${notice.made} 生成，而本页为版本 ${notice.present}：其中的命令会照常执行，但结果可能不同。`;
        case 'trace-compared':
          return notice.same
            ? `此运行由引擎版本 ${notice.made} 生成，其截至 ${formatTime(notice.at)} s 的轨迹仍然相同。`
            : `此运行在这里的结果与生成时（引擎版本 ${notice.made}）不同：其截至 ${formatTime(notice.at)} s 的轨迹已不一样。`;
        case 'run-too-large':
          return '集群数据过多，此标签页可能耗尽内存，因此已暂停。请先保存运行并停止负载，再继续。';
        case 'replay-too-large':
          return `重放已在 ${formatTime(notice.at)} s 处停止，以免耗尽内存。后续内容没有丢失，仍可继续运行。`;
        case 'past-forgotten':
          return `内存中只保留最近的一段，现在最早只能回到 ${formatTime(notice.since)} s。保存的运行文件或链接仍包含从头开始的全部内容。`;
        case 'older-past':
          return notice.isLost
            ? `此运行在 ${formatTime(notice.since)} s 之前由本页的较早版本执行，而当前版本的结果会不同：现在最早只能回到这一时刻。`
            : `此运行在 ${formatTime(notice.since)} s 之前由本页的较早版本执行。正在检查当前版本能否显示更早的时刻，请稍后再试。`;
        case 'branched':
          return notice.pending === 0
            ? `你改变了过去，因此新建了分支。原来的运行保留为分支 ${notice.left}。`
            : `你改变了过去，因此新建了分支。原来的运行及其后续命令保留为分支 ${notice.left}。`;
        case 'undone':
          return `${chineseControls.undone(notice.line)}原来的运行保留为分支 ${notice.left}。`;
        case 'look-for':
          return notice.text;
        case 'replaced':
          if (notice.back)
            return notice.isStored ? '集群已恢复；时间静止。' : '集群已恢复。另一个集群没有保存。';
          return notice.isStored
            ? '这个集群取代了你原来的集群，先前的集群保留在“运行记录”中。'
            : '这个集群取代了你原来的集群。先前的集群没有保存，在刷新或离开本页之前仍可恢复。';
        case 'clients-wait':
          return '本机上的程序正在等待这个集群的响应。请回到现在，让时间继续。';
        case 'replay-differs':
          return '这次运行的重放结果与原来不一致，回到过去时显示的内容可能有误。集群仍可继续使用。';
        case 'engine-failed':
          return `${notice.member === undefined ? '引擎' : `${notice.member} `}因检查失败而停止：${notice.detail}`;
      }
    },
    showRuns: '查看运行记录',
    bringBack: (back) => (back ? '前往另一个集群' : '恢复先前的集群'),
    goBackTo: (branch) => `前往分支 ${branch}`,
    copyReport: '复制报告',
    copySensitiveReport: '复制报告（含凭据或真实数据）',
    copied: '已复制',
    dismiss: '知道了',
    update: {
      kept: '本页有了新版本。刷新后即可使用，集群会停在原来的时刻。',
      lost: '本页有了新版本。此标签页的集群没有保存，刷新后会丢失。',
      reopened: '本页有了新版本。刷新后即可使用。',
    },
    awaitingUpdate: '此链接可能需要新版本。正在检查更新…',
    diverted: '本站已迁移或需要登录。运行、进度和代码只留在当前地址，请先保存。',
    divertedEmbed: '本站已迁移或需要登录。',
    follow: '继续',
    reload: '刷新',
    badParameter: {
      page: (_name, value) => `链接指向的页面不存在：“${value}”。`,
      lesson: (_name, value) => `链接指定的课程不存在：“${value}”。`,
      file: () => '此标签页没有保存你的课程文件。请重新打开该文件。',
      step: (name, value) => `链接指定的课程步骤不存在：“${name}=${value}”。`,
      port: (name, value) => `链接中的端口无效，已忽略：“${name}=${value}”。`,
      unknown: (name, value) => `链接中有未知参数，已忽略：“${name}=${value}”。`,
    },
    browse: { course: '查看全部课程', examples: '查看全部示例' },
    openFailed: (reason) => `无法启动集群：${reason}`,
    runFailed: (reason) => `模拟出错：${reason}`,
  },
  failedPart: {
    title: '出错了',
    notLoaded: '页面的部分内容加载失败。请检查网络连接，然后刷新。',
    notRendered: '页面的这一部分无法显示。',
    retry: '重试',
    reload: '刷新',
  },
  help: {
    title: '这是什么',
    about: [
      '这是一个模拟的 etcd 集群，完全在你的浏览器中运行。每个成员 member 是一个 worker，有 Raft 核心、写在自己磁盘上的预写日志 WAL 和 etcd 的键值存储。没有服务器。',
      '时间是虚拟的：可以暂停、单步，也可以加速。种子和命令相同，每次运行的过程就完全相同。',
      '尽情破坏它：杀死领导者 leader，冻结一个成员，切断网络。已确认的内容不会丢失。',
    ],
    legend: '图例',
    keysTitle: '按键',
    notices: '第三方许可证',
    deleteStored: '删除所有保存的数据',
    deleteExplained:
      '本页保存在浏览器中的所有运行、设置、课程进度、你的 Raft 代码、真实集群的历史记录和离线副本。',
    deleteConfirm: '确定删除？',
    close: '关闭',
    storage: { browser: '他人无法读取。', memory: '当前集群只在内存中。' },
  },
};
