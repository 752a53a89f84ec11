/** Renders lesson text in the page's language if available, and otherwise in the lesson's own. */

import type { JSX } from 'react';
import type { Language } from '#web/store/saved/preferences.ts';
import type { LessonText } from '#protocol/lesson.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

/** Returns the language tag and text of the best available translation. */
export function localizeLessonText(
  text: LessonText,
  language: Language,
): readonly [tag: string, said: string] {
  const said = Object.entries(text);
  return said.find(([tag]) => tag.split('-')[0] === language) ?? said[0] ?? [language, ''];
}

/** Matches member names, which must not wrap at the hyphen. */
const NAME = /(etcd-\d+)/u;

export function Sentence({ text }: { readonly text: LessonText }): JSX.Element {
  const [tag, said] = localizeLessonText(
    text,
    useAppState((state) => state.language),
  );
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
