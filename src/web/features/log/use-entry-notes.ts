/** Attaches an example's labels to the entries that they are about. */

import { useMemo } from 'react';
import { labelsAt } from '#protocol/example-labels.ts';
import type { MemberView } from '#protocol/frame.ts';
import type { LogRow } from '#web/features/log/drawing/log-scene.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { useKeepUnchanged } from '#web/shared/hooks/use-keep-unchanged.ts';
import { localizeLessonText } from '#i18n/registry/lesson-text.ts';

export function useEntryNotes(
  members: readonly MemberView[],
): readonly (MemberView & Pick<LogRow, 'note'>)[] {
  const keep = useKeepUnchanged<readonly { member: string; index: number; text: string }[]>();
  const notes = useAppState(({ lesson, frame, language }) =>
    keep(
      labelsAt(lesson?.illustration, frame?.now ?? 0).flatMap(({ place, text }) =>
        place.type === 'entry' ? { ...place, text: localizeLessonText(text, language)[1] } : [],
      ),
    ),
  );
  return useMemo(
    () =>
      notes.length === 0
        ? members
        : members.map((each) => ({
            ...each,
            note: notes.findLast(({ member }) => member === each.name),
          })),
    [members, notes],
  );
}
