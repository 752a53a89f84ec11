/** The parts of an explanation that are the same in every language. */

import type { FactKind } from '#analysis/build-raft/explain/catalog.ts';
import type { Target } from '#analysis/build-raft/explain/wording.ts';
import type { Rule } from '#protocol/build-raft/verdict.ts';

interface Reading {
  /** A section of the Raft paper. */
  readonly section: string;
  /** The ID of a lesson in `content/lessons`. */
  readonly lesson: string;
}

const ELECTIONS = { section: '§5.2', lesson: 'terms-and-elections' };
const REPLICATION = { section: '§5.3', lesson: 'replicating-a-write' };
const LOG_MATCHING = { section: '§5.3', lesson: 'log-matching' };
const TERMS = { section: '§5.1', lesson: 'terms-and-elections' };
const SNAPSHOTS = { section: '§7', lesson: 'snapshots' };
const READS = { section: '§8', lesson: 'read-index' };

/** The rules about the harness have nothing to read. */
export const RULE_READINGS: Readonly<Record<Rule, Partial<Reading>>> = {
  'election-safety': ELECTIONS,
  'monotone-term': TERMS,
  'monotone-vote': ELECTIONS,
  'election-liveness': ELECTIONS,
  'invalid-behavior': {},
  'resource-limit': {},
  'pure-handlers': {},
  efficiency: {},
  'leader-append-only': { section: '§5.3', lesson: 'safety-properties' },
  'log-matching': LOG_MATCHING,
  'state-machine-safety': { section: '§5.4.3', lesson: 'safety-properties' },
  'monotone-commit': REPLICATION,
  'apply-order': REPLICATION,
  durability: REPLICATION,
  'acknowledged-write': REPLICATION,
  'request-liveness': REPLICATION,
  'leader-completeness': { section: '§5.4', lesson: 'election-restriction' },
  'snapshot-integrity': SNAPSHOTS,
  'log-size': SNAPSHOTS,
  'exactly-once': { section: '§8', lesson: 'timeouts' },
  linearizability: { section: '§8', lesson: 'read-consistency' },
};

/** For each fact, the kind of its event, and any reading that fits better than the rule's. */
export const FACT_LINKS: Readonly<
  Partial<Record<FactKind, Partial<Reading> & { readonly target?: Target }>>
> = {
  'vote-cast': { target: 'vote' },
  'voted-twice': { target: 'vote' },
  'voted-across-restart': { target: 'vote', lesson: 'persistence' },
  'vote-unrecorded': { target: 'vote' },
  'own-vote-unrecorded': { target: 'election' },
  'elected-by-minority': { target: 'election', section: '§5.2', lesson: 'quorum' },
  'elected-alone': { target: 'election', section: '§5.2', lesson: 'quorum' },
  'kept-leading': { target: 'election', ...TERMS },
  'won-as-follower': { target: 'election', ...ELECTIONS },
  'started-as-leader': { target: 'election', section: '§5.2', lesson: 'persistence' },
  'late-vote': { target: 'vote', ...ELECTIONS },
  'earlier-vote': { target: 'vote', ...ELECTIONS },
  'repeated-vote': { target: 'vote', ...ELECTIONS },
  'won-on-refusal': { target: 'vote', ...ELECTIONS },
  'won-on-unbacked-message': { target: 'message', ...ELECTIONS },
  'voted-for-older-log': { target: 'vote', section: '§5.4.1' },
  'voted-for-shorter-log': { target: 'vote', section: '§5.4.1' },
  'misreported-log': { target: 'election', section: '§5.4.1', lesson: 'election-restriction' },
  'votes-were-fair': { target: 'election' },
  'committed-without-leader': { target: 'commit', ...REPLICATION },
  'committed-by': { target: 'commit' },
  'committed-old-term': { target: 'commit', section: '§5.4.2', lesson: 'figure-8' },
  'committed-unmatched': { target: 'commit', ...LOG_MATCHING },
  'committed-ahead': { target: 'commit' },
  'kept-conflict': { target: 'write', ...LOG_MATCHING },
  'counted-wrongly': { target: 'message' },
  'counted-old-reply': { target: 'message' },
  'counted-in-old-term': { target: 'message' },
  'obeyed-old-term': { target: 'write', ...TERMS },
  'obeyed-non-leader': { target: 'write' },
  'dropped-without-conflict': { target: 'write', ...LOG_MATCHING },
  'dropped-on-start': { target: 'crash', lesson: 'persistence' },
  'stored-after-conflict': { target: 'write', ...LOG_MATCHING },
  'kept-after-conflict': { target: 'write', ...LOG_MATCHING },
  'stored-elsewhere': { target: 'write', ...LOG_MATCHING },
  'created-by-non-leader': { target: 'write' },
  'created-with-other-term': { target: 'write' },
  'entry-written': { target: 'write' },
  'during-message': { target: 'message' },
  'during-restart': { target: 'crash', lesson: 'persistence' },
  'applied-before-crash': { target: 'crash', lesson: 'persistence' },
  'elected-between': { target: 'election' },
  'replied-before-commit': { target: 'reply' },
  'replied-without-entry': { target: 'reply' },
  'replied-after-overwrite': { target: 'reply' },
  'replied-to-repeat': { target: 'reply' },
  'missed-write': { target: 'write' },
  'read-from-non-leader': { target: 'reply', ...READS },
  'read-after-waiting': { target: 'reply', ...READS },
  'read-from-old-leader': { target: 'reply', ...READS },
  'read-before-catching-up': { target: 'reply', ...READS },
  'read-before-applying': { target: 'reply', ...READS },
  'read-despite-applying': { target: 'reply', ...READS },
  'restored-backward': SNAPSHOTS,
  'restored-unrecorded': SNAPSHOTS,
  'restored-unsaved': SNAPSHOTS,
  'installed-old-snapshot': SNAPSHOTS,
  'dropped-after-snapshot': SNAPSHOTS,
  'kept-after-snapshot': SNAPSHOTS,
  'log-cut-wrongly': SNAPSHOTS,
  'entries-inside-snapshot': SNAPSHOTS,
  'log-shifted': SNAPSHOTS,
  'log-all-compacted': SNAPSHOTS,
  'started-unrestored': SNAPSHOTS,
  'installed-unrestored': SNAPSHOTS,
  'first-in-snapshot': SNAPSHOTS,
  'restored-sessions': SNAPSHOTS,
  'snapshot-needed': SNAPSHOTS,
  'snapshot-ignored': SNAPSHOTS,
  'snapshot-not-recorded': SNAPSHOTS,
  'snapshot-received': { target: 'message' },
  'sent-on-timer': { target: 'message', section: '§5.6' },
  'sent-on-reply': { target: 'message' },
  'slow-puts': REPLICATION,
  'resent-late': { target: 'message', ...REPLICATION },
  'resent-in-flight': { target: 'message', ...REPLICATION },
  'slow-backup': { target: 'message', ...LOG_MATCHING },
  'late-campaign': { target: 'election', ...ELECTIONS, section: '§5.6' },
  'slow-election': { target: 'election', section: '§5.2', lesson: 'split-votes' },
  starved: ELECTIONS,
  'field-missing': { target: 'message' },
  'follower-keeps-sending': { target: 'message', ...TERMS },
  'vote-carried-over': ELECTIONS,
  'vote-withheld': { target: 'vote', section: '§5.4.1', lesson: 'election-restriction' },
  'split-vote': { target: 'election', lesson: 'split-votes' },
  'too-few-votes': { target: 'election', ...ELECTIONS },
  'majority-without-leader': ELECTIONS,
  'leader-challenged': { target: 'election' },
  'copy-not-recorded': { target: 'message' },
  'follower-behind': LOG_MATCHING,
  'read-unanswered': READS,
  'read-before-commit': READS,
};
