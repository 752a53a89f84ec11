/**
 * A run as it is given away: a link (`run=…`, deflated and base64url; `head=…`, where it stood and the hash of its
 * trace there; `view.NAME=…`, how it was looked at; `marks=…`, its bookmarks) and a file with the same as JSON, a
 * command a line. `link.ts` reads both.
 */

import { deflateSync } from 'fflate';
import { toBase64url } from '#runtime/share/base64url.ts';
import { requireReadable } from '#runtime/share/file-size.ts';
import { bookmarksToText, type GivenBookmark } from '#runtime/share/given-bookmarks.ts';
import type { RunHead } from '#runtime/run/run-head.ts';
import { encodeRunSpec, type RunSpec } from '#sim/run/spec.ts';
import { LINK_CHARACTERS_MAX, type SharedRun, type ViewOptions } from '#protocol/shared-run.ts';

export interface RunExport {
  readonly spec: RunSpec;
  /** Undefined for one of which nothing was played, or that was written down by hand. */
  readonly head: RunHead | undefined;
  readonly view: ViewOptions;
  /** Left out if it has none. */
  readonly bookmarks?: readonly GivenBookmark[];
  /** Of a file: the state that it was in (given-state.ts). */
  readonly state?: string | undefined;
}

export const PREFIX = 'run=';
export const HEAD = 'head=';
export const VIEW = 'view.';
export const MARKS = 'marks=';
/** Marks the file, with the version of its form. */
export const FILE_MARK = 'etcd-playground run';
export const FILE_FORM = 1;

type HowGiven = Pick<RunExport, 'head' | 'view' | 'bookmarks' | 'state'>;
const BARE: HowGiven = { head: undefined, view: {} };

/** The fragment of a link, without `#`, however long it gets. */
export function runToFragment(
  spec: RunSpec,
  { head, view, bookmarks = [] }: HowGiven = BARE,
): string {
  const parts = [PREFIX + toBase64url(deflateSync(encodeRunSpec(spec), { level: 9 }))];
  if (head !== undefined) parts.push(`${HEAD}${head.at}.${head.trace}`);
  for (const [name, value] of Object.entries(view))
    parts.push(`${VIEW}${name}=${encodeURIComponent(value)}`);
  if (bookmarks.length > 0) parts.push(MARKS + bookmarksToText(bookmarks));
  return parts.join('&');
}

/** The run as JSON, for a file or a report: a command a line. */
export function runToFile(
  spec: RunSpec,
  { head, view, bookmarks = [], state }: HowGiven = BARE,
): string {
  const parts: [string, unknown][] = [
    [FILE_MARK, FILE_FORM],
    ['engine', spec.engine],
    ['seed', spec.seed],
    ['options', spec.options],
  ];
  if (head !== undefined) parts.push(['head', head]);
  if (Object.keys(view).length > 0) parts.push(['view', view]);
  if (bookmarks.length > 0) parts.push(['bookmarks', bookmarks]);
  if (state !== undefined) parts.push(['state', state]);
  const lines = parts.map(
    ([name, value]) => ` ${JSON.stringify(name)}: ${JSON.stringify(value)},\n`,
  );
  const commands = spec.commands.map((command) => `\n  ${JSON.stringify(command)}`).join(',');
  return `{\n${lines.join('')} "commands": [${commands}${commands === '' ? '' : '\n '}]\n}\n`;
}

/**
 * Both ways of giving a run away; a link that browsers may not carry is left out.
 * @throws Error if the file would be too large to open
 */
export function shareRun(spec: RunSpec, how: HowGiven): SharedRun {
  const file = requireReadable(runToFile(spec, how));
  const fragment = runToFragment(spec, how);
  return {
    fragment: fragment.length <= LINK_CHARACTERS_MAX ? fragment : undefined,
    fragmentLength: fragment.length,
    file,
  };
}
