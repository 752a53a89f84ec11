/** The rules that a handler breaks by giving no usable answer. */

import { trigger } from '#analysis/build-raft/rules/causes/history.ts';
import { failedAfterCompaction } from '#analysis/build-raft/rules/causes/snapshots.ts';
import { neverSaved } from '#analysis/build-raft/rules/causes/unsaved-entries.ts';
import { fact, type WordedFact } from '#analysis/build-raft/rules/fact.ts';
import type { RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import type { HandlerProblem } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';

/** The code may have looked for an entry that a crash took away. A leader may lose its own. */
function missingEntry(run: RunSoFar, call: HandlerRan): WordedFact[] {
  const facts = neverSaved(run, call, call.member, call.before.persistent.log.length);
  const write = run.events.find(({ id }) => id === facts[0]?.event);
  return write?.type === 'handler' && write.after.volatile.role === 'leader' ? [] : facts;
}

/** @param before the run without the failed call */
export function handlerProblem(
  before: RunSoFar,
  call: HandlerRan,
  problem: HandlerProblem,
): Violation {
  const { member } = call;
  const { kind, detail } = problem;
  const run = { step: before.step, members: before.members, events: [...before.events, call] };
  return {
    rule: kind === 'too-slow' || kind === 'out-of-memory' ? 'resource-limit' : 'invalid-behavior',
    facts: [
      fact(kind, call, { member, detail }),
      ...trigger(run, call),
      ...failedAfterCompaction(run, call),
      ...(kind === 'exception' ? missingEntry(run, call) : []),
    ],
    members: [member],
    indexes: [],
    problem,
  };
}
