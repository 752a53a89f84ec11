/** English messages for checking an imported history. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';
import {
  quoteFields,
  type HistoryCheckResult,
  type HistoryError,
  type HistoryModel,
  type HistoryPosition,
  type StaleRead,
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

export const englishHistory = defineNamespace('history', {
  title: (name: string): string => `Client history: ${name}`,
  working: 'Searching for a valid linearization…',
  verdict: ({ verdict, operations }: Judged): string => {
    switch (verdict) {
      case 'linearizable':
        return 'Linearizable: there is an order of all operations that explains every response.';
      case 'not linearizable':
        return operations.length === 1
          ? 'Not linearizable: this response is impossible, whatever the other operations did.'
          : `Not linearizable: these ${operations.length} operations contradict each other.`;
      case 'undecided':
        return 'Undecided: the search stopped because there are too many possible orders.';
    }
  },
  staleRead: ({ client, value, newer }: StaleRead, nameOf: (client: string) => string): string =>
    `Not linearizable: ${nameOf(client)} read ${value} after ${newer.client === client ? 'it' : nameOf(newer.client)} had already ${newer.type === 'read' ? 'read' : 'written'} ${newer.value}.`,
  unchecked: ({ count, unknownOutcomes, nilReads, unknownFields }: Judged): string =>
    `${unknownOutcomes} of ${count} ${count === 1 ? 'operation' : 'operations'} had no known outcome.${nilReads === 0 ? '' : ` ${nilReads} read nil, which this format treats as any value.`}${unknownFields.length === 0 ? '' : ` Ignored fields: ${quoteFields(unknownFields)}.`}`,
  conflict: (shown: number, count: number): string =>
    `The conflict involves ${shown} of the ${count} operations in the file.`,
  explained: {
    linearizable:
      'Each bar lasts from a request to its response, and an open end means that the outcome is unknown. A tick marks when the operation could have taken effect.',
    'not linearizable':
      'Each bar lasts from a request to its response. A tick marks when the operation could have taken effect. No such moment is left for a red one.',
    undecided:
      'Each bar lasts from a request to its response, and an open end means that the outcome is unknown.',
  } satisfies Record<Judged['verdict'], string>,
  begins: (initial: readonly string[]): string => `Initial value: ${initial.join(' or ')}.`,
  shown: (shown: number, count: number): string => `The first ${shown} of ${count} operations.`,
  failed: ({ line, message }: HistoryError): string =>
    `${line === 0 ? '' : `Line ${line}: `}${message}.`,
  model: 'Model',
  initial: 'Initial value',
  initialHint: '0, text, nil; ? if unknown',
  place: ({ by, begin, end }: HistoryPosition): string =>
    `${by} ${begin}${end === undefined ? ', no response' : ` to ${end}`}`,
  guessed: 'detect automatically',
  models: MODELS,
  process: (name: string): string => `process ${name}`,
});
