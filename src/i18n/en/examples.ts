/** English messages for the Examples page. The titles are in the examples' own files. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';
import type { ExampleId } from '#protocol/examples.ts';
import { englishPropertyName } from '#i18n/en/cluster/properties.ts';

const SUMMARIES: Readonly<Record<ExampleId, string>> = {
  'leader-killed': 'The leader fails, and a follower wins the election for the next term.',
  'two-leaders':
    'A partition leaves the old leader with a minority while the majority elects a new one.',
  'paper-figure-7': 'A new leader repairs the six follower logs from the Raft paper.',
  'paper-figure-8': 'An entry from an earlier term reaches a majority, and is still overwritten.',
  'log-truncated':
    'When a partition heals, the new leader overwrites an entry that was never committed.',
  'snapshot-installed':
    'A member needs entries that were compacted while it was down, so it gets a snapshot.',
  'quorum-lost': 'Two of three members fail, and a write to the last one times out.',
  'stale-read':
    'On the minority side, a serializable read returns old data and a linearizable read fails.',
  'lease-survives': 'A new leader resets the TTL, so a key can outlive it.',
  'watch-goes-on':
    'The leader fails between two writes, and a watch on a follower still receives both.',
  'decided-early':
    'Replays show that the next leader was determined seconds before the old one failed.',
  'two-candidates':
    'Two candidates request your vote, and you decide how the third member responds.',
  'two-pasts': 'Two members store different entries at the same index without violating Raft.',
  'issue-13433': 'A write that timed out on a slow member is applied after later writes.',
  'issue-18424': 'A client retries a put whose response was lost, and etcd applies it again.',
  'issue-10811':
    'A client pauses until its lease expires, then writes as if it still held the lock.',
  'issue-9888': 'Every leader change resets the TTL, so frequent changes keep a key alive.',
  'issue-8980': 'A watch on an isolated member receives neither events nor an error.',
  'issue-8877': 'Writes to other keys push a quiet key out of the 1,000-event history.',
  'issue-10566':
    'A transaction’s value comparison is always false for a missing key, even with “!=”.',
  'issue-14267': 'Compaction does not shrink the database file, so writes still exceed the quota.',
  'issue-9992': 'The cluster has space again but rejects writes until you disarm the alarm.',
  'issue-2780': 'A member that lost its data directory refuses to start.',
  'issue-10254': 'A member rejoins with an empty log and panics at the leader’s commit index.',
  'issue-7820': 'The quorum grows to two before the new member has started.',
  'issue-6103': 'Removing a member takes a quorum, which the cluster has already lost.',
  'issue-3329': 'Membership changes time out, so the last member restarts as a new cluster.',
  'issue-10450': 'A watch fails because it starts at a revision that compaction removed.',
  'issue-13350':
    'A script picks the wrong member, and move-leader succeeds without changing anything.',
  'issue-13093': 'Restoring each member on its own creates three separate clusters.',
  'issue-8129': 'A follower that cannot reach the leader stays up, but its clients time out.',
  'issue-10114': 'etcd rejects a replacement until you remove the failed member.',
  'issue-9563':
    'Without PreVote, an isolated follower returns with a higher term and forces an election.',
  'issue-14370': 'A single-member cluster acknowledges a write before it reaches the disk.',
  'issue-17780': 'A member restarts after a compaction and reports an older revision.',
  'issue-18089': 'Compacting at the revision of a deletion hides it from watchers.',
  'issue-15271': 'After a snapshot, a watch receives events older than the revision it requested.',
  'issue-20418': 'A late heartbeat response lets a replaced leader serve a stale read.',
  'rule-broken': 'Several candidates collect a majority, so one term has more than one leader.',
  'break-forget-vote-on-restart':
    'A member restarts, votes again in the same term, and elects a second leader.',
  'break-vote-for-outdated-log': 'A member that missed a committed write becomes the leader.',
  'break-lead-into-higher-term':
    'The old leader never steps down, and two leaders write to the same index.',
  'break-commit-without-majority': 'An isolated leader acknowledges a write that is then lost.',
  'break-commit-older-term':
    'An entry is stored on a majority and still gets lost, as in Figure 8 of the Raft paper.',
  'break-ack-before-flush': 'A power failure erases a write that the client saw succeed.',
  'break-keep-conflicting': 'A follower commits its own entry instead of the leader’s.',
  'break-skip-log-matching': 'A follower appends new entries to a log that has already diverged.',
  'break-swap-applies': 'Members with identical logs end up with different values.',
  'break-read-without-quorum': 'A replaced leader serves a linearizable read with stale data.',
  'break-count-learners':
    'A write is committed on a learner, and the next leader does not have it.',
  'break-many-conf-changes': 'The old and new memberships each have their own leader.',
  'break-lease-clock': 'A leader change takes a lock away before its TTL has elapsed.',
  'break-watch-resume': 'A watch starts one revision late and silently misses a change.',
};

export const englishExamples = defineNamespace('examples', {
  about: 'Each example starts just before something goes wrong, then explains what happened.',
  contents: 'Sections',
  sections: {
    scenarios: { title: 'Scenarios', about: 'See how a healthy cluster handles failures.' },
    bugs: {
      title: 'etcd bugs and pitfalls',
      about: 'Reproduce problems that users reported to etcd, and learn the fix or workaround.',
    },
    experiments: {
      title: 'Break a rule of Raft',
      about: 'Turn off one rule of Raft or etcd, and watch the guarantee that depends on it fail.',
    },
  },
  summaries: SUMMARIES,
  seconds: (seconds: number): string => `${seconds} s`,
  violated: (property: string): string => `Violated: ${englishPropertyName(property)}`,
  resultsDiffer: (members: readonly string[], index: number): string =>
    `${members.join(' and ')}: applying index ${index} gave two different results`,
  issue: (number: string): string => `Issue ${number}`,
  history: 'Requests and faults',
  sent: (seconds: string): string => `sent at ${seconds} s`,
  timeout: (seconds: number): string => `timeout ${seconds} s`,
  timeouts: {
    title: 'Random election timeouts',
    expired: (total: string): string => `timed out after ${total} s`,
    none: 'no timer',
    note: (total: string, left: string, isShortest: boolean): string =>
      `picked ${total} s${isShortest ? ' (shortest)' : ''}, ${left} s left`,
  },
  delays: {
    title: 'Delayed messages in flight',
    note: (seconds: string, term: number): string =>
      `sent ${seconds} s ago${term > 0 ? `, in term ${term}` : ''}`,
  },
  copyLink: 'Copy link',
  qr: 'QR code',
  qrLabel: (title: string): string => `QR code for “${title}”`,
});
