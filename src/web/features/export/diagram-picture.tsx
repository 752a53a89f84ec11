/** Exports the space-time diagram as a standalone SVG. */

import { createRoot } from 'react-dom/client';
import { flushSync } from 'react-dom';
import type { TimelineItem } from '#protocol/feed.ts';
import type { SpaceTimeData } from '#protocol/space-time.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { DiagramKey, KEY_HEIGHT } from '#web/features/space-time/drawing/DiagramKey.tsx';
import { SpaceTimeDrawing } from '#web/features/space-time/drawing/SpaceTimeDrawing.tsx';
import { spaceTimeScene } from '#web/features/space-time/drawing/space-time-scene.ts';
import { loadFonts } from '#web/features/export/fonts.ts';
import { standaloneSvg } from '#web/features/export/standalone-svg.ts';
import '#web/features/export/export.css';

const WIDTH = 1600;
const LANE_HEIGHT = 84;

/** @param now the displayed time, in µs */
export interface DiagramExportOptions {
  readonly history: SpaceTimeData;
  readonly timeline: readonly TimelineItem[];
  readonly now: number;
  /** Time span to show, excluding idle periods, in µs. */
  readonly busy: number;
  readonly messages: LocaleMessages;
  readonly nameOf: (lane: string) => string;
}

/** Returns the diagram as SVG source, using the current theme's colors. */
export async function diagramSvg(options: DiagramExportOptions): Promise<string> {
  const fonts = await loadFonts();
  const { history, timeline, now, busy, messages, nameOf } = options;
  const lanes = history.members.length + history.clients.length;
  const scene = spaceTimeScene(history, {
    now,
    span: busy,
    end: undefined,
    filter: { only: undefined, group: 'all', text: '' },
    width: WIDTH,
    height: 60 + LANE_HEIGHT * Math.max(1, lanes),
  });
  const place = document.createElement('div');
  place.className = 'picture-workshop';
  document.body.append(place);
  const root = createRoot(place);
  try {
    flushSync(() => {
      root.render(
        <svg width={WIDTH} height={scene.height + KEY_HEIGHT}>
          <SpaceTimeDrawing scene={scene} messages={messages} nameOf={nameOf} />
          <DiagramKey scene={scene} timeline={timeline} messages={messages} />
        </svg>,
      );
    });
    return standaloneSvg(place, fonts);
  } finally {
    root.unmount();
    place.remove();
  }
}
