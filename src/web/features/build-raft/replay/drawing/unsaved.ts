/** Compares a member's persistent state in memory with its manual disk. */

import { firstDifference } from '#analysis/build-raft/rules/entries.ts';
import type { PersistentState } from '#protocol/build-raft/handler.ts';

/** The parts of the state that are only in memory. The others are undefined. */
export interface Unsaved {
  readonly term: number | undefined;
  readonly vote: string | undefined;
  readonly entries: { readonly first: number; readonly last: number } | undefined;
  readonly snapshot: number | undefined;
}

/** @param disk undefined without the manual disk, when everything is saved */
export function unsavedIn(memory: PersistentState, disk: PersistentState = memory): Unsaved {
  const { currentTerm, votedFor, log, snapshot } = memory;
  const isTermSaved = currentTerm === disk.currentTerm;
  const first = firstDifference(log, disk.log);
  return {
    term: isTermSaved ? undefined : currentTerm,
    vote: votedFor === null || (isTermSaved && votedFor === disk.votedFor) ? undefined : votedFor,
    entries: first < log.length ? { first, last: log.length - 1 } : undefined,
    snapshot: snapshot?.index === disk.snapshot?.index ? undefined : snapshot?.index,
  };
}
