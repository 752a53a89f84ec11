/** Compares a member's persistent state in memory with its manual disk. */

import type { LogEntry, PersistentState } from '#protocol/build-raft/handler.ts';

/** The parts of the state that are only in memory. The others are undefined. */
interface Unsaved {
  readonly term: number | undefined;
  readonly vote: string | undefined;
  readonly entries: { readonly first: number; readonly last: number } | undefined;
  readonly snapshot: number | undefined;
}

const isSaved = ({ term, command }: LogEntry, saved: LogEntry | undefined): boolean =>
  saved?.term === term &&
  saved.command?.clientId === command?.clientId &&
  saved.command?.seq === command?.seq;

/** @param disk undefined without the manual disk, when everything is saved */
export function unsavedIn(memory: PersistentState, disk: PersistentState = memory): Unsaved {
  const { currentTerm, votedFor, log, snapshot } = memory;
  const isTermSaved = currentTerm === disk.currentTerm;
  const first = log.findIndex((entry, index) => !isSaved(entry, disk.log[index]));
  return {
    term: isTermSaved ? undefined : currentTerm,
    vote: votedFor === null || (isTermSaved && votedFor === disk.votedFor) ? undefined : votedFor,
    entries: first >= 0 ? { first, last: log.length - 1 } : undefined,
    snapshot: snapshot?.index === disk.snapshot?.index ? undefined : snapshot?.index,
  };
}
