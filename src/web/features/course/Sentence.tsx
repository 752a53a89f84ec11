/** Renders lesson text in the page's language if available, and otherwise in the lesson's own. */

import { createContext, use, type JSX } from 'react';
import { USER_TEXT_TAG, type LessonText } from '#protocol/lesson-text.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { localizeLessonText, type LocalizedText } from '#i18n/registry/lesson-text.ts';
import { NonBreakingNames } from '#web/shared/components/NonBreakingNames.tsx';
import { parseMarkup } from '#web/shared/text/markup.ts';
import { RichTextView } from '#web/shared/glossary/RichTextView.tsx';

/** Returns a function that finds the best available translation of a lesson's text. */
export function useLocalizeLessonText(): (text: LessonText) => LocalizedText {
  const language = useAppState((state) => state.language);
  return (text) => localizeLessonText(text, language);
}

/** Whether the texts below have markup. By default, they do if the open lesson is guided. */
export const HasMarkup = createContext<boolean | undefined>(undefined);

/** Has no interactive parts, so it can label a button. `card/Prose.tsx` adds glossary tooltips. */
export function Sentence({ text }: { readonly text: LessonText }): JSX.Element {
  const [tag, said] = useLocalizeLessonText()(text);
  const isGuided = useAppState((state) => state.lesson?.guided !== undefined);
  const hasMarkup = (use(HasMarkup) ?? isGuided) && tag !== USER_TEXT_TAG;
  return (
    <span lang={tag}>
      {hasMarkup ? <RichTextView spans={parseMarkup(said)} /> : <NonBreakingNames text={said} />}
    </span>
  );
}
