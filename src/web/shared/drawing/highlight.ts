/** Marks the elements that a lesson step points at. */

import { highlightId, type LessonHighlight } from '#protocol/lesson-picture.ts';

/** Returns the attribute for an element that shows the highlights that `matches` accepts. */
export function highlightProps(
  highlights: readonly LessonHighlight[],
  matches: (highlight: LessonHighlight) => boolean,
): { readonly 'data-highlight'?: string } {
  const ids = highlights.filter(matches).map((each) => encodeURIComponent(highlightId(each)));
  return ids.length === 0 ? {} : { 'data-highlight': ids.join(' ') };
}

/** Returns a test for the highlights of one part of a member or client. */
export const isPartOf =
  (kind: LessonHighlight['kind'], name: string) =>
  (highlight: LessonHighlight): boolean =>
    highlight.kind === kind && (highlight.name ?? name) === name;
