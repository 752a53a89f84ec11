/** The rules that a handler breaks by giving no usable answer. */

import { overcommitted } from '#analysis/build-raft/rules/causes/followers.ts';
import { firstOf, messageOf, trigger } from '#analysis/build-raft/rules/causes/history.ts';
import { receivesSnapshot } from '#analysis/build-raft/rules/causes/messages.ts';
import { failedAfterCompaction } from '#analysis/build-raft/rules/causes/snapshots.ts';
import { neverSaved } from '#analysis/build-raft/rules/causes/unsaved-entries.ts';
import { fact, type WordedFact } from '#analysis/build-raft/rules/fact.ts';
import type { RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import type { HandlerProblem } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact, Violation } from '#protocol/build-raft/verdict.ts';

/** The code may have looked for an entry that a crash took away. A leader may lose its own. */
function missingEntry(run: RunSoFar, call: HandlerRan): WordedFact[] {
  const facts = neverSaved(run, call, call.member, call.before.persistent.log.length);
  const write = run.events.find(({ id }) => id === facts[0]?.event);
  return write?.type === 'handler' && write.after.volatile.role === 'leader' ? [] : facts;
}

/** Finds an index beyond the end of the log, at which the failed call may have read an entry. */
function beyondLog(run: RunSoFar, call: HandlerRan): readonly Fact[] {
  const { member, before, trace } = call;
  const writes = trace?.writes ?? [];
  // A failed call leaves no state, so only its trace shows what it had changed.
  if (writes.some(({ path }) => /^persistent\.(?:log|snapshot)/.test(path))) return [];
  // Installing a snapshot may raise commitIndex before it replaces the log.
  if (receivesSnapshot(call)) return [];
  const lastIndex = before.persistent.log.length - 1;
  const commitIndex = Number(writes.findLast(({ path }) => path === 'volatile.commitIndex')?.value);
  if (commitIndex > lastIndex)
    return [
      fact('failed-beyond-log', call, { member, commitIndex, lastIndex }),
      ...overcommitted(run, call, commitIndex),
    ];
  const index = messageOf(call)?.['prevLogIndex'];
  return typeof index === 'number' &&
    index > lastIndex &&
    trace?.failed?.names.inputs.includes('prevLogIndex') === true
    ? [fact('previous-beyond-log', call, { member, index, lastIndex })]
    : [];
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
      ...(kind === 'exception' ? firstOf(missingEntry(run, call), beyondLog(run, call)) : []),
    ],
    members: [member],
    indexes: [],
    problem,
  };
}
