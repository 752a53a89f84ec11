/** The newest client requests, for the Safety panel. Checkpoints carry them. */

import {
  operationName,
  type Operation,
  type Request,
} from '#analysis/checker/history/operations.ts';
import { formatHistoryRequest } from '#analysis/checker/history/format.ts';
import { possibleActions } from '#analysis/checker/history/txn-actions.ts';
import { setBounded } from '#analysis/checker/report/set-bounded.ts';
import { keyToBytes } from '#etcd/mvcc/keys/byte-key.ts';
import { showLine } from '#protocol/data/byte-text.ts';
import {
  OPERATIONS_MAX,
  type ClientOperation,
  type Operations,
  type OperationsQuery,
} from '#protocol/explain/operations.ts';
import { shortenToFit } from '#base/text/shorten.ts';

/** Longer descriptions are truncated. */
const TEXT_MAX = 80;
/** Longer keys are truncated. */
const KEY_CHARS_MAX = 2000;

type Opened = Omit<Operation, 'outcome' | 'returnedAt'>;

/**
 * An operation is formatted only when it is shown or saved. Under load, most are dropped before
 * that.
 */
type Entry =
  | ClientOperation
  | { readonly member: string | undefined; readonly raw: Opened & Partial<Operation> };

/** Mutable. One per run. */
export class OperationLog {
  /** Keyed by operation name, in the order sent. */
  readonly #entries = new Map<string, Entry>();
  readonly #since: number;

  constructor({ since, operations }: Operations) {
    this.#since = since;
    for (const operation of operations) this.#entries.set(operationName(operation), operation);
  }

  /** @param member name of the member that the request was sent to, if any */
  opened(raw: Opened, member: string | undefined): void {
    setBounded(this.#entries, operationName(raw), { member, raw }, OPERATIONS_MAX);
  }

  closed(raw: Operation): void {
    const name = operationName(raw);
    const entry = this.#entries.get(name);
    if (entry !== undefined) this.#entries.set(name, { member: entry.member, raw });
  }

  save(): Operations {
    const operations = [...this.#entries].map(([name, entry]) => {
      const view = 'raw' in entry ? viewOf(entry.raw, entry.member) : entry;
      this.#entries.set(name, view);
      return view;
    });
    return { since: this.#since, operations };
  }

  /** Returns the operations that overlap a time range, oldest first. */
  operations({ from, to }: OperationsQuery): Operations {
    const { since, operations } = this.save();
    return {
      since,
      operations: operations.filter(
        ({ invokedAt, returnedAt = Infinity }) => invokedAt <= to && returnedAt >= from,
      ),
    };
  }
}

function viewOf(
  operation: Opened & Partial<Operation>,
  member: string | undefined,
): ClientOperation {
  const { client, call, request, invokedAt, returnedAt = Infinity, outcome } = operation;
  const text = formatHistoryRequest(request);
  return {
    client,
    call,
    member,
    invokedAt,
    returnedAt: returnedAt === Infinity ? undefined : returnedAt,
    outcome: outcome?.type ?? 'open',
    serializable: request.type === 'txn' && request.serializable,
    ...subjectOf(request),
    ...shownBy(operation),
    revision: outcome?.type === 'ok' ? outcome.answer.revision : 0,
    text: shortenToFit(text, TEXT_MAX),
    message: outcome === undefined || outcome.type === 'ok' ? '' : outcome.message,
  };
}

const readable = (key: string): string => showLine(keyToBytes(key), KEY_CHARS_MAX);

function subjectOf(request: Request): Pick<ClientOperation, 'kind' | 'key'> {
  switch (request.type) {
    case 'txn': {
      const [action, ...others] = possibleActions(request);
      const key =
        action === undefined
          ? ''
          : readable(action.type === 'put' ? action.key : action.range.start);
      if (action === undefined || others.length > 0 || request.guards.length > 0)
        return { kind: 'txn', key };
      return { kind: action.type === 'range' ? 'get' : action.type, key };
    }
    case 'lease-grant':
    case 'lease-revoke':
    case 'lease-renew':
      return { kind: 'lease', key: '' };
    case 'compact':
      return { kind: 'compact', key: '' };
    case 'other':
      return { kind: 'other', key: '' };
  }
}

/** Returns the value that the operation wrote, or the value returned by a single-key read. */
function shownBy({
  request,
  outcome,
}: Opened & Partial<Operation>): Pick<ClientOperation, 'value'> {
  if (request.type !== 'txn') return { value: undefined };
  const [action] = request.success;
  if (action?.type === 'put')
    return { value: action.ignoreValue ? undefined : readable(action.value) };
  const [result] =
    outcome?.type === 'ok' && outcome.answer.type === 'txn' ? outcome.answer.results : [];
  const [kv] = result?.type === 'range' ? result.kvs : [];
  return { value: kv === undefined ? undefined : readable(kv.value) };
}
