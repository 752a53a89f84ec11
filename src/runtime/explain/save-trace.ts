/** Finds a member's disk writes in the trace. */

import type { ExplainContext } from '#runtime/explain/context.ts';
import { isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';

/** A disk write and its fsync. */
export interface SaveTrace {
  readonly submitted: IndexedEvent;
  readonly completed: IndexedEvent | undefined;
}

export function saveOf(
  context: ExplainContext,
  appended: IndexedEvent | undefined,
): SaveTrace | undefined {
  if (appended === undefined) return undefined;
  const submitted = context.index
    .effectsOf(appended.id)
    .find((known) => isTrace(known, ['save-submitted']));
  return submitted && { submitted, completed: completionOf(context, submitted) };
}

/** Returns the event that completed a save's fsync, if it has happened yet. */
export function completionOf(
  context: ExplainContext,
  submitted: IndexedEvent,
): IndexedEvent | undefined {
  const disk = context.index
    .effectsOf(submitted.id)
    .find((known) => isTrace(known, ['disk-completed']));
  const completed =
    disk === undefined
      ? undefined
      : context.index.effectsOf(disk.id).find((known) => isTrace(known, ['save-completed']));
  return completed !== undefined && completed.place < context.end ? completed : undefined;
}
