/** A learner's answer, and the engine's in the same form, so that one picture draws both. */

import { assertDefined } from '#base/assert.ts';
import {
  sharedLength,
  type AppendProblem,
  type EntryId,
  type LogRule,
  type Problem,
  type RepairProblem,
  type TermLog,
} from '#protocol/practice.ts';

export interface Answer {
  /** The names of the selected members, or the keys of the selected entries. */
  readonly picked: readonly string[];
  /** How many entries each member keeps. One that is not listed keeps all. */
  readonly kept: Readonly<Record<string, number>>;
  readonly appended: TermLog;
  readonly accepts?: boolean;
  readonly term?: number;
  readonly isPossible?: boolean;
  readonly broken?: LogRule | undefined;
}

export const BLANK: Answer = { picked: [], kept: {}, appended: [] };

export const entryKey = ({ index, term }: EntryId): string => `${index}.${term}`;

export const logOf = ({ logs }: Problem, member: string): TermLog =>
  assertDefined(
    logs.find(({ name }) => name === member),
    `the log of ${member}`,
  ).log;

export const keptBy = (problem: Problem, answer: Answer, member: string): number =>
  answer.kept[member] ?? logOf(problem, member).length;

export const builtLog = (problem: AppendProblem | RepairProblem, answer: Answer): TermLog => [
  ...logOf(problem, problem.member).slice(0, answer.kept[problem.member]),
  ...answer.appended,
];

export function isComplete(problem: Problem, answer: Answer): boolean {
  if (problem.type === 'possible') return answer.isPossible === true || answer.broken !== undefined;
  if ('accepts' in problem) return answer.accepts !== undefined && answer.term !== undefined;
  return problem.type === 'repair' || answer.picked.length > 0;
}

export function solutionOf(problem: Problem): Answer {
  switch (problem.type) {
    case 'election': {
      const winners = problem.candidacies.filter(({ wins }) => wins);
      return { ...BLANK, picked: winners.map(({ candidate }) => candidate) };
    }
    case 'safe':
      return { ...BLANK, picked: problem.entries.filter((each) => !each.erasedBy).map(entryKey) };
    case 'vote':
      return { ...BLANK, accepts: problem.accepts, term: problem.termAfter };
    case 'append': {
      const { member, logAfter, accepts, termAfter: term } = problem;
      const kept = sharedLength(logOf(problem, member), logAfter);
      return { ...BLANK, accepts, term, kept: { [member]: kept }, appended: logAfter.slice(kept) };
    }
    case 'repair': {
      const { kept, member, logAfter } = problem;
      return { ...BLANK, kept, appended: logAfter.slice(kept[member]) };
    }
    case 'possible':
      return { ...BLANK, isPossible: problem.flaw === undefined, broken: problem.flaw?.rule };
  }
}
