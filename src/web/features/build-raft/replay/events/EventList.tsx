/** The events of a run. Only the rows in view are rendered, because a run can have 100,000. */

import { memo, useId, useLayoutEffect, useState, type JSX } from 'react';
import { elementAt } from '#base/assert.ts';
import { englishRunViewer } from '#i18n/en/run-viewer.ts';
import { toMicros } from '#web/features/build-raft/replay/drawing/member-views.ts';
import {
  driftAt,
  lostFlights,
  type RunIndex,
} from '#web/features/build-raft/replay/drawing/run-index.ts';
import {
  describeChanges,
  describeEvent,
} from '#web/features/build-raft/replay/events/describe-event.ts';
import type { Playback } from '#web/features/build-raft/replay/use-playback.ts';
import { formatTime } from '#i18n/measure.ts';
import { describeUnsaved } from '#web/features/build-raft/replay/events/describe-storage.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';

interface EventListProps {
  readonly index: RunIndex;
  readonly playback: Playback;
  /** The IDs of the events that the explanation mentions. */
  readonly cited: ReadonlySet<number | undefined>;
}

/** The height of a row in px, and the number of rows rendered beyond each edge. */
const [ROW, SPARE] = [42, 3];

const Summary = memo(function Summary({
  index,
  position,
  isCited,
}: {
  readonly index: RunIndex;
  readonly position: number;
  readonly isCited: boolean;
}): JSX.Element {
  const messages = useMessages();
  const text = useMessages(englishRunViewer);
  const event = elementAt(index.events, position);
  const lost = lostFlights(index, position);
  const drift = driftAt(index, position);
  const sentence = describeEvent(event, text);
  const unsaved = describeUnsaved(index, position, text);
  const changes = messages.clauses([
    ...(index.gapsAfter?.includes(event.id) === true ? [text.gap] : []),
    ...(drift === undefined ? [] : [text.clock[drift.clock]]),
    ...(event.type === 'handler' ? describeChanges(event, text) : []),
    ...(unsaved === undefined ? [] : [unsaved]),
  ]);
  return (
    <>
      <span className="mono">{formatTime(toMicros(event.at))}</span>
      <span title={sentence}>{sentence}</span>
      <span>
        {isCited && (
          <span className="run-cited" role="img" aria-label={text.involved}>
            !
          </span>
        )}
      </span>
      <span className="quiet" title={changes}>
        {changes}
        {changes !== '' && lost.length > 0 && ' · '}
        {lost.length > 0 && <span className="run-lost">{text.lostCount(lost.length)}</span>}
      </span>
    </>
  );
});

export function EventList({ index, playback, cited }: EventListProps): JSX.Element {
  const text = useMessages(englishRunViewer);
  const id = useId();
  const [ref, { height }] = useSize<HTMLDivElement>();
  const [scrolled, setScrolled] = useState(0);
  const { position, goTo, onKeyDown } = playback;
  useLayoutEffect(() => {
    const list = ref.current;
    if (list === null) return;
    const top = position * ROW;
    list.scrollTop = Math.min(top, Math.max(list.scrollTop, top + ROW - height));
  }, [ref, position, height]);
  const first = Math.max(0, Math.floor(scrolled / ROW) - SPARE);
  const end = Math.min(index.events.length, Math.ceil((scrolled + height) / ROW) + SPARE);
  const inView = Array.from({ length: Math.max(0, end - first) }, (_, at) => first + at);
  return (
    <div
      ref={ref}
      className="run-events"
      role="listbox"
      tabIndex={0}
      aria-label={text.eventList}
      aria-activedescendant={`${id}-${position}`}
      onKeyDown={onKeyDown}
      onScroll={(event) => setScrolled(event.currentTarget.scrollTop)}
    >
      <div style={{ height: index.events.length * ROW }}>
        {(inView.includes(position) ? inView : [...inView, position]).map((at) => (
          <div
            key={at}
            id={`${id}-${at}`}
            role="option"
            aria-selected={at === position}
            aria-posinset={at + 1}
            aria-setsize={index.events.length}
            style={{ top: at * ROW, height: ROW }}
            onClick={() => goTo(at)}
          >
            <Summary
              index={index}
              position={at}
              isCited={cited.has(elementAt(index.events, at).id)}
            />
          </div>
        ))}
      </div>
    </div>
  );
}
