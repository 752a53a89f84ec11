/** Connects the layer of messages and tallies to the live run. */

import { useMemo, useRef, type JSX, type RefObject } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { PlaygroundState } from '#web/store/state.ts';
import { labelsAt } from '#protocol/example-labels.ts';
import type { MessageView } from '#protocol/frame.ts';
import {
  useActions,
  useAppState,
  useMessages,
  usePage,
} from '#web/shared/hooks/playground-context.ts';
import { useHoverHighlight } from '#web/shared/hooks/use-hover-highlight.ts';
import { useNow } from '#web/shared/hooks/use-now.ts';
import type { PartProps } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import {
  FlightLayer,
  type FlightHandle,
  type FlightLayerProps,
} from '#web/features/cluster/drawing/flight/FlightLayer.tsx';
import { recentLosses, withFailure } from '#web/features/cluster/drawing/flight/feed-marks.ts';

interface LiveProps
  extends
    Pick<FlightLayerProps, 'scene'>,
    Partial<Omit<FlightLayerProps, 'scene' | 'now' | 'ref'>> {
  readonly handle?: RefObject<FlightHandle | null>;
  /** Set while a canvas shows the messages, which it draws through `handle`. */
  readonly omitsMessages?: boolean;
}

const NONE = [] as const;

/** Selects the parts of a frame that the layer draws. Most frames change none of them. */
const flightsOf = ({ frame }: PlaygroundState, omitsMessages: boolean) =>
  frame && {
    messages: omitsMessages ? NONE : frame.messages,
    crowd: omitsMessages ? NONE : frame.crowd,
    tallies: frame.tallies,
    playing: frame.playing,
    rate: omitsMessages ? 0 : frame.rate,
  };

/** Draws the current frame on every animation frame. The props replace the frame's own data. */
export function LiveFlights({
  handle,
  omitsMessages = false,
  ...props
}: LiveProps): JSX.Element | undefined {
  const words = useMessages();
  const { ticker } = usePage();
  const frame = useAppState(useShallow((state) => flightsOf(state, omitsMessages)));
  const feed = useAppState((state) => state.feed);
  const losses = useMemo(() => recentLosses(feed), [feed]);
  const kept = useAppState(
    (state) =>
      labelsAt(state.lesson?.illustration, state.frame?.now ?? 0).findLast(({ tally }) => tally)
        ?.tally,
  );
  const live = props.tallies ?? frame?.tallies;
  const counted = useMemo(
    () => (kept ? [...(live ?? []).filter(({ member }) => member !== kept.member), kept] : live),
    [live, kept],
  );
  const tallies = useMemo(() => counted?.map((each) => withFailure(each, feed)), [counted, feed]);
  const ownHandle = useRef<FlightHandle>(null);
  const ref = handle ?? ownHandle;
  const now = useNow((props.messages ?? frame?.messages ?? []).length > 0, ref);
  if (frame === undefined) return undefined;
  const { messages, crowd, playing, rate } = frame;
  return (
    <FlightLayer
      {...{ words, now, messages, crowd, losses }}
      rate={playing ? rate : undefined}
      // Nothing moves in a paused frame, so it shows the true positions even with reduced motion.
      still={playing && ticker.still()}
      ref={ref}
      {...props}
      tallies={tallies}
    />
  );
}

/** A message's hit area for hover, click and the context menu. */
function MessageHit({ shape: { id }, children }: PartProps<MessageView>): JSX.Element {
  const { select, openMenu } = useActions();
  const pointing = useHoverHighlight({ type: 'message', id });
  return (
    <g
      data-hit="message"
      className="message-hit"
      onClick={() => select({ type: 'message', id })}
      onContextMenu={(event) => {
        event.preventDefault();
        event.stopPropagation();
        openMenu({ type: 'message', id }, event.clientX, event.clientY);
      }}
      {...pointing}
    >
      {children}
    </g>
  );
}

/** Adds selection and menus, and marks the causes and effects of the selected item. */
export function InteractiveFlights(
  props: Pick<LiveProps, 'scene' | 'handle' | 'omitsMessages'>,
): JSX.Element {
  const { causes, effects } = useAppState((state) => state.related);
  const selected = useAppState((state) =>
    state.selected?.type === 'message' ? state.selected.id : undefined,
  );
  return (
    <LiveFlights
      {...props}
      Message={MessageHit}
      emphasisOf={(id) =>
        id === selected
          ? 'selected'
          : causes.has(id)
            ? 'cause'
            : effects.has(id)
              ? 'effect'
              : 'none'
      }
    />
  );
}
