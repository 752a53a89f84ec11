/**
 * Member details that the UI needs in addition to the status: recent log entries, votes and
 * replication progress.
 */

import type { Bytes } from '#base/bytes.ts';
import type { EntryView, LogCell, MemberView, PeerProgress } from '#protocol/frame.ts';

/** Maximum number of recent log entries sent to the UI. */
export const CELLS_MAX = 40;

export interface MemberDetail {
  /** In ascending order. Whether an entry is committed or applied is derived from the status. */
  readonly cells: readonly Omit<LogCell, 'committed' | 'applied'>[];
  readonly overwritten?: readonly EntryView[];
  /** Index of the last bootstrap entry. */
  readonly bootstrapTo: number;
  readonly votes: MemberView['votes'];
  readonly progress: readonly PeerProgress[];
  /** The number of voters that have confirmed a leader's oldest pending read. */
  readonly readAcks?: number;
  /** A stopped member's log on disk, if it lacks entries that were in memory. */
  readonly saved?: Pick<MemberView, 'firstIndex' | 'lastIndex' | 'lastTerm' | 'commit' | 'applied'>;
  /** A killed member's first keys, with shortened values. `more` is set if it had others. */
  readonly lastKeys?: {
    readonly keys: readonly (readonly [key: Bytes, value: Bytes])[];
    readonly more: boolean;
  };
}

export const EMPTY_DETAIL: MemberDetail = { cells: [], bootstrapTo: 0, votes: [], progress: [] };
