import type { JSX } from 'react';
import type { SideShade } from '#web/features/cluster/drawing/shades/side-shades.ts';

/** Shades the sides of a partition that no line can separate. */
export function SideShades({ shades }: { readonly shades: readonly SideShade[] }): JSX.Element {
  return (
    <>
      {shades.map(({ discs, path }, side) => (
        <g key={side} className={`side-shade side-shade-${side % 3}`}>
          <path d={path} />
          {discs.map(({ x, y, radius }, at) => (
            <circle key={at} cx={x} cy={y} r={radius} />
          ))}
        </g>
      ))}
    </>
  );
}
