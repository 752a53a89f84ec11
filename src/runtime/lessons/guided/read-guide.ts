/** Parses what a step of a guided lesson shows. */

import { LessonSyntaxError, listOf } from '#runtime/lessons/directives.ts';
import { readEnding } from '#runtime/lessons/guided/read-ending.ts';
import { highlightsOf } from '#runtime/lessons/guided/read-highlights.ts';
import type { LessonStep, StepGuide } from '#runtime/lessons/lesson.ts';
import type { LessonDirective, LessonKeyword } from '#runtime/lessons/lesson-lines.ts';
import type { LessonText } from '#protocol/lesson-text.ts';
import { isRaftRule, RAFT_RULES, type RaftRule } from '#protocol/raft-rules.ts';
import { NO_ENDING } from '#protocol/step-ending.ts';
import { readPicture } from '#runtime/lessons/read-picture.ts';

export const GUIDE_KEYWORDS: readonly LessonKeyword[] = [
  'picture',
  'picture-before',
  'highlight',
  'highlight-after',
  'caption',
  'teaches',
  'ends-on',
  'note',
  'snippet',
  'snippet-title',
  'sample-answer',
];
const NEEDS_PICTURE: ReadonlySet<LessonKeyword> = new Set([
  ...GUIDE_KEYWORDS,
  'action',
  'goal-output',
]);

/** Returns undefined if the lesson is not guided, which its first step decides. */
export function readGuide(
  step: LessonDirective,
  rest: readonly LessonDirective[],
  previous: LessonStep | undefined,
): StepGuide | undefined {
  const all = (keyword: LessonKeyword): readonly LessonDirective[] =>
    rest.filter(({ word }) => word === keyword);
  const [own] = all('picture');
  const picture = own === undefined ? previous?.guide?.picture : readPicture(own);
  if (picture === undefined || (previous !== undefined && previous.guide === undefined)) {
    const stray = rest.find(({ word }) => NEEDS_PICTURE.has(word));
    if (stray === undefined) return undefined;
    throw new LessonSyntaxError(stray.line, `${stray.word}: needs a picture: in the first step`);
  }
  const [[before], [after], [because]] = [all('highlight'), all('highlight-after'), all('because')];
  const isText = step.word === 'see' || step.word === 'understand';
  // The explanation of a question or task takes the place of its text.
  const lastRead = because === undefined ? [step] : isText ? [step, because] : [because];
  const [[teaches], [ending]] = [all('teaches'), all('ends-on')];
  const snippet = all('snippet');
  const [initial] = all('picture-before');
  if (initial !== undefined && isText)
    throw new LessonSyntaxError(initial.line, 'picture-before: needs a predict: or do: step');
  const pictureBefore = initial && readPicture(initial);
  return {
    picture,
    ...(pictureBefore && { pictureBefore }),
    highlights: highlightsOf(pictureBefore ?? picture, before, [step]),
    highlightsAfter: highlightsOf(picture, after ?? before, lastRead),
    ...(teaches && { teaches: readRules(teaches) }),
    ending: ending === undefined ? NO_ENDING : readEnding(ending),
    caption: all('caption')[0]?.text,
    snippet:
      snippet.length === 0
        ? undefined
        : { title: all('snippet-title')[0]?.text, text: joinLines(snippet) },
    notes: all('note').map(({ text }) => text),
    sampleAnswer: all('sample-answer')[0]?.text,
  };
}

const readRules = ({ value, line }: LessonDirective): readonly RaftRule[] =>
  [...new Set(listOf(value, ','))].map((id) => {
    if (isRaftRule(id)) return id;
    throw new LessonSyntaxError(
      line,
      `teaches: "${id}" is not a rule: use ${RAFT_RULES.join(', ')}`,
    );
  });

/** Joins the lines of a snippet. Those without a translation are the same in every language. */
const joinLines = (lines: readonly LessonDirective[]): LessonText =>
  Object.fromEntries(
    lines
      .flatMap(({ text }) => Object.keys(text))
      .map((language) => [
        language,
        lines.map(({ text, value }) => (text[language] ?? value).replace(/^\| ?/, '')).join('\n'),
      ]),
  );
