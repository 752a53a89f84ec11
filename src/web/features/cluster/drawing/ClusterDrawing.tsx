/** The drawing of a cluster. It reads no store: callers add behavior through parts and children. */

import { memo, type ComponentProps, type ComponentType, type JSX, type ReactNode } from 'react';
import type { LessonHighlight } from '#protocol/lesson-picture.ts';
import { highlightProps, isPartOf } from '#web/shared/drawing/highlight.ts';
import { between, round } from '#web/shared/drawing/point.ts';
import type { ClientShape } from '#web/features/cluster/drawing/client-layout.ts';
import { grow, rectOf } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type {
  ClusterViewScene,
  MemberLook,
  MemberShape,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import type { LinkShape } from '#web/features/cluster/drawing/link-shapes.ts';
import {
  MemberDrawing,
  TextLines,
  TimerArc,
  type MemberProps,
} from '#web/features/cluster/drawing/MemberDrawing.tsx';

export interface PartProps<Shape> {
  readonly shape: Shape;
  readonly children: ReactNode;
}

/** Wrappers for the drawn items, such as to make them clickable. Keep the object constant. */
export interface ClusterParts {
  /** Its origin is the center of the member's disc. */
  readonly Member?: ComponentType<PartProps<MemberShape>>;
  readonly Client?: ComponentType<PartProps<ClientShape>>;
  readonly Link?: ComponentType<PartProps<LinkShape>>;
  /** A timer that follows a clock, so that nothing else renders on animation frames. */
  readonly Timer?: ComponentType<Pick<MemberShape, 'member' | 'timer' | 'radius'>>;
  /** Replaces `RingMarks`, such as to follow disk writes without a new scene. */
  readonly Marks?: ComponentType<MemberProps>;
}

interface LayerProps {
  readonly highlights: readonly LessonHighlight[];
  readonly parts: ClusterParts;
}

/** The SVG path of a person, from the top of the head. */
export const CLIENT_PATH = 'M0 0a6 6 0 0 1 0 12a6 6 0 0 1 0 -12M-11 25a11 11 0 0 1 22 0Z';

const NO_HIGHLIGHTS: readonly LessonHighlight[] = [];
const NO_PARTS: ClusterParts = {};
const MEMBER_KINDS = new Set(['member', 'term', 'timer', 'value']);

const Unwrapped = ({ children }: { readonly children: ReactNode }): ReactNode => children;

/** Returns whether some highlights point at others, and none at `name`. */
const isDimmed = (name: string, highlights: readonly LessonHighlight[]): boolean =>
  highlights.length > 0 && highlights.every((each) => (each.name ?? name) !== name);

/** Marks a cut link with a cross, or the direction that is cut with an arrow that hits a bar. */
function CutMark({ link: { a, b, oneWay } }: { readonly link: LinkShape }): JSX.Element {
  const [from, to] = oneWay === 'back' ? [b, a] : [a, b];
  const { x, y } = between(from, to, oneWay === undefined ? 0.5 : 0.7);
  const angle =
    oneWay === undefined ? 0 : (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  return (
    <path
      className="cut-mark"
      transform={`translate(${round(x)} ${round(y)}) rotate(${round(angle)})`}
      d={oneWay === undefined ? 'M-6 -6L6 6M6 -6L-6 6' : 'M-24 0H-9M-9 -5L0 0L-9 5ZM5 -9V9'}
    />
  );
}

const Network = memo(function Network({
  regions,
  divider,
  links,
  notes,
  look,
  sidesOpacity,
  highlights,
  parts: { Link = Unwrapped },
}: LayerProps &
  Pick<ClusterViewScene, 'regions' | 'divider' | 'links' | 'notes' | 'look'> & {
    readonly sidesOpacity: number | undefined;
  }): JSX.Element {
  const marks = (wanted: LessonHighlight['kind']) =>
    highlightProps(highlights, ({ kind }) => kind === wanted);
  return (
    <g>
      {regions.length > 0 && (
        <g className="cut" opacity={sidesOpacity} {...marks('partition')}>
          {regions.map(({ box, lines, hidesTitle }) => (
            <g
              key={`${box.left} ${box.top}`}
              data-hides-title={hidesTitle || undefined}
              {...marks('quorum')}
            >
              <rect className="side-region" rx={16} {...rectOf(box)} />
              <TextLines lines={lines} />
            </g>
          ))}
          <path d={divider} />
        </g>
      )}
      <g aria-hidden>
        {links
          .filter(({ isAcross }) => !isAcross)
          .map((link) => (
            <Link key={`${link.from} ${link.to}`} shape={link}>
              <line
                className={`link${link.severed ? ' link-severed' : ''}${link.idle ? ' link-idle' : ''}`}
                x1={link.a.x}
                y1={link.a.y}
                x2={link.b.x}
                y2={link.b.y}
              />
              {(link.severed || link.oneWay !== undefined) && (
                <g {...marks('partition')}>
                  <CutMark link={link} />
                </g>
              )}
            </Link>
          ))}
      </g>
      {notes.map(({ x, y, text }) => (
        <text key={`${x} ${y}`} className="link-note" x={x} y={y} fontSize={look.fonts.line}>
          {text}
        </text>
      ))}
    </g>
  );
});

type ClientProps = LayerProps & { readonly shape: ClientShape };

const ClientBody = memo(function ClientBody({
  shape,
  highlights,
  parts: { Client = Unwrapped },
}: ClientProps): JSX.Element {
  const { name, title, box, lines, request, result } = shape;
  return (
    <Client shape={shape}>
      <title>{[title, request, result].filter(Boolean).join(' · ')}</title>
      <rect
        className="halo"
        rx={6}
        {...rectOf(grow(box, 2))}
        {...highlightProps(highlights, isPartOf('client', name))}
      />
      <path
        className="client-mark"
        transform={`translate(${box.left + 11} ${box.top + 2})`}
        d={CLIENT_PATH}
      />
      <TextLines lines={lines} />
    </Client>
  );
});

const ClientFigure = memo(function ClientFigure({ shape, ...layer }: ClientProps): JSX.Element {
  const { name, state, box, link, settled = shape } = shape;
  const dimmed = isDimmed(
    name,
    layer.highlights.filter(({ kind }) => kind === 'client'),
  );
  const offset = [box.left - settled.box.left, box.top - settled.box.top].map(round).join(' ');
  return (
    <g
      className={dimmed ? 'client dimmed' : 'client'}
      data-state={state}
      data-hidden={shape.isHidden || undefined}
    >
      {link.length > 0 && (
        <polyline className="client-link" points={link.map(({ x, y }) => `${x},${y}`).join(' ')} />
      )}
      <g transform={settled === shape ? undefined : `translate(${offset})`}>
        <ClientBody shape={settled} {...layer} />
      </g>
    </g>
  );
});

interface PlacedMemberProps extends LayerProps {
  readonly shape: MemberShape;
  readonly look: MemberLook;
  readonly now: number | undefined;
}

const MemberBody = memo(function MemberBody({
  shape: settled,
  radius,
  hidesLabel,
  look,
  now,
  highlights,
  parts: { Member = Unwrapped, Timer, Marks },
}: PlacedMemberProps & { readonly radius: number; readonly hidesLabel: boolean }): JSX.Element {
  const shape = { ...settled, radius, hidesLabel };
  const { member, timer } = shape;
  return (
    <Member shape={shape}>
      <MemberDrawing shape={shape} look={look} highlights={highlights} Marks={Marks}>
        {Timer && <Timer {...{ member, timer, radius }} />}
        {timer && now !== undefined && <TimerArc timer={timer} radius={radius} now={now} />}
      </MemberDrawing>
    </Member>
  );
});

const PlacedMember = memo(function PlacedMember({
  shape,
  ...body
}: PlacedMemberProps): JSX.Element {
  const { member, place, radius, hidesLabel = false, settled = shape } = shape;
  const dimmed = isDimmed(
    member.name,
    body.highlights.filter(({ kind }) => MEMBER_KINDS.has(kind)),
  );
  return (
    <g
      className={dimmed ? 'member-place dimmed' : 'member-place'}
      data-member={member.name}
      // WebKit would apply the zoom twice to a translation in CSS.
      transform={`translate(${place.x} ${place.y})`}
    >
      <MemberBody shape={settled} {...{ radius, hidesLabel }} {...body} />
    </g>
  );
});

interface ClusterDrawingProps extends Partial<LayerProps>, ComponentProps<'svg'> {
  readonly scene: ClusterViewScene;
  /** The time (µs) at which the election timers are drawn, unless there is a `Timer` part. */
  readonly now?: number;
}

export const drawingClass = ({ regions }: ClusterViewScene): string =>
  regions.length > 0 ? 'cluster-drawing cluster-split' : 'cluster-drawing';

/** The children are drawn on top, in the scene's coordinates. */
export function ClusterDrawing({
  scene,
  now,
  highlights = NO_HIGHLIGHTS,
  parts = NO_PARTS,
  className,
  children,
  ...svg
}: ClusterDrawingProps): JSX.Element {
  const { width, height, scale, look, regions, divider, links, notes } = scene;
  const layer = { highlights, parts };
  const sidesOpacity = scene.glide?.sidesOpacity;
  return (
    <svg
      className={[drawingClass(scene), className].filter(Boolean).join(' ')}
      data-gliding={scene.glide && true}
      width={round(width * scale)}
      height={round(height * scale)}
      viewBox={`0 0 ${width} ${height}`}
      {...svg}
    >
      <Network {...{ regions, divider, links, notes, look, sidesOpacity }} {...layer} />
      {scene.clients.map((shape) => (
        <ClientFigure key={shape.name} shape={shape} {...layer} />
      ))}
      {scene.members.map((shape) => (
        <PlacedMember key={shape.member.name} shape={shape} look={look} now={now} {...layer} />
      ))}
      {children}
    </svg>
  );
}
