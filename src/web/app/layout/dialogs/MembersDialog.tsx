import { useEffect, useState, type JSX } from 'react';
import { PausedBar } from '#web/app/layout/parts/Notices.tsx';
import { useViewCommands } from '#web/features/data/parts/use-data.ts';
import { MembersView } from '#web/features/data/views/MembersView.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { RunAsField } from '#web/shared/components/RunAsField.tsx';
import { useActions, useMessages, useAppState } from '#web/shared/hooks/playground-context.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import '#web/shared/styles/forms.css';
import '#web/features/data/data.css';

/** Returns the index of the newest membership change in any log, or 0. */
function newestChange({ frame }: PlaygroundState): number {
  const changes = frame?.members.map(
    ({ log }) => log.cells.findLast(({ kind }) => kind === 'conf-change')?.index ?? 0,
  );
  return Math.max(0, ...(changes ?? []));
}

/**
 * Uncovers the cluster once the leader has accepted a change, in time to see it replicate. A
 * refused change leaves the dialog open with its error.
 */
function useCloseOnChange(): void {
  const { show } = useActions();
  const { last } = useViewCommands('members');
  const change = useAppState(newestChange);
  const runId = useAppState(({ data }) => data.runs.at(-1)?.id ?? 0);
  const [opened] = useState({ change, runId });
  // Starting a member changes no membership, and the dialog has the next step.
  const isChange = last !== undefined && last.id > opened.runId && !last.startsMember;
  const output = isChange ? last.output : undefined;
  const isAccepted = output?.busy === true ? change > opened.change : output?.code === 0;
  useEffect(() => {
    if (isAccepted) show(undefined);
  }, [isAccepted, show]);
}

export function MembersDialog(): JSX.Element {
  useCloseOnChange();
  // The page's own controls are out of reach behind the dialog.
  const isPaused = useAppState(({ frame }) => frame?.playing === false);
  return (
    <Dialog title={useMessages().controls.commands.members} isTall>
      {isPaused && <PausedBar />}
      <RunAsField />
      <MembersView />
    </Dialog>
  );
}
