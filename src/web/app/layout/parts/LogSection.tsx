/** The Raft log below the cluster view, with its splitter. */

import type { JSX } from 'react';
import { isPanelOpen } from '#web/store/navigation/layout.ts';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { Splitter } from '#web/shared/components/Splitter.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { LogCard } from '#web/features/log/LogCard.tsx';

export function ShowLogButton(): JSX.Element {
  return (
    <CommandButton id="log" variant="outline" className="show-log">
      {useMessages().navigation.showLog}
    </CommandButton>
  );
}

interface LogSectionProps {
  readonly whenClosed?: JSX.Element;
}

export function LogSection({ whenClosed }: LogSectionProps): JSX.Element | undefined {
  const messages = useMessages();
  if (!useAppState((state) => isPanelOpen(state, 'log'))) return whenClosed;
  return (
    <>
      <Splitter
        panel="log"
        label={messages.controls.resize.log}
        axis="y"
        least={90}
        most={() => window.innerHeight * 0.5}
        measure={() => document.querySelector('.log-card')?.clientHeight ?? 0}
      />
      <ErrorBoundary className="card">
        <LogCard />
      </ErrorBoundary>
    </>
  );
}
