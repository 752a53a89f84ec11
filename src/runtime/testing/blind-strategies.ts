/** Scores ways of answering multiple-choice questions that need no knowledge of the subject. */

import type { Lesson } from '#runtime/lessons/lesson.ts';

export interface ChoiceQuestion {
  readonly prompt: string;
  /** In the displayed order. */
  readonly answers: readonly string[];
  readonly right: number;
}

/** Rates an answer. The guesser picks at random among those with the highest rating. */
type Strategy = (answer: string, question: ChoiceQuestion) => number;

const YES = /^(?:yes\b|(?:是的?|会|能|可以|有|要)(?:[，：。]|$))/i;
const NO = /^(?:no|不是?|不会|不能|不行|不可以|没有)(?:[,:.，：。]|$)/i;
const NEGATION = /\b(?:no|not|none|nothing|nobody|neither|never)\b|n’t|[不没无]/i;
const ABSOLUTE =
  /\b(?:all|always|never|only|every\w*|none|nothing|must|forever|immediately|right away)\b|所有|全部|总是|永远|从不|只|仅|每个|必须|立即|立刻/i;
const HEDGE =
  /\b(?:may|might|about|some|usually|probably|if|unless|until|once|but)\b|可能|也许|(?<!租)约|通常|如果|除非|直到|但/i;
const REASON = /\b(?:since|because|so)\b|, as\b|因为|所以/i;

/** Returns the distinct words of a text. In Chinese, each pair of characters counts as one. */
function wordsOf(text: string): ReadonlySet<string> {
  const pairs = [...text.matchAll(/(?=(\p{Script=Han}{2}))/gu)].map(([, pair = '']) => pair);
  const words = text.toLowerCase().match(/[a-z][\w-]{2,}|\d+/g) ?? [];
  return new Set([...pairs, ...words.filter((word) => word !== 'the' && word !== 'and')]);
}

function countShared(a: string, b: string): number {
  const words = wordsOf(b);
  return [...wordsOf(a)].filter((word) => words.has(word)).length;
}

/** Returns the length on screen, where a Chinese character is as wide as two letters. */
const widthOf = (text: string): number =>
  text.replaceAll(/[`*]/g, '').replaceAll(/[\u3000-\uffef]/g, '..').length;

const matching =
  (pattern: RegExp): Strategy =>
  (answer) =>
    Number(pattern.test(answer));
const atPosition =
  (position: number): Strategy =>
  (answer, { answers }) =>
    Number(answer === answers.at(position));

const STRATEGIES: Readonly<Record<string, Strategy>> = {
  shortest: (answer) => -widthOf(answer),
  longest: widthOf,
  'middle length': (answer, { answers }) =>
    -Math.abs(answers.reduce((sum, other) => sum + Math.sign(widthOf(answer) - widthOf(other)), 0)),
  first: atPosition(0),
  second: atPosition(1),
  third: atPosition(2),
  last: atPosition(-1),
  yes: matching(YES),
  no: matching(NO),
  negation: matching(NEGATION),
  absolute: matching(ABSOLUTE),
  hedge: matching(HEDGE),
  reason: matching(REASON),
  'most shared words': (answer, { prompt }) => countShared(answer, prompt),
};

export interface StrategyScore {
  readonly name: string;
  /** The expected share of right answers. */
  readonly score: number;
  readonly chance: number;
  /**
   * The distance from chance, in standard deviations. Unlike the score, it exposes a cue that is
   * reliable but occurs in few questions.
   */
  readonly deviations: number;
}

function scoreOf(
  questions: readonly ChoiceQuestion[],
  rate: Strategy,
  avoids: boolean,
): Omit<StrategyScore, 'name'> {
  let [won, expected, variance] = [0, 0, 0];
  for (const question of questions) {
    const ratings = question.answers.map((answer) => rate(answer, question));
    const all = [...ratings.keys()];
    const preferred = all.filter((i) => (ratings[i] === Math.max(...ratings)) !== avoids);
    const picks = preferred.length === 0 ? all : preferred;
    won += picks.includes(question.right) ? 1 / picks.length : 0;
    expected += 1 / all.length;
    variance += (1 / picks.length - 1 / all.length) / all.length;
  }
  return {
    score: won / questions.length,
    chance: expected / questions.length,
    deviations: variance === 0 ? 0 : (won - expected) / Math.sqrt(variance),
  };
}

/** Scores each strategy, and the strategy of avoiding its picks. */
export const scoreStrategies = (questions: readonly ChoiceQuestion[]): readonly StrategyScore[] =>
  Object.entries(STRATEGIES).flatMap(([name, rate]) => [
    { name, ...scoreOf(questions, rate, false) },
    { name: `avoid ${name}`, ...scoreOf(questions, rate, true) },
  ]);

/**
 * Returns a course lesson's questions without running it. The right answer is the one with no
 * `idea:`, which lessons.test.ts checks against the run.
 */
export const questionsOf = ({ steps }: Lesson, language: string): readonly ChoiceQuestion[] =>
  steps.flatMap((step) =>
    step.type !== 'predict' || step.answers.length === 0
      ? []
      : {
          prompt: step.text[language] ?? '',
          answers: step.answers.map(({ text }) => text[language] ?? ''),
          right: step.answers.findIndex(({ idea }) => idea === undefined),
        },
  );
