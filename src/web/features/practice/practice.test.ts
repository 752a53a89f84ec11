import { describe, expect, it } from 'vitest';
import { englishManual } from '#i18n/en/manual.ts';
import { english } from '#i18n/en/page.ts';
import { englishPicture } from '#i18n/en/picture.ts';
import { englishPractice } from '#i18n/en/practice.ts';
import { messages as chinesePractice } from '#i18n/zh-CN/practice.ts';
import { LOG_RULES, PRACTICE_TOPICS, type Problem, type ProblemId } from '#protocol/practice.ts';
import { generateProblem, generateWithProofs } from '#runtime/practice/generate.ts';
import { stepText } from '#web/features/manual/drawing/step-text.ts';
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
import { outlinedEntries } from '#web/features/practice/flaw-entries.ts';
import { skillIn, withAnswer, type Progress } from '#web/features/practice/progress.ts';
import { targetsOf, toggle } from '#web/features/practice/targets.ts';

const SHEET: SheetId = { topic: 'mixed', level: 'rising', count: 16, seed: 1 };
const problemsOn = (sheet: SheetId) =>
  sheetProblems(sheet).map((id) => [problemName(id), generateProblem(id)] as const);
const SHEETS = {
  'worksheet-1': problemsOn(SHEET),
  'worksheet-2': problemsOn({ ...SHEET, topic: 'possible', count: 12 }),
};
const problems = Object.values(SHEETS).flat();

it.each(Object.entries(SHEETS))(
  'keeps %s, which a teacher may have printed',
  async (file, sheet) => {
    const lines = sheet.map(([name, problem]) => `${name} ${JSON.stringify(problem)}\n`);
    await expect(lines.join('')).toMatchFileSnapshot(`../../../../testdata/practice/${file}.txt`);
  },
);

it('puts every topic on a worksheet of all topics', () => {
  const ids = sheetProblems({ ...SHEET, topic: 'all', count: 8 });
  expect(new Set(ids.map(({ topic }) => topic))).toEqual(new Set(PRACTICE_TOPICS));
});

it.each(PRACTICE_TOPICS)('describes every move in the proofs of the topic "%s"', (topic) => {
  const words = { page: english, picture: englishPicture, manual: englishManual };
  const proofs = Object.values(generateWithProofs({ topic, level: 1, seed: 1 }).proofs);
  expect(proofs).not.toEqual([]);
  for (const proof of proofs)
    for (const at of proof.steps.keys()) expect(stepText(proof, at + 1, words)).toMatch(/\.$/);
});

/** Returns the answers that differ from the correct one by a single action. */
function nearMisses(problem: Problem): readonly Answer[] {
  const right = solutionOf(problem);
  const answers = targetsOf(problem).map((target) => toggle(problem, right, target));
  if ('anchor' in problem)
    answers.push({ ...right, accepts: !right.accepts }, { ...right, term: problem.termAfter + 1 });
  if ('logAfter' in problem) answers.push({ ...right, appended: [...right.appended, 1] });
  if (right.appended.length > 0) answers.push({ ...right, appended: right.appended.slice(1) });
  if (problem.type === 'possible')
    for (const broken of [undefined, ...LOG_RULES])
      if (broken !== right.broken) answers.push({ ...right, isPossible: !broken, broken });
  return answers;
}

describe('feedback', () => {
  it.each(problems)('accepts the answer to %s, and explains every near miss', (_, problem) => {
    expect(feedbackOn(problem, solutionOf(problem), englishPractice).isRight).toBe(true);
    for (const answer of nearMisses(problem)) {
      const { isRight, remarks } = feedbackOn(problem, answer, englishPractice);
      expect(isRight).toBe(false);
      for (const { sentences } of remarks)
        expect(sentences.join()).toMatch(/^(?!.*undefined).+[.:]$/);
    }
  });

  it('names the entries that rule out an election, and defends the rule that was blamed', () => {
    const problem = generateProblem({ topic: 'possible', level: 1, seed: 0 });
    const answer = { ...solutionOf(problem), broken: 'one-past' } as const;
    const { remarks } = feedbackOn(problem, answer, englishPractice);
    expect(remarks.flatMap(({ sentences }) => sentences)).toMatchInlineSnapshot(`
      [
        "Entry 2 of S1 is the first from term 3, so the leader of that term was elected with the log [1].",
        "But entry 2 of S2 (term 1) and entry 3 of S3 (term 2) are from earlier terms, and a log with any of them is more up-to-date. They conflict with each other, so 2 different members held them. Those members could not vote for that leader, which leaves at most 1 of 3 votes.",
        "Log Matching holds. For example, S1 and S2 differ at index 2, but that is allowed, because they have no later entry with the same index and term.",
      ]
    `);
  });

  it.each([
    [3, 962_225],
    [3, 664_197],
    [2, 409_860],
  ] as const)(
    'cites and outlines a shared entry and an earlier difference in possible-%i-%i',
    (level, seed) => {
      const problem = generateProblem({ topic: 'possible', level, seed });
      if (problem.type !== 'possible' || !problem.flaw) throw new Error('Expected impossible logs');
      const { remarks } = feedbackOn(problem, solutionOf(problem), englishPractice);
      const text = remarks.flatMap(({ sentences }) => sentences).join(' ');
      const [one = 0, two = 0, shared = 0, term, differs = 0, first, second] = (
        text.match(/\d+/g) ?? []
      ).map(Number);
      const rows = [one - 1, two - 1];
      const termsAt = (index: number) => rows.map((row) => problem.logs[row]?.log[index - 1]);
      expect(termsAt(shared)).toEqual([term, term]);
      expect(termsAt(differs)).toEqual([first, second]);
      expect(first).not.toBe(second);
      expect(differs).toBeLessThan(shared);
      expect(outlinedEntries(problem.logs, problem.flaw)).toEqual(
        rows.flatMap((member) => [
          { member, entry: differs },
          { member, entry: shared },
        ]),
      );
    },
  );

  it('says why terms never decrease', () => {
    const problem = generateProblem({ topic: 'possible', level: 1, seed: 899_165 });
    expect(feedbackOn(problem, solutionOf(problem), englishPractice).remarks[0]?.sentences).toEqual(
      [
        'Entry 3 of S3 is from term 2, but the entry before it is from term 3.',
        expect.stringContaining('at least as high as every term in its log'),
      ],
    );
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

  it('does not claim a streak, because a wrong answer at a higher level may interrupt it', () => {
    const failedHarder = withAnswer(withAnswer({}, ID, true), { ...ID, level: 3 }, false);
    const { level } = skillIn(withAnswer(failedHarder, { ...ID, seed: 1 }, true), 'safe');
    expect(englishPractice.levelUp(level)).toBe('This topic moves up to level 2.');
    expect(chinesePractice.levelUp(level)).toBe('该题型升到 2 级。');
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
