import { describe, expect, it } from 'vitest';
import { englishPractice } from '#i18n/en/practice.ts';
import type { Problem, ProblemId } from '#protocol/practice.ts';
import { generateProblem } from '#runtime/practice/generate.ts';
import {
  parseProblemName,
  parseSheetName,
  problemName,
  sheetName,
  sheetProblems,
  type SheetId,
} from '#web/features/practice/addresses.ts';
import { solutionOf, type Answer } from '#web/features/practice/answer.ts';
import { feedbackOn } from '#web/features/practice/feedback.ts';
import { skillIn, withAnswer, type Progress } from '#web/features/practice/progress.ts';
import { targetsOf, toggle } from '#web/features/practice/targets.ts';

const SHEET: SheetId = { topic: 'mixed', level: 'rising', count: 16, seed: 1 };
const problems = sheetProblems(SHEET).map((id) => [problemName(id), generateProblem(id)] as const);

it('keeps the problems and answers of a worksheet that a teacher may have printed', async () => {
  const lines = problems.map(([name, problem]) => `${name} ${JSON.stringify(problem)}\n`);
  await expect(lines.join('')).toMatchFileSnapshot('../../../../testdata/practice/worksheet-1.txt');
});

/** Returns the answers that differ from the correct one by a single action. */
function nearMisses(problem: Problem): readonly Answer[] {
  const right = solutionOf(problem);
  const answers = targetsOf(problem).map((target) => toggle(problem, right, target));
  if ('anchor' in problem)
    answers.push({ ...right, accepts: !right.accepts }, { ...right, term: problem.termAfter + 1 });
  if ('logAfter' in problem) answers.push({ ...right, appended: [...right.appended, 1] });
  if (right.appended.length > 0) answers.push({ ...right, appended: right.appended.slice(1) });
  return answers;
}

describe('feedback', () => {
  it.each(problems)('accepts the answer to %s, and explains every near miss', (_, problem) => {
    expect(feedbackOn(problem, solutionOf(problem), englishPractice).isRight).toBe(true);
    for (const answer of nearMisses(problem)) {
      const { isRight, remarks } = feedbackOn(problem, answer, englishPractice);
      expect(isRight).toBe(false);
      for (const { sentences } of remarks)
        expect(sentences.join()).toMatch(/^(?!.*undefined).+\.$/);
    }
  });

  it('cites Figure 8 when the learner trusts a majority of copies', () => {
    const problem = generateProblem({ topic: 'safe', level: 2, seed: 1 });
    const answer = { ...solutionOf(problem), picked: ['1.1', '2.1', '3.1'] };
    expect(feedbackOn(problem, answer, englishPractice).remarks).toMatchObject([
      { rule: 'commit-own-term', proof: 'S1', sentences: [expect.stringContaining('3 of 5')] },
    ]);
  });
});

describe('addresses', () => {
  it('are read back as they were written', () => {
    expect(parseSheetName(sheetName(SHEET))).toEqual(SHEET);
    expect(parseProblemName('safe-3-0')).toEqual({ topic: 'safe', level: 3, seed: 0 });
  });

  it.each(['', 'safe-3', 'safe-5-1', 'mixed-1-1', 'safe-1-1-1', 'safe-1-1e3', 'safe-1-1234567890'])(
    'reject "%s"',
    (name) => expect(parseProblemName(name) ?? parseSheetName(name)).toBeUndefined(),
  );
});

describe('difficulty', () => {
  const ID: ProblemId = { topic: 'safe', level: 1, seed: 0 };

  it.each([
    ['+', 1],
    ['++', 2],
    ['+-+', 1],
    ['++-', 2],
    ['++--', 1],
    ['---++', 2],
    ['++++++++++', 4],
  ])('after the answers %s is level %i', (answers, expected) => {
    let progress: Progress = {};
    for (const [seed, sign] of answers.split('').entries()) {
      const { level } = skillIn(progress, 'safe');
      progress = withAnswer(progress, { ...ID, level, seed }, sign === '+');
    }
    expect(skillIn(progress, 'safe').level).toBe(expected);
    expect(skillIn(progress, 'reply').level).toBe(1);
  });

  it('counts only the first try at a problem', () => {
    const once = withAnswer({}, ID, false);
    expect(withAnswer(once, ID, true)).toBe(once);
  });

  it('replaces invalid stored fields and keeps unknown ones', () => {
    expect(withAnswer({ later: 1, recent: 7, safe: { level: 9, right: 'x' } }, ID, true)).toEqual({
      later: 1,
      recent: ['safe-1-0'],
      safe: { level: 1, streak: 1, right: 1, answered: 1 },
    });
  });
});
