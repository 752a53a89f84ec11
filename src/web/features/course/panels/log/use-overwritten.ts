import { useState } from 'react';
import type { MemberView } from '#protocol/frame.ts';
import {
  overwrittenEntries,
  type OverwrittenEntry,
} from '#web/features/course/panels/log/log-rows.ts';
import { useAppState, usePage } from '#web/shared/hooks/playground-context.ts';

const NONE: readonly OverwrittenEntry[] = [];

/** Returns the entries that were overwritten last. Going back or to a new cluster clears them. */
export function useOverwritten(members: readonly MemberView[]): readonly OverwrittenEntry[] {
  const generation = useAppState((state) => state.frame?.run.generation);
  // The time is read without subscribing, because it only matters when the members change.
  const now = usePage().playground.store.getState().frame?.now ?? 0;
  const [seen, setSeen] = useState({ members, generation, now, entries: NONE });
  if (seen.members === members) return seen.entries;
  const isContinued = seen.generation === generation && now >= seen.now;
  const fresh = isContinued ? overwrittenEntries(seen.members, members) : NONE;
  const entries = isContinued && fresh.length === 0 ? seen.entries : fresh;
  setSeen({ members, generation, now, entries });
  return entries;
}
