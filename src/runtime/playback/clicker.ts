/** The order of a run's slides and the effect of a press, for lectures and Present mode. */

import { BranchTree, sharedCount, type Branch, type BranchState } from '#runtime/run/branches.ts';
import { slideOf, type Slide } from '#protocol/bookmark.ts';

export interface RunSlide extends Slide {
  readonly id: number;
  readonly branch: Branch;
  /** The last moment that it shares with the slide before it, in virtual µs. */
  readonly from: number;
  readonly to: number;
}

/** Returns the last moment at which two branches are the same. */
export function forkOf(a: Branch, b: Branch): number {
  const count = a.id === b.id ? a.commands.length : sharedCount(a.commands, b.commands);
  return Math.min(...[a, b].map(({ commands }) => commands[count]?.at ?? Infinity)) - 1;
}

/** Returns a run's bookmarks as slides, branch after branch. */
export function slidesOf(state: BranchState | undefined): readonly RunSlide[] {
  const tree = new BranchTree(state);
  // A file leaves these out, and the slides must be the same on every computer.
  tree.deleteUndone();
  const { bookmarks } = tree;
  const marked = tree.all.flatMap((branch) =>
    bookmarks.filter((each) => each.branch === branch.id).map((each) => ({ ...each, branch })),
  );
  return marked.map((bookmark, i) => {
    const [{ id, branch, at }, before] = [bookmark, marked[i - 1]];
    const from = before ? Math.max(0, Math.min(before.at, at, forkOf(before.branch, branch))) : 0;
    return { ...slideOf(bookmark), id, branch, from, to: at };
  });
}

export type SlidePhase = 'asking' | 'playing' | 'standing';

/** Moves a run between slides. A lecture moves a copy, and Present mode the run itself. */
export interface SlidePlayer {
  readonly slides: readonly { readonly question?: string | undefined }[];
  /** The slide that the run is at or is heading for. It is -1 before the first. */
  readonly index: number;
  readonly phase: SlidePhase;
  /** Pauses at the start of a slide, and shows its question. */
  ask(index: number): Promise<void>;
  play(index: number): Promise<void>;
  /** Pauses at the end of the slide that is playing. */
  skip(): Promise<void>;
}

/** Asks a slide's question, or plays the slide if it has none. */
export const startSlide = (player: SlidePlayer, index: number): Promise<void> =>
  player.slides[index]?.question === undefined ? player.play(index) : player.ask(index);

/** Handles the clicker's forward key. Returns false if the demo is over. */
export async function pressForward(player: SlidePlayer): Promise<boolean> {
  const { slides, index, phase } = player;
  if (phase === 'playing') await player.skip();
  else if (phase === 'asking') await player.play(index);
  else if (index + 1 < slides.length) await startSlide(player, index + 1);
  else return false;
  return true;
}
