import type { JSX, ReactNode } from 'react';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useNotice } from '#web/app/layout/parts/Notices.tsx';

function WithNotice({ children }: { readonly children: ReactNode }): ReactNode {
  return (
    <>
      {children}
      {useNotice()}
    </>
  );
}

/** The line below the header. The most important notice covers its children. */
export function Banner({ children }: { readonly children?: ReactNode }): JSX.Element {
  return (
    <aside className="banner" aria-label={useMessages().navigation.notices}>
      <ErrorBoundary>
        <WithNotice>{children}</WithNotice>
      </ErrorBoundary>
    </aside>
  );
}
