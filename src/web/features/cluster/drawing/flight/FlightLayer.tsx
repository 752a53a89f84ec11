/** The top layer of a cluster drawing: tallies, messages in flight and the marks of lost ones. */

import {
  useImperativeHandle,
  useMemo,
  useRef,
  type ComponentType,
  type JSX,
  type Ref,
} from 'react';
import type { Frame, MessageOverflowView, MessageView, TallyView } from '#protocol/frame.ts';
import type { LessonHighlight } from '#protocol/lesson-picture.ts';
import { highlightProps } from '#web/shared/drawing/highlight.ts';
import { distinctKeys } from '#web/shared/drawing/distinct-keys.ts';
import type { PartProps } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import type { Box } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { discBox } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import type { Loss } from '#web/features/cluster/drawing/flight/feed-marks.ts';
import {
  bodyBox,
  labelMessages,
  type LabeledMessage,
  type LabelOptions,
} from '#web/features/cluster/drawing/flight/message-label.ts';
import {
  drawnClient,
  placeLosses,
  placeMessages,
  type BundleShape,
} from '#web/features/cluster/drawing/flight/message-place.ts';
import {
  BundleDrawing,
  LostMark,
  MessageDrawing,
  MessageLabel,
  type Emphasis,
} from '#web/features/cluster/drawing/flight/MessageDrawing.tsx';
import { isOnlyMoved, moveMessages } from '#web/features/cluster/drawing/flight/move-messages.ts';
import { placeMeters } from '#web/features/cluster/drawing/flight/tally-layout.ts';
import { TallyMeter } from '#web/features/cluster/drawing/flight/TallyMeter.tsx';

/** Covers a bundle's glyph and the start of its count, in px. */
const BUNDLE_RADIUS = 20;

type Flights = Pick<Frame, 'messages' | 'crowd'> & Pick<LabelOptions, 'rate'>;

/** Shows later times (µs) without a render. */
export interface FlightHandle {
  /** Moves the drawn messages. Returns false if that takes a render instead. */
  readonly move: (now: number) => boolean;
  /** Returns a drawing of other messages than the layer's, in the room that the layer leaves. */
  readonly draw: (flights: Flights, now: number) => JSX.Element;
  /** Returns the boxes of the messages and bundles in the last `draw`. */
  readonly shown: () => readonly Box[];
  /** The boxes of the tallies, which cover the messages. */
  readonly cards: readonly Box[];
}

export interface FlightLayerProps
  extends
    Pick<LabelOptions, 'words' | 'partsOf'>,
    Partial<Pick<LabelOptions, 'rate' | 'hasTerms'>> {
  readonly scene: ClusterViewScene;
  /** Virtual µs. */
  readonly now: number;
  readonly messages: readonly MessageView[];
  readonly crowd?: readonly MessageOverflowView[] | undefined;
  readonly tallies?: readonly TallyView[] | undefined;
  readonly losses?: readonly Loss[];
  /** Whether the user prefers reduced motion. */
  readonly still?: boolean;
  readonly highlights?: readonly LessonHighlight[];
  readonly emphasisOf?: ((id: number) => Emphasis) | undefined;
  /** Wraps each message, such as to make it clickable. */
  readonly Message?: ComponentType<PartProps<MessageView>> | undefined;
  readonly ref?: Ref<FlightHandle>;
}

interface Layout {
  readonly labeled: readonly LabeledMessage[];
  readonly bundles: readonly BundleShape[];
}

interface MessagesProps extends Pick<
  FlightLayerProps,
  'scene' | 'words' | 'emphasisOf' | 'Message'
> {
  readonly layout: Layout;
}

function Messages({
  layout: { labeled, bundles },
  scene,
  words,
  emphasisOf,
  Message,
}: MessagesProps): JSX.Element {
  const keys = distinctKeys(labeled.map(({ message }) => message.id));
  const titleOf = (name: string): string => drawnClient(scene.clients, name)?.title ?? name;
  const endsOf = ({ from, to }: Pick<MessageView, 'from' | 'to'>) =>
    [titleOf(from), titleOf(to)] as const;
  return (
    <>
      {bundles.map((bundle) => (
        <BundleDrawing
          key={bundle.key}
          bundle={bundle}
          label={words.stage.bundle(bundle.count, ...endsOf(bundle))}
        />
      ))}
      {labeled.map((shape, at) => {
        const { message } = shape;
        const title = words.stage.message(
          message.name ?? words.kinds[message.kind],
          ...endsOf(message),
        );
        const drawing = (
          <MessageDrawing
            shape={shape}
            label={title}
            emphasis={emphasisOf?.(message.id) ?? 'none'}
          />
        );
        return (
          <g key={keys[at]}>
            {Message === undefined ? drawing : <Message shape={message}>{drawing}</Message>}
            <MessageLabel shape={shape} />
          </g>
        );
      })}
    </>
  );
}

export function FlightLayer({ ref, ...props }: FlightLayerProps): JSX.Element {
  const { scene, now, messages, tallies, words, rate, partsOf, emphasisOf, Message } = props;
  const { crowd = [], losses, highlights = [], still = false, hasTerms = true } = props;
  // The meters do not render again when only the time changes.
  const [meters, { meters: meterShapes, space }] = useMemo(() => {
    const placed = placeMeters(scene, tallies ?? []);
    const drawn = placed.meters.map((meter) => (
      <TallyMeter key={meter.tally.member} {...{ meter, words, hasTerms }} />
    ));
    return [drawn, placed] as const;
  }, [scene, tallies, words, hasTerms]);
  const pointers = meterShapes.map(({ pointer }) => pointer).join('');
  const [marks, labelSpace] = useMemo(() => {
    const placed = placeLosses(scene, losses ?? [], space);
    const drawn = placed.marks.map((mark) => (
      <LostMark key={`${mark.place.x} ${mark.place.y}`} {...mark} />
    ));
    return [drawn, placed.space] as const;
  }, [scene, losses, space]);
  const shown = useRef<Layout>({ labeled: [], bundles: [] });
  const layOut = (flights: Flights, at: number): Layout => {
    const { shapes, bundles } = placeMessages(scene, flights, at, { still });
    const options = { words, rate: flights.rate, hasTerms, partsOf, isCompact: scene.isCompact };
    return { labeled: labelMessages(shapes, labelSpace, options), bundles };
  };
  const own = { messages, crowd, rate };
  const { labeled, bundles } = layOut(own, now);
  const layer = useRef<SVGGElement>(null);
  useImperativeHandle(ref, () => {
    // React does not know about earlier moves, so it cannot undo them.
    moveMessages(layer.current, labeled, labeled);
    return {
      move: (at) => {
        if (bundles.length > 0) return false;
        const next = layOut(own, at);
        const canMove = next.bundles.length === 0 && isOnlyMoved(labeled, next.labeled);
        if (canMove) moveMessages(layer.current, labeled, next.labeled);
        return canMove;
      },
      draw: (flights, at) => {
        const layout = layOut(flights, at);
        shown.current = layout;
        return (
          <g className="messages">
            <Messages {...{ layout, scene, words, emphasisOf }} />
          </g>
        );
      },
      shown: () => [
        ...shown.current.labeled.map((each) => bodyBox(each)),
        ...shown.current.bundles.map(({ place }) => discBox(place, BUNDLE_RADIUS)),
      ],
      cards: meterShapes.map(({ box }) => box),
    };
  });
  return (
    <>
      {pointers !== '' && <path className="tally-pointer" d={pointers} />}
      <g
        ref={layer}
        className="messages"
        aria-hidden
        {...highlightProps(
          highlights,
          ({ kind }) => kind === 'messages' && labeled.length + bundles.length > 0,
        )}
      >
        {marks}
        <Messages layout={{ labeled, bundles }} {...{ scene, words, emphasisOf, Message }} />
      </g>
      {meters}
    </>
  );
}
