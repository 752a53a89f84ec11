/** Chooses the lines to mark for a violation. It has no influence on the verdict. */

import { CONTEXT, FINDERS } from '#analysis/build-raft/blame/fact-finders.ts';
import { wrongMessage } from '#analysis/build-raft/blame/wrong-message.ts';
import { ownValue } from '#base/text/own-value.ts';
import type { RunEvent } from '#protocol/build-raft/run.ts';
import { MAX_BLAMED_LINES, type Blame } from '#protocol/build-raft/trace.ts';
import type { Failure, Violation } from '#protocol/build-raft/verdict.ts';

export function findBlame(
  events: readonly RunEvent[],
  { rule, facts }: Violation,
): Blame | undefined {
  // Facts lead from the symptom to the mistake.
  const fact = facts.findLast(({ kind }) => !CONTEXT.has(kind));
  const at = events.findIndex(({ id }) => id === fact?.event);
  const cited = events[at];
  const find = fact && ownValue(FINDERS, fact.kind);
  if (!fact || !find || !cited || cited.type === 'invoke' || rule === 'efficiency')
    return undefined;
  // A fact about a restart cites the crash before it.
  const call = events
    .slice(at)
    .find((one) => one.type === 'handler' && one.member === cited.member);
  if (call?.type !== 'handler') return undefined;
  const calls = events.filter((one) => one.type === 'handler');
  const evidence = { call, calls, values: fact.values };
  const blame = wrongMessage(evidence) ?? find(evidence);
  return blame !== undefined && blame.lines.length <= MAX_BLAMED_LINES ? blame : undefined;
}

/** Drops the parts of a trace that only serve to find the blame. */
export const withShortTrace = (event: RunEvent): RunEvent =>
  event.type === 'handler' && event.trace
    ? { ...event, trace: { lines: event.trace.lines } }
    : event;

export function withBlame(failure: Failure): Failure {
  const blame = findBlame(failure.run.events, failure.violation);
  const events = failure.run.events.map(withShortTrace);
  return { ...failure, run: { ...failure.run, events }, ...(blame && { blame }) };
}
