/** Chinese messages for checking an imported history. */

import type { englishHistory } from '#i18n/en/history.ts';
import { quoteFields, type HistoryGap } from '#protocol/explain/client-history.ts';

function problemText(gap: HistoryGap): string {
  switch (gap.type) {
    case 'field':
      return `${gap.operation === '' ? '该操作' : `${gap.operation} `}缺少 "${gap.field}" 字段`;
    case 'time':
      return `"${gap.field}" 的值是 ${gap.found}，但它必须是数字，例如自 1970 年起的毫秒数`;
    case 'nothing-finished':
      return '没有任何操作完成，因此没有可检查的响应';
  }
}

function gapText(gap: HistoryGap): string {
  const names = quoteFields(gap.unknownFields, '、');
  return `${problemText(gap)}${names === '' ? '' : `（未知字段：${names}）`}。`;
}

export const messages: typeof englishHistory = {
  title: (name) => `客户端的请求与响应：${name}`,
  working: '正在寻找能解释所有响应的次序…',
  verdict: ({ verdict, operations }) => {
    switch (verdict) {
      case 'linearizable':
        return '可线性化：存在一种次序，能解释所有操作的响应。';
      case 'not linearizable':
        return operations.length === 1
          ? '不可线性化：无论其他操作如何进行，这个响应都不可能出现。'
          : `不可线性化：这 ${operations.length} 个操作互相矛盾。`;
      case 'undecided':
        return '无法判定：可能的次序太多，搜索已中止。';
    }
  },
  staleRead: ({ client, value, newer }, nameOf) =>
    `不可线性化：${nameOf(newer.client)} 已经${newer.type === 'read' ? '读到' : '写入'} ${newer.value}，之后 ${nameOf(client)} 却读到${value === 'nothing' ? '空值' : ` ${value}`}。`,
  unchecked: ({ count, unknownOutcomes, nilReads, unknownFields }) =>
    `${count} 个操作中有 ${unknownOutcomes} 个结果未知。${nilReads === 0 ? '' : `另有 ${nilReads} 个读到 nil，这种格式将其视为任意值。`}${unknownFields.length === 0 ? '' : `已忽略的字段：${quoteFields(unknownFields, '、')}。`}`,
  conflict: (shown, count) => `矛盾涉及文件中 ${count} 个操作里的 ${shown} 个。`,
  explained: {
    linearizable: '每个横条从请求延续到响应，右端开口表示结果未知。竖线标出操作可能生效的时刻。',
    'not linearizable':
      '每个横条从请求延续到响应。竖线标出操作可能生效的时刻，红色的操作已找不到这样的时刻。',
    undecided: '每个横条从请求延续到响应，右端开口表示结果未知。',
  },
  begins: (initial) =>
    `开始时的值：${initial.map((value) => (value === 'nothing' ? '无' : value)).join(' / ')}。`,
  shown: (shown, count) => `${count} 个操作中的前 ${shown} 个。`,
  failed: ({ line, message, gap }) =>
    `${line === 0 ? '' : `第 ${line} 行：`}${gap === undefined ? message : gapText(gap)}`,
  model: '对照的模型',
  initial: '初始值',
  initialHint: '0、文本、nil；未知填 ?',
  place: ({ by, begin, end }) =>
    `${by === 'line' ? '行' : '时间'} ${begin}${end === undefined ? '，没有响应' : ` 至 ${end}`}`,
  guessed: '与操作相符的模型',
  models: {
    register: '一个值：读、写',
    'cas-register': '一个值：读、写、比较并设置',
    'multi-register': '多个值，可同时修改',
    kv: '可追加内容的键值',
    mutex: '锁',
    etcd: 'etcd：键与修订版本',
  },
  process: (name) => `进程 ${name}`,
};
