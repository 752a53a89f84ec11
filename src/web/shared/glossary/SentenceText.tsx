import type { JSX } from 'react';
import type { RichText } from '#base/text/text-span.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { RichTextView } from '#web/shared/glossary/RichTextView.tsx';

interface Props {
  readonly spans: RichText;
  readonly focusable?: boolean;
}

/** Renders a sentence about a run. Its code comes from the user, so it can have any length. */
export function SentenceText({ spans, focusable = true }: Props): JSX.Element[] {
  return spans.map((span, at) =>
    span.type === 'code' ? (
      <code key={at} className="sentence-code">
        <CommandLine line={span.text} />
      </code>
    ) : (
      <RichTextView key={at} spans={[span]} focusable={focusable} />
    ),
  );
}
