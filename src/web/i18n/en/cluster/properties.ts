/** English descriptions of the safety properties. */

import type { SafetyProperty } from '#protocol/safety.ts';

/** A property's name, one-sentence definition and source. */
export interface PropertyMessages {
  readonly name: string;
  readonly meaning: string;
  readonly source: string;
}

const RAFT = 'Raft, figure 3';

export const ENGLISH_PROPERTIES: Readonly<Record<SafetyProperty, PropertyMessages>> = {
  'election-safety': {
    name: 'Election safety',
    meaning: 'A term has at most one leader.',
    source: `${RAFT}, §5.2`,
  },
  'leader-append-only': {
    name: 'Leader append-only',
    meaning: 'A leader never changes or removes entries of its own log; it only adds.',
    source: `${RAFT}, §5.3`,
  },
  'log-matching': {
    name: 'Log matching',
    meaning:
      'If two logs have an entry with the same index and term, everything before it is the same too.',
    source: `${RAFT}, §5.3`,
  },
  'leader-completeness': {
    name: 'Leader completeness',
    meaning: 'A committed entry is in the log of every later leader.',
    source: `${RAFT}, §5.4`,
  },
  'state-machine-safety': {
    name: 'State machine safety',
    meaning: 'No two members apply different entries at the same index.',
    source: `${RAFT}, §5.4.3`,
  },
  'monotone-term': {
    name: 'Terms only grow',
    meaning: 'A member never goes back to an older term, not even after a restart.',
    source: 'Raft, figure 2, §5.1',
  },
  'monotone-vote': {
    name: 'One vote per term',
    meaning: 'A member votes for at most one candidate per term.',
    source: 'Raft §5.2',
  },
  'monotone-commit': {
    name: 'Commits only grow',
    meaning: 'What a member knows to be committed is never taken back while it runs.',
    source: 'Raft, figure 2',
  },
  'durable-before-sent': {
    name: 'On disk before it is sent',
    meaning: 'A member sends a vote or an acknowledgement only after flushing what it promises.',
    source: 'Raft, figure 2',
  },
  linearizability: {
    name: 'Linearizability',
    meaning:
      'Every request seems to happen at one instant between its start and its answer, and all clients see that order.',
    source: 'Raft §8; Herlihy and Wing',
  },
  'serializable-read': {
    name: 'Serializable reads',
    meaning: 'A read of one member’s own store shows a state that really existed.',
    source: 'etcd, KV API guarantees',
  },
  'one-revision': {
    name: 'One revision, one state',
    meaning: 'Everyone who reads a revision sees the same keys and values.',
    source: 'etcd, data model',
  },
  'monotone-revision': {
    name: 'Revisions only grow',
    meaning:
      'Once a client has seen a revision, its linearizable requests are never answered from an older one.',
    source: 'etcd, KV API guarantees',
  },
  'lease-floor': {
    name: 'Leases last long enough',
    meaning: 'A lease never expires before its time to live is over.',
    source: 'etcd, lease API',
  },
  'v2-order': {
    name: 'v2 ordering',
    meaning: 'The indices of the v2 store only grow, for every client.',
    source: 'etcd v2 API',
  },
  'watch-filter': {
    name: 'Watch: only its own keys',
    meaning: 'A watch only gets changes to keys in its range.',
    source: 'etcd, watch API guarantees',
  },
  'watch-ordered': {
    name: 'Watch: in order',
    meaning: 'Events come in the order of their revisions.',
    source: 'etcd, watch API guarantees',
  },
  'watch-unique': {
    name: 'Watch: no duplicates',
    meaning: 'A watch never gets the same event twice.',
    source: 'etcd, watch API guarantees',
  },
  'watch-atomic': {
    name: 'Watch: whole revisions',
    meaning: 'All events of one revision arrive together.',
    source: 'etcd, watch API guarantees',
  },
  'watch-bookmarkable': {
    name: 'Watch: accurate progress',
    meaning: 'After a progress notice, no event from an older revision arrives.',
    source: 'etcd, watch API guarantees',
  },
  'watch-resumable': {
    name: 'Watch: resumable',
    meaning: 'A watch that starts at a revision that is not compacted gets everything since.',
    source: 'etcd, watch API guarantees',
  },
  'watch-reliable': {
    name: 'Watch: nothing is left out',
    meaning: 'Between two events that arrive, none is missing.',
    source: 'etcd, watch API guarantees',
  },
  'watch-prev-kv': {
    name: 'Watch: previous value',
    meaning: 'The previous value in an event is the one that was really there.',
    source: 'etcd, watch API guarantees',
  },
  'watch-is-create': {
    name: 'Watch: new or changed',
    meaning: 'An event says correctly whether it created its key or changed it.',
    source: 'etcd, watch API guarantees',
  },
  'hash-kv': {
    name: 'Same entries, same store',
    meaning: 'Members that have applied the same entries have the same hash of their keys.',
    source: 'etcd, HashKV',
  },
};

/** Returns the display name of a property reported by a checker, falling back to its ID. */
export const englishPropertyName = (property: string): string =>
  new Map(Object.entries(ENGLISH_PROPERTIES)).get(property)?.name ?? property;
