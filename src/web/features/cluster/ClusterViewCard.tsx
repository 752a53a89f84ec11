/** The cluster view card: the drawing, its toolbar and legend, and the selected member's card. */

import { lazy, useEffect, useMemo, useRef, type JSX } from 'react';
import { selectedMember } from '#protocol/selection.ts';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { Legend } from '#web/features/cluster/Legend.tsx';
import { MemberCard } from '#web/features/member/MemberCard.tsx';
import {
  fittingScale,
  minClusterViewHeight,
  type RingLayout,
} from '#web/features/cluster/drawing/ring-layout.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';
import { ClusterView, useClusterViewScene } from '#web/features/cluster/ClusterView.tsx';
import { useIsToolbarHidden } from '#web/features/cluster/use-is-toolbar-hidden.ts';
import { EventCaption } from '#web/features/cluster/EventCaption.tsx';
import { useSize } from '#web/shared/hooks/use-size.ts';

const SpaceTime = lazy(async () => ({
  default: (await import('#web/features/space-time/SpaceTime.tsx')).SpaceTime,
}));
const RingTable = lazy(async () => ({
  default: (await import('#web/features/cluster/RingTable.tsx')).RingTable,
}));

function Tools(): JSX.Element {
  const messages = useMessages();
  const request = useAppState((state) => state.preferences.request);
  const cut = useAppState(
    (state) =>
      (state.frame?.partition.length ?? 0) > 1 ||
      (state.frame?.links.some((link) => link.cut) ?? false),
  );
  const several = useAppState((state) => (state.frame?.members.length ?? 0) > 1);
  return (
    <div className="cluster-view-tools" role="toolbar" aria-label={messages.stage.title}>
      <CommandButton id="request" className="button" aria-pressed={request} showsKey>
        {messages.actions.request}
      </CommandButton>
      {cut ? (
        <CommandButton id="heal" className="button" showsKey>
          {messages.actions.heal}
        </CommandButton>
      ) : (
        several && (
          <CommandButton id="sides" className="button" showsKey>
            {messages.actions.cutNetwork}
          </CommandButton>
        )
      )}
      <CommandButton id="newCluster" className="button">
        {messages.header.newCluster}
      </CommandButton>
      <ClusterViewChoice />
      <MoreButton />
    </div>
  );
}

/** Opens the actions menu for the selection, or for the cluster if nothing is selected. */
function MoreButton(): JSX.Element {
  const messages = useMessages();
  const { openMenu } = useActions();
  const selected = useAppState((state) => state.selected);
  return (
    <CommandButton
      id="menu"
      className="button"
      showsKey
      aria-haspopup="menu"
      onClick={(event) => {
        const box = boxInWindow(event.currentTarget);
        openMenu(selected ?? { type: 'stage' }, box.left, box.bottom + 4);
      }}
    >
      {messages.controls.actions}
    </CommandButton>
  );
}

function ClusterViewChoice(): JSX.Element {
  const messages = useMessages();
  const time = useAppState((state) => state.preferences.stage === 'time');
  const ref = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    // On a phone the toolbar scrolls horizontally, so bring the pressed button fully into view.
    if (time) ref.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [time]);
  return (
    <CommandButton id="view" ref={ref} className="button" aria-pressed={time} showsKey>
      {messages.spaceTime.time}
    </CommandButton>
  );
}

function ChoosingBar({ chosen }: { readonly chosen: readonly string[] }): JSX.Element {
  const messages = useMessages();
  const { cut, letGo } = useActions();
  const count = useAppState((state) => state.frame?.members.length ?? 0);
  return (
    <div
      className="cluster-view-tools choosing"
      role="toolbar"
      aria-label={messages.actions.cutNetwork}
    >
      <span className="choosing-text" role="status">
        {messages.actions.chosen(chosen)}
      </span>
      <button
        type="button"
        className="button button-danger"
        disabled={chosen.length === 0 || chosen.length === count}
        onClick={cut}
      >
        {messages.actions.cutHere} <kbd aria-hidden>↵</kbd>
      </button>
      <button type="button" className="button" onClick={letGo}>
        {messages.actions.cancel}
      </button>
    </div>
  );
}

/** Space that the legend needs beside or above the top member, in pixels. */
const LEGEND_ROOM = 470;
const LEGEND_HEIGHT = 74;

/** Returns whether the legend fits. In a flat layout, the top member can be in its way. */
function hasLegend({ width, centre, ry, nodeRadius }: RingLayout): boolean {
  return centre.y - ry - nodeRadius > LEGEND_HEIGHT || centre.x + 60 < width - LEGEND_ROOM;
}

/** Maximum zoom in the modes that scale the view to fit instead of scrolling. */
const SCALE_MAX = { page: undefined, room: 2, embed: 1 } as const;

/** Minimum height of the space-time diagram with two toolbar rows, in pixels. */
const SPACE_TIME_HEIGHT = 218;

export function ClusterViewCard(): JSX.Element {
  const messages = useMessages();
  const bare = useIsToolbarHidden();
  const [ref, place] = useSize<HTMLDivElement>();
  const count = useAppState((state) => state.frame?.members.length ?? 0);
  const most = useAppState((state) => SCALE_MAX[state.mode]);
  const zoom =
    most === undefined ? 1 : fittingScale(count, place.width, place.height, most, { bare });
  const size = useMemo(
    () => ({ width: Math.floor(place.width / zoom), height: Math.floor(place.height / zoom) }),
    [place, zoom],
  );
  const scene = useClusterViewScene(size);
  const selected = useAppState((state) => selectedMember(state.selected));
  const choosing = useAppState((state) => state.choosing);
  const detailed = useAppState(
    (state) => state.preferences.rail && state.preferences.railTab === 'member',
  );
  const shape = scene?.members.find((each) => each.member.name === selected);
  const wanted = useAppState(({ preferences }) =>
    preferences.table ? 'table' : preferences.stage,
  );
  // Partition sides can only be chosen on the ring.
  const view = choosing === undefined ? wanted : 'ring';
  const minHeight = Math.max(
    minClusterViewHeight(count, size.width, { bare }),
    view === 'time' ? SPACE_TIME_HEIGHT : 0,
  );
  return (
    <section
      className={`card cluster-view-card${choosing === undefined ? '' : ' cluster-view-choosing'}${bare ? ' cluster-view-bare' : ''}`}
      aria-label={messages.stage.title}
    >
      {/* A bare view reserves no space for a toolbar. */}
      {bare && choosing !== undefined ? <ChoosingBar chosen={choosing} /> : <EventCaption />}
      <div className="cluster-view-place" style={most === undefined ? { minHeight } : {}} ref={ref}>
        <div className="cluster-view-area" style={{ zoom }}>
          {scene === undefined && <p className="cluster-view-empty">{messages.loading}</p>}
          {scene !== undefined && view === 'ring' && <ClusterView scene={scene} />}
          {scene !== undefined && view === 'table' && (
            <LazyPart>
              <RingTable />
            </LazyPart>
          )}
          {scene !== undefined && view === 'time' && (
            <LazyPart>
              <SpaceTime size={size} />
            </LazyPart>
          )}
          <div className="one-row cluster-view-top">
            {choosing === undefined ? <Tools /> : !bare && <ChoosingBar chosen={choosing} />}
            {scene !== undefined && view === 'ring' && hasLegend(scene.ring) && (
              <Legend all={false} />
            )}
          </div>
          {scene !== undefined &&
            shape !== undefined &&
            choosing === undefined &&
            view === 'ring' &&
            !detailed && <MemberCard shape={shape} scene={scene} />}
        </div>
      </div>
    </section>
  );
}
