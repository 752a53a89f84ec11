/** Turns a named run into the steps of a lecture's scene. The stored run is only read. */

import type { Session } from '#runtime/controller/session.ts';
import { readNamedRun } from '#runtime/controller/run-files.ts';
import { slidesOf, type RunSlide } from '#runtime/playback/clicker.ts';
import { BranchTree } from '#runtime/run/branches.ts';
import type { StoredRun } from '#runtime/run/stored-run.ts';
import { describeStored } from '#runtime/share/stored-export.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import { runNameOf } from '#protocol/course/run-scene.ts';
import type { LessonSheet, PresentedRun, SheetStep } from '#protocol/lesson.ts';
import { userText, type LessonText } from '#protocol/lesson-text.ts';

export interface RunStep {
  /** The caption. */
  readonly text: LessonText;
  readonly question?: string | undefined;
  readonly branch: PresentedRun['branch'];
  /** In the syntax of `picture:`. Without it, the commands decide. */
  readonly picture?: string | undefined;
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

function stepsOf(stored: StoredRun, name: string): readonly RunStep[] {
  const { spec, view, branches } = describeStored(stored, name);
  const marked = slidesOf(branches);
  const to = Number(view['at']) || 0;
  const saved: RunSlide = { id: 0, name, branch: new BranchTree(branches).current, from: 0, to };
  const slides = marked.length > 0 ? marked : [saved];
  const hasBranches = slides.some(({ branch }) => branch !== slides[0]?.branch);
  return slides.map(({ branch, ...slide }) => ({
    text: userText(slide.name || name),
    question: slide.question,
    picture: slide.picture ?? view['picture'],
    branch: hasBranches ? { id: branch.id, name: branch.name } : undefined,
    spec: { ...spec, commands: branch.commands.filter((command) => command.at <= slide.to) },
    from: slide.from,
    to: slide.to,
  }));
}

/** Returns a step as a lesson lists it: by its question if it has one. */
export const outlineOf = ({ text, question }: RunStep): Pick<SheetStep, 'type' | 'text'> =>
  question === undefined ? { type: 'see', text } : { type: 'predict', text: userText(question) };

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
  steps: steps.map((step) => ({
    ...outlineOf(step),
    because: step.question === undefined ? undefined : step.text,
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
