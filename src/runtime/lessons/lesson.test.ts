import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { lintLesson } from '#runtime/lessons/lint.ts';
import { checkRules, playLessonSync, correctAnswersOf } from '#runtime/lessons/check-lesson.ts';
import { isLesson } from '#runtime/lessons/lesson-lines.ts';
import { sheetOf } from '#runtime/lessons/lesson-sheet.ts';
import { enterLessonStep, finishLessonStep, lessonViewOf } from '#runtime/lessons/lesson-state.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';

const CLUSTER = `play new --nodes 3 --seed 7
play timeout etcd-1
play until "leader = etcd-1 and commit >= 8 on all" --within 10s`;
const lessonOf = (...steps: readonly string[]): string =>
  ['lesson: A title', CLUSTER, ...steps].join('\n');
const ASKED = 'predict: Who leads after the leader has died?\nclick: member\n  if: leader = it';

/** Parses and runs a lesson. Returns the result or an error message. */
function play(text: string) {
  const read = readLesson(text);
  if (read.type === 'error') return `${read.line}: ${read.message}`;
  const played = playLessonSync(read.lesson);
  return played.problem === undefined
    ? { lesson: read.lesson, played }
    : `${played.problem.line}: ${played.problem.message}`;
}

describe('lessons', () => {
  it('accept the example in the lesson format reference', () => {
    const [, example = ''] = readFileSync(
      new URL('../../../docs/reference/lesson-format.md', import.meta.url),
      'utf8',
    ).split(/^```(?:play)?\r?\n/m);
    expect(play(example)).toBeTypeOf('object');
  });

  it('record the responses of named and default clients in each step', () => {
    const read = play(
      lessonOf(
        'see: Look',
        'etcdctl put a 1',
        '&other etcdctl get a',
        'wait other',
        'understand: So it is.',
      ),
    );
    expect(typeof read === 'object' && read.played.steps.map(({ heard }) => heard)).toMatchObject([
      [
        { client: 'you', line: 'etcdctl put a 1', answer: 'OK\n' },
        { client: 'other', line: 'etcdctl get a', answer: 'a\n1\n' },
      ],
      [],
    ]);
  });

  it('are detected by their first keyword, ignoring leading comments', () => {
    expect(isLesson('\uFEFF# mine\r\n\r\n  lesson: One\r\n')).toBe(true);
    expect(isLesson('play new\nlesson: One')).toBe(false);
    expect(isLesson('{"etcd-playground run": 1}')).toBe(false);
  });

  it('accept translations only in the languages of the title', () => {
    const read = readLesson(
      'lesson: Ein Titel\n  fr: Un titre\nlanguage: de\nsee: Schau\n  fr: Regarde\nplay run 1s\nunderstand: Ja\n  en: Yes',
    );
    expect(read).toEqual({
      type: 'error',
      line: 8,
      message: expect.stringContaining('en: is not a keyword') as string,
    });
    const right = readLesson(
      'lesson: Ein Titel\n  fr: Un titre\nlanguage: de\nsee: Schau\n  fr: Regarde',
    );
    expect(right).toMatchObject({
      lesson: { languages: ['de', 'fr'], steps: [{ text: { de: 'Schau', fr: 'Regarde' } }] },
    });
  });

  it('parse a state sketch from `draw:`', () => {
    const read = play(lessonOf('understand: Look', 'draw: S1 leader 2: 1 2 ; S2: 1*'));
    if (typeof read === 'string') throw new Error(read);
    expect(read.lesson.steps[0]?.draw).toBe('S1 leader 2: 1 2\nS2: 1*');
    expect(play(lessonOf('understand: Look', 'draw: S1: 1 x'))).toMatch(
      /^6: draw: x is not a term/,
    );
  });

  it('treat lines inside a loop as shell, even if they look like directives', () => {
    expect(
      play(
        lessonOf(
          'see: Three writes',
          'for n in 1 2 3',
          'do',
          'see: $n',
          'etcdctl put k$n v',
          'done',
          'expect see:: command not found',
          'play run 1s',
          'moment: key "k3" exists on all',
        ),
      ),
    ).toBeTypeOf('object');
  });

  it('find the correct member to click by running the step', () => {
    const found = play(lessonOf(ASKED, 'play kill leader', 'play until leader --within 20s'));
    expect(found).toBeTypeOf('object');
    if (typeof found === 'object')
      expect(correctAnswersOf(found.played.steps[0])).toEqual(['etcd-3']);
  });

  it("continue from the learner's own solution to a task", () => {
    const file = lessonOf(
      'do: Kill somebody',
      'goal: dead etcd-1 or dead etcd-2 or dead etcd-3',
      'play kill etcd-1',
      'predict: Who leads soon?\nclick: member\n  if: leader = it',
      'play run 10s',
      '---',
      'play new --nodes 1',
      'see: Alone',
    );
    const found = play(file);
    if (typeof found !== 'object') throw new Error(found);
    const { lesson, played } = found;
    expect(played.steps.map(({ cluster }) => cluster)).toEqual([0, 0, 1]);
    expect(correctAnswersOf(played.steps[1])).toEqual(['etcd-3']);
    const [first] = played.steps;
    const own = {
      at: (first?.from ?? 0) + 500_000,
      command: { type: 'kill', nodes: ['etcd-3'], powerLoss: false },
    } as const;
    const commands = [...(first?.spec.commands.slice(0, first.before) ?? []), own];
    const done = playLessonSync(lesson, {
      done: [{ stepIndex: 0, commands, at: own.at + 100_000 }],
    });
    expect(done.problem).toBeUndefined();
    expect(correctAnswersOf(done.steps[1])).toEqual(['etcd-1']);
    expect(done.steps[0]).toMatchObject({ to: own.at + 100_000, spec: { commands } });
  });

  it('list the questions at the end of a quiz, which is marked by `again:`', () => {
    const file = lessonOf(
      `${ASKED}\nagain: 03-first-election, 06-how-many`,
      'play kill leader\nplay until leader --within 20s',
      'understand: That was all',
    );
    const found = play(file);
    if (typeof found !== 'object') throw new Error(found);
    const asked = [
      {
        stepIndex: 0,
        text: { en: 'Who leads after the leader has died?' },
        again: ['03-first-election', '06-how-many'],
      },
    ];
    const view = (stepIndex: number, state = enterLessonStep(found.lesson, stepIndex)) =>
      lessonViewOf('', found.lesson, found.played, finishLessonStep(state), false);
    expect(view(1).asked).toEqual(asked);
    expect(view(0).asked).toEqual([]);
    expect(readLesson('lesson: One\nsee: Look\nagain: 01-one')).toMatchObject({
      line: 3,
      message: expect.stringContaining('is not allowed') as string,
    });
  });

  it('produce a sheet with answers, task solutions and durations', () => {
    const found = play(
      lessonOf(
        ASKED,
        'play kill leader\nplay until leader --within 20s',
        'do: Bring it back',
        'goal: alive etcd-1',
        '# by hand',
        'play restart all',
      ),
    );
    if (typeof found !== 'object') throw new Error(found);
    const { steps } = sheetOf('', found.lesson, found.played);
    expect(steps).toMatchObject([
      { type: 'predict', clicked: 'etcd-3', way: [] },
      { type: 'do', clicked: undefined, way: ['play restart all'] },
    ]);
    for (const { seconds } of steps) expect(seconds).toBeGreaterThan(50);
  });

  it('evaluate `violated` and `vote` conditions over the run', () => {
    const cut = [
      'play isolate etcd-1',
      'at etcd-1: etcdctl put a 1',
      'play until "leader and not leader = etcd-1" --within 20s',
    ];
    const asked =
      'predict: Is a promise broken?\nanswer: Yes\n if: violated leader-completeness\nanswer: No\n never: violated\nrule: commit-without-majority';
    const found = play(lessonOf(asked, ...cut));
    expect(found).toBeTypeOf('object');
    if (typeof found !== 'object') return;
    expect(correctAnswersOf(found.played.steps[0])).toEqual(['2']);
    expect(checkRules(found.lesson, found.played)).toEqual([]);
  });

  it.each([
    ['without a step', 'lesson: A title\nplay new', /^1: a lesson needs a step/],
    [
      'without a cluster',
      'lesson: A title\nsee: Look',
      /^2: play new must come before the first step/,
    ],
    [
      'with an unknown keyword',
      lessonOf('see: Look', 'becuase: No'),
      /^6: becuase: is not a keyword/,
    ],
    [
      'with a keyword in the wrong kind of step',
      lessonOf('see: Look', 'goal: leader'),
      /^6: goal: is not allowed in the step see/,
    ],
    [
      'with too long a wait for a goal',
      lessonOf('do: Try', 'goal: leader', 'within: 1h', 'picture: roles', 'action: Go', 'run: ls'),
      /^7: within: must be a duration of at most 20s/,
    ],
    [
      'with a repeated keyword',
      lessonOf('see: Look', 'because: One', 'because: Two'),
      /^7: because: appears twice/,
    ],
    [
      'with an answer that nobody can check',
      lessonOf('predict: What?', 'answer: This', 'answer: That'),
      /^6: answer: needs a condition/,
    ],
    [
      'with a condition that cannot be read',
      lessonOf('do: Try', 'goal: leadr'),
      /^6: unknown condition leadr/,
    ],
    [
      'with a member that is not there',
      lessonOf('do: Try', 'goal: leader = etcd-9'),
      /^6: no member etcd-9: choose from etcd-1/,
    ],
    [
      'with a line that cannot be read',
      lessonOf('see: Look', 'expect-exit'),
      /^6: expect-exit needs an exit code/,
    ],
    [
      'with a line that fails',
      lessonOf('see: Look', 'play until "leaders = 3" --within 1s'),
      /^6: play until.*not met within 1000 ms/s,
    ],
    [
      'whose question has no true answer',
      lessonOf('predict: Who?\nanswer: a\n if: leaders = 3\nanswer: b\n if: leaders = 2'),
      /^5: no answer is true/,
    ],
    [
      'whose question has two',
      lessonOf('predict: Who?\nanswer: a\n if: leader\nanswer: b\n if: leaders = 1'),
      /^5: 2 answers are true: 1, 2/,
    ],
    [
      'whose goal is there already',
      lessonOf('do: Try', 'goal: leader'),
      /^6: this goal is already met/,
    ],
    [
      'whose goal its own way does not reach',
      lessonOf('do: Try', 'goal: dead etcd-1', 'play kill etcd-2'),
      /^6: the commands of this step do not reach its goal/,
    ],
    [
      'whose moment never comes',
      lessonOf('see: Look', 'moment: leaders = 3', 'play run 1s'),
      /^6: this moment is never reached/,
    ],
    [
      'with another cluster in the middle of a step',
      lessonOf('see: Look', 'play run 1s', 'play new --nodes 1'),
      /^7: a new cluster starts between two steps/,
    ],
  ])('reject a lesson %s and report the line', (_, text, message) => {
    expect(play(text)).toMatch(message);
  });

  it('get lint warnings for long sentences and missing explanations', () => {
    const long = Array.from({ length: 26 }, () => 'word').join(' ');
    const found = play(
      lessonOf(`predict: ${long}.`, 'answer: a', ' if: leader', 'answer: b', ' if: leaders = 2'),
    );
    if (typeof found !== 'object') throw new Error(found);
    expect(
      lintLesson(found.lesson, found.played).map(
        ({ line, message }) => `${line} ${message.slice(0, 15)}`,
      ),
    ).toEqual(['5 sentence is too', '8 this wrong answ']);
  });
});
