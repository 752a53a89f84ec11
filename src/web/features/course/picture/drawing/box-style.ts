import type { CSSProperties } from 'react';
import type { Box } from '#web/features/cluster/drawing/cluster-view-shape.ts';

/** Returns the style that places an absolutely positioned element in a box. */
export const boxStyle = ({ left, top, right, bottom }: Box): CSSProperties => ({
  left,
  top,
  width: right - left,
  height: bottom - top,
});
