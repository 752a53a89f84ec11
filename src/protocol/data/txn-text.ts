/**
 * Formats transactions as etcdctl input (compares, success operations, failure operations) and
 * parses etcdctl's output.
 */

import { goQuote } from '#base/text/go-quote.ts';

export const TXN_TARGETS = ['value', 'version', 'create', 'mod', 'lease'] as const;
export type TxnTarget = (typeof TXN_TARGETS)[number];
export const TXN_RELATIONS = ['=', '!=', '>', '<'] as const;
export type TxnRelation = (typeof TXN_RELATIONS)[number];

export interface TxnCompare {
  readonly target: TxnTarget;
  readonly key: string;
  readonly relation: TxnRelation;
  readonly operand: string;
  /** Compares every key with this prefix. All of them must satisfy the condition. */
  readonly prefix?: boolean;
}

/** An operation that etcdctl can express. */
export interface SimpleOp {
  readonly type: 'put' | 'get' | 'del';
  readonly key: string;
  readonly value: string;
  readonly prefix: boolean;
}

/** A simple operation or a nested transaction. */
export type TxnOp = SimpleOp | { readonly type: 'txn'; readonly txn: Txn };

export interface Txn {
  readonly compares: readonly TxnCompare[];
  readonly success: readonly TxnOp[];
  readonly failure: readonly TxnOp[];
}

const word = (text: string): string =>
  /^[A-Za-z0-9_./:@%+=,][A-Za-z0-9_./:@%+=,-]*$/.test(text) ? text : goQuote(text);

const compareLine = ({ target, key, relation, operand }: TxnCompare): string =>
  `${target}(${goQuote(key)}) ${relation} ${goQuote(operand)}`;

function opLine({ type, key, value, prefix }: SimpleOp): string {
  const flags = type !== 'put' && prefix ? ['--prefix'] : [];
  const operands = type === 'put' ? [key, value] : [key];
  // Quotes do not stop etcdctl from parsing a word as a flag.
  const separator = operands.some((operand) => operand.startsWith('-')) ? ['--'] : [];
  return [type, ...flags, ...separator, ...operands.map(word)].join(' ');
}

const opLines = (ops: readonly TxnOp[]): readonly string[] =>
  ops.flatMap((op) => (op.type === 'txn' ? [] : [opLine(op)]));

/**
 * Returns the three lists, each followed by an empty line. Omits anything that etcdctl cannot
 * express (see `txn-json.ts`).
 */
export const txnInput = (txn: Txn): string =>
  [
    ...txn.compares.map(compareLine),
    '',
    ...opLines(txn.success),
    '',
    ...opLines(txn.failure),
    '',
  ].join('\n');

/**
 * Returns a shell command that passes the transaction as a here-document. `etcdctl` is the command
 * with its endpoint flags.
 */
export const txnLine = (etcdctl: string, txn: Txn): string =>
  `${etcdctl} <<'EOF'\n${txnInput(txn)}\nEOF`;

export interface TxnResult {
  readonly branch: 'success' | 'failure';
  /** Responses as printed by etcdctl. */
  readonly text: string;
}

/** Parses the output of `etcdctl txn`. Returns undefined if it is not a transaction result. */
export function parseTxnResult(output: string): TxnResult | undefined {
  const match = /^(SUCCESS|FAILURE)\n?([\s\S]*)$/.exec(output);
  if (match === null) return undefined;
  return { branch: match[1] === 'SUCCESS' ? 'success' : 'failure', text: (match[2] ?? '').trim() };
}
