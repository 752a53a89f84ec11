/** Shows one finding. The first is shown in full, and the others reveal their details on demand. */

import { useMemo, useState, type JSX, type ReactNode } from 'react';
import { describeFinding, type Description } from '#analysis/findings/describe.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';
import { lessonFor, reproductionOf } from '#analysis/findings/reproduce.ts';
import type { Sign } from '#analysis/findings/reproduce/faults.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { englishDiagnosis } from '#i18n/en/diagnosis.ts';
import { localizeLessonText } from '#i18n/registry/lesson-text.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { lessonsNamed } from '#web/shared/course/course-catalog.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { CopyReport } from '#web/features/analysis/diagnosis/CopyReport.tsx';
import { Account, Steps } from '#web/features/analysis/diagnosis/FindingParts.tsx';
import { LessonAnchor } from '#web/features/analysis/page/LessonAnchor.tsx';
import { OpenClusterButton } from '#web/features/analysis/page/OpenClusterButton.tsx';
import { RichTextView } from '#web/shared/glossary/RichTextView.tsx';

const SEEN_IN_TERMINAL: ReadonlySet<Sign> = new Set([
  'configured',
  'start-fails',
  'many-leaders',
  'wrong-date',
  'rejected-requests',
]);

interface FindingProps {
  readonly finding: Finding;
  readonly diagnosis: Diagnosis;
}

function Actions({
  finding,
  diagnosis,
  children,
}: FindingProps & { readonly children?: ReactNode }): JSX.Element {
  const { finding: messages, replace } = useMessages(englishDiagnosis);
  const { playFirst, setSpeed, showTab } = useActions();
  const language = useAppState((state) => state.language);
  const reproduction = useMemo(() => reproductionOf(finding, diagnosis), [finding, diagnosis]);
  const lessonName = lessonFor(finding);
  const [lesson] = lessonsNamed(lessonName === undefined ? [] : [lessonName]);
  return (
    <Row gap={12} lineGap={8} wrap className="tool-actions finding-actions">
      {reproduction !== undefined && (
        <OpenClusterButton
          label={messages.watch}
          busyText={replace.opening}
          isPrimary={finding === diagnosis.findings[0]}
          open={async () => {
            const { scenario, sign, member } = reproduction;
            const lookFor = messages.lookFor[sign](member);
            const failure = await playFirst(
              `${finding.cause}.play`,
              [scenario],
              undefined,
              lookFor,
            );
            if (failure !== undefined) return replace.failed(failure);
            // At the automatic speed, the healthy start alone would take 20 seconds or more.
            setSpeed({ type: 'fixed', rate: 1 });
            if (SEEN_IN_TERMINAL.has(sign)) showTab('terminal');
            return undefined;
          }}
        />
      )}
      {children}
      {lesson !== undefined && (
        <LessonAnchor name={lesson.name}>
          {messages.lesson(localizeLessonText(lesson.title, language)[1])}
        </LessonAnchor>
      )}
    </Row>
  );
}

function Remedies({
  description,
  ...subject
}: FindingProps & { readonly description: Description }): JSX.Element | undefined {
  const { showSteps } = useMessages(englishDiagnosis).finding;
  const { check, fix, procedures } = description;
  if (check.length + fix.length + procedures.length === 0) return undefined;
  return (
    <details>
      <summary>{showSteps}</summary>
      <div className="finding-details">
        <Steps finding={subject.finding} description={description} />
        <Actions {...subject} />
      </div>
    </details>
  );
}

export function CauseCard({ finding, diagnosis }: FindingProps): JSX.Element {
  const messages = useMessages(englishDiagnosis).finding;
  const description = describeFinding(finding, useMessages(englishAdvice));
  const isFirst = finding === diagnosis.findings[0];
  const isSettled = finding.isOver === true ? description.doubt === undefined : finding.isCertain;
  const label = messages[finding.isOver === true ? 'resolved' : isFirst ? 'first' : 'cause'];
  return (
    <Card
      as="section"
      padding="normal"
      gap={8}
      className={`tool-card finding${isFirst ? ' finding-first' : ''}${finding.isOver === true ? ' finding-over' : ''}`}
      aria-label={isFirst ? label : undefined}
    >
      <p className="finding-label">{isSettled ? label : `${label} · ${messages.uncertain}`}</p>
      <h2>
        <RichTextView spans={description.title} wraps />
      </h2>
      <Account finding={finding} description={description} diagnosis={diagnosis} />
      {isFirst ? (
        <>
          <Actions finding={finding} diagnosis={diagnosis}>
            <CopyReport diagnosis={diagnosis} />
          </Actions>
          <Steps finding={finding} description={description} />
        </>
      ) : (
        <Remedies finding={finding} description={description} diagnosis={diagnosis} />
      )}
    </Card>
  );
}

export function ConsequenceCard({ finding, diagnosis }: FindingProps): JSX.Element {
  const messages = useMessages(englishDiagnosis).finding;
  const description = describeFinding(finding, useMessages(englishAdvice));
  const [isOpen, setOpen] = useState(false);
  const resolved =
    description.doubt === undefined
      ? messages.resolved
      : `${messages.resolved} · ${messages.uncertain}`;
  return (
    <Card as="section" padding="normal" gap={8} className="tool-card finding finding-consequence">
      <header>
        <h2>
          <strong>{finding.isOver === true ? resolved : messages.consequence}</strong>{' '}
          <RichTextView spans={description.title} wraps />
        </h2>
        <Button variant="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? messages.hideLines : messages.showLines}
        </Button>
      </header>
      {isOpen && (
        <>
          <Account finding={finding} description={description} diagnosis={diagnosis} />
          <Remedies finding={finding} description={description} diagnosis={diagnosis} />
        </>
      )}
    </Card>
  );
}
