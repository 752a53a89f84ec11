/** Plain data that describes a picture to the worker that paints it. */

/** A color is undefined if it paints nothing. */
export interface Paint {
  readonly fill: string | undefined;
  readonly stroke: string | undefined;
  /** These include the opacity of the element and its ancestors. */
  readonly fillOpacity: number;
  readonly strokeOpacity: number;
  readonly isStrokeFirst: boolean;
  readonly dashes: readonly number[];
  readonly line: Pick<CanvasRenderingContext2D, 'lineWidth' | 'lineCap' | 'lineJoin'>;
  readonly text: Pick<CanvasRenderingContext2D, 'font' | 'textAlign'>;
}

export type Shape =
  | readonly [tag: 'path', d: string]
  | readonly [tag: 'circle', r: number]
  | readonly [tag: 'rect', x: number, y: number, width: number, height: number, rx: number]
  | readonly [tag: 'text', x: number, y: number, text: string];

/** `paint` is an index into the canvas's paints, and `transform` has the syntax of SVG. */
export type PaintedShape = readonly [paint: number, transform: string, shape: Shape];

/** A part of a drawing, in its coordinates. */
export type Area = Readonly<Record<'left' | 'top' | 'width' | 'height', number>>;

export interface Picture {
  readonly area: Area;
  /** Device pixels per unit. */
  readonly scale: number;
  readonly shapes: readonly PaintedShape[];
  /** These stay transparent. */
  readonly holes: readonly Shape[];
}

/** A request about the canvas with an ID. */
export type PainterRequest = { readonly id: number } & (
  | { readonly type: 'open'; readonly canvas: OffscreenCanvas }
  | { readonly type: 'close' }
  /** Sets the paint at an index. */
  | { readonly type: 'define'; readonly index: number; readonly paint: Paint }
  /** `picture` is JSON, which is faster to compare and to send. */
  | { readonly type: 'paint'; readonly picture: string }
  /** Asks for an answer with the ID once the pictures so far are on their way to the screen. */
  | { readonly type: 'confirm' }
);
