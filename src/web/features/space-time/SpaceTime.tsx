/**
 * Space-time diagram in the cluster view. Refetches the history as time advances. Supports zooming
 * and panning by wheel, pinch, drag and keyboard.
 */

import {
  useLayoutEffect,
  useMemo,
  useState,
  type JSX,
  type KeyboardEvent,
  type MouseEvent,
} from 'react';
import { selectedMember } from '#protocol/selection.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import { SpaceTimeDrawing } from '#web/features/space-time/drawing/SpaceTimeDrawing.tsx';
import {
  FLIGHT_GROUPS,
  type FlightFilter,
} from '#web/features/space-time/drawing/space-time-flights.ts';
import {
  axisOf,
  minDiagramHeight,
  SPACE_TIME_LEFT,
  SPACE_TIME_RIGHT,
  spaceTimeScene,
} from '#web/features/space-time/drawing/space-time-scene.ts';
import { clientName } from '#web/shared/text/client-name.ts';
import { useHistory } from '#web/features/space-time/use-history.ts';
import { SPAN, useGestures, type VisibleWindow } from '#web/features/space-time/use-shown-time.ts';
import { useKeyAfterClick } from '#web/shared/commands/pointer-focus.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { pointOn } from '#web/shared/hooks/pointer-position.ts';
import type { Size } from '#web/shared/hooks/use-size.ts';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

const ZOOM = 1.6;
/** Below this width (px), the diagram's toolbar moves under the other controls. */
const TOOLS_BESIDE = 980;
/** The most that the toolbar takes above the diagram, in px. */
const TOOLS_HEIGHT = 52;

interface FilterProps {
  readonly filter: FlightFilter;
  readonly onFilter: (filter: FlightFilter) => void;
}

function Filters({ filter, onFilter }: FilterProps): JSX.Element {
  const messages = useMessages();
  return (
    <>
      <Select
        isCompact
        aria-label={messages.views.messages}
        value={filter.group}
        options={FLIGHT_GROUPS.map((group) => [group, messages.views.groups[group]])}
        onChange={(group) => onFilter({ ...filter, group })}
      />
      <input
        className="space-time-search"
        type="search"
        aria-label={messages.views.search}
        placeholder={messages.views.search}
        value={filter.text}
        {...VERBATIM}
        onChange={(event) => {
          onFilter({ ...filter, text: event.target.value });
        }}
      />
    </>
  );
}

interface SpaceTimeProps {
  readonly size: Size;
  /** Receives the height that the toolbar and the lanes need, in px. */
  readonly onMinHeight: (height: number) => void;
}

export function SpaceTime({ size, onMinHeight }: SpaceTimeProps): JSX.Element {
  const messages = useMessages();
  const { select, point, openMenu, seek } = useActions();
  const only = useAppState(
    (state) =>
      selectedMember(state.selected) ??
      (state.selected?.type === 'client' ? state.selected.name : undefined),
  );
  const chosen = useAppState((state) =>
    state.selected?.type === 'message' ? state.selected.id : undefined,
  );
  const related = useAppState((state) => state.related);
  const [shownTime, setShownTime] = useState<VisibleWindow>({ span: SPAN.first, endAt: undefined });
  const [asked, setAsked] = useState<FlightFilter>({ only: undefined, group: 'all', text: '' });
  const known = useHistory(asked.group === 'heartbeat');
  const { width } = size;
  const narrow = width < TOOLS_BESIDE;
  const needed = known === undefined ? 0 : minDiagramHeight(known.history);
  useLayoutEffect(() => onMinHeight(TOOLS_HEIGHT + needed), [onMinHeight, needed]);
  const height = Math.max(
    110,
    size.height - (narrow ? 108 : 56),
    Math.min(needed, size.height - TOOLS_HEIGHT),
  );
  const axis = useMemo(
    () => (known === undefined ? undefined : axisOf(known.history, known.now)),
    [known],
  );
  const length = axis?.length ?? 0;
  const end =
    axis === undefined || shownTime.endAt === undefined ? length : axis.drawn(shownTime.endAt);
  const scene = useMemo(
    () =>
      known === undefined || axis === undefined
        ? undefined
        : spaceTimeScene(
            known.history,
            {
              now: known.now,
              span: shownTime.span,
              end,
              filter: { ...asked, only },
              width,
              height,
            },
            axis,
          ),
    [known, axis, shownTime.span, end, asked, only, width, height],
  );
  const plot = Math.max(50, width - SPACE_TIME_LEFT - SPACE_TIME_RIGHT);
  const gestures = useGestures(
    { plot, length, end, instant: axis?.instant ?? (() => 0) },
    shownTime,
    setShownTime,
  );
  // A dragged diagram returns to the present along with the run.
  useKeyAfterClick('End', gestures.toPresent);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.target !== event.currentTarget)
      return;
    const acts: Readonly<Record<string, () => void>> = {
      ArrowLeft: () => gestures.pan(-0.2),
      ArrowRight: () => gestures.pan(0.2),
      PageUp: () => gestures.pan(-0.9),
      PageDown: () => gestures.pan(0.9),
      '+': () => gestures.by(1 / ZOOM),
      '=': () => gestures.by(1 / ZOOM),
      '-': () => gestures.by(ZOOM),
      End: gestures.toPresent,
      Home: () => gestures.pan(-1e6),
    };
    const act = acts[event.key];
    if (act === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    act();
  };
  const flightOf = (target: EventTarget | null): number | undefined => {
    const text =
      target instanceof Element
        ? target.closest('[data-flight]')?.getAttribute('data-flight')
        : undefined;
    return text === undefined || text === null ? undefined : Number(text);
  };
  const onDoubleClick = (event: MouseEvent): void => {
    const { x } = pointOn(event, event.currentTarget);
    if (scene !== undefined && x >= SPACE_TIME_LEFT) seek(scene.scale.instant(x));
  };
  return (
    <div className="space-time-view">
      <div className="space-time-tools" role="toolbar" aria-label={messages.spaceTime.title}>
        <Filters filter={asked} onFilter={setAsked} />
        <Button
          variant="icon"
          aria-label={messages.spaceTime.zoomOut}
          onClick={() => {
            gestures.by(ZOOM);
          }}
        >
          −
        </Button>
        <Button
          variant="icon"
          aria-label={messages.spaceTime.zoomIn}
          onClick={() => {
            gestures.by(1 / ZOOM);
          }}
        >
          +
        </Button>
        <Button
          variant="text"
          disabled={shownTime.endAt === undefined}
          onClick={gestures.toPresent}
        >
          {messages.views.follow}
        </Button>
      </div>
      {scene !== undefined && (
        <div
          className="space-time-ground"
          role="region"
          tabIndex={0}
          aria-label={messages.views.panned}
          onKeyDown={onKeyDown}
          onClick={(event) => {
            const id = flightOf(event.target);
            if (id !== undefined) select({ type: 'message', id });
          }}
          onContextMenu={(event) => {
            const id = flightOf(event.target);
            if (id === undefined) return;
            event.preventDefault();
            openMenu({ type: 'message', id }, event.clientX, event.clientY);
          }}
          onDoubleClick={onDoubleClick}
          onPointerOver={(event) => {
            const id = flightOf(event.target);
            point(id === undefined ? undefined : { type: 'message', id });
          }}
          onPointerLeave={() => {
            point(undefined);
          }}
        >
          <SpaceTimeDrawing
            scene={scene}
            messages={messages}
            nameOf={(lane) => clientName(lane, messages)}
            drawingRef={gestures.ref}
            chosen={chosen}
            related={related}
          />
        </div>
      )}
    </div>
  );
}
