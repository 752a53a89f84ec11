import type { JSX } from 'react';
import { SentenceText } from '#web/shared/glossary/SentenceText.tsx';
import { useGlossary } from '#web/shared/glossary/use-glossary.ts';
import type { RichText } from '#base/text/text-span.ts';

interface Props {
  readonly text: string | RichText;
}

const spansOf = (text: Props['text']): RichText =>
  typeof text === 'string' ? [{ type: 'plain', text }] : text;

/** Renders text whose glossary terms show their definitions on hover, focus or tap. */
export function GlossaryText({ text }: Props): JSX.Element {
  const { markTerms } = useGlossary();
  return <SentenceText spans={markTerms(spansOf(text))} />;
}

/**
 * Like `GlossaryText`, for dense or short-lived text. It marks only the least familiar terms and
 * adds no tab stops, so it can be used inside a button.
 */
export function JargonText({ text }: Props): JSX.Element {
  const { markJargon } = useGlossary();
  return <SentenceText spans={markJargon(spansOf(text))} focusable={false} />;
}
