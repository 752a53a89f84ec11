/** Shape types shared by the scene, client placement and label boxes. */

import type { MemberView } from '#protocol/frame.ts';
import { round, type Point } from '#web/shared/drawing/point.ts';

/** Position and anchor of a label. */
export interface LabelPlace extends Point {
  readonly anchor: 'start' | 'middle' | 'end';
}

export interface MemberShape {
  readonly member: MemberView;
  readonly place: Point;
  readonly radius: number;
  readonly label: LabelPlace;
  /** Offset from the member to the base of its crown. */
  readonly crown: Point;
}

/** Gap between a disc and the ends of links and messages, which leaves room for the role ring. */
export const RING_GAP = 11;

/** Returns the offset of a crown directly above a disc. */
export const crownAbove = (radius: number): Point => ({ x: 0, y: round(-radius - 13) });
