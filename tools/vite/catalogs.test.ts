/** Makes a teacher's edits, and checks that they deploy and that mistakes do not. */

import {
  cpSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { build, resolveConfig } from 'vite';
import { describe, expect, it, onTestFinished, vi } from 'vitest';

import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { namedScenes } from '#protocol/course/lecture.ts';

import { EXAMPLE_CATALOG } from '../docs/catalogs.ts';
import { contentProblems } from '../docs/content-problems.ts';
import { COURSE_CATALOG, LECTURE_CATALOG, parseLecture } from '../docs/course-catalog.ts';
import { STAGES } from '../runner/stages.mjs';
import { contentCatalogs } from './catalogs.ts';

const LESSON = 'content/lessons/what-is-etcd.play';
const TEXT = readFileSync(LESSON, 'utf8');

const lectureFile = (scene: object = {}): string =>
  JSON.stringify({
    id: 'week-6',
    title: { en: 'My own lecture' },
    scenes: [
      { title: { en: 'Intro' }, lesson: 'what-is-etcd', steps: [1, 2], minutes: 1, ...scene },
    ],
  });

const problemsOf = (text: string, scene?: object): readonly string[] =>
  contentProblems(new Map([[LESSON, text]]), [parseLecture('week-6.json', lectureFile(scene))]);

describe('the check before deployment', () => {
  it('accepts a reworded sentence and a lecture in one language', () => {
    expect(problemsOf(TEXT.replace(/^see: /m, 'see: Welcome. '))).toEqual([]);
  });

  it('reports the line of a lesson that does not play', () => {
    const text = 'lesson: Wrong\nplay new\nsee: One\ncheck: leaders = 2\nsleep 1\nsee: Two';
    expect(problemsOf(text)).toEqual([expect.stringContaining(`${LESSON}:4: `)]);
  });

  it('reports scenes with a missing lesson, a missing step or a repeated step', () => {
    expect(problemsOf(TEXT, { lesson: 'typo' })).toEqual([
      'Lecture week-6, scene 1: there is no lesson named typo. Use the name of a file in content/lessons, without .play',
    ]);
    expect(problemsOf(TEXT, { steps: [1, 1, 99] })).toEqual([
      'Lecture week-6, scene 1: step 1 of what-is-etcd is already in the lecture',
      'Lecture week-6, scene 1: there is no step 99 of what-is-etcd',
    ]);
  });

  it('names the file and the field of a malformed lecture', () => {
    expect(() => problemsOf(TEXT, { minutes: 'five' })).toThrow(
      /week-6\.json.*scenes\.0\.minutes/s,
    );
    expect(() => parseLecture('week-6.json', '{')).toThrow('week-6.json');
  });
});

describe('the scenes of an edited lecture', () => {
  const scene = (id: string | undefined, step = 1) => ({
    id,
    title: { en: 'A scene' },
    lesson: 'what-is-etcd',
    steps: [step],
    minutes: 1,
  });
  const parse = (fields: object) => parseLecture('w.json', JSON.stringify({ id: 'w', ...fields }));
  const namesOf = (fields: object): string =>
    namedScenes(parse(fields))
      .map(([name, { steps }]) => `${name}=${steps.join()}`)
      .join(' ');

  it('are named by position if they have no ID', () => {
    expect(namesOf({ scenes: [scene(undefined), scene('b', 2)] })).toBe('w-b=2 w-1=1 w-2=2');
  });

  it('keep their names when scenes are inserted, reordered and cut', () => {
    const scenes = [scene('new', 4), scene('c', 3), scene('a', 1)];
    expect(namesOf({ scenes, retired: [scene('b', 2)], positions: ['a', 'b', 'c'] })).toBe(
      'w-new=4 w-c=3 w-a=1 w-b=2 w-1=1 w-2=2 w-3=3',
    );
  });

  it.each([
    ['Two scenes have the ID "a"', { scenes: [scene('a'), scene('a', 2)] }],
    ['Two scenes have the ID "b"', { scenes: [scene('b')], retired: [scene('b')] }],
    ['"3" looks like a position', { scenes: [scene('3')] }],
    ['Use only letters', { scenes: [scene('a.b')] }],
    ['lists "b", but no scene', { scenes: [scene('a')], positions: ['a', 'b'] }],
    ['Scene 2 needs an "id"', { scenes: [scene('a'), scene(undefined)], positions: ['a'] }],
  ])('are rejected with: %s', (message, fields) => {
    expect(() => parse(fields)).toThrow(message);
  });

  it('are reported if a retired one lacks its step, or a name is also a lesson', () => {
    const lecture = parse({ id: 'log', scenes: [scene('matching')], retired: [scene('old', 99)] });
    expect(contentProblems(new Map([[LESSON, TEXT]]), [lecture])).toEqual([
      'Lecture log, scene old: there is no step 99 of what-is-etcd',
      "The scene name log-matching is taken. Change the scene's or the lecture's ID",
    ]);
  });
});

it('leaves the committed lists alone in the build of npm test', async () => {
  const generates = async (): Promise<boolean> => {
    const plugin = contentCatalogs();
    const { plugins } = await resolveConfig({ configFile: false, plugins: [plugin] }, 'build');
    return plugins.some(({ name }) => name === plugin.name);
  };
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await generates()).toBe(true);
  const stage = STAGES.find(({ name }) => name === 'build');
  for (const [name, value] of Object.entries(stage?.env ?? {})) vi.stubEnv(name, value);
  expect(await generates()).toBe(false);
});

it('builds the lists from the edited content', FULL_RUN_ONLY, async () => {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'fork-')));
  onTestFinished(() => cleanUp(root));
  for (const path of ['content', 'src', 'tools', 'package.json'])
    cpSync(path, join(root, path), { recursive: true });
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'), 'junction');
  const edit = (path: string, from: RegExp, to: string): void =>
    writeFileSync(join(root, path), readFileSync(path, 'utf8').replace(from, to));
  edit(LESSON, /^lesson: .*/m, 'lesson: My own lesson');
  edit('content/scenarios/leader-killed.play', /^lesson: .*/m, 'lesson: My own example');
  edit('content/lectures/raft.json', /(?<="notes": \[\s*\{\s*"en": ")/, 'My own note. ');
  writeFileSync(join(root, 'content/lectures/week-6.json'), `\uFEFF${lectureFile()}`);
  for (const path of ['content/course.json', 'content/puzzles/order.json'])
    edit(path, /^\uFEFF?/, '\uFEFF');
  writeFileSync(join(root, 'content/lectures/._week-6.json'), '\0');

  const input = [COURSE_CATALOG, EXAMPLE_CATALOG, LECTURE_CATALOG].map((path) => join(root, path));
  const result = await build({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [contentCatalogs()],
    build: { write: false, rolldownOptions: { input, preserveEntrySignatures: 'strict' } },
  });
  const files = 'output' in result ? result.output : [];
  const code = files.map((file) => (file.type === 'chunk' ? file.code : '')).join('\n');
  const edits = ['lesson', 'example', 'note', 'lecture'];
  expect(edits.filter((each) => code.includes(`My own ${each}`))).toEqual(edits);
});
