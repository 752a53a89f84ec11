/** Chooses the editor's marks for the selected event of a run. */

import { useEffect, useEffectEvent, useMemo } from 'react';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import type { RunEvent } from '#protocol/build-raft/run.ts';
import type { Blame } from '#protocol/build-raft/trace.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';
import type { LineMarks } from '#web/features/build-raft/editor/marked-line.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

export type OnMarks = (marks: LineMarks | undefined) => void;

/**
 * Reports the marks until the viewer closes. Returns a function that marks one line instead.
 * @param event undefined during playback, which would make the editor scroll restlessly
 * @param broken the violation, if this event ends the run
 */
export function useLineMarks(
  event: RunEvent | undefined,
  broken: Violation | undefined,
  blame: Blame | undefined,
  onMarks: OnMarks,
): (line: number) => void {
  const { notes, alsoCheck } = useMessages(englishWorkbench).blame;
  const marks = useMemo((): LineMarks => {
    const shaded = (event?.type === 'handler' && event.trace?.lines) || [];
    if (
      event !== undefined &&
      blame !== undefined &&
      (broken !== undefined || event.id === blame.event)
    ) {
      const others = blame.lines.filter((line) => line !== blame.line);
      const action = notes[blame.action](blame);
      const note = {
        line: blame.line,
        text: others.length > 0 ? alsoCheck(action, others) : action,
      };
      return { marked: blame.lines, shaded, note, focus: blame.line };
    }
    // Scrolling anywhere at a violation would suggest that the mistake is there.
    if (broken === undefined) return { marked: [], shaded, focus: shaded[shaded.length >> 1] };
    const line = broken.problem?.line;
    return { marked: line === undefined ? [] : [line], shaded, focus: line };
  }, [event, broken, blame, notes, alsoCheck]);
  const report = useEffectEvent(onMarks);
  useEffect(() => {
    report(marks);
    return () => report(undefined);
  }, [marks]);
  return (line) => onMarks({ marked: [line], shaded: marks.shaded, focus: line });
}
