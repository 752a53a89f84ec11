import type { JSX } from 'react';
import { glossaryParts, type GlossaryId } from '#i18n/glossary.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { NonBreakingNames } from '#web/shared/components/NonBreakingNames.tsx';

const JARGON: ReadonlySet<GlossaryId> = new Set(['quorum', 'revision', 'pre-candidate', 'empty']);

/**
 * Like `GlossaryText`, for dense or short-lived text. It marks only the least familiar terms and
 * adds no tab stops, so it can be used inside a button.
 */
export function JargonText({ text }: { readonly text: string }): JSX.Element[] {
  return glossaryParts(text, useMessages().glossary.of).map(({ text: part, id }, at) =>
    id !== undefined && JARGON.has(id) ? (
      <dfn key={at} className="word" data-word={id}>
        {part}
      </dfn>
    ) : (
      <NonBreakingNames key={at} text={part} />
    ),
  );
}
