/** The rules about snapshots and the size of the log (§7). */

import { logAfter, senderOf, trigger } from '#analysis/build-raft/rules/causes/history.ts';
import { restoredBy, snapshotIndexIn } from '#analysis/build-raft/rules/causes/snapshots.ts';
import { resultsOf, type Log } from '#analysis/build-raft/rules/entries.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import type { Observation, RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import { ownValue } from '#base/text/own-value.ts';
import { textEnd } from '#base/text/shorten.ts';
import type { Snapshot } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import { RULE_STEPS, type Fact, type Violation } from '#protocol/build-raft/verdict.ts';

const SHOWN_CHARACTERS = 60;

/** Appended values differ at their ends. */
const show = (value: string): string =>
  value.length > SHOWN_CHARACTERS ? `…${textEnd(value, SHOWN_CHARACTERS)}` : value;

const storedBy = ({ before, after: { persistent } }: HandlerRan): Snapshot | undefined =>
  persistent.snapshot === before.persistent.snapshot ? undefined : persistent.snapshot;

/** Returns the state machine after an index, without duplicates. */
const storeAt = (log: Log, index: number): ReadonlyMap<string, string> =>
  new Map(
    resultsOf(log.slice(0, index + 1)).map(({ command, value }) => [command.operation.key, value]),
  );

function differenceFrom(right: ReadonlyMap<string, string>, { store }: Snapshot) {
  for (const key of new Set([...right.keys(), ...Object.keys(store)])) {
    const [value, expected] = [ownValue(store, key) ?? '', right.get(key) ?? ''];
    if (value !== expected) return { key, value: show(value), expected: show(expected) };
  }
  return undefined;
}

function wrongTerm(call: HandlerRan, { index, term }: Snapshot, log: Log): readonly Fact[] {
  const entryTerm = log[index]?.term;
  if (entryTerm === undefined || entryTerm === term) return [];
  return [fact('snapshot-wrong-term', call, { member: call.member, index, term, entryTerm })];
}

function wrongStore(call: HandlerRan, snapshot: Snapshot, log: Log): readonly Fact[] {
  const { index } = snapshot;
  const difference = differenceFrom(storeAt(log, index), snapshot);
  if (difference === undefined) return [];
  const wrong = fact('snapshot-wrong-store', call, { member: call.member, index, ...difference });
  const actual = log.findLastIndex((_, at) => !differenceFrom(storeAt(log, at), snapshot));
  return actual > 0 ? [wrong, fact('snapshot-of-other-index', call, { index, actual })] : [wrong];
}

/** A snapshot that a member restores on a message may have been put together by the sender. */
function violation(
  run: RunSoFar,
  call: HandlerRan,
  { index }: Snapshot,
  facts: readonly Fact[],
): Violation | undefined {
  if (facts.length === 0) return undefined;
  const { member } = call;
  const sent = restoredBy(call).length > 0 ? senderOf(run, call) : undefined;
  const origin = sent ? [fact('snapshot-received', sent, { member, sender: sent.member })] : [];
  return {
    rule: 'snapshot-integrity',
    facts: [...facts, ...origin],
    members: [member],
    indexes: [index],
  };
}

const uncommitted = (call: HandlerRan, { index }: Snapshot): readonly Fact[] => [
  fact('snapshot-uncommitted', call, {
    member: call.member,
    index,
    lastApplied: call.after.volatile.lastApplied,
  }),
];

/** Comes before all other rules, because the full log is known only if the label names an entry. */
export function snapshotLabel({ run, call }: Observation): Violation | undefined {
  const snapshot = storedBy(call);
  if (snapshot === undefined) return undefined;
  const log = logAfter(call);
  const facts =
    snapshot.index < log.length ? wrongTerm(call, snapshot, log) : uncommitted(call, snapshot);
  return violation(run, call, snapshot, facts);
}

/** Comes after the rules about applying, since a mistake there also spoils the next snapshot. */
export function snapshotContents({ run, past, call, commits }: Observation): Violation | undefined {
  for (const snapshot of [storedBy(call), ...restoredBy(call)]) {
    if (snapshot === undefined) continue;
    const known = past.commits.size;
    const last = commits.findLast(({ index }) => index > known) ?? past.commits.get(known);
    if (last === undefined || last.index < snapshot.index)
      return violation(run, call, snapshot, uncommitted(call, snapshot));
    const log = logAfter(last.call).slice(0, last.index + 1);
    const mislabeled = violation(run, call, snapshot, wrongTerm(call, snapshot, log));
    if (mislabeled !== undefined) return mislabeled;
    // Before step 5, a solution may apply or skip an overtaken request, so no one store is right.
    if (run.step < RULE_STEPS['exactly-once']) continue;
    const spoiled = violation(run, call, snapshot, wrongStore(call, snapshot, log));
    if (spoiled !== undefined) return spoiled;
  }
  return undefined;
}

export function logSize({ run, call }: Observation): Violation | undefined {
  const { maxLog } = run;
  const { member, after } = call;
  const { lastApplied } = after.volatile;
  const index = snapshotIndexIn(after);
  const count = lastApplied - index;
  if (maxLog === undefined || count <= maxLog) return undefined;
  const unsaved = restoredBy(call).find((restored) => restored.index > index);
  return {
    rule: 'log-size',
    facts: [
      fact('log-too-long', call, { member, count, maxLog }),
      index === 0
        ? fact('no-snapshot', call, { lastApplied })
        : fact('snapshot-behind', call, { lastApplied, index }),
      ...trigger(run, call),
      ...(unsaved ? [fact('restored-unsaved', call, { member, index: unsaved.index })] : []),
    ],
    members: [member],
    indexes: [lastApplied],
  };
}
