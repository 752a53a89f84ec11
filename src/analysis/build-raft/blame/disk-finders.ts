/** The code to mark for each fact about the manual disk. */

import {
  allOf,
  inNext,
  skipped,
  skippedAfter,
  type CallTest,
  called,
  either,
  inLatest,
  together,
  top,
  wrote,
  wroteEntry,
  wroteSnapshot,
  type Doubt,
  type Finder,
  type FinderTable,
} from '#analysis/build-raft/blame/finders.ts';
import { received, sent, withHistory } from '#analysis/build-raft/blame/origins.ts';
import type { DISK_FACTS } from '#analysis/build-raft/explain/en/disk.ts';
import { logAfter, startsWrite } from '#analysis/build-raft/rules/causes/history.ts';
import { termAfter } from '#analysis/build-raft/rules/run-so-far.ts';
import { isSameEntry } from '#analysis/build-raft/rules/entries.ts';

/** Finds the change to the entry that a fact names, or else to the vote or the term. */
const change =
  (doubt: Doubt): Finder =>
  (evidence) => {
    const { call, values } = evidence;
    if (values['index'] === undefined)
      return either(wrote('persistent.votedFor', doubt), wrote('persistent.', doubt))(evidence);
    const isCovered = Number(values['index']) <= (call.after.persistent.snapshot?.index ?? 0);
    const isInstalled = isCovered && call.effects.some(({ type }) => type === 'restore');
    return (isInstalled ? wroteSnapshot(doubt) : wroteEntry(doubt))(evidence);
  };

/** Finds a condition that kept the code from saving a change, later in the same functions. */
const skippedSave = skippedAfter(
  'ctx.persist',
  change('value'),
  ({ neighbors }, { line, callers }) => [line, ...callers].some((one) => neighbors.includes(one)),
);

/** A solution that runs one write at a time decides on the next one when the last has completed. */
const postponedSave: Finder = (evidence) =>
  inNext(
    ({ member, event }) => member === evidence.call.member && event.type === 'persisted',
    skipped('ctx.persist'),
  )(evidence);

const savesChange: CallTest = (call, { index }) =>
  startsWrite(call) &&
  (index !== undefined ||
    call.before.persistent.votedFor !== call.after.persistent.votedFor ||
    termAfter(call) > call.before.persistent.currentTerm);

const commit = withHistory(wrote('volatile.commitIndex'));

/** Finds the commit, the victory or the reply that relied on an unfinished write. */
const didNotWait: Finder = (evidence) =>
  evidence.call.after.volatile.role === 'leader'
    ? either(commit, top(2, wrote('volatile.role')))(evidence)
    : allOf(withHistory(sent('value')), top(3, sent('occasion')))(evidence);

const unfinishedWrite = allOf(
  didNotWait,
  top(3, inLatest(savesChange, called('persistLater', 'occasion'))),
);

/** The code that replaces an entry must also forget that the old one was saved. */
const replacement = inLatest(
  (call, { index }) =>
    !isSameEntry(call.before.persistent.log[Number(index)], logAfter(call)[Number(index)]),
  wroteEntry('omission'),
);

export const DISK_FINDERS: FinderTable<typeof DISK_FACTS> = {
  'won-term-twice': wrote('volatile.role'),
  'committed-unsaved': commit,
  'saved-entry-replaced': replacement,
  'write-storm': called('persistLater', 'acceptance'),
  'during-persisted': 'context',
  'voted-unsaved': sent('decision'),
  'won-unsaved': wrote('volatile.role'),
  'answered-in-unsaved-term': 'context',
  'vote-lost': 'context',
  'acknowledged-unsaved': didNotWait,
  'counted-unclaimed': together(
    wrote('volatile.matchIndex.{member}', 'acceptance'),
    top(3, received('value')),
  ),
  'own-copy-unsaved': commit,
  'only-in-memory': allOf(commit, top(4, received('decision'))),
  'entry-lost': 'context',
  'write-not-started': together(
    change('omission'),
    together(skippedSave, postponedSave),
    top(2, change('occasion')),
  ),
  'write-predates-change': 'context',
  'write-unfinished': unfinishedWrite,
  'answered-during-write': didNotWait,
  'write-was-earlier': unfinishedWrite,
  'write-was-replaced': allOf(didNotWait, replacement),
  'disk-has-replaced': allOf(didNotWait, replacement),
};
