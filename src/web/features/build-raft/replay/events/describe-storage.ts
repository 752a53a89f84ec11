/** Describes what a member has not saved yet, or has lost in a crash. */

import { elementAt } from '#base/assert.ts';
import type { RunViewerMessages } from '#i18n/en/run-viewer.ts';
import type { MemberRecord, RunIndex } from '#web/features/build-raft/replay/drawing/run-index.ts';
import { unsavedIn } from '#web/features/build-raft/replay/drawing/unsaved.ts';
import type { MemberNote } from '#web/features/cluster/drawing/cluster-data.ts';

/** Lists the unsaved parts, with the most important one first. */
function unsavedParts(
  { state, disk }: MemberRecord,
  { storage }: RunViewerMessages,
): readonly string[] {
  if (state === undefined) return [];
  const { term, vote, entries, snapshot } = unsavedIn(state.persistent, disk);
  return [
    ...(vote === undefined ? [] : [storage.vote(vote)]),
    ...(entries === undefined ? [] : [storage.entries(entries.first, entries.last)]),
    ...(term === undefined ? [] : [storage.term(term)]),
    ...(snapshot === undefined ? [] : [storage.snapshot]),
  ];
}

/** Returns everything that an event's member has not saved or has lost, if there is anything. */
export function describeUnsaved(
  { events, records }: RunIndex,
  position: number,
  text: RunViewerMessages,
): string | undefined {
  const event = elementAt(events, position);
  if (event.type !== 'handler' && event.type !== 'crash') return undefined;
  const parts = elementAt(records, position).members.flatMap((member) =>
    member.name === event.member ? unsavedParts(member, text) : [],
  );
  if (parts.length === 0) return undefined;
  return text.storage[event.type === 'crash' ? 'lost' : 'unsaved'](parts);
}

/** Returns a short line for the label of each member that needs one. */
export function storageNotes(
  { records }: RunIndex,
  position: number,
  text: RunViewerMessages,
): Readonly<Record<string, readonly MemberNote[]>> {
  const notesOf = (
    { state, disk, isUp }: MemberRecord,
    [first]: readonly string[],
  ): readonly MemberNote[] => {
    if (state === undefined || first === undefined) return [];
    const { vote, entries } = unsavedIn(state.persistent, disk);
    const parts = [
      vote !== undefined && entries !== undefined ? text.storage.voteAndEntries : first,
    ];
    return [
      { kind: isUp ? 'note' : 'fault', text: text.storage[isUp ? 'unsaved' : 'lost'](parts) },
    ];
  };
  return Object.fromEntries(
    elementAt(records, position).members.map((member) => [
      member.name,
      notesOf(member, unsavedParts(member, text)),
    ]),
  );
}
