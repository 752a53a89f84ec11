/** Converts between a recorded state, whose log is full, and the form that a solution sees. */

import type { LogEntry, PersistentState, RaftState } from '#protocol/build-raft/handler.ts';

// A program gets back the very objects that it returned, which spares the sandbox a copy per call.
const originalStates = new WeakMap<RaftState, RaftState>();
const originalParts = new WeakMap<PersistentState, PersistentState>();

/** Returns the state without the entries that its snapshot replaces. */
export function compacted(state: RaftState): RaftState {
  const { snapshot, log } = state.persistent;
  if (snapshot === undefined) return state;
  const persistent = originalParts.get(state.persistent) ?? {
    ...state.persistent,
    log: [{ term: snapshot.term, command: null }, ...log.slice(snapshot.index + 1)],
  };
  return originalStates.get(state) ?? { ...state, persistent };
}

/**
 * Returns a solution's state with its full log. {@link compacted} undoes this.
 * @param before the recorded state that the call began with, which is reused where it can be
 */
export function expanded(
  state: RaftState,
  before: RaftState,
  fullLog: () => readonly LogEntry[],
): RaftState {
  const isUnchanged = originalParts.get(before.persistent) === state.persistent;
  const persistent = isUnchanged ? before.persistent : { ...state.persistent, log: fullLog() };
  const full = { ...state, persistent };
  originalParts.set(persistent, state.persistent);
  originalStates.set(full, state);
  return full;
}
