import { expect, it } from 'vitest';
import type { BookmarkView } from '#protocol/controller.ts';
import { hasAnswerAhead, isDemoOver, talkingPointOf } from '#web/features/cluster/talking-point.ts';
import { frame } from '#web/store/testing/test-playground.ts';

const shown = (marks: readonly Partial<BookmarkView>[], playing = false): string =>
  talkingPointOf({
    frame: frame({ now: 5, playing }),
    branches: [],
    bookmarks: marks.map((mark, id) => ({ id, branch: 1, at: 5, name: 'a', here: true, ...mark })),
  });

it('names each bookmark of the paused moment once', () => {
  expect(shown([{}, { name: '' }, { name: 'b' }, {}])).toBe('a · b');
});

it('is empty while time runs, and for a bookmark that is elsewhere or has no name', () => {
  expect(shown([{}], true)).toBe('');
  expect(shown([{ at: 6 }, { here: false }, { name: '' }])).toBe('');
});

/** Returns a page whose clicker is heading from a bookmark at 5 to the last one at 9. */
const presenting = (now: number, last: Partial<BookmarkView> = { question: 'Is fig kept?' }) => ({
  frame: frame({ now, playing: false }),
  branches: [{ id: 1, name: '', parent: undefined, forkedAt: 0, head: 9, current: true }],
  bookmarks: [
    { id: 1, branch: 1, at: 5, name: 'calm', here: true },
    { id: 2, branch: 1, at: 9, name: 'fig is lost', here: true, ...last },
  ],
  clicker: { bookmark: 2, branch: 1, from: 5, to: 9, isAsking: true, isLast: true },
});

it('shows the question until the run arrives, and then the caption and the end', () => {
  const pages = [4, 5, 8, 9].map((now) => presenting(now));
  expect(pages.map(talkingPointOf)).toEqual(['', 'Is fig kept?', 'Is fig kept?', 'fig is lost']);
  expect(pages.map(isDemoOver)).toEqual([false, false, false, true]);
});

it('expects an answer ahead of a question, and ahead of a caption in the middle', () => {
  expect([4, 5, 9].map((now) => hasAnswerAhead(presenting(now)))).toEqual([true, true, false]);
  expect([4, 5].map((now) => hasAnswerAhead(presenting(now, {})))).toEqual([false, true]);
});
