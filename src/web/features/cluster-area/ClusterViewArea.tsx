/** The cluster view's drawing area, with the selected member's card. */

import { lazy, useMemo, useState, type JSX } from 'react';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { MemberCard } from '#web/features/member/MemberCard.tsx';
import { fittingScale, minClusterViewHeight } from '#web/features/cluster/drawing/ring-layout.ts';
import { useAppState, useLayout, useMessages } from '#web/shared/hooks/playground-context.ts';
import { ClusterView, useClusterViewScene } from '#web/features/cluster/ClusterView.tsx';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import type { ClusterExtra } from '#web/features/cluster/drawing/cluster-data.ts';
import { ExpectedCluster } from '#web/features/cluster/ExpectedCluster.tsx';
import { KillButtons } from '#web/features/cluster/KillButtons.tsx';
import { useGlide } from '#web/features/cluster/use-glide.ts';
import { useSize, type Size } from '#web/shared/hooks/use-size.ts';
import { clamp } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import {
  LANDSCAPE,
  NOT_WIDESCREEN,
  presentationZoom,
  SMALL_FRAME,
} from '#web/shared/styles/breakpoints.ts';
import { isPanelOpen } from '#web/store/navigation/layout.ts';
import { illustrationOf } from '#web/store/navigation/illustration.ts';

const SpaceTime = lazy(async () => ({
  default: (await import('#web/features/space-time/SpaceTime.tsx')).SpaceTime,
}));
const RingTable = lazy(async () => ({
  default: (await import('#web/features/cluster/RingTable.tsx')).RingTable,
}));

/** Minimum height of the space-time diagram with two toolbar rows, in pixels. */
const SPACE_TIME_HEIGHT = 218;
/** Minimum height of the ring above a figure of logs, in pixels. */
const SHRUNK_HEIGHT = 110;
/** Below this width, a partition needs these heights for its buttons and indexes, in pixels. */
const SPLIT = { width: 440, few: 290, many: 390 } as const;
/** Beside a panel, a narrower ring (in pixels) shrinks a little, so that it stays a triangle. */
const TRIANGLE = { width: 338, leastScale: 0.84 } as const;
/** With less room, three members in large type form a zigzag, whose labels cover a link. */
const LARGE_TRIANGLE = { width: 380, height: 210 } as const;
/** Below this scale, the text of an embedded ring is too small to read. */
const READABLE_SCALE = 0.85;

/** Keeps text readable on a projector, but leaves a larger cluster room for roles and messages. */
function projectedScale(fitting: number, count: number): number {
  const least = presentationZoom(window);
  return Math.max(least, count > 3 ? Math.min(fitting, 1.2 * least) : fitting);
}

function useZoom({ width, height }: Size, count: number, isRing: boolean): number {
  const { largeText, maxScale } = useLayout();
  const leastScale = useMedia(LANDSCAPE) ? TRIANGLE.leastScale : 1;
  const mayZigzag = useMedia(NOT_WIDESCREEN) && count === 3;
  const isSmallFrame = useMedia(SMALL_FRAME);
  if (maxScale === undefined) return clamp(width / TRIANGLE.width, leastScale, 1);
  if (!largeText) {
    const fitting = fittingScale(count, width, height, maxScale);
    // At full size, a ring drops its buttons and indexes before it shrinks its text.
    return isRing && (isSmallFrame || fitting < READABLE_SCALE) ? 1 : fitting;
  }
  const most = mayZigzag
    ? Math.min(maxScale, width / LARGE_TRIANGLE.width, height / LARGE_TRIANGLE.height)
    : maxScale;
  return projectedScale(fittingScale(count, width, height, most, true), count);
}

function Ring({ scene }: { readonly scene: ClusterViewScene }): JSX.Element {
  const shown = useGlide(scene);
  return (
    <>
      <ClusterView scene={shown} />
      <KillButtons scene={shown} />
    </>
  );
}

/** Shows the members as a ring, a space-time diagram or a table, in the space that it is given. */
export function ClusterViewArea({ extra }: { readonly extra?: ClusterExtra }): JSX.Element {
  const messages = useMessages();
  const { largeText, maxScale, fixedPanels } = useLayout();
  const [ref, place] = useSize<HTMLDivElement>({ isUrgent: true });
  const count = useAppState((state) => state.frame?.members.length ?? 0);
  const expectsNewCluster = useAppState((state) => state.expectsNewCluster);
  const choosing = useAppState((state) => state.choosing);
  const wanted = useAppState(({ preferences }) =>
    preferences.table ? 'table' : preferences.stage,
  );
  // Partition sides can only be chosen on the ring.
  const view = choosing === undefined ? wanted : 'ring';
  const [lanesHeight, setLanesHeight] = useState(SPACE_TIME_HEIGHT);
  // A scaled view cannot grow, so it is enlarged only as far as its lanes fit.
  const mostZoom =
    view === 'time'
      ? Math.max(largeText ? presentationZoom(window) : 1, place.height / lanesHeight)
      : Infinity;
  const zoom = Math.min(useZoom(place, count, view === 'ring'), mostZoom);
  const size = useMemo(
    () => ({ width: Math.floor(place.width / zoom), height: Math.floor(place.height / zoom) }),
    [place, zoom],
  );
  const scene = useClusterViewScene(size, extra);
  const yieldsToLog = useAppState(
    (state) =>
      isPanelOpen(state, 'log') &&
      (state.hasSquares || illustrationOf(state)?.picture.details.includes('squares')),
  );
  // A lesson needs the room for its text.
  const isSplit = useAppState(
    ({ frame, lesson }) => lesson === undefined && (frame?.partition.length ?? 0) > 1,
  );
  // A phone in landscape cannot show sides above each other, so they share the ring's height.
  const staysShort = useMedia(`${LANDSCAPE} and (pointer: coarse)`) && fixedPanels && count <= 3;
  const grows = isSplit && !staysShort && size.width < SPLIT.width;
  const minHeight = Math.max(
    yieldsToLog ? SHRUNK_HEIGHT : minClusterViewHeight(count, size.width, largeText),
    grows ? (count > 3 ? SPLIT.many : SPLIT.few) : 0,
    view === 'time' ? Math.max(SPACE_TIME_HEIGHT, lanesHeight) : 0,
  );
  return (
    <div
      className={
        choosing === undefined ? 'cluster-view-place' : 'cluster-view-place cluster-view-choosing'
      }
      style={maxScale === undefined ? { minHeight } : {}}
      ref={ref}
    >
      <div className="cluster-view-area" style={{ zoom }}>
        {scene === undefined &&
          (expectsNewCluster && size.width > 0 ? (
            <ExpectedCluster size={size} />
          ) : (
            <p className="cluster-view-empty">{messages.loading}</p>
          ))}
        {scene !== undefined && view === 'ring' && <Ring scene={scene} />}
        {scene !== undefined && view === 'table' && (
          <LazyPart>
            <RingTable />
          </LazyPart>
        )}
        {scene !== undefined && view === 'time' && (
          <LazyPart>
            <SpaceTime size={size} onMinHeight={setLanesHeight} />
          </LazyPart>
        )}
        {scene !== undefined && !largeText && <MemberCard scene={scene} />}
      </div>
    </div>
  );
}
