/** Renders lesson text in the page's language if available, and otherwise in the lesson's own. */

import type { JSX } from 'react';
import type { LessonText } from '#protocol/lesson.ts';
import { useAppState, useTranslation } from '#web/shared/hooks/playground-context.ts';
import { localizeLessonText, type LocalizedText } from '#web/i18n/registry/lesson-text.ts';

/** Returns a function that finds the best available translation of a lesson's text. */
export function useLocalizeLessonText(): (text: LessonText) => LocalizedText {
  const language = useAppState((state) => state.language);
  const lessons = useTranslation()?.lessons;
  return (text) => localizeLessonText(text, language, lessons);
}

/** Matches member names, which must not wrap at the hyphen. */
const NAME = /(etcd-\d+)/u;

export function Sentence({ text }: { readonly text: LessonText }): JSX.Element {
  const localize = useLocalizeLessonText();
  const [tag, said] = localize(text);
  return (
    <span lang={tag}>
      {said.split(NAME).map((part, at) =>
        at % 2 === 0 ? (
          part
        ) : (
          <span key={at} className="whole-name">
            {part}
          </span>
        ),
      )}
    </span>
  );
}
