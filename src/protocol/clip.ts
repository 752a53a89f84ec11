/** Clips: replays that are exported frame by frame, apart from the displayed run. */

import type { FeedItem, TimelineItem } from '#protocol/feed.ts';
import type { Frame } from '#protocol/frame.ts';
import type { LessonView } from '#protocol/lesson.ts';
import type { StoredValues } from '#protocol/data/stored-values.ts';

/** A GIF's delays are hundredths of a second, so this must divide 100. */
export const FRAMES_PER_SECOND = 20;
export const CLIP_MINUTES_MAX = 5;
export const CLIP_SPEEDS = [0.5, 1, 2] as const;
export type ClipSpeed = (typeof CLIP_SPEEDS)[number];

export type ClipSource =
  /** One frame of the current branch. It defaults to the displayed time and lesson step. */
  | {
      readonly type: 'moment';
      readonly at?: number | undefined;
      readonly lesson?: LessonView | undefined;
    }
  /** A part of the current branch, in virtual µs. */
  | {
      readonly type: 'range';
      readonly from: number;
      readonly to: number;
      readonly speed: ClipSpeed;
    }
  /** The open example or lesson step, with the lesson's own solution. */
  | { readonly type: 'step'; readonly speed: ClipSpeed }
  /** One frame of the end of a step in any lesson. */
  | {
      readonly type: 'outcome';
      readonly name: string;
      readonly text: string;
      readonly stepIndex: number;
    };

/** The parts of the page's state that a picture reads. */
export interface ClipFrame {
  readonly frame: Frame;
  readonly stored: StoredValues;
  readonly feed: readonly FeedItem[];
  readonly timeline: readonly TimelineItem[];
  readonly lesson: LessonView | undefined;
}

/** The message with which `openClip` rejects a clip that could exhaust the tab's memory. */
export const CLIP_TOO_LARGE = 'the cluster holds too much data';

export type ClipQuery = 'data' | 'persistentStates' | 'objects';

/** The caller chooses a clip's ID, so that it can close one that is still being opened. */
export interface ClipControls {
  /** Returns the number of frames, or undefined if the clip is too long or was closed. */
  readonly openClip: (id: number, source: ClipSource) => Promise<number | undefined>;
  /** Moves a clip to a frame. Going backward replays it from the start. */
  readonly clipFrame: (id: number, index: number) => Promise<ClipFrame>;
  /** Runs one of the controller's queries at the clip's latest frame. */
  readonly queryClip: (id: number, name: ClipQuery, argument: unknown) => Promise<unknown>;
  readonly closeClip: (id: number) => Promise<void>;
}
