import type { JSX } from 'react';
import type { RichText } from '#base/text/text-span.ts';
import { NonBreakingNames } from '#web/shared/components/NonBreakingNames.tsx';
import { RichTextView } from '#web/shared/glossary/RichTextView.tsx';

/** A short word with a hyphen, such as `--prefix` or `etcd-4`. Longer ones may have to wrap. */
const HYPHENATED = /((?<!\S)(?=\S*-)[!-~]{2,20}(?!\S))/;

interface Props {
  readonly spans: RichText;
  readonly focusable?: boolean;
}

/** Renders a sentence about a run. Its code comes from the user, so it can have any length. */
export function SentenceText({ spans, focusable = true }: Props): JSX.Element[] {
  return spans.map((span, at) =>
    span.type === 'code' ? (
      <code key={at} className="sentence-code">
        <NonBreakingNames text={span.text} pattern={HYPHENATED} />
      </code>
    ) : (
      <RichTextView key={at} spans={[span]} focusable={focusable} />
    ),
  );
}
