/**
 * A shared run, exported as a link or a file. A link has these parts:
 * - `run=…`: the spec, deflated and base64url-encoded
 * - `head=…`: the position and the trace hash at that time
 * - `view.NAME=…`: view options
 * - `marks=…`: bookmarks
 * - `actions=…`: the spans of actions with several commands
 *
 * A file has the same content as JSON, with one command per line. `parse-run.ts` reads both.
 */

import { deflateSync } from 'fflate';
import { toBase64url } from '#runtime/share/base64url.ts';
import { requireReadable } from '#runtime/share/file-size.ts';
import { bookmarksToText, type SharedBookmark } from '#runtime/share/shared-bookmarks.ts';
import type { ActionSpan } from '#runtime/run/actions.ts';
import type { RunHead } from '#runtime/run/run-head.ts';
import { encodeRunSpec, type RunSpec } from '#sim/commands/spec.ts';
import { LINK_CHARACTERS_MAX, type SharedRun, type ViewOptions } from '#protocol/shared-run.ts';

export interface RunExport {
  readonly spec: RunSpec;
  /** Undefined if the run has not started or was written by hand. */
  readonly head: RunHead | undefined;
  readonly view: ViewOptions;
  /** Omitted if there are none. */
  readonly bookmarks?: readonly SharedBookmark[];
  /** Omitted if there are none. */
  readonly actions?: readonly ActionSpan[];
  /** The saved state, in files only (see shared-state.ts). */
  readonly state?: string | undefined;
}

export const RUN_PARAM = 'run=';
export const HEAD_PARAM = 'head=';
export const VIEW_PARAM_PREFIX = 'view.';
export const BOOKMARKS_PARAM = 'marks=';
export const ACTIONS_PARAM = 'actions=';
/** Key that identifies a run file. Its value is the format version. */
export const FILE_MARK = 'etcd-playground run';
export const FILE_FORMAT_VERSION = 1;
/** The format of a file with `actions`, which a reader of format 1 would reject. */
export const ACTIONS_FORMAT_VERSION = 2;

type ShareOptions = Pick<RunExport, 'head' | 'view' | 'bookmarks' | 'actions' | 'state'>;
const BARE: ShareOptions = { head: undefined, view: {} };

/** Returns the link fragment, without `#` and with no length limit. */
export function encodeLink(
  spec: RunSpec,
  { head, view, bookmarks = [], actions = [] }: ShareOptions = BARE,
): string {
  const parts = [RUN_PARAM + toBase64url(deflateSync(encodeRunSpec(spec), { level: 9 }))];
  if (head !== undefined) parts.push(`${HEAD_PARAM}${head.at}.${head.trace}`);
  for (const [name, value] of Object.entries(view))
    parts.push(`${VIEW_PARAM_PREFIX}${name}=${encodeURIComponent(value)}`);
  if (bookmarks.length > 0) parts.push(BOOKMARKS_PARAM + bookmarksToText(bookmarks));
  if (actions.length > 0)
    parts.push(ACTIONS_PARAM + actions.map(({ from, to }) => `${from}-${to}`).join(','));
  return parts.join('&');
}

/** Formats the run as JSON for a file or bug report, with one command per line. */
export function runToFile(
  spec: RunSpec,
  { head, view, bookmarks = [], actions = [], state }: ShareOptions = BARE,
): string {
  const parts: [string, unknown][] = [
    [FILE_MARK, actions.length > 0 ? ACTIONS_FORMAT_VERSION : FILE_FORMAT_VERSION],
    ['engine', spec.engine],
    ['seed', spec.seed],
    ['options', spec.options],
  ];
  if (head !== undefined) parts.push(['head', head]);
  if (Object.keys(view).length > 0) parts.push(['view', view]);
  if (bookmarks.length > 0) parts.push(['bookmarks', bookmarks]);
  if (actions.length > 0) parts.push(['actions', actions]);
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
export function shareRun(spec: RunSpec, how: ShareOptions): SharedRun {
  const file = requireReadable(runToFile(spec, how));
  const fragment = encodeLink(spec, how);
  return {
    fragment: fragment.length <= LINK_CHARACTERS_MAX ? fragment : undefined,
    fragmentLength: fragment.length,
    file,
  };
}
