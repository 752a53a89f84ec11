/** Parses the tallies and rules that a guided step ends on. */

import { LessonSyntaxError, listOf } from '#runtime/lessons/directives.ts';
import type { LessonDirective } from '#runtime/lessons/lesson-lines.ts';
import { isRaftRule, RAFT_RULES } from '#protocol/raft-rules.ts';
import type { NamedTally, StepEnding } from '#protocol/step-ending.ts';

const FORMS = [
  'votes MEMBER',
  'entry INDEX on MEMBER',
  'read MEMBER',
  'copies INDEX',
  ...RAFT_RULES,
];

function readTally(item: string): NamedTally | undefined {
  const [, index, leader] = /^entry (\d{1,9}) on (\S+)$/.exec(item) ?? [];
  if (leader !== undefined) return { subject: 'entry', index: Number(index), member: leader };
  const [, subject, member] = /^(votes|read) (\S+)$/.exec(item) ?? [];
  if (member === undefined) return undefined;
  return { subject: subject === 'read' ? 'read' : 'vote', member };
}

const readCopies = (item: string): number | undefined =>
  /^copies [1-9]\d{0,8}$/.test(item) ? Number(item.split(' ')[1]) : undefined;

export function readEnding({ value, line }: LessonDirective): StepEnding {
  const items = [...new Set(listOf(value, ','))];
  const unknown = items.find((item) => !(isRaftRule(item) || readTally(item) || readCopies(item)));
  if (unknown !== undefined)
    throw new LessonSyntaxError(
      line,
      `ends-on: "${unknown}" is not a tally or a rule: use ${FORMS.join(', ')}`,
    );
  const tallies = items.flatMap((item) => readTally(item) ?? []);
  const second = tallies.find(({ member }, i) =>
    tallies.slice(0, i).some((each) => each.member === member),
  );
  if (second !== undefined)
    throw new LessonSyntaxError(line, `ends-on: ${second.member} can show only one tally`);
  const copies = items.flatMap((item) => readCopies(item) ?? []);
  return { tallies, copies, rules: items.filter(isRaftRule) };
}
