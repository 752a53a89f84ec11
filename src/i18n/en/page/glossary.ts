/** The common terms. They load with the page, and all other terms with the course. */

import type { Term, TermsById } from '#i18n/glossary.ts';

const TERMS = {
  leader: {
    name: 'leader',
    means: 'The member that orders all writes and replicates its log to the followers.',
    aliases: ['leads'],
    common: ['leader', 'leads'],
  },
  term: {
    name: 'term',
    means: 'A number that increases with each election. Each term has at most one leader.',
    common: true,
  },
  candidate: {
    name: 'candidate',
    means: 'A member that has started an election and is requesting votes.',
    common: true,
  },
  'pre-candidate': {
    name: 'pre-candidate',
    means:
      'A member that holds a trial vote (PreVote) before starting an election, so it does not disrupt a healthy leader.',
    common: ['pre-candidate', 'pre-vote', 'PreVote'],
  },
  quorum: {
    name: 'quorum',
    means:
      'A majority of the voting members, such as two of three. Elections and commits each need one, and any two quorums share a member.',
    common: ['quorum', 'majority'],
  },
  log: {
    name: 'log',
    means: 'The ordered list of changes, called entries. Each member keeps a copy on disk.',
    aliases: ['Raft log'],
    common: true,
  },
  committed: {
    name: 'committed',
    means:
      'Final: the entry will never be overwritten. A leader commits an entry from its own term once a quorum has stored it, which also commits all earlier entries.',
    aliases: ['commit'],
    common: ['committed', 'commit index'],
  },
  applied: {
    name: 'applied',
    means: 'The member has executed the committed entry against its key-value store.',
    aliases: ['apply', 'applies'],
    common: ['applied', 'applies'],
  },
  heartbeat: {
    name: 'heartbeat',
    means:
      'A periodic message from the leader. A follower that receives none before its election timeout starts an election.',
    common: true,
  },
  match: {
    name: 'match (●)',
    means: 'The highest log index that the leader knows is replicated on this member.',
    common: ['● match'],
  },
  next: {
    name: 'next (▸)',
    means: 'The index of the next entry that the leader will send to this member.',
    common: ['▸ next'],
  },
  bootstrap: {
    name: 'bootstrap',
    means: 'The entries that a new cluster writes to set itself up, such as its list of members.',
    common: true,
  },
  publish: {
    name: 'publish',
    means: 'An entry that a member proposes at startup to announce its name and client URLs.',
    common: ['publish', 'publishes'],
  },
  empty: {
    name: 'no-op entry',
    means:
      'An empty entry. A new leader appends one because committing it also commits all earlier entries.',
    aliases: ['no-op', 'empty entry'],
    common: ['no-op'],
  },
  snapshot: {
    name: 'snapshot',
    means: 'A copy of the state at a log index, which allows earlier entries to be compacted.',
    common: true,
  },
  revision: {
    name: 'revision',
    means:
      'A cluster-wide counter that increases with each change to the store. You can read earlier revisions until they are compacted.',
    common: true,
  },
  lease: {
    name: 'lease',
    means:
      'A time to live (TTL) for keys. If the lease is not renewed, it expires and its attached keys are deleted.',
    aliases: ['etcd lease'],
    common: true,
  },
  watch: {
    name: 'watch',
    means: 'A streaming request that delivers every change to a key or range, in order.',
    aliases: ['watches', 'watcher', 'a watch', 'the watch', 'your watch'],
    common: ['a watch', 'the watch', 'your watch'],
  },
} satisfies TermsById;

export const englishGlossary: Readonly<Record<keyof typeof TERMS, Term>> = TERMS;
