import type { EntryView } from '#protocol/frame.ts';

/**
 * Compares two entries at one index. Equal terms imply equal content only while Raft's rules hold.
 * The labels of internal entries are ignored, because they depend on the names that a member knows.
 */
export const isSameEntry = (a: EntryView, b: EntryView): boolean =>
  a.term === b.term && a.kind === b.kind && (a.kind !== 'normal' || a.label === b.label);
