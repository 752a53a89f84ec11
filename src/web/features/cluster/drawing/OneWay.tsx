import type { JSX } from 'react';
import { between } from '#web/shared/drawing/point.ts';
import type { LinkShape } from '#web/features/cluster/drawing/link-shapes.ts';

/**
 * Marks a link that is cut in one direction with a bar, plus an arrow for the direction that still
 * works.
 */
export function OneWay({ link }: { readonly link: LinkShape }): JSX.Element | undefined {
  if (link.oneWay === undefined) return undefined;
  const [from, to] = link.oneWay === 'there' ? [link.a, link.b] : [link.b, link.a];
  const at = between(from, to, 0.78);
  const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  return (
    <path
      className="one-way"
      transform={`translate(${at.x.toFixed(1)} ${at.y.toFixed(1)}) rotate(${angle.toFixed(1)})`}
      d="M-9 -6L1 0L-9 6ZM5 -8V8"
    />
  );
}
