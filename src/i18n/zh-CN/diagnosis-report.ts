import type { ReportLabels } from '#analysis/findings/report/labels.ts';
import { formatLogClock } from '#analysis/logs/time.ts';

export const messages: ReportLabels = {
  heading: 'etcd 诊断报告',
  cause: '原因',
  consequence: '后果',
  resolved: '已解决',
  past: '（过去的问题）',
  uncertain: '尚不确定',
  evidence: '证据',
  check: '检查',
  fix: '修复',
  prevent: '预防',
  expected: '预期结果',
  notOffered: '诊断结果没有建议此流程，请确认它适用。',
  onRequest: (option) => `要输出这些步骤，请加上 ${option} 重新运行本命令。`,
  procedure: (index, count) =>
    count === 1 ? '操作流程' : `方案 ${index + 1}（共 ${count} 个，只选其一）`,
  alternative: (option) => `备选方案（${option}）`,
  laterProcedures: '仅当问题仍未解决时',
  sameSteps: (member) => `检查和修复方法与 ${member} 相同。`,
  warning: '警告',
  colon: '：',
  space: '',
  members: '成员',
  files: '文件',
  lineCounts: ({ lines, notUnderstood, otherPrograms }) =>
    `共 ${lines} 行，${notUnderstood} 行无法识别` +
    (otherPrograms === 0 ? '' : `，${otherPrograms} 行来自其他程序`),
  noEntries: '没有日志记录',
  finalStop: (line, seconds) =>
    `etcd ${seconds === undefined ? '' : `启动 ${seconds} 秒后`}被信号停止（第 ${line} 行）`,
  nothingFound:
    '在这些输入中没有发现已知问题，但这不能证明集群是健康的。' +
    '如果确有异常，请补充每个成员在问题开始时的日志。',
  stopped:
    '有一份日志在 etcd 被信号停止后结束，输入中没有之后的启动记录。如果是计划内的停止，这是正常的。' +
    '如果不是你停止的，请添加 kubelet、systemd 或 Docker 当时的日志。' +
    '在新的 Kubernetes 节点上，请检查 containerd 和 kubelet 是否使用相同的 cgroup 驱动。',
  seeIncident:
    '日志显示可能有成员被杀死，或发生了多次计划外的领导者变更，' +
    '请对这些日志运行 `etcd-playground incident --explain` 查看可能的原因。',
  wentSilent: (member, at, wasLeader) =>
    `${wasLeader ? '领导者' : '成员'} ${member} 在 ${formatLogClock(at)} 前后没有了动静：它已停顿，或网络已中断。` +
    '日志没有显示它恢复，请检查它的进程、机器和网络。',
  outage: ({ from, restartedAt, leaderAt }) =>
    `集群发生过服务中断：在 ${formatLogClock(from)} 到 ${formatLogClock(restartedAt)} 之间，所有成员曾同时停止运行。` +
    (leaderAt === undefined
      ? '日志显示此后没有领导者。'
      : `集群在 ${formatLogClock(leaderAt)} 重新有了领导者。`),
  seeDetails: '请对这些日志运行 `etcd-playground incident --explain` 查看完整的时间线。',
  timeline: '时间线',
  timelineNote: '问号表示该事件或其时间只是根据日志推测的。`silent` 表示成员已停顿，或网络已中断。',
  earlierEvents: (count) => `省略了 ${count} 个更早的事件。`,
  nothingRecognized: '在这些输入中没有识别出 etcd 日志、配置或状态输出。',
  masked: '地址、主机名、成员名和键名已替换为占位符。',
};
