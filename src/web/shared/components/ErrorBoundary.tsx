/**
 * Error boundary that keeps one component's load or render failure from blanking the whole page.
 */

import { Component, type JSX, type ReactNode } from 'react';
import { Loadable } from '#web/shared/components/Loadable.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { isLoadFailure } from '#web/store/load-failure.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

interface FailureProps {
  readonly messages: LocaleMessages['failedPart'];
  /**
   * Undefined if a file failed to load: browsers do not retry an import, and a new deployment may
   * have removed it.
   */
  readonly retry?: (() => void) | undefined;
  readonly className?: string | undefined;
}

export function FailureMessage({ messages, retry, className = '' }: FailureProps): JSX.Element {
  return (
    <div className={`failed-part ${className}`} role="alert">
      <p>{retry === undefined ? messages.notLoaded : messages.notRendered}</p>
      {retry !== undefined && <Button onClick={retry}>{messages.retry}</Button>}
      <Button onClick={() => location.reload()}>{messages.reload}</Button>
    </div>
  );
}

function Failure(props: Omit<FailureProps, 'messages'>): JSX.Element {
  return <FailureMessage messages={useMessages().failedPart} {...props} />;
}

/** Reports a failed download where the page's notices are covered or absent. */
export function LoadFailureMessage(): JSX.Element | false {
  return useAppState((state) => state.loadFailed) && <Failure />;
}

interface BoundaryProps {
  /** Of the message, which takes the children's place in the layout. */
  readonly className?: string;
  /** Returns what to show instead of the bare message. */
  readonly wrap?: (message: JSX.Element) => ReactNode;
  /** Changing this retries rendering the children. */
  readonly resetKey?: string | undefined;
  readonly children: ReactNode;
}

interface BoundaryState {
  readonly failure: 'load' | 'render' | undefined;
  readonly resetKey: string | undefined;
}

export class ErrorBoundary extends Component<BoundaryProps, BoundaryState> {
  override state: BoundaryState = { failure: undefined, resetKey: undefined };

  static getDerivedStateFromProps(
    { resetKey }: BoundaryProps,
    state: BoundaryState,
  ): BoundaryState {
    return resetKey === state.resetKey ? state : { failure: undefined, resetKey };
  }

  static getDerivedStateFromError(error: unknown): Partial<BoundaryState> {
    return { failure: isLoadFailure(error) ? 'load' : 'render' };
  }

  override render(): ReactNode {
    const { className, wrap, children } = this.props;
    if (this.state.failure === undefined) return children;
    const retry =
      this.state.failure === 'load' ? undefined : () => this.setState({ failure: undefined });
    const message = <Failure className={className} retry={retry} />;
    return wrap === undefined ? message : wrap(message);
  }
}

/** Shows `fallback` while its children load, and a message if they fail. */
export function LazyPart({
  fallback,
  children,
  ...boundary
}: BoundaryProps & { readonly fallback?: ReactNode }): JSX.Element {
  return (
    <ErrorBoundary {...boundary}>
      <Loadable fallback={fallback}>{children}</Loadable>
    </ErrorBoundary>
  );
}
