import type { JSX } from 'react';
import { RichTextView } from '#web/shared/glossary/RichTextView.tsx';
import { useGlossary } from '#web/shared/glossary/use-glossary.ts';

/** Renders text whose glossary terms show their definitions on hover, focus or tap. */
export function GlossaryText({ text }: { readonly text: string }): JSX.Element {
  const { markTerms } = useGlossary();
  return <RichTextView spans={markTerms([{ type: 'plain', text }])} />;
}

/**
 * Like `GlossaryText`, for dense or short-lived text. It marks only the least familiar terms and
 * adds no tab stops, so it can be used inside a button.
 */
export function JargonText({ text }: { readonly text: string }): JSX.Element {
  const { markJargon } = useGlossary();
  return <RichTextView spans={markJargon([{ type: 'plain', text }])} focusable={false} />;
}
