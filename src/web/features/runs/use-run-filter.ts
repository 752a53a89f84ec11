/** Narrows the list of runs to those that have every typed word. */

import { useMemo, useState } from 'react';
import { englishRuns } from '#i18n/en/runs.ts';
import type { SavedRun } from '#protocol/saved-runs.ts';
import { keyOf } from '#web/features/runs/run-order.ts';
import { runFacts, runTitle } from '#web/features/runs/run-text.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { foldText } from '#web/shared/text/fold-text.ts';

interface RunFilter {
  readonly text: string;
  readonly setText: (text: string) => void;
  readonly matches: readonly SavedRun[];
  /** Keeps a row until the text changes, even if its new name does not match. */
  readonly keep: (run: SavedRun) => void;
}

/** A number alone occurs in every row's times, so a text with one must match as a whole. */
function termsOf(text: string): readonly string[] {
  const words = foldText(text).trim().split(/\s+/);
  return words.some((word) => /^\d+$/.test(word)) ? [words.join(' ')] : words;
}

export function useRunFilter(runs: readonly SavedRun[] | undefined): RunFilter {
  const messages = useMessages(englishRuns);
  const language = useAppState((state) => state.language);
  const [{ text, kept }, setFilter] = useState({ text: '', kept: new Set<string>() });
  const described = useMemo(
    () =>
      (runs ?? []).map((run) => {
        const parts = [runTitle(run, messages, language), ...runFacts(run, messages, language)];
        return { run, description: foldText([...parts, run.details?.lastAction].join(' ')) };
      }),
    [runs, messages, language],
  );
  const words = termsOf(text);
  return {
    text,
    setText: (typed) => setFilter({ text: typed, kept: new Set() }),
    matches: described
      .filter(
        ({ run, description }) =>
          kept.has(keyOf(run)) || words.every((word) => description.includes(word)),
      )
      .map(({ run }) => run),
    keep: (run) => setFilter((old) => ({ ...old, kept: new Set(old.kept).add(keyOf(run)) })),
  };
}
