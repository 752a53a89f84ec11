import type { englishPuzzles } from '#i18n/en/puzzles.ts';
import type { Setback } from '#protocol/puzzle.ts';

/** Returns the sentences that explain a setback. */
export const setbackText = (setback: Setback, words: typeof englishPuzzles): readonly string[] =>
  setback.type === 'too-few-voters'
    ? [words.tooFewVoters]
    : [words.setbacks[setback.type](setback.value), words.newWrite];
