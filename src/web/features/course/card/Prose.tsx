/** Paragraphs of the open step. In a guided lesson, glossary terms show their definitions. */

import { useMemo, type JSX } from 'react';
import type { LessonText } from '#protocol/lesson-text.ts';
import { NonBreakingNames } from '#web/shared/components/NonBreakingNames.tsx';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { lessonMatcher } from '#web/features/course/glossary/course-terms.ts';
import { useCourseTerms } from '#web/features/course/glossary/use-course-terms.ts';
import { parseMarkup, splitQuestion } from '#web/shared/text/markup.ts';
import { useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { RichTextView } from '#web/shared/glossary/RichTextView.tsx';

interface TermsProps {
  readonly text: string;
  readonly earlier: readonly string[];
}

function TextWithTerms({ text, earlier }: TermsProps): JSX.Element {
  const terms = useCourseTerms();
  const lesson = useAppState((state) => state.lesson?.name ?? '');
  const markTerms = useMemo(() => lessonMatcher(terms, lesson), [terms, lesson]);
  const marksOnlyBold = useAppState((state) => state.lesson?.guided?.marksOnlyBold === true);
  const spans = markTerms(parseMarkup(text), earlier.flatMap(parseMarkup)).map((span) =>
    marksOnlyBold && span.type === 'plain' ? { ...span, term: undefined } : span,
  );
  return <RichTextView spans={spans} />;
}

interface ProseProps {
  readonly text: LessonText;
  /** Sets the last interrogative sentence apart. */
  readonly isQuestion?: boolean;
}

export function Prose({ text, isQuestion = false }: ProseProps): JSX.Element {
  const localize = useLocalizeLessonText();
  const lesson = useAppState((state) => state.lesson);
  const [tag, said] = localize(text);
  const inOrder = [lesson?.text, lesson?.idea, lesson?.because, ...(lesson?.guided?.notes ?? [])];
  const place = inOrder.indexOf(text);
  const above = (place < 0 ? [lesson?.text] : inOrder.slice(0, place)).flatMap((each) =>
    each === undefined ? [] : [localize(each)[1]],
  );
  const paragraphs = isQuestion ? splitQuestion(said) : [said];
  return (
    <>
      {paragraphs.map(
        (paragraph, at) =>
          paragraph !== '' && (
            <p key={at} lang={tag} className={at === 1 ? 'lesson-question' : undefined}>
              {lesson?.guided === undefined ? (
                <NonBreakingNames text={paragraph} />
              ) : (
                <TextWithTerms text={paragraph} earlier={[...above, ...paragraphs.slice(0, at)]} />
              )}
            </p>
          ),
      )}
    </>
  );
}
