/** The addresses of problems and worksheets, and the problems that a worksheet holds. */

import { elementAt } from '#base/assert.ts';
import { createPrng } from '#base/prng.ts';
import {
  PRACTICE_LEVELS,
  PRACTICE_TOPICS,
  type PracticeLevel,
  type PracticeTopic,
  type ProblemId,
} from '#protocol/practice.ts';
import { formatRoute, type Route } from '#web/store/navigation/route.ts';
import { takeFixedSeed } from '#web/shared/fixed-seed.ts';

export const TOPIC_CHOICES = ['mixed', ...PRACTICE_TOPICS] as const;
export type TopicChoice = PracticeTopic | 'mixed';
/** On a worksheet, `mixed` keeps the four topics that it was released with. */
export const SHEET_TOPICS = ['all', ...TOPIC_CHOICES] as const;
const ROTATIONS = { all: PRACTICE_TOPICS.slice(0, 5), mixed: PRACTICE_TOPICS.slice(0, 4) };
export const SHEET_LEVELS = ['rising', ...PRACTICE_LEVELS] as const;
export const SHEET_COUNTS = [4, 8, 12, 16, 24] as const;

export interface SheetId {
  readonly topic: (typeof SHEET_TOPICS)[number];
  readonly level: PracticeLevel | 'rising';
  readonly count: number;
  readonly seed: number;
}

/** Keeps generated seeds short enough to type. */
const SEEDS = 1_000_000;
export const randomSeed = (): number => takeFixedSeed() ?? Math.floor(Math.random() * SEEDS);

export const parseSeed = (text = ''): number | undefined =>
  /^\d{1,9}$/.test(text) ? Number(text) : undefined;

const oneOf = <T>(choices: readonly T[], text: string | undefined): T | undefined =>
  choices.find((choice) => String(choice) === text);

export const problemName = ({ topic, level, seed }: ProblemId): string =>
  `${topic}-${level}-${seed}`;

export function parseProblemName(name: string): ProblemId | undefined {
  const parts = name.split('-');
  const topic = oneOf(PRACTICE_TOPICS, parts[0]);
  const level = oneOf(PRACTICE_LEVELS, parts[1]);
  const seed = parseSeed(parts.slice(2).join('-'));
  return topic && level && seed !== undefined ? { topic, level, seed } : undefined;
}

export const sheetName = ({ topic, level, count, seed }: SheetId): string =>
  `${topic}-${level}-${count}-${seed}`;

export function parseSheetName(name: string): SheetId | undefined {
  const parts = name.split('-');
  const topic = oneOf(SHEET_TOPICS, parts[0]);
  const level = oneOf(SHEET_LEVELS, parts[1]);
  const count = oneOf(SHEET_COUNTS, parts[2]);
  const seed = parseSeed(parts.slice(3).join('-'));
  return topic && level && count && seed !== undefined ? { topic, level, count, seed } : undefined;
}

export const problemRoute = (id: ProblemId): Route => ({
  page: 'course',
  path: `practice/${problemName(id)}`,
});

export const sheetRoute = (id: SheetId): Route => ({
  page: 'course',
  path: `worksheet/${sheetName(id)}`,
});

export const linkTo = (route: Route): string => new URL(formatRoute('', route), location.href).href;

export function sheetProblems({ topic, level, count, seed }: SheetId): readonly ProblemId[] {
  const random = createPrng(seed, 'practice/worksheet');
  const topics = topic === 'all' || topic === 'mixed' ? ROTATIONS[topic] : [topic];
  return Array.from({ length: count }, (_, at) => ({
    topic: elementAt(topics, at % topics.length),
    level:
      level === 'rising'
        ? elementAt(PRACTICE_LEVELS, Math.floor((at * PRACTICE_LEVELS.length) / count))
        : level,
    seed: random.nextBelow(SEEDS),
  }));
}
