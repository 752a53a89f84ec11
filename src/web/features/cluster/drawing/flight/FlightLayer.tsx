/** The top layer of a cluster drawing: tallies, messages in flight and the marks of lost ones. */

import {
  useImperativeHandle,
  useMemo,
  useRef,
  type ComponentType,
  type JSX,
  type Ref,
} from 'react';
import type { MessageOverflowView, MessageView, TallyView } from '#protocol/frame.ts';
import type { LessonHighlight } from '#protocol/lesson-picture.ts';
import { highlightProps } from '#web/shared/drawing/highlight.ts';
import { distinctKeys } from '#web/shared/drawing/distinct-keys.ts';
import type { PartProps } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import type { Loss } from '#web/features/cluster/drawing/flight/feed-marks.ts';
import {
  labelMessages,
  type LabelOptions,
} from '#web/features/cluster/drawing/flight/message-label.ts';
import { placeLosses, placeMessages } from '#web/features/cluster/drawing/flight/message-place.ts';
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

/** Moves the drawn messages to a time (µs). Returns false if that takes a render instead. */
export type MoveFlights = (now: number) => boolean;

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
  readonly emphasisOf?: (id: number) => Emphasis;
  /** Wraps each message, such as to make it clickable. */
  readonly Message?: ComponentType<PartProps<MessageView>>;
  readonly ref?: Ref<MoveFlights>;
}

export function FlightLayer({ ref, ...props }: FlightLayerProps): JSX.Element {
  const { scene, now, messages, tallies, words, rate, partsOf, emphasisOf, Message } = props;
  const { crowd = [], losses, highlights = [], still = false, hasTerms = true } = props;
  // The meters do not render again when only the time changes.
  const [meters, pointers, space] = useMemo(() => {
    const placed = placeMeters(scene, tallies ?? []);
    const drawn = placed.meters.map((meter) => (
      <TallyMeter key={meter.tally.member} {...{ meter, words, hasTerms }} />
    ));
    return [drawn, placed.meters.map(({ pointer }) => pointer).join(''), placed.space] as const;
  }, [scene, tallies, words, hasTerms]);
  const [marks, labelSpace] = useMemo(() => {
    const placed = placeLosses(scene, losses ?? [], space);
    const drawn = placed.marks.map((mark) => (
      <LostMark key={`${mark.place.x} ${mark.place.y}`} {...mark} />
    ));
    return [drawn, placed.space] as const;
  }, [scene, losses, space]);
  const layOut = (at: number) => {
    const { shapes, bundles } = placeMessages(scene, { messages, crowd }, at, { still });
    const options = { words, rate, hasTerms, partsOf, isCompact: scene.isCompact };
    return { labeled: labelMessages(shapes, labelSpace, options), bundles };
  };
  const { labeled, bundles } = layOut(now);
  const layer = useRef<SVGGElement>(null);
  useImperativeHandle(ref, () => {
    // React does not know about earlier moves, so it cannot undo them.
    moveMessages(layer.current, labeled, labeled);
    return (at) => {
      if (bundles.length > 0) return false;
      const next = layOut(at);
      const canMove = next.bundles.length === 0 && isOnlyMoved(labeled, next.labeled);
      if (canMove) moveMessages(layer.current, labeled, next.labeled);
      return canMove;
    };
  });
  const keys = distinctKeys(labeled.map(({ message }) => message.id));
  const titleOf = (name: string): string =>
    scene.clients.find((each) => each.name === name)?.title ?? name;
  const endsOf = ({ from, to }: Pick<MessageView, 'from' | 'to'>) =>
    [titleOf(from), titleOf(to)] as const;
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
      </g>
      {meters}
    </>
  );
}
