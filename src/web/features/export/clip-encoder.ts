/** The interface of the GIF and video encoders. */
export interface ClipEncoder {
  /** Appends the picture on a canvas, for the length of `repeats` frames. */
  readonly add: (context: CanvasRenderingContext2D, repeats: number) => Promise<void>;
  readonly finish: () => Promise<Blob>;
  /** Releases an encoder that will not finish. */
  readonly cancel?: () => Promise<void>;
}
