/** Chinese messages for checking an imported history. */

import type { englishHistory } from '#web/i18n/en/learning/history.ts';

export const chineseHistory: typeof englishHistory = {
  title: (name) => `客户端的请求与响应：${name}`,
  working: '正在寻找能解释所有响应的次序…',
  verdict: ({ verdict, count, operations }) => {
    switch (verdict) {
      case 'linearizable':
        return '可线性化：存在一种次序，能解释所有操作的响应。';
      case 'not linearizable':
        if (operations.length === 1)
          return `不可线性化：无论其他操作如何进行，没有任何次序能解释 ${count} 个操作中的这一个。`;
        return `不可线性化：没有任何次序能解释 ${count} 个操作中的这 ${operations.length} 个；去掉其中任何一个（连同读到其值的操作），就能找到这样的次序。`;
      case 'undecided':
        return '无法判定：可能的次序太多，搜索已中止。';
    }
  },
  explained: {
    linearizable: '每个横条从请求延续到响应，右端开口表示结果未知。竖线标出操作可能生效的时刻。',
    'not linearizable':
      '每个横条从请求延续到响应。竖线标出找到的最长合法次序，红色的操作都不能排在其后。',
    undecided: '每个横条从请求延续到响应，右端开口表示结果未知。',
  },
  begins: (initial) =>
    `开始时的值：${initial.map((value) => (value === 'nothing' ? '无' : value)).join(' / ')}。`,
  shown: (shown, count) => `${count} 个操作中的前 ${shown} 个。`,
  failed: (line, message) => `${line === 0 ? '' : `第 ${line} 行：`}${message}`,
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
