/** The labels that show a cause in an example. See docs/reference/lesson-format.md. */

import type { TallyView } from '#protocol/frame.ts';
import type { PictureView } from '#protocol/lesson-picture.ts';
import type { LessonText } from '#protocol/lesson-text.ts';

export type LabelPlace =
  | { readonly type: 'history' }
  | { readonly type: 'member'; readonly member: string }
  /** On the member, beside the kept tally of the read that it confirmed. */
  | { readonly type: 'read'; readonly member: string }
  | { readonly type: 'entry'; readonly member: string; readonly index: number };

export interface ExampleLabel {
  readonly text: LessonText;
  readonly place: LabelPlace;
  /** When its condition first held, in virtual µs. */
  readonly at: number;
  readonly tally?: TallyView;
}

export interface IllustrationView extends PictureView {
  /** Includes the labels that are yet to appear, so that the picture can leave room for them. */
  readonly labels: readonly ExampleLabel[];
  /** The end of the run that the labels were checked against, in virtual µs. */
  readonly checkedUntil: number;
  /** Wall µs for which the opening frame is held, or 0 once it no longer is. */
  readonly readingMicros: number;
}

/** Returns the labels to show. Only those in the history outlast the run that was checked. */
export const labelsAt = (
  view: IllustrationView | undefined,
  now: number,
): readonly ExampleLabel[] =>
  view?.labels.filter(
    ({ at, place }) => at <= now && (place.type === 'history' || now <= view.checkedUntil),
  ) ?? [];
