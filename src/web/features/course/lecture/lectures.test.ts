import { expect, it, vi } from 'vitest';
import { EXAMPLE_SECTIONS } from '#protocol/examples.ts';
import { formatRoute } from '#web/store/navigation/route.ts';
import { lessonNameOfRun } from '#protocol/course/run-scene.ts';
import type { SheetStep } from '#protocol/lesson.ts';
import {
  lessonView,
  PATIENCE,
  testPlayground,
  update,
} from '#web/store/testing/test-playground.ts';
import {
  lectureOf,
  nameInLink,
  openLectureLink,
  pollText,
  presentLecture,
  readLecture,
  timeSlotOf,
} from '#web/features/course/lecture/lectures.ts';

it('keeps the order of a linked plan, drops repeats and reports unknown lessons', () => {
  expect(readLecture('locks..quorum.nope.locks')).toMatchObject({
    lecture: { id: 'locks.quorum' },
    unknown: ['nope'],
  });
});

it('starts each scene when the previous one ends', () => {
  const { lecture } = readLecture('raft');
  expect(lecture.scenes.map((scene) => timeSlotOf(lecture, scene)).join(' ')).toMatch(
    /^0–(?:(\d+) \1–)+50$/,
  );
});

it.each(['', 'rfat', 'quorum.nope'])('opens the planner for the bad link "%s"', (lecture) => {
  const playground = testPlayground();
  openLectureLink(playground, new URLSearchParams({ lecture }));
  expect(playground.store.getState()).toMatchObject({
    mode: 'page',
    route: { path: 'teachers', lecture },
  });
});

it.each([
  ['raft', 'terms-and-elections', 2],
  ['raft', 'terms-and-elections', 7],
  ['raft-4', 'terms-and-elections', 8],
  ['raft', 'election-restriction', 4],
])('opens a link to a slide that was cut: %s, %s, step %i', (lecture, lesson, beat) => {
  const playground = testPlayground();
  openLectureLink(playground, new URLSearchParams({ lecture, lesson, beat: String(beat) }));
  expect(playground.store.getState()).toMatchObject({
    lessonOpening: lesson,
    badParameter: undefined,
  });
});

it.each(['quorum&beat=9', 'locks&beat=1'])(
  'starts from the beginning and reports a linked step that the lecture lacks: %s',
  (step) => {
    const playground = testPlayground();
    openLectureLink(playground, new URLSearchParams(`lecture=raft&lesson=${step}`));
    expect(playground.store.getState()).toMatchObject({
      mode: 'room',
      lessonOpening: 'raft-lecture',
      badParameter: { problem: 'step' },
    });
  },
);

it('ends the lecture when the teacher opens another page', () => {
  const playground = testPlayground();
  openLectureLink(playground, new URLSearchParams('lecture=raft'));
  playground.actions.navigate({ page: 'course' });
  expect(playground.store.getState()).toMatchObject({ mode: 'page', lecture: undefined });
});

it('copies questions without markup, feedback or the right answer', () => {
  const step: SheetStep = {
    type: 'predict',
    text: { en: 'Who **leads**?' },
    because: { en: 'Because.' },
    answers: [],
    clicked: 'b',
    clickable: ['a', 'b'],
    way: [],
    actions: [],
    hint: undefined,
    guided: undefined,
    seconds: 1,
  };
  const answers = [{ text: { en: '`c`' }, idea: { en: 'Idea' }, isTrue: true }];
  expect(
    pollText(
      [step, { ...step, type: 'see' }, { ...step, clickable: [], answers }],
      (text) => text['en'] ?? '',
    ),
  ).toBe('Who leads?\na\nb\n\nWho leads?\nc');
});

it('mixes ready-made scenes with lessons, and shows no step twice', () => {
  const { lecture, unknown } = readLecture('raft-intro.raft-majorities.quorum.locks.raft-nope');
  expect(lecture.id).toBe('raft-intro.raft-majorities.locks');
  expect(lecture.scenes[1]).toMatchObject({ id: 'majorities', lesson: 'quorum' });
  expect(unknown).toEqual(['raft-nope']);
});

/** Saved links depend on this list, so it must not change when the lecture does. */
const RELEASED_SCENES = [
  ['intro', 'raft-lecture'],
  ['why-replicate', 'what-is-etcd'],
  ['majorities', 'quorum'],
  ['elections', 'terms-and-elections'],
  ['replication', 'replicating-a-write'],
  ['partitions', 'partitions'],
  ['log-repair', 'log-matching'],
  ['election-restriction', 'election-restriction'],
  ['figure-8', 'figure-8'],
  ['recap', 'raft-lecture'],
  ['questions', 'raft-lecture'],
] as const;

it('opens the released scenes by position, and links to them by ID', () => {
  for (const [at, [id, lesson]] of RELEASED_SCENES.entries())
    expect(readLecture(`raft-${at + 1}`).lecture).toMatchObject({
      id: `raft-${id}`,
      scenes: [{ lesson }],
    });
  expect(readLecture('raft-12').unknown).toEqual(['raft-12']);
});

it('takes every example', () => {
  const names = EXAMPLE_SECTIONS.flatMap<string>(({ examples }) => examples);
  expect(readLecture(names.join('.')).lecture.scenes.map(({ lesson }) => lesson)).toEqual(names);
});

it.each(['v1.2', '...', '100%', '%2E', '%252E', 'a/b&c=d#e+f, g', '脑裂 🙂', 'quorum', 'run:x'])(
  'keeps the run "%s" in the link of a plan',
  (name) => {
    const { id } = lectureOf(['quorum', lessonNameOfRun(name), 'leader-killed']);
    const query = new URLSearchParams(formatRoute('', { page: 'playground', lecture: id }));
    expect(readLecture(query.get('lecture') ?? '')).toMatchObject({
      lecture: { id, scenes: [{}, { title: { und: name } }, {}] },
      unknown: [],
    });
  },
);

it.each([
  ['https://example.org/play/?lesson=leader-killed&beat=1#note=Hi', 'leader-killed'],
  [' ?beat=2&lesson=quorum ', 'quorum'],
  ['https://example.org/?lesson=nope', undefined],
  ['https://example.org/#run=abc', undefined],
  ['', undefined],
])('finds the example or lesson in the link "%s"', (link, name) => {
  expect(nameInLink(link)).toBe(name);
});

it('steps through the bookmarks of a run, and returns to its last one', async () => {
  const playground = testPlayground({ lessons: { text: async () => 'text' } });
  const { actions, controller, sent, store } = playground;
  const show = (name: string, stepIndex: number): void => {
    const run = { name: 'Demo', problem: undefined, branch: undefined };
    const view = lessonView({ name, stepIndex, stepCount: 2, phase: 'standing' });
    actions.receive(update({ lesson: name === 'run:Demo' ? { ...view, run } : view }));
  };
  controller.openLesson = async (name, _text, stepIndex) => {
    sent.push(`open ${name} ${stepIndex}`);
    show(name, Math.min(stepIndex, 1));
    return { type: 'ok' };
  };
  const opened = () =>
    vi.waitFor(() => expect(store.getState().lessonOpening).toBeUndefined(), PATIENCE);
  const { course } = store.getState();
  openLectureLink(playground, new URLSearchParams('lecture=run:Demo.leader-killed'));
  await opened();
  actions.previousStep();
  actions.nextStep();
  show('run:Demo', 1);
  actions.nextStep();
  await opened();
  actions.previousStep();
  await opened();
  actions.previousStep();
  expect(sent.filter((call) => /^(open|nextStep|goToStep) /.test(call))).toEqual([
    'open run:Demo 0',
    'nextStep 0',
    'open leader-killed 0',
    'open run:Demo Infinity',
    'goToStep 0',
  ]);
  expect(store.getState().course).toBe(course);
});

it.each([
  ['lecture=raft', 'raft-lecture 0'],
  ['lecture=raft-3.locks', 'quorum 0'],
  ['lecture=03-first-election.quorum', 'terms-and-elections 0'],
  ['lecture=raft-recap.raft-intro', 'raft-lecture 1'],
  ['lecture=quorum.partitions&lesson=partitions&beat=3', 'partitions 2'],
  ['lecture=raft&lesson=figure-8&beat=3', 'figure-8 2'],
  ['lecture=raft&lesson=terms-and-elections&beat=7', 'terms-and-elections 4'],
])('opens the released link ?%s where it did', async (query, place) => {
  const playground = testPlayground({ lessons: { text: async () => '' } });
  const opened = new Promise<string>((resolve) => {
    playground.controller.openLesson = async (name, _text, stepIndex) => {
      resolve(`${name} ${stepIndex}`);
      return { type: 'ok' };
    };
  });
  openLectureLink(playground, new URLSearchParams(query));
  expect(await opened).toBe(place);
});

it('follows a run that is renamed while its plan is presented', async () => {
  const playground = testPlayground({ lessons: { text: async () => 'text' } });
  const { controller, plans, store } = playground;
  const plan = { id: '1', name: '', scenes: ['quorum', 'run:Demo'], editedAt: 0 };
  controller.listPlans = async () => [plan];
  controller.openLesson = () => new Promise(() => undefined);
  presentLecture(playground, lectureOf(plan.scenes));
  await vi.waitFor(() => expect(plans.store.getState().listed).toEqual([plan]), PATIENCE);
  controller.listPlans = async () => [{ ...plan, scenes: ['quorum', 'run:Failover'] }];
  plans.invalidate();
  await vi.waitFor(
    () => expect(store.getState().lecture?.id).toBe('quorum.run:Failover'),
    PATIENCE,
  );
});
