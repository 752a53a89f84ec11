/** The code to mark for each fact about snapshots. */

import { stuckExchange } from '#analysis/build-raft/blame/liveness-finders.ts';
import {
  allOf,
  called,
  either,
  everyWrite,
  inLatest,
  lacking,
  skipped,
  together,
  top,
  wrote,
  wroteSnapshot,
  type Finder,
  type FinderTable,
} from '#analysis/build-raft/blame/finders.ts';
import { received, sent, snapshotOrigin } from '#analysis/build-raft/blame/origins.ts';
import type { SNAPSHOT_FACTS } from '#analysis/build-raft/explain/en/snapshots.ts';
import { restoredBy } from '#analysis/build-raft/rules/causes/snapshots.ts';

const restore = called('restore');
const afterRestore = called('restore', 'omission');
const stored = either(wroteSnapshot('value'), restore);
const mislabeled = allOf(top(5, stored), top(4, snapshotOrigin));
const cutLog = allOf(top(4, wroteSnapshot('value')), top(7, everyWrite('persistent.log.')));

const notCompacted = either(
  wroteSnapshot('decision'),
  allOf(skipped('snapshot'), lacking('snapshot', wrote('volatile.lastApplied', 'occasion'))),
);

/** The record of client requests is lost where a snapshot is taken, sent or restored. */
const lostSessions = allOf(
  afterRestore,
  top(2, snapshotOrigin),
  top(1, received('value')),
  top(2, ({ earlier }) => earlier()),
);

/** A field that is too large in a snapshot grew in the `extra` that the snapshot copied. */
const largestField: Finder = (evidence) => {
  const names = String(evidence.values['field']).split('.');
  for (const call of evidence.calls.toReversed()) {
    const write = call.trace?.writes?.find(({ path }) => {
      const [, field, key = ''] = path.split('.');
      return field === 'extra' && names.includes(key);
    });
    if (write !== undefined) return top(5, everyWrite(write.path, 'value'))({ ...evidence, call });
  }
  return snapshotOrigin(evidence);
};

export const SNAPSHOT_FINDERS: FinderTable<typeof SNAPSHOT_FACTS> = {
  'snapshot-wrong-term': mislabeled,
  'snapshot-uncommitted': mislabeled,
  'snapshot-wrong-store': mislabeled,
  'snapshot-of-other-index': mislabeled,
  'snapshot-received': allOf(sent('value'), ({ earlier }) => earlier()),
  'log-too-long': notCompacted,
  'no-snapshot': 'context',
  'snapshot-behind': 'context',
  'state-too-large': largestField,
  'restored-backward': restore,
  'restored-unrecorded': together(afterRestore, wrote('volatile.lastApplied', 'value')),
  'restored-unsaved': allOf(lacking('snapshot', afterRestore), skipped('snapshot'), restore),
  'installed-old-snapshot': allOf(wroteSnapshot('decision'), restore),
  'dropped-after-snapshot': cutLog,
  'kept-after-snapshot': cutLog,
  'snapshot-assumed': allOf(
    skipped('ctx.restore'),
    top(5, wrote('volatile.commitIndex', 'acceptance')),
  ),
  'restored-uncommitted': allOf(afterRestore, wrote('volatile.lastApplied', 'omission')),
  'log-cut-wrongly': cutLog,
  'snapshot-moved-back': allOf(
    top(5, wroteSnapshot('decision')),
    inLatest(
      (call) => restoredBy(call).length > 0,
      allOf(afterRestore, wrote('volatile.extra.', 'omission')),
    ),
  ),
  'entries-inside-snapshot': 'context',
  'log-shifted': 'context',
  'log-all-compacted': 'context',
  'started-unrestored': allOf(
    skipped('ctx.restore'),
    lacking('ctx.restore', either(wrote('volatile.', 'omission'), called('setTimer', 'omission'))),
  ),
  'installed-unrestored': allOf(
    skipped('ctx.restore'),
    lacking('ctx.restore', wrote('volatile.lastApplied', 'omission')),
    lacking('ctx.restore', wroteSnapshot('omission')),
  ),
  'first-in-snapshot': lostSessions,
  'restored-sessions': lostSessions,
  'sessions-ahead': 'context',
  'sessions-not-restored': 'context',
  'snapshot-needed': stuckExchange,
  'snapshot-ignored': allOf(skipped('ctx.restore'), stuckExchange),
  'snapshot-not-recorded': stuckExchange,
};
