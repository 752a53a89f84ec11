/** “分析”页面。 */

import type { englishAnalyze } from '#web/i18n/en/page/analyze.ts';

export const chineseAnalyze: typeof englishAnalyze = {
  summary: '查明真实集群中发生了什么，或者 Raft 允许发生什么。',
  otherTools: '其他工具',
  unknown: {
    title: '找不到该工具',
    summary: (path) => `没有名为“${path}”的工具。请从下面选择一个。`,
  },
  tools: {
    logs: {
      title: '分析 etcd 日志',
      summary: '查看各时段的领导者、领导者更换的原因，以及如何避免。',
      sample: '试用示例日志',
    },
    history: {
      title: '检查客户端历史',
      summary: '检查记录下来的读写是否线性一致，即是否如同在单份数据上逐个执行。',
      sample: '试用示例历史',
    },
    reachability: {
      title: '这种状态可能吗？',
      summary: '画出各成员的日志，得到到达该状态的步骤，或者禁止它的 Raft 规则。',
      sample: '试用 Raft 论文图 8',
    },
    connect: {
      title: '连接真实集群',
      summary: '查看运行中的 etcd 集群的领导者、成员和键。默认只读。',
      sample: '查看设置步骤（需要安装）',
    },
  },
  files: {
    private: '文件只在本标签页中读取，不会离开你的浏览器。',
    opened: '已打开的文件',
    clear: '清除',
    noFile: '手头没有文件？',
  },
  logs: {
    drop: '把各成员的日志拖到这里',
    dropMore: '拖入其他成员的日志即可添加',
    choose: '选择日志文件…',
    formats:
      'etcd 3.4 至 3.6 的 JSON 或文本日志，也可以来自 journalctl、kubectl logs 或 Docker，支持 gzip 压缩。',
    sample: '这些日志录自三个真实的 etcd 成员，期间领导者的磁盘被人为拖慢。',
  },
  history: {
    drop: '把历史文件拖到这里',
    choose: '选择历史文件…',
    formats: 'Jepsen、Knossos 或 Porcupine 的历史（EDN 或日志行）、JSON 或 JSON Lines。',
    sample:
      'Alice 把一个键从 red 改为 green，Bob 读到了 green。之后 Carol 却仍然读到 red。这些请求有没有一种次序能解释这个结果？',
  },
  formats: '文件格式',
  decisionPoint: {
    title: '找出结局已定的时刻',
    summary:
      '在模拟集群中，你可以从越来越早的时刻、用不同的随机时序重放一次运行，找出结局从何时起不再取决于运气。',
    example: '看一次早已决定的选举',
  },
};
