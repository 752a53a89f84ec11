/**
 * A run's branches. Acting in the past starts a new branch and keeps the old one. A branch consists
 * of its commands and how far it has run. The commands determine what it shares with its parent.
 */

import * as v from 'valibot';
import { assertDefined } from '#base/assert.ts';
import type { Serializable } from '#base/serializable.ts';
import { textStart } from '#base/text/shorten.ts';
import { BOOKMARK_TEXT_MAX, slideOf, type Slide } from '#protocol/bookmark.ts';
import { historyOf } from '#protocol/branch-history.ts';
import { actionSpansSchema, lastAction, spansUpTo, type ActionSpan } from '#runtime/run/actions.ts';
import { validateRunSpec, type RunSpec, type TimedCommand } from '#sim/commands/spec.ts';

/**
 * Number of branches above which a fork evicts some. Named and bookmarked branches, the current one
 * and the one just left are never evicted, so a run can have more.
 */
export const BRANCHES_MAX = 40;
export const BRANCH_NAME_MAX = 60;
/** The longest name of a bookmark in the formats that have no questions or pictures. */
const PLAIN_NAME_MAX = 60;

export interface Branch {
  /** Starts at 1. */
  readonly id: number;
  /** User-assigned name, or empty. */
  readonly name: string;
  /** The branch that this one forked from. Undefined for the root. */
  readonly parent: number | undefined;
  /** The last moment that it shares with its parent, in virtual µs. */
  readonly forkedAt: number;
  readonly commands: readonly TimedCommand[];
  /** The actions that have several commands. Absent in older runs. */
  readonly actions?: readonly ActionSpan[];
  /**
   * How far the branch has run, in virtual µs. For a branch that never ran to its end, the time of
   * its last command.
   */
  readonly head: number;
  /** Set if Undo left this branch behind, until the user returns to it. */
  readonly isUndone?: true;
}

/** A named point in time on a branch. */
export interface Bookmark extends Slide {
  /** Starts at 1. */
  readonly id: number;
  readonly branch: number;
  /** Virtual µs. */
  readonly at: number;
}

/** Returns whether a bookmark fits the formats in which it is only a time and a short name. */
export const isPlainBookmark = ({ name, question, picture }: Slide): boolean =>
  name.length <= PLAIN_NAME_MAX && question === undefined && picture === undefined;

function fitSlide({ name, question = '', picture = '' }: Slide): Slide {
  const fit = (text: string): string => textStart(text.trim(), BOOKMARK_TEXT_MAX);
  return slideOf({ name: fit(name), question: fit(question), picture: fit(picture) });
}

/** Maximum number of bookmarks per run. */
export const BOOKMARKS_MAX = 100;

interface LastIds {
  readonly branch: number;
  readonly bookmark: number;
}

/** Persisted state of a branch tree. */
export interface BranchState {
  readonly current: number;
  readonly branches: readonly Branch[];
  readonly bookmarks?: readonly Bookmark[];
  /** The highest IDs ever used, so that deleted ones are not reused. Absent in older runs. */
  readonly lastIds?: LastIds;
}

const number = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const stateSchema = v.object({
  current: number,
  branches: v.pipe(
    v.array(
      v.object({
        id: number,
        name: v.string(),
        parent: v.optional(number),
        forkedAt: number,
        commands: v.array(v.unknown()),
        actions: v.exactOptional(actionSpansSchema),
        head: number,
        isUndone: v.exactOptional(v.literal(true)),
      }),
    ),
    v.minLength(1),
  ),
  bookmarks: v.optional(
    v.pipe(
      v.array(
        v.object({
          id: number,
          branch: number,
          at: number,
          name: v.string(),
          question: v.exactOptional(v.string()),
          picture: v.exactOptional(v.string()),
        }),
      ),
      v.maxLength(BOOKMARKS_MAX),
    ),
  ),
  lastIds: v.optional(v.object({ branch: number, bookmark: number })),
});

/** Parses the branches stored with a run. Returns undefined if they are invalid. */
export function branchesFrom(stored: Serializable, spec: RunSpec): BranchState | undefined {
  const parsed = v.safeParse(stateSchema, stored);
  if (!parsed.success) return undefined;
  const branches: Branch[] = [];
  for (const branch of parsed.output.branches) {
    const checked = validateRunSpec({ ...spec, commands: branch.commands });
    if (checked.type === 'error') return undefined;
    branches.push({ ...branch, parent: branch.parent, commands: checked.spec.commands });
  }
  const { current, bookmarks = [], lastIds } = parsed.output;
  return branches.some((branch) => branch.id === current)
    ? { current, branches, bookmarks, ...(lastIds && { lastIds }) }
    : undefined;
}

/** Returns the number of commands with which two lists start alike. */
export function sharedCount(a: readonly TimedCommand[], b: readonly TimedCommand[]): number {
  const first = a.findIndex((each, i) => JSON.stringify(each) !== JSON.stringify(b[i]));
  return first < 0 ? a.length : first;
}

const endOf = (commands: readonly TimedCommand[]): number => commands.at(-1)?.at ?? 0;

/**
 * Returns whether another branch has all of this one's actions, except for one that was undone.
 * Undo leaves such a branch behind: its child forks just before its last action.
 */
function isEmpty(branch: Branch, all: readonly Branch[]): boolean {
  const last = lastAction(branch.commands, branch.actions ?? [], Infinity);
  if (last === undefined) return true;
  if (branch.parent !== undefined && endOf(branch.commands) <= branch.forkedAt) return true;
  return all.some(({ parent, forkedAt }) => parent === branch.id && forkedAt >= last.before);
}

/** Returns the child that Undo started from a branch, if that child leads to a named branch. */
function namedSuccessor(all: readonly Branch[], id: number): Branch | undefined {
  if (all.find((each) => each.id === id)?.isUndone !== true) return undefined;
  const child = all.findLast(({ parent }) => parent === id);
  return child && (child.name !== '' || namedSuccessor(all, child.id)) ? child : undefined;
}

/**
 * Prepares the deletion of an undone branch. Its named successor takes its place in the list, which
 * orders a lecture's steps, and takes the earlier forks, so that they keep their shared bookmarks.
 */
function withSuccessorInPlace(all: readonly Branch[], id: number): readonly Branch[] {
  const successor = namedSuccessor(all, id);
  if (successor === undefined) return all;
  return all.flatMap((each) => {
    if (each === successor) return [];
    if (each.id === id) return [each, successor];
    const isEarlierFork = each.parent === id && each.forkedAt <= successor.forkedAt;
    return isEarlierFork ? { ...each, parent: successor.id } : each;
  });
}

/**
 * Mutable. Owned by the controller. The current branch's commands and head are as of the last
 * {@link BranchTree.update}.
 */
export class BranchTree {
  #branches: Branch[];
  #current: number;
  #bookmarks: readonly Bookmark[];
  #lastBranch: number;
  #lastBookmark: number;
  readonly #deletedBookmarks = new Map<number, Bookmark>();
  /**
   * The branches through which Undo has just passed a name, each with its number of commands.
   * Switching between them is a redo or another Undo, so the name follows. Not persisted.
   */
  readonly #undoChain = new Map<number, number>();

  constructor(
    state: BranchState = {
      current: 1,
      branches: [{ id: 1, name: '', parent: undefined, forkedAt: 0, commands: [], head: 0 }],
    },
  ) {
    this.#branches = [...state.branches];
    this.#current = state.current;
    this.#bookmarks = state.bookmarks ?? [];
    const { branch = 0, bookmark = 0 } = state.lastIds ?? {};
    this.#lastBranch = Math.max(branch, ...this.#branches.map(({ id }) => id));
    this.#lastBookmark = Math.max(bookmark, ...this.#bookmarks.map(({ id }) => id));
  }

  get current(): Branch {
    return assertDefined(this.find(this.#current), 'the current branch');
  }

  /** The current branch's actions that have several commands. */
  get actions(): readonly ActionSpan[] {
    return this.current.actions ?? [];
  }

  set actions(actions: readonly ActionSpan[]) {
    this.#change(this.#current, (branch) => ({ ...branch, actions }));
  }

  get all(): readonly Branch[] {
    return this.#branches;
  }

  find(id: number): Branch | undefined {
    return this.#branches.find((branch) => branch.id === id);
  }

  save(): BranchState {
    return {
      current: this.#current,
      branches: [...this.#branches],
      bookmarks: this.#bookmarks,
      lastIds: { branch: this.#lastBranch, bookmark: this.#lastBookmark },
    };
  }

  /**
   * Bookmarks in time order. `here` is true if the bookmark is in the current branch's history,
   * including the part inherited from its ancestors.
   */
  get bookmarks(): readonly (Bookmark & { readonly here: boolean })[] {
    const isHere = historyOf(this.#branches, this.#current);
    return this.#bookmarks
      .map((bookmark) => ({ ...bookmark, here: isHere(bookmark) }))
      .sort((a, b) => a.at - b.at || a.id - b.id);
  }

  /** Adds a bookmark to the current branch. Returns its ID, unless the run has no room for it. */
  bookmark(at: number, slide: Slide): number | undefined {
    if (this.#bookmarks.length >= BOOKMARKS_MAX) return undefined;
    const made = {
      id: ++this.#lastBookmark,
      branch: this.#current,
      at: Math.max(0, Math.floor(at)),
      ...fitSlide(slide),
    };
    this.#bookmarks = [...this.#bookmarks, made];
    this.#undoChain.clear();
    return made.id;
  }

  /** Returns a name such as "Bookmark 3" that no bookmark has. */
  numberedName(label: string): string {
    const names = new Set(this.#bookmarks.map(({ name }) => name));
    let count = this.#bookmarks.length + 1;
    while (names.has(`${label} ${count}`)) count++;
    return `${label} ${count}`;
  }

  editBookmark(id: number, changes: Partial<Slide>): void {
    this.#bookmarks = this.#bookmarks.map((each) =>
      each.id === id
        ? { id, branch: each.branch, at: each.at, ...fitSlide({ ...each, ...changes }) }
        : each,
    );
  }

  deleteBookmark(id: number): void {
    const bookmark = this.#bookmarks.find((each) => each.id === id);
    if (bookmark !== undefined) this.#deletedBookmarks.set(id, bookmark);
    this.#bookmarks = this.#bookmarks.filter((each) => each !== bookmark);
  }

  /** Restores a deleted bookmark if its branch still exists. Returns false if there is no room. */
  restoreBookmark(id: number): boolean {
    const bookmark = this.#deletedBookmarks.get(id);
    if (bookmark === undefined || this.find(bookmark.branch) === undefined) return true;
    if (this.#bookmarks.length >= BOOKMARKS_MAX) return false;
    this.#deletedBookmarks.delete(id);
    this.#bookmarks = [...this.#bookmarks, bookmark].sort((a, b) => a.id - b.id);
    return true;
  }

  /**
   * Updates the current branch's commands and head. The head is rounded down to whole µs and never
   * decreases.
   */
  update(commands: readonly TimedCommand[], head: number): void {
    this.#change(this.#current, (branch) => ({
      ...branch,
      commands,
      head: Math.max(branch.head, Math.floor(head)),
    }));
  }

  /**
   * Forks a new branch from the current one at `at`.
   * @param before the old branch's commands, including future ones
   * @returns the old branch and the IDs of any evicted branches
   */
  fork(
    before: readonly TimedCommand[],
    at: number,
  ): { readonly left: Branch; readonly forgotten: readonly number[] } {
    this.update(before, Math.max(at, endOf(before)));
    const left = this.current;
    const id = ++this.#lastBranch;
    this.#branches.push({ id, name: '', parent: left.id, forkedAt: at, commands: [], head: at });
    this.#current = id;
    if (left.actions !== undefined) this.actions = spansUpTo(left.actions, at);
    return { left, forgotten: this.#makeRoom(left.id) };
  }

  /** Switches to another branch. */
  select(id: number): void {
    if (this.find(id) === undefined) return;
    if (this.#isInUndoChain(this.current) && this.#undoChain.has(id))
      this.#moveName(this.current, id);
    else this.#undoChain.clear();
    this.#current = id;
    this.#change(id, ({ isUndone: _returned, ...branch }) => branch);
  }

  /**
   * Records that Undo has taken back a branch's last action. Its name moves to the current branch,
   * which continues without that action.
   */
  markUndone(left: Branch): void {
    this.#change(left.id, (branch) => ({ ...branch, isUndone: true }));
    if (!this.#isInUndoChain(left)) this.#undoChain.clear();
    if (left.name === '') return;
    const { id, forkedAt } = this.current;
    this.#moveName(left, id);
    this.#undoChain.set(left.id, left.commands.length);
    this.#undoChain.set(id, left.commands.filter(({ at }) => at <= forkedAt).length);
  }

  #isInUndoChain({ id, name, commands }: Branch): boolean {
    return name !== '' && this.#undoChain.get(id) === commands.length;
  }

  #moveName({ id, name }: Branch, to: number): void {
    this.#change(id, (branch) => ({ ...branch, name: '' }));
    this.#change(to, (branch) => ({ ...branch, name }));
  }

  /**
   * Deletes the branches that Undo left behind, unless they have a name or a bookmark that no other
   * branch inherits. These include a branch that Undo started, if nothing ever happened on it.
   */
  deleteUndone(): void {
    const isUnused = ({ parent, forkedAt, head, commands }: Branch): boolean =>
      parent !== undefined && Math.max(head, endOf(commands)) <= forkedAt;
    this.#deleteUnmarked(({ isUndone }) => isUndone === true);
    // Only now does a branch that has taken over its parent's actions count as used.
    this.#deleteUnmarked(isUnused);
  }

  #deleteUnmarked(isLeftover: (branch: Branch) => boolean): void {
    for (const { id } of this.#branches.filter((each) => each.name === '' && isLeftover(each))) {
      const isInherited = (at: number): boolean =>
        this.#branches.some(({ parent, forkedAt }) => parent === id && at <= forkedAt);
      if (this.#bookmarks.some(({ branch, at }) => branch === id && !isInherited(at))) continue;
      this.#branches = [...withSuccessorInPlace(this.#branches, id)];
      this.delete(id);
    }
  }

  rename(id: number, name: string): void {
    this.#undoChain.clear();
    this.#change(id, (branch) => ({ ...branch, name: textStart(name.trim(), BRANCH_NAME_MAX) }));
  }

  /**
   * Deletes a branch other than the current one and moves its children to its parent. A bookmark
   * that a child has inherited moves to that child.
   * @returns whether it was deleted
   */
  delete(id: number): boolean {
    const branch = this.find(id);
    if (branch === undefined || id === this.#current) return false;
    const isHere = historyOf(this.#branches, this.#current);
    this.#bookmarks = this.#bookmarks.flatMap((bookmark) => {
      if (bookmark.branch !== id) return [bookmark];
      const inherited = this.#branches
        .filter(({ parent, forkedAt }) => parent === id && bookmark.at <= forkedAt)
        .map((child) => ({ ...bookmark, branch: child.id }));
      return inherited.find(isHere) ?? inherited.slice(0, 1);
    });
    this.#branches = this.#branches
      .filter((each) => each !== branch)
      .map((each) =>
        each.parent === id
          ? { ...each, parent: branch.parent, forkedAt: Math.min(each.forkedAt, branch.forkedAt) }
          : each,
      );
    return true;
  }

  /** Evicts empty branches, then leaves, then any others, each time starting with the oldest. */
  #makeRoom(left: number): readonly number[] {
    const forgotten: number[] = [];
    while (this.#branches.length > BRANCHES_MAX) {
      const all = this.#branches;
      const kept = new Set([this.#current, left, ...this.#bookmarks.map(({ branch }) => branch)]);
      const evictable = all.filter(({ id, name }) => name === '' && !kept.has(id));
      const victim =
        evictable.find((branch) => isEmpty(branch, all)) ??
        evictable.find(({ id }) => !all.some(({ parent }) => parent === id)) ??
        evictable[0];
      if (victim === undefined || !this.delete(victim.id)) break;
      forgotten.push(victim.id);
    }
    return forgotten;
  }

  #change(id: number, change: (branch: Branch) => Branch): void {
    this.#branches = this.#branches.map((branch) => (branch.id === id ? change(branch) : branch));
  }
}
