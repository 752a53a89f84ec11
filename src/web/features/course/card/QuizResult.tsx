/**
 * The last page of a quiz: questions answered correctly on the first try, and those to review, with
 * links to their lessons.
 */

import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import { currentLessonName } from '#protocol/course/outline.ts';
import type { LessonView, QuizQuestion } from '#protocol/lesson.ts';
import { Stack } from '#web/shared/components/Flex.tsx';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { useLessonSummaries } from '#web/features/course/use-lesson-summaries.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

interface QuizResultProps extends Pick<LessonView, 'asked'> {
  readonly hasAudience: boolean;
}

export function QuizResult({ asked, hasAudience }: QuizResultProps): JSX.Element {
  const messages = useMessages(englishPlayer);
  const answers = useAppState((state) => (hasAudience ? state.classAnswers : state.firstAnswers));
  const named = asked.flatMap(({ again }) => again.map(currentLessonName));
  const heads = useLessonSummaries([...new Set(named)]);
  const of = (right: boolean | undefined): readonly QuizQuestion[] =>
    asked.filter(({ stepIndex }) => answers[stepIndex] === right);
  const answered = asked.length - of(undefined).length;
  const groups = [
    { title: messages.lookAgain, questions: of(false) },
    { title: messages.unasked, questions: of(undefined) },
    { title: messages.known, questions: of(true) },
  ];
  return (
    <Stack gap={12} className="quiz-result">
      {answered > 0 && <p className="quiz-score">{messages.score(of(true).length, answered)}</p>}
      {groups
        .filter(({ questions }) => questions.length > 0)
        .map(({ title, questions }) => (
          <section key={title}>
            <h3>{title}</h3>
            <ul>
              {questions.map(({ stepIndex, text, again }) => (
                <li key={stepIndex}>
                  <Sentence text={text} />
                  {answers[stepIndex] !== true &&
                    heads
                      ?.filter(({ name }) => again.map(currentLessonName).includes(name))
                      .map((head) => (
                        <OpenLessonLink key={head.name} name={head.name}>
                          <Sentence text={head.title} />
                        </OpenLessonLink>
                      ))}
                </li>
              ))}
            </ul>
          </section>
        ))}
    </Stack>
  );
}
