import type { JSX } from 'react';
import { Explained } from '#web/shared/glossary/Explained.tsx';
import { Unbroken } from '#web/shared/components/Unbroken.tsx';
import type { RichText } from '#web/i18n/rich-text.ts';

/** Renders rich text with its emphasis. */
export function RichTextView({ phrase }: { readonly phrase: RichText }): JSX.Element {
  return (
    <>
      {phrase.map((part, at) =>
        part.strong ? (
          <strong key={at}>
            <Unbroken text={part.text} />
          </strong>
        ) : (
          <span key={at}>
            <Explained text={part.text} />
          </span>
        ),
      )}
    </>
  );
}
