/** Keeps a part of the page that fails to load or render from blanking the rest. */

import { Component, Suspense, type JSX, type ReactNode } from 'react';
import { useWords } from '#ui/hooks/playground-context.ts';

interface BoundaryProps {
  readonly fallback: ReactNode;
  /** The children are tried again when this changes. */
  readonly resetKey?: string | undefined;
  readonly children: ReactNode;
}

interface BoundaryState {
  readonly hasFailed: boolean;
  readonly resetKey: string | undefined;
}

export class ErrorBoundary extends Component<BoundaryProps, BoundaryState> {
  override state: BoundaryState = { hasFailed: false, resetKey: undefined };

  static getDerivedStateFromProps({ resetKey }: BoundaryProps, state: BoundaryState): BoundaryState {
    return resetKey === state.resetKey ? state : { hasFailed: false, resetKey };
  }

  static getDerivedStateFromError(): Partial<BoundaryState> {
    return { hasFailed: true };
  }

  override render(): ReactNode {
    return this.state.hasFailed ? this.props.fallback : this.props.children;
  }
}

/** Offers a reload, because browsers do not retry a failed import and a new deployment may have removed the file. */
export function FailureMessage(): JSX.Element {
  const words = useWords().failedPart;
  return (
    <p className="empty" role="alert">
      {words.message}{' '}
      <button type="button" className="button" onClick={() => location.reload()}>
        {words.reload}
      </button>
    </p>
  );
}

/** Shows `fallback` while its children load, and a message if they fail. */
export function LazyPart({ fallback, children }: { readonly fallback?: ReactNode; readonly children: ReactNode }): JSX.Element {
  return (
    <ErrorBoundary fallback={<FailureMessage />}>
      <Suspense fallback={fallback}>{children}</Suspense>
    </ErrorBoundary>
  );
}
