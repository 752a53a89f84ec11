/** Exports the space-time diagram as a PNG or a standalone SVG with inlined styles. */

import { createRoot } from 'react-dom/client';
import { flushSync } from 'react-dom';
import type { TimelineItem } from '#protocol/feed.ts';
import type { SpaceTimeData } from '#protocol/space-time.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { DiagramKey, KEY_HEIGHT } from '#web/features/space-time/drawing/DiagramKey.tsx';
import { SpaceTimeDrawing } from '#web/features/space-time/drawing/SpaceTimeDrawing.tsx';
import { spaceTimeScene } from '#web/features/space-time/drawing/space-time-scene.ts';

/** Style properties to inline. All others already have their initial values. */
const STYLES = [
  'fill',
  'fill-opacity',
  'stroke',
  'stroke-width',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'opacity',
  'font-family',
  'font-size',
  'font-weight',
  'text-anchor',
  'dominant-baseline',
  'paint-order',
] as const;

const WIDTH = 1600;
const LANE_HEIGHT = 84;
/** PNG pixels per SVG pixel. */
const SCALE = 2;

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

function standAlone(svg: SVGSVGElement): string {
  const ground = getComputedStyle(document.documentElement).getPropertyValue('--card').trim();
  const elements = [svg, ...svg.querySelectorAll<SVGElement>('*')];
  // Read all styles before writing any, because each write forces a style recalculation.
  const looks = elements.map((element) => {
    const computed = getComputedStyle(element);
    return STYLES.map((name) => [name, computed.getPropertyValue(name)] as const).filter(
      ([, value]) => value !== '',
    );
  });
  elements.forEach((element, at) => {
    for (const [name, value] of looks[at] ?? []) element.setAttribute(name, value);
    element.removeAttribute('class');
  });
  const rect = document.createElementNS('http://www.w3.org/2000/svg', 'rect');
  for (const [name, value] of [
    ['width', '100%'],
    ['height', '100%'],
    ['fill', ground],
  ] as const)
    rect.setAttribute(name, value);
  svg.prepend(rect);
  svg.setAttribute('xmlns', 'http://www.w3.org/2000/svg');
  return new XMLSerializer().serializeToString(svg);
}

/** Returns the diagram as SVG source, using the current theme's colors. */
export function diagramSvg(options: DiagramExportOptions): string {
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
    const svg = place.querySelector('svg');
    if (svg === null) throw new Error('the diagram was not drawn');
    return standAlone(svg);
  } finally {
    root.unmount();
    place.remove();
  }
}

/**
 * Converts SVG source to a PNG.
 * @throws Error if the browser cannot render it
 */
export async function svgToPng(svg: string): Promise<Blob> {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = image.width * SCALE;
  canvas.height = image.height * SCALE;
  const context = canvas.getContext('2d');
  if (context === null) throw new Error('this browser gives no canvas');
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => {
      if (blob === null) reject(new Error('this browser makes no PNG'));
      else resolve(blob);
    }, 'image/png');
  });
}
