/** The Client panel: a form for put, get, watch and delete, and the results of those requests. */

import type { JSX } from 'react';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { KeyTable } from '#web/features/client/KeyTable.tsx';
import { RequestForm } from '#web/features/client/RequestForm.tsx';
import { DecisionNote } from '#web/features/client/RequestStatus.tsx';
import { Responses } from '#web/features/client/Responses.tsx';
import { Watches } from '#web/features/client/Watches.tsx';
import '#web/features/client/client.css';

export function ClientPanel(): JSX.Element {
  return (
    <section className="client-panel" aria-label={useMessages().panels.client}>
      <RequestForm />
      <DecisionNote />
      <Responses />
      <Watches />
      <KeyTable />
    </section>
  );
}
