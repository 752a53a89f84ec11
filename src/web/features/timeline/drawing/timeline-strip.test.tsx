import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import type { BookmarkView, BranchView } from '#protocol/controller.ts';
import { english } from '#i18n/en/page.ts';
import { STRIP, timelineStrip } from '#web/features/timeline/drawing/timeline-strip.ts';
import { TimelineStripDrawing } from '#web/features/timeline/drawing/TimelineStripDrawing.tsx';

const SECOND = 1_000_000;
const branch = (id: number, changed: Partial<BranchView> = {}): BranchView => ({
  id,
  name: '',
  parent: id === 1 ? undefined : 1,
  forkedAt: 0,
  head: 4 * SECOND,
  current: false,
  ...changed,
});
const bookmark = (id: number, at: number, changed: Partial<BookmarkView> = {}): BookmarkView => ({
  id,
  branch: 1,
  at,
  name: `Bookmark ${id}`,
  here: true,
  ...changed,
});
const view = { head: 4 * SECOND, now: 4 * SECOND, width: 816 };

describe('timeline strip', () => {
  it('takes no space when empty', () => {
    expect(timelineStrip([branch(1, { current: true })], [], view).taken).toEqual([]);
  });

  it("draws the parent branch from the current branch's fork, and other branches from their own forks", () => {
    const strip = timelineStrip(
      [
        branch(1),
        branch(2, { current: true, forkedAt: 2 * SECOND }),
        branch(3, { forkedAt: SECOND, head: 3 * SECOND }),
      ],
      [],
      view,
    );
    expect(strip.branches.map(({ branch: { id }, x, indirect }) => [id, x, indirect])).toEqual([
      [1, 320, false],
      [3, 160, true],
    ]);
  });

  it('labels bookmarks where they fit and omits those of other branches', () => {
    const strip = timelineStrip(
      [branch(1, { current: true })],
      [bookmark(1, SECOND), bookmark(2, 1.1 * SECOND), bookmark(3, 3 * SECOND, { here: false })],
      view,
    );
    expect(strip.flags.map(({ bookmark: { id }, named }) => [id, named])).toEqual([
      [1, false],
      [2, true],
    ]);
  });

  it('separates items at the same time so that each can be clicked', () => {
    const strip = timelineStrip(
      [branch(1), branch(2, { current: true, forkedAt: SECOND })],
      [bookmark(1, SECOND)],
      view,
    );
    expect([...strip.flags, ...strip.branches].map(({ x }) => x)).toEqual([
      160,
      160 + STRIP.unnamed,
    ]);
  });

  it.each([
    ['plum is stuck in the log', 'plum is stu…'],
    ['旧领导者无法联系到多数成员', '旧领导者无法…'],
    ['', 'Bookmark 1'],
  ])('fits a label for the bookmark %j beside its flag', (name, label) => {
    const svg = renderToStaticMarkup(
      <TimelineStripDrawing
        strip={timelineStrip([], [bookmark(1, SECOND, { name })], view)}
        messages={english}
        onBookmark={() => undefined}
        onBranch={() => undefined}
      />,
    );
    expect(svg).toContain(`>${label}</text>`);
  });

  it('renders buttons labeled with their destinations', () => {
    const strip = timelineStrip(
      [branch(1), branch(2, { current: true, forkedAt: 2 * SECOND })],
      [bookmark(1, SECOND)],
      view,
    );
    const nothing = (): void => undefined;
    const svg = renderToStaticMarkup(
      <TimelineStripDrawing
        strip={strip}
        messages={english}
        onBookmark={nothing}
        onBranch={nothing}
      />,
    );
    expect(svg).toMatchInlineSnapshot(
      `"<svg class="timeline-strip" width="816" height="16" role="group" aria-label="Branches"><g class="strip-branch" transform="translate(320 0)" role="button" tabindex="0" aria-label="Branch 1: go to this branch"><title>Branch 1</title><rect class="strip-touch" x="-3" width="104" height="16" rx="4"></rect><text x="15" y="13">Branch 1</text><path class="strip-line" d="M0 0Q0 9 8 9"></path><circle cx="9" cy="9" r="3"></circle></g><g class="strip-flag" transform="translate(160 0)" role="button" tabindex="0" aria-label="Bookmark 1: go to this bookmark"><title>Bookmark 1</title><rect class="strip-touch" x="-3" width="104" height="16" rx="4"></rect><text x="15" y="13">Bookmark 1</text><path d="M0 15V3H9L6.5 6.2L9 9.5H0"></path></g></svg>"`,
    );
  });
});
