/** Checks the ready-made lectures against the lessons that they show. */

import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { elementAt } from '#base/assert.ts';
import { playLessonSync } from '#runtime/lessons/check-lesson.ts';
import type { Lesson } from '#runtime/lessons/lesson.ts';
import { classSecondsOf } from '#runtime/lessons/lesson-sheet.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';

import { LECTURE_CATALOG, readLectures } from './course-catalog.ts';

const LECTURES = readLectures();

function textOf(name: string): string {
  const own = `content/lectures/${name}.play`;
  return readFileSync(existsSync(own) ? own : `content/lessons/${name}.play`, 'utf8');
}

function parse(text: string): Lesson {
  const read = readLesson(text);
  if (read.type === 'error') throw new Error(`${read.line}: ${read.message}`);
  return read.lesson;
}

it('lists the current lectures on the page (to update them, run npm run docs)', () => {
  expect(JSON.parse(readFileSync(LECTURE_CATALOG, 'utf8'))).toEqual(LECTURES);
});

describe.each(LECTURES)('the lecture $id', ({ title, scenes }) => {
  it('shows no step twice', () => {
    const shown = scenes.flatMap(({ lesson, steps }) => steps.map((step) => `${lesson} ${step}`));
    expect(shown).toEqual([...new Set(shown)]);
  });

  it.each(scenes)('has time to read, vote on and watch $title.en', ({ lesson, steps, minutes }) => {
    const all = parse(textOf(lesson)).steps;
    const seconds = steps.reduce((sum, step) => sum + classSecondsOf(elementAt(all, step - 1)), 0);
    expect(seconds).toBeGreaterThan(0);
    expect(seconds).toBeLessThanOrEqual(minutes * 60);
  });

  it('never has the right answer in the same place three polls in a row', () => {
    const places = scenes.flatMap(({ lesson, steps }) => {
      const played = playLessonSync(parse(textOf(lesson))).steps;
      return steps
        .map((step) => elementAt(played, step - 1).choices.findIndex(({ isTrue }) => isTrue))
        .filter((place) => place >= 0);
    });
    expect(places.length).toBeGreaterThan(2);
    expect(places.join('')).not.toMatch(/(.)\1\1/);
  });

  it('has all its text in English and Chinese', () => {
    const texts = scenes.flatMap((scene) =>
      [scene.title, ...scene.notes].concat(scene.whatIf ?? []),
    );
    for (const text of [title ?? {}, ...texts])
      expect(Object.keys(text).slice(0, 2)).toEqual(['en', 'zh-CN']);
  });
});

describe('the lecture on Raft', () => {
  it('takes 50 minutes, including time for questions', () => {
    const scenes = LECTURES.find(({ id }) => id === 'raft')?.scenes ?? [];
    expect(scenes.reduce((sum, { minutes }) => sum + minutes, 0)).toBe(50);
    expect(scenes.at(-1)).toMatchObject({ title: { en: 'Questions' }, minutes: 4 });
  });

  it.each(['Any two majorities share a member', 'the higher term wins', 'Leader Completeness'])(
    'states “%s” before Figure 8',
    (statement) => {
      const scenes = LECTURES.find(({ id }) => id === 'raft')?.scenes ?? [];
      const figure = scenes.findIndex(({ id }) => id === 'figure-8');
      const slides = scenes.slice(0, figure).flatMap(({ lesson, steps }) => {
        const all = parse(textOf(lesson)).steps;
        return steps.map((step) => elementAt(all, step - 1));
      });
      const texts = slides.flatMap(({ text, because }) => [text['en'], because?.['en']]);
      expect(texts.join('\n')).toContain(statement);
    },
  );

  it('draws the overlapping majorities before Figure 8', () => {
    const scenes = LECTURES.find(({ id }) => id === 'raft')?.scenes ?? [];
    const figure = scenes.findIndex(({ id }) => id === 'figure-8');
    const panels = scenes.slice(0, figure).flatMap(({ lesson, steps }) => {
      const all = parse(textOf(lesson)).steps;
      return steps.map((step) => elementAt(all, step - 1).guide?.picture.panel);
    });
    expect(panels).toContain('majorities');
  });

  const succeed = 'play kill leader\nplay until leader --within 10s\n';
  it.each([
    ['quorum', 3, 'play restart etcd-2', 'leader'],
    ['terms-and-elections', 5, 'play kill etcd-2', 'leader = etcd-1 and term = 1 on all'],
    ['replicating-a-write', 2, 'play kill leader', 'leader and key "x" = "fig" on all'],
    ['partitions', 3, 'play heal', 'term = 1 on all and key "x" = "pear" on all'],
    ['raft-lecture', 3, `${succeed.repeat(2)}play kill leader`, 'not leader'],
  ])('predicts the what-if in %s after step %i', (name, step, commands, outcome) => {
    const before = textOf(name)
      .split(/^(?=(?:see|predict|do|understand):)/m)
      .slice(0, step + 1);
    const whatIf = `see: What if?\ncheck: ${outcome}\n${commands}\nplay run 6s`;
    expect(playLessonSync(parse(before.join('') + whatIf)).problem).toBeUndefined();
  });
});
