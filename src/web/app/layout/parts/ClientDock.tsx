/** Pins the Client panel above the time controls, so that a phone shows it beside the cluster. */

import { useLayoutEffect, type JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { PanelCard } from '#web/app/layout/parts/PanelCard.tsx';
import '#web/app/layout/parts/client-dock.css';

export function ClientDock(): JSX.Element {
  useLayoutEffect(() => {
    document.querySelector('main')?.scrollTo({ top: 0 });
  }, []);
  return (
    <div className="client-dock">
      <PanelCard panels={['client']} />
    </div>
  );
}

export function ClientDockButton({ isOpen }: { readonly isOpen: boolean }): JSX.Element {
  const { dockClient } = useActions();
  return (
    <Button
      variant="outline"
      className="client-dock-button"
      hasArrow={isOpen}
      aria-pressed={isOpen}
      onClick={() => dockClient(!isOpen)}
    >
      {useMessages().panels.client}
    </Button>
  );
}
