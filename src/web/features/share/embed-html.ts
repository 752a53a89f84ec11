/** The HTML that embeds the current view in another page. */

import { isPanelShown } from '#web/store/navigation/layout.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/** The frame's size in px without panels, and what the panels add to it. */
const BARE = { width: 800, height: 520 } as const;
const SIDE = { width: 200, minHeight: 640 } as const;
const LOG = { header: 60, row: 20 } as const;
const LESSON = { width: 1000, height: 680 } as const;

const iframe = (source: string, width: number, height: number): string =>
  `<iframe src="${source}" title="etcd playground" width="${width}" height="${height}" allow="clipboard-write"></iframe>`;

export const lessonEmbedHtml = (link: string): string =>
  iframe(link.replace(/#|$/, '&embed$&'), LESSON.width, LESSON.height);

/** Lists every panel in the link, because an embed does not open the playground's default ones. */
export function runEmbedHtml(link: string, state: PlaygroundState, hasSide: boolean): string {
  const hasLog = isPanelShown(state, 'log');
  const side = (['client', 'terminal', 'details'] as const)
    .filter((panel) => hasSide && isPanelShown(state, panel))
    .map((panel) => (panel === 'details' ? state.preferences.railTab : panel));
  const panels = [...side, ...(hasLog ? ['log'] : [])].join('.');
  const run = link.replace('#', '?embed#').replace(/&view\.panels=[^&]*/, '');
  const source = panels === '' ? run : `${run}&view.panels=${panels}`;
  const rows = state.frame?.members.length ?? 0;
  const height = BARE.height + (hasLog ? LOG.header + rows * LOG.row : 0);
  return side.length === 0
    ? iframe(source, BARE.width, height)
    : iframe(source, BARE.width + SIDE.width, Math.max(height, SIDE.minHeight));
}
