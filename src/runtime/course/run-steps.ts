/** Turns a named run into the steps of a lecture's scene. The stored run is only read. */

import type { Session } from '#runtime/controller/session.ts';
import { readNamedRun } from '#runtime/controller/run-files.ts';
import { BranchTree, sharedCount, type Branch } from '#runtime/run/branches.ts';
import type { StoredRun } from '#runtime/run/stored-run.ts';
import { describeStored } from '#runtime/share/stored-export.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import { runNameOf } from '#protocol/course/run-scene.ts';
import type { LessonSheet, PresentedRun } from '#protocol/lesson.ts';
import { userText, type LessonText } from '#protocol/lesson-text.ts';

export interface RunStep {
  readonly text: LessonText;
  readonly branch: PresentedRun['branch'];
  /** The run with the commands of the step's branch, up to the step's end. */
  readonly spec: RunSpec;
  /** The last moment that it shares with the step before it, in virtual µs. */
  readonly from: number;
  readonly to: number;
}

export interface RunScene {
  readonly name: string;
  readonly problem: PresentedRun['problem'];
  /** Empty if there is a problem. */
  readonly steps: readonly RunStep[];
}

/** Returns the last moment at which two branches are the same. */
function forkOf(a: Branch, b: Branch): number {
  const count = a === b ? a.commands.length : sharedCount(a.commands, b.commands);
  return Math.min(...[a, b].map(({ commands }) => commands[count]?.at ?? Infinity)) - 1;
}

function stepsOf(stored: StoredRun, name: string): readonly RunStep[] {
  const { spec, view, branches } = describeStored(stored, name);
  const tree = new BranchTree(branches);
  // A file leaves these out, and the steps must be the same on every computer.
  tree.deleteUndone();
  const marked = tree.all.flatMap((branch) =>
    tree.bookmarks
      .filter((bookmark) => bookmark.branch === branch.id)
      .map((bookmark) => ({ branch, at: bookmark.at, text: bookmark.name || name })),
  );
  const saved = { branch: tree.current, at: Number(view['at']) || 0, text: name };
  const stops = marked.length > 0 ? marked : [saved];
  const hasBranches = stops.some(({ branch }) => branch !== stops[0]?.branch);
  return stops.map(({ branch, at, text }, i) => {
    const before = stops[i - 1];
    return {
      text: userText(text),
      branch: hasBranches ? { id: branch.id, name: branch.name } : undefined,
      spec: { ...spec, commands: branch.commands.filter((command) => command.at <= at) },
      from: before ? Math.max(0, Math.min(before.at, at, forkOf(before.branch, branch))) : 0,
      to: at,
    };
  });
}

/** @param lesson the lesson name that stands for the run */
export async function readRunScene(session: Session, lesson: string): Promise<RunScene> {
  const name = runNameOf(lesson);
  const stored = await readNamedRun(session, name);
  if (typeof stored === 'string') return { name, problem: stored, steps: [] };
  // A step is replayed from its commands, which do not include the disks of an earlier run.
  if (stored.origin !== undefined) return { name, problem: 'unreadable', steps: [] };
  return { name, problem: undefined, steps: stepsOf(stored, name) };
}

export const runSheetOf = (lesson: string, { name, steps }: RunScene): LessonSheet => ({
  name: lesson,
  title: userText(name),
  chapter: undefined,
  belief: undefined,
  source: undefined,
  steps: steps.map(({ text }) => ({
    type: 'see',
    text,
    because: undefined,
    answers: [],
    clicked: undefined,
    clickable: [],
    way: [],
    actions: [],
    hint: undefined,
    guided: undefined,
    seconds: 0,
  })),
});
