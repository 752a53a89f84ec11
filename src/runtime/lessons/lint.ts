/**
 * Readability checks for valid lessons. The bundled lessons must pass them (see lessons.test.ts).
 */

import type { LessonStep, Lesson, LessonError, TaskStep } from '#runtime/lessons/lesson.ts';
import type { PlayedLesson, PlayedStep } from '#runtime/lessons/played-lesson.ts';
import type { LessonText } from '#protocol/lesson-text.ts';

const STEPS_MAX = 10;
const WORDS_MAX = 25;
/** Maximum words in a step's text or explanation. Most need 40, but a precise rule takes more. */
const STEP_WORDS_MAX = 50;
/** Characters that count as one word in languages written without spaces. */
const CHARACTERS = 2;
/** How much longer than the longest wrong answer the correct one may be, as a ratio. */
const ANSWER_LENGTH_MAX = 1.25;
/** Differences of fewer characters than this are not noticeable. */
const NOTICEABLE = 6;

/** Returns readability warnings with their line numbers. */
export function lintLesson(lesson: Lesson, { steps }: PlayedLesson): readonly LessonError[] {
  const advice: LessonError[] = [];
  const say = (line: number, message: string): void =>
    void advice.push({ type: 'error', line, message });
  const extra = lesson.steps[STEPS_MAX];
  if (extra !== undefined)
    say(extra.line, `${lesson.steps.length} steps: keep a lesson to at most ${STEPS_MAX}`);
  for (const { line, text } of [
    { line: 1, text: lesson.title },
    ...lesson.steps.flatMap(textsOf),
  ]) {
    for (const language of lesson.languages) {
      const said = text[language];
      if (said === undefined) say(line, `missing translation: ${language}`);
      else
        for (const sentence of sentencesOf(said))
          if (wordsOf(sentence) > WORDS_MAX) say(line, `sentence is too long: ${sentence}`);
    }
  }
  for (const { line, text, because, guide } of lesson.steps)
    for (const said of Object.values(text).concat(Object.values((guide && because) ?? {})))
      if (wordsOf(said) > STEP_WORDS_MAX) say(line, `text is too long: ${said}`);
  for (const [i, step] of lesson.steps.entries()) {
    if (step.type !== 'predict') continue;
    const wrong = step.answers.filter(
      ({ idea }, n) => idea === undefined && steps[i]?.choices[n]?.isTrue === false,
    );
    for (const { line } of wrong)
      say(line, 'this wrong answer needs an idea: line that explains the misconception');
  }
  for (const [i, step] of lesson.steps.entries()) {
    const message = step.guide && guidedAdvice(step, steps[i]);
    if (message !== undefined) say(step.line, message);
  }
  return advice;
}

function guidedAdvice(step: LessonStep, played: PlayedStep | undefined): string | undefined {
  if (
    step.type === 'do' &&
    step.actions.length > 0 &&
    step.actions.every(({ idea }) => idea === undefined)
  )
    return 'offer a wrong action too, with an idea: that explains what happens';
  if (step.type === 'do') return namedButtonAdvice(step);
  if (step.type !== 'predict') return undefined;
  if (step.click !== undefined)
    return step.click.idea === undefined ? 'a wrong click needs an idea: line' : undefined;
  const right = played?.choices.findIndex(({ isTrue }) => isTrue) ?? -1;
  for (const [language, text] of Object.entries(step.answers[right]?.text ?? {})) {
    const others = step.answers.filter((_, i) => i !== right);
    const longest = Math.max(...others.map((other) => other.text[language]?.length ?? 0));
    if (text.length > Math.max(longest * ANSWER_LENGTH_MAX, longest + NOTICEABLE))
      return `the correct answer stands out by its length: ${text}`;
  }
  return undefined;
}

/** Reports an English prompt that gives an order with a right button's verb, as in "Kill it". */
function namedButtonAdvice({ text, actions }: TaskStep): string | undefined {
  const verbOf = (clause = ''): string | undefined =>
    /^[a-z]+(?= |$)/.exec(clause.toLowerCase())?.[0];
  const orders = new Set(
    text['en']
      ?.split(/(?:^|[.!?:;,] )(?:(?:now|then|and|let’s) )?/i)
      .flatMap((clause) => verbOf(clause) ?? []),
  );
  const named = actions.find(
    ({ label, idea }) => idea === undefined && orders.has(verbOf(label['en']) ?? ''),
  );
  return named && `state the task's goal instead of naming its button: ${named.label['en'] ?? ''}`;
}

function textsOf(
  step: LessonStep,
): readonly { readonly line: number; readonly text: LessonText }[] {
  const at = (text: LessonText | undefined, line = step.line) =>
    text === undefined ? [] : [{ line, text }];
  const { caption, snippet, sampleAnswer, notes = [] } = step.guide ?? {};
  const own = [step.text, step.because, caption, snippet?.title, sampleAnswer, ...notes].flatMap(
    (text) => at(text),
  );
  own.push(...step.labels.flatMap(({ text, when }) => at(text, when.line)));
  if (step.type === 'do')
    return [
      ...own,
      ...at(step.hint),
      ...at(step.otherwise),
      ...step.actions.flatMap(({ line, label, idea }) => [...at(label, line), ...at(idea, line)]),
    ];
  if (step.type !== 'predict') return own;
  return [
    ...own,
    ...step.answers.flatMap(({ line, text, idea }) => [...at(text, line), ...at(idea, line)]),
    ...at(step.click?.idea),
  ];
}

const sentencesOf = (text: string): readonly string[] =>
  text.split(/(?<=[.!?:;]["”)*]{0,2})\s+|(?<=[。！？：；][”）]?)/).filter((each) => each !== '');

function wordsOf(text: string): number {
  const dense = text.match(/[\u3040-\u30ff\u3400-\u9fff]/g)?.length ?? 0;
  return dense > 0 ? dense / CHARACTERS : text.split(/\s+/).length;
}
