/** Formats operations and changes for reports. */

import {
  operationName,
  type Txn,
  type TxnAction,
  type Operation,
  type Request,
  type KeyVersion,
  type Watch,
} from '#analysis/checker/history/operations.ts';
import type { KeyChange } from '#analysis/checker/history/change-log.ts';
import { keyToBytes, type ByteKeyRange } from '#etcd/mvcc/keys/byte-key.ts';
import { decodeStart, LOOKAHEAD_BYTES, showLine } from '#protocol/data/byte-text.ts';

/** Longer values are truncated. */
const VALUE_MAX = 24;

/** Quotes up to `max` bytes of a key or value that is in the engine's form, one unit per byte. */
export function quoted(text: string, max = VALUE_MAX): string {
  const bytes = keyToBytes(text.slice(0, max + LOOKAHEAD_BYTES));
  const start = decodeStart(bytes, max);
  if (start === undefined) return `"${showLine(bytes, max)}"`;
  return JSON.stringify(text.length > max ? `${start}…` : start);
}

export const quotedKey = (key: string): string => quoted(key, key.length);

/** Returns a short key or value that is formatted like the given one, and does not retain it. */
export const shownPart = (text: string): string =>
  text.length <= VALUE_MAX + LOOKAHEAD_BYTES
    ? text
    : [text.slice(0, VALUE_MAX + LOOKAHEAD_BYTES), '.'].join('');

const millisText = (micros: number): string =>
  micros === Infinity ? 'never' : `${(micros / 1000).toFixed(3)} ms`;

export const formatKeyRange = ({ start, end }: ByteKeyRange): string =>
  end === undefined
    ? quoted(start)
    : end === ''
      ? `[${quoted(start)}, ∞)`
      : `[${quoted(start)}, ${quoted(end)})`;

export const watchName = (watch: Watch): string =>
  `${operationName(watch)} watch ${watch.id} of ${formatKeyRange(watch.range)} from ${watch.startRevision}`;

export const formatKeyVersion = (v: KeyVersion | undefined): string =>
  v === undefined
    ? 'absent'
    : `${quoted(v.value)} (create ${v.create}, mod ${v.mod}, version ${v.version})`;

export const formatKeyChange = ({ key, after }: KeyChange): string =>
  after === undefined ? `delete ${quoted(key)}` : `put ${quoted(key)} = ${formatKeyVersion(after)}`;

function actionText(action: TxnAction): string {
  switch (action.type) {
    case 'put':
      return `put ${quoted(action.key)} ${quoted(action.value)}`;
    case 'delete':
      return `delete ${formatKeyRange(action.range)}`;
    case 'range':
      return `get ${action.isStreamed ? '--stream ' : ''}${formatKeyRange(action.range)}${action.revision > 0 ? ` at ${action.revision}` : ''}`;
    case 'txn':
      return `(${txnText(action)})`;
  }
}

function txnText({ guards, success, failure }: Txn): string {
  const actions = [...success, ...failure].map(actionText).join('; ');
  return guards.length === 0 ? actions : `txn if ${guards.length} hold: ${actions}`;
}

export function formatHistoryRequest(request: Request): string {
  switch (request.type) {
    case 'txn': {
      const text = txnText(request);
      return request.serializable ? `${text}, serializable` : text;
    }
    case 'lease-grant':
      return `grant lease ${request.id.toString(16)} for ${request.ttl} s`;
    case 'lease-revoke':
      return `revoke lease ${request.id.toString(16)}`;
    case 'lease-renew':
      return `keep lease ${request.id.toString(16)} alive`;
    case 'compact':
      return `compact ${request.revision}`;
    case 'other':
      return request.method;
  }
}

/**
 * Formats an operation, such as `traffic1#12, 31.000 ms to 35.000 ms: put "a" "1" → revision 7`.
 */
export function formatOperation(op: Omit<Operation, 'member'>): string {
  const { outcome } = op;
  const end =
    outcome.type === 'ok'
      ? `revision ${outcome.answer.revision}`
      : outcome.type === 'failed'
        ? `failed: ${outcome.message}`
        : `unknown: ${outcome.message}`;
  // The live checks keep thousands of these. Joining makes one string instead of a tree of parts.
  return [
    operationName(op),
    ', ',
    millisText(op.invokedAt),
    ' to ',
    millisText(op.returnedAt),
    ': ',
    formatHistoryRequest(op.request),
    ' → ',
    end,
  ].join('');
}
