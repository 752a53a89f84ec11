/** Bounds the work of tracing a run. A trace reads the whole state after every statement. */

import { termAfter } from '#analysis/build-raft/rules/run-so-far.ts';
import type { HandlerRan, RunEvent } from '#protocol/build-raft/run.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';

/** In log entries, summed over the calls. It covers all of a shrunk run with short logs. */
const BUDGET = 6000;

const changesRoleOrTerm = (call: HandlerRan): boolean =>
  call.event.type === 'start' ||
  call.before.volatile.role !== call.after.volatile.role ||
  call.before.persistent.currentTerm !== termAfter(call);

/** Returns the calls that the violation cites, and as many of the calls near them as fit. */
export function tracedEvents(events: readonly RunEvent[], { facts }: Violation): Set<RunEvent> {
  const calls = events.filter((event) => event.type === 'handler');
  const cited = [...facts.map(({ event }) => event), events.at(-1)?.id];
  const positions = cited.map((id) => events.findIndex((event) => event.id === id));
  const causes = calls.filter(({ id }) => cited.includes(id)).map(({ cause }) => cause);
  const ranked = calls.map((call) => {
    const at = events.indexOf(call);
    const distance = Math.min(...positions.map((position) => Math.abs(position - at)));
    const isNeeded = distance === 0 || causes.includes(call.id);
    return { call, rank: isNeeded ? 0 : changesRoleOrTerm(call) ? 1 : distance };
  });
  const chosen = new Set<RunEvent>();
  let cost = 0;
  for (const { call, rank } of ranked.toSorted((a, b) => a.rank - b.rank)) {
    const { log, snapshot } = call.after.persistent;
    cost += log.length - (snapshot?.index ?? 0);
    if (rank === 0 || cost <= BUDGET) chosen.add(call);
  }
  return chosen;
}
