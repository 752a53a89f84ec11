/** The card of watches: each client's events in a row, with the gaps and repeats among them. */

import type { JSX } from 'react';
import { elementAt } from '#base/assert.ts';
import type { ObjectView, WatchEvent, WatchObject } from '#protocol/data/objects.ts';
import {
  chipWidth,
  clientText,
  Icon,
  itemText,
  KeyChip,
  Label,
  labelWidth,
  lastPart,
  marks,
  remarkCard,
  rowPlaces,
  type CardContext,
  type ObjectCard,
  type ObjectWords,
} from '#web/features/objects/drawing/card-parts.tsx';

const ROW_HEIGHT = 84;
const WATCHES_MAX = 3;
const EVENT_WIDTH_MAX = 150;
const ELLIPSIS_WIDTH = 18;

const EVENT_LOOKS = {
  received: { tone: 'plain', look: 'solid' },
  repeated: { tone: 'failure', look: 'solid' },
  old: { tone: 'failure', look: 'solid' },
  missed: { tone: 'failure', look: 'absent' },
  pending: { tone: 'quiet', look: 'absent' },
} as const;

export function watchStatus(
  { state, member, nextRevision, fault }: WatchObject,
  { watch }: ObjectWords,
): string {
  if (state === 'open' && fault) return watch.faults[fault.type](member, fault.revision);
  if (state === 'open') return watch.open(member, nextRevision);
  return state === 'compacted' ? watch.compacted(nextRevision) : watch.states[state];
}

/** Draws the newest events that fit. */
function eventRow(events: readonly WatchEvent[], context: CardContext): JSX.Element {
  const words = context.words.watch;
  const chips = events.map((event, order) => {
    const text = itemText(event, lastPart(event.key));
    const caption = words.event(event.revision, words.events[event.state]);
    const width = Math.max(Math.min(EVENT_WIDTH_MAX, chipWidth(text)), labelWidth(caption));
    return { ...event, order, text, caption, width };
  });
  const widths = chips.map(({ width }) => width);
  const first =
    chips.length - rowPlaces(widths.toReversed(), context.width - ELLIPSIS_WIDTH).length;
  return (
    <g transform={`translate(${first > 0 ? ELLIPSIS_WIDTH : 0} 40)`}>
      {first > 0 && <Label x={-ELLIPSIS_WIDTH} y={10} text="…" />}
      {rowPlaces(widths.slice(first), context.width).map((x, i) => {
        const { order, text, caption, width, state, key, revision } = elementAt(chips, first + i);
        const { tone, look } = EVENT_LOOKS[state];
        return (
          <g key={order} data-tone={tone} data-state={state}>
            <KeyChip
              x={x}
              y={0}
              width={width}
              text={text}
              look={look}
              {...marks(context, { key, revision })}
            />
            <Label x={x + width / 2} y={36} anchor="middle" text={caption} />
          </g>
        );
      })}
    </g>
  );
}

export function watchesCard(
  { watches, compactRevision }: Extract<ObjectView, { type: 'watches' }>,
  context: CardContext,
): ObjectCard {
  const { words } = context;
  if (watches.length === 0)
    return remarkCard(words.titles.watches, words.none, context, ROW_HEIGHT);
  const rows = watches.slice(-WATCHES_MAX).map((watch, i) => ({ watch, y: i * (ROW_HEIGHT + 8) }));
  const compaction = compactRevision > 0 ? words.watch.compaction(compactRevision) : undefined;
  const room = context.width - 38;
  return {
    title: words.titles.watches,
    note: watches.length > WATCHES_MAX ? words.more : compaction,
    height: rows.length * (ROW_HEIGHT + 8) - 8,
    body: rows.map(({ watch, y }) => (
      <g key={y} transform={`translate(0 ${y})`}>
        <g
          data-tone={
            (watch.state === 'open' && !watch.fault) || watch.state === 'closed'
              ? 'quiet'
              : 'failure'
          }
          {...marks(context, { client: watch.client })}
        >
          <Icon name="watch" x={0} y={1} size={30} />
          {watch.state !== 'open' && <path className="object-line" d="M3 29L27 3" />}
          <Label
            x={38}
            y={7}
            room={room}
            isBold
            tone="plain"
            text={
              words.watch.title(clientText(watch, words), watch.key) +
              (watch.fault ? words.watch.from(watch.fault.revision) : '')
            }
          />
          <Label
            x={38}
            y={25}
            room={room}
            isBold={watch.state !== 'open' || watch.fault !== undefined}
            text={watchStatus(watch, words)}
          />
        </g>
        {eventRow(watch.events, context)}
      </g>
    )),
  };
}
