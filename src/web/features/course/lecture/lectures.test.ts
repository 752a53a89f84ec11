import { expect, it } from 'vitest';
import type { SheetStep } from '#protocol/lesson.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';
import {
  openLectureLink,
  pollText,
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
