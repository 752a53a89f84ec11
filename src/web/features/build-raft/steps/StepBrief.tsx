/** A step's goal, tasks, tests, background reading and hints. */

import { type JSX } from 'react';
import { englishSteps } from '#i18n/en/build-raft-steps.ts';
import { Loadable } from '#web/shared/components/Loadable.tsx';
import type { Stage } from '#web/features/build-raft/saved/saved-work.ts';
import { FINAL_HINTS } from '#web/features/build-raft/steps/final-hints.ts';
import { StepFigures } from '#web/features/build-raft/steps/StepFigures.tsx';
import { MarkedList, MarkedText } from '#web/shared/glossary/MarkedText.tsx';
import { HAS_SOLUTIONS, stubsFor } from '#web/features/build-raft/steps/step-code.ts';
import { PAPER_URL, STEP_LESSONS } from '#web/features/build-raft/steps/step-resources.ts';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { lessonsNamed } from '#web/shared/course/course-catalog.ts';
import '#web/features/build-raft/steps/steps.css';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { createStore, useStore } from 'zustand';

interface StepBriefProps {
  readonly step: Stage;
  readonly onStage: (stage: Stage) => void;
}

function Reading({ step }: { readonly step: Stage }): JSX.Element {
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
const shownHints = createStore<Partial<Record<Stage, number>>>(() => ({}));

/** A step's hints, which the student reveals one at a time. */
function Hints({ step }: { readonly step: Stage }): JSX.Element {
  const messages = useMessages(englishSteps);
  const inWords = messages.briefs[step].hints;
  const hints = inWords.concat(messages.finalHints[step] ?? []);
  const shown = useStore(shownHints, (counts) => counts[step] ?? 0);
  const hasMore = shown < hints.length;
  return (
    <section>
      <h3>{messages.hints}</h3>
      <ol key={step} aria-live="polite">
        {hints.slice(0, shown).map((hint, at) => (
          <li key={at}>
            <MarkedText text={hint} />
            {at === inWords.length && <pre>{FINAL_HINTS[step]}</pre>}
          </li>
        ))}
      </ol>
      <Button onClick={() => shownHints.setState({ [step]: hasMore ? shown + 1 : 0 })}>
        {hasMore ? messages.showHint(shown + 1, hints.length) : messages.hideHints}
      </Button>
    </section>
  );
}

function Brief({ step, onStage }: StepBriefProps): JSX.Element {
  const messages = useMessages(englishSteps);
  const { goal, tasks, tests, budgets } = messages.briefs[step];
  return (
    <div className="raft-text">
      <p>
        <MarkedText text={goal} />
      </p>
      {step === 4 && (
        <p>
          <Button variant="link" size="inline" onClick={() => onStage('disk')}>
            {messages.tryDisk}
          </Button>
        </p>
      )}
      <StepFigures stage={step} />
      {step === 1 && <MarkedList {...messages.model} />}
      <MarkedList title={messages.tasks} items={tasks} />
      {step !== 1 && HAS_SOLUTIONS && <p className="quiet">{messages.skeleton}</p>}
      {step !== 1 && (
        <details>
          <summary>{HAS_SOLUTIONS ? messages.stubs : messages.requiredStubs}</summary>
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
        {budgets && (
          <ul>
            {budgets.map((budget) => (
              <li key={budget}>
                <MarkedText text={budget} />
              </li>
            ))}
          </ul>
        )}
      </section>
      <Reading step={step} />
      <Hints step={step} />
    </div>
  );
}

export function StepBrief(props: StepBriefProps): JSX.Element {
  return (
    <Loadable>
      <Brief {...props} />
    </Loadable>
  );
}
