/** Draws a member's name, role, indexes and warnings. */

import { memo, type JSX } from 'react';
import { fontSizes, truncate } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { LabelLayout, LabelPlace } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import type { RingLayout } from '#web/features/cluster/drawing/ring-layout.ts';

/** Everything but the layout is text, so the label renders only when its text changes. */
interface MemberLabelProps {
  readonly ring: RingLayout;
  readonly label: LabelLayout;
  readonly name: string;
  readonly role: string;
  readonly isDown: boolean;
  readonly indexes: string;
  /** Faults and a missing quorum, or an empty string. */
  readonly warnings: string;
}

/** Indexes with more digits than this in total are condensed to fit. */
const DIGITS_MAX = { normal: 8, large: 7 } as const;

const at = ({ x, y, anchor }: LabelPlace) => ({ x, y, textAnchor: anchor });

export const MemberLabel = memo(function MemberLabel({
  ring,
  label,
  name,
  role,
  isDown,
  indexes,
  warnings,
}: MemberLabelProps): JSX.Element {
  const fonts = fontSizes(ring.largeText);
  const width = label.box.right - label.box.left;
  // Without a line of its own, a warning replaces the role, which the ring and crown also show.
  const warningPlace = warnings === '' ? undefined : (label.warnings ?? label.role);
  const isLong =
    indexes.replaceAll(/\D/g, '').length > DIGITS_MAX[ring.largeText ? 'large' : 'normal'];
  return (
    <>
      <text className="member-name" {...at(label.name)}>
        {truncate(name, fonts.name, ring.nameWidth)}
      </text>
      {label.role !== undefined && label.role !== warningPlace && (
        <text className={isDown ? 'member-role member-down' : 'member-role'} {...at(label.role)}>
          {role}
        </text>
      )}
      {label.indexes !== undefined && (
        <text
          className="member-indexes"
          {...at(label.indexes)}
          {...(isLong ? { textLength: width, lengthAdjust: 'spacingAndGlyphs' } : {})}
        >
          {indexes}
        </text>
      )}
      {warningPlace !== undefined && (
        <text className="member-faults" {...at(warningPlace)}>
          {truncate(warnings, fonts.line, width)}
        </text>
      )}
    </>
  );
});
