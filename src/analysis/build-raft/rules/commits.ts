/** The rules about `commitIndex` and committed entries. */

import { committedBy, faultyCommit, ownCommit } from '#analysis/build-raft/rules/causes/commits.ts';
import { overcommitted } from '#analysis/build-raft/rules/causes/followers.ts';
import { firstOf, trigger } from '#analysis/build-raft/rules/causes/history.ts';
import { outdatedSnapshot, restoredBy } from '#analysis/build-raft/rules/causes/snapshots.ts';
import { faultyChange } from '#analysis/build-raft/rules/causes/writes.ts';
import { contrastEntries, entryText, isSameEntry } from '#analysis/build-raft/rules/entries.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import {
  majorityOf,
  type Commit,
  type Observation,
  type RunSoFar,
} from '#analysis/build-raft/rules/run-so-far.ts';
import { assertDefined } from '#base/assert.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact, Violation } from '#protocol/build-raft/verdict.ts';

/** The first half of `state-machine-safety`. */
export function oneEntryPerIndex({ run, past, call, commits }: Observation): Violation | undefined {
  for (const commit of commits) {
    const { index, entry } = commit;
    const first = past.commits.get(index);
    if (first === undefined || isSameEntry(first.entry, entry)) continue;
    const [member, other] = [call.member, first.call.member];
    const entries = contrastEntries(entry, first.entry);
    return {
      rule: 'state-machine-safety',
      facts: [
        fact('two-commits', call, { member, other, index, ...entries }),
        ...firstOf(faultyCommit(run, commit), faultyCommit(run, first)),
        committedBy(run, first),
      ],
      members: [...new Set([member, other])],
      indexes: [index],
    };
  }
  return undefined;
}

/** The second half of `state-machine-safety`. */
export function committedEntriesStay(observation: Observation): Violation | undefined {
  const { run, call, changedFrom: index } = observation;
  const { commitIndex } = call.before.volatile;
  const lost = call.before.persistent.log[index];
  if (lost === undefined || index > commitIndex) return undefined;
  const { member } = call;
  const values = { member, index, commitIndex, entry: entryText(lost) };
  const commit = assertDefined(ownCommit(run, call, index), `commit of index ${index}`);
  return {
    rule: 'state-machine-safety',
    facts: [
      fact('committed-entry-dropped', call, values),
      ...firstOf(faultyChange(run, call, index), faultyCommit(run, commit), trigger(run, call)),
      committedBy(run, commit),
    ],
    members: [member],
    indexes: [index],
  };
}

function misplacedIndex(call: HandlerRan): Fact | undefined {
  const { member, before, after } = call;
  for (const field of ['commitIndex', 'lastApplied'] as const) {
    const [from, to] = [before.volatile[field], after.volatile[field]];
    if (to < from) return fact('index-decreased', call, { member, field, from, to });
  }
  const { commitIndex, lastApplied } = after.volatile;
  const lastIndex = after.persistent.log.length - 1;
  if (commitIndex > lastIndex)
    return fact('commit-beyond-log', call, { member, commitIndex, lastIndex });
  if (lastApplied > commitIndex)
    return fact('applied-beyond-commit', call, { member, commitIndex, lastApplied });
  return undefined;
}

/** A crash resets `before`, so a restart needs no special case. */
export function monotoneCommit({ run, call }: Observation): Violation | undefined {
  const found = misplacedIndex(call);
  if (found === undefined) return undefined;
  const { member, after } = call;
  const { commitIndex } = after.volatile;
  const index = restoredBy(call).at(-1)?.index ?? 0;
  const causes = firstOf(
    outdatedSnapshot(call),
    found.kind === 'commit-beyond-log' ? overcommitted(run, call, commitIndex) : [],
    index > commitIndex ? [fact('restored-uncommitted', call, { member, index })] : [],
  );
  return {
    rule: 'monotone-commit',
    facts: [found, ...trigger(run, call), ...causes],
    members: [member],
    indexes: [],
  };
}

const holdersOf = (run: RunSoFar, { index, entry }: Commit): readonly string[] =>
  run.members
    .filter(({ state }) => isSameEntry(state.persistent.log[index], entry))
    .map(({ id }) => id);

/** Counts the copies of the entries that the call committed, changed or removed. */
export function durability(observation: Observation): Violation | undefined {
  const { run, past, call, commits, changedFrom } = observation;
  const affected = commits.filter((commit) => !past.isCommitted(commit));
  for (let index = changedFrom; index < call.before.persistent.log.length; index++) {
    const commit = past.commits.get(index);
    if (commit !== undefined) affected.push(commit);
  }
  const commit = affected.find((one) => holdersOf(run, one).length < majorityOf(run));
  if (commit === undefined) return undefined;
  const { member } = call;
  const { index } = commit;
  const holders = holdersOf(run, commit);
  const values = {
    member,
    index,
    entry: entryText(commit.entry),
    holders: holders.join(),
    count: holders.length,
    size: run.members.length,
  };
  const facts =
    commit.call === call
      ? [fact('committed-on-minority', call, values), ...faultyCommit(run, commit)]
      : [
          fact('majority-lost', call, values),
          ...firstOf(faultyChange(run, call, index), faultyCommit(run, commit), trigger(run, call)),
          committedBy(run, commit),
        ];
  return { rule: 'durability', facts, members: [member], indexes: [index] };
}
