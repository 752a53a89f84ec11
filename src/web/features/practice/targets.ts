/** The parts of a problem's picture that the learner can select. */

import type { EntryId, Problem } from '#protocol/practice.ts';
import { entryKey, keptBy, type Answer } from '#web/features/practice/answer.ts';

export interface Target {
  readonly member: string;
  readonly row: number;
  /** Omitted if the target is the member's whole row. */
  readonly entry?: EntryId;
}

export const isPicking = ({ type }: Problem): boolean => type === 'election' || type === 'safe';

export function targetsOf({ type, logs }: Problem): readonly Target[] {
  if (type === 'vote' || type === 'possible') return [];
  return logs.flatMap(({ name: member, log }, row): Target[] =>
    type === 'election'
      ? [{ member, row }]
      : log.map((term, at) => ({ member, row, entry: { index: at + 1, term } })),
  );
}

const keyOf = ({ member, entry }: Target): string => (entry ? entryKey(entry) : member);

export const isSelected = (problem: Problem, answer: Answer, target: Target): boolean =>
  target.entry && !isPicking(problem)
    ? target.entry.index > keptBy(problem, answer, target.member)
    : answer.picked.includes(keyOf(target));

/** Picks or unpicks a target. A deletion starts at the target, or is undone if it already does. */
export function toggle(problem: Problem, answer: Answer, target: Target): Answer {
  if (target.entry && !isPicking(problem)) {
    const { [target.member]: before, ...rest } = answer.kept;
    const count = target.entry.index - 1;
    return { ...answer, kept: before === count ? rest : { ...rest, [target.member]: count } };
  }
  const key = keyOf(target);
  const others = answer.picked.filter((each) => each !== key);
  return { ...answer, picked: answer.picked.includes(key) ? others : [...others, key] };
}

/** Returns the position that an arrow key moves to, or undefined for any other key. */
export function neighbor(
  targets: readonly Target[],
  from: Target,
  key: string,
): number | undefined {
  const inRow = (row: number): number =>
    targets.findLastIndex(
      (each) => each.row === row && (each.entry?.index ?? 0) <= (from.entry?.index ?? 0),
    );
  return {
    ArrowLeft: targets.indexOf(from) - 1,
    ArrowRight: targets.indexOf(from) + 1,
    ArrowUp: inRow(from.row - 1),
    ArrowDown: inRow(from.row + 1),
  }[key];
}
