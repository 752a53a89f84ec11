/** The facts and tests of the manual disk. */

import type { FactWordings } from '#analysis/build-raft/explain/wording.ts';

export const DISK_FACTS = {
  'won-term-twice': {
    text: '{member} became the leader of term {term} for the second time, so it could create two different entries with the same index and term.',
    headline: ['{member} won term {term} ', 'for the second time.'],
    question: 'What should keep {member} from leading a term that it has already won?',
  },
  'committed-unsaved': {
    text: '{member} committed entry {index} ({entry}) when it was on {count} of {size} disks, which is not a majority.',
    headline: ['{member} committed entry {index}, ', 'which is on {count} of {size} disks.'],
  },
  'saved-entry-replaced': {
    text: 'A write removed the committed entry {index} ({entry}) from the disk of {member}. The entry is now on {count} of {size} disks.',
    headline: ['Entry {index} is committed, ', 'but is now on {count} of {size} disks.'],
    question: 'Is an entry safe on disk while an unfinished write can still replace it?',
  },
  'write-storm': {
    text: '{member} started more than 10,000 writes from onPersisted within one second.',
    headline: ['{member} started ', 'too many disk writes.'],
    question: 'Does onPersisted start another write even if nothing has changed?',
  },
  'during-persisted': {
    text: '{member} was handling the completion of its write with tag {tag}.',
  },
  'voted-unsaved': {
    text: '{member} answered {candidate} while its vote in term {term} was in memory but not on disk.',
  },
  'won-unsaved': {
    text: '{member} won term {term} while its vote for itself was in memory but not on disk.',
  },
  'answered-in-unsaved-term': {
    text: '{member} acknowledged entry {index} while its new term {term} was in memory but not on disk. Only that term kept an earlier leader from replacing the entry.',
  },
  'vote-lost': {
    text: '{member} then crashed, and its disk held currentTerm {savedTerm} and votedFor {savedVote}.',
  },
  'acknowledged-unsaved': {
    text: '{leader} counted a reply that {member} sent while entry {index} was in its memory but not on its disk.',
  },
  'counted-unclaimed': {
    text: '{member} had entry {index} in memory but not on disk. {leader} counted that copy after a reply that did not acknowledge it.',
    question: 'Which entries, and of which term, does that reply acknowledge?',
  },
  'own-copy-unsaved': {
    text: '{member} itself had entry {index} in memory but not on disk, so its own copy did not count yet.',
  },
  'only-in-memory': {
    text: 'On {members:list}, entry {index} was in memory but not on disk.',
    question: 'How does the leader know that a copy would survive a power outage?',
  },
  'entry-lost': {
    text: '{member} then crashed and lost entry {index}.',
  },
  'write-not-started': {
    text: '{member} had called neither persist nor persistLater since that change.',
    question: 'Which changes must {member} save before any member relies on them?',
  },
  'write-predates-change': {
    text: '{member} went ahead after its write with tag {tag} completed, but that write began before the change.',
    question:
      'Which state does a completed write contain, and what starts a write for the changes made since it began?',
  },
  'write-unfinished': {
    text: '{member} had started the write with persistLater, but it had not completed.',
    question:
      'How does {member} learn that this write has completed, and what must wait until then?',
  },
  'answered-during-write': {
    text: '{member} was answering a later message while the write of entry {index} was still in progress.',
    question:
      'Which index may {member} acknowledge when a heartbeat or a repeated message arrives during a write?',
  },
  'write-was-earlier': {
    text: 'The write with tag {tag} had just completed, but it began before {member} had entry {index}.',
    question: 'Which entries does a write contain if the log grows before it completes?',
  },
  'write-was-replaced': {
    text: 'The write with tag {tag} had just completed, but it contained a different entry {index} ({entry}), which {member} had since replaced.',
    question: 'What does a completed write prove if the log was truncated after it began?',
  },
  'disk-has-replaced': {
    text: 'The disk of {member} still held a different entry {index} ({entry}), because the write that replaces it had not completed.',
    question: 'How much of its log may {member} consider saved after it replaces entries?',
  },
} as const satisfies FactWordings;

export const DISK_TITLES = {
  'unsaved-vote': 'A voter crashes while its disk is stalled',
  'unsaved-candidacy': 'A candidate crashes while its disk is stalled',
  'unsaved-entries': 'Entries wait for a stalled disk',
  'replaced-write': 'Entries are replaced during a disk write',
  'slow-disks': 'Leaders change while disks are slow',
  'recovery-from-slow-disks': 'A majority recovers from slow disks',
  'unsaved-snapshot': 'A follower crashes while saving a snapshot',
  'snapshots-on-slow-disks': 'Logs are compacted while disks are slow',
};
