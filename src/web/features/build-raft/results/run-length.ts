import type { Failure } from '#protocol/build-raft/verdict.ts';
import type { WorkbenchMessages } from '#i18n/en/workbench.ts';

/** Says how far a failing run was shrunk, and how much of the result the replay leaves out. */
export function describeRunLength(
  { run, eventsBeforeShrinking, omittedEvents = 0 }: Failure,
  { reduced, omitted }: WorkbenchMessages['tests'],
): readonly string[] {
  const length = run.events.length + omittedEvents;
  return [
    ...(length < eventsBeforeShrinking ? [reduced(eventsBeforeShrinking, length)] : []),
    ...(omittedEvents > 0 ? [omitted(run.events.length, length)] : []),
  ];
}
