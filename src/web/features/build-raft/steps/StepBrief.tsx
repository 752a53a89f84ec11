/** A step's goal, tasks, tests, background reading and hints. */

import { Suspense, type JSX } from 'react';
import { englishSteps } from '#i18n/en/build-raft-steps.ts';
import type { Step } from '#protocol/build-raft/run.ts';
import { MarkedList, MarkedText } from '#web/shared/glossary/MarkedText.tsx';
import { stubsFor } from '#web/features/build-raft/steps/step-code.ts';
import {
  PAPER_URL,
  STEP_LESSONS,
  HINT_CODE,
} from '#web/features/build-raft/steps/step-resources.ts';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { lessonsNamed } from '#web/shared/course/course-catalog.ts';
import '#web/features/build-raft/steps/steps.css';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { createStore, useStore } from 'zustand';

interface StepBriefProps {
  readonly step: Step;
}

function Reading({ step }: StepBriefProps): JSX.Element {
  const messages = useMessages(englishSteps);
  const localize = useLocalizeLessonText();
  return (
    <section>
      <h3>{messages.reading}</h3>
      <ul>
        {lessonsNamed(STEP_LESSONS[step]).map(({ name, title }) => (
          <li key={name}>
            <OpenLessonLink name={name}>{messages.lesson(localize(title)[1])}</OpenLessonLink>
          </li>
        ))}
        <li>
          <a href={PAPER_URL} target="_blank" rel="noreferrer">
            {messages.paper(messages.briefs[step].sections)}
          </a>
        </li>
      </ul>
    </section>
  );
}

/** Outlives the brief, which a replay replaces, so that revealed hints stay open. */
const shownHints = createStore<Record<Step, number>>(() => ({ 1: 0, 2: 0, 3: 0, 4: 0, 5: 0 }));

/** A step's hints, which the student reveals one at a time. */
function Hints({ step }: { readonly step: Step }): JSX.Element {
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

function Brief({ step }: StepBriefProps): JSX.Element {
  const messages = useMessages(englishSteps);
  const { goal, tasks, tests } = messages.briefs[step];
  return (
    <div className="raft-text">
      <p>
        <MarkedText text={goal} />
      </p>
      {step === 1 && <MarkedList {...messages.model} />}
      <MarkedList title={messages.tasks} items={tasks} />
      {step > 1 && (
        <details>
          <summary>{messages.stubs}</summary>
          <p>
            <MarkedText text={messages.aboutStubs} />
          </p>
          <pre>{stubsFor(step)}</pre>
        </details>
      )}
      <section>
        <h3>{messages.tests}</h3>
        <p>
          <MarkedText text={tests} />
        </p>
      </section>
      <Reading step={step} />
      <Hints step={step} />
    </div>
  );
}

export function StepBrief({ step }: StepBriefProps): JSX.Element {
  return (
    <Suspense>
      <Brief step={step} />
    </Suspense>
  );
}
