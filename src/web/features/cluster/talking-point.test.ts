import { expect, it } from 'vitest';
import type { BookmarkView } from '#protocol/controller.ts';
import { talkingPointOf } from '#web/features/cluster/talking-point.ts';
import { frame } from '#web/store/testing/test-playground.ts';

const shown = (marks: readonly Partial<BookmarkView>[], playing = false): string =>
  talkingPointOf({
    frame: frame({ now: 5, playing }),
    bookmarks: marks.map((mark, id) => ({ id, branch: 1, at: 5, name: 'a', here: true, ...mark })),
  });

it('names each bookmark of the paused moment once', () => {
  expect(shown([{}, { name: '' }, { name: 'b' }, {}])).toBe('a · b');
});

it('is empty while time runs, and for a bookmark that is elsewhere or has no name', () => {
  expect(shown([{}], true)).toBe('');
  expect(shown([{ at: 6 }, { here: false }, { name: '' }])).toBe('');
});
