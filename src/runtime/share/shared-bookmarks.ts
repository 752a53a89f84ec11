/**
 * Bookmarks of a shared run, as a list in files and as `marks=AT.NAME,AT.NAME` in links. A link's
 * `questions=` and `pictures=` list one text for each mark. Input is validated and size-limited.
 */

import * as v from 'valibot';
import { BOOKMARKS_MAX } from '#runtime/run/branches.ts';
import { BOOKMARK_TEXT_MAX, slideOf, type Slide } from '#protocol/bookmark.ts';
import { encodeLinkText } from '#runtime/share/link-text.ts';

/** A named point in time (virtual µs). */
export interface SharedBookmark extends Slide {
  readonly at: number;
}

export const toSharedBookmark = (bookmark: SharedBookmark): SharedBookmark => ({
  at: bookmark.at,
  ...slideOf(bookmark),
});

const textSchema = v.pipe(v.string(), v.maxLength(BOOKMARK_TEXT_MAX));

export const bookmarksSchema = v.pipe(
  v.array(
    v.strictObject({
      at: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
      name: textSchema,
      question: v.exactOptional(textSchema),
      picture: v.exactOptional(textSchema),
    }),
  ),
  v.maxLength(BOOKMARKS_MAX),
  v.mapItems(toSharedBookmark),
);

type Checked =
  | { readonly type: 'ok'; readonly bookmarks: readonly SharedBookmark[] }
  | { readonly type: 'error'; readonly where: string; readonly message: string };

export function checkBookmarks(input: unknown): Checked {
  const parsed = v.safeParse(bookmarksSchema, input);
  if (parsed.success) return { type: 'ok', bookmarks: parsed.output };
  const [issue] = parsed.issues;
  return {
    type: 'error',
    where: ['bookmarks', v.getDotPath(issue) ?? []].flat().join('.'),
    message: issue.message,
  };
}

/** Returns the parts of a link, without those that no bookmark needs. */
export function bookmarksToLink(bookmarks: readonly SharedBookmark[]): readonly string[] {
  const lists = {
    marks: bookmarks.map(({ at, name }) => `${at}.${name}`),
    questions: bookmarks.map(({ question = '' }) => question),
    pictures: bookmarks.map(({ picture = '' }) => picture),
  };
  return Object.entries(lists)
    .filter(([, texts]) => texts.some((text) => text !== ''))
    .map(([name, texts]) => `${name}=${texts.map(encodeLinkText).join(',')}`);
}

/** @param decode percent-decodes text, returning undefined if it is invalid */
export function bookmarksFromLink(
  parts: readonly string[],
  decode: (text: string) => string | undefined,
): Checked {
  const listOf = (name: string): readonly string[] =>
    parts
      .find((part) => part.startsWith(`${name}=`))
      ?.slice(name.length + 1)
      .split(',') ?? [];
  const [questions, pictures] = [listOf('questions'), listOf('pictures')];
  const given = listOf('marks').map((each, i) => {
    const dot = each.indexOf('.');
    const at = each.slice(0, Math.max(0, dot));
    return {
      at: /^\d{1,16}$/.test(at) ? Number(at) : at,
      name: decode(each.slice(dot + 1)),
      question: decode(questions[i] ?? ''),
      picture: decode(pictures[i] ?? ''),
    };
  });
  return checkBookmarks(given);
}
