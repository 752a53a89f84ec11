import type { JSX } from 'react';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Stands in for an answer while its code is downloaded, and while it is computed. */
export function WhyLoading(): JSX.Element {
  return <p className="quiet why-loading">{useMessages().navigation.loadingPage}</p>;
}
