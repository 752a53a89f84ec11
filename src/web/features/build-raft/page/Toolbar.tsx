/** The steps, and the buttons that run the code. */

import type { JSX } from 'react';
import { useStore } from 'zustand';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import { downloadCode } from '#web/features/build-raft/page/Notices.tsx';
import type { Session } from '#web/features/build-raft/saved/session.ts';
import { STEPS } from '#web/features/build-raft/saved/saved-work.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface ToolbarProps {
  readonly session: Session;
  readonly onBrief: () => void;
  readonly onRunLive: () => void;
  readonly onRunTests: () => void;
}

export function Toolbar({ session, onBrief, onRunLive, onRunTests }: ToolbarProps): JSX.Element {
  const { steps, file, runLive, runTests } = useMessages(englishWorkbench);
  const current = useStore(session.work.store, (work) => work.step);
  const passed = useStore(session.work.store, (work) => work.passed);
  return (
    <div className="raft-toolbar">
      <div className="segmented raft-steps" role="group" aria-label={steps.title}>
        {STEPS.map((step) => (
          <button
            key={step}
            type="button"
            className="button"
            aria-pressed={step === current}
            aria-label={`${step} ${steps.names[step]}${step <= passed ? ` (${steps.passed})` : ''}`}
            onClick={() => session.selectStep(step)}
          >
            {step <= passed && '✓ '}
            {step} <span>{steps.names[step]}</span>
          </button>
        ))}
      </div>
      <button type="button" className="link-button" onClick={onBrief}>
        {steps.brief}
      </button>
      <div className="raft-actions">
        <button
          type="button"
          className="button raft-download"
          onClick={() => downloadCode(session)}
        >
          {file.download}
        </button>
        <button type="button" className="button" onClick={onRunLive}>
          {runLive}
        </button>
        <button
          type="button"
          className="button button-strong"
          aria-keyshortcuts="Control+Enter Meta+Enter"
          onClick={onRunTests}
        >
          {runTests}
          <kbd aria-hidden="true">Ctrl+Enter</kbd>
        </button>
      </div>
    </div>
  );
}
