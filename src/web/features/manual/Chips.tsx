/** The chips of waiting messages, and of those that travel. */

import type { CSSProperties, JSX } from 'react';
import type { WaitingMessage } from '#protocol/manual-run.ts';
import { heightOf, widthOf } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import type { Box } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { placeOf, type Chip } from '#web/features/manual/drawing/chip-layout.ts';
import { deliveryWaves } from '#web/features/manual/drawing/delivery-waves.ts';
import { messageName } from '#web/features/manual/drawing/message-text.ts';
import { useManualWords } from '#web/features/manual/use-manual-words.ts';
import type { Point } from '#web/shared/drawing/point.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';

/** The time between the departures of two waves. */
const WAVE_MS = 380;

const centerOf = ({ left, top, right, bottom }: Box): Point => ({
  x: (left + right) / 2,
  y: (top + bottom) / 2,
});

/** Sets the offset from which an element's animation starts. */
const startingAt = (from: Point, to: Point): Record<string, string> => ({
  '--from': `${from.x - to.x}px ${from.y - to.y}px`,
});

export const boxStyle = (box: Box): CSSProperties => ({
  left: box.left,
  top: box.top,
  width: widthOf(box),
  height: heightOf(box),
});

interface ChipFaceProps {
  readonly chip: Chip;
  /** Whether the last move sent it. */
  readonly isNew: boolean;
  readonly cluster: ClusterViewScene;
}

/** Only the face moves out of its sender, so the button around it can be pressed at once. */
export function ChipFace({
  chip: { first, messages, names, route, box, angle },
  isNew,
  cluster,
}: ChipFaceProps): JSX.Element {
  const term = messages.every((each) => each.term === first.term) ? first.term : 0;
  return (
    <span
      className={`manual-chip ${termClass(term)}`}
      data-new={isNew}
      data-stacked={messages.length > 1}
      style={startingAt(placeOf(cluster, first.from), centerOf(box))}
    >
      {angle !== undefined && (
        <svg viewBox="-7 -7 14 14" style={{ rotate: `${angle}rad` }} aria-hidden>
          <path d="M-6 0H6M1.5 -4.5L6 0L1.5 4.5" />
        </svg>
      )}
      <span>
        {names.map((name) => (
          <b key={name}>{name}</b>
        ))}
        {route}
      </span>
    </span>
  );
}

interface TravelersProps {
  readonly handled: readonly WaitingMessage[];
  /** The chips before the move. */
  readonly chips: readonly Chip[];
  readonly cluster: ClusterViewScene;
}

/** Moves the first delivered messages to their receivers, in order. */
export function Travelers({ handled, chips, cluster }: TravelersProps): readonly JSX.Element[] {
  const words = useManualWords();
  const waiting = chips.flatMap(({ messages }) => messages);
  const departures = deliveryWaves(handled, waiting).flatMap((wave, at) =>
    wave.map((message) => ({ message, delay: at * WAVE_MS })),
  );
  return departures.map(({ message, delay }) => {
    const chip = chips.find(({ messages }) => messages.some(({ id }) => id === message.id));
    const from = chip ? centerOf(chip.box) : placeOf(cluster, message.from);
    const to = placeOf(cluster, message.to);
    return (
      <span
        key={message.id}
        className={`manual-traveler ${termClass(message.term)}`}
        style={{
          left: to.x,
          top: to.y,
          animationDelay: `${delay}ms`,
          ...startingAt(from, to),
        }}
        aria-hidden
      >
        {messageName(message, words)}
      </span>
    );
  });
}
