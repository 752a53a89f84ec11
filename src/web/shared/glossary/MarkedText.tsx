/** Text with the markup of the lessons. */

import type { JSX } from 'react';
import { parseMarkup } from '#web/shared/text/markup.ts';
import { RichTextView } from '#web/shared/glossary/RichTextView.tsx';

export function MarkedText({ text }: { readonly text: string }): JSX.Element {
  return <RichTextView spans={parseMarkup(text)} />;
}

interface MarkedListProps {
  readonly title: string;
  readonly items: readonly string[];
}

export function MarkedList({ title, items }: MarkedListProps): JSX.Element {
  return (
    <section>
      <h3>{title}</h3>
      <ul>
        {items.map((text) => (
          <li key={text}>
            <MarkedText text={text} />
          </li>
        ))}
      </ul>
    </section>
  );
}
