/** Turns the frames of a clip into a file. The encoders load on demand. */

import { FRAMES_PER_SECOND } from '#protocol/clip.ts';
import type { ClipRenderer, PictureOptions } from '#web/features/export/clip-renderer.tsx';
import { SLIDE } from '#web/features/export/Slide.tsx';
import { paintSvg, svgToPng } from '#web/features/export/standalone-svg.ts';

export const FORMATS = ['png', 'svg', 'gif', 'video'] as const;
export type ExportFormat = (typeof FORMATS)[number];

const WIDTHS = { gif: 1280, video: 1920 } as const;
/** The outcome stays for two seconds, so that it can be read before a GIF starts again. */
const HELD_FRAMES = 2 * FRAMES_PER_SECOND;

export const clipSeconds = ({ frameCount }: ClipRenderer): number =>
  (frameCount - 1 + HELD_FRAMES) / FRAMES_PER_SECOND;

interface EncodeOptions {
  readonly format: ExportFormat;
  readonly picture: PictureOptions;
  readonly signal: AbortSignal;
  /** Receives the finished share, from 0 to 1. */
  readonly onProgress: (share: number) => void;
}

/** Rejects once the signal is aborted. */
export async function encodeClip(
  { frameCount, draw }: ClipRenderer,
  { format, picture, signal, onProgress }: EncodeOptions,
): Promise<Blob> {
  if (format === 'png') return svgToPng(await draw(0, picture));
  if (format === 'svg') return new Blob([await draw(0, picture)], { type: 'image/svg+xml' });
  const canvas = document.createElement('canvas');
  const encoder =
    format === 'gif'
      ? (await import('#web/features/export/gif-encoder.ts')).gifEncoder()
      : await (await import('#web/features/export/video-encoder.ts')).videoEncoder(canvas);
  try {
    for (let index = 0; index < frameCount; index++) {
      const context = await paintSvg(
        await draw(index, picture),
        WIDTHS[format] / SLIDE.width,
        canvas,
      );
      await encoder.add(context, index + 1 === frameCount ? HELD_FRAMES : 1);
      signal.throwIfAborted();
      onProgress((index + 1) / frameCount);
    }
  } catch (error) {
    await encoder.cancel?.();
    throw error;
  }
  return encoder.finish();
}
