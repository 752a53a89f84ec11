/**
 * v2 store paths, normalized as by Go's path package: rooted, with no empty, `.` or `..` segments.
 */

/** Cleans a rooted path like Go's path.Clean. */
export function cleanKey(path: string): string {
  const out: string[] = [];
  for (const segment of path.split('/')) {
    if (segment === '..') out.pop();
    else if (segment !== '' && segment !== '.') out.push(segment);
  }
  return `/${out.join('/')}`;
}

/** Splits a clean path into segments. `/` has none. */
export const segmentsOf = (path: string): readonly string[] =>
  path === '/' ? [] : path.slice(1).split('/');

/** Appends a name to a path. */
export const joinKey = (path: string, name: string): string =>
  path === '/' ? `/${name}` : `${path}/${name}`;
