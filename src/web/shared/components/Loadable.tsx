/**
 * A Suspense boundary that also resolves on a busy page. React renders loaded content at a low
 * priority, and starts over after each store update. On a slow machine, the frames of a running
 * cluster would keep it from ever finishing.
 */

import { Suspense, useEffect, useReducer, type JSX, type ReactNode } from 'react';

/** Longer than the 300 ms for which React shows a fallback anyway. */
const RETRY_MILLIS = 400;

function RetryTimer({ onRetry }: { readonly onRetry: () => void }): undefined {
  useEffect(() => {
    const timer = setInterval(onRetry, RETRY_MILLIS);
    return () => clearInterval(timer);
  }, [onRetry]);
}

interface LoadableProps {
  readonly fallback?: ReactNode;
  readonly children: ReactNode;
}

export function Loadable({ fallback, children }: LoadableProps): JSX.Element {
  // An ordinary state update renders the children without interruption.
  const [, retry] = useReducer((count: number) => count + 1, 0);
  return (
    <Suspense
      fallback={
        <>
          {fallback}
          <RetryTimer onRetry={retry} />
        </>
      }
    >
      {children}
    </Suspense>
  );
}
