/** Minimizes a non-linearizable history to the part that the user needs to see. */

import { checkPart, type HistoryRules } from '#analysis/jepsen/check.ts';
import type { JepsenOperation, OperationStep } from '#analysis/jepsen/operation.ts';
import { ANYTHING, type Value } from '#analysis/jepsen/value.ts';
import { minimize } from '#base/delta-debugging.ts';

/** Step limit for each search while minimizing. Removals that need more are skipped. */
const STEPS_MAX = 200_000;

/**
 * Yields relaxed rules for partial histories, whose revisions increase but have gaps. If the
 * violation is only a miscount, neither applies and the whole prefix is kept.
 */
function* looserRules(rules: HistoryRules): Generator<HistoryRules> {
  yield { ...rules, revisions: 'off' };
  yield { ...rules, revisions: 'rising' };
}

/**
 * Removes operations while the rest still cannot be ordered. A read is removed along with the write
 * it depends on, since it would otherwise be invalid on its own. A read of a value that was never
 * written is reported alone.
 * @returns a part that becomes valid if any operation and its dependents are removed, and the rules
 * under which it fails
 */
export function smallestPart(
  part: readonly JepsenOperation[],
  rules: HistoryRules,
): { readonly part: readonly JepsenOperation[]; readonly rules: HistoryRules } {
  const quick = { ...rules, stepsMax: Math.min(rules.stepsMax, STEPS_MAX) };
  const looser = part.some(({ revision }) => revision !== undefined)
    ? [...looserRules(quick)].find((one) => checkPart(part, one).type === 'not linearizable')
    : quick;
  if (looser === undefined) return { part: shortestPrefix(part, quick), rules };
  const strange = part.filter((one) => !isExplained(one, part, rules.initial, false));
  const alone = strange.find((one) => checkPart([one], looser).type === 'not linearizable');
  return {
    part: alone === undefined ? shrinkToFirstFault(part, looser) : [alone],
    rules: { ...looser, stepsMax: rules.stepsMax },
  };
}

const isWrong = (part: readonly JepsenOperation[], rules: HistoryRules): boolean =>
  checkPart(part, rules).type === 'not linearizable';

const byAnswer = (a: JepsenOperation, b: JepsenOperation): number => a.returnedAt - b.returnedAt;

/** Returns the smallest number of responses that no order explains. */
function countToFault(sorted: readonly JepsenOperation[], rules: HistoryRules): number {
  let [right, wrong] = [0, sorted.length];
  while (wrong - right > 1) {
    const half = Math.floor((right + wrong) / 2);
    if (isWrong(prefixOf(sorted, half), rules)) wrong = half;
    else right = half;
  }
  return wrong;
}

/** Returns the shortest prefix that cannot be ordered. */
function shortestPrefix(
  part: readonly JepsenOperation[],
  rules: HistoryRules,
): readonly JepsenOperation[] {
  const sorted = part.toSorted(byAnswer);
  let left = prefixOf(sorted, countToFault(sorted, rules));
  // Reads do not affect revision counts.
  for (const read of left.filter(({ steps }) => steps.every(({ type }) => type === 'read'))) {
    const rest = left.filter((one) => one !== read);
    if (isWrong(rest, rules)) left = rest;
  }
  return left;
}

/**
 * Returns the first `count` completed operations, plus those that had started by then with an
 * unknown outcome.
 */
function prefixOf(sorted: readonly JepsenOperation[], count: number): readonly JepsenOperation[] {
  const until = sorted[count - 1]?.returnedAt ?? Infinity;
  return sorted.flatMap((one, at) =>
    at < count
      ? [one]
      : one.invokedAt < until
        ? [{ ...one, returnedAt: Infinity, revision: undefined }]
        : [],
  );
}

/**
 * Shrinks while keeping the first unexplained response and keeping all earlier ones valid, for as
 * long as possible. Otherwise, removing a write could invalidate a correct response.
 */
function shrinkToFirstFault(
  part: readonly JepsenOperation[],
  rules: HistoryRules,
): readonly JepsenOperation[] {
  const sorted = part.toSorted(byAnswer);
  const fault = sorted[countToFault(sorted, rules) - 1];
  const isSameFault = (rest: readonly JepsenOperation[]): boolean => {
    const answers = rest.toSorted(byAnswer);
    const at = answers.findIndex((one) => one === fault);
    return (
      at >= 0 && !isWrong(prefixOf(answers, at), rules) && isWrong(prefixOf(answers, at + 1), rules)
    );
  };
  const begun = part.filter(({ invokedAt }) => invokedAt <= (fault?.returnedAt ?? Infinity));
  return shrink(shrink(isWrong(begun, rules) ? begun : part, rules, isSameFault), rules, (rest) =>
    isWrong(rest, rules),
  );
}

function shrink(
  part: readonly JepsenOperation[],
  rules: HistoryRules,
  isKept: (rest: readonly JepsenOperation[]) => boolean,
): readonly JepsenOperation[] {
  const inTime = new Set(part.filter((one) => isExplained(one, part, rules.initial, true)));
  // The violation is at the end, so try removing the oldest operations first.
  return minimize(part.toReversed(), (newestFirst) => {
    const rest = explainable(newestFirst.toReversed(), rules.initial, inTime);
    return isKept(rest) ? rest.toReversed() : undefined;
  }).toReversed();
}

/**
 * Removes operations that observed a value that none of the others wrote.
 * @param inTime operations whose observed value was written before they completed
 */
function explainable(
  operations: readonly JepsenOperation[],
  initial: readonly Value[],
  inTime: ReadonlySet<JepsenOperation>,
): readonly JepsenOperation[] {
  const rest = operations.filter((one) => isExplained(one, operations, initial, inTime.has(one)));
  return rest.length === operations.length ? rest : explainable(rest, initial, inTime);
}

/**
 * Returns whether other operations wrote the values that this one observed.
 * @param isInTime whether to consider only writes that started before it completed
 */
function isExplained(
  one: JepsenOperation,
  operations: readonly JepsenOperation[],
  initial: readonly Value[],
  isInTime: boolean,
): boolean {
  const others = isInTime
    ? operations.filter(({ invokedAt }) => invokedAt < one.returnedAt)
    : operations;
  return one.steps.every((step) => isStepExplained(step, one, others, initial));
}

function isStepExplained(
  step: OperationStep,
  owner: JepsenOperation,
  operations: readonly JepsenOperation[],
  initial: readonly Value[],
): boolean {
  if (step.type === 'release')
    return operations.some(
      ({ process, steps }) =>
        process === owner.process && steps.some(({ type }) => type === 'acquire'),
    );
  const seen =
    step.type === 'read' && step.isKnown
      ? step.value
      : step.type === 'cas' && step.done
        ? step.expected
        : undefined;
  if (seen === undefined || initial.includes(seen) || initial.includes(ANYTHING)) return true;
  const others = operations
    .filter((one) => one !== owner)
    .flatMap((one) => one.steps.filter(({ key }) => key === step.key));
  if (
    others.some(
      (one) => (one.type === 'write' || (one.type === 'cas' && one.done)) && one.value === seen,
    )
  )
    return true;
  // Appends may extend a written or initial value.
  const bases = [
    ...initial,
    ...others.flatMap((one) => (one.type === 'write' || one.type === 'cas' ? [one.value] : [])),
  ];
  return [undefined, ...bases].some((base) => isMadeOf(seen, base, others));
}

const contentOf = (value: string): string =>
  value.startsWith('"') ? value.slice(1, -1) : value.replace(/^list/, '');

/** Returns whether a value consists of `base` followed by appended values. */
function isMadeOf(seen: string, base: Value, steps: readonly OperationStep[]): boolean {
  const begin = contentOf(base ?? '');
  if (!contentOf(seen).startsWith(begin) || !steps.some(({ type }) => type === 'append'))
    return contentOf(seen) === '';
  let rest = contentOf(seen).slice(begin.length);
  // Match the longest first, since 1 is a prefix of 12.
  const appends = steps
    .flatMap((step) => (step.type === 'append' ? (step.value ?? []) : []))
    .toSorted((a, b) => b.length - a.length);
  for (const value of appends) {
    rest = rest.replace(
      value.startsWith('"') && seen.startsWith('"') ? value.slice(1, -1) : ` ${value}`,
      '',
    );
  }
  return rest === '';
}
