/** Collects the lines that an example adds below its members' names. */

import { englishExamples } from '#i18n/en/examples.ts';
import { labelsAt, type ExampleLabel } from '#protocol/example-labels.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import type { LessonPicture } from '#protocol/lesson-picture.ts';
import type { ClusterExtra, MemberNote } from '#web/features/cluster/drawing/cluster-data.ts';
import { usePictureWords } from '#web/features/course/picture/picture-words.ts';
import { noteLinesOf } from '#web/features/examples/picture/note-lines.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useLocalizeLessonText } from '#web/features/course/Sentence.tsx';

export function useMemberNotes(
  { details }: LessonPicture,
  frame: Frame,
): Pick<ClusterExtra, 'notes' | 'noteLines'> {
  const { picture } = usePictureWords();
  const localize = useLocalizeLessonText();
  const { timeout } = useMessages(englishExamples);
  const view = useAppState(({ lesson }) => lesson?.illustration);
  const linesOn = (name: string, labels: readonly ExampleLabel[]): readonly string[] =>
    labels.flatMap(({ place, text }) =>
      (place.type === 'member' || place.type === 'read') && place.member === name
        ? noteLinesOf(localize(text)[1])
        : [],
    );
  const shown = labelsAt(view, frame.now);
  const labelKind = frame.run.broken === undefined ? 'note' : 'fault';
  const notesOf = ({ name, timer, vote }: MemberView): readonly MemberNote[] => [
    ...[
      details.includes('timers') &&
        timer &&
        timeout((timer.ticks * frame.run.heartbeatMicros) / 1e6),
      details.includes('votes') && vote !== undefined && picture.votedFor(vote),
    ].flatMap((text) => (text ? ({ kind: 'note', text } as const) : [])),
    ...linesOn(name, shown).map((text): MemberNote => ({ kind: labelKind, text })),
  ];
  return {
    notes: Object.fromEntries(frame.members.map((member) => [member.name, notesOf(member)])),
    noteLines: Math.max(
      Number(details.includes('votes')),
      ...frame.members.map(({ name }) => linesOn(name, view?.labels ?? []).length),
    ),
  };
}
