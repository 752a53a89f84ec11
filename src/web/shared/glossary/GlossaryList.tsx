import type { JSX } from 'react';
import { Stack } from '#web/shared/components/Flex.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useGlossary } from '#web/shared/glossary/use-glossary.ts';

/** Lists the common terms and their definitions. */
export function GlossaryList(): JSX.Element {
  const { glossary } = useMessages();
  const { terms } = useGlossary();
  return (
    <Stack as="dl" className="glossary" aria-label={glossary.title}>
      {terms.map(({ id, label, means }) => (
        <div key={id}>
          <dt>{label}</dt>
          <dd>{means}</dd>
        </div>
      ))}
    </Stack>
  );
}
