/**
 * Checks that every completed operation fits the revision order. A write must match its revision's
 * changes exactly, a read must return exactly the state at its revision (or the past revision it
 * requested), and no revision may belong to two writes. Every successful response carries a
 * revision, so no search is needed.
 */

import type { SimTime } from '#base/brand.ts';
import type { ByteKeyRange } from '#etcd/mvcc/keys/byte-key.ts';
import {
  operationName,
  type OperationResponse,
  type Operation,
  type TxnRequest,
  type TxnResult,
  type KeyVersion,
} from '#analysis/checker/history/operations.ts';
import {
  formatKeyChange,
  formatOperation,
  formatKeyVersion,
  quotedKey,
} from '#analysis/checker/history/format.ts';
import type { ChangeLog, RevisionChanges } from '#analysis/checker/history/change-log.ts';
import {
  evaluate,
  matchesModel,
  isSameResult,
  isSameChanges,
  type KeyState,
  type ModelOutcome,
  type ModelTxn,
} from '#analysis/checker/history/txn-model.ts';
import type { Property, Violation } from '#analysis/checker/report/violation.ts';

/** The operation that produced each revision, and the violations found in the others. */
export interface RevisionClaims {
  readonly byRevision: ReadonlyMap<number, Operation>;
  readonly violations: readonly Violation[];
}

export function stateAt(replay: ChangeLog, revision: number): KeyState {
  return {
    at: (key) => replay.at(key, revision),
    range: (range) => replay.range(range, revision),
    past: (range: ByteKeyRange, at: number): readonly KeyVersion[] | undefined =>
      at <= replay.revision ? replay.range(range, at) : undefined,
  };
}

/**
 * Builds a violation for one operation. `events` is supporting evidence other than the operation
 * itself.
 */
export const operationViolation = (
  property: Property,
  op: Operation,
  detail: string,
  events: readonly string[] = [],
): Violation => ({
  property,
  members: [operationName(op)],
  index: 0,
  // Recorded times are virtual times.
  at: (op.returnedAt === Infinity ? op.invokedAt : op.returnedAt) as SimTime,
  detail,
  events: [...events, formatOperation(op)],
});

const stepText = (step: RevisionChanges): string =>
  `revision ${step.revision}, applied at ${(step.at / 1000).toFixed(3)} ms: ${step.changes.map(formatKeyChange).join(', ')}`;

/** Checks all successful transactions and revocations against the change log. */
export function claimRevisions(
  operations: readonly Operation[],
  replay: ChangeLog,
): RevisionClaims {
  const byRevision = new Map<number, Operation>();
  const violations: Violation[] = [];
  for (const op of operations) {
    if (op.outcome.type !== 'ok') continue;
    const { answer } = op.outcome;
    const { request } = op;
    if (request.type === 'txn') checkTxn(op, request, answer, replay, byRevision, violations);
    if (answer.revision > replay.revision)
      violations.push(
        operationViolation(
          'linearizability',
          op,
          `returned revision ${answer.revision}, but no member has passed revision ${replay.revision}`,
        ),
      );
  }
  for (const op of operations) {
    const { request, outcome } = op;
    if (request.type !== 'lease-revoke' || outcome.type !== 'ok') continue;
    // A revocation that deleted keys owns its revision. Revoking a lease without keys returns
    // another write's revision, which may have ended an earlier lease with the same ID.
    const step = replay.step(outcome.answer.revision);
    if (step === undefined || step.at < op.invokedAt || byRevision.has(step.revision)) continue;
    if (isDeletionOf(step, request.id)) byRevision.set(step.revision, op);
  }
  return { byRevision, violations };
}

function checkTxn(
  op: Operation,
  request: TxnRequest,
  answer: OperationResponse,
  replay: ChangeLog,
  byRevision: Map<number, Operation>,
  violations: Violation[],
): void {
  const { revision } = answer;
  const step = replay.step(revision);
  const written = step && evaluate(request, stateAt(replay, revision - 1), revision);
  const isWriter = step && written && isSameChanges(written.changes, step);
  if (isWriter && matchesModel(written, answer)) {
    claim(op, step, byRevision, violations);
    return;
  }
  const read = evaluate(request, stateAt(replay, revision), revision + 1);
  if (read.changes.length === 0 && matchesModel(read, answer)) return;
  // The revision is accounted for, so that only the wrong response is reported.
  if (isWriter && !byRevision.has(revision)) byRevision.set(revision, op);
  const property = request.serializable ? 'serializable-read' : 'linearizability';
  violations.push(
    operationViolation(
      property,
      op,
      isWriter
        ? responseMismatch(request, answer, written)
        : mismatchText(request, answer, read, step),
      step === undefined ? [] : [stepText(step)],
    ),
  );
}

function claim(
  op: Operation,
  step: RevisionChanges,
  byRevision: Map<number, Operation>,
  violations: Violation[],
): void {
  const other = byRevision.get(step.revision);
  if (other === undefined) byRevision.set(step.revision, op);
  else
    violations.push(
      operationViolation(
        'one-revision',
        op,
        `revision ${step.revision} was also assigned to ${operationName(other)}`,
        [stepText(step), formatOperation(other)],
      ),
    );
}

/** Returns whether a revision only deleted keys attached to the lease. */
export const isDeletionOf = (step: RevisionChanges, lease: bigint): boolean =>
  step.changes.length > 0 &&
  step.changes.every(({ after, before }) => after === undefined && before?.lease === lease);

function mismatchText(
  request: TxnRequest,
  answer: OperationResponse,
  read: ModelOutcome,
  step: RevisionChanges | undefined,
): string {
  const writes = read.changes.length > 0;
  if (writes && step === undefined)
    return `returned revision ${answer.revision}, which no member has applied`;
  if (writes) return `returned revision ${answer.revision}, which contains a different change`;
  return responseMismatch(request, answer, read);
}

function responseMismatch(request: TxnRequest, answer: OperationResponse, model: ModelTxn): string {
  if (answer.type !== 'txn') return 'the response type does not match the request';
  return (
    firstDifference(model, answer, answer.revision) ??
    `the response does not match the data at revision ${answer.revision} (${request.success.length} operations)`
  );
}

function firstDifference(model: ModelTxn, real: TxnResult, revision: number): string | undefined {
  if (real.succeeded !== model.succeeded)
    return `its comparisons ${real.succeeded ? 'held' : 'did not hold'}; at revision ${revision} they ${model.succeeded ? 'do' : 'do not'}`;
  const i = model.results.findIndex((result, k) => !isSameResult(result, real.results[k]));
  const [wanted, got] = [model.results[i], real.results[i]];
  if (wanted?.type === 'txn' && got?.type === 'txn') return firstDifference(wanted, got, revision);
  if (wanted?.type !== 'range' || got?.type !== 'range' || wanted.isSample) return undefined;
  if (got.count !== wanted.count)
    return `counted ${got.count} keys at revision ${revision}, expected ${wanted.count}`;
  const at = wanted.kvs.findIndex((kv, k) => formatKeyVersion(kv) !== formatKeyVersion(got.kvs[k]));
  const kv = got.kvs[at] ?? wanted.kvs[at];
  return (
    kv &&
    `read ${quotedKey(kv.key)} as ${formatKeyVersion(got.kvs[at])} at revision ${revision}, expected ${formatKeyVersion(wanted.kvs[at])}`
  );
}
