import { describe, expect, it } from 'vitest';

import { playLessonSync } from '#runtime/lessons/check-lesson.ts';
import { checkGuided } from '#runtime/lessons/guided/check-guided.ts';
import { guidedViewOf, NO_MOVES } from '#runtime/lessons/guided/guided-view.ts';
import { playingMicros, rateAt, timeAtShare } from '#protocol/lesson-animation.ts';
import { readingMicrosOf, tempoOf } from '#runtime/lessons/guided/tempo.ts';
import { enterLessonStep } from '#runtime/lessons/lesson-state.ts';
import { lintLesson } from '#runtime/lessons/lint.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { highlightId } from '#protocol/lesson-picture.ts';
import { withTranslations } from '#protocol/lesson-text.ts';

const START = `lesson: Test
play new --nodes 3 --seed 7
play timeout etcd-1
play until "leader = etcd-1 and commit >= 8 on all" --within 10s
play run 50ms
`;

function parse(steps: string, translations: readonly string[] = []) {
  const read = readLesson(START + steps, translations);
  if (read.type === 'error') throw new Error(read.message);
  return read.lesson;
}

function problemsOf(steps: string): readonly string[] {
  const read = readLesson(START + steps);
  if (read.type === 'error') return [read.message];
  const played = playLessonSync(read.lesson);
  const found = played.problem
    ? [played.problem]
    : [...checkGuided(read.lesson, played), ...lintLesson(read.lesson, played)];
  return found.map(({ message }) => message);
}

const TASK = 'do: Act\npicture: roles\n';
const KILL = 'action: Kill\n run: play kill 3\n';
const WRONG = 'action: Other\n run: play kill 2\n idea: No\n';

describe('a guided lesson', () => {
  it.each([
    ['see: A\nhighlight: members', 'highlight: needs a picture: in the first step'],
    ['see: A\nsee: B\npicture: log', 'picture: needs a picture: in the first step'],
    ['glossary: none\nsee: A\npicture: roles', 'glossary: must be bold'],
    ['see: A\npicture: roles\nglossary: bold', 'glossary: is not allowed in the step see:'],
    ['see: A\npicture: log, keys', 'picture: has two panels, log and keys'],
    ['see: A\npicture: log\npicture-before: roles', 'needs a predict: or do: step'],
    ['see: A\npicture: crowns', 'picture: cannot show "crowns"'],
    ['see: A\npicture: log\nteaches: win, lose', 'teaches: "lose" is not a rule: use higher-term'],
    ['see: A\npicture: roles\nhighlight: entry 9', '"entry 9" needs log in the picture'],
    ['see: A\npicture: log\nends-on: entry 9', '"entry 9" is not a tally or a rule: use votes'],
    ['see: A\npicture: log\nends-on: votes etcd-1, read etcd-1', 'can show only one tally'],
    ['see: A\npicture: roles\nhighlight: crown', 'unknown item "crown"'],
    ['see: A\npicture: messages\nhighlight: messages', 'nothing to highlight for messages'],
    ['see: A\npicture: roles\nhighlight: client bob', 'nothing to highlight for client:bob'],
    ['see: A\npicture: roles\nhighlight: etcd-7', 'nothing to highlight for member:etcd-7'],
    ['see: Look at entry 8.\npicture: roles', 'entry 8 is mentioned, but the log is hidden'],
    ['see: A\npicture: roles\ncheck: leader = etcd-2', 'this is not true: leader = etcd-2'],
    [`${TASK}goal: dead etcd-3\nplay kill 3`, 'needs either action: or take:'],
    [`${TASK}goal: dead etcd-3\naction: Kill\nplay kill 3`, 'action: needs a run:'],
    [`${TASK}goal: dead etcd-3\n${WRONG}play kill 3`, 'cannot make up its solution'],
    [`${TASK}goal: dead etcd-3\n${KILL}play kill 3`, 'offer a wrong action too'],
    [`${TASK}goal: dead etcd-3\n${KILL}${WRONG} if: dead etcd-1\nplay kill 3`, 'this is not true'],
    [
      `${TASK}goal: dead etcd-3\n${KILL}${WRONG}action: Third\n run: play kill 1\nplay kill 3`,
      'does not reach the goal, so it needs an idea:',
    ],
    [
      `see: A\npicture: roles\nplay kill 1\ndo: Act\ngoal: leader\naction: Wait\n run: play heal\n${WRONG}play heal\nplay run 5s`,
      'this goal is met without any action',
    ],
    [
      'predict: Q?\npicture: roles\nanswer: Yes, for a long list of reasons\n if: leader\nanswer: No\n if: not leader\n idea: I',
      'the correct answer stands out by its length',
    ],
  ])('reports the problem in %j', (steps, message) => {
    expect(problemsOf(steps)).toEqual([expect.stringContaining(message)]);
  });

  it('highlights what its text mentions, unless something more precise is listed', () => {
    const { guide } =
      parse(`predict: Do etcd-1 and etcd-2 have entries 7 and 8?
picture: terms, log
highlight: term etcd-2, entry 8 on etcd-1
highlight-after: panel
because: So does etcd-3.
click: member
 if: leader = it`).steps[0] ?? {};
    expect(guide?.highlights.map(highlightId)).toEqual([
      'term:etcd-2',
      'entry:8:etcd-1',
      'member:etcd-1',
      'entry:7',
    ]);
    expect(guide?.highlightsAfter.map(highlightId)).toEqual(['panel', 'member:etcd-3']);
  });

  it('lists hidden commands only once they print in a visible step', () => {
    const { steps } = playLessonSync(
      parse(`etcdctl put hidden 1
&watcher_1 etcdctl watch a
play run 50ms
see: Write.
picture: cluster
etcdctl txn
<
< put a 1
<
<
play run 50ms
see: Nothing.`),
    );
    expect(steps[0]?.guided?.start.transcript).toEqual([]);
    expect(steps[0]?.guided?.end.transcript).toMatchObject([
      { client: 'watcher', line: 'etcdctl watch a', isCurrent: true },
      { client: 'you', input: '\nput a 1\n\n\n', isCurrent: true },
    ]);
    expect(steps[1]?.guided?.end.transcript.map(({ isCurrent }) => isCurrent)).toEqual([
      false,
      false,
    ]);
  });
});

it('reads a translation file, directly or merged into the lesson', () => {
  const file = '\uFEFF# Comment\r\nen: Test\r\nfr: Essai\r\n\r\nen: Look: here \r\nfr: Voici\r\n';
  const merged = readLesson(withTranslations(`${START}see: Look: here`, [file]));
  const expected = {
    languages: ['en', 'fr'],
    steps: [{ text: { en: 'Look: here', fr: 'Voici' } }],
  };
  expect(parse('see: Look: here', [file])).toMatchObject(expected);
  expect(merged).toMatchObject({ lesson: expected });
});

it('translates only some lines of a snippet', () => {
  const text = 'see: A\npicture: cluster\nsnippet: | # First\nsnippet: |   ls';
  const { steps } = parse(text, ['en: Test\nfr: Essai\nen: | # First\nfr: | # Premier']);
  expect(steps[0]?.guide?.snippet?.text).toEqual({ en: '# First\n  ls', fr: '# Premier\n  ls' });
});

describe('the tempo', () => {
  it('slows down only while messages are in flight', () => {
    const tempo = tempoOf([0, 1e6], [[5e5, 5.2e5]], undefined);
    expect([0, 5e5, 5.2e5].map((at) => rateAt(tempo, at))).toEqual([1, 1 / 100, 1]);
  });

  it('speeds through idle time before it hurries messages', () => {
    const tempo = tempoOf([0, 60.02e6], [[0, 2e4]], 1 / 100);
    expect([0, 2e4].map((at) => rateAt(tempo, at))).toEqual([1 / 100, 12]);
  });

  it('fits a step that is always busy into seven seconds', () => {
    expect(playingMicros(tempoOf([0, 14e6], [[0, 14e6]], undefined))).toBe(7e6);
  });

  it('divides the scrubber by playing time, and leaves out earlier moves', () => {
    const tempo = tempoOf(
      [1e6, 3.02e6],
      [
        [0, 1e4],
        [2e6, 2.02e6],
      ],
      undefined,
    );
    const times = [0, 0.25, 0.5, 0.75, 1].map((share) => timeAtShare(tempo, share));
    expect(times).toEqual([1e6, 2e6, 2.01e6, 2.02e6, 3.02e6]);
  });

  it('waits in proportion to the text, up to a limit', () => {
    const texts = ['Two words', '两个词语', 'word '.repeat(20), 'word '.repeat(200)];
    expect(texts.map((en) => readingMicrosOf({ en }))).toEqual([3e5, 3e5, 3e6, 6e6]);
  });
});

it.each([
  ['', false],
  ['glossary: bold\n', true],
])('passes the glossary option of the header %j to the view', (header, marksOnlyBold) => {
  const lesson = parse(`${header}see: A\npicture: roles`);
  const views = playLessonSync(lesson).steps.map((played, step) =>
    guidedViewOf(lesson, played, enterLessonStep(lesson, step), NO_MOVES),
  );
  expect(views).toMatchObject([{ marksOnlyBold }]);
});

it('merges a translation file that leaves out the title', () => {
  expect(readLesson(withTranslations(`${START}see: Look`, ['en: Look\nfr: Voici']))).toMatchObject({
    lesson: { title: { fr: 'Test' }, steps: [{ text: { en: 'Look', fr: 'Voici' } }] },
  });
});

it('shows picture-before only until the question is answered', () => {
  const lesson = parse(
    'predict: Q?\npicture: log\npicture-before: keys\nclick: member\n if: leader = it\nsee: A',
  );
  const panels = playLessonSync(lesson).steps.flatMap((played, step) => {
    const entered = enterLessonStep(lesson, step);
    return [entered, { ...entered, phase: 'standing' } as const].map(
      (state) => guidedViewOf(lesson, played, state, NO_MOVES)?.picture.panel,
    );
  });
  expect(panels).toEqual(['keys', 'log', 'log', 'log']);
});

it.each([
  ['It follows. Kill it.', 1],
  ['Now kill a follower.', 1],
  ['Leave two members running. A kill is instant.', 0],
])('checks whether the prompt "%s" names its button', (prompt, count) => {
  const lesson = parse(
    `do: ${prompt}\npicture: roles\ngoal: dead etcd-3\n${KILL}${WRONG}play kill 3`,
  );
  expect(lintLesson(lesson, { steps: [], problem: undefined })).toHaveLength(count);
});
