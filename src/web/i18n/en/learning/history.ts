/** English messages for checking an imported history. */

import type {
  HistoryCheckResult,
  HistoryModel,
  HistoryPosition,
} from '#protocol/explain/client-history.ts';

type Judged = Extract<HistoryCheckResult, { readonly type: 'judged' }>;

const MODELS: Readonly<Record<HistoryModel, string>> = {
  register: 'register: read and write',
  'cas-register': 'register: read, write, compare-and-set',
  'multi-register': 'multiple registers with atomic updates',
  kv: 'key-value store with append',
  mutex: 'mutex',
  etcd: 'etcd: keys and revisions',
};

export const englishHistory = {
  title: (name: string): string => `Client history: ${name}`,
  working: 'Searching for a valid linearization…',
  verdict: ({ verdict, count, operations }: Judged): string => {
    switch (verdict) {
      case 'linearizable':
        return 'Linearizable: there is an order of all operations that explains every response.';
      case 'not linearizable':
        if (operations.length === 1)
          return `Not linearizable: no order explains this operation (1 of ${count}), regardless of the others.`;
        return `Not linearizable: no order explains these ${operations.length} of ${count} operations. Remove any one of them, along with any operations that observed its value, and an order exists.`;
      case 'undecided':
        return 'Undecided: the search stopped because there are too many possible orders.';
    }
  },
  explained: {
    linearizable:
      'Each bar lasts from a request to its response, and an open end means that the outcome is unknown. A tick marks when the operation could have taken effect.',
    'not linearizable':
      'Each bar lasts from a request to its response. The ticks show the longest valid order found, and none of the red operations can come next.',
    undecided:
      'Each bar lasts from a request to its response, and an open end means that the outcome is unknown.',
  } satisfies Record<Judged['verdict'], string>,
  begins: (initial: readonly string[]): string => `Initial value: ${initial.join(' or ')}.`,
  shown: (shown: number, count: number): string => `The first ${shown} of ${count} operations.`,
  failed: (line: number, message: string): string =>
    `${line === 0 ? '' : `Line ${line}: `}${message}.`,
  model: 'Model',
  initial: 'Initial value',
  initialHint: '0, text, nil; ? if unknown',
  place: ({ by, begin, end }: HistoryPosition): string =>
    `${by} ${begin}${end === undefined ? ', no response' : ` to ${end}`}`,
  guessed: 'detect automatically',
  models: MODELS,
  process: (name: string): string => `process ${name}`,
};
