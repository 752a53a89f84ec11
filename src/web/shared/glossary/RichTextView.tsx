/** Renders all formatted text: bold, code and glossary terms. */

import type { JSX } from 'react';
import type { RichText, TextSpan } from '#base/text/text-span.ts';
import { NonBreakingNames } from '#web/shared/components/NonBreakingNames.tsx';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { parseMarkup } from '#web/shared/text/markup.ts';

/** Code with up to this many characters fits on a line of the narrowest card, so it never wraps. */
const SHORT_CODE = 30;

interface SpanProps {
  readonly span: TextSpan;
  readonly wraps: boolean;
}

function Span({ span: { type, text }, wraps }: SpanProps): JSX.Element {
  switch (type) {
    case 'plain':
      return wraps ? <>{text}</> : <NonBreakingNames text={text} />;
    case 'bold':
      return (
        <strong>
          <RichTextView spans={parseMarkup(text)} wraps={wraps} />
        </strong>
      );
    case 'code':
      return wraps ? (
        <code>
          <CommandLine line={text} />
        </code>
      ) : (
        <code className={text.length <= SHORT_CODE ? 'unbroken' : undefined}>{text}</code>
      );
  }
}

interface RichTextProps {
  readonly spans: RichText;
  /** Lets names and code wrap. Those from a user's files can have any length. */
  readonly wraps?: boolean;
  /** Whether glossary terms are tab stops, which they must not be inside a button. */
  readonly focusable?: boolean;
}

export function RichTextView({
  spans,
  wraps = false,
  focusable = true,
}: RichTextProps): JSX.Element[] {
  return spans.map((span, at) =>
    span.term === undefined ? (
      <Span key={at} span={span} wraps={wraps} />
    ) : (
      <dfn
        key={at}
        className="word"
        data-word={span.term.label}
        data-means={span.term.means}
        tabIndex={focusable ? 0 : undefined}
      >
        <Span span={span} wraps={wraps} />
      </dfn>
    ),
  );
}
