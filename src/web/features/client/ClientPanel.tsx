/** The Client panel: a form for put, get, watch and delete, and the results of those requests. */

import { lazy, type JSX } from 'react';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { KeyTable } from '#web/features/client/KeyTable.tsx';
import { RequestForm } from '#web/features/client/RequestForm.tsx';
import { Responses } from '#web/features/client/Responses.tsx';
import { isPastStartup } from '#web/store/state.ts';
import '#web/features/client/client.css';

const Watches = lazy(async () => ({
  default: (await import('#web/features/client/Watches.tsx')).Watches,
}));

/** Loads the list while it is still empty, and reports a failure only once it is needed. */
function LazyWatches(): JSX.Element | false {
  const isNeeded = useAppState(({ requests }) =>
    requests.some(({ input }) => input.method === 'watch'),
  );
  return (
    (useAppState(isPastStartup) || isNeeded) && (
      <LazyPart wrap={(message) => isNeeded && message}>
        <Watches />
      </LazyPart>
    )
  );
}

export function ClientPanel(): JSX.Element {
  return (
    <section className="client-panel" aria-label={useMessages().panels.client}>
      <RequestForm />
      <Responses />
      <LazyWatches />
      <KeyTable />
    </section>
  );
}
