/** Chinese messages for the inspectors, the request lifecycle view and the safety panel. */

import { chineseViolations } from '#i18n/zh-CN/cluster/violations.ts';
import type { LifecycleStage, RequestOutcome } from '#protocol/explain/request-lifecycle.ts';
import type { SafetyGroup } from '#protocol/safety.ts';
import { formatBinaryBytes, type InspectMessages } from '#i18n/en/inspect.ts';
import { CHINESE_PROPERTIES } from '#i18n/zh-CN/cluster/properties.ts';
import { formatShortDuration, formatTime } from '#i18n/measure.ts';
import { translateViolation } from '#protocol/violation-messages.ts';

const GROUPS: Readonly<Record<SafetyGroup, string>> = {
  raft: 'Raft',
  clients: '读与写',
  watch: '监听 watch',
  stores: '存储',
};
const OUTCOMES: Readonly<Record<RequestOutcome, string>> = {
  waiting: '等待中',
  done: '完成',
  failed: '失败',
  'given-up': '已放弃',
};

function stage({ kind, lane, origin }: LifecycleStage): string {
  switch (kind) {
    case 'call':
      return `请求到 ${lane}`;
    case 'forward':
      return `转发给 ${lane}`;
    case 'append':
      return `${lane} 追加`;
    case 'save':
      return `${lane} 落盘`;
    case 'replicate':
      return `条目到 ${lane}`;
    case 'acknowledge':
      return `${origin ?? ''} 确认`;
    case 'commit':
      return `${lane} 提交`;
    case 'tell':
      return `告知 ${lane}`;
    case 'apply':
      return `${lane} 应用`;
    case 'read-index':
      return `${lane} 询问索引`;
    case 'answer':
      return '响应';
    case 'watch':
      return `${origin ?? lane} 的监听`;
  }
}

const FIELDS: Readonly<Record<string, string>> = {
  type: '消息的种类',
  from: '发送者',
  to: '接收者',
  term: '发送者的任期',
  logTerm: '前一条目（或最后条目）的任期',
  index: '对应的条目',
  entries: '携带的条目',
  commit: '发送者所知的提交位置',
  reject: '是否拒绝',
  rejectHint: '建议重试的位置',
  context: '所属的读请求',
  'snapshot index': '快照截至条目',
  'snapshot term': '该条目的任期',
  method: '调用的方法',
};

export const messages: InspectMessages = {
  message: {
    title: '这条消息',
    field: (name) => FIELDS[name] ?? name,
    sent: (at, arrives) => `${formatTime(at)} s 发出，${formatTime(arrives)} s 到达`,
    actions: '可以对它做什么',
  },
  life: {
    title: '请求的完整过程',
    choose: '哪个请求',
    newest: '选择一个请求 …',
    empty: '还没有发送过请求。用“请求”（n）发送一个，或在终端里输入 etcdctl。',
    outcome: (outcome, micros) =>
      `${OUTCOMES[outcome]}${micros === undefined ? '' : `，用时 ${formatShortDuration(micros)}`}`,
    option: (label, at, outcome) => `${formatTime(at)} ${label}，${OUTCOMES[outcome]}`,
    stage,
    stageTime: (from, to) =>
      to === undefined
        ? `自 ${formatTime(from)} s`
        : to === from
          ? `${formatTime(from)} s`
          : `${formatTime(from)} s 到 ${formatTime(to)} s`,
    decisive: '实心：响应前必须完成 · 空心：无需等待',
    lost: '丢失',
    columns: { stage: '阶段', time: '时间', took: '用时' },
  },
  member: {
    state: '状态与队列',
    hard: '磁盘上',
    hardText: (term, vote, commit) =>
      `任期 ${term}，${vote === undefined ? '未投票' : `投给 ${vote}`}，提交 ${commit}`,
    stable: '已落盘到条目',
    timer: '选举计时器',
    timerText: (elapsed, timeout, tick) =>
      `${timeout} 个 tick 中的 ${elapsed} 个，每个 ${formatShortDuration(tick)}`,
    voters: '投票成员',
    learners: '学习者',
    transferee: '正在交接给',
    queues: '等待中',
    queuesText: (proposals, reads, unapplied) =>
      `${proposals} 个提案等待完成，${reads} 个读请求等待索引，${unapplied} 个条目待应用`,
    saves: '进行中的写盘',
    savesText: (writes, entries) => (writes === 0 ? '无' : `${writes} 次，${entries} 个条目`),
    leaderChanges: '见过的领导者',
    clock: '时钟',
    clockText: (rate) => (rate === 1 ? '正常' : `以 ${rate} 倍速运行`),
    disk: '磁盘',
    wal: '预写日志',
    walText: (segments, bytes) => `${segments} 段，${formatBinaryBytes(bytes)}`,
    snapshot: '快照',
    snapshotText: (index) => (index === 0 ? '无' : `到条目 ${index}`),
    db: '数据库',
    dbText: (total, used) => `${formatBinaryBytes(total)}，已用 ${formatBinaryBytes(used)}`,
    latency: '一次落盘需要',
    latencyText: (least, most) =>
      least === most
        ? formatShortDuration(least)
        : `${formatShortDuration(least)} 到 ${formatShortDuration(most)}`,
    faults: '已注入的故障',
    noFaults: '没有',
    file: '文件',
    size: '大小',
    files: '文件',
    log: '进程的日志',
    level: '起始级别',
    levels: { debug: '调试', info: '信息', warn: '警告', error: '错误', fatal: '致命' },
    search: '在日志中搜索',
    noLines: '没有匹配的行。',
    metrics: '指标',
    allMetrics: '/metrics 的全部',
    loading: '该成员仍在加载数据。',
    notRunning: '该成员没有运行，无法查看它的状态。',
  },
  safety: {
    title: '保证',
    kept: (checks) => `到目前为止，所有保证都成立：检查了 ${checks.toLocaleString('en')} 次。`,
    broken: (count) => `有 ${count} 项保证被破坏。`,
    found: ({ members, index, ...text }) =>
      `${members.join('、')}${index === 0 ? '' : `，索引 ${index}`}：${translateViolation(text, chineseViolations)}`,
    states: { holds: '成立', violated: '被破坏', unchecked: '还没有可检查的' },
    times: (count) => `检查了 ${count.toLocaleString('en')} 次`,
    groupStatus: (holding) => (holding === 0 ? '未检查' : `✓ ${holding} 项成立`),
    group: (group) => GROUPS[group],
    property: (property) => CHINESE_PROPERTIES[property],
    goTo: (at) => `转到 ${formatTime(at)} s`,
    shows: '依据',
    history: '客户端的请求与生效时刻',
    explained: '每个横条从请求发出延伸到收到响应，竖线标出它的生效时刻。右端开口表示是否生效未知。',
    historyLimit: (count, seconds) => `最多显示最近 ${seconds} s 内的 ${count} 个请求。`,
    recordedSince: (since) =>
      `这次运行由较早的版本保存。${formatTime(since)} s 之前的请求不会显示，之后的结果也不会与它们比较。`,
    commandLineOnly: '仅在命令行中检查',
    scope:
      '检查覆盖这次运行中的所有集群。每个结果都与近期的历史比较：大约是最近 5,000 个日志条目和写入。',
    noHistory: (since) =>
      `${since > 0 ? `${formatTime(since)} s 以来` : '还'}没有客户端请求。发送一个请求，就会出现在这里。`,
    operation: ({ text, outcome, revision, member }) =>
      `${text}${member === undefined ? '' : `（${member}）`}：${{ open: '尚无响应', ok: revision > 0 ? `修订版本 ${revision}` : '完成', failed: '失败', unknown: '是否生效未知' }[outcome]}`,
    interval: (from, to) =>
      `${formatTime(from)} s 到 ${to === undefined ? '…' : `${formatTime(to)} s`}`,
    columns: { client: '客户端', operation: '操作', time: '时间' },
    breakHint: '每次运行都会检查。想看保证被破坏，请开始一次故意违反规则的运行：',
    breakLine: 'play new --break commit-without-majority',
  },
};
