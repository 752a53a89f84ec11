import type { JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

/** Instructions and buttons that are shown while the user chooses the sides of a partition. */
export function ChoosingBar(): JSX.Element | undefined {
  const messages = useMessages();
  const { cut, letGo } = useActions();
  const chosen = useAppState((state) => state.choosing);
  const count = useAppState((state) => state.frame?.members.length);
  if (chosen === undefined) return undefined;
  return (
    <div
      className="cluster-view-tools choosing"
      role="toolbar"
      aria-label={messages.faults.partitions.text}
    >
      <span className="choosing-text" role="status">
        {messages.actions.chosen(chosen)}
      </span>
      <Button
        variant="danger"
        disabled={chosen.length === 0 || chosen.length === count}
        onClick={cut}
      >
        {messages.actions.cutHere}
      </Button>
      <Button onClick={letGo}>{messages.actions.cancel}</Button>
    </div>
  );
}
