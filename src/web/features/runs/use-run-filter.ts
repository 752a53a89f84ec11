/** Narrows the list of runs to those that have every typed word. */

import { useMemo, useState } from 'react';
import { englishRuns } from '#i18n/en/runs.ts';
import type { SavedRun } from '#protocol/saved-runs.ts';
import { matchFilter, toSearchable } from '#web/features/runs/match-filter.ts';
import { keyOf } from '#web/features/runs/run-order.ts';
import { runFacts, runTitle } from '#web/features/runs/run-text.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

interface RunFilter {
  readonly text: string;
  readonly setText: (text: string) => void;
  readonly matches: readonly SavedRun[];
  /** Keeps a row until the text changes, even if its new name does not match. */
  readonly keep: (run: SavedRun) => void;
}

export function useRunFilter(runs: readonly SavedRun[] | undefined): RunFilter {
  const messages = useMessages(englishRuns);
  const language = useAppState((state) => state.language);
  const [{ text, kept }, setFilter] = useState({ text: '', kept: new Set<string>() });
  const described = useMemo(
    () =>
      (runs ?? []).map((run) => {
        const facts = [...runFacts(run, messages, language), run.details?.lastAction ?? ''];
        return { run, description: toSearchable(runTitle(run, messages, language), facts) };
      }),
    [runs, messages, language],
  );
  const isMatch = matchFilter(text);
  return {
    text,
    setText: (typed) => setFilter({ text: typed, kept: new Set() }),
    matches: described
      .filter(({ run, description }) => kept.has(keyOf(run)) || isMatch(description))
      .map(({ run }) => run),
    keep: (run) => setFilter((old) => ({ ...old, kept: new Set(old.kept).add(keyOf(run)) })),
  };
}
