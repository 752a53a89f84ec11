/** The rules, facts and test titles of step 6. */

import type { FactWordings } from '#analysis/build-raft/explain/wording.ts';

export const SNAPSHOT_RULES = {
  'snapshot-integrity': {
    name: 'Snapshot integrity',
    statement: 'A snapshot holds the result of the committed entries up to its index',
    question: 'Do the snapshot’s index, term and store all describe the same entry?',
  },
  'log-size': {
    name: 'Log size',
    statement: 'A member replaces applied entries with a snapshot, and its state stays small',
    question:
      'Does every path that advances lastApplied check ctx.maxLog afterward, on leaders and on followers?',
  },
};

export const SNAPSHOT_FACTS = {
  'snapshot-wrong-term': {
    text: 'The snapshot on {member} has index {index} and term {term}, but entry {index} is from term {entryTerm}.',
    headline: ['The snapshot on {member} ', 'has the wrong term.'],
    question:
      'A snapshot’s term replaces the term of one entry in later log comparisons. Which entry is that, and where does your code get the term?',
  },
  'snapshot-uncommitted': {
    text: 'The snapshot on {member} ends at index {index}, which no member has committed. Its lastApplied is {lastApplied}.',
    headline: ['The snapshot on {member} ', 'covers an uncommitted index.'],
    question: 'Which entries does the state machine contain when you take the snapshot?',
  },
  'snapshot-wrong-store': {
    text: 'The snapshot on {member} ends at index {index} and has {key}="{value}", but the entries up to that index give {key}="{expected}".',
    headline: ['The snapshot on {member} ', 'does not match the log.'],
  },
  'snapshot-of-other-index': {
    text: 'The snapshot holds the state machine as it was after entry {actual}, not after entry {index}.',
    question: 'Which index describes the state machine at the moment you call ctx.dump?',
  },
  'snapshot-received': {
    text: '{member} restored this snapshot while handling a message from {sender}.',
    question:
      'Did {sender} send an index, a term and a store that belong together, and did {member} keep all three unchanged?',
  },
  'log-too-long': {
    text: '{member} kept {count} applied entries in its log, but ctx.maxLog is {maxLog}.',
    headline: ['{member} kept {count} applied entries, ', 'more than the limit of {maxLog}.'],
  },
  'no-snapshot': {
    text: 'Its lastApplied is {lastApplied}, and it has no snapshot.',
  },
  'snapshot-behind': {
    text: 'Its lastApplied is {lastApplied}, and its snapshot ends at index {index}.',
  },
  'state-too-large': {
    text: 'After {writes} writes to three keys, the state of {member} takes {bytes} bytes as JSON, and the limit is {limit}. Of those, {fieldBytes} are in {field}.',
    headline: ['The state of {member} ', 'is too large.'],
    question: 'Does {field} grow with every write? Which part of it can still be needed?',
  },
  'restored-backward': {
    text: '{member} restored a snapshot that ends at index {index}, although it had already applied entry {applied}.',
    headline: ['{member} restored a snapshot ', 'that undoes applied entries.'],
    question: 'A snapshot can arrive late or twice. When does it have nothing new for this member?',
  },
  'restored-unrecorded': {
    text: '{member} restored a snapshot that ends at index {index}, but left its lastApplied at {lastApplied}.',
    headline: ['{member} restored a snapshot ', 'without advancing lastApplied.'],
    question: 'ctx.restore replaces only the state machine. Which indexes must change with it?',
  },
  'restored-unsaved': {
    text: '{member} restored a snapshot that ends at index {index}, but did not store it in state.persistent.snapshot.',
    question: 'After a restart, where would {member} find the entries up to index {index}?',
  },
  'installed-old-snapshot': {
    text: '{member} installed a snapshot that ends at index {index}, when its lastApplied was already {lastApplied}.',
    question: 'A snapshot can arrive late or twice. When does it have nothing new for this member?',
  },
  'dropped-after-snapshot': {
    text: '{member} installed a snapshot with index {index} and term {term}. Its own log matched at that index, but it discarded the entries after it.',
    question:
      'The leader may already have counted those entries. When must a follower keep the entries after a snapshot?',
  },
  'kept-after-snapshot': {
    text: '{member} installed a snapshot with index {index} and term {term}. Its own entry at that index was from term {ownTerm}, but it kept the entries after it.',
    question:
      'If a follower’s entry conflicts with the snapshot, can the entries that follow it be right?',
  },
  'snapshot-assumed': {
    text: '{member} received a snapshot with index {index} and term {term}. Its own entry at that index is from term {ownTerm}, but it treated its log as matching and did not install the snapshot.',
    question:
      'A log can be long enough and still conflict with a snapshot. What must a follower compare before it keeps its own entries?',
  },
  'restored-uncommitted': {
    text: '{member} restored a snapshot that ends at index {index}, but did not raise its commitIndex to that index.',
    question: 'ctx.restore replaces only the state machine. Which indexes must change with it?',
  },
  'log-cut-wrongly': {
    text: '{member} stored a snapshot that ends at index {index}, and the same call moved or lost entries after that index.',
    question:
      'Which entry belongs in log[1] after the cut, and at which position was it in the old array?',
  },
  'snapshot-moved-back': {
    text: '{member} replaced its snapshot, which ended at index {from}, with an older one that ends at index {index}.',
    question:
      'Where did the older snapshot come from, and what should have happened to it when {member} stored the newer one?',
  },
  'entries-inside-snapshot': {
    text: 'The message had a prevLogIndex of {previous}, but the snapshot on {member} already covered the entries up to index {index}.',
    question: 'How does your code handle an AppendEntries that starts inside the snapshot?',
  },
  'log-shifted': {
    text: 'The snapshot on {member} ended at index {index}, so its last index was {lastIndex} while log.length was {length}.',
    question:
      'Does this code convert between log indexes and array positions, and can it reach an index inside the snapshot?',
  },
  'log-all-compacted': {
    text: 'The snapshot on {member} ended at index {index}, and its log held only the placeholder log[0].',
    question: 'Which indexes and terms does this code use when every entry is in the snapshot?',
  },
  'started-unrestored': {
    text: '{member} restarted with a snapshot that ends at index {index}, and did not call ctx.restore.',
    question:
      'A restart empties the state machine. How do the entries in the snapshot get back into it?',
  },
  'installed-unrestored': {
    text: '{member} stored a snapshot that ends at index {index}, and did not call ctx.restore.',
    question:
      'The entries in that snapshot are no longer in the log. How do they reach the state machine?',
  },
  'first-in-snapshot': {
    text: 'The first copy is at index {index}, inside a snapshot that {member} had restored.',
    question: 'After restoring a snapshot, how does {member} know which requests it contains?',
  },
  'restored-sessions': {
    text: '{member} had restored a snapshot that ends at index {index}.',
    question:
      'After that restore, does {member} have each client’s latest request and result exactly as of entry {index}?',
  },
  'sessions-ahead': {
    text: 'That snapshot already has sequence number {seq} for client {client}, whose request {seq} comes later, at index {later}.',
    question:
      'When is the client table copied for a snapshot, and can applying later entries still change that object?',
  },
  'sessions-not-restored': {
    text: 'The snapshot has a record of client {client}, but the call that restored it did not copy that record into {field}, which {member} updates when it applies a write.',
  },
  'snapshot-needed': {
    text: '{leader} has replaced its entries up to index {covered} with a snapshot, so {member} can catch up only by installing one.',
    question:
      'What does {leader} send when the next entry for {member} is no longer in its log, and what if that message is lost?',
  },
  'snapshot-ignored': {
    text: '{member} received a snapshot, but is still behind.',
    question: 'Which condition keeps {member} from installing the leader’s latest snapshot?',
  },
  'snapshot-not-recorded': {
    text: '{member} has everything in the leader’s snapshot, which ends at index {covered}, but the nextIndex that {leader} keeps for it is still {nextIndex}.',
    question:
      'How does {member} answer a snapshot, including one that it already has, and how does that answer change nextIndex?',
  },
} as const satisfies FactWordings;

export const SNAPSHOT_TITLES = {
  'first-snapshots': 'Compacting the log under two leaders',
  'follower-behind-snapshot': 'A follower needs a snapshot',
  'restart-from-snapshot': 'All members restart from snapshots',
  'compacted-voters': 'An outdated candidate asks voters with compacted logs',
  'compact-after-election': 'Compacting right after an election',
  'late-snapshot': 'Old snapshots and entries arrive late',
  'matching-snapshot': 'Snapshots and entries that the follower already has',
  'conflicting-snapshot': 'A snapshot conflicts with a longer log',
  'conflict-after-snapshot': 'A conflict right after a snapshot',
  'retry-after-snapshot': 'A client retries a write that is in a snapshot',
  'compacting-leaders': 'Snapshots while leaders change',
  'bounded-state': 'The state stays small after 300 writes',
  'random-snapshots': 'Snapshots under random faults',
};
