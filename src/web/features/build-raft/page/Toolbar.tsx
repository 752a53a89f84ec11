/** The steps, and the buttons that run the code. */

import type { JSX } from 'react';
import { useStore } from 'zustand';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Segmented } from '#web/shared/components/Segmented.tsx';
import type { Session } from '#web/features/build-raft/saved/session.ts';
import { STAGES } from '#web/features/build-raft/saved/saved-work.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface ToolbarProps {
  readonly session: Session;
  readonly onBrief: () => void;
  readonly onRunLive: () => void;
  readonly onRunTests: () => void;
}

export function Toolbar({ session, onBrief, onRunLive, onRunTests }: ToolbarProps): JSX.Element {
  const { steps, runLive, runTests } = useMessages(englishWorkbench);
  const current = useStore(session.work.store, (work) => work.step);
  const passed = useStore(session.work.store, (work) => work.passed);
  const passedDisk = useStore(session.work.store, (work) => work.passedDisk === true);
  return (
    <Row wrap className="raft-toolbar">
      <Segmented
        className="raft-steps"
        aria-label={steps.title}
        value={current}
        options={STAGES.map((stage) => {
          const isPassed = stage === 'disk' ? passedDisk : stage <= passed;
          const name = steps.names[stage];
          return [
            stage,
            <>
              {isPassed && '✓ '}
              {stage === 'disk' ? (
                name
              ) : (
                <>
                  {stage} <span data-passed={isPassed}>{name}</span>
                </>
              )}
            </>,
            `${stage === 'disk' ? name : `${stage} ${name}`}${isPassed ? ` (${steps.passed})` : ''}`,
          ];
        })}
        onChange={(step) => session.selectStep(step)}
      />
      <Button variant="link" onClick={onBrief}>
        {steps.brief}
      </Button>
      <Row wrap className="raft-actions">
        <Button onClick={onRunLive}>{runLive}</Button>
        <Button variant="primary" aria-keyshortcuts="Control+Enter Meta+Enter" onClick={onRunTests}>
          {runTests}
          <kbd aria-hidden="true">Ctrl+Enter</kbd>
        </Button>
      </Row>
    </Row>
  );
}
