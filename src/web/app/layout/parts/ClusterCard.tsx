/** The cluster view's card: the headline, the fault toolbar, the drawing and its caption. */

import { lazy, type JSX, type ReactNode } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Segmented } from '#web/shared/components/Segmented.tsx';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { ErrorBoundary, LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { ClusterViewArea } from '#web/features/cluster-area/ClusterViewArea.tsx';
import { EventCaption } from '#web/features/cluster/EventCaption.tsx';
import { FaultToolbar } from '#web/features/faults/FaultToolbar.tsx';
import { Headline } from '#web/app/layout/parts/Headline.tsx';
import { classNames } from '#web/shared/components/class-names.ts';
import { presetChangesText } from '#web/shared/text/preset-changes.ts';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';
import { illustrationOf } from '#web/store/navigation/illustration.ts';

const ObjectsStrip = lazy(async () => ({
  default: (await import('#web/features/objects/ObjectsStrip.tsx')).ObjectsStrip,
}));
const IllustratedCluster = lazy(async () => ({
  default: (await import('#web/features/examples/picture/IllustratedCluster.tsx'))
    .IllustratedCluster,
}));

/** The cluster view, and whatever an example or a run's picture adds to it. */
export function ClusterContent(): JSX.Element {
  const view = useAppState(illustrationOf);
  if (view === undefined) return <ClusterViewArea />;
  return (
    <LazyPart fallback={<ClusterViewArea />}>
      <IllustratedCluster view={view} />
    </LazyPart>
  );
}

const VIEWS = ['ring', 'time', 'table'] as const;

export function ViewSwitch(): JSX.Element {
  const { views } = useMessages().navigation;
  const { prefer } = useActions();
  const shown = useAppState(({ preferences }) => (preferences.table ? 'table' : preferences.stage));
  return (
    <Segmented
      aria-label={views.title}
      value={shown}
      options={VIEWS.map((view) => [view, views[view]])}
      onChange={(view) =>
        prefer(view === 'table' ? { table: true } : { table: false, stage: view })
      }
    />
  );
}

export function PresetSwitch(): JSX.Element | undefined {
  const messages = useMessages();
  const { preset } = messages.navigation;
  const { switchPreset, restorePreset } = useActions();
  const run = useAppState((state) => state.frame?.run);
  if (run === undefined) return undefined;
  const own = run.preset ?? 'etcd';
  const changes = run.changes && presetChangesText(run.changes, messages);
  const option = (id: typeof own, name: string, title?: string) =>
    id === own && changes !== undefined
      ? ([
          id,
          <span key={id} className="preset-changed" title={preset.restore(changes)}>
            <span>{name}</span> <small translate="no">{changes}</small>
          </span>,
          `${name}: ${preset.restore(changes)}`,
        ] as const)
      : ([
          id,
          title === undefined ? (
            name
          ) : (
            <span key={id} title={title}>
              {name}
            </span>
          ),
        ] as const);
  return (
    <Segmented<typeof own | 'changed'>
      aria-label={preset.title}
      className={classNames('preset-switch', changes !== undefined && 'preset-switch-changed')}
      value={changes === undefined ? own : 'changed'}
      options={[
        option('etcd', messages.runSummary.release(run.profile)),
        option('paper', preset.paper, preset.explained),
      ]}
      onChange={(chosen) => (chosen === own ? restorePreset() : switchPreset())}
    />
  );
}

/** Summarizes the run, and opens the dialog for a new one. */
function RunButton(): JSX.Element | undefined {
  const { runSummary, header } = useMessages();
  const run = useAppState((state) => state.frame?.run);
  const membership = useAppState((state) => state.frame?.membership);
  if (run === undefined) return undefined;
  const count = membership ? membership.voters.length + membership.learners.length : run.nodes;
  const seed = runSummary.seed(run.seed);
  return (
    <CommandButton
      id="newCluster"
      variant="outline"
      hasArrow
      className="run-summary"
      aria-haspopup="dialog"
      title={`${header.newCluster} (${seed})`}
    >
      <span className="visually-hidden">{header.newCluster} </span>
      <span>
        {runSummary.members(count)}
        <span className="visually-hidden">{` · ${seed} · ${runSummary.release(run.profile)}`}</span>
      </span>
    </CommandButton>
  );
}

/** Opens the cluster's menu. On narrow cards, it replaces the view switch and the run button. */
function ClusterMenuButton(): JSX.Element {
  const { openMenu } = useActions();
  return (
    <Button
      variant="icon"
      className="cluster-menu-button"
      aria-label={useMessages().navigation.clusterMenu}
      aria-haspopup="menu"
      onClick={({ currentTarget }) => {
        const box = boxInWindow(currentTarget);
        openMenu({ type: 'stage' }, box.left, box.bottom);
      }}
    >
      …
    </Button>
  );
}

function Status(): JSX.Element {
  return (
    <>
      <Headline />
      <ClusterMenuButton />
    </>
  );
}

/** The top of the card as a separate element, which stays in view while the page scrolls. */
export function StatusBar(): JSX.Element {
  return (
    <Card className="status-bar">
      <div className="cluster-header">
        <ErrorBoundary>
          <Status />
        </ErrorBoundary>
      </div>
    </Card>
  );
}

/** The card without any content, for layouts that arrange it differently. */
export function ClusterFrame({ children }: { readonly children: ReactNode }): JSX.Element {
  return (
    <Card as="section" className="cluster-view-card" aria-label={useMessages().stage.title}>
      <ErrorBoundary className="failed-cluster-view">{children}</ErrorBoundary>
    </Card>
  );
}

interface CaptionRowProps {
  /** Goes beside the caption. */
  readonly action?: ReactNode;
}

export function CaptionRow({ action }: CaptionRowProps): JSX.Element {
  return (
    <div
      className={action === undefined ? 'cluster-footer' : 'cluster-footer cluster-footer-shared'}
    >
      <EventCaption />
      {action}
    </div>
  );
}

interface ClusterCardProps {
  /** False if a `StatusBar` precedes the card. */
  readonly hasStatus?: boolean;
  /** Goes beside the button for a new cluster. */
  readonly settings?: ReactNode;
  /** False if the layout shows the caption elsewhere. */
  readonly footer?: JSX.Element | false;
}

export function ClusterCard({
  hasStatus = true,
  settings,
  footer = <CaptionRow />,
}: ClusterCardProps): JSX.Element {
  // Lessons and pictures choose their own objects.
  const hasObjects = useAppState(
    (state) =>
      state.frame?.hasObjects === true &&
      state.lesson === undefined &&
      illustrationOf(state)?.picture.objects === undefined,
  );
  return (
    <ClusterFrame>
      <header className="cluster-header">
        {hasStatus && <Status />}
        <div className="cluster-bar cluster-bar-wrapping">
          <FaultToolbar />
          <ViewSwitch />
          <div className="cluster-settings">
            {settings}
            <RunButton />
          </div>
        </div>
      </header>
      <ClusterContent />
      {hasObjects && (
        <LazyPart>
          <ObjectsStrip />
        </LazyPart>
      )}
      {footer}
    </ClusterFrame>
  );
}
