/** Tests that progress from released versions keeps opening, in storage and in files. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { RENAMED_LESSONS } from '#protocol/course/outline.ts';
import {
  type CourseProgress,
  joinProgress,
  NO_PROGRESS,
  progressFrom,
} from '#web/store/saved/course-progress.ts';
import { withStep } from '#web/store/testing/with-step.ts';
import { progressToFile, readProgressFile } from '#web/store/saved/progress-file.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';

const NAME_1 = 'etcd-playground.course';
const NAME_2 = 'etcd-playground.course.2';
const STORAGE_1 = readFileSync('testdata/progress/storage-1.json', 'utf8');
const FILE_1 = readFileSync('testdata/progress/file-1.json', 'utf8');
const RECORDS_1 = JSON.parse(FILE_1) as Pick<CourseProgress, 'lessons' | 'last'>;

const DONE = { beat: 0, done: true };
const STARTED = { beat: 0, done: false };
const MIGRATED = {
  path: 'full',
  last: 'replicating-a-write',
  lessons: {
    'what-is-etcd': DONE,
    'terms-and-elections': DONE,
    // One of its two predecessors was never opened.
    'split-votes': STARTED,
    'quiz-elections': DONE,
    'replicating-a-write': STARTED,
    // One of its two predecessors is unfinished.
    partitions: STARTED,
  },
  version1: { last: RECORDS_1.last, lessons: RECORDS_1.lessons },
};

/** Converts a stored value to its form in memory. */
const inMemory = (stored: object): object =>
  JSON.parse(JSON.stringify(stored).replaceAll('"beat":', '"stepIndex":')) as object;

const progressIn = (stored: Map<string, string>): CourseProgress =>
  testPlayground({ stored }).store.getState().course;

function imported(text: string): CourseProgress {
  const read = readProgressFile(text);
  if (read.type === 'error') throw new Error(read.message);
  return read.progress;
}

describe('stored progress', () => {
  it('is migrated from version 1', () => {
    expect(progressIn(new Map([[NAME_1, STORAGE_1]]))).toEqual({
      ...inMemory(MIGRATED),
      declined: true,
    });
  });

  it('is saved as version 2 with the chosen path, and leaves version 1 untouched', () => {
    const stored = new Map([[NAME_1, STORAGE_1]]);
    testPlayground({ stored }).actions.choosePath('operators');
    const saved = { ...MIGRATED, declined: true, path: 'operators' };
    expect(JSON.parse(stored.get(NAME_2) ?? '')).toEqual({ version: 2, ...saved });
    expect(stored.get(NAME_1)).toBe(STORAGE_1);
    expect(progressIn(stored)).toEqual(inMemory(saved));
  });

  it('includes a lesson that a tab with an older release finishes later', () => {
    const stored = new Map([[NAME_1, STORAGE_1]]);
    const { store, readStorage } = testPlayground({ stored });
    store.setState(({ course }) => ({ course: withStep(course, 'split-votes', 4) }));
    const lessons = { ...RECORDS_1.lessons, '05-split-vote': DONE };
    stored.set(NAME_1, JSON.stringify({ version: 1, lessons }));
    readStorage();
    expect(store.getState().course).toMatchObject(
      inMemory({
        last: 'split-votes',
        lessons: { ...MIGRATED.lessons, 'split-votes': { beat: 4, done: true } },
        version1: { lessons },
      }),
    );
  });

  it('is deleted in both versions', () => {
    const stored = new Map([[NAME_1, STORAGE_1]]);
    const { actions } = testPlayground({ stored });
    actions.choosePath('short');
    actions.deleteStored();
    expect([...stored.keys()]).toEqual([]);
  });

  it('keeps the default path for a user who only dismissed the invitation', () => {
    const stored = new Map([[NAME_1, '{"version":1,"lessons":{},"declined":true}']]);
    expect(progressIn(stored)).toEqual({ ...NO_PROGRESS, declined: true });
  });

  it.each(['{"version":3,"lessons":{"a":{"beat":3}}}', '{"vers'])(
    'is ignored if it is %s',
    (text) => {
      expect(progressIn(new Map([[NAME_2, text]]))).toEqual(NO_PROGRESS);
      const both = new Map([[NAME_2, text]]).set(NAME_1, STORAGE_1);
      expect(progressIn(both)).toMatchObject(inMemory(MIGRATED));
    },
  );

  it('gets defaults for invalid fields', () => {
    const text = '{"version":2,"lessons":{"a":{"beat":-3}},"last":7,"path":"toString"}';
    expect(progressIn(new Map([[NAME_2, text]]))).toEqual({
      ...NO_PROGRESS,
      lessons: { a: inMemory(STARTED) },
    });
  });
});

describe('a progress file', () => {
  it('is migrated from version 1, and exported with its old records', () => {
    const exported = progressToFile(joinProgress(NO_PROGRESS, imported(FILE_1)));
    expect(JSON.parse(exported)).toEqual({ 'etcd-playground course': 2, ...MIGRATED });
    expect(imported(exported)).toEqual({ ...inMemory(MIGRATED), declined: false });
  });

  it('completes a lesson whose predecessors were finished in two browsers', () => {
    const own = progressFrom(1, { lessons: { '05-split-vote': DONE } });
    expect(joinProgress(own, imported(FILE_1)).lessons['split-votes']).toEqual(inMemory(DONE));
  });

  it('keeps the path and the step of a learner who has started', () => {
    expect(joinProgress(withStep(NO_PROGRESS, 'partitions', 3), imported(FILE_1))).toMatchObject({
      path: 'short',
      last: 'partitions',
      lessons: { partitions: { stepIndex: 3, done: false } },
    });
  });

  it('is rejected if its old records are invalid', () => {
    const text =
      '{"etcd-playground course":2,"lessons":{},"version1":{"lessons":{"a":{"beat":0}}}}';
    expect(readProgressFile(text)).toMatchObject({ where: 'version1.lessons.a.done' });
  });
});

it('counts every successor as done for a learner who finished the numbered lessons', () => {
  const lessons = Object.fromEntries([...RENAMED_LESSONS.keys()].map((old) => [old, DONE]));
  expect(progressFrom(1, { lessons }).lessons).toEqual(
    Object.fromEntries([...RENAMED_LESSONS.values()].map((name) => [name, inMemory(DONE)])),
  );
});

describe('progress that was saved before steps were cut', () => {
  const stored = JSON.parse(readFileSync('testdata/progress/storage-2.json', 'utf8')) as Record<
    string,
    unknown
  >;
  const progress = progressFrom(2, stored);

  it('keeps its step, its completion and its answers to the remaining questions', () => {
    expect(progress.lessons).toEqual({
      partitions: { stepIndex: 5, done: false, answers: { 2: true, 5: false } },
      // This step was cut, so the next one opens.
      'read-consistency': { stepIndex: 3, done: false },
      'quiz-running-etcd': { stepIndex: 0, done: true, answers: { 1: true, 2: true, 4: false } },
    });
  });

  it('does not shift when it is saved and read again', () => {
    expect(imported(progressToFile(progress))).toEqual(progress);
  });
});
