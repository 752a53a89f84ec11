/** Finds the picture of the displayed run: the bookmark's, the run's own, or an automatic one. */

import type { BookmarkView } from '#protocol/controller.ts';
import { isPictureKey, type LessonPicture, type RunPicture } from '#protocol/lesson-picture.ts';
import type { OwnPictureReader } from '#runtime/client-panel/stored-values.ts';
import type { Session } from '#runtime/controller/session.ts';
import { LessonSyntaxError } from '#runtime/lessons/directives.ts';
import { readPicture } from '#runtime/lessons/read-picture.ts';
import { choosePicture, OBJECTS_MAX, usedKeys } from '#runtime/picture/choose-picture.ts';
import { listedLabel } from '#runtime/client-panel/transcript-log.ts';

/** The number of keys that the menu offers. */
const KEYS_MAX = 3;
/** Each new command chooses the picture again, so only requests among this many are read. */
const RECENT_COMMANDS = 500;

/** Returns undefined for an invalid text, which can come from a file or a later version. */
function parsePicture(text: string | undefined): LessonPicture | undefined {
  if (text === undefined) return undefined;
  try {
    const { objects, ...picture } = readPicture({ value: text, line: 0 });
    return { ...picture, ...(objects && { objects: objects.slice(0, OBJECTS_MAX) }) };
  } catch (error) {
    if (error instanceof LessonSyntaxError) return undefined;
    throw error;
  }
}

/** Returns the bookmark that is displayed or comes next, and the time of the one before it. */
function slideOf({ shown, travel, updates }: Session): {
  readonly bookmark: BookmarkView | undefined;
  readonly from: number;
} {
  const now = Math.floor(shown?.playhead ?? 0);
  const marks = travel.branches.bookmarks
    .filter(({ here }) => here)
    .toSorted((a, b) => a.at - b.at);
  // A lecture's copy of a run has no bookmarks.
  const stepStart = (updates.overwrittenSince ?? 0) - 1;
  return {
    bookmark: marks.find(({ at }) => at >= now),
    from: marks.findLast(({ at }) => at < now)?.at ?? stepStart,
  };
}

/** Returns a text that changes whenever {@link runPictureOf} can return something else. */
function runPictureVersion(session: Session): string {
  const { run, picture } = session;
  const counts = [run?.sim.commandCount, run?.sim.tentative.length];
  return JSON.stringify([counts, picture, slideOf(session)]);
}

export function runPictureOf(session: Session): RunPicture {
  const { run } = session;
  const { bookmark, from } = slideOf(session);
  const all = run === undefined ? [] : [...run.sim.spec().commands, ...run.sim.tentative];
  const commands = all
    .filter(({ at }) => at <= (bookmark?.at ?? Infinity))
    .filter(
      ({ command }, i, { length }) => command.type !== 'start' || length - i <= RECENT_COMMANDS,
    );
  const own = parsePicture(session.picture);
  const chosen = parsePicture(bookmark?.picture) ?? own;
  return {
    picture: chosen ?? choosePicture(commands, from),
    isAutomatic: chosen === undefined,
    hasRequests: commands.some(
      ({ command }) => command.type === 'start' && listedLabel(command.argv) !== '',
    ),
    isAlwaysShown: own !== undefined,
    bookmark: bookmark?.name,
    keys: usedKeys(commands).filter(isPictureKey).slice(0, KEYS_MAX),
  };
}

/** Must be called from the queue. See `RunControls.setPicture`. */
export function setPicture(session: Session, picture: string): void {
  const { bookmark } = slideOf(session);
  if (bookmark !== undefined) session.travel.branches.editBookmark(bookmark.id, { picture });
  // A bookmark without a picture has the run's.
  if (bookmark === undefined || picture === '') session.picture = picture;
  session.guide?.pictureChosen?.(picture);
  if (!session.runs.isAside) session.change();
  session.saveBranches();
}

/** Choosing a picture reads many commands, so the reader keeps its result. */
export function ownPictureReader(session: Session): OwnPictureReader {
  let own: { readonly version: string; readonly picture: RunPicture } | undefined;
  return (lesson, hasJumped) => {
    if (lesson !== undefined && lesson.run === undefined && lesson.isSuspended !== true)
      return (own = undefined);
    const version = runPictureVersion(session);
    if (hasJumped || own?.version !== version) own = { version, picture: runPictureOf(session) };
    return own.picture;
  };
}
