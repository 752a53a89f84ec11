import type { JSX } from 'react';
import { glossaryParts } from '#i18n/glossary.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { NonBreakingNames } from '#web/shared/components/NonBreakingNames.tsx';

/** Renders text whose glossary terms show their definitions on hover, focus or tap. */
export function GlossaryText({ text }: { readonly text: string }): JSX.Element {
  const messages = useMessages();
  return (
    <>
      {glossaryParts(text, messages.glossary.of).map(({ text: part, id }, at) =>
        id === undefined ? (
          <NonBreakingNames key={at} text={part} />
        ) : (
          <dfn key={at} className="word" data-word={id} tabIndex={0}>
            {part}
          </dfn>
        ),
      )}
    </>
  );
}
