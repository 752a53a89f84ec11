/** 诊断页面。各项结论的文字在建议目录中。 */

import { messages as report } from '#i18n/zh-CN/diagnosis-report.ts';
import type { englishDiagnosis } from '#i18n/en/diagnosis.ts';

const number = (amount: number): string => amount.toLocaleString('zh-CN');

export const messages: typeof englishDiagnosis = {
  input: {
    label: '日志、配置或状态输出',
    placeholder: '粘贴到这里：journalctl、kubectl logs、docker compose logs、etcd.yaml …',
    submit: '诊断',
    choose: '选择文件…',
  },
  files: {
    title: '文件',
    remove: (name) => `移除 ${name}`,
    clear: '全部移除',
    lines: (lines) => `${number(lines)} 行`,
    notUnderstood: (lines) => `${number(lines)} 行无法识别`,
    otherPrograms: (lines) => `${number(lines)} 行来自其他程序`,
    finalStop: report.finalStop,
    noEntries: report.noEntries,
    unrelated: '没有 etcd 的内容',
  },
  empty: {
    title: '找出可能的原因、证据和修复方法',
    summary: '错误前后的几行日志往往就够了。最好添加所有成员的日志，并从问题出现之前开始。',
    sources: {
      systemd: 'systemd 的日志',
      kubernetes: 'Kubernetes 的日志',
      staticPod: 'kubectl 不可用时，在节点上',
      k3s: 'k3s 的日志',
      compose: 'Docker Compose 的日志',
      status: '运行中集群的状态',
    },
    formats:
      '也可以添加 kube-apiserver、Patroni 等客户端的日志、gzip 压缩的日志、环境变量文件、systemd 单元、Compose 文件、Kubernetes 清单和 /metrics 的输出。',
    sample: '手头没有日志？示例日志录自三个真实的 etcd 成员，期间领导者的磁盘被人为拖慢。',
  },
  reading: (files) => `正在读取 ${number(files)} 个文件…`,
  finished: (findings) => (findings === 0 ? '诊断完成。' : `诊断完成，共 ${findings} 项结论。`),
  cancel: '取消',
  refused: {
    file: (name, reason) => `没有添加 ${name}：${reason}`,
    empty: '文件是空的，或者没有日志记录。',
    duplicate: '它已经在列表中。',
    opensElsewhere: '它是历史、快照、运行或课程文件，请单独打开。',
    failed: (detail) => `诊断失败（${detail}）。如果文件很大，请只添加其中一部分。`,
    kept: '其他文件仍在列表中。',
  },
  failure: {
    title: '时间线显示发生了故障',
    next: '详情见下方的时间线。请用以下命令检查集群的当前状态：',
  },
  healthy: {
    title: '没有发现已知的问题',
    summary: (lines) =>
      `这 ${number(lines)} 行输入中没有本页能识别的故障迹象，但这不能证明集群是健康的。`,
    stopped: report.stopped,
    seeTimeline:
      '日志显示可能有成员被杀死，或发生了多次计划外的领导者变更，请在下方的时间线中查看可能的原因。',
    missingLogs: (members) => `输入中没有 ${members.join('、')} 的日志。`,
    notUnderstood: (lines) => `有 ${number(lines)} 行无法识别。`,
    next: '如果确实有问题，请添加所有成员在出问题时的日志，以及这条命令的输出：',
  },
  finding: {
    first: '最可能的原因',
    cause: '其他原因',
    consequence: '后果',
    resolved: '已解决',
    past: '（过去的问题）',
    uncertain: '尚不确定',
    evidence: '证据',
    times: (times) => `× ${number(times)}`,
    doubt: '尚不确定：',
    check: '检查',
    fix: '修复',
    referred: '这些步骤提到的其他流程',
    prevent: '预防',
    expected: '预期结果：',
    alternative: (position) => `方案 ${position}：`,
    showProcedure: (steps) => `显示 ${steps} 个步骤`,
    warning: '警告：',
    showLines: '显示相关行',
    hideLines: '隐藏相关行',
    showSteps: '显示检查和修复步骤',
    watch: '在演练场中观看故障过程',
    lookFor: {
      configured: () =>
        '观察哪些成员能启动，以及它们能否选出同一个领导者。终端中显示了它们的错误。',
      'disk-fails': (member) =>
        `集群正常启动后，${member} 的磁盘将无法写入。观察 ${member} 如何退出。`,
      'start-fails': (member) => `${member} 无法启动。请在终端中查看它的错误。`,
      'restart-fails': (member) =>
        `集群正常启动后，${member} 将带着这个故障重启。观察它再次退出，并在事件中查看原因。`,
      removed: (member) =>
        `模拟时间大约 6 秒后，${member} 将被移出集群。观察它退出，并在重启后再次退出。`,
      'left-out': (member) =>
        `${member} 在运行，但其他成员拒绝它的连接。观察它们如何在没有它的情况下选出领导者。`,
      'many-leaders': () =>
        '观察每个成员各自成为一个集群的领导者。在终端中可以看到，写入一个成员的键在另一个成员上并不存在。',
      'corrupt-alarm': () =>
        '一个成员的数据会悄悄变得不一致。下一次定期检查后，请在事件中查看 CORRUPT 告警。',
      'quota-alarm': () =>
        '客户端持续写入，直到数据库达到配额。请在事件中查看 NOSPACE 告警，此后写入都会失败。',
      stalled: (member) =>
        `集群正常启动后，领导者 ${member} 将被冻结。观察它的心跳停止，以及其他成员是否在它恢复之前选出新的领导者。`,
      'slow-leader': (member) =>
        `集群正常启动后，领导者 ${member} 的磁盘将变慢。观察请求如何等待磁盘，以及它能否保持领导者身份。`,
      'slow-member': (member) =>
        `集群正常启动后，${member} 的数据库提交将变慢。观察它处理的请求耗时变长。`,
      isolated: (member) =>
        `集群正常启动后，${member} 将与其他成员断开。观察其他成员继续提交，而它的日志逐渐落后。`,
      'no-quorum': (member) =>
        `集群正常启动后，过多的成员将停止运行。观察领导者 ${member} 退位，以及写入超时。`,
      down: (member) => `正常启动后，${member} 被杀死。观察其他成员在没有它的情况下继续提交。`,
      'wrong-date': (member) =>
        `${member} 的时钟会跳变，但集群仍正常工作。请比较终端中的两个日期。`,
      'rejected-requests': (member) =>
        `集群是健康的，但 ${member} 会拒绝客户端的请求。请在终端中查看错误。`,
    },
    lesson: (title) => `课程：${title}`,
    sentenceGap: '',
  },
  command: {
    copy: (command) => `复制 ${command}`,
    copied: '已复制。',
    denied: '浏览器不允许访问剪贴板。请选中文本后自行复制。',
  },
  report: {
    copy: '复制报告',
    mask: '隐去地址和键名',
    copied: {
      masked: '已复制为 Markdown，地址和键名已隐去。发布前请先通读一遍。',
      unmasked: '已复制为 Markdown，其中含有真实的地址和键名。发布前请先通读一遍。',
    },
    text: '报告',
  },
  cluster: {
    title: (members) => `这些文件中的 ${members} 个成员`,
    peerUrls: '对等 URL',
    clientUrls: '客户端 URL',
    dataDir: '数据目录',
    open: '作为集群打开',
    summary: '用这些设置启动模拟的成员，不会连接你的机器。',
  },
  replace: {
    opening: '正在启动集群…',
    failed: (reason) => `无法启动集群。${reason}`,
  },
};
