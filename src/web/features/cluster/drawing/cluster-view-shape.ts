/** Shape types shared by the ring, its labels and the clients. */

import type { MemberView } from '#protocol/frame.ts';
import type { Point } from '#web/shared/drawing/point.ts';

/** A rectangle, in pixels. */
export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** Position and anchor of a line of text. */
export interface LabelPlace extends Point {
  readonly anchor: 'start' | 'middle' | 'end';
}

/** The space reserved for a member's label, whatever the member's state is. */
export interface LabelLayout {
  readonly box: Box;
  /** `middle` for a label below its member. */
  readonly anchor: LabelPlace['anchor'];
  /** The hit area of the Kill or Restart button. */
  readonly button: Box | undefined;
}

/** A position on a ring. It does not depend on the state of the member that occupies it. */
export interface MemberSlot {
  readonly place: Point;
  readonly radius: number;
  readonly label: LabelLayout;
  /** The crown's angle, in degrees clockwise from the top. It leans if something is in the way. */
  readonly tilt: number;
}

export interface MemberDisc extends Pick<MemberSlot, 'place' | 'radius'> {
  readonly member: MemberView;
}

/** Distance from a disc to the outer edge of its role ring, in pixels. */
export const RING_WIDTH = 7;

/** Gap between a disc and the ends of links and messages, which leaves room for the role ring. */
export const RING_GAP = 9;
