/** Flattens nested transactions into their ranges, puts and deletes. */

import type {
  ActionResult,
  KeyAction,
  Request,
  Txn,
  TxnAction,
  TxnResult,
} from '#analysis/checker/history/operations.ts';

export interface PerformedAction {
  readonly action: KeyAction;
  /** Undefined if the response lacks it. */
  readonly result: ActionResult | undefined;
}

/** Returns the actions of the branches that a response says were taken, in order. */
export function performedActions(
  txn: Txn,
  { succeeded, results }: TxnResult,
  performed: PerformedAction[] = [],
): readonly PerformedAction[] {
  for (const [i, action] of (succeeded ? txn.success : txn.failure).entries()) {
    const result = results[i];
    if (action.type !== 'txn') performed.push({ action, result });
    else if (result?.type === 'txn') performedActions(action, result, performed);
  }
  return performed;
}

/** Returns the actions of every branch that a transaction could take. */
export const possibleActions = ({ guards, success, failure }: Txn): readonly KeyAction[] =>
  (guards.length === 0 ? success : [...success, ...failure]).flatMap((action) =>
    action.type === 'txn' ? possibleActions(action) : action,
  );

/** Marks a transaction's keys-only reads as served from the index. */
export function withIndexReads<T extends Txn>(txn: T): T {
  const mark = (action: TxnAction): TxnAction => {
    if (action.type === 'txn') return withIndexReads(action);
    return action.type === 'range' && action.keysOnly ? { ...action, readsIndex: true } : action;
  };
  return { ...txn, success: txn.success.map(mark), failure: txn.failure.map(mark) };
}

export const hasWritten = ({ action, result }: PerformedAction): boolean =>
  action.type === 'put' || (result?.type === 'delete' && result.deleted > 0);

/** Returns the leases that a "lease not found" error could refer to. */
export function leasesNeededBy(request: Request): readonly bigint[] {
  if (request.type === 'lease-revoke' || request.type === 'lease-renew') return [request.id];
  if (request.type !== 'txn') return [];
  return possibleActions(request).flatMap((action) =>
    action.type === 'put' && action.lease !== 0n ? [action.lease] : [],
  );
}
