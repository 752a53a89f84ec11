/** The controls of anything that the page shows step by step: a lesson, or a lecture's run. */

import type { Session } from '#runtime/controller/session.ts';
import type { Guide } from '#runtime/controller/session-hooks.ts';
import type { AnimationCommand } from '#protocol/lesson-animation.ts';
import type { LessonView } from '#protocol/lesson.ts';

/** `LessonGuide` documents the methods. */
export interface StepGuide extends Guide {
  readonly view: LessonView;
  begin(stepIndex: number): Promise<void>;
  next(stepIndex?: number): Promise<boolean>;
  skip(): Promise<void>;
  choose?(name: string): Promise<void>;
  showWay?(): Promise<void>;
  attempt?(move: readonly string[]): Promise<void>;
  control?(command: AnimationCommand): Promise<void>;
}

/** Undoes a guide's changes to the playback and the page. */
export function releaseSession(session: Session): void {
  const { playback, updates } = session;
  session.handBack();
  playback.until = undefined;
  playback.tempo = undefined;
  playback.delayMicros = 0;
  playback.inLesson = false;
  updates.lesson = undefined;
  updates.overwrittenSince = undefined;
}
