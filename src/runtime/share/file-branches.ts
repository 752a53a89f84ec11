/**
 * The `branches` of a run file. The current branch's commands, actions and bookmarks are at the top
 * level of the file, so its entry has only its place in the tree.
 */

import * as v from 'valibot';
import { actionSpansSchema } from '#runtime/run/actions.ts';
import {
  BOOKMARKS_MAX,
  BRANCH_NAME_MAX,
  type Branch,
  type BranchState,
} from '#runtime/run/branches.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import {
  bookmarksSchema,
  toSharedBookmark,
  type SharedBookmark,
} from '#runtime/share/shared-bookmarks.ts';
import { validateRunSpec, type TimedCommand } from '#sim/commands/spec.ts';

const FILE_BRANCHES_MAX = 1000;
/** Counts shared commands once per branch, because a small file could otherwise fill the memory. */
const FILE_COMMANDS_MAX = 2_000_000;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const id = v.pipe(count, v.minValue(1), v.maxValue(2 ** 31));
const place = {
  id,
  name: v.optional(v.pipe(v.string(), v.maxLength(BRANCH_NAME_MAX)), ''),
  parent: v.optional(id),
  forkedAt: v.optional(count, 0),
  head: count,
};
const schema = v.pipe(
  v.array(
    v.variant('current', [
      v.strictObject({ ...place, current: v.literal(true) }),
      v.strictObject({
        ...place,
        current: v.optional(v.literal(false)),
        isUndone: v.exactOptional(v.literal(true)),
        bookmarks: v.optional(bookmarksSchema, []),
        actions: v.exactOptional(actionSpansSchema),
        shared: v.optional(count, 0),
        commands: v.array(v.unknown()),
      }),
    ]),
  ),
  v.maxLength(FILE_BRANCHES_MAX),
);

export const bookmarksOn = ({ bookmarks = [] }: BranchState, on: number): SharedBookmark[] =>
  bookmarks.filter(({ branch }) => branch === on).map(toSharedBookmark);

/** Returns whether a file with these branches can be opened again. */
export const areBranchesReadable = ({ branches }: BranchState): boolean =>
  branches.length <= FILE_BRANCHES_MAX &&
  branches.reduce((sum, { commands }) => sum + commands.length, 0) <= FILE_COMMANDS_MAX;

/** Formats a JSON list with one item per line. */
export const formatList = (items: readonly string[], indent: string): string =>
  items.length === 0 ? '[]' : `[\n${indent} ${items.join(`,\n${indent} `)}\n${indent}]`;

/** @param current the current branch's commands, each as JSON */
export function formatBranches(state: BranchState, current: readonly string[]): string {
  const format = ({ commands, actions, isUndone, ...branch }: Branch): string => {
    if (branch.id === state.current) return JSON.stringify({ ...branch, current: true });
    const lines = commands.map((command) => JSON.stringify(command));
    const firstOwn = lines.findIndex((line, i) => line !== current[i]);
    const shared = firstOwn === -1 ? lines.length : firstOwn;
    const bookmarks = bookmarksOn(state, branch.id);
    const fields = JSON.stringify({ ...branch, isUndone, bookmarks, actions, shared });
    return `${fields.slice(0, -1)},"commands":${formatList(lines.slice(shared), '  ')}}`;
  };
  return formatList(state.branches.map(format), ' ');
}

type Checked =
  | { readonly type: 'ok'; readonly branches: BranchState }
  | { readonly type: 'error'; readonly where: string; readonly message: string };

const failed = (message: string, ...path: readonly (string | number)[]): Checked => ({
  type: 'error',
  where: ['branches', ...path].filter((part) => part !== '').join('.'),
  message,
});

/** @param run the top level of the file */
export function checkBranches(input: unknown, run: RunExport): Checked {
  const parsed = v.safeParse(schema, input);
  if (!parsed.success)
    return failed(parsed.issues[0].message, v.getDotPath(parsed.issues[0]) ?? '');
  const [current, ...more] = parsed.output.filter((entry) => entry.current);
  if (current === undefined || more.length > 0) return failed('exactly one must be "current"');
  const branches: Branch[] = [];
  const marks: (SharedBookmark & { readonly branch: number })[] = [];
  let total = 0;
  for (const [i, entry] of parsed.output.entries()) {
    const { name, parent, forkedAt, head } = entry;
    const isListed = (wanted: number): boolean => branches.some((each) => each.id === wanted);
    if (isListed(entry.id)) return failed(`${entry.id} is used twice`, i, 'id');
    // This also rules out cycles.
    if (parent !== undefined && !isListed(parent))
      return failed(`${parent} is not an earlier branch`, i, 'parent');
    let commands: readonly TimedCommand[] = run.spec.commands;
    if (entry.current !== true) {
      if (entry.shared > commands.length)
        return failed(`the current branch has only ${commands.length} commands`, i, 'shared');
      const own = validateRunSpec({ ...run.spec, commands: entry.commands });
      if (own.type === 'error') return failed(own.message, i, own.where);
      commands = [...commands.slice(0, entry.shared), ...own.spec.commands];
      const whole = validateRunSpec({ ...run.spec, commands });
      if (whole.type === 'error') return failed(whole.message, i, whole.where);
    }
    total += commands.length;
    if (total > FILE_COMMANDS_MAX) return failed(`have more than ${FILE_COMMANDS_MAX} commands`);
    const { actions, bookmarks = [] } = entry.current === true ? run : entry;
    marks.push(...bookmarks.map((bookmark) => ({ ...bookmark, branch: entry.id })));
    branches.push({
      id: entry.id,
      name,
      parent,
      forkedAt,
      commands,
      head,
      ...(actions && { actions }),
      ...('isUndone' in entry && { isUndone: true }),
    });
  }
  if (marks.length > BOOKMARKS_MAX) return failed(`have more than ${BOOKMARKS_MAX} bookmarks`);
  const bookmarks = marks.map((bookmark, i) => ({ ...bookmark, id: i + 1 }));
  return { type: 'ok', branches: { current: current.id, branches, bookmarks } };
}
