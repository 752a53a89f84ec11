/** The learner's level in each topic, and how it adapts. */

import { fieldsOf } from '#base/serializable.ts';
import {
  PRACTICE_LEVELS,
  type PracticeLevel,
  type PracticeTopic,
  type ProblemId,
} from '#protocol/practice.ts';
import { problemName, TOPIC_CHOICES, type TopicChoice } from '#web/features/practice/addresses.ts';

interface Skill {
  readonly level: PracticeLevel;
  /** Correct answers in a row or, if negative, wrong ones. Those that say little are left out. */
  readonly streak: number;
  readonly right: number;
  readonly answered: number;
}

/** The stored object. Its fields are validated as they are read, and unknown ones are kept. */
export type Progress = Readonly<Record<string, unknown>>;

/** The answers in a row that change the level. */
const STREAK = 2;
/** How many answered problems are remembered, so that a second try does not count. */
const RECENT = 50;

const integer = (value: unknown): number => (Number.isSafeInteger(value) ? Number(value) : 0);
const levelOf = (value: unknown): PracticeLevel | undefined =>
  PRACTICE_LEVELS.find((level) => level === value);

export const chosenTopic = (progress: Progress): TopicChoice =>
  TOPIC_CHOICES.find((topic) => topic === progress['topic']) ?? 'mixed';

export function skillIn(progress: Progress, topic: PracticeTopic): Skill {
  const { level, streak, right, answered } = fieldsOf(progress[topic]);
  return {
    level: levelOf(level) ?? 1,
    streak: integer(streak),
    right: integer(right),
    answered: integer(answered),
  };
}

export const withSkill = (
  progress: Progress,
  topic: PracticeTopic,
  change: Partial<Skill>,
): Progress => ({ ...progress, [topic]: { ...fieldsOf(progress[topic]), ...change } });

function adapt({ level, streak }: Skill, step: 1 | -1): Partial<Skill> {
  const run = streak * step > 0 ? streak + step : step;
  const next = Math.abs(run) >= STREAK ? levelOf(level + step) : undefined;
  return next === undefined ? { level, streak: run } : { level: next, streak: 0 };
}

export function withAnswer(progress: Progress, id: ProblemId, isRight: boolean): Progress {
  const recent: readonly unknown[] = Array.isArray(progress['recent']) ? progress['recent'] : [];
  if (recent.includes(problemName(id))) return progress;
  const skill = skillIn(progress, id.topic);
  // A link can lead to any level. Failing a harder problem or solving an easier one says little.
  const isTelling = isRight ? id.level >= skill.level : id.level <= skill.level;
  return withSkill({ ...progress, recent: [...recent, problemName(id)].slice(-RECENT) }, id.topic, {
    ...(isTelling && adapt(skill, isRight ? 1 : -1)),
    right: skill.right + Number(isRight),
    answered: skill.answered + 1,
  });
}
