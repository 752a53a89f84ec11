/**
 * The text form of moves, as in `timeout S1, deliver vote S1 S2`. Puzzle files, links and saved
 * progress all use it, so it must stay compatible. See docs/reference/puzzle-format.md.
 */

import type { MessageFamily, Move } from '#protocol/manual-run.ts';

export const MESSAGE_MOVES = ['deliver', 'drop', 'duplicate'] as const;
export const MEMBER_MOVES = [
  'timeout',
  'heartbeat',
  'write',
  'read',
  'crash',
  'restart',
  'isolate',
  'reconnect',
] as const;
export const PAIR_MOVES = ['cut', 'heal', 'remove'] as const;

const FAMILIES: readonly MessageFamily[] = [
  'vote',
  'vote-reply',
  'append',
  'append-reply',
  'heartbeat',
  'heartbeat-reply',
];

export function formatMove(move: Move): string {
  if (move.type === 'deliver-all') return move.type;
  if ('peer' in move) return `${move.type} ${move.member} ${move.peer}`;
  if ('member' in move) return `${move.type} ${move.member}`;
  const { family, from, to, position } = move.message;
  return `${move.type} ${family} ${from} ${to}${position === 1 ? '' : ` ${position}`}`;
}

export const formatMoves = (moves: readonly Move[]): string => moves.map(formatMove).join(',');

const isOneOf = <T extends string>(words: readonly T[], word: string | undefined): word is T =>
  words.some((each) => each === word);

const isMember = (word: string | undefined): word is string => /^S[1-9]$/.test(word ?? '');

/** Returns undefined if the text is not a move. */
export function parseMove(text: string): Move | undefined {
  const [type, ...words] = text.trim().split(/\s+/);
  if (type === 'deliver-all' && words.length === 0) return { type };
  if (isOneOf(MESSAGE_MOVES, type)) {
    const [family, from, to, position = '1'] = words;
    if (words.length > 4 || !/^[1-9]\d{0,3}$/.test(position)) return undefined;
    if (!isOneOf(FAMILIES, family) || !isMember(from) || !isMember(to)) return undefined;
    return { type, message: { from, to, family, position: Number(position) } };
  }
  const [member, peer] = words;
  if (!isMember(member) || words.length > 2) return undefined;
  if (isOneOf(MEMBER_MOVES, type) && peer === undefined) return { type, member };
  return isOneOf(PAIR_MOVES, type) && isMember(peer) ? { type, member, peer } : undefined;
}

/** Parses moves separated by commas. Returns undefined if any of them is not a move. */
export function parseMoves(text: string): readonly Move[] | undefined {
  const moves = text.trim() === '' ? [] : text.split(',').map(parseMove);
  return moves.every((move) => move !== undefined) ? moves : undefined;
}
