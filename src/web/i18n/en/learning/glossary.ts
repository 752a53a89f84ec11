/** English glossary. Each definition is one plain-language sentence. */

import type { Glossary } from '#web/i18n/glossary.ts';

export const englishGlossary: Glossary = {
  leader: {
    name: 'leader',
    means: 'The one member that decides the order of all writes; the others copy its log.',
    found: String.raw`\b(?:leaders?|leads)\b`,
  },
  term: {
    name: 'term',
    means:
      'A number that rises with each election: it says which leader is the newest, and no term has two.',
    found: String.raw`\bterms?\b`,
  },
  candidate: {
    name: 'candidate',
    means: 'A member that asks the others for their votes.',
    found: String.raw`\bcandidates?\b`,
  },
  'pre-candidate': {
    name: 'pre-candidate',
    means:
      'A member that first asks whether it could win, so that it does not disturb a leader that the others still hear from.',
    found: String.raw`\bpre-(?:candidates?|votes?)\b`,
  },
  quorum: {
    name: 'quorum',
    means:
      'More than half of the members: two of three, three of five. Any two majorities share a member, so nothing they agreed on is forgotten.',
    found: String.raw`\b(?:quorum|majority)\b`,
  },
  log: {
    name: 'log',
    means:
      'The list of all changes, in order; each member has a copy on its disk, and each change in it is an entry.',
    found: String.raw`\blogs?\b`,
  },
  committed: {
    name: 'committed',
    means: 'A majority has the entry on disk, so no later leader can lose it.',
    found: String.raw`\bcommitted\b`,
  },
  applied: {
    name: 'applied',
    means:
      'The member has carried out the committed entry: the change is in the data that it answers from.',
    found: String.raw`\bappl(?:ied|ies)\b`,
  },
  heartbeat: {
    name: 'heartbeat',
    means:
      'A short message from the leader to say that it is still there; if none comes for a while, somebody asks for votes.',
    found: String.raw`\bheartbeats?\b`,
  },
  match: {
    name: 'match (●)',
    means: 'The last entry that the leader knows is on this member’s disk.',
    found: String.raw`● match`,
  },
  next: {
    name: 'next (▸)',
    means: 'The entry that the leader will send this member next.',
    found: String.raw`▸ next`,
  },
  bootstrap: {
    name: 'bootstrap',
    means: 'The first entries of every log: they say who the members of the new cluster are.',
    found: String.raw`\bbootstrap\b`,
  },
  publish: {
    name: 'publish',
    means:
      'An entry that a member writes after starting, to tell the others its name and where clients can reach it.',
    found: String.raw`\bpublish(?:es)?\b`,
  },
  empty: {
    name: '∅',
    means:
      'An empty entry: a new leader writes one first, because committing it also commits everything before it.',
    found: '∅',
  },
  snapshot: {
    name: 'snapshot',
    means: 'A copy of all data at one entry; the log before it can be thrown away.',
    found: String.raw`\bsnapshots?\b`,
  },
  revision: {
    name: 'revision',
    means:
      'A number that rises with each change to the data; you can read the data as it was at an earlier one.',
    found: String.raw`\brevisions?\b`,
  },
  lease: {
    name: 'lease',
    means: 'A time limit for keys: they are deleted when nobody renews it in time.',
    found: String.raw`\bleases?\b`,
  },
  watch: {
    name: 'watch',
    means: 'A request that stays open: the client is told about every change to a key, in order.',
    found: String.raw`\b(?:your|a|the) watch\b`,
  },
};
