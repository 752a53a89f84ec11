/**
 * Returns whether the toolbar is hidden to save height: in presentation mode, and on a phone when
 * the lesson does not need it.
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
