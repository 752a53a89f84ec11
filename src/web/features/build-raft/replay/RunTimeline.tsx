/** The playback controls and the timeline of a run on a student's code. */

import { useCallback, useEffect, useMemo, useRef, type JSX } from 'react';
import { elementAt } from '#base/assert.ts';
import { englishRunViewer } from '#i18n/en/run-viewer.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import { toMicros } from '#web/features/build-raft/replay/drawing/member-views.ts';
import { positionAt, type RunIndex } from '#web/features/build-raft/replay/drawing/run-index.ts';
import { timelineItems } from '#web/features/build-raft/replay/drawing/timeline-items.ts';
import type { Playback, Speed } from '#web/features/build-raft/replay/use-playback.ts';
import {
  coarseTimes,
  timelineScene,
  timeScale,
} from '#web/features/timeline/drawing/timeline-scene.ts';
import { TimelineDrawing } from '#web/features/timeline/drawing/TimelineDrawing.tsx';
import { TransportIcon } from '#web/features/timeline/drawing/TransportIcon.tsx';
import { useScrubbing } from '#web/features/timeline/use-scrubbing.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';

interface RunTimelineProps {
  readonly index: RunIndex;
  readonly playback: Playback;
  /** The end of the run, in virtual ms. */
  readonly end: number;
  /** Markers for things that are not events. */
  readonly marks: readonly TimelineItem[];
  readonly isViolated: boolean;
  readonly isGrowing: boolean;
}

/** The shortest time range shown, in µs. */
const SPAN_MIN = 100_000;
/** Room for the label of the violation's marker, in px. */
const END_ROOM = 64;

const SPEED_NAMES: readonly Speed[] = ['slow', 'normal', 'fast', 'fastest'];

function Slider({
  index,
  playback,
  end,
  marks,
  isViolated,
  isGrowing,
  width,
}: RunTimelineProps & { readonly width: number }): JSX.Element {
  const messages = useMessages();
  const text = useMessages(englishRunViewer);
  const { members, events, gapsAfter } = index;
  const [head, now] = [toMicros(end), toMicros(playback.now)];
  const items = useMemo((): readonly TimelineItem[] => {
    const at = toMicros(elementAt(events, events.length - 1).at);
    const violation = { type: 'mark', kind: 'violation', at, label: '' } as const;
    const gaps = events
      .filter(({ id }) => gapsAfter?.includes(id) === true)
      .map((last): TimelineItem => ({
        type: 'mark',
        kind: 'command',
        at: toMicros(last.at),
        label: text.gap,
      }));
    return [
      ...timelineItems({ members, events, gapsAfter }),
      ...gaps,
      ...marks,
      ...(isViolated ? [violation] : []),
    ];
  }, [members, events, gapsAfter, marks, isViolated, text.gap]);
  const [coarseHead, coarseNow] = isGrowing ? coarseTimes(head, now) : [head, 0];
  const scene = useMemo(() => {
    // A finished run fills the timeline, however short or long it is.
    const whole = timeScale([0, Math.max(SPAN_MIN, coarseHead)], width - END_ROOM);
    return timelineScene(items, coarseNow, width, coarseHead, 0, [], isGrowing ? undefined : whole);
  }, [items, coarseNow, width, coarseHead, isGrowing]);
  // The playground checks guarantees, while this page speaks of rules.
  const labels = useMemo(() => {
    const { transport } = messages;
    const names = { ...transport.marks, violation: text.violationMark };
    return { ...messages, transport: { ...transport, marks: names } };
  }, [messages, text.violationMark]);
  const seek = useRef<(at: number) => void>(undefined);
  useEffect(() => {
    seek.current = (at) => playback.goTo(positionAt(index, at / toMicros(1)));
  });
  const ref = useScrubbing(
    (x) => scene.scale.invert(x),
    useCallback((at) => seek.current?.(at), []),
  );
  return (
    <div
      ref={ref}
      className="timeline-slider"
      role="slider"
      tabIndex={0}
      aria-label={messages.transport.scrub}
      aria-valuemin={1}
      aria-valuemax={events.length}
      aria-valuenow={playback.position + 1}
      aria-valuetext={text.position(playback.position + 1, events.length)}
      onKeyDown={playback.onKeyDown}
    >
      <TimelineDrawing scene={scene} messages={labels} now={now} head={head} />
    </div>
  );
}

export function RunTimeline(props: RunTimelineProps): JSX.Element {
  const { position, now, isPlaying, speed, setSpeed, toggle, goTo } = props.playback;
  const { transport } = useMessages();
  const text = useMessages(englishRunViewer);
  const [ref, { width }] = useSize<HTMLDivElement>();
  const playLabel = isPlaying ? transport.pause : text.play;
  return (
    <Card as="section" className="run-timeline" aria-label={transport.title}>
      <Row gap={6}>
        <Button
          size="square"
          aria-label={transport.stepBack}
          title={transport.stepBack}
          onClick={() => goTo(position - 1)}
        >
          <TransportIcon name="back" />
        </Button>
        <Button
          size="square"
          variant="primary"
          aria-label={playLabel}
          title={playLabel}
          onClick={toggle}
        >
          <TransportIcon name={isPlaying ? 'pause' : 'play'} />
        </Button>
        <Button
          size="square"
          aria-label={transport.step}
          title={transport.step}
          onClick={() => goTo(position + 1)}
        >
          <TransportIcon name="step" />
        </Button>
      </Row>
      <Select
        isCompact
        aria-label={transport.pace}
        value={speed}
        options={SPEED_NAMES.map((name) => [name, text.speeds[name]])}
        onChange={setSpeed}
      />
      <output className="run-clock" aria-live="off">
        {transport.now(toMicros(now))}
      </output>
      <div ref={ref} className="run-slider">
        {width > 0 && <Slider {...props} width={width} />}
      </div>
    </Card>
  );
}
