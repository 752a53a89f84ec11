/** Converts a recorded state, whose log is full, to the form that a solution sees. */

import type { RaftState } from '#protocol/build-raft/handler.ts';

/** Returns the state without the entries that its snapshot replaces. */
export function compacted(state: RaftState): RaftState {
  const { persistent } = state;
  const { snapshot } = persistent;
  if (snapshot === undefined) return state;
  const log = [{ term: snapshot.term, command: null }, ...persistent.log.slice(snapshot.index + 1)];
  return { ...state, persistent: { ...persistent, log } };
}
