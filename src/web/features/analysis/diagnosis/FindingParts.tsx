/** The parts of a finding. Text from the input is only ever rendered as text. */

import { Fragment, type JSX } from 'react';
import { Card } from '#web/shared/components/Card.tsx';
import type {
  DescribedProcedure,
  DescribedStep,
  Description,
} from '#analysis/findings/describe.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';
import { referredProcedures } from '#analysis/findings/procedures/referred.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { evidenceClock } from '#analysis/findings/report/lines.ts';
import { elementAt } from '#base/assert.ts';
import { Command } from '#web/features/analysis/diagnosis/Command.tsx';
import type { RichText } from '#base/text/text-span.ts';
import { RichTextView } from '#web/shared/glossary/RichTextView.tsx';
import { englishDiagnosis } from '#i18n/en/diagnosis.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

function Paragraph({
  sentences,
  className,
}: {
  readonly sentences: readonly RichText[];
  readonly className?: string;
}): JSX.Element {
  const { sentenceGap } = useMessages(englishDiagnosis).finding;
  return (
    <p className={className}>
      {sentences.map((sentence, at) => (
        <Fragment key={at}>
          {at > 0 && sentenceGap}
          <RichTextView spans={sentence} wraps />
        </Fragment>
      ))}
    </p>
  );
}

interface AccountProps {
  readonly finding: Finding;
  readonly description: Description;
  readonly diagnosis: Diagnosis;
}

/** Says what happened, quotes the evidence, and names any doubt. */
export function Account({ finding, description, diagnosis }: AccountProps): JSX.Element {
  const messages = useMessages(englishDiagnosis).finding;
  const { what, doubt } = description;
  return (
    <>
      {what.length > 0 && <Paragraph sentences={what} className="finding-what" />}
      {finding.evidence.length > 0 && (
        <ul className="finding-evidence" aria-label={messages.evidence}>
          {finding.evidence.map(({ file, line, time, isZoneUnknown, text, count, isPast }, at) => (
            <li key={at}>
              <code>
                <b>
                  {elementAt(diagnosis.files, file).name}:{line}
                </b>{' '}
                {time !== undefined && <time>{evidenceClock(time, isZoneUnknown)} </time>}
                {text} {count > 1 && <small>{messages.times(count)}</small>}
                {isPast === true && <small> {messages.past}</small>}
              </code>
            </li>
          ))}
        </ul>
      )}
      {doubt !== undefined && (
        <Card as="p" padding="compact" tone="warning">
          <strong>{messages.doubt}</strong> <RichTextView spans={doubt} wraps />
        </Card>
      )}
    </>
  );
}

function StepItems({ steps }: { readonly steps: readonly DescribedStep[] }): JSX.Element[] {
  const messages = useMessages(englishDiagnosis).finding;
  return steps.map(({ text, outcomes, command, warning, link, expect }, at) => (
    <li key={at}>
      {warning !== undefined && (
        <p className="finding-warning">
          <strong>{messages.warning}</strong> <RichTextView spans={warning} wraps />
        </p>
      )}
      <p>
        <RichTextView spans={text} wraps />
        {link !== undefined && (
          <>
            {messages.sentenceGap}
            <a href={link} target="_blank" rel="noreferrer">
              {new URL(link).hostname}
            </a>
          </>
        )}
      </p>
      {outcomes.length > 0 && (
        <ul>
          {outcomes.map((outcome, index) => (
            <li key={index}>
              <RichTextView spans={outcome} wraps />
            </li>
          ))}
        </ul>
      )}
      {command !== undefined && <Command line={command} />}
      {expect !== undefined && (
        <p>
          <strong>{messages.expected}</strong> <RichTextView spans={expect} wraps />
        </p>
      )}
    </li>
  ));
}

function StepList({
  title,
  steps,
}: {
  readonly title: string;
  readonly steps: readonly DescribedStep[];
}): JSX.Element | undefined {
  if (steps.length === 0) return undefined;
  return (
    <div className="finding-steps">
      <h3>{title}</h3>
      <ul>
        <StepItems steps={steps} />
      </ul>
    </div>
  );
}

/** The steps stay closed, so that the alternatives can be compared before one is followed. */
function Procedure({
  label,
  procedure: { id, title, intro, mainSteps, aside },
}: {
  readonly label: string;
  readonly procedure: DescribedProcedure;
}): JSX.Element {
  const messages = useMessages(englishDiagnosis).finding;
  return (
    <div className="finding-procedure">
      <h3>
        {label}
        <RichTextView spans={title} wraps />
      </h3>
      <Paragraph
        sentences={[...intro.slice(0, 1), [{ type: 'code', text: `--procedure ${id}` }]]}
      />
      <details>
        <summary>{messages.showProcedure(mainSteps.length)}</summary>
        <div className="finding-details">
          {intro.length > 1 && <Paragraph sentences={intro.slice(1)} />}
          <ol>
            <StepItems steps={mainSteps} />
          </ol>
          {aside !== undefined && (
            <details>
              <summary>{aside.title}</summary>
              <div className="finding-details">
                <ol>
                  <StepItems steps={aside.steps} />
                </ol>
              </div>
            </details>
          )}
        </div>
      </details>
    </div>
  );
}

export function Steps({ finding, description }: Omit<AccountProps, 'diagnosis'>): JSX.Element {
  const messages = useMessages(englishDiagnosis).finding;
  const { check, fix, procedures } = description;
  const referred = referredProcedures(procedures, finding, useMessages(englishAdvice));
  return (
    <>
      <StepList title={messages.check} steps={check} />
      <StepList title={description.isOver ? messages.prevent : messages.fix} steps={fix} />
      {procedures.map((procedure, index) => (
        <Procedure
          key={procedure.id}
          label={procedures.length > 1 ? messages.alternative(index + 1) : ''}
          procedure={procedure}
        />
      ))}
      {referred.length > 0 && (
        <details>
          <summary>{messages.referred}</summary>
          <div className="finding-details">
            {referred.map((procedure) => (
              <Procedure key={procedure.id} label="" procedure={procedure} />
            ))}
          </div>
        </details>
      )}
    </>
  );
}
