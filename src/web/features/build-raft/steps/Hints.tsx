/** A step's hints, which the student reveals one at a time. */

import type { JSX } from 'react';
import { createStore, useStore } from 'zustand';
import { englishSteps } from '#i18n/en/build-raft-steps.ts';
import type { Step } from '#protocol/build-raft/run.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { MarkedText } from '#web/features/build-raft/steps/MarkedText.tsx';
import { HINT_CODE } from '#web/features/build-raft/steps/step-resources.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Outlives the brief, which a replay replaces, so that revealed hints stay open. */
const shownHints = createStore<Record<Step, number>>(() => ({ 1: 0, 2: 0, 3: 0, 4: 0, 5: 0 }));

export function Hints({ step }: { readonly step: Step }): JSX.Element {
  const messages = useMessages(englishSteps);
  const { hints } = messages.briefs[step];
  const shown = useStore(shownHints, (counts) => counts[step]);
  const hasMore = shown < hints.length;
  return (
    <section>
      <h3>{messages.hints}</h3>
      <ol key={step} aria-live="polite">
        {hints.slice(0, shown).map((hint, at) => (
          <li key={at}>
            <MarkedText text={hint} />
            {at === hints.length - 1 && <pre>{HINT_CODE[step]}</pre>}
          </li>
        ))}
      </ol>
      <Button onClick={() => shownHints.setState({ [step]: hasMore ? shown + 1 : 0 })}>
        {hasMore ? messages.showHint(shown + 1, hints.length) : messages.hideHints}
      </Button>
    </section>
  );
}
