/**
 * Derives the lists on the Course and Examples pages from the files in `content`, so that the pages
 * open without loading or running any lesson.
 */

import { createHash } from 'node:crypto';

import type { PlannedLesson } from '#protocol/course/catalog.ts';
import {
  exampleSectionOf,
  EXAMPLE_SECTIONS,
  type ExampleId,
  type ExampleSummary,
} from '#protocol/examples.ts';
import { knownIssueFile } from '#protocol/known-issues.ts';
import { playLessonSync } from '#runtime/lessons/check-lesson.ts';
import type { Lesson } from '#runtime/lessons/lesson.ts';
import { classSecondsOf } from '#runtime/lessons/lesson-sheet.ts';
import type { PlayedStep } from '#runtime/lessons/played-lesson.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';

import { readContentFile } from './content-file.ts';
import { translationFiles, updateCourseCatalog } from './course-catalog.ts';
import { updateGeneratedFile } from './generated-file.ts';
import { PUZZLE_CATALOG, puzzleCatalog } from './puzzle-catalog.ts';

export const EXAMPLE_CATALOG = 'src/web/features/examples/catalog.json';
/** The planner's list, which is much smaller than the gallery's. */
export const PLANNED_EXAMPLES = 'src/web/features/course/lecture/examples.json';
/** A hash of the files from which each example's card was made. */
const EXAMPLE_HASHES = 'tools/docs/example-hashes.json';

const CONTENT = new URL('../../content/', import.meta.url);
const readContent = (path: string): string => readContentFile(new URL(path, CONTENT));

/** Silent reading at 200 words per minute. */
const WORDS_PER_SECOND = 200 / 60;
/** Approximate playback speed for steps that do not set one. */
const USUAL_SPEED = 1 / 4;
const ROUND_TO_SECONDS = 5;

export const EXAMPLE_IDS = EXAMPLE_SECTIONS.flatMap<ExampleId>(({ examples }) => examples);

export function exampleText(id: ExampleId): string {
  const section = exampleSectionOf(id)?.id;
  return readContent(
    section === 'bugs' ? `known-issues/${knownIssueFile(id)}` : `${section}/${id}.play`,
  );
}

export function parseExample(text: string, translations: readonly string[] = []): Lesson {
  const read = readLesson(text, translations);
  if (read.type === 'error') throw new Error(`Line ${read.line}: ${read.message}`);
  return read.lesson;
}

/** Runs an example. Its last step is the explanation, which does not advance time. */
export function playExample(lesson: Lesson): readonly [PlayedStep, ...PlayedStep[]] {
  const { steps, problem } = playLessonSync(lesson);
  const [first, ...rest] = steps;
  if (problem !== undefined || first === undefined) throw new Error(problem?.message);
  return [first, ...rest];
}

/** Returns the wall-clock seconds that the first step takes to play a span of virtual µs. */
export const playbackSeconds = ({ steps }: Lesson, micros: number): number =>
  micros / 1e6 / (steps[0]?.pace ?? USUAL_SPEED);

/** Adds the playback time to the time that it takes to read the English text. */
function lengthOf(lesson: Lesson, { from, to }: PlayedStep): number {
  const words = lesson.steps
    .flatMap(({ text, because }) => [text, because])
    .flatMap((text) => text?.['en']?.split(/\s+/) ?? []);
  const seconds = playbackSeconds(lesson, to - from) + words.length / WORDS_PER_SECOND;
  return Math.ceil(seconds / ROUND_TO_SECONDS) * ROUND_TO_SECONDS;
}

export async function summarizeExample(id: ExampleId): Promise<ExampleSummary> {
  const text = exampleText(id);
  const lesson = parseExample(text, translationFiles(id));
  const steps = playExample(lesson);
  // The card of a task shows the problem, and not its solution.
  const isTask = lesson.steps[0]?.type === 'do';
  // This loads the whole runtime, which most builds do not need.
  const { captureExample } = await import('./example-picture.ts');
  const capture = await captureExample(text, isTask ? steps[0].from + 1000 : steps.at(-1)?.moment);
  return { title: lesson.title, seconds: lengthOf(lesson, steps[0]), ...capture };
}

export const plannedExamples = (): readonly PlannedLesson[] =>
  EXAMPLE_IDS.map((name) => {
    const { title, steps } = parseExample(exampleText(name), translationFiles(name));
    const seconds = steps.reduce((sum, step) => sum + classSecondsOf(step), 0);
    return { name, title, stepCount: steps.length, classMinutes: Math.ceil(seconds / 60) };
  });

const hashOf = (id: ExampleId): string =>
  createHash('sha256')
    .update([exampleText(id), ...translationFiles(id)].join('\n'))
    .digest('hex')
    .slice(0, 16);

const readGenerated = (path: string): Readonly<Record<string, unknown>> =>
  // `updateCatalogs` wrote the file.
  JSON.parse(readContent(`../${path}`)) as Record<string, unknown>;

/** @param replayed the examples to play again. All of them take longer than the whole build. */
export async function updateCatalogs(replayed: 'all' | 'edited'): Promise<void> {
  const hashes = Object.fromEntries(EXAMPLE_IDS.map((id) => [id, hashOf(id)]));
  const [oldCards, oldHashes] =
    replayed === 'all' ? [] : [readGenerated(EXAMPLE_CATALOG), readGenerated(EXAMPLE_HASHES)];
  const cards = new Map<ExampleId, unknown>();
  for (const id of EXAMPLE_IDS) {
    const kept = oldHashes?.[id] === hashes[id] ? oldCards?.[id] : undefined;
    cards.set(id, kept ?? (await summarizeExample(id)));
  }
  await updateGeneratedFile(EXAMPLE_CATALOG, JSON.stringify(Object.fromEntries(cards)));
  await updateGeneratedFile(EXAMPLE_HASHES, JSON.stringify(hashes));
  await updateGeneratedFile(PLANNED_EXAMPLES, JSON.stringify(plannedExamples()));
  await updateCourseCatalog();
  await updateGeneratedFile(PUZZLE_CATALOG, JSON.stringify(puzzleCatalog()));
}
