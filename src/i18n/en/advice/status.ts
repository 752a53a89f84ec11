/** Advice for problems that status output and metrics show. */

import type { AreaText } from '#analysis/findings/advice.ts';

export const status: AreaText<'status'> = {
  // Alarms and separate clusters
  'status-corrupt-alarm': {
    title: [
      'The members’ data differs, and the CORRUPT alarm names {member}.',
      'The members’ data differs, and etcd has raised the CORRUPT alarm.',
    ],
    what: [
      'A corruption check found different hashes for the same revision.',
      'While the CORRUPT alarm is active, the cluster rejects writes, but reads can still ' +
        'return wrong data.',
    ],
    doubt:
      'The alarm can name a healthy member if the leader is the damaged one. The hashes of all ' +
      'members would settle it.',
    steps: {
      findOddHash:
        'Compare the hashes at one revision. A majority is no proof of the right data, ' +
        'because it may have started empty.',
    },
  },
  'status-hashes-differ': {
    title: [
      'The hash of {member} differs from that of the other members.',
      'The members’ hashes differ.',
    ],
    what: ['Members that have the same data have the same hash at the same revision.'],
    doubt:
      'Hashes also differ if they were taken without `--rev` during writes, or during a ' +
      'compaction. A majority is no proof of the right data, because it may have started empty. ' +
      'Add the logs of all members, from before their last start.',
    steps: {
      readOldKeys:
        'Read some old keys from each member with `get --consistency=s`, to see which has them.',
    },
  },
  'status-nospace-alarm': {
    title: [
      'The database of {member} reached its quota, so the cluster rejects writes.',
      'The database reached its quota, so the cluster rejects writes.',
    ],
    what: [
      'The NOSPACE alarm allows only reads and deletes, and it stays active until you clear it.',
      'The database takes up {size}.',
      'Of that, {inUse} is in use.',
      'The quota is {quota}.',
    ],
  },
  'status-at-quota': {
    title: [
      'The database of {member} has used up at least 95% of its quota.',
      'The database has used up at least 95% of its quota.',
    ],
    what: [
      'The database takes up {size}.',
      'Of that, {inUse} is in use.',
      'The quota is {quota}.',
      'At the quota, etcd raises the NOSPACE alarm and the whole cluster rejects writes.',
    ],
    steps: { listAlarms: 'See whether the alarm is already active.' },
  },
  'status-separate-clusters': {
    title: [
      'These members belong to {count} separate clusters.',
      'These members belong to separate clusters.',
    ],
    what: [
      'They report different cluster IDs or member lists, so a write to one never reaches the ' +
        'others.',
      'This happens when a member first starts without the others in `--initial-cluster`.',
    ],
    doubt:
      'The outputs come from separate commands. Ignore this if they were meant for different ' +
      'clusters, or if the cluster was restored in between. One `endpoint status -w json` for ' +
      'all endpoints would settle it.',
  },
  'status-several-leaders': {
    title: [
      '{count} members claim to be the leader, so they run as separate clusters.',
      'Several members claim to be the leader, so they run as separate clusters.',
    ],
    what: [
      'One cluster has at most one leader per term.',
      'A member that first starts without the others in `--initial-cluster` forms its own ' +
        'cluster and leads it.',
    ],
    doubt:
      'The leader may have changed while etcdctl ran, or one member may have several addresses. ' +
      'The member list of each endpoint would settle it.',
  },

  // Unavailable members
  'status-member-isolated': {
    title: ['{member} is cut off from the leader.', 'One member is cut off from the leader.'],
    what: [
      'It responds to clients but has no leader, while other members have one.',
      'Writes and linearizable reads fail on this member.',
    ],
    doubt:
      "An election in progress or rejected peer certificates look the same. This member's log " +
      'would settle it.',
    steps: {
      openBothDirections:
        'Open the peer port, usually 2380, in both directions. The member then catches up ' +
        'automatically.',
    },
  },
  'status-checks-disagree': {
    title: ['The same members fail one health check and pass another.'],
    what: ['A check passes only with a quorum, so the cluster had one at that moment.'],
    doubt:
      'One client may be unable to connect, or the cluster may have been down for a while. The ' +
      'members’ logs from the time of the failed check would settle it.',
    steps: {
      checkOnMember: 'Run `etcdctl endpoint health --cluster` again, on a member’s machine.',
      compareClients: 'Compare the proxy variables, TLS flags and firewall rules of both clients.',
    },
  },
  'status-no-response': {
    title: ['{member} does not respond to etcdctl.', 'A member does not respond to etcdctl.'],
    what: [
      'The request to {endpoint} failed or timed out.',
      'The cluster keeps working as long as a majority of its voting members is connected.',
    ],
    doubt:
      'The member may be stopped, unreachable or without a leader, or etcdctl may lack its TLS ' +
      "flags. The member's own log would settle it.",
    steps: {
      checkProcess: 'On its machine, check that etcd is running and listens on that address.',
      testAddress: 'Test the address from the machine that ran etcdctl.',
      startMember: 'If etcd is stopped, start it with its existing data directory.',
      makeReachable: 'If it is running, correct the firewall or `--listen-client-urls`.',
    },
  },
  'status-unstarted-members': {
    title: ['The cluster has no quorum until its new members start.'],
    what: [
      'Of {voters} voting members, {down} never started.',
      'A member counts toward the quorum as soon as `member add` succeeds.',
    ],
  },
  'status-no-leader': {
    title: ['The cluster has no leader.'],
    what: [
      '{leaderless|member reports|members report} having no leader.',
      '{down|member does|members do} not respond.',
      'No health check succeeds without a majority of the voting members, and neither does any ' +
        'write.',
    ],
    doubt:
      'Members that are not shown may still have a quorum, or etcdctl may be unable to connect. ' +
      "The members' logs would settle it.",
    steps: {
      startMissingMembers:
        'Start the stopped members with their existing data, and open the peer ports between ' +
        'them. A majority elects a leader automatically.',
    },
  },

  // Slow members
  'status-slow-fsync': {
    title: ['The disk of {member} is too slow for the WAL.', 'The disk is too slow for the WAL.'],
    what: [
      '{count} of {total} WAL fsyncs took longer than {worst}. etcd needs a 99th percentile ' +
        'below 10ms.',
      'These figures cover all the time since the member started.',
    ],
  },
  'status-slow-commit': {
    title: [
      'The disk of {member} is too slow for the database.',
      'The disk is too slow for the database.',
    ],
    what: [
      '{count} of {total} backend commits took longer than {worst}. etcd needs a 99th ' +
        'percentile below 25ms.',
      'These figures cover all the time since the member started.',
    ],
  },
  'status-replication-lag': {
    title: ['{member} is far behind the leader.', 'A member is far behind the leader.'],
    what: [
      'Its Raft index is {count} entries behind that of {peer}.',
      'Serializable reads from it return stale data.',
    ],
    doubt:
      'A slow disk looks the same as a slow network, and a member that just started needs time ' +
      "to catch up. Its log and the leader's would settle it.",
    steps: {
      watchGap: 'Run this twice. If the gap shrinks, the member is catching up.',
      repairLink:
        'Repair the link to the leader, or reduce the write load. Do not stop another member ' +
        'until this one has caught up.',
    },
  },
  'status-apply-lag': {
    title: [
      '{member} applies entries more slowly than they are committed.',
      'A member applies entries more slowly than they are committed.',
    ],
    what: [
      '{count} committed entries are waiting to be applied.',
      'Beyond 5000, etcd rejects writes with `too many requests`.',
    ],
    doubt:
      'Expensive requests, a slow disk or a running defragmentation can each cause this. The ' +
      "member's log would show which.",
    steps: {
      findSlowRequests: 'Search its log for `took too long`, which names the slow requests.',
      reduceWrites: 'Reduce the write rate, and split large transactions and range deletes.',
    },
  },
};
