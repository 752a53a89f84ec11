import { useState } from 'react';
import type { MemberView } from '#protocol/frame.ts';
import {
  stillOverwritten,
  type LogMoment,
  type OverwrittenEntry,
} from '#web/features/course/panels/log/log-rows.ts';
import { useAppState, usePage } from '#web/shared/hooks/playground-context.ts';

/** Returns the entries to strike out while a step plays. */
export function useOverwritten(members: readonly MemberView[]): readonly OverwrittenEntry[] {
  const generation = useAppState((state) => state.frame?.run.generation);
  // The time is read without subscribing, because it only matters when the members change.
  const now = usePage().playground.store.getState().frame?.now ?? 0;
  const isPlaying = useAppState(({ lesson }) => lesson?.phase === 'playing');
  const moment = { members, generation, now, isPlaying };
  const [seen, setSeen] = useState<LogMoment>({ ...moment, entries: [] });
  if (seen.members === members && seen.isPlaying === isPlaying) return seen.entries;
  const entries = stillOverwritten(seen, moment);
  setSeen({ ...moment, entries });
  return entries;
}
