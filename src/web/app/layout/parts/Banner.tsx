import { lazy, type JSX, type ReactNode } from 'react';
import { ErrorBoundary, LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { receivedNote } from '#web/store/run-note.ts';
import { hasSlowTimers, type PlaygroundState } from '#web/store/state.ts';
import { useNotice } from '#web/app/layout/parts/Notices.tsx';
import { SenderNote } from '#web/app/layout/parts/SenderNote.tsx';

const DetourBar = lazy(async () => ({
  default: (await import('#web/features/classroom/DetourBar.tsx')).DetourBar,
}));

/** A position or a shared detour has no lesson to explain why no election starts. */
const isStaged = (state: PlaygroundState): boolean =>
  state.route.page === 'playground' &&
  state.mode !== 'embed' &&
  state.lesson === undefined &&
  (state.detour !== undefined ||
    ((state.hasSquares || state.address?.isShared === true) && hasSlowTimers(state)));

function WithNotice({ children }: { readonly children: ReactNode }): ReactNode {
  const note = useAppState((state) =>
    state.route.page === 'playground' ? receivedNote(state) : undefined,
  );
  return (
    <>
      {note !== undefined && <SenderNote note={note} />}
      {useAppState(isStaged) ? (
        <LazyPart>
          <DetourBar />
        </LazyPart>
      ) : (
        note === undefined && children
      )}
      {useNotice()}
    </>
  );
}

interface BannerProps {
  /** Whether it is inside the main landmark, where a complementary one is not allowed. */
  readonly isNested?: boolean;
  readonly children?: ReactNode;
}

/** The line below the header. A note replaces its children, and a notice covers them. */
export function Banner({ isNested = false, children }: BannerProps): JSX.Element {
  return (
    <aside
      className="banner"
      role={isNested ? 'region' : undefined}
      aria-label={useMessages().navigation.notices}
    >
      <ErrorBoundary>
        <WithNotice>{children}</WithNotice>
      </ErrorBoundary>
    </aside>
  );
}
