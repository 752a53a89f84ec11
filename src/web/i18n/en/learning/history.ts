/** English messages for checking an imported history. */

import type {
  HistoryCheckResult,
  HistoryModel,
  HistoryPosition,
} from '#protocol/explain/client-history.ts';

type Judged = Extract<HistoryCheckResult, { readonly type: 'judged' }>;

const MODELS: Readonly<Record<HistoryModel, string>> = {
  register: 'one value: read and write',
  'cas-register': 'one value: read, write, compare and set',
  'multi-register': 'several values, some changed at once',
  kv: 'keys with values that can be appended to',
  mutex: 'a lock',
  etcd: 'etcd: keys and revisions',
};

export const englishHistory = {
  title: (name: string): string => `Client requests and answers: ${name}`,
  working: 'Looking for an order that explains every answer. The cluster keeps running.',
  verdict: ({ verdict, count, operations }: Judged): string => {
    switch (verdict) {
      case 'linearizable':
        return 'Linearizable: there is an order of all operations that explains every answer.';
      case 'not linearizable':
        if (operations.length === 1)
          return `Not linearizable: no order explains this one of ${count} operations, whatever the others did.`;
        return `Not linearizable: no order explains these ${operations.length} of ${count} operations. Remove any one of them, along with whatever saw its value, and an order exists.`;
      case 'undecided':
        return 'Undecided: the search gave up because there are too many possible orders.';
    }
  },
  explained: {
    linearizable:
      '| when each could have taken effect · open on the right: nobody knows whether it happened',
    'not linearizable': '| the longest order found · red: none of these can be next',
    undecided: 'open on the right: nobody knows whether it happened',
  } satisfies Record<Judged['verdict'], string>,
  begins: (initial: readonly string[]): string => `Initial value: ${initial.join(' or ')}.`,
  shown: (shown: number, count: number): string => `The first ${shown} of ${count} operations.`,
  failed: (line: number, message: string): string =>
    `${line === 0 ? '' : `Line ${line}: `}${message}.`,
  model: 'Checked against',
  initial: 'Initial value',
  initialHint: '0, text, nil; ? if unknown',
  place: ({ by, begin, end }: HistoryPosition): string =>
    `${by} ${begin}${end === undefined ? ', no answer' : ` to ${end}`}`,
  guessed: 'whichever fits the operations',
  models: MODELS,
  process: (name: string): string => `process ${name}`,
};
