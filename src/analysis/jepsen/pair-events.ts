/** Pairs each invocation with its completion to form an operation. */

import type { HistoryEvent } from '#analysis/jepsen/event.ts';
import { findMisnamedField, type WrittenFields } from '#analysis/jepsen/misnamed-field.ts';
import { gapError } from '#analysis/jepsen/missing-field.ts';
import type { JepsenOperation, HistoryResult, OperationStep } from '#analysis/jepsen/operation.ts';
import { withoutTuples } from '#analysis/jepsen/tuples.ts';
import { isList, textOf, valueOf, type Plain } from '#analysis/jepsen/value.ts';
import type { HistoryError } from '#protocol/explain/client-history.ts';

const list = (plain: Plain): readonly Plain[] => (isList(plain) ? plain : []);

/** Matches a transaction step such as `[:r 3 nil]`, `[:w 3 1]` or `[:append 3 1]`. */
const isPart = (plain: Plain): boolean =>
  isList(plain) &&
  plain.length === 3 &&
  /^:?(?:r|w|read|write|append)$/.test(textOf(plain[0]) ?? '');
const isTransaction = (plain: Plain): boolean =>
  isList(plain) && plain.length > 0 && plain.every(isPart);

const isRead = (name: Plain): boolean => /^:?(?:r|read|get)$/.test(textOf(name) ?? '');

/** Returns the event that should say what an operation wrote or read, but does not. */
function eventWithoutValue(
  asked: HistoryEvent,
  answered: HistoryEvent | undefined,
): HistoryEvent | undefined {
  const { f, type, value } = asked;
  if (f === 'cas' && type === 'invoke' && list(value).length < 2) return asked;
  if (/^(?:write|put|append|cas)$/.test(f) && value === undefined) return asked;
  const reads = isTransaction(value) ? list(value).some((one) => isRead(list(one)[0])) : isRead(f);
  return reads && answered?.value === undefined ? answered : undefined;
}

/**
 * Returns an operation's steps from its invocation and its completion (undefined if the outcome is
 * unknown).
 */
function stepsOf(
  asked: HistoryEvent,
  answered: HistoryEvent | undefined,
  isAnswerCertain: boolean,
): readonly OperationStep[] | string {
  const key = asked.key ?? '';
  const value = answered?.value ?? asked.value;
  const read = (name: string, seen: Plain, isKnown: boolean): OperationStep => ({
    type: 'read',
    key: name,
    value: valueOf(seen),
    isKnown,
  });
  // Some tools label a transaction as a read or write.
  const f = isTransaction(asked.value) ? 'txn' : asked.f;
  switch (f) {
    case 'read':
    case 'get':
      return [
        read(
          key,
          answered?.value,
          answered !== undefined && (isAnswerCertain || answered.value !== null),
        ),
      ];
    case 'write':
    case 'put':
    case 'append':
      return [
        { type: asked.f === 'append' ? 'append' : 'write', key, value: valueOf(asked.value) },
      ];
    case 'delete':
      return [{ type: 'write', key, value: undefined }];
    case 'cas': {
      const [expected, next] = list(asked.value);
      return [
        {
          type: 'cas',
          key,
          expected: valueOf(expected),
          value: valueOf(next),
          done: answered?.type !== 'fail',
        },
      ];
    }
    case 'acquire':
    case 'release':
      return [{ type: f, key }];
    case 'txn':
      if (!isList(value) || !value.every(isPart))
        return `unknown transaction ${textOf(value) ?? 'nil'}: expected r, w or append, each with a key and a value`;
      return list(value).map((one): OperationStep => {
        const [what, name, wanted] = list(one);
        const at = textOf(name) ?? '';
        const action = textOf(what)?.replace(/^:/, '') ?? '';
        // A list that was never appended to reads as empty.
        if (isRead(action))
          return read(
            at,
            isList(wanted) && wanted.length === 0 ? null : wanted,
            answered !== undefined && wanted !== null,
          );
        return { type: action === 'append' ? 'append' : 'write', key: at, value: valueOf(wanted) };
      });
    default:
      return `${asked.f === '' ? 'f is missing' : `unknown operation ${asked.f}`}: expected read, write, cas, get, put, append, delete, txn, acquire or release`;
  }
}

/** @param isKeyed whether the values contain the keys */
function writtenFieldsOf(events: readonly HistoryEvent[], isKeyed: boolean): WrittenFields[] {
  const started = new Set<string>();
  return events.map(({ line, process, type, f, value, fields, unknownFields }) => {
    // A completion's key counts only if its invocation was cut off.
    const givesKey =
      (type === 'invoke' || !started.has(process)) && !isKeyed && !isTransaction(value);
    if (type === 'invoke') started.add(process);
    else started.delete(process);
    const relevant = [
      ...(type === 'invoke' || type === 'ok' ? ['value' as const] : []),
      ...(givesKey ? ['key' as const] : []),
    ];
    return { line, operation: f, fields, unknownFields, relevant };
  });
}

/**
 * Pairs events into operations. One that never completed may have taken effect at any time, or not
 * at all.
 * @param isAnswerCertain whether a nil read result means that there was no value, rather than an
 * unreported one
 */
export function operationsOf(
  given: readonly HistoryEvent[],
  isAnswerCertain: boolean,
): HistoryResult {
  // The nemesis's faults are logged alongside client events.
  const { events, isKeyed, isVersioned } = withoutTuples(
    given.filter(({ process }) => !/^:?nemesis/.test(process)),
  );
  const open = new Map<string, readonly [asked: HistoryEvent, at: number]>();
  const operations: JepsenOperation[] = [];
  const end = (
    asked: HistoryEvent,
    at: number,
    answered: HistoryEvent | undefined,
    returnedAt: number,
  ): HistoryError | undefined => {
    const lacking = eventWithoutValue(asked, answered);
    if (lacking !== undefined) {
      const { line, unknownFields } = lacking;
      return gapError(line, { type: 'field', operation: asked.f, field: 'value', unknownFields });
    }
    const steps = stepsOf(asked, answered, isAnswerCertain);
    if (typeof steps === 'string')
      return { type: 'error', line: (answered ?? asked).line, message: steps };
    const times = [asked.time, answered?.time] as const;
    const lines = [asked.line, answered?.line] as const;
    operations.push({
      lines,
      process: asked.process,
      steps,
      invokedAt: at,
      returnedAt,
      times,
      revision: answered?.version,
    });
    return undefined;
  };
  for (const [at, event] of events.entries()) {
    if (event.type === 'invoke') {
      if (open.has(event.process))
        return {
          type: 'error',
          line: event.line,
          message: `process ${event.process} starts an operation before its previous one has completed`,
        };
      open.set(event.process, [event, at]);
      continue;
    }
    // A log truncated at the start has completions without invocations. Treat those as starting
    // first.
    const [asked, from] = open.get(event.process) ?? [event, -1];
    open.delete(event.process);
    // A failed compare-and-set saw a different value, unless it reports some other error.
    const isObserved =
      event.type === 'fail' && asked.f === 'cas' && isAnswerCertain && !event.hasError;
    if (event.type === 'fail' && !isObserved) continue;
    const problem =
      event.type === 'info' ? end(asked, from, undefined, Infinity) : end(asked, from, event, at);
    if (problem !== undefined) return problem;
  }
  for (const [asked, at] of open.values()) {
    const problem = end(asked, at, undefined, Infinity);
    if (problem !== undefined) return problem;
  }
  const misnamed = findMisnamedField(writtenFieldsOf(events, isKeyed));
  if (misnamed !== undefined) return misnamed;
  operations.sort((a, b) => a.invokedAt - b.invokedAt);
  return {
    type: 'ok',
    operations,
    nilReads: operations.filter(
      ({ returnedAt, steps }) =>
        returnedAt < Infinity && steps.some((step) => step.type === 'read' && !step.isKnown),
    ).length,
    unknownFields: [...new Set(events.flatMap(({ unknownFields }) => unknownFields))],
    isLog: isAnswerCertain,
    isVersioned,
  };
}
