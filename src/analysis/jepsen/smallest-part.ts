/** The smallest part of a history that is still wrong: what a person has to look at. */

import { checkPart, type HistoryRules } from '#analysis/jepsen/check.ts';
import type { ClientOperation, Step } from '#analysis/jepsen/operation.ts';
import { ANYTHING, type Value } from '#analysis/jepsen/value.ts';

/** Steps of one search while a history is made smaller: what takes longer is left as it is. */
const STEPS_MAX = 200_000;

/**
 * Of a part the revisions rise, but some are missing: who has only to count to see what is wrong gets all that was done
 * before.
 */
function* looserRules(rules: HistoryRules): Generator<HistoryRules> {
  yield { ...rules, revisions: 'off' };
  yield { ...rules, revisions: 'rising' };
}

/**
 * Takes out operations as long as the rest cannot be ordered. A read goes with a write that it can have seen: without
 * that, every read would be wrong by itself. One that saw what nobody ever wrote is.
 * @returns a part that is right as soon as any one of its operations is taken out, with those that rest on it; and the
 * rules by which it is wrong
 */
export function smallestPart(
  part: readonly ClientOperation[],
  rules: HistoryRules,
): { readonly part: readonly ClientOperation[]; readonly rules: HistoryRules } {
  const quick = { ...rules, stepsMax: Math.min(rules.stepsMax, STEPS_MAX) };
  const looser = part.some(({ revision }) => revision !== undefined)
    ? [...looserRules(quick)].find((one) => checkPart(part, one).type === 'not linearizable')
    : quick;
  if (looser === undefined) return { part: shortestBeginning(part, quick), rules };
  const strange = part.filter((one) => !isExplained(one, part, rules.initial, false));
  const alone = strange.find((one) => checkPart([one], looser).type === 'not linearizable');
  return {
    part: alone === undefined ? shrinkToFirstFault(part, looser) : [alone],
    rules: { ...looser, stepsMax: rules.stepsMax },
  };
}

const isWrong = (part: readonly ClientOperation[], rules: HistoryRules): boolean =>
  checkPart(part, rules).type === 'not linearizable';

const byAnswer = (a: ClientOperation, b: ClientOperation): number => a.returnedAt - b.returnedAt;

/** How many answers it takes until no order explains them. */
function countToFault(sorted: readonly ClientOperation[], rules: HistoryRules): number {
  let [right, wrong] = [0, sorted.length];
  while (wrong - right > 1) {
    const half = Math.floor((right + wrong) / 2);
    if (isWrong(beginningOf(sorted, half), rules)) wrong = half;
    else right = half;
  }
  return wrong;
}

/** Takes away what came last, as long as the rest cannot be ordered. */
function shortestBeginning(
  part: readonly ClientOperation[],
  rules: HistoryRules,
): readonly ClientOperation[] {
  const sorted = part.toSorted(byAnswer);
  let left = beginningOf(sorted, countToFault(sorted, rules));
  // Reads count nothing.
  for (const read of left.filter(({ steps }) => steps.every(({ type }) => type === 'read'))) {
    const rest = left.filter((one) => one !== read);
    if (isWrong(rest, rules)) left = rest;
  }
  return left;
}

/** The first operations that were answered; those that had begun by then may have been done. */
function beginningOf(
  sorted: readonly ClientOperation[],
  count: number,
): readonly ClientOperation[] {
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
 * To take out a write can make an answer wrong that was right. So the first answer that no order explains is kept, and
 * all before it stay in order, as long as anything can go that way.
 */
function shrinkToFirstFault(
  part: readonly ClientOperation[],
  rules: HistoryRules,
): readonly ClientOperation[] {
  const sorted = part.toSorted(byAnswer);
  const fault = sorted[countToFault(sorted, rules) - 1];
  const isSameFault = (rest: readonly ClientOperation[]): boolean => {
    const answers = rest.toSorted(byAnswer);
    const at = answers.findIndex((one) => one === fault);
    return (
      at >= 0 &&
      !isWrong(beginningOf(answers, at), rules) &&
      isWrong(beginningOf(answers, at + 1), rules)
    );
  };
  const begun = part.filter(({ invokedAt }) => invokedAt <= (fault?.returnedAt ?? Infinity));
  return shrink(shrink(isWrong(begun, rules) ? begun : part, rules, isSameFault), rules, (rest) =>
    isWrong(rest, rules),
  );
}

function shrink(
  part: readonly ClientOperation[],
  rules: HistoryRules,
  isKept: (rest: readonly ClientOperation[]) => boolean,
): readonly ClientOperation[] {
  const inTime = new Set(part.filter((one) => isExplained(one, part, rules.initial, true)));
  let left = part;
  for (let size = Math.ceil(part.length / 2); ; size = Math.ceil(size / 2)) {
    const before = left.length;
    for (let at = 0; at < left.length;) {
      const rest = explainable(left.toSpliced(at, size), rules.initial, inTime);
      if (isKept(rest)) left = rest;
      else at += size;
    }
    if (size === 1 && left.length === before) return left;
  }
}

/**
 * The operations without those that saw what none of them wrote.
 * @param inTime those that saw what was written by then
 */
function explainable(
  operations: readonly ClientOperation[],
  initial: readonly Value[],
  inTime: ReadonlySet<ClientOperation>,
): readonly ClientOperation[] {
  const rest = operations.filter((one) => isExplained(one, operations, initial, inTime.has(one)));
  return rest.length === operations.length ? rest : explainable(rest, initial, inTime);
}

/** Whether others wrote what an operation saw. @param isInTime before it was answered */
function isExplained(
  one: ClientOperation,
  operations: readonly ClientOperation[],
  initial: readonly Value[],
  isInTime: boolean,
): boolean {
  const others = isInTime
    ? operations.filter(({ invokedAt }) => invokedAt < one.returnedAt)
    : operations;
  return one.steps.every((step) => isStepExplained(step, one, others, initial));
}

function isStepExplained(
  step: Step,
  owner: ClientOperation,
  operations: readonly ClientOperation[],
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
  // What was appended may follow what was written or was there.
  const bases = [
    ...initial,
    ...others.flatMap((one) => (one.type === 'write' || one.type === 'cas' ? [one.value] : [])),
  ];
  return [undefined, ...bases].some((base) => isMadeOf(seen, base, others));
}

const contentOf = (value: string): string =>
  value.startsWith('"') ? value.slice(1, -1) : value.replace(/^list/, '');

/** Whether a longer value consists of `base` and what was appended. */
function isMadeOf(seen: string, base: Value, steps: readonly Step[]): boolean {
  const begin = contentOf(base ?? '');
  if (!contentOf(seen).startsWith(begin) || !steps.some(({ type }) => type === 'append'))
    return contentOf(seen) === '';
  let rest = contentOf(seen).slice(begin.length);
  // The longest first: 1 is the beginning of 12.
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
