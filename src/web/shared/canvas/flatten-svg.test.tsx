import type { ReactNode } from 'react';
import { expect, it } from 'vitest';
import { flattenSvg } from '#web/shared/canvas/flatten-svg.ts';
import type { StyleNode } from '#web/shared/canvas/svg-styles.ts';

/** Flattens a drawing, and names each paint by the path to its element. */
function flatten(drawing: ReactNode) {
  const paths: string[] = [];
  const nodeAt = (path: string): StyleNode => ({
    child: (tag, { className }) => nodeAt(`${path} ${tag}${className ? `.${className}` : ''}`),
    paint: () => paths.push(path.trim()) - 1,
  });
  return flattenSvg(drawing, nodeAt('')).map(([paint, ...rest]) => [paths[paint], ...rest]);
}

const Count = ({ count }: { count: number }) => <text x={13}>×{count}</text>;

it('lists the shapes in painting order, with the classes and transforms around them', () => {
  expect(
    flatten(
      <svg>
        <g className="msg" transform="translate(1 2)">
          <title>not painted</title>
          {[3, 4].map((r) => (
            <circle key={r} r={r} />
          ))}
          <>
            <path className="arrow" transform="rotate(90)" d="M0 0H9" />
            <Count count={0} />
          </>
        </g>
        {undefined}
        <rect y={-2} width={3} height={28} rx={1.5} />
      </svg>,
    ),
  ).toEqual([
    ['svg g.msg circle', 'translate(1 2)', ['circle', 3]],
    ['svg g.msg circle', 'translate(1 2)', ['circle', 4]],
    ['svg g.msg path.arrow', 'translate(1 2)rotate(90)', ['path', 'M0 0H9']],
    ['svg g.msg text', 'translate(1 2)', ['text', 13, 0, '×0']],
    ['svg rect', '', ['rect', 0, -2, 3, 28, 1.5]],
  ]);
});

it('refuses a shape that it would have to leave out', () => {
  expect(() => flatten(<line x2={5} />)).toThrow('cannot paint <line> on a canvas');
});
