import type { JSX } from 'react';
import { GLOSSARY_IDS } from '#i18n/glossary.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Lists all glossary terms and their definitions. */
export function GlossaryList(): JSX.Element {
  const { glossary } = useMessages();
  return (
    <dl className="glossary" aria-label={glossary.title}>
      {GLOSSARY_IDS.map((id) => (
        <div key={id}>
          <dt>{glossary.of[id].name}</dt>
          <dd>{glossary.of[id].means}</dd>
        </div>
      ))}
    </dl>
  );
}
