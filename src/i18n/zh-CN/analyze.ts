/** “分析”页面。 */

import type { englishAnalyze } from '#i18n/en/analyze.ts';

export const messages: typeof englishAnalyze = {
  otherTools: '其他工具',
  unknown: (path) => `没有名为“${path}”的工具。本页列出了所有工具。`,
  tools: {
    logs: {
      title: '我的 etcd 出了什么问题？',
      summary:
        '粘贴或拖入日志、配置文件、状态输出或 Jepsen 历史。它们只在本标签页中读取，不会上传。',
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
    },
  },
  files: {
    private: '文件只在本标签页中读取，不会离开你的浏览器。',
    clear: '清除',
    noFile: '手头没有文件？',
  },
  history: {
    drop: '把历史文件拖到这里',
    choose: '选择历史文件…',
    formats: 'Jepsen、Knossos 或 Porcupine 的历史（EDN 或日志行）、JSON 或 JSON Lines。',
    sample:
      'Alice 把一个键从 red 改为 green，Bob 读到了 green。之后 Carol 却仍然读到 red。这些请求有没有一种次序能解释这个结果？',
  },
  formats: '文件格式',
  decisionPoint: '看一次早已决定的选举',
};
