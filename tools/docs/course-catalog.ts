/** Derives the course page's list and the page's lesson IDs from content/course.json. */

import { existsSync, readdirSync } from 'node:fs';
import * as v from 'valibot';

import { listFolder } from '#node/files/list-folder.ts';
import type { CourseCatalog, CourseLesson, CourseOutline } from '#protocol/course/catalog.ts';
import type { Lecture } from '#protocol/course/lecture.ts';
import { translationsIn, withTranslations, type LessonText } from '#protocol/lesson-text.ts';
import { isQuiz, type Lesson, type LessonStep } from '#runtime/lessons/lesson.ts';
import { classSecondsOf } from '#runtime/lessons/lesson-sheet.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';

import { readContentFile } from './content-file.ts';
import { updateGeneratedFile } from './generated-file.ts';

export const COURSE_CATALOG = 'src/web/shared/course/catalog.json';
export const COURSE_IDS = 'src/protocol/course/ids.json';
export const LECTURE_CATALOG = 'src/web/features/course/lecture/catalog.json';

const LECTURES = new URL('../../content/lectures/', import.meta.url);
const LESSONS = new URL('../../content/lessons/', import.meta.url);

/**
 * Returns the translation files of a lesson, an example or `course`, in every language. They are
 * keyed by the English text, so that a test reports the translation of a corrected sentence.
 */
export const translationFiles = (name: string): readonly string[] =>
  readdirSync(LESSONS, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((folder) => new URL(`${folder.name}/${name}.txt`, LESSONS))
    .filter((path) => existsSync(path))
    .map((path) => readContentFile(path));

/** Reads content/course.json. Its inline translations take precedence over those in the files. */
export function readOutline(translations: readonly string[]): CourseOutline {
  const translationsOf = translationsIn(translations);
  const translate = (_key: string, value: unknown): unknown =>
    typeof value === 'object' && value !== null && 'en' in value && typeof value.en === 'string'
      ? { ...value, ...Object.fromEntries(translationsOf(value.en)), ...value }
      : value;
  const json = readContentFile(new URL('../course.json', LESSONS));
  // The assertion is checked by course-catalog.test.ts.
  return JSON.parse(json, translate) as CourseOutline;
}

export const OUTLINE = readOutline(translationFiles('course'));

const WORDS_PER_MINUTE = 200;
/** Time to watch a step, and to decide or act if it asks for that. */
const STEP_SECONDS: Readonly<Record<LessonStep['type'], number>> = {
  see: 5,
  understand: 5,
  predict: 12,
  do: 10,
};

/** Returns the text that every learner reads, without notes and explanations of wrong answers. */
const textOf = (step: LessonStep): readonly (LessonText | undefined)[] => [
  step.text,
  step.because,
  ...(step.type === 'predict' ? step.answers.map(({ text }) => text) : []),
];

export function estimateMinutes({ steps }: Lesson): number {
  const words = steps.flatMap(textOf).flatMap((text) => text?.['en']?.match(/\S+/g) ?? []);
  const seconds = steps.reduce((sum, { type }) => sum + STEP_SECONDS[type], 0);
  return Math.max(1, Math.round(words.length / WORDS_PER_MINUTE + seconds / 60));
}

/** Returns a lesson with its translations, or undefined if it has no file. */
export function readCourseLesson(name: string): Lesson | undefined {
  const file = new URL(`${name}.play`, LESSONS);
  if (!existsSync(file)) return undefined;
  const read = readLesson(withTranslations(readContentFile(file), translationFiles(name)));
  if (read.type === 'error') throw new Error(`${name}.play:${read.line}: ${read.message}`);
  return read.lesson;
}

/** Returns the IDs of the lesson files. */
export const lessonFileNames = (): readonly string[] =>
  listFolder(LESSONS).flatMap((file) => /^(.+)\.play$/.exec(file)?.[1] ?? []);

function summarizeLesson(name: string): readonly CourseLesson[] {
  const lesson = readCourseLesson(name);
  if (lesson === undefined) return [];
  const { title, steps } = lesson;
  const taught = steps.flatMap(
    ({ guide }, i) => guide?.teaches?.map((rule) => [rule, i] as const) ?? [],
  );
  return [
    {
      name,
      title,
      stepCount: steps.length,
      minutes: estimateMinutes(lesson),
      classMinutes: Math.round(steps.reduce((sum, step) => sum + classSecondsOf(step), 0) / 60),
      isQuiz: isQuiz(lesson),
      ...(taught.length > 0 && { teaches: Object.fromEntries(taught.toReversed()) }),
    },
  ];
}

export const summarizeCourse = (): CourseCatalog => ({
  chapters: OUTLINE.chapters,
  paths: OUTLINE.paths,
  lessons: OUTLINE.chapters.flatMap(({ lessons }) => lessons.flatMap(summarizeLesson)),
});

export const courseIds = (): object => ({
  paths: Object.fromEntries(
    OUTLINE.paths.map(({ id, lessons, end }) => [id, { lessons, extra: end.extra?.lessons ?? [] }]),
  ),
  renamed: OUTLINE.renamed,
  beats: OUTLINE.beats,
});

const TEXT = v.pipe(v.record(v.string(), v.string()), v.minEntries(1));
const ID = v.pipe(v.string(), v.regex(/^[\w-]+$/, 'Use only letters, digits and hyphens'));
const SCENE_ID = v.pipe(
  ID,
  v.regex(/\D/, ({ input }) => `The ID "${input}" looks like a position. Add a letter to it`),
);
const SCENE = v.strictObject({
  id: v.exactOptional(SCENE_ID),
  title: TEXT,
  lesson: v.string(),
  steps: v.pipe(v.array(v.pipe(v.number(), v.integer(), v.minValue(1))), v.nonEmpty()),
  minutes: v.pipe(v.number(), v.minValue(0)),
  notes: v.optional(v.array(TEXT), []),
  whatIf: v.exactOptional(TEXT),
});
const LECTURE_FILE = v.pipe(
  v.string(),
  v.parseJson(),
  v.strictObject({
    id: ID,
    title: v.exactOptional(TEXT),
    scenes: v.pipe(v.array(SCENE), v.nonEmpty()),
    retired: v.exactOptional(v.array(v.strictObject({ ...SCENE.entries, id: SCENE_ID }))),
    positions: v.exactOptional(v.array(SCENE_ID)),
  }),
);

function sceneIdProblems({ scenes, retired = [], positions }: Lecture): readonly string[] {
  const ids = [...scenes, ...retired].map(({ id }) => id);
  const repeated = ids.filter((id, at) => id !== undefined && ids.indexOf(id) !== at);
  const missing = positions?.filter((id) => !ids.includes(id)) ?? [];
  return [
    ...repeated.map((id) => `Two scenes have the ID "${id}". Give the new one a different ID`),
    ...missing.map(
      (id) => `"positions" lists "${id}", but no scene has that ID. Keep cut scenes in "retired"`,
    ),
    ...(positions !== undefined && ids.includes(undefined)
      ? [`Scene ${ids.indexOf(undefined) + 1} needs an "id", because the lecture has "positions"`]
      : []),
  ];
}

/** Validates a lecture file, because teachers write them and deploy without the compiler. */
export function parseLecture(file: string, json: string): Lecture {
  const parsed = v.safeParse(LECTURE_FILE, json);
  const problems = parsed.success ? sceneIdProblems(parsed.output) : [v.summarize(parsed.issues)];
  if (!parsed.success || problems.length > 0)
    throw new Error([`content/lectures/${file}:`, ...problems].join('\n'));
  return parsed.output;
}

export const readLectures = (): readonly Lecture[] =>
  listFolder(LECTURES)
    .filter((file) => file.endsWith('.json'))
    .toSorted()
    .map((file) => parseLecture(file, readContentFile(new URL(file, LECTURES))));

export async function updateCourseCatalog(): Promise<void> {
  await updateGeneratedFile(LECTURE_CATALOG, JSON.stringify(readLectures()));
  await updateGeneratedFile(COURSE_IDS, JSON.stringify(courseIds()));
  await updateGeneratedFile(COURSE_CATALOG, JSON.stringify(summarizeCourse()));
}
