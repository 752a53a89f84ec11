/** The text and measurements of an entry's chip. Lengths are in px. */

import type { LogCell } from '#protocol/frame.ts';
import { charactersOf } from '#base/text/shorten.ts';

export interface ChipContent {
  /** Without a term, the chip is neutral. */
  readonly term?: number | undefined;
  /** Without a label, the chip shows only its term, as in the figures of the Raft paper. */
  readonly label?: string | undefined;
  /** Without a state, the chip does not say whether the entry is committed. */
  readonly state?: 'committed' | 'uncommitted' | 'struck' | undefined;
}

/** The width of a monospace character, relative to the font size. */
const LETTER = 0.6;

export const chipFontSize = (height: number): number =>
  Math.max(12, Math.min(18, Math.round(height * 0.46)));

/** Counts monospace columns. Chinese characters take two. */
export const textColumns = (text: string): number => text.replace(/\p{Script=Han}/gu, '..').length;

/** Returns the space before and after the label, which holds the term and the check mark. */
export function chipMargins(
  { term, state }: ChipContent,
  height: number,
): readonly [number, number] {
  const size = chipFontSize(height);
  const start = term === undefined ? 0.5 : 1 + 0.75 * `${term}`.length;
  // An uncommitted entry reserves the room, so that it keeps its width when it commits.
  const end = state === 'committed' || state === 'uncommitted' ? 1.4 : 0.5;
  return [Math.round(start * size), Math.round(end * size)];
}

/** Returns the width at which the whole label fits. */
export function chipWidth(content: ChipContent, height: number): number {
  if (!content.label) return Math.max(height, 8 * `${content.term ?? ''}`.length + 4);
  const [start, end] = chipMargins(content, height);
  return start + Math.ceil(textColumns(content.label) * LETTER * chipFontSize(height)) + end;
}

/** Returns the number of columns that a chip has for its label. */
export function labelRoom(content: ChipContent, width: number, height: number): number {
  const [start, end] = chipMargins(content, height);
  return Math.floor((width - start - end + 0.5) / (LETTER * chipFontSize(height)));
}

/**
 * Truncates a label to `most` columns. For paths it keeps the last segment, since adjacent keys
 * usually share a prefix.
 */
export function shortLabel(label: string, most: number): string {
  if (textColumns(label) <= most) return label;
  const [key = ''] = label.split('=');
  const slash = key.includes(' ') ? -1 : key.lastIndexOf('/', key.length - 2);
  const text = slash > 0 ? `…${label.slice(slash)}` : label;
  if (textColumns(text) <= most) return text;
  // Drop the leading ellipsis before truncating the last segment.
  const isWhole = slash <= 0 || key.length - slash + 2 <= most;
  const kept = charactersOf(isWhole ? text : label.slice(slash + 1)).slice(0, most);
  while (kept.length > 0 && textColumns(kept.join('')) >= most) kept.pop();
  return `${kept.join('')}…`;
}

export interface EntryWords {
  readonly emptyEntry: string;
  readonly newMember: string;
}

/** Returns an entry's content in the reader's language. */
export function entryLabel(
  { kind, label }: Pick<LogCell, 'kind' | 'label'>,
  words: EntryWords,
): string {
  // A member has no name until it starts.
  if (kind === 'conf-change') return label.replace(/(?<=^\+)[\da-f]{12,16}\b/, words.newMember);
  return kind === 'empty' ? words.emptyEntry : label;
}
