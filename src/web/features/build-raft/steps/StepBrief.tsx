/** A step's goal, tasks, tests, background reading and hints. */

import { Suspense, type JSX } from 'react';
import { englishSteps } from '#i18n/en/build-raft-steps.ts';
import type { Step } from '#protocol/build-raft/run.ts';
import { Hints } from '#web/features/build-raft/steps/Hints.tsx';
import { MarkedList, MarkedText } from '#web/features/build-raft/steps/MarkedText.tsx';
import { stubsFor } from '#web/features/build-raft/steps/step-code.ts';
import { PAPER_URL, STEP_LESSONS } from '#web/features/build-raft/steps/step-resources.ts';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { lessonsNamed } from '#web/shared/course/course-catalog.ts';
import '#web/features/build-raft/steps/steps.css';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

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
