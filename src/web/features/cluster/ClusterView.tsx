/**
 * The cluster view: members, links, clients and messages. Drawing a line across it partitions the
 * network.
 */

import { useMemo, useRef, useState, type JSX } from 'react';
import type { ClientView, MemberView } from '#protocol/frame.ts';
import { isUser } from '#i18n/user.ts';
import {
  clusterViewScene,
  type ClusterViewScene,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { pathThrough } from '#web/shared/drawing/point.ts';
import { useMenu } from '#web/shared/menu/use-menu.ts';
import { useLayout, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { InteractiveFlights } from '#web/features/cluster/LiveFlights.tsx';
import { useStroke, type Stroke } from '#web/features/cluster/use-stroke.ts';
import { useKeepUnchanged } from '#web/shared/hooks/use-keep-unchanged.ts';
import { useMotion } from '#web/shared/hooks/use-motion.ts';
import type { FlightHandle } from '#web/features/cluster/drawing/flight/FlightLayer.tsx';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { PHONE, TOUCH, UPRIGHT_PHONE } from '#web/shared/styles/breakpoints.ts';
import type { Size } from '#web/shared/hooks/use-size.ts';
import { ClusterDrawing } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import {
  drawnClients,
  USUAL_DETAILS,
  type ClusterExtra,
} from '#web/features/cluster/drawing/cluster-data.ts';
import { CLUSTER_VIEW_PARTS, STEADY_PARTS } from '#web/features/cluster/ClusterViewParts.tsx';
import { useUserOutcome } from '#web/features/cluster/use-user-outcome.ts';

/** The user's client, which is shown even before the first request. */
export const USER: ClientView = {
  name: 'you',
  frozen: false,
  activity: undefined,
  endpoint: undefined,
};

const loadMotion = () => import('#web/features/cluster/ClusterMotion.tsx');

/** In square pixels. */
const ROOMY_AREA = 160_000;

/**
 * Returns the members without the parts that change with every heartbeat or are slow to compare, so
 * that an idle cluster keeps its scene. The `Timer` and `Marks` parts read the rest by themselves.
 */
function useSteadyMembers(): readonly MemberView[] | undefined {
  const keep = useKeepUnchanged<readonly MemberView[] | undefined>();
  return useAppState(({ frame }) =>
    keep(
      frame?.members.map((member) => ({
        ...member,
        timer: undefined,
        saving: false,
        progress: [],
        log: { ...member.log, cells: [] },
      })),
    ),
  );
}

/** Returns the scene for the current frame at a given size. `extra` adds to the frame's data. */
export function useClusterViewScene(
  size: Size,
  extra?: ClusterExtra,
): ClusterViewScene | undefined {
  const members = useSteadyMembers();
  const clients = useAppState((state) => state.frame?.clients);
  const links = useAppState((state) => state.frame?.links);
  const partition = useAppState((state) => state.frame?.partition);
  const { largeText, fixedPanels } = useLayout();
  // On a phone, the Raft log is off screen during a partition.
  const keepsIndexes = useMedia(`${PHONE}, ${UPRIGHT_PHONE}`) && fixedPanels;
  const touch = useMedia(TOUCH);
  const membership = useAppState((state) => state.frame?.membership);
  const hidesVerdict = useAppState((state) => state.frame?.run.ignoresQuorum === true);
  const isDetour = useAppState((state) => state.detour !== undefined);
  const outcome = useUserOutcome();
  const choosing = useAppState((state) => state.choosing);
  const messages = useMessages();
  const keep = useKeepUnchanged<ClusterViewScene>();
  return useMemo(() => {
    if (
      members === undefined ||
      clients === undefined ||
      links === undefined ||
      partition === undefined ||
      size.width === 0
    )
      return undefined;
    // In a detour, the user takes the place of the lesson's idle clients.
    const shown = clients.filter(
      ({ name, activity, frozen }) => !isDetour || isUser(name) || frozen || activity !== undefined,
    );
    const present = drawnClients(
      { members, clients: shown.length === 0 ? [USER] : shown },
      messages,
    ).map((each) => (each.name === USER.name ? { ...each, ...outcome } : each));
    const statuses = Object.fromEntries(
      (choosing ?? []).map((name) => [name, messages.stage.sideB]),
    );
    const scene = clusterViewScene(
      { members, clients: present, links, partition, membership, statuses, ...extra },
      {
        ...size,
        hidesVerdict,
        noteLines: extra?.noteLines ?? 0,
        messages,
        touch,
        keepsIndexes,
        // In a small view, values and outcomes need the buttons' room. The menus have the actions.
        details:
          extra === undefined || size.width * size.height > ROOMY_AREA
            ? [...USUAL_DETAILS, 'buttons']
            : USUAL_DETAILS,
        size: largeText ? 'large' : undefined,
      },
    );
    // When one member changes, the other members and the links must not rerender.
    return keep(scene);
  }, [
    keep,
    members,
    clients,
    links,
    partition,
    size,
    largeText,
    touch,
    keepsIndexes,
    membership,
    choosing,
    outcome,
    isDetour,
    hidesVerdict,
    messages,
    extra,
  ]);
}

/** Draws the stroke in progress with a preview of its effect. */
function StrokeLine({
  stroke,
  width,
}: {
  readonly stroke: Stroke;
  readonly width: number;
}): JSX.Element {
  const messages = useMessages();
  const { points, meaning } = stroke;
  const at = points.at(-1) ?? { x: 0, y: 0 };
  const text =
    meaning.type === 'partition'
      ? messages.controls.stroke.cut(...meaning.sides)
      : meaning.type === 'links'
        ? meaning.links.map(({ from, to }) => `${from} – ${to}`).join(', ')
        : messages.controls.stroke.nothing;
  const right = at.x > width - 260;
  return (
    <g className={`stroke stroke-${meaning.type}`}>
      <path d={pathThrough(points)} />
      <text x={right ? at.x - 8 : at.x + 14} y={at.y - 14} textAnchor={right ? 'end' : 'start'}>
        {text}
      </text>
    </g>
  );
}

export function ClusterView({ scene }: { readonly scene: ClusterViewScene }): JSX.Element {
  const messages = useMessages();
  const [svg, setSvg] = useState<SVGSVGElement | null>(null);
  const stroke = useStroke(svg, scene.glide?.destination ?? scene);
  const menu = useMenu({ type: 'stage' });
  // During a glide, a canvas would lag behind the members. It would also cover a stroke's text.
  const { loaded, controls, isPainted } = useMotion(loadMotion, !scene.glide && !stroke);
  const flights = useRef<FlightHandle>(null);
  const [isPointing, onPointing] = useState(false);
  return (
    <>
      <ClusterDrawing
        scene={scene}
        parts={isPainted ? STEADY_PARTS : CLUSTER_VIEW_PARTS}
        ref={setSvg}
        className="cluster-view-drawing"
        data-painted={isPainted || undefined}
        width={scene.width}
        height={scene.height}
        // Unlike a smaller size, zoom is accounted for in pointer positions.
        style={{ zoom: scene.scale }}
        role="group"
        aria-label={messages.stage.ring}
        onContextMenu={menu.onContextMenu}
      >
        <InteractiveFlights
          scene={scene}
          handle={flights}
          omitsMessages={isPainted && !isPointing}
        />
        {stroke !== undefined && <StrokeLine stroke={stroke} width={scene.width} />}
      </ClusterDrawing>
      {loaded && <loaded.ClusterMotion {...{ scene, svg, flights, onPointing }} {...controls} />}
    </>
  );
}
