/** Encodes a GIF as its frames arrive. Each frame stores only the pixels that changed. */

import { GIFEncoder, nearestColorIndex } from 'gifenc';
import { elementAt } from '#base/assert.ts';
import { FRAMES_PER_SECOND } from '#protocol/clip.ts';
import type { ClipEncoder } from '#web/features/export/clip-encoder.ts';

/** One more index stands for an unchanged pixel. */
const COLORS_MAX = 255;
/** The disposal method that leaves a frame in place below the next one. */
const KEEP_FRAME = 1;
/** A color fills an area if it repeats this many pixels to the right and below. */
const AREA_PIXELS = 6;
/** Edge colors that differ by less than this in each channel are merged, for a smaller file. */
const EDGE_TOLERANCE = 20;

const channelsOf = (pixel: number): readonly number[] => [
  pixel & 255,
  (pixel >> 8) & 255,
  (pixel >> 16) & 255,
];

/**
 * Keeps the colors of areas exactly. A general quantizer averages similar colors, so a moving
 * message would leave a faint trail on the background.
 */
function paletteOf(
  counts: ReadonlyMap<number, number>,
  areas: ReadonlySet<number>,
): readonly (readonly number[])[] {
  const ranked = [...counts].toSorted((a, b) => b[1] - a[1]).map(([pixel]) => pixel);
  const palette = ranked.filter((pixel) => areas.has(pixel)).map(channelsOf);
  for (const color of ranked.map(channelsOf)) {
    const isNear = (known: readonly number[]): boolean =>
      known.every((value, i) => Math.abs(value - elementAt(color, i)) < EDGE_TOLERANCE);
    if (!palette.some(isNear)) palette.push(color);
  }
  return palette.slice(0, COLORS_MAX);
}

export function gifEncoder(): ClipEncoder {
  const gif = GIFEncoder();
  const areas = new Set<number>();
  let before: Int32Array | undefined;
  return {
    add: async (context, repeats) => {
      const { width, height } = context.canvas;
      const pixels = new Int32Array(context.getImageData(0, 0, width, height).data.buffer);
      const changed: number[] = [];
      for (let at = 0; at < pixels.length; at++) if (pixels[at] !== before?.[at]) changed.push(at);
      const counts = new Map<number, number>();
      for (const at of changed) {
        const pixel = pixels[at] ?? 0;
        counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
        if (
          pixel === pixels[at + 1] &&
          pixel === pixels[at + AREA_PIXELS] &&
          pixel === pixels[at + AREA_PIXELS * width]
        )
          areas.add(pixel);
      }
      const colors = paletteOf(counts, areas);
      const indexes = new Uint8Array(pixels.length).fill(colors.length);
      const nearest = new Map<number, number>();
      for (const at of changed) {
        const pixel = pixels[at] ?? 0;
        const index = nearest.get(pixel) ?? nearestColorIndex(colors, channelsOf(pixel));
        nearest.set(pixel, index);
        indexes[at] = index;
      }
      gif.writeFrame(indexes, width, height, {
        palette: [...colors, [0, 0, 0]],
        delay: (1000 * repeats) / FRAMES_PER_SECOND,
        transparent: before !== undefined,
        transparentIndex: colors.length,
        dispose: KEEP_FRAME,
      });
      before = pixels;
    },
    finish: async () => {
      gif.finish();
      return new Blob([gif.bytes()], { type: 'image/gif' });
    },
  };
}
