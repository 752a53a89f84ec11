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
    meaning: 'A leader only appends to its log. It never overwrites or deletes entries.',
    source: `${RAFT}, §5.3`,
  },
  'log-matching': {
    name: 'Log matching',
    meaning:
      'If two logs have an entry with the same index and term, they are identical up to that index.',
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
    name: 'Monotonic terms',
    meaning: 'A member’s term never decreases, even across restarts.',
    source: 'Raft, figure 2, §5.1',
  },
  'monotone-vote': {
    name: 'One vote per term',
    meaning: 'A member votes for at most one candidate per term.',
    source: 'Raft §5.2',
  },
  'monotone-commit': {
    name: 'Monotonic commit index',
    meaning: 'A running member’s commit index never decreases.',
    source: 'Raft, figure 2',
  },
  'durable-before-sent': {
    name: 'Durable before sending',
    meaning: 'A member syncs a vote or log entry to disk before granting or acknowledging it.',
    source: 'Raft, figure 2',
  },
  linearizability: {
    name: 'Linearizability',
    meaning:
      'Every operation appears to take effect atomically between its request and its response, in an order that all clients agree on.',
    source: 'Raft §8; Herlihy and Wing',
  },
  'serializable-read': {
    name: 'Serializable reads',
    meaning:
      'A read from a member’s local store may be stale, but always returns a state that existed.',
    source: 'etcd, KV API guarantees',
  },
  'one-revision': {
    name: 'Consistent revisions',
    meaning: 'All reads at the same revision return the same keys and values.',
    source: 'etcd, data model',
  },
  'monotone-revision': {
    name: 'Monotonic revisions',
    meaning:
      'Once a client has seen a revision, its linearizable requests never return an older one.',
    source: 'etcd, KV API guarantees',
  },
  'lease-floor': {
    name: 'No early lease expiry',
    meaning: 'A lease never expires before its TTL has elapsed on the leader’s clock.',
    source: 'etcd, lease API',
  },
  'v2-order': {
    name: 'v2 ordering',
    meaning: 'The v2 store index that a client sees never decreases.',
    source: 'etcd v2 API',
  },
  'watch-filter': {
    name: 'Watch: key range',
    meaning: 'A watch only receives events for keys in its range.',
    source: 'etcd, watch API guarantees',
  },
  'watch-ordered': {
    name: 'Watch: ordered',
    meaning: 'Events are delivered in revision order.',
    source: 'etcd, watch API guarantees',
  },
  'watch-unique': {
    name: 'Watch: unique',
    meaning: 'A watch never receives the same event twice.',
    source: 'etcd, watch API guarantees',
  },
  'watch-atomic': {
    name: 'Watch: atomic',
    meaning: 'All events of one revision arrive together.',
    source: 'etcd, watch API guarantees',
  },
  'watch-bookmarkable': {
    name: 'Watch: bookmarkable',
    meaning: 'After a progress notification, no event from an older revision arrives.',
    source: 'etcd, watch API guarantees',
  },
  'watch-resumable': {
    name: 'Watch: resumable',
    meaning:
      'A watch that starts at an uncompacted revision receives every event from that revision on.',
    source: 'etcd, watch API guarantees',
  },
  'watch-reliable': {
    name: 'Watch: reliable',
    meaning: 'No event is skipped between two delivered events.',
    source: 'etcd, watch API guarantees',
  },
  'watch-prev-kv': {
    name: 'Watch: previous value',
    meaning: 'The previous value in an event matches the key’s value before the change.',
    source: 'etcd, watch API guarantees',
  },
  'watch-is-create': {
    name: 'Watch: create or update',
    meaning: 'An event correctly reports whether it created or updated its key.',
    source: 'etcd, watch API guarantees',
  },
  'hash-kv': {
    name: 'Consistent KV hash',
    meaning: 'Members that have applied the same entries have the same key-value store hash.',
    source: 'etcd, HashKV',
  },
};

/** Returns the display name of a property reported by a checker, falling back to its ID. */
export const englishPropertyName = (property: string): string =>
  new Map(Object.entries(ENGLISH_PROPERTIES)).get(property)?.name ?? property;
