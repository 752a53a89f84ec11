/** A one-page summary of Raft's state, messages and rules. */

import { Suspense, type JSX } from 'react';
import { englishSteps } from '#i18n/en/build-raft-steps.ts';
import { MarkedList } from '#web/shared/glossary/MarkedText.tsx';
import { PAPER_URL } from '#web/features/build-raft/steps/step-resources.ts';
import '#web/features/build-raft/steps/steps.css';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

function Summary(): JSX.Element {
  const { figure2, openPaper } = useMessages(englishSteps);
  return (
    <div className="raft-text">
      <p>{figure2.about}</p>
      {figure2.sections.map((section) => (
        <MarkedList key={section.title} {...section} />
      ))}
      <p>
        <a href={PAPER_URL} target="_blank" rel="noreferrer">
          {openPaper}
        </a>
      </p>
    </div>
  );
}

export function Figure2(): JSX.Element {
  return (
    <Suspense>
      <Summary />
    </Suspense>
  );
}
