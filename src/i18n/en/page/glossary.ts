/** English glossary. Definitions are short and use plain language. */

import type { Glossary } from '#i18n/glossary.ts';

export const englishGlossary: Glossary = {
  leader: {
    name: 'leader',
    means: 'The member that orders all writes and replicates its log to the followers.',
    found: String.raw`\b(?:leaders?|leads)\b`,
  },
  term: {
    name: 'term',
    means: 'A number that increases with each election. Each term has at most one leader.',
    found: String.raw`\bterms?\b`,
  },
  candidate: {
    name: 'candidate',
    means: 'A member that has started an election and is requesting votes.',
    found: String.raw`\bcandidates?\b`,
  },
  'pre-candidate': {
    name: 'pre-candidate',
    means:
      'A member that holds a trial vote (PreVote) before starting an election, so it does not disrupt a healthy leader.',
    found: String.raw`\bpre-?(?:candidates?|votes?)\b`,
  },
  quorum: {
    name: 'quorum',
    means:
      'A majority of the voting members, such as two of three. Elections and commits each need one, and any two quorums share a member.',
    found: String.raw`\b(?:quorum|majority)\b`,
  },
  log: {
    name: 'log',
    means: 'The ordered list of changes, called entries. Each member keeps a copy on disk.',
    found: String.raw`\blogs?\b`,
  },
  committed: {
    name: 'committed',
    means:
      'Final: the entry will never be overwritten. A leader commits an entry from its own term once a quorum has stored it, which also commits all earlier entries.',
    found: String.raw`\bcommit(?:ted| index)\b`,
  },
  applied: {
    name: 'applied',
    means: 'The member has executed the committed entry against its key-value store.',
    found: String.raw`\bappl(?:ied|ies)\b`,
  },
  heartbeat: {
    name: 'heartbeat',
    means:
      'A periodic message from the leader. A follower that receives none before its election timeout starts an election.',
    found: String.raw`\bheartbeats?\b`,
  },
  match: {
    name: 'match (●)',
    means: 'The highest log index that the leader knows is replicated on this member.',
    found: String.raw`● match`,
  },
  next: {
    name: 'next (▸)',
    means: 'The index of the next entry that the leader will send to this member.',
    found: String.raw`▸ next`,
  },
  bootstrap: {
    name: 'bootstrap',
    means: 'The entries that a new cluster writes to set itself up, such as its list of members.',
    found: String.raw`\bbootstrap\b`,
  },
  publish: {
    name: 'publish',
    means: 'An entry that a member proposes at startup to announce its name and client URLs.',
    found: String.raw`\bpublish(?:es)?\b`,
  },
  empty: {
    name: 'no-op',
    means:
      'An empty entry. A new leader appends one because committing it also commits all earlier entries.',
    found: 'no-op',
  },
  snapshot: {
    name: 'snapshot',
    means: 'A copy of the state at a log index, which allows earlier entries to be compacted.',
    found: String.raw`\bsnapshots?\b`,
  },
  revision: {
    name: 'revision',
    means:
      'A cluster-wide counter that increases with each change to the store. You can read earlier revisions until they are compacted.',
    found: String.raw`\brevisions?\b`,
  },
  lease: {
    name: 'lease',
    means:
      'A time to live (TTL) for keys. If the lease is not renewed, it expires and its attached keys are deleted.',
    found: String.raw`\bleases?\b`,
  },
  watch: {
    name: 'watch',
    means: 'A streaming request that delivers every change to a key or range, in order.',
    found: String.raw`\b(?:your|a|the) watch\b`,
  },
};
