/** The words around the findings, in the command's output and in the Markdown report. */

import type { FileSummary } from '#analysis/findings/diagnosis.ts';

export interface ReportLabels {
  readonly heading: string;
  readonly cause: string;
  readonly consequence: string;
  readonly uncertain: string;
  readonly evidence: string;
  readonly check: string;
  readonly fix: string;
  /** Labels a procedure by its position among `count` alternatives. */
  readonly procedure: (index: number, count: number) => string;
  readonly warning: string;
  /** Follows a label, and includes the space before the text. */
  readonly colon: string;
  /** Stands between two sentences. */
  readonly space: string;
  readonly members: string;
  readonly files: string;
  readonly lineCounts: (file: FileSummary) => string;
  readonly nothingFound: string;
  readonly nothingRecognized: string;
  readonly masked: string;
}

export const ENGLISH_LABELS: ReportLabels = {
  heading: 'etcd diagnosis',
  cause: 'Cause',
  consequence: 'Consequence',
  uncertain: 'Not certain',
  evidence: 'Evidence',
  check: 'Check',
  fix: 'Fix',
  procedure: (index, count) => (count === 1 ? 'Procedure' : `Alternative ${index + 1} of ${count}`),
  warning: 'Warning',
  colon: ': ',
  space: ' ',
  members: 'Members',
  files: 'Files',
  lineCounts: ({ lines, notUnderstood, otherPrograms }) =>
    `${lines} ${lines === 1 ? 'line' : 'lines'}, ${notUnderstood} not understood` +
    (otherPrograms === 0 ? '' : `, ${otherPrograms} from other programs`),
  nothingFound:
    'No known problem was found in this input. That does not prove that the cluster is healthy. ' +
    "If something is wrong, add every member's log from the time when it started.",
  nothingRecognized:
    'Nothing in this input was recognized as an etcd log, a configuration or status output.',
  masked: 'Addresses, host names, member names and key names are replaced with placeholders.',
};

export const CHINESE_LABELS: ReportLabels = {
  heading: 'etcd 诊断报告',
  cause: '原因',
  consequence: '后果',
  uncertain: '尚不确定',
  evidence: '证据',
  check: '检查',
  fix: '修复',
  procedure: (index, count) =>
    count === 1 ? '操作流程' : `方案 ${index + 1}（共 ${count} 个，只选其一）`,
  warning: '警告',
  colon: '：',
  space: '',
  members: '成员',
  files: '文件',
  lineCounts: ({ lines, notUnderstood, otherPrograms }) =>
    `共 ${lines} 行，${notUnderstood} 行无法识别` +
    (otherPrograms === 0 ? '' : `，${otherPrograms} 行来自其他程序`),
  nothingFound:
    '在这些输入中没有发现已知问题，但这不能证明集群是健康的。' +
    '如果确有异常，请补充每个成员在问题开始时的日志。',
  nothingRecognized: '在这些输入中没有识别出 etcd 日志、配置或状态输出。',
  masked: '地址、主机名、成员名和键名已替换为占位符。',
};
