/** Compares two texts word by word. Of long texts, it keeps only the changed lines. */

import { diffArrays, diffLines } from 'diff';
import { charactersOf, shorten, textEnd, textStart } from '#base/text/shorten.ts';

export interface DiffPart {
  readonly type: 'same' | 'added' | 'removed';
  readonly text: string;
}

export interface TextDiff {
  readonly parts: readonly DiffPart[];
  /** Whether unchanged text is left out. */
  readonly isFolded: boolean;
  /** Whether changed text is left out. */
  readonly isCut: boolean;
}

/** Texts up to this length are shown whole. */
const WHOLE_MAX = 2000;
/** Unchanged characters to keep on each side of a change, within its line. */
const CONTEXT_MAX = 120;
/** If more characters than this changed, each part is shortened to {@link WHOLE_MAX}. */
const CHANGED_MAX = 20_000;
const PARTS_MAX = 2000;
/** A diff takes quadratic time in the number of edits. Beyond this, a block counts as replaced. */
const LIMIT = { maxEditLength: 500 };

/** Scripts without spaces, such as Chinese, are compared by character. */
const WORD = /^[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\d_]/u;

function wordsOf(text: string): string[] {
  const words: string[] = [];
  let isInWord = false;
  for (const character of charactersOf(text)) {
    const isLetter = WORD.test(character);
    words.push(isLetter && isInWord ? `${words.pop()}${character}` : character);
    isInWord = isLetter;
  }
  return words;
}

const typeOf = (change: { added: boolean; removed: boolean }): DiffPart['type'] =>
  change.added ? 'added' : change.removed ? 'removed' : 'same';

const partOf = (type: DiffPart['type'], pieces: readonly string[]): DiffPart => ({
  type,
  text: pieces.join(''),
});

function diffByWord(from: string, to: string): readonly DiffPart[] {
  if (from === '' || to === '') return [partOf('removed', [from]), partOf('added', [to])];
  const [old, now] = [wordsOf(from), wordsOf(to)];
  // Without its common ends, a diff of repeated words keeps a replacement in one place.
  const shorter = Math.min(old.length, now.length);
  let [head, tail] = [0, 0];
  while (head < shorter && old[head] === now[head]) head++;
  while (head + tail < shorter && old.at(-1 - tail) === now.at(-1 - tail)) tail++;
  const [removed, added] = [old.slice(head, old.length - tail), now.slice(head, now.length - tail)];
  const changes = diffArrays(removed, added, LIMIT)?.map((one) => partOf(typeOf(one), one.value));
  return [
    partOf('same', now.slice(0, head)),
    ...(changes ?? [partOf('removed', removed), partOf('added', added)]),
    partOf('same', now.slice(now.length - tail)),
  ];
}

function diffByLine(from: string, to: string): readonly DiffPart[] {
  const changes = diffLines(from, to, LIMIT);
  if (changes === undefined) return diffByWord(from, to);
  return changes.flatMap((change, at) => {
    const [previous, next] = [changes[at - 1], changes[at + 1]];
    if (change.removed && next?.added === true) return diffByWord(change.value, next.value);
    if (change.added && previous?.removed === true) return [];
    return [partOf(typeOf(change), [change.value])];
  });
}

/** Drops empty parts, and joins neighbors of the same type. */
function joined(parts: readonly DiffPart[]): readonly DiffPart[] {
  const result: DiffPart[] = [];
  for (const { type, text } of parts) {
    if (text === '') continue;
    const start = result.at(-1)?.type === type ? result.pop()?.text : undefined;
    result.push({ type, text: (start ?? '') + text });
  }
  return result;
}

/** Shortens unchanged text to the rest of the previous change's line and the start of the next. */
function folded(text: string, previous: DiffPart | undefined, next: DiffPart | undefined): string {
  if (previous === undefined && next === undefined) return shorten(text, WHOLE_MAX);
  const firstLine = /^.*\n?/.exec(text)?.[0] ?? '';
  const lastLine = text.slice(text.lastIndexOf('\n') + 1);
  const isLineOpen = previous !== undefined && !previous.text.endsWith('\n');
  const head = isLineOpen ? textStart(firstLine, CONTEXT_MAX) : '';
  const tail = next === undefined ? '' : textEnd(lastLine, CONTEXT_MAX);
  const gap = next !== undefined && tail === lastLine ? '…\n' : '…';
  return head.length + gap.length + tail.length < text.length ? head + gap + tail : text;
}

/** @param isExcerpt whether the texts are parts of longer ones */
export function diffTexts(from: string, to: string, isExcerpt = false): TextDiff {
  if (!isExcerpt && Math.max(from.length, to.length) <= WHOLE_MAX)
    return { parts: joined(diffByWord(from, to)), isFolded: false, isCut: false };
  const all = joined(diffByLine(from, to));
  const changed = all.reduce((sum, { type, text }) => sum + (type === 'same' ? 0 : text.length), 0);
  const max = changed > CHANGED_MAX ? WHOLE_MAX : Infinity;
  const parts = all.slice(0, PARTS_MAX).map(({ type, text }, at) => ({
    type,
    text: type === 'same' ? folded(text, all[at - 1], all[at + 1]) : shorten(text, max),
  }));
  const shortened = all.filter(({ text }, at) => text !== parts[at]?.text);
  return {
    parts,
    isFolded: isExcerpt || shortened.some(({ type }) => type === 'same'),
    isCut: shortened.some(({ type }) => type !== 'same'),
  };
}
