/** Draws messages. Their types differ in shape, because a color means a term. */

import type { JSX } from 'react';
import { EntryChip } from '#web/shared/drawing/EntryChip.tsx';
import { grow, nearestIn, rectOf } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { round } from '#web/shared/drawing/point.ts';
import {
  angleOf,
  arrowReach,
  bodyBox,
  isRoutine,
  type LabeledMessage,
} from '#web/features/cluster/drawing/flight/message-label.ts';
import type {
  BundleShape,
  MessageForm,
  LossMark,
} from '#web/features/cluster/drawing/flight/message-place.ts';

/** Draws a message's shape around the origin, as in the legend. */
export function MessageGlyph({ form }: { readonly form: MessageForm }): JSX.Element {
  switch (form) {
    case 'append':
      return <circle className="msg-append" r={6.5} />;
    case 'ack':
      return (
        <g className="msg-ack">
          <circle r={6} />
          <path d="M-3 0H3M0 -3V3" />
        </g>
      );
    case 'nack':
      return (
        <g className="msg-refusal">
          <circle r={7} />
          <path d="M-3.5 0H3.5" />
        </g>
      );
    case 'vote':
      return <path className="msg-vote" d="M0 -7.5L7.2 5.5H-7.2Z" />;
    case 'vote-yes':
      return (
        <g className="msg-vote-answer">
          <path d="M0 -8.5L8 6H-8Z" />
          <path d="M-2.6 1.6H2.6M0 -1V4.2" />
        </g>
      );
    case 'vote-no':
      return (
        <g className="msg-refusal">
          <path d="M0 10L10 -7.5H-10Z" />
          <path d="M-3.5 -1.8H3.5" />
        </g>
      );
    case 'heartbeat':
      return <circle className="msg-heartbeat" r={3} />;
    case 'snapshot':
      return (
        <g className="msg-snapshot">
          <rect x={-8} y={-6.5} width={16} height={13} rx={2} />
          <path d="M-8 -1.5H8M-8 2.5H8" />
        </g>
      );
    case 'client':
      return <path className="msg-client" d="M0 -7L7 0L0 7L-7 0Z" />;
    case 'client-answer':
      return <path className="msg-client-answer" d="M0 -6.5L6.5 0L0 6.5L-6.5 0Z" />;
    case 'other':
      return <rect className="msg-other" x={-4} y={-4} width={8} height={8} rx={1.5} />;
  }
}

/** A message's relation to the selected or hovered item. */
export type Emphasis = 'selected' | 'cause' | 'effect' | 'none';

/** Draws many messages as one shape with a count. */
export function BundleDrawing({
  bundle,
  label,
}: {
  readonly bundle: BundleShape;
  readonly label: string;
}): JSX.Element {
  return (
    <g transform={`translate(${bundle.place.x} ${bundle.place.y})`} className="msg msg-bundle">
      <title>{label}</title>
      <g className="bundle-behind" transform="translate(3.5 -3.5)">
        <MessageGlyph form={bundle.form} />
      </g>
      <MessageGlyph form={bundle.form} />
      <text x={13} y={4}>
        ×{bundle.count}
      </text>
    </g>
  );
}

const rotation = (angle: number): string => `rotate(${round((angle * 180) / Math.PI)})`;

/** Draws a cross, with a trail from the direction that the message came from. */
export function LostMark({ place, path, hasTrail = true }: LossMark): JSX.Element {
  return (
    <g className="msg-mark" transform={`translate(${place.x} ${place.y})`}>
      {hasTrail && (
        <path className="msg-trail" transform={rotation(angleOf(path))} d="M-10 0h-20" />
      )}
      <path className="msg-cross" d="M-5 -5L5 5M5 -5L-5 5" />
    </g>
  );
}

/** Draws an arrow ahead of a message, so that a still picture shows its direction. */
function Arrow({ shape }: { readonly shape: LabeledMessage }): JSX.Element {
  return (
    <path
      className="msg-arrow"
      transform={rotation(angleOf(shape.path))}
      d={`M0 0H${round(arrowReach(shape))}m-4 -4l4 4l-4 4`}
    />
  );
}

interface MessageProps {
  readonly shape: LabeledMessage;
  /** The first line of the tooltip. */
  readonly label: string;
  readonly emphasis?: Emphasis;
}

export function MessageDrawing({ shape, label, emphasis = 'none' }: MessageProps): JSX.Element {
  const { message, form, place, lost, chip } = shape;
  const [width, height] = [(chip?.width ?? 20) + 8, (chip?.height ?? 20) + 8];
  const isFaint = isRoutine(shape) && shape.label === undefined;
  return (
    <g
      transform={`translate(${place.x} ${place.y})`}
      className={`msg${isFaint ? ' msg-faint' : ''}${emphasis === 'none' ? '' : ` msg-${emphasis}`}`}
    >
      <rect className="msg-touch" x={-width / 2} y={-height / 2} {...{ width, height }} rx={10} />
      <title>
        {[label, ...message.fields.map(([name, value]) => `${name}: ${value}`)].join('\n')}
      </title>
      {lost ? <LostMark {...shape} place={{ x: 0, y: 0 }} /> : !isFaint && <Arrow shape={shape} />}
      {chip === undefined ? (
        !lost && <MessageGlyph form={form} />
      ) : (
        <EntryChip x={-chip.width / 2} y={-chip.height / 2} {...chip} />
      )}
    </g>
  );
}

export function MessageLabel({ shape }: Pick<MessageProps, 'shape'>): JSX.Element | undefined {
  if (shape.label === undefined) return undefined;
  const { box, text, isDistant } = shape.label;
  const end = nearestIn(box, shape.place);
  const start = nearestIn(bodyBox(shape), end);
  return (
    <g className="message-label">
      {isDistant && (
        <path
          className="flight-pointer"
          d={`M${round(start.x)} ${round(start.y)}L${round(end.x)} ${round(end.y)}`}
        />
      )}
      <rect className="label-backing" rx={4} {...rectOf(grow(box, -1))} />
      <text x={round((box.left + box.right) / 2)} y={round(box.bottom - 4)}>
        {text}
      </text>
    </g>
  );
}
