/**
 * Bookmarks of a shared run, encoded as `marks=AT.NAME,AT.NAME` in links and as a list in files.
 * Input is validated and size-limited.
 */

import * as v from 'valibot';
import { BOOKMARK_NAME_MAX, BOOKMARKS_MAX } from '#runtime/run/branches.ts';

/** A named point in time (virtual µs). */
export interface SharedBookmark {
  readonly at: number;
  readonly name: string;
}

export const bookmarksSchema = v.pipe(
  v.array(
    v.strictObject({
      at: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
      name: v.pipe(v.string(), v.maxLength(BOOKMARK_NAME_MAX)),
    }),
  ),
  v.maxLength(BOOKMARKS_MAX),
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

export const bookmarksToText = (bookmarks: readonly SharedBookmark[]): string =>
  bookmarks.map(({ at, name }) => `${at}.${encodeURIComponent(name)}`).join(',');

/** @param decode percent-decodes text, returning undefined if it is invalid */
export function bookmarksFromText(
  text: string,
  decode: (text: string) => string | undefined,
): Checked {
  const given = text.split(',').map((each) => {
    const dot = each.indexOf('.');
    const at = each.slice(0, Math.max(0, dot));
    return { at: /^\d{1,16}$/.test(at) ? Number(at) : at, name: decode(each.slice(dot + 1)) };
  });
  return checkBookmarks(given);
}
