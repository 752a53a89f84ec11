/** The checks that the manual disk adds to the rules. */

import { committedBy, faultyCommit } from '#analysis/build-raft/rules/causes/commits.ts';
import {
  unsavedAcknowledgment,
  unsavedCopies,
} from '#analysis/build-raft/rules/causes/unsaved-entries.ts';
import { firstOf, trigger } from '#analysis/build-raft/rules/causes/history.ts';
import { lostVote } from '#analysis/build-raft/rules/causes/unsaved-votes.ts';
import { durability } from '#analysis/build-raft/rules/commits.ts';
import {
  entryText,
  firstDifference,
  isSameEntry,
  type Log,
} from '#analysis/build-raft/rules/entries.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import {
  becomesLeader,
  majorityOf,
  termAfter,
  type Commit,
  type Observation,
} from '#analysis/build-raft/rules/run-so-far.ts';
import type { RunEvent } from '#protocol/build-raft/run.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';

/** A second leadership could create different entries with the same index and term. */
export function oneWinPerTerm({ run, past, call }: Observation): Violation | undefined {
  if (call.disk === undefined || !becomesLeader(call)) return undefined;
  const { member } = call;
  const term = termAfter(call);
  const first = past.elections.get(term);
  if (first?.member !== member) return undefined;
  return {
    rule: 'election-safety',
    facts: [
      fact('won-term-twice', call, { member, term }),
      ...firstOf(lostVote(run, first, member), trigger(run, call)),
    ],
    members: [member],
    indexes: [],
  };
}

/** Counts the copies on disk of the entries that a call committed or that a write replaced. */
export class DiskDurability {
  /** Each member's log on disk, as of its last call. */
  readonly #checked = new Map<string, Log>();
  /** The same, but including a write that has survived a crash since then. */
  readonly #saved = new Map<string, Log>();

  /** Must be called for every event, before it is checked. */
  record(event: RunEvent): void {
    if ((event.type === 'handler' || event.type === 'crash') && event.disk !== undefined)
      this.#saved.set(event.member, event.disk.log);
  }

  check(observation: Observation): Violation | undefined {
    const { run, past, call, commits } = observation;
    if (call.disk === undefined) return undefined;
    const { log } = call.disk;
    const old = this.#checked.get(call.member) ?? log;
    this.#checked.set(call.member, log);
    const affected = commits.filter((commit) => !past.isCommitted(commit));
    for (let index = firstDifference(old, log); index < old.length; index++) {
      const commit = past.commits.get(index);
      if (commit !== undefined) affected.push(commit);
    }
    for (const commit of affected) {
      const holders = run.members
        .map(({ id }) => id)
        .filter((id) => isSameEntry(this.#saved.get(id)?.[commit.index], commit.entry));
      if (holders.length < majorityOf(run)) return tooFewDisks(observation, commit, holders);
    }
    return undefined;
  }
}

function tooFewDisks(
  observation: Observation,
  commit: Commit,
  holders: readonly string[],
): Violation {
  const { run, call } = observation;
  const { member } = call;
  const { index } = commit;
  const others = run.members.map(({ id }) => id).filter((id) => !holders.includes(id));
  const acknowledged = firstOf(
    ...others.map((id) => unsavedAcknowledgment(run, commit.call, id, index)),
  );
  // If too few members have the entry even in memory, the mistake is not about saving.
  const inMemory = acknowledged.length === 0 ? durability(observation) : undefined;
  if (inMemory !== undefined) return inMemory;
  const entry = entryText(commit.entry);
  const values = { member, index, entry, count: holders.length, size: run.members.length };
  const facts =
    commit.call === call
      ? [
          fact('committed-unsaved', call, values),
          ...firstOf(acknowledged, faultyCommit(run, commit), unsavedCopies(run, commit, holders)),
        ]
      : [fact('saved-entry-replaced', call, values), committedBy(run, commit), ...acknowledged];
  return { rule: 'durability', facts, members: [member], indexes: [index] };
}

const CHAINED_WRITES_MAX = 10_000;
const WINDOW_MS = 1000;

/** Ends a run in which each completed write starts more, so that their number keeps growing. */
export class WriteLimit {
  readonly #windows = new Map<string, { readonly since: number; count: number }>();

  check({ call }: Observation): Violation | undefined {
    const { member, at, event, effects } = call;
    if (event.type !== 'persisted') return undefined;
    const last = this.#windows.get(member);
    const span = last !== undefined && at < last.since + WINDOW_MS ? last : { since: at, count: 0 };
    this.#windows.set(member, span);
    span.count += effects.filter(({ type }) => type === 'persistLater').length;
    if (span.count <= CHAINED_WRITES_MAX) return undefined;
    const facts = [fact('write-storm', call, { member })];
    return { rule: 'resource-limit', facts, members: [member], indexes: [] };
  }
}
