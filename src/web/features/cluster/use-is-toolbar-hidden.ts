/**
 * Whether the stage has no tools on it, so that the ring may be lower: before a room, and on a phone where a lesson
 * needs none now.
 */

import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { NARROW, useMedia } from '#web/shared/hooks/use-media.ts';

export function useIsToolbarHidden(): boolean {
  const isNarrow = useMedia(NARROW);
  return useAppState(
    ({ mode, lesson, takeover }) =>
      mode === 'room' ||
      (isNarrow && lesson !== undefined && (lesson.phase !== 'doing' || takeover !== undefined)),
  );
}
