import type { JSX, ReactNode } from 'react';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useNotice } from '#web/app/layout/parts/Notices.tsx';

function NoticeOr({ children }: { readonly children: ReactNode }): ReactNode {
  return useNotice() ?? children;
}

/** The line below the header. It shows the most important notice, or else its children. */
export function Banner({ children }: { readonly children?: ReactNode }): JSX.Element {
  return (
    <aside className="banner" aria-label={useMessages().navigation.notices}>
      <ErrorBoundary>
        <NoticeOr>{children}</NoticeOr>
      </ErrorBoundary>
    </aside>
  );
}
