/** The legend and the partition marks of an exported diagram, which has no tooltips or timeline. */

import type { JSX } from 'react';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import { textWidth } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { MessageGlyph } from '#web/features/cluster/drawing/flight/MessageDrawing.tsx';
import type { SpaceTimeScene } from '#web/features/space-time/drawing/space-time-scene.ts';

const [ROW, FONT, GLYPH] = [24, 13, 14];
/** One row for partitions, and two for the legend. */
export const KEY_HEIGHT = 3 * ROW + 12;

interface DiagramKeyProps {
  readonly scene: SpaceTimeScene;
  readonly timeline: readonly TimelineItem[];
  readonly messages: LocaleMessages;
}

function Partitions({ scene, timeline, messages }: DiagramKeyProps): JSX.Element[] {
  const { domain, scale, height, width } = scene;
  const changes = timeline.flatMap((item) =>
    item.type === 'mark' && (item.kind === 'cut' || item.kind === 'heal') ? item : [],
  );
  return changes.flatMap(({ kind, at, label }, i) => {
    const from = Math.max(at, domain.from);
    const to = Math.min(changes[i + 1]?.at ?? Infinity, domain.to);
    if (kind !== 'cut' || to <= from) return [];
    const text = `${messages.transport.marks.cut} ${label}`;
    return (
      <g key={at} transform={`translate(0 ${height})`}>
        <path d={`M${scale.x(from)} -2v8H${scale.x(to)}v-8`} className="msg-cross" fill="none" />
        <text x={Math.min(scale.x(from), width - textWidth(text, FONT))} y={ROW}>
          {text}
        </text>
      </g>
    );
  });
}

/** Names the messages in the diagram. Kinds that share a shape share an item. */
function Shapes({ scene, messages }: DiagramKeyProps): JSX.Element[] {
  const { flights, bundles, left, width, height } = scene;
  const drawn = [...bundles, ...flights.map(({ form, flight: { kind } }) => ({ form, kind }))];
  const items = [...new Set(drawn.map(({ form }) => form))].map((form) => {
    const names = drawn.flatMap((each) => (each.form === form ? messages.kinds[each.kind] : []));
    return { glyph: <MessageGlyph form={form} />, text: [...new Set(names)].join(' / ') };
  });
  if (flights.some(({ flight }) => flight.lost))
    items.push({
      glyph: <path className="msg-cross" d="M-5 -5L5 5M-5 5L5 -5" />,
      text: messages.legend.lost,
    });
  const placed: JSX.Element[] = [];
  let [x, y] = [left, height + 2 * ROW];
  for (const { glyph, text } of items) {
    const room = 3 * GLYPH + textWidth(text, FONT);
    if (x + room > width) [x, y] = [left, y + ROW];
    placed.push(
      <g key={text} transform={`translate(${x} ${y})`}>
        {glyph}
        <text x={GLYPH} y={4}>
          {text}
        </text>
      </g>,
    );
    x += room;
  }
  return placed;
}

export function DiagramKey(props: DiagramKeyProps): JSX.Element {
  return (
    <g fontSize={FONT} fill="var(--ink)">
      <Partitions {...props} />
      <Shapes {...props} />
    </g>
  );
}
