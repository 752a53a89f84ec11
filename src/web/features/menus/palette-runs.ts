/** Finds the user's named runs for the command palette. */

import type { SavedRun } from '#protocol/saved-runs.ts';
import { PALETTE_MAX, type PaletteItem } from '#web/features/menus/palette-items.ts';
import { foldText } from '#web/shared/text/fold-text.ts';

/** Chinese has no spaces, so its words are found by a segmenter. */
const segmenter = new Intl.Segmenter('zh', { granularity: 'word' });

const wordsOf = (query: string): readonly string[] =>
  query
    .replace(/\p{Script=Han}+/gu, (han) => {
      const words = Array.from(segmenter.segment(han), ({ segment }) => segment);
      return ` ${words.join(' ')} `;
    })
    .split(/\s+/);

/** Returns the runs whose name has every word of the query, starting with the closest name. */
export function findRuns(runs: readonly SavedRun[], query: string): readonly PaletteItem[] {
  const asked = foldText(query).trim();
  if (asked === '') return [];
  const words = wordsOf(asked);
  const rank = (name: string): number => (name === asked ? 0 : name.startsWith(asked) ? 1 : 2);
  return runs
    .map((run) => ({ run, name: foldText(run.name) }))
    .filter(({ name }) => words.every((word) => name.includes(word)))
    .sort((a, b) => rank(a.name) - rank(b.name))
    .slice(0, PALETTE_MAX)
    .map(({ run }) => ({ type: 'run', id: `run/${run.id}`, text: run.name, keys: undefined, run }));
}
