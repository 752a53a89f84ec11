/**
 * Shows the parts of an SVG drawing that move on every animation frame. In the document, each move
 * would make the browser restyle, lay out and paint, which takes most of a slow laptop's frame.
 */

import { useEffect, useLayoutEffect, useRef, useState, type JSX, type RefObject } from 'react';
import { flattenSvg } from '#web/shared/canvas/flatten-svg.ts';
import type { Area, Picture, Shape } from '#web/shared/canvas/picture.ts';
import { painter, type Painter } from '#web/shared/canvas/painter.ts';
import { createStyleTree, type StyleNode } from '#web/shared/canvas/svg-styles.ts';
import { useAppState, usePage } from '#web/shared/hooks/playground-context.ts';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';
import type { MotionControls } from '#web/shared/hooks/use-motion.ts';
import { stepOfMotion } from '#web/shared/hooks/use-now.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';

interface MotionCanvasProps extends MotionControls {
  /** The part of the drawing that the canvas covers, from the corner of a positioned ancestor. */
  readonly area: Area;
  /** The drawing's own zoom. */
  readonly zoom?: number;
  /** The speed of a drawing that changes only with the time and with a render. */
  readonly pixelsPerMicro?: number;
  /** Returns an `svg` element for a time (µs), within the limits of `flattenSvg`. */
  readonly draw: (now: number) => JSX.Element;
  /** Returns the parts of the drawing that the canvas must not paint over. */
  readonly holes?: () => readonly Shape[];
}

interface Surface extends Painter {
  readonly id: number;
  readonly canvas: HTMLCanvasElement;
}

/** Beyond this pinch zoom, a sharp canvas would be too large. */
const PINCH_MAX = 2;

let lastId = 0;

/** Adds a canvas to an element. React cannot own it, because it can be handed over only once. */
function useSurface(parent: RefObject<HTMLElement | null>): Surface | undefined {
  const [surface, setSurface] = useState<Surface>();
  useEffect(() => {
    const [id, canvas] = [++lastId, document.createElement('canvas')];
    const controller = new AbortController();
    const remove = (): void => {
      controller.abort();
      canvas.remove();
      setSurface(undefined);
    };
    parent.current?.append(canvas);
    const opened = painter.then((started) => {
      started.send({ type: 'open', id, canvas: canvas.transferControlToOffscreen() });
      started.onFailure(remove, controller.signal);
      if (!controller.signal.aborted) setSurface({ ...started, id, canvas });
      return started;
    });
    // If the worker fails to start, the SVG keeps drawing.
    opened.catch(() => undefined);
    return () => {
      remove();
      opened.then(
        ({ send }) => send({ type: 'close', id }),
        () => undefined,
      );
    };
  }, [parent]);
  return surface;
}

export function MotionCanvas(props: MotionCanvasProps): JSX.Element {
  const { area, zoom = 1, pixelsPerMicro, draw, isActive, onPainted } = props;
  const { ticker } = usePage();
  const ref = useRef<HTMLDivElement>(null);
  const surface = useSurface(ref);
  const styles = useRef<StyleNode>(undefined);
  const totalZoom = useRef(1);
  const sent = useRef('');
  // A forced palette overrides the theme.
  const palette = [
    useMedia('(forced-colors: active)'),
    useMedia('(prefers-color-scheme: dark)'),
  ].join();
  const styleKey = useAppState(({ theme, language, mode }) => `${theme} ${language} ${mode}`);
  useLayoutEffect(() => {
    if (surface === undefined) return;
    const { id, canvas, send } = surface;
    styles.current = createStyleTree(canvas, (index, paint) =>
      send({ type: 'define', id, index, paint }),
    );
    totalZoom.current = boxInWindow(canvas).zoom;
    sent.current = '';
    // Media queries can change the styles and the zoom, and then they resize the drawing too.
  }, [surface, styleKey, palette, zoom, area.width, area.height]);
  useLayoutEffect(() => {
    if (surface === undefined) return undefined;
    let drawnStep: number | undefined;
    const paint = (): void => {
      const step = pixelsPerMicro && stepOfMotion(ticker.now(), pixelsPerMicro);
      if (step !== undefined && step === drawnStep) return;
      drawnStep = step;
      const shapes =
        isActive && styles.current ? flattenSvg(draw(ticker.now()), styles.current) : [];
      const scale =
        devicePixelRatio * totalZoom.current * Math.min(PINCH_MAX, visualViewport?.scale ?? 1);
      const holes = props.holes?.() ?? [];
      const picture = JSON.stringify({ area, scale, shapes, holes } satisfies Picture);
      if (picture !== sent.current) surface.send({ type: 'paint', id: surface.id, picture });
      sent.current = picture;
    };
    return isActive ? ticker.beforePaint(paint) : paint();
  });
  useLayoutEffect(() => {
    if (surface === undefined || !isActive) return undefined;
    const { id, send, onConfirm } = surface;
    const controller = new AbortController();
    onConfirm((confirmed) => {
      if (confirmed === id) onPainted(true);
    }, controller.signal);
    const leave = ticker.beforePaint(() => {
      leave();
      // After this frame's picture.
      queueMicrotask(() => send({ type: 'confirm', id }));
    });
    return () => {
      leave();
      controller.abort();
      onPainted(false);
    };
  }, [surface, isActive, onPainted, ticker]);
  return (
    <div ref={ref} className="motion-canvas" data-active={isActive} style={{ ...area, zoom }} />
  );
}
