/** Draws etcd's objects as cards, from plain data. */

import type { JSX } from 'react';
import type { ObjectView } from '#protocol/data/objects.ts';
import type { LessonHighlight } from '#protocol/lesson-picture.ts';
import {
  Label,
  labelWidth,
  remarkCard,
  type CardContext,
  type ObjectCard,
  type ObjectWords,
} from '#web/features/objects/drawing/card-parts.tsx';
import { backupsCard, cacheCard, storeCard } from '#web/features/objects/drawing/data-cards.tsx';
import {
  holderCard,
  leasesCard,
  LOCK_HEIGHT,
  lockCard,
} from '#web/features/objects/drawing/lease-cards.tsx';
import { quotaCard } from '#web/features/objects/drawing/quota-card.tsx';
import { watchesCard } from '#web/features/objects/drawing/watches-card.tsx';
import '#web/features/objects/drawing/objects.css';

const PADDING = 10;
const HEADER = 32;
const GAP = 6;
const TWO_COLUMNS = 700;
const NO_HIGHLIGHTS: readonly LessonHighlight[] = [];

interface ObjectsDrawingProps {
  readonly objects: readonly ObjectView[];
  /** In virtual µs. */
  readonly now: number;
  readonly width: number;
  readonly words: ObjectWords;
  readonly highlights?: readonly LessonHighlight[] | undefined;
  /** The size of the largest database so far, so that a bar shrinks when its file does. */
  readonly peakBytes?: number;
}

function cardsOf(
  object: ObjectView,
  peakBytes: number,
  context: CardContext,
): readonly ObjectCard[] {
  const { titles, none, unavailable } = context.words;
  switch (object.type) {
    case 'locks':
      return object.locks.length === 0
        ? [remarkCard(titles.locks, none, context, LOCK_HEIGHT)]
        : object.locks.map((lock) => lockCard(lock, context));
    case 'leases':
      return [leasesCard(object.leases, context)];
    case 'holder':
      return [holderCard(object, context)];
    case 'watches':
      return [watchesCard(object, context)];
    case 'store':
      return [storeCard(object, context)];
    case 'cache':
      return [cacheCard(object, context)];
    case 'backups':
      return [backupsCard(object, context)];
    case 'quota':
      return [quotaCard(object.databases, peakBytes, context)];
    case 'unavailable':
      return [remarkCard(titles[object.of], unavailable, context)];
  }
}

export function ObjectsDrawing(props: ObjectsDrawingProps): JSX.Element {
  const { objects, now, width, words, highlights = NO_HIGHLIGHTS, peakBytes = 0 } = props;
  const columns = width >= TWO_COLUMNS && objects.length > 1 ? 2 : 1;
  const cardWidth = (width + GAP) / columns - GAP;
  const context = { width: cardWidth - 2 * PADDING, now, words, highlights };
  const cards = objects.flatMap((object) => cardsOf(object, peakBytes, context));
  const drawn: JSX.Element[] = [];
  let y = 0;
  for (let first = 0; first < cards.length; first += columns) {
    const row = cards.slice(first, first + columns);
    const height = HEADER + Math.max(...row.map((card) => card.height)) + PADDING;
    for (const [i, { title, note = '', isFailure = false, body }] of row.entries())
      drawn.push(
        <g key={first + i} transform={`translate(${i * (cardWidth + GAP)} ${y})`}>
          <rect
            className="object-card"
            x={0.5}
            y={0.5}
            width={cardWidth - 1}
            height={height - 1}
            rx={7}
          />
          <Label
            x={PADDING}
            y={16}
            room={context.width - labelWidth(note) - GAP}
            isBold
            text={title}
          />
          <Label
            x={cardWidth - PADDING}
            y={16}
            anchor="end"
            isBold={isFailure}
            tone={isFailure ? 'failure' : 'quiet'}
            text={note}
          />
          <g transform={`translate(${PADDING} ${HEADER})`}>{body}</g>
        </g>,
      );
    y += height + GAP;
  }
  return (
    <svg className="objects-drawing" viewBox={`0 0 ${width} ${Math.max(0, y - GAP)}`}>
      {drawn}
    </svg>
  );
}
