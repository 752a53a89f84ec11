/** Dialogs, menus, tooltips and other parts that have no place in a layout. */

import { lazy, useEffect, type JSX } from 'react';
import { Loadable } from '#web/shared/components/Loadable.tsx';
import { CopyStatus } from '#web/shared/components/CopyStatus.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { ErrorBoundary, LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { Stack } from '#web/shared/components/Flex.tsx';
import { GlossaryTooltip } from '#web/shared/glossary/GlossaryTooltip.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { ContextMenu } from '#web/features/menus/ContextMenu.tsx';
import { Palette } from '#web/features/menus/Palette.tsx';
import { BookmarkDialog } from '#web/features/timeline/BookmarkDialog.tsx';
import { BreakpointsDialog } from '#web/features/timeline/BreakpointsDialog.tsx';
import { FileDropZone } from '#web/features/share/OpenFile.tsx';
import { LiveAnnouncer } from '#web/app/layout/parts/LiveAnnouncer.tsx';

const HelpDialog = lazy(async () => ({
  default: (await import('#web/app/layout/dialogs/HelpDialog.tsx')).HelpDialog,
}));
const BranchesDialog = lazy(async () => ({
  default: (await import('#web/features/timeline/BranchesDialog.tsx')).BranchesDialog,
}));
const RunsDialog = lazy(async () => ({
  default: (await import('#web/features/runs/RunsDialog.tsx')).RunsDialog,
}));
const CompareDialog = lazy(async () => ({
  default: (await import('#web/features/timeline/CompareDialog.tsx')).CompareDialog,
}));
const SnapshotDialog = lazy(async () => ({
  default: (await import('#web/features/share/SnapshotDialog.tsx')).SnapshotDialog,
}));
const ExportDialog = lazy(async () => ({
  default: (await import('#web/features/export/ExportDialog.tsx')).ExportDialog,
}));
const ShareDialog = lazy(async () => ({
  default: (await import('#web/features/share/ShareDialog.tsx')).ShareDialog,
}));
const MomentQr = lazy(async () => ({
  default: (await import('#web/features/classroom/MomentQr.tsx')).MomentQr,
}));
const Spotlight = lazy(async () => ({
  default: (await import('#web/features/classroom/Spotlight.tsx')).Spotlight,
}));
const SheetDialog = lazy(async () => ({
  default: (await import('#web/features/export/SheetDialog.tsx')).SheetDialog,
}));
const NewClusterDialog = lazy(async () => ({
  default: (await import('#web/app/layout/dialogs/NewClusterDialog.tsx')).NewClusterDialog,
}));
const MembersDialog = lazy(async () => ({
  default: (await import('#web/app/layout/dialogs/MembersDialog.tsx')).MembersDialog,
}));

/** Not lazy, because it also shows the report of a failed download. */
function UncopiedDialog(): JSX.Element | undefined {
  const { share } = useMessages();
  const { showUncopied } = useActions();
  const text = useAppState((state) => state.uncopied);
  if (text === undefined) return undefined;
  return (
    <Dialog title={share.copyManually} onClose={() => showUncopied(undefined)}>
      <Stack as="form">
        <CopyStatus result={{ text, isCopied: false }} />
      </Stack>
    </Dialog>
  );
}

function FailedDialog({ message }: { readonly message: JSX.Element }): JSX.Element {
  return <Dialog title={useMessages().failedPart.title}>{message}</Dialog>;
}

/** Stands in for a part that has no place in the layout, and reports its failure as a notice. */
function FailedOverlay(): undefined {
  const { setLoadFailed, closeMenu } = useActions();
  useEffect(() => {
    setLoadFailed(true);
    closeMenu();
  }, [setLoadFailed, closeMenu]);
}

const inDialog = (message: JSX.Element): JSX.Element => <FailedDialog message={message} />;
const asNotice = (): JSX.Element => <FailedOverlay />;

export function Overlays(): JSX.Element {
  const dialog = useAppState((state) => state.dialog);
  const isLit = useAppState((state) => state.hasSpotlight && state.route.page === 'playground');
  const menu = useAppState((state) => state.menu !== undefined);
  return (
    <>
      <ErrorBoundary resetKey={dialog} wrap={inDialog}>
        <Dialogs />
      </ErrorBoundary>
      {isLit && (
        <LazyPart wrap={asNotice}>
          <Spotlight />
        </LazyPart>
      )}
      {menu && (
        <ErrorBoundary wrap={asNotice}>
          <ContextMenu />
        </ErrorBoundary>
      )}
      <ErrorBoundary wrap={asNotice}>
        <UncopiedDialog />
        <FileDropZone />
        <LiveAnnouncer />
        <GlossaryTooltip />
      </ErrorBoundary>
    </>
  );
}

function Dialogs(): JSX.Element {
  const dialog = useAppState((state) => state.dialog);
  const snapshot = useAppState((state) => state.snapshot);
  const compared = useAppState((state) => state.compared);
  // A shortcut opens these for typing, so their fields must exist before the next key.
  if (dialog === 'palette') return <Palette />;
  if (dialog === 'bookmark') return <BookmarkDialog />;
  if (dialog === 'breakpoints') return <BreakpointsDialog />;
  return (
    <Loadable>
      {dialog === 'help' && <HelpDialog />}
      {dialog === 'new' && <NewClusterDialog />}
      {dialog === 'members' && <MembersDialog />}
      {dialog === 'runs' && <RunsDialog />}
      {dialog === 'branches' && <BranchesDialog />}
      {dialog === 'compare' && compared !== undefined && (
        <CompareDialog key={compared} branch={compared} />
      )}
      {dialog === 'export' && <ExportDialog />}
      {dialog === 'share' && <ShareDialog />}
      {dialog === 'snapshot' && snapshot !== undefined && <SnapshotDialog snapshot={snapshot} />}
      {dialog === 'qr' && <MomentQr />}
      {dialog === 'sheet' && <SheetDialog />}
    </Loadable>
  );
}
