/**
 * The site's pages and their addresses. A route is a query parameter, such as
 * `?page=docs/guide/terminal`, so it needs no server support under any base path or offline. The
 * fragment is not available for this, because it holds shared runs.
 */

import { beatOf } from '#protocol/course/beats.ts';
import type { LessonPosition } from '#protocol/course/lecture.ts';

export const PAGES = ['playground', 'course', 'build-raft', 'examples', 'analyze', 'docs'] as const;
export type PageId = (typeof PAGES)[number];

export interface Route {
  readonly page: PageId;
  /** The location within the page, such as `guide/terminal`. */
  readonly path?: string;
  /** The heading to scroll to. */
  readonly section?: string;
  /** The ID of the lecture to plan or, on the playground page, to present. */
  readonly lecture?: string | undefined;
  /** The ID of the stored plan in the planner. It is in the history entry, not in the address. */
  readonly plan?: string | undefined;
  /** The route whose history entry this one takes over. */
  readonly replaces?: Route;
}

export const PLAYGROUND_ROUTE: Route = { page: 'playground' };

/** Starts a fragment that holds code for the Build Raft page. */
export const CODE_FRAGMENT = '#code=';

/** Starts a fragment that holds the solution of a puzzle. */
export const MOVES_FRAGMENT = '#moves=';
/** Starts the sender's note in a link to a lesson. */
export const NOTE_FRAGMENT = '#note=';

/** Returns a fragment, unless it holds code or moves instead of a run. */
export const runFragment = (hash: string): string =>
  [CODE_FRAGMENT, MOVES_FRAGMENT, NOTE_FRAGMENT].some((start) => hash.startsWith(start))
    ? ''
    : hash;

/** Returns the route in a query string, or undefined if it names an unknown page. */
export function parseRoute(parameters: URLSearchParams): Route | undefined {
  const [name = 'playground', ...rest] = parameters.get('page')?.split('/') ?? [];
  const page = PAGES.find((each) => each === name);
  if (page === undefined) return undefined;
  const path = rest.filter((part) => part !== '').join('/');
  const section = parameters.get('section');
  const lecture = parameters.get('lecture');
  return {
    page,
    ...(path === '' ? {} : { path }),
    ...(section === null ? {} : { section }),
    ...(lecture === null ? {} : { lecture }),
  };
}

/**
 * Returns the query string for a route, including its `?`. Parameters of `current` that do not
 * select a page or lesson are kept.
 */
export function formatRoute(
  current: string,
  route: Route,
  lesson?: LessonPosition,
  isLookup = false,
): string {
  const parameters = new URLSearchParams(current);
  for (const name of ['page', 'section', 'lesson', 'beat', 'lookup', 'lecture'])
    parameters.delete(name);
  const { page, path, section, lecture } = route;
  if (page !== 'playground') {
    parameters.set('page', path === undefined ? page : `${page}/${path}`);
    if (section !== undefined) parameters.set('section', section);
  } else if (lesson !== undefined) {
    parameters.set('lesson', lesson.name);
    parameters.set('beat', `${beatOf(lesson.name, lesson.stepIndex)}`);
    if (isLookup) parameters.set('lookup', '1');
  }
  if (lecture) parameters.set('lecture', lecture);
  // A slash is valid in a query, and easier to read.
  const query = parameters.toString().replaceAll('%2F', '/');
  return query === '' ? '' : `?${query}`;
}
