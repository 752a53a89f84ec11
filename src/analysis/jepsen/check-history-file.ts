/** Parses and checks a history file, for both the CLI and the page. */

import {
  checkClientHistory,
  rulesFor,
  type HistoryRules,
  type HistoryVerdict,
} from '#analysis/jepsen/check.ts';
import { isJepsenLog, readEdn, readJepsenLog } from '#analysis/jepsen/edn.ts';
import { isJson, readJsonLines } from '#analysis/jepsen/json-lines.ts';
import { gapError } from '#analysis/jepsen/missing-field.ts';
import { guessModel, firstUnsupported, type ModelName } from '#analysis/jepsen/model.ts';
import type { JepsenOperation, HistoryResult } from '#analysis/jepsen/operation.ts';
import { formatClientOperation } from '#analysis/jepsen/format-operation.ts';
import { operationsOf } from '#analysis/jepsen/pair-events.ts';
import { smallestPart } from '#analysis/jepsen/smallest-part.ts';
import type { Value } from '#analysis/jepsen/value.ts';
import type { HistoryError } from '#protocol/explain/client-history.ts';

export interface HistoryCheckOptions {
  /** If undefined, it is inferred from the operations. */
  readonly model?: ModelName | undefined;
  /** Candidate initial values. If undefined, the model's defaults apply. */
  readonly initial?: readonly Value[] | undefined;
}

export type Judged =
  | {
      readonly type: 'judged';
      readonly model: ModelName;
      readonly operations: readonly JepsenOperation[];
      readonly unknownOutcomes: number;
      readonly nilReads: number;
      readonly unknownFields: readonly string[];
      /** For a failing history, the rules under which its minimal part fails. */
      readonly rules: HistoryRules;
      /** For a failing history, `part` is the minimal failing part. */
      readonly verdict: HistoryVerdict;
    }
  | HistoryError;

const isUnfinished = ({ returnedAt }: JepsenOperation): boolean => returnedAt === Infinity;

/** Parses a client history in any supported format. */
function readHistory(text: string): HistoryResult {
  const result = read(text);
  if (result.type === 'error') return result;
  const { operations, unknownFields } = result;
  const [first] = operations;
  if (first === undefined)
    return { type: 'error', line: 1, message: 'the history contains no client operations' };
  return operations.every(isUnfinished)
    ? gapError(first.lines[0], { type: 'nothing-finished', unknownFields })
    : result;
}

function read(text: string): HistoryResult {
  const start = text.trimStart();
  if (isJson(start)) return readJsonLines(text);
  // A log line may also start with a bracket: `[2024-05-06 07:08:09]`.
  const isLog = !/^(?:[{;#]|[[(]\s*[{;#])/.test(start) && isJepsenLog(text);
  const found = isLog ? readJepsenLog(text) : readEdn(text);
  return found.type === 'error' ? found : operationsOf(found.events, isLog);
}

export function checkHistoryFile(
  text: string,
  { model, initial }: HistoryCheckOptions = {},
): Judged {
  const history = readHistory(text);
  if (history.type === 'error') return history;
  const { operations, isVersioned, nilReads, unknownFields } = history;
  const name = model ?? guessModel(operations, isVersioned);
  const stranger = firstUnsupported(name, operations);
  if (stranger !== undefined)
    return {
      type: 'error',
      line: stranger.lines[0],
      message: `the ${name} model does not support this operation: ${formatClientOperation(stranger)}`,
    };
  const rules: HistoryRules = {
    ...rulesFor(name, history),
    ...(initial === undefined ? {} : { initial }),
  };
  const verdict = checkClientHistory(operations, rules);
  const unknownOutcomes = operations.filter(isUnfinished).length;
  const judged = {
    type: 'judged',
    model: name,
    operations,
    unknownOutcomes,
    nilReads,
    unknownFields,
  } as const;
  if (verdict.type !== 'not linearizable') return { ...judged, rules, verdict };
  const smallest = smallestPart(verdict.part, rules);
  return {
    ...judged,
    rules: smallest.rules,
    verdict: { ...verdict, part: smallest.part },
  };
}
