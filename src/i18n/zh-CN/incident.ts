/** Simplified Chinese messages for incident reports. */

import {
  heardBy,
  type ElectionAttempt,
  type ElectionCause,
  type IncidentEvent,
  type RoleSpan,
} from '#analysis/incident/incident.ts';
import type { NoScenarioReason } from '#analysis/incident/scenario.ts';
import { formatLogClock } from '#analysis/logs/time.ts';
import type { englishIncident } from '#i18n/en/incident.ts';
import { messages as report } from '#i18n/zh-CN/diagnosis-report.ts';

const outcomes: Readonly<Record<ElectionAttempt['outcome'], string>> = {
  won: '并当选',
  behind: '但被拒绝：它的日志缺少其他成员已有的条目',
  leader: '但被忽略：有成员的日志显示自己的租约尚未过期',
  taken: '但被拒绝：其他成员已把票投给别的成员',
  alone: '但没有成员响应',
  unknown: '但没有得到多数派的选票',
};

const seconds = (millis: number): number => Math.floor(millis / 1000);

function cause(why: ElectionCause): string {
  switch (why.type) {
    case 'first':
      return '集群刚启动，还没有领导者。';
    case 'anew':
      return '成员以从快照恢复的数据或空数据启动 → 它们组成新的集群 → 任期从头计数。';
    case 'forced':
      return `${why.by} 以 \`--force-new-cluster\` 启动 → 它移除了其他所有成员 → 它选举自己为领导者。`;
    case 'killed':
      return `${why.leader === undefined ? '领导者' : `${why.leader} `}的进程突然结束，没有留下关闭日志 → 心跳停止 → 经过一个选举超时 → 重新选举。`;
    case 'stopped':
      return why.isHandedOver
        ? `${why.leader} 收到停止信号 → 结束前移交了领导权，因此无需等待超时。`
        : `${why.leader === undefined ? '领导者' : `${why.leader} `}停止运行 → 心跳停止 → 重新选举。`;
    case 'crashed':
      return `${why.leader} 因错误而退出 → 心跳停止 → 重新选举。`;
    case 'removed':
      return `${why.leader} 在担任领导者时被移出集群 → 其余成员在一个选举超时后选出新的领导者。`;
    case 'cut':
      return `网络使 ${why.leader} 与多数派断开 → 心跳无法到达 → 重新选举。`;
    case 'frozen':
      return `${why.leader} 的进程停顿 → 没有发送心跳 → 重新选举。`;
    case 'went-silent':
      return `领导者 ${why.leader} 没有了动静：它已停顿，或网络已中断 → 心跳没有到达 → 重新选举。`;
    case 'slow-disk':
      return `${why.leader} 的磁盘过慢 → 主循环等待磁盘，心跳延迟 → 重新选举。`;
    case 'no-majority':
      return `${why.leader} 得不到多数派的响应 → 它退位 → 在足够多的成员恢复之前没有领导者。`;
    case 'silent-followers':
      return `跟随者 ${why.followers.join('、')} 没有任何动静${why.silence === undefined ? '：它们已停顿，或网络已中断' : `，在 ${seconds(why.silence)} s 内没有发起选举`} → ${why.leader} 失去多数派而退位。`;
    case 'handed-over':
      return `${why.leader} 移交了领导权，如同执行 \`etcdctl move-leader\`。`;
    case 'disturbed':
      return `${why.by} 曾与其他成员断开，并以越来越高的任期请求投票 → 它恢复连接后，${why.leader} 得知更高的任期而退位 → 重新选举。`;
    case 'silent':
      return why.leader === undefined
        ? '日志没有显示此前的领导者是谁，也没有说明它为何被取代。'
        : `${why.leader} 的心跳没有及时到达；日志没有说明原因。`;
  }
}

const advice: Readonly<Record<ElectionCause['type'], string | undefined>> = {
  first: undefined,
  anew: '快照之后的写入已丢失，修订版本可能倒退。请重启正在监听或缓存键的客户端。',
  forced:
    '尚未到达该成员的写入已丢失。下次启动前请去掉这个参数，再逐个添加其他成员，它们的数据目录必须为空。',
  killed:
    '查明进程结束的原因：系统日志或容器的上次状态会说明是内存不足、探测失败还是崩溃。成员数为奇数且各在一台机器上时，失去一个成员只会使写入中断一两秒。',
  stopped: '一切正常。维护时每次只停一个成员，等它恢复健康后再停下一个；最后停领导者。',
  crashed:
    '它的最后几行日志写明了错误。如果磁盘已满，请释放空间后重新启动。如果数据损坏，请先移除再重新添加该成员。',
  removed: '移除领导者之前，先用 `etcdctl move-leader` 把领导权移交给别的成员。',
  cut: '测量成员之间的往返时间和丢包率。心跳间隔应接近往返时间，选举超时至少为其十倍。',
  frozen: '检查是否有虚拟机暂停、容器冻结、内存换页或处理器不足。为 etcd 保留处理器时间。',
  'went-silent': '检查它的进程和机器是否仍在运行。如果是，请测试它与其他成员之间的网络。',
  'silent-followers':
    '查明这些跟随者共用的主机、虚拟化平台或存储是否暂停过。如果它们的日志显示那段时间有选举，请改为检查网络。',
  'slow-disk':
    '让 etcd 独占一块磁盘，最好是 SSD，并提高其 I/O 优先级。预写日志的同步有 99% 应在 10 ms 内完成（`etcd_disk_wal_fsync_duration_seconds`）。延长选举超时只会掩盖延迟，不能解决问题。',
  'no-majority':
    '每次只停止一个成员，并把成员放在不会同时故障的机器上。三个成员可以承受失去一个，五个可以承受失去两个。',
  'handed-over': undefined,
  disturbed: '预投票可以避免这种情况：`--pre-vote`，自 3.5 起默认开启。',
  silent:
    '查看当时磁盘和网络的指标：`etcd_disk_wal_fsync_duration_seconds` 和 `etcd_network_peer_round_trip_time_seconds`。',
};

function event(one: IncidentEvent): string {
  const { what, member, term, alarm, state, isLearner, isCrash, isForced } = one;
  const peers = heardBy(one).join('、');
  switch (what) {
    case 'leader':
      return `${member} 在任期 ${term} 担任领导者。`;
    case 'start':
      return isForced === true
        ? `${member} 的进程以 --force-new-cluster 启动，成为唯一的成员。`
        : `${member} 的进程启动。`;
    case 'kill':
      return `${member} 的进程突然结束，没有留下关闭日志。${one.isTimeGuessed === true ? `这个时间是推测的：实际在 ${formatLogClock(one.from)} 到 ${formatLogClock(one.to)} 之间。` : ''}`;
    case 'stop':
      return isCrash === true ? `${member} 因错误而退出。` : `${member} 正常停止。`;
    case 'cut':
      return peers === ''
        ? `${member} 与多数派断开。`
        : `${member} 与领导者失去联系，但 ${peers} 仍能收到它的投票请求。`;
    case 'heal':
      return `${member} 恢复了联系。`;
    case 'freeze':
      return one.silence === undefined
        ? `${member} 的进程停顿。`
        : `${member} 的进程停顿：它没有任何动静，在 ${seconds(one.silence)} s 内没有发起选举。`;
    case 'silent':
      return `${member} 没有了动静：它已停顿，或网络已中断。`;
    case 'thaw':
      return `${member} 的进程继续运行。`;
    case 'member-add':
      return `${member} ${isLearner === true ? '以学习者身份' : ''}加入集群。`;
    case 'member-remove':
      return `${member} 被移出集群。`;
    case 'member-promote':
      return `学习者 ${member} 获得投票权。`;
    case 'alarm':
      return state === 'disarmed'
        ? `${member} 的告警 ${alarm} 已解除。`
        : `${member} 发出告警 ${alarm}。`;
    case 'disk-slow':
      return `${member} 的磁盘过慢。`;
  }
}

function noScenario(reason: NoScenarioReason): string {
  switch (reason.type) {
    case 'no-leader':
      return '这些日志中没有已知的领导者。';
    case 'too-many-members':
      return `模拟集群最多有 ${reason.max} 个成员。`;
    case 'otherwise':
      return `用 ${reason.seeds} 个随机种子模拟，都没有得到相同的领导者；最后一次：${reason.failure}`;
  }
}

const spans: Readonly<Record<RoleSpan['role'], string>> = {
  leader: '领导者',
  follower: '跟随者',
  candidate: '请求投票',
  'pre-candidate': '预先询问能否当选',
  down: '停止',
  cut: '断开',
  frozen: '停顿',
  silent: '无响应',
};

const page: typeof englishIncident.page = {
  title: '时间线',
  span: (day, members) => `${day}，带时区的时间已换算为 UTC · ${members} 个成员`,
  parts: (events) => `共 ${events} 个事件，分段显示和重现。本段开始于`,
  play: '重现这次事故',
  playing: '正在寻找得到相同领导者的运行…',
  notPlayed: (why) => `无法重现：${why}`,
  drawing: '各时段的领导者，以及各成员遇到的情况',
  events: '事件经过',
  why: '领导者为何更换',
  doubts: '尚不确定的部分',
  noDoubts: '各份日志彼此一致。',
  suggested: '可能',
  onlySuggested: (event) => `日志只是暗示，并未证实：${event}`,
  suggestedMeans: '虚线和“可能”表示：日志只是暗示，其他原因也会留下同样的痕迹。',
  markers: {
    start: '启动',
    kill: '崩溃或被终止',
    stop: '正常关闭',
    cut: '网络分区',
    heal: '恢复联系',
    silent: '停顿或网络中断',
    freeze: '冻结',
    thaw: '恢复运行',
    'member-add': '添加成员',
    'member-remove': '移除成员',
    'member-promote': '提升学习者',
    alarm: '告警',
    'disk-slow': '磁盘变慢',
  },
  scrolls: '横向滚动图表可查看其余部分。',
  rangeMeans: '标记旁的细线表示：根据日志和时钟，只能确定事件发生在这段时间内。',
  noLog: '无日志',
  lines: (count) => `${count} 行日志`,
  noLines: '没有日志行直接说明，由其他日志推断得出。',
  earlier: '早于日志开头',
  spans,
  term: (term) => `任期 ${term}`,
  leads: (term, leader) => `任期 ${term}：${leader}`,
  withTerm: (role, term) => `${role}，任期 ${term}`,
  slowDisk: '磁盘过慢',
};

export const messages: typeof englishIncident = {
  event,
  noScenario,
  onePart: (part, parts) => `这是第 ${part} 段，共 ${parts} 段；用 --part 选择其他段。`,
  notes: {
    head: '根据日志生成：同样的故障，同样的任期和领导者。',
    steered: '仅靠计时器得不到这些领导者。因此这里的选举超时很长，每次选举都由一行命令发起。',
    renamed: (number, name) => `${number} 即 ${name}`,
    terms: (offset) => `这里的任期从 2 开始：加 ${offset} 即为日志中的任期。`,
    alarm: (member, alarm, state) =>
      `${member} ${state === 'disarmed' ? '解除' : '发出'}告警 ${alarm}`,
  },
  page,
  cause,
  advice: (type) => advice[type],
  succession: (leader, term) => `${leader} 在任期 ${term} 担任领导者。`,
  outage: report.outage,
  likely: '可能的原因：',
  advised: '建议：',
  election: ({ member, tries, term, outcome }, duration) =>
    `${member} ${tries === 1 ? '请求投票' : `在 ${duration} s 内 ${tries} 次请求投票`}（直到任期 ${term}），${outcomes[outcome]}。`,
  clock: (member, shift, doubt) =>
    `${member} 的时钟比其他成员${shift.startsWith('-') ? '快' : '慢'} ${shift.replace('-', '')} ms，已校正${doubt === undefined ? '' : `，误差不超过 ${doubt} ms`}。`,
  clockUnknown: (member) => `日志无法表明 ${member} 的时钟是否与其他成员一致。`,
  oneSided: (event, member) => `仅见于 ${member} 的日志：${event}`,
  noEntries: (file) => `${file} 没有日志记录，因此只分析了其他日志。`,
  skipped: (count, lines, file) => `${file}：${lines} 行中有 ${count} 行不是 etcd 日志，已跳过。`,
};
