import type { JSX } from 'react';
import { GlossaryText } from '#web/shared/glossary/GlossaryText.tsx';
import { NonBreakingNames } from '#web/shared/components/NonBreakingNames.tsx';
import type { RichText } from '#i18n/rich-text.ts';

/** Renders rich text with its emphasis. */
export function RichTextView({ phrase }: { readonly phrase: RichText }): JSX.Element {
  return (
    <>
      {phrase.map((part, at) =>
        part.strong ? (
          <strong key={at}>
            <NonBreakingNames text={part.text} />
          </strong>
        ) : (
          <span key={at}>
            <GlossaryText text={part.text} />
          </span>
        ),
      )}
    </>
  );
}
