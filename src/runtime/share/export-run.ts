/**
 * A shared run, exported as a link or a file. A link has these parts:
 * - `run=…`: the spec, deflated and base64url-encoded
 * - `head=…`: the position and the trace hash at that time
 * - `view.NAME=…`: view options
 * - `marks=…`, `questions=…`, `pictures=…`: bookmarks
 * - `actions=…`: the spans of actions with several commands
 *
 * A file has the same content as JSON, with one command per line, and adds the rest of the run: its
 * name, its version, its other branches and its breakpoints.
 * `parse-run.ts` reads both.
 */

import { deflateSync } from 'fflate';
import { isPlainBookmark } from '#runtime/run/branches.ts';
import { toBase64url } from '#runtime/share/base64url.ts';
import {
  areBranchesReadable,
  bookmarksOn,
  formatBranches,
  formatList,
} from '#runtime/share/file-branches.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { isReadable, requireReadable } from '#runtime/share/file-size.ts';
import { branchesOf, sensitiveIn, withoutUndone } from '#runtime/share/whole-run.ts';
import { bookmarksToLink } from '#runtime/share/shared-bookmarks.ts';
import { encodeRunSpec, type RunSpec } from '#sim/commands/spec.ts';
import { encodeLinkText } from '#runtime/share/link-text.ts';
import type { StoredPlan } from '#runtime/run/stored-plan.ts';
import { LINK_CHARACTERS_MAX, VIEW_VALUE_MAX, type SharedRun } from '#protocol/shared-run.ts';

export const RUN_PARAM = 'run=';
export const HEAD_PARAM = 'head=';
export const VIEW_PARAM_PREFIX = 'view.';
export const ACTIONS_PARAM = 'actions=';
/** Key that identifies a run file. Its value is the format version. */
export const FILE_MARK = 'etcd-playground run';
export const FILE_FORMAT_VERSION = 1;
/** The format of a file with `actions`, which a reader of format 1 would reject. */
const ACTIONS_FORMAT_VERSION = 2;
/** The format of a file with `branches`, `name`, `breakpoints` or a long note. */
const WHOLE_FORMAT_VERSION = 3;
/**
 * The format of a file with `version`, or with a bookmark that has a question, a picture or a long
 * name.
 */
const DATED_FORMAT_VERSION = 4;
/** The format of a file whose `version` has `edits`. All earlier formats can be read too. */
export const LATEST_FORMAT_VERSION = 5;
/** Key that identifies a file with several runs. Its value is the format version. */
export const RUNS_MARK = 'etcd-playground runs';
export const RUNS_FORMAT_VERSION = 1;
/** The format of such a file with `plans`. Those of format 2 have no history. */
export const PLANS_FORMAT_VERSION = 3;

type ShareOptions = Omit<RunExport, 'spec'>;
const BARE: ShareOptions = { head: undefined, view: {} };

/** Returns the link fragment, without `#` and with no length limit. */
export function encodeLink(
  spec: RunSpec,
  { head, view, bookmarks = [], actions = [] }: ShareOptions = BARE,
): string {
  const parts = [RUN_PARAM + toBase64url(deflateSync(encodeRunSpec(spec), { level: 9 }))];
  if (head !== undefined) parts.push(`${HEAD_PARAM}${head.at}.${head.trace}`);
  for (const [name, value] of Object.entries(view))
    parts.push(`${VIEW_PARAM_PREFIX}${name}=${encodeLinkText(value)}`);
  parts.push(...bookmarksToLink(bookmarks));
  if (actions.length > 0)
    parts.push(ACTIONS_PARAM + actions.map(({ from, to }) => `${from}-${to}`).join(','));
  return parts.join('&');
}

/** Formats the run as JSON for a file or bug report, with one command per line. */
export function runToFile(spec: RunSpec, how: ShareOptions = BARE): string {
  const { head, view, actions = [], state, name = '', version, branches, breakpoints = [] } = how;
  const bookmarks = branches ? bookmarksOn(branches, branches.current) : (how.bookmarks ?? []);
  const hasLongNote = (view['note'] ?? '').length > VIEW_VALUE_MAX;
  const isWhole = branches !== undefined || name !== '' || breakpoints.length > 0 || hasLongNote;
  const plainFormat = actions.length > 0 ? ACTIONS_FORMAT_VERSION : FILE_FORMAT_VERSION;
  const undatedFormat = isWhole ? WHOLE_FORMAT_VERSION : plainFormat;
  const isDated =
    version !== undefined || !(branches?.bookmarks ?? bookmarks).every(isPlainBookmark);
  const format = isDated ? DATED_FORMAT_VERSION : undatedFormat;
  const parts: [string, unknown][] = [[FILE_MARK, version?.edits ? LATEST_FORMAT_VERSION : format]];
  if (name !== '') parts.push(['name', name]);
  if (version !== undefined) parts.push(['version', version]);
  parts.push(['engine', spec.engine], ['seed', spec.seed], ['options', spec.options]);
  if (head !== undefined) parts.push(['head', head]);
  if (Object.keys(view).length > 0) parts.push(['view', view]);
  if (bookmarks.length > 0) parts.push(['bookmarks', bookmarks]);
  if (actions.length > 0) parts.push(['actions', actions]);
  if (breakpoints.length > 0)
    parts.push([
      'breakpoints',
      breakpoints.map(({ condition, enabled }) => ({ condition, enabled })),
    ]);
  if (state !== undefined) parts.push(['state', state]);
  const lines = parts.map(([key, value]) => ` ${JSON.stringify(key)}: ${JSON.stringify(value)}`);
  const commands = spec.commands.map((command) => JSON.stringify(command));
  if (branches !== undefined) lines.push(` "branches": ${formatBranches(branches, commands)}`);
  lines.push(` "commands": ${formatList(commands, ' ')}`);
  return `{\n${lines.join(',\n')}\n}\n`;
}

/** Joins the texts of run files, and any lecture plans, into one file. */
export function runsToFile(files: readonly string[], plans: readonly StoredPlan[] = []): string {
  const list = plans.map((plan) => JSON.stringify(plan)).join(',\n');
  const head =
    plans.length === 0 ? RUNS_FORMAT_VERSION : `${PLANS_FORMAT_VERSION}, "plans": [\n${list}]`;
  return `{"${RUNS_MARK}": ${head}, "runs": [\n${files.join(',\n')}]}\n`;
}

/** Returns a run's file, or undefined if it would be too large to open. */
export function readableFile(run: RunExport): string | undefined {
  if (!areBranchesReadable(branchesOf(run))) return undefined;
  const file = runToFile(run.spec, run);
  return isReadable(file) ? file : undefined;
}

/**
 * Both ways of giving a run away; a link that browsers may not carry is left out. If the whole run
 * is too large for a file, the file has only the current branch.
 * @throws Error if that is also too large
 */
export function shareRun(spec: RunSpec, how: ShareOptions): SharedRun {
  const whole = withoutUndone({ ...how, spec });
  const wholeFile = readableFile(whole);
  const saved = wholeFile === undefined ? { ...whole, branches: undefined } : whole;
  const fragment = encodeLink(spec, how);
  return {
    fragment: fragment.length <= LINK_CHARACTERS_MAX ? fragment : undefined,
    fragmentLength: fragment.length,
    file: wholeFile ?? requireReadable(runToFile(spec, saved)),
    at: Number(how.view['at'] ?? 0),
    contents: {
      name: how.name ?? '',
      seed: spec.seed,
      branches: branchesOf(saved).branches.length,
      isCut: wholeFile === undefined,
      sensitive: sensitiveIn(saved),
    },
  };
}
