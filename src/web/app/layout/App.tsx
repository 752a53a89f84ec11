/** The app's single-screen layout. */

import { lazy, Suspense, useEffect, useRef, type CSSProperties, type JSX } from 'react';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { ErrorBoundary, LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { Header } from '#web/app/layout/Header.tsx';
import { HintRow } from '#web/app/layout/HintRow.tsx';
import { LogCard } from '#web/features/log/LogCard.tsx';
import { LiveAnnouncer } from '#web/app/layout/LiveAnnouncer.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { Splitter } from '#web/shared/components/Splitter.tsx';
import { FileDropZone } from '#web/features/share/OpenFile.tsx';
import { ClusterViewCard } from '#web/features/cluster/ClusterViewCard.tsx';
import { TimelineCard } from '#web/features/timeline/TimelineCard.tsx';
import { GlossaryTooltip } from '#web/shared/glossary/GlossaryTooltip.tsx';
import { useKeyboard } from '#web/shared/commands/use-keyboard.ts';
import { useSteadyPress } from '#web/shared/hooks/use-steady-press.ts';
import { NARROW } from '#web/shared/hooks/use-media.ts';
import { isPanelOpen } from '#web/shared/commands/panels.ts';

const SidePanel = lazy(async () => ({
  default: (await import('#web/app/layout/SidePanel.tsx')).SidePanel,
}));
const Terminal = lazy(async () => ({
  default: (await import('#web/features/terminal/Terminal.tsx')).Terminal,
}));
const RequestBar = lazy(async () => ({
  default: (await import('#web/features/client/RequestBar.tsx')).RequestBar,
}));
const HelpDialog = lazy(async () => ({
  default: (await import('#web/app/layout/HelpDialog.tsx')).HelpDialog,
}));
const Palette = lazy(async () => ({
  default: (await import('#web/features/menus/Palette.tsx')).Palette,
}));
const ContextMenu = lazy(async () => ({
  default: (await import('#web/features/menus/ContextMenu.tsx')).ContextMenu,
}));
const BranchesDialog = lazy(async () => ({
  default: (await import('#web/features/timeline/BranchesDialog.tsx')).BranchesDialog,
}));
const BreakpointsDialog = lazy(async () => ({
  default: (await import('#web/features/timeline/BreakpointsDialog.tsx')).BreakpointsDialog,
}));
const CompareDialog = lazy(async () => ({
  default: (await import('#web/features/timeline/CompareDialog.tsx')).CompareDialog,
}));
const ScenariosDialog = lazy(async () => ({
  default: (await import('#web/features/share/ScenariosDialog.tsx')).ScenariosDialog,
}));
const AttachDialog = lazy(async () => ({
  default: (await import('#web/features/remote/AttachDialog.tsx')).AttachDialog,
}));
const SnapshotDialog = lazy(async () => ({
  default: (await import('#web/features/share/SnapshotDialog.tsx')).SnapshotDialog,
}));
const HistoryDialog = lazy(async () => ({
  default: (await import('#web/features/analysis/safety/HistoryDialog.tsx')).HistoryDialog,
}));
const IncidentDialog = lazy(async () => ({
  default: (await import('#web/features/analysis/incident/IncidentDialog.tsx')).IncidentDialog,
}));
const PossibleDialog = lazy(async () => ({
  default: (await import('#web/features/analysis/reachability/ReachabilityDialog.tsx'))
    .ReachabilityDialog,
}));
const DefectsDialog = lazy(async () => ({
  default: (await import('#web/features/course/KnownIssuesDialog.tsx')).KnownIssuesDialog,
}));
const ShareDialog = lazy(async () => ({
  default: (await import('#web/features/share/ShareDialog.tsx')).ShareDialog,
}));
const CourseDialog = lazy(async () => ({
  default: (await import('#web/features/course/CourseDialog.tsx')).CourseDialog,
}));
const SheetDialog = lazy(async () => ({
  default: (await import('#web/features/course/SheetDialog.tsx')).SheetDialog,
}));
const TakeoverPanel = lazy(async () => ({
  default: (await import('#web/features/takeover/TakeoverPanel.tsx')).TakeoverPanel,
}));
const LessonPanel = lazy(async () => ({
  default: (await import('#web/features/course/LessonPanel.tsx')).LessonPanel,
}));
const NewClusterDialog = lazy(async () => ({
  default: (await import('#web/app/layout/NewClusterDialog.tsx')).NewClusterDialog,
}));

/**
 * Placeholder while the terminal loads. Swallows typed characters so that they do not trigger page
 * shortcuts.
 */
function TerminalPlaceholder(): JSX.Element {
  useEffect(() => {
    const swallow = (event: KeyboardEvent): void => {
      if (event.key.length === 1 && !event.ctrlKey && !event.metaKey && !event.altKey)
        event.stopImmediatePropagation();
    };
    window.addEventListener('keydown', swallow, { capture: true });
    return () => {
      window.removeEventListener('keydown', swallow, { capture: true });
    };
  }, []);
  return <div className="card" />;
}

function Lesson(): JSX.Element | undefined {
  const lesson = useAppState((state) => state.lesson);
  return lesson === undefined ? undefined : (
    <LazyPart className="card" resetKey={lesson.name} fallback={<div className="card" />}>
      <LessonPanel lesson={lesson} />
    </LazyPart>
  );
}

/**
 * Shows the takeover panel while the user controls a member. Lessons show it inside their own panel
 * instead.
 */
function Takeover(): JSX.Element | undefined {
  const isTaken = useAppState(
    (state) => state.takeover !== undefined && state.lesson === undefined,
  );
  return isTaken ? (
    <LazyPart className="card" fallback={<div className="card" />}>
      <TakeoverPanel />
    </LazyPart>
  ) : undefined;
}

/** The panels beside the cluster view and their splitters. */
function Side(): JSX.Element {
  const messages = useMessages();
  const details = useAppState((state) => isPanelOpen(state, 'details'));
  const terminal = useAppState((state) => isPanelOpen(state, 'terminal'));
  const sizes = useAppState((state) => state.preferences.sizes);
  const inLesson = useAppState(
    (state) => state.lesson !== undefined || state.takeover !== undefined,
  );
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // On narrow screens the panel opens below the fold. Don't scroll during a lesson, which refers
    // to the cluster view.
    if (!inLesson && window.matchMedia(NARROW).matches)
      ref.current?.scrollIntoView({ block: 'start' });
  }, [inLesson]);
  const both = details && terminal;
  // CSSProperties lacks custom properties.
  const style = { '--terminal-height': `${sizes.terminal}px` } as CSSProperties;
  return (
    <div
      className={sizes.terminal > 0 && both ? 'column side side-sized' : 'column side'}
      ref={ref}
      style={style}
    >
      <Splitter
        panel="side"
        label={messages.controls.resize.side}
        axis="x"
        least={300}
        most={() => window.innerWidth * 0.6}
        measure={() => ref.current?.clientWidth ?? 0}
      />
      <Lesson />
      <Takeover />
      <Suspense fallback={<div className="card" />}>
        {details && (
          <ErrorBoundary className="card">
            <SidePanel />
          </ErrorBoundary>
        )}
        {both && (
          <Splitter
            panel="terminal"
            label={messages.controls.resize.terminal}
            axis="y"
            least={140}
            most={() => (ref.current?.clientHeight ?? 600) - 160}
            measure={() => ref.current?.querySelector('.terminal')?.clientHeight ?? 0}
          />
        )}
        {terminal && (
          <LazyPart className="card" fallback={<TerminalPlaceholder />}>
            <Terminal />
          </LazyPart>
        )}
      </Suspense>
    </div>
  );
}

function LazyRequestBar(): JSX.Element {
  return (
    <LazyPart className="card request-bar" fallback={<div className="card request-bar" />}>
      <RequestBar />
    </LazyPart>
  );
}

/**
 * The timeline. In presentation and embed modes, the request form replaces it so that the cluster
 * view keeps its space.
 */
function Footer(): JSX.Element {
  return useAppState((state) => state.preferences.request && state.mode !== 'page') ? (
    <LazyRequestBar />
  ) : (
    <TimelineCard />
  );
}

/** The log and the request form, below the cluster view. */
function BottomPanels(): JSX.Element | undefined {
  const messages = useMessages();
  const log = useAppState((state) => isPanelOpen(state, 'log'));
  const request = useAppState((state) => state.preferences.request && state.mode === 'page');
  if (!log && !request) return undefined;
  return (
    <>
      {log && (
        <Splitter
          panel="log"
          label={messages.controls.resize.log}
          axis="y"
          least={90}
          most={() => window.innerHeight * 0.5}
          measure={() => document.querySelector('.log-card')?.clientHeight ?? 0}
        />
      )}
      <div className="below">
        {log && (
          <ErrorBoundary className="card">
            <LogCard />
          </ErrorBoundary>
        )}
        {request && <LazyRequestBar />}
      </div>
    </>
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

function Overlays(): JSX.Element {
  const dialog = useAppState((state) => state.dialog);
  const menu = useAppState((state) => state.menu !== undefined);
  return (
    <>
      <ErrorBoundary resetKey={dialog} wrap={inDialog}>
        <Dialogs />
      </ErrorBoundary>
      {menu && (
        <LazyPart wrap={asNotice}>
          <ContextMenu />
        </LazyPart>
      )}
    </>
  );
}

function Dialogs(): JSX.Element {
  const dialog = useAppState((state) => state.dialog);
  const history = useAppState((state) => state.history);
  const snapshot = useAppState((state) => state.snapshot);
  const incident = useAppState((state) => state.incident);
  const compared = useAppState((state) => state.compared);
  return (
    <Suspense>
      {dialog === 'help' && <HelpDialog />}
      {(dialog === 'new' || dialog === 'release') && <NewClusterDialog />}
      {dialog === 'palette' && <Palette />}
      {dialog === 'breakpoints' && <BreakpointsDialog />}
      {dialog === 'branches' && <BranchesDialog />}
      {dialog === 'compare' && compared !== undefined && (
        <CompareDialog key={compared} branch={compared} />
      )}
      {dialog === 'share' && <ShareDialog />}
      {dialog === 'attach' && <AttachDialog />}
      {dialog === 'snapshot' && snapshot !== undefined && <SnapshotDialog snapshot={snapshot} />}
      {dialog === 'history' && history !== undefined && <HistoryDialog history={history} />}
      {dialog === 'incident' && incident !== undefined && <IncidentDialog incident={incident} />}
      {dialog === 'possible' && <PossibleDialog />}
      {dialog === 'defects' && <DefectsDialog />}
      {dialog === 'scenarios' && <ScenariosDialog />}
      {dialog === 'course' && <CourseDialog />}
      {dialog === 'sheet' && <SheetDialog />}
    </Suspense>
  );
}

export function App(): JSX.Element {
  useKeyboard();
  useSteadyPress();
  const width = useAppState((state) => state.preferences.sizes.side);
  const side = useAppState(
    (state) =>
      isPanelOpen(state, 'details') ||
      isPanelOpen(state, 'terminal') ||
      state.lesson !== undefined ||
      state.takeover !== undefined,
  );
  // CSSProperties lacks custom properties.
  const style = (width > 0 ? { '--side-width': `${width}px` } : {}) as CSSProperties;
  return (
    <div className="page" style={style}>
      <ErrorBoundary className="failed-head">
        <Header />
      </ErrorBoundary>
      <ErrorBoundary wrap={asNotice}>
        <FileDropZone />
        <LiveAnnouncer />
      </ErrorBoundary>
      <main className={side ? 'work work-with-side' : 'work'}>
        <div className="column">
          <ErrorBoundary className="card failed-cluster-view">
            <ClusterViewCard />
          </ErrorBoundary>
          <BottomPanels />
        </div>
        {side && <Side />}
      </main>
      <ErrorBoundary className="failed-hints">
        <HintRow />
      </ErrorBoundary>
      <ErrorBoundary className="failed-timeline">
        <Footer />
      </ErrorBoundary>
      <Overlays />
      <ErrorBoundary wrap={asNotice}>
        <GlossaryTooltip />
      </ErrorBoundary>
    </div>
  );
}
