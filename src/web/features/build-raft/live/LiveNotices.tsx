/** Explains why a live cluster has stopped. */

import type { JSX } from 'react';
import { englishRunViewer } from '#i18n/en/run-viewer.ts';
import type { LoadFailure, WorkerFailure } from '#protocol/build-raft/job.ts';
import type { LiveUpdate } from '#protocol/build-raft/live.ts';
import type { Step } from '#protocol/build-raft/run.ts';
import { RULE_STEPS } from '#protocol/build-raft/verdict.ts';
import { Button } from '#web/shared/components/Button.tsx';
import type { MemberRecord } from '#web/features/build-raft/replay/drawing/run-index.ts';
import { LongText } from '#web/features/build-raft/replay/events/LongValues.tsx';
import { useExplainViolation, useProblemText } from '#web/features/build-raft/use-problem-text.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { onlyLine } from '#web/features/build-raft/editor/marked-line.ts';
import type { OnMarks } from '#web/features/build-raft/replay/use-line-marks.ts';

interface RunNoticeProps {
  readonly latest: LiveUpdate;
  readonly members: readonly MemberRecord[];
  readonly step: Step;
  readonly onSelectEvent: (id: number) => void;
}

export function RunNotice({
  latest,
  members,
  step,
  onSelectEvent,
}: RunNoticeProps): JSX.Element | undefined {
  const { live } = useMessages(englishRunViewer);
  const explain = useExplainViolation();
  const { end } = latest;
  if (end === 'full')
    return (
      <p className="live-notice" role="status">
        {live.full}
      </p>
    );
  if (end === undefined) {
    const isIdle =
      latest.inFlight.length === 0 &&
      members.every(({ isUp, timers }) => isUp && timers.length === 0);
    return isIdle ? (
      <p className="live-notice" role="status">
        {live.idle}
      </p>
    ) : undefined;
  }
  const { name, statement, text, goTo } = explain(end);
  const firstStep = RULE_STEPS[end.rule];
  return (
    <div className="live-notice live-notice-grave" role="alert">
      <strong>{live.rule(statement, name)}</strong>
      <p>
        {text}
        {goTo !== undefined && (
          <Button variant="link" size="inline" onClick={() => onSelectEvent(goTo.event)}>
            {goTo.label}
          </Button>
        )}
      </p>
      {firstStep > step && <p>{live.laterRule(firstStep)}</p>}
    </div>
  );
}

interface FailureNoticeProps {
  readonly failure: LoadFailure | WorkerFailure;
  readonly onMarks: OnMarks;
}

export function FailureNotice({ failure, onMarks }: FailureNoticeProps): JSX.Element {
  const text = useMessages(englishRunViewer);
  const translate = useProblemText();
  const isLoadError = failure.type === 'load-error';
  const line = isLoadError ? failure.error.line : undefined;
  return (
    <div className="live-notice live-notice-grave" role="alert">
      <strong>{text.live[isLoadError ? 'loadError' : failure.reason]}</strong>
      <p>
        <LongText text={isLoadError ? translate(failure.error.detail) : failure.detail} />
        {line !== undefined && (
          <Button variant="link" size="inline" onClick={() => onMarks(onlyLine(line))}>
            {text.line(line)}
          </Button>
        )}
      </p>
    </div>
  );
}
