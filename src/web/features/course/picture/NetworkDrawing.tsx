/** Draws the links of a lesson's picture, and the cuts in them. */

import { memo, type JSX } from 'react';
import type { LessonHighlight } from '#protocol/lesson-picture.ts';
import { between } from '#web/shared/drawing/point.ts';
import type { LinkShape } from '#web/features/cluster/drawing/link-shapes.ts';
import { OneWay } from '#web/features/cluster/drawing/OneWay.tsx';
import { highlightProps } from '#web/features/course/highlight.ts';
import type { PictureScene } from '#web/features/course/picture/drawing/picture-scene.ts';

const ends = ({ a, b }: LinkShape) => ({ x1: a.x, y1: a.y, x2: b.x, y2: b.y });
const keyOf = ({ from, to }: LinkShape): string => `${from} ${to}`;

function CutMark({ link }: { readonly link: LinkShape }): JSX.Element {
  const { x, y } = between(link.a, link.b, 0.5);
  return <path className="msg-cross" d={`M${x - 6} ${y - 6}l12 12m0 -12l-12 12`} />;
}

export const NetworkDrawing = memo(function NetworkDrawing({
  scene: { links, cuts },
  highlights,
}: {
  readonly scene: PictureScene;
  readonly highlights: readonly LessonHighlight[];
}): JSX.Element {
  const broken = links.filter(({ severed, oneWay }) => severed || oneWay !== undefined);
  return (
    <>
      <g className={cuts.length > 0 ? 'picture-partitioned' : undefined}>
        {links.map((link) => (
          <line
            key={keyOf(link)}
            className={`link${link.severed ? ' link-severed' : ''}${link.idle ? ' link-idle' : ''}`}
            {...ends(link)}
          />
        ))}
      </g>
      {broken.length > 0 && (
        <g
          className="picture-cuts"
          {...highlightProps(highlights, ({ kind }) => kind === 'partition')}
        >
          {cuts.map((path) => (
            <g key={path}>
              <path className="picture-glow" d={path} />
              <g className="cut">
                <path d={path} />
              </g>
            </g>
          ))}
          {cuts.length === 0 &&
            broken.map((link) => (
              <g key={keyOf(link)}>
                <line className="picture-glow" {...ends(link)} />
                {link.severed ? <CutMark link={link} /> : <OneWay link={link} />}
              </g>
            ))}
        </g>
      )}
    </>
  );
});
