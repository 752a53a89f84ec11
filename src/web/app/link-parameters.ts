/**
 * Checks the parameters of the page's address, so that a mistyped link does not silently open
 * something else.
 */

import { RENAMED_LESSONS } from '#protocol/course/outline.ts';
import type { BadParameter } from '#web/store/state.ts';
import { NOTE_FRAGMENT, parseRoute } from '#web/store/navigation/route.ts';

const KNOWN = new Set([
  'page',
  'section',
  'lesson',
  'beat',
  'lookup',
  'lecture',
  'preset',
  'position',
  'embed',
  'scope',
  'clients',
  'client-port',
  'attached',
]);
/** Added by chat programs, mail programs and search engines. */
const TRACKING =
  /^(?:utm_.*|_.*|mc_.*|.*clid|ref|ref_src|source|from|spm|trk|si|igshid|isappinstalled)$/;
/** As in the options of a run. */
const CLIENT_PORT_MAX = 64_000;

/** Returns the value of a parameter if it is a whole number from 1 to `max`. */
export function numberParameter(
  parameters: URLSearchParams,
  name: string,
  max = Infinity,
): number | undefined {
  const text = parameters.get(name) ?? '';
  return /^0*[1-9]\d{0,8}$/.test(text) && Number(text) <= max ? Number(text) : undefined;
}

export const clientPortOf = (parameters: URLSearchParams): number | undefined =>
  numberParameter(parameters, 'client-port', CLIENT_PORT_MAX);

/**
 * Returns the first parameter that cannot be used. A lesson and its step are checked when it is
 * loaded.
 */
export function findBadParameter({
  search,
  hash,
}: Pick<Location, 'search' | 'hash'>): BadParameter | undefined {
  const parameters = new URLSearchParams(search);
  // A replaced lesson always opens at the first step of its successor.
  if (RENAMED_LESSONS.has(parameters.get('lesson') ?? '')) parameters.delete('beat');
  for (const [name, value] of parameters) {
    if (!KNOWN.has(name) && !TRACKING.test(name)) return { name, value, problem: 'unknown' };
    if (
      name === 'beat' &&
      (!parameters.has('lesson') || numberParameter(parameters, name) === undefined)
    )
      return { name, value, problem: 'step' };
    if (name === 'preset' && value !== 'paper') return { name, value, problem: 'unknown' };
    if (name === 'page' && parseRoute(parameters) === undefined)
      return { name, value, problem: 'page' };
    if (name === 'client-port' && clientPortOf(parameters) === undefined)
      return { name, value, problem: 'port' };
  }
  // The other parts of a fragment only describe its run or its code.
  const fragment = new URLSearchParams(hash.slice(1));
  const hasCode = parameters.get('page') === 'build-raft' && fragment.has('code');
  const hasMoves = parameters.get('page')?.startsWith('course/puzzles/') && fragment.has('moves');
  const hasNote = parameters.has('lesson') && hash.startsWith(NOTE_FRAGMENT);
  if (hasCode || hasMoves || hasNote || fragment.has('run')) return undefined;
  const stray = [...fragment].find(([, value]) => value !== '');
  return stray && { name: `#${stray[0]}`, value: stray[1], problem: 'unknown' };
}
