/** Renders the space-time diagram as SVG. */

import type { JSX } from 'react';
import { isDown } from '#base/process-status.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { MessageGlyph } from '#web/features/cluster/drawing/flight/MessageDrawing.tsx';
import type {
  FlightBundle,
  FlightLine,
} from '#web/features/space-time/drawing/space-time-flights.ts';
import type { SpaceTimeLane, LaneSpan } from '#web/features/space-time/drawing/space-time-lanes.ts';
import type { SpaceTimeScene } from '#web/features/space-time/drawing/space-time-scene.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';
import { distinctKeys } from '#web/shared/drawing/distinct-keys.ts';

/** Half the height of a lane's band for each role, in px. */
const HALF: Readonly<Record<LaneSpan['role'], number>> = {
  follower: 4,
  'pre-candidate': 6,
  candidate: 7,
  leader: 10,
};
/** Minimum span width for a label, in px. */
const WORD_MIN = 74;

const spanText = ({ role, term }: LaneSpan, messages: LocaleMessages): string =>
  role === 'follower'
    ? messages.transport.term(term)
    : messages.spaceTime.stood(messages.roles[role], messages.transport.term(term));

function Span({
  span,
  messages,
}: {
  readonly span: LaneSpan;
  readonly messages: LocaleMessages;
}): JSX.Element {
  if (isDown(span)) return <path className="lane-dead" d={`M${span.x} 0h${span.width}`} />;
  const half = HALF[span.role];
  return (
    <g
      className={`lane-span lane-${span.role} ${termClass(span.term)}${span.life === 'frozen' ? ' lane-frozen' : ''}`}
    >
      <rect x={span.x} y={-half} width={span.width} height={2 * half} rx={2} />
      <title>{spanText(span, messages)}</title>
    </g>
  );
}

/** Renders role labels on top of the message lines, which end on the lanes. */
function LaneLabels({
  lane,
  messages,
}: {
  readonly lane: SpaceTimeLane;
  readonly messages: LocaleMessages;
}): JSX.Element {
  return (
    <g transform={`translate(0 ${lane.y})`} aria-hidden>
      {lane.spans
        .filter(({ role, life }) => role !== 'follower' && !isDown({ life }))
        .map((span) => ({ span, text: spanText(span, messages) }))
        .filter(({ span, text }) => span.width > WORD_MIN + (text.length - 12) * 6)
        .map(({ span, text }) => (
          <text
            key={`${span.x}.${span.role}.${span.term}`}
            className={`lane-word ${termClass(span.term)}`}
            x={span.x + 6}
            y={4}
          >
            {text}
          </text>
        ))}
    </g>
  );
}

function LaneRow({
  lane,
  scene,
  label,
  messages,
}: {
  readonly lane: SpaceTimeLane;
  readonly scene: SpaceTimeScene;
  readonly label: string;
  readonly messages: LocaleMessages;
}): JSX.Element {
  return (
    <g transform={`translate(0 ${lane.y})`}>
      <text
        className={lane.isClient ? 'lane-name lane-client' : 'lane-name'}
        x={scene.left - 12}
        y={4}
      >
        {label}
      </text>
      <g clipPath="url(#space-time-plot)">
        <path className="lane-line" d={`M${scene.left} 0H${scene.width}`} />
        {lane.spans.map((span) => (
          <Span
            key={`${span.x}.${span.role}.${span.life}.${span.term}`}
            span={span}
            messages={messages}
          />
        ))}
        {lane.saves.map((save, at) => (
          <rect
            key={`${save.x}.${at}`}
            className="lane-save"
            x={save.x}
            y={11}
            width={save.width}
            height={4}
          />
        ))}
        {lane.applied.map((applied) => (
          <g key={applied.index} className="lane-applied" transform={`translate(${applied.x} -13)`}>
            <path d="M-3 0l2.4 2.6l4.2 -5.2" />
            <title>
              {applied.first === applied.index
                ? messages.spaceTime.applied(applied.index)
                : messages.views.appliedFrom(applied.first, applied.index)}
            </title>
          </g>
        ))}
      </g>
    </g>
  );
}

/** Width of the label at the start of the history, in px. */
const START_LABEL_WIDTH = 190;

/** Marks where the history begins. Its label takes the empty side if it fits there. */
function HistoryStart({
  scene: { start, height },
  messages,
}: {
  readonly scene: SpaceTimeScene;
  readonly messages: LocaleMessages;
}): JSX.Element | undefined {
  if (start === undefined) return undefined;
  const isBefore = start.x > START_LABEL_WIDTH;
  return (
    <g className="space-time-start">
      <path d={`M${start.x} 18V${height - 24}`} />
      <text x={isBefore ? start.x - 6 : 4} y={28} textAnchor={isBefore ? 'end' : 'start'}>
        {messages.spaceTime.begins(start.at)}
      </text>
    </g>
  );
}

/** Causes and effects of the hovered item. */
interface RelatedEvents {
  readonly causes: ReadonlySet<number>;
  readonly effects: ReadonlySet<number>;
}

const NOTHING: RelatedEvents = { causes: new Set(), effects: new Set() };

function Bundle({
  bundle,
  messages,
}: {
  readonly bundle: FlightBundle;
  readonly messages: LocaleMessages;
}): JSX.Element {
  const { form, from, to, count } = bundle;
  return (
    <g className={`flight flight-${form} flight-bundle`}>
      <path className="flight-line" d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />
      <text x={(from.x + to.x) / 2 + 4} y={(from.y + to.y) / 2}>
        ×{count}
      </text>
      <title>{messages.views.several(count)}</title>
    </g>
  );
}

interface FlightProps {
  readonly line: FlightLine;
  readonly text: string;
  readonly emphasis: 'selected' | 'cause' | 'effect' | 'none';
}

function Flight({ line, text, emphasis }: FlightProps): JSX.Element {
  const { from, to, form, flight, arrived, selected } = line;
  const lost = flight.lost && arrived;
  return (
    <g
      data-flight={flight.id}
      className={`flight flight-${form}${lost ? ' flight-lost' : ''}${selected || emphasis !== 'none' ? '' : ' flight-other'}${emphasis === 'none' ? '' : ` flight-${emphasis}`}`}
    >
      <path className="flight-hit" d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />
      <path className="flight-line" d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />
      <g transform={`translate(${to.x} ${to.y}) scale(0.72)`}>
        {lost ? (
          <path className="msg-cross" d="M-6 -6L6 6M-6 6L6 -6" />
        ) : (
          <MessageGlyph form={form} />
        )}
      </g>
      <title>{text}</title>
    </g>
  );
}

/** @param nameOf returns a lane's display name */
export function SpaceTimeDrawing({
  scene,
  messages,
  nameOf,
  drawingRef,
  chosen,
  related = NOTHING,
}: {
  readonly scene: SpaceTimeScene;
  readonly messages: LocaleMessages;
  readonly nameOf: (lane: string) => string;
  readonly drawingRef?: (element: SVGSVGElement | null) => void;
  /** ID of the event that sent the selected message. */
  readonly chosen?: number | undefined;
  readonly related?: RelatedEvents;
}): JSX.Element {
  const { width, left } = scene;
  const bottom = scene.height - 24;
  const flightKeys = distinctKeys(scene.flights.map(({ flight }) => flight.id));
  return (
    <svg
      ref={drawingRef}
      className="space-time"
      width={scene.width}
      height={scene.height}
      role="img"
      aria-label={messages.spaceTime.label(scene.domain.from, scene.domain.to)}
    >
      <defs>
        <clipPath id="space-time-plot">
          <rect
            x={left - 3}
            y={-scene.height}
            width={Math.max(0, width - left - 12)}
            height={3 * scene.height}
          />
        </clipPath>
      </defs>
      {scene.terms.map((term) => (
        <g key={`${term.term}.${term.x}`} className={`term-band ${termClass(term.term)}`}>
          <rect x={term.x} y={0} width={term.width} height={bottom} />
          {scene.hasTermWords && term.width > 20 && (
            <text x={term.x + 5} y={bottom - 6}>
              {term.width > 150
                ? messages.transport.leads(term.term, term.leader)
                : term.width > 60
                  ? messages.transport.term(term.term)
                  : term.term}
            </text>
          )}
        </g>
      ))}
      {scene.gaps.map((gap) => (
        <g key={gap.from} className="quiet-gap">
          <rect x={gap.x} y={18} width={gap.width} height={bottom - 18} />
          {gap.width > 34 && (
            <text x={gap.x + gap.width / 2} y={12}>
              {messages.spaceTime.quiet(gap.to - gap.from)}
            </text>
          )}
        </g>
      ))}
      {scene.lanes.map((lane) => (
        <LaneRow
          key={lane.name}
          lane={lane}
          scene={scene}
          label={nameOf(lane.name)}
          messages={messages}
        />
      ))}
      {scene.ticks.map((tick) => (
        <g key={tick.x} className="timeline-tick" transform={`translate(${tick.x} ${bottom})`}>
          <path d="M0 0V5" />
          <text y={18} textAnchor="start">
            {messages.transport.now(tick.at)}
          </text>
        </g>
      ))}
      <g clipPath="url(#space-time-plot)">
        {scene.flights.map((line, at) => (
          <Flight
            key={flightKeys[at]}
            line={line}
            emphasis={
              line.flight.id === chosen
                ? 'selected'
                : related.causes.has(line.flight.id)
                  ? 'cause'
                  : related.effects.has(line.flight.id)
                    ? 'effect'
                    : 'none'
            }
            text={messages.spaceTime.flight(
              messages.kinds[line.flight.kind],
              nameOf(line.flight.from),
              nameOf(line.flight.to),
              line.flight.sentAt,
              line.flight.endedAt,
              line.flight.label,
            )}
          />
        ))}
        {scene.bundles.map((bundle) => (
          <Bundle key={bundle.key} bundle={bundle} messages={messages} />
        ))}
        {scene.lanes.map((lane) => (
          <LaneLabels key={lane.name} lane={lane} messages={messages} />
        ))}
      </g>
      <HistoryStart scene={scene} messages={messages} />
      {scene.now !== undefined && (
        <path className="space-time-now" d={`M${scene.now} 18V${bottom}`} />
      )}
    </svg>
  );
}
