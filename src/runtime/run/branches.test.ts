/** Tests which branches a run keeps once it has too many. */
import { describe, expect, it } from 'vitest';
import { decodePlain, encodePlain } from '#base/serializable.ts';
import { BRANCHES_MAX, BranchTree, branchesFrom } from '#runtime/run/branches.ts';
import { newRunSpec, type TimedCommand } from '#sim/commands/spec.ts';
import { defaultRunOptions } from '#sim/run/options.ts';

const killAt = (at: number): TimedCommand => ({
  at,
  command: { type: 'kill', nodes: ['etcd-1'], powerLoss: false },
});
const ids = (tree: BranchTree): readonly number[] => tree.all.map(({ id }) => id);

/** Returns a tree on branch 1, in which branch 2 is a leaf with its own action. */
function withAlternative(prepare: (tree: BranchTree) => void = () => undefined): BranchTree {
  const tree = new BranchTree();
  tree.fork([killAt(50)], 10);
  tree.update([killAt(20)], 30);
  prepare(tree);
  tree.select(1);
  return tree;
}

/** Repeatedly performs an action of `size` commands and undoes it. */
function doAndUndo(tree: BranchTree, size = 1): void {
  for (let from = 100; from <= 200 * BRANCHES_MAX; from += 100) {
    const action = Array.from({ length: size }, (_, offset) => killAt(from + offset));
    if (size > 1) tree.actions = [{ from, to: from + size - 1 }];
    tree.fork([killAt(50), ...action], from - 1);
  }
}

/** Repeatedly rewinds branch 1 and performs a different action. */
function tryAlternatives(tree: BranchTree, prepare: () => void = () => undefined): void {
  for (let count = 0; count < 2 * BRANCHES_MAX; count++) {
    tree.select(1);
    tree.fork([killAt(50)], 10);
    tree.update([killAt(20)], 30);
    prepare();
  }
}

describe.each<[string, (tree: BranchTree) => void]>([
  ['named', (tree) => tree.rename(tree.current.id, 'demo')],
  ['bookmarked', (tree) => tree.bookmark(25, { name: 'here' })],
])('a %s branch', (_, mark) => {
  it.each([doAndUndo, tryAlternatives])('is kept during %o', (makeBranches) => {
    const tree = withAlternative(mark);
    const { branches, bookmarks } = tree.save();
    makeBranches(tree);
    expect(tree.find(2)?.commands).toEqual(branches[1]?.commands);
    expect(tree.save().bookmarks).toEqual(bookmarks);
    expect(tree.all).toHaveLength(BRANCHES_MAX);
  });

  it('is kept beyond the limit, also after a reload', () => {
    const tree = new BranchTree();
    tryAlternatives(tree, () => mark(tree));
    expect(tree.all).toHaveLength(2 * BRANCHES_MAX + 1);
    const stored = decodePlain(encodePlain(tree.save()));
    expect(branchesFrom(stored, newRunSpec(1, defaultRunOptions()))).toEqual(tree.save());
  });
});

describe('a branch without a name or bookmark', () => {
  it.each([1, 3])('outlasts the branches left by undoing actions of %i commands', (size) => {
    const tree = withAlternative();
    doAndUndo(tree, size);
    expect(ids(tree)).toContain(2);
    expect(tree.all).toHaveLength(BRANCHES_MAX);
  });

  it('outlasts newer branches that have no actions of their own', () => {
    const tree = withAlternative();
    for (let count = 0; count < BRANCHES_MAX; count++) {
      tree.select(1);
      tree.fork([killAt(50)], 60);
      tree.update([killAt(50)], 70);
    }
    expect(ids(tree).slice(0, 3)).toEqual([1, 2, 5]);
  });

  it('is evicted, oldest first, if every branch has its own actions', () => {
    const tree = withAlternative();
    tryAlternatives(tree);
    expect(ids(tree).slice(0, 2)).toEqual([1, tree.current.id - BRANCHES_MAX + 2]);
  });
});
