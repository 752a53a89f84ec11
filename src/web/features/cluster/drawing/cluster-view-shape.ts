/** Shape types shared by the ring, its labels and the clients. */

import type { MemberView } from '#protocol/frame.ts';
import { round, type Point } from '#web/shared/drawing/point.ts';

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

/** The lines of a member's label. A line is undefined if there is no room for it. */
export interface LabelLayout {
  /** The space reserved for the text, whatever the member's state is. */
  readonly box: Box;
  readonly name: LabelPlace;
  readonly role: LabelPlace | undefined;
  readonly indexes: LabelPlace | undefined;
  /** Faults and a missing quorum. */
  readonly warnings: LabelPlace | undefined;
  /** The hit area of the Kill or Restart button. */
  readonly button: Box | undefined;
}

/** A position on the ring. It does not depend on the state of the member that occupies it. */
export interface MemberSlot {
  readonly place: Point;
  readonly radius: number;
  readonly label: LabelLayout;
  /** Offset from the member to the base of its crown. */
  readonly crown: Point;
}

export interface MemberShape extends MemberSlot {
  readonly member: MemberView;
}

export type MemberDisc = Pick<MemberShape, 'member' | 'place' | 'radius'>;

/** Gap between a disc and the ends of links and messages, which leaves room for the role ring. */
export const RING_GAP = 11;

/** Returns the offset of a crown directly above a disc. */
export const crownAbove = (radius: number): Point => ({ x: 0, y: round(-radius - RING_GAP) });
