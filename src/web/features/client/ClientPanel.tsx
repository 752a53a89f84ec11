/** The Client panel: a form for put, get, watch and delete, and the results of those requests. */

import { useState, type JSX } from 'react';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useClientDock } from '#web/shared/hooks/use-client-dock.ts';
import { DockOverflow } from '#web/features/client/DockOverflow.tsx';
import { KeyTable } from '#web/features/client/KeyTable.tsx';
import { RequestForm } from '#web/features/client/RequestForm.tsx';
import { DecisionNote } from '#web/features/client/RequestStatus.tsx';
import { EarlierResponses, Responses } from '#web/features/client/Responses.tsx';
import { Watches } from '#web/features/client/Watches.tsx';
import '#web/features/client/client.css';

export function ClientPanel(): JSX.Element {
  const isDocked = useClientDock() === 'open';
  // A new cluster starts with the dock at its normal height.
  const run = useAppState(({ frame }) => frame?.run.generation);
  const [enlarged, setEnlarged] = useState<{ readonly run: number | undefined }>();
  const isEnlarged = enlarged !== undefined && enlarged.run === run;
  const enlarge = (isOn: boolean): void => setEnlarged(isOn ? { run } : undefined);
  return (
    <section className="client-panel" aria-label={useMessages().panels.client}>
      <RequestForm />
      <DecisionNote />
      <Responses omitsEarlier={isEnlarged} />
      <Watches showsAllEvents={isEnlarged} />
      {isEnlarged && <EarlierResponses />}
      {isDocked && <DockOverflow isEnlarged={isEnlarged} onEnlarge={enlarge} />}
      <KeyTable />
    </section>
  );
}
