/** Advice for problems between members. */

import { titles, type AreaText } from '#analysis/findings/advice.ts';
import { KEEP_QUORUM } from '#i18n/en/advice/cautions.ts';

const OLDER_DATA =
  '{newerMembers} started without data when {olderMembers} already had some, so the older data ' +
  'is probably on {olderMembers}.';

const FAULT_TOLERANCE =
  'The cluster has {left} of its {size} voting members left, and needs {quorum} for a quorum.';

const RESTART = {
  findWhyStopped:
    'Find out why it stopped. Read the end of its log, and check whether a user, a supervisor, ' +
    'a reboot or a lack of memory ended the process.',
  startAgain:
    'Fix any cause that you find, and start it again with its existing data. It catches up ' +
    'automatically. If it does not start, diagnose its new log.',
};

const REPORTERS = '{reporters} could not connect to it.';

const PEERS = 'The log shows errors for {peers}.';

const SINCE = 'The logs show {count|error|errors}, starting at {since}.';

const PARTIAL =
  'The vote requests of {member} reached {heardBy}, so the partition is partial. Check the link ' +
  'from {leader} to {member}.';

const MAY_BE_STOPPED =
  'A member that is stopped, or whose machine is off, looks the same from outside. The log of ' +
  'the unreachable member would settle it.';

const COUNT = 'The error occurs {count|time|times}.';

const SUSPECTS = 'It concerns {suspects}.';

const REMOTE = 'The other end of the connection is {remote}.';

export const peers: AreaText<'peers'> = {
  // Certificates and TLS handshakes
  'tls-files': {
    title: [
      '{member} cannot load its TLS certificate or key.',
      'A TLS certificate or key cannot be loaded.',
    ],
    what: [
      'An `https` URL needs a certificate and its matching key, both in PEM format.',
      '`{path}` is missing or is not a file.',
    ],
    steps: {
      checkPaths:
        'Check `--cert-file`, `--key-file`, `--peer-cert-file` and `--peer-key-file`. In a ' +
        'container, the files must be mounted at those paths.',
      comparePublicKeys: 'Check that the certificate and the key contain the same public key.',
      correctFiles:
        'Correct the paths or restore the matching pair of files, then start etcd again.',
    },
  },
  'tls-expired': {
    title: [
      'The certificate of {member} has expired or is not valid yet.',
      'A certificate has expired or is not valid yet.',
    ],
    what: [
      'Every new connection that uses the certificate fails.',
      'It expired at {expiry}.',
      'It becomes valid at {notBefore}, so a clock is probably wrong.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    steps: {
      showDates: 'Show the validity dates of the server, peer, client and CA certificates.',
      compareClocks: 'Check the clock on both machines.',
      renewCertificate:
        'Correct the clock if it is wrong. Otherwise renew the certificate with the same CA. ' +
        'With kubeadm, run `kubeadm certs renew all` and restart the control plane pods, on one ' +
        'control plane node at a time.' +
        KEEP_QUORUM,
    },
  },
  'tls-wrong-name': {
    title: [
      'The certificate of {member} does not list its address.',
      'A certificate does not list the address that it is used for.',
    ],
    what: [
      'The host name or IP address must be among the subject alternative names (SANs).',
      '`{wanted}` is missing.',
      'The certificate is valid for `{validFor}`.',
      'etcd also accepts a peer if DNS links `{source}` to a name in its certificate, so a DNS ' +
        'failure causes the same error.',
      SUSPECTS,
    ],
    steps: {
      resolveName:
        'On the member that logs the error, check that a name in the certificate resolves to ' +
        '`{source}`. A wildcard name needs a matching reverse lookup instead.',
      checkIfCopied:
        'Check whether one member’s certificate was copied to the others. etcd also checks the ' +
        'address that a peer connects from, which NAT or a proxy can change.',
      reissueCertificates:
        'Issue each member a certificate whose SANs include every host name and IP address in ' +
        'its peer and client URLs.',
    },
  },
  'tls-key-usage': {
    title: [
      'The certificate of {member} lacks a required key usage.',
      'A certificate lacks a required key usage.',
    ],
    what: [
      'A peer certificate needs both `serverAuth` and `clientAuth`. With `--client-cert-auth`, ' +
        'so does the server certificate, because etcd’s gRPC gateway connects with it.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    steps: {
      reissueCertificate:
        'Issue the certificate again with the missing extended key usage. A client certificate ' +
        'needs `clientAuth`.',
    },
  },
  'tls-unknown-authority': {
    title: [
      'The certificate of {member} is signed by a CA that the other side does not trust.',
      'A certificate is signed by a CA that the other side does not trust.',
    ],
    what: [
      'The handshake fails because the certificate does not chain to the trusted CA file.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    steps: {
      compareCaFiles: 'Compare the CA file on all members and clients.',
      useSameCa:
        'Issue the certificate again from the cluster’s CA, or correct `--peer-trusted-ca-file`, ' +
        '`--trusted-ca-file` or the client’s `--cacert`. While you rotate a CA, put both CAs in ' +
        'the trusted file.',
    },
  },
  'tls-not-allowed': {
    title: [
      'The certificate of {member} is not on the allowed list, or was revoked.',
      'A certificate is not on the allowed list, or was revoked.',
    ],
    what: [
      'The CA is trusted, but etcd rejects the certificate’s common name, host name or serial ' +
        'number.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    steps: {
      compareAllowedNames:
        'Compare it with `--peer-cert-allowed-cn`, `--peer-cert-allowed-hostname`, ' +
        '`--client-cert-allowed-hostname` and any revocation list.',
      useAllowedName:
        'If the connection is legitimate, issue a certificate with an allowed name, or correct ' +
        'the flag.',
    },
  },
  'tls-no-certificate': {
    title: [
      '{member} connects without a client certificate.',
      'A client connects without the certificate that etcd requires.',
    ],
    what: [
      'etcd requires a certificate when `--client-cert-auth` or a trusted CA file is set. The ' +
        'same applies to the peer flags.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    steps: {
      findClient:
        'Find the program at the remote address. It is often a health check or a metrics scraper.',
      giveCertificate: 'Give the client a certificate from the trusted CA.',
      serveMetricsPort:
        'For health checks and metrics, serve a separate port with `--listen-metrics-urls`.',
    },
  },
  'tls-scheme': {
    title: [
      '{member} and the other side disagree about using TLS.',
      'One side uses TLS and the other plain HTTP.',
    ],
    what: [
      'A URL says `http` where the port expects `https`, or the reverse.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    steps: {
      compareSchemes:
        'Compare the schemes in the listen URLs, the advertised URLs and the clients’ endpoints.',
      useSameScheme:
        'Use the same scheme on both sides. For `https`, clients also need the CA file.',
    },
  },
  'tls-protocol': {
    title: ['The two sides have no TLS version or cipher suite in common.'],
    what: [
      'The handshake fails before any certificate is checked. Security scanners cause this ' +
        'error on purpose.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    steps: {
      compareSettings:
        'Compare `--cipher-suites`, `--tls-min-version` and `--tls-max-version` with the other ' +
        'side’s settings.',
      allowCommonSuite:
        'Upgrade the older side, or allow a suite that both support and that fits the ' +
        'certificate’s key type.',
    },
  },
  'tls-handshake': {
    title: ['TLS handshakes with {member} fail.', 'TLS handshakes fail.'],
    what: [
      'The side that rejects a certificate logs the reason. The other side only sees an alert ' +
        'such as `bad certificate`, so read both logs.',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    steps: {
      correctTrust:
        'Give the other side the CA file that signed the certificate, and connect to an address ' +
        'that the certificate lists. If the certificate is wrong or expired, issue it again.',
    },
  },

  // Separate clusters and a lost quorum
  'cluster-id-rejected': {
    title: [
      '{member} belongs to a different cluster than its peers.',
      'Members reject each other because their cluster IDs differ.',
    ],
    what: [
      'Its cluster ID is {oddCluster}, but that of {others} is {mainCluster}.',
      'The local cluster ID is {localCluster}, and the peer’s is {remoteCluster}.',
      'It was started with the token `{token}` instead of `{otherToken}`.',
      'A member keeps the ID from its first start. The IDs differ if it was bootstrapped with ' +
        'other settings, was added with `--initial-cluster-state=new`, or has another cluster’s ' +
        'data.',
      OLDER_DATA,
    ],
    steps: {
      stopLeftoverMember:
        'If the requests come from a leftover member of an old cluster, stop that member.',
      chooseCluster:
        'Otherwise, decide which cluster has the data to keep. Correcting the flags alone does ' +
        'not change the ID.',
    },
  },
  'clusters-running-apart': {
    title: ['{member} runs as a separate cluster.', 'The members run as separate clusters.'],
    what: [
      'There are {count|cluster|clusters}: {groups}.',
      'Each elects its own leader and stores its own data, so no log shows an error. Clients ' +
        'see different keys depending on the member that they reach.',
      OLDER_DATA,
    ],
    doubt:
      'This is fine if they are meant to be separate. The `--initial-cluster` setting of each ' +
      'member would settle it.',
    steps: {
      chooseCluster:
        'etcd cannot merge clusters. Decide whose data to keep, and point all clients at that ' +
        'cluster.',
    },
  },
  'quorum-lost': {
    title: [
      'The cluster had no quorum until {overAt}.',
      'The cluster has no quorum and cannot elect a leader.',
    ],
    what: [
      'A leader needs {quorum} of the {size} voting members.',
      'From {since}, {peer} started {count|election|elections} without success.',
      'No response came from {missing}.',
      'The followers {silent} were silent, and held no election for {silence}. Members that are ' +
        'only cut off start elections, so these were probably frozen.',
      'Without a leader, writes and linearizable reads fail.',
    ],
    doubt: 'The other members may have a quorum without this one. Their logs would settle it.',
    unsettled:
      'The other members may have a quorum without this one. `etcdctl endpoint health` would ' +
      'settle it.',
    pastDoubt:
      'The other members may have had a quorum without this one. Their logs, starting before the ' +
      'problem did, may settle it.',
    steps: {
      findRunningMembers:
        'Check which members are running. One that restarted without a quorum may not respond.',
      readLogs: 'Read the end of the log of each missing member.',
      startMissingMembers:
        'Start the missing members with their data, or repair the network to them. The cluster ' +
        'recovers automatically once a majority is connected. Members cannot be added or removed ' +
        'until then.',
    },
  },
  'restarted-alone': {
    title: titles('{member} lost its data and now runs as a separate, empty cluster.'),
    what: [
      'It started without data while its `--initial-cluster` listed only itself, so it created ' +
        'a new cluster instead of joining the others.',
      'This start was at {emptyAt}.',
      'It looks healthy, accepts writes and can even have its old cluster ID, but its clients ' +
        'see none of the old keys.',
    ],
    steps: {
      stopClients:
        'Stop the clients of this member now, such as the Kubernetes API server on its node. ' +
        'Correcting the flags does not help, because etcd ignores them once it has data.',
    },
  },
  'restarted-empty': {
    title: titles('{member} started a new, empty cluster after its data was damaged or lost.'),
    what: [
      'It found no data and bootstrapped again. It may look healthy, but it has none of the ' +
        'old keys.',
      'This start was at {emptyAt}.',
    ],
    doubt:
      'If other members kept their data, it may have received a copy from them. Their logs would ' +
      'settle it.',
    steps: {
      stopClients:
        'If you have chosen to keep the new cluster, it needs no repair. Otherwise, stop its ' +
        'clients now, and keep any old data directory. If other members still have the data, ' +
        'add their logs to this diagnosis before you restore anything.',
    },
  },

  // Unreachable peers
  'member-down': {
    title: [
      '{member} has been down since {downSince}.',
      '{member} has been down since at least {downSinceAtLeast}.',
      'A member is down.',
    ],
    what: [
      '{stoppedMember} shut down cleanly after a signal.',
      '{failedMember} exited after an error.',
      'The log of {killedMember} shows no clean shutdown, so it was killed or it crashed, unless ' +
        'that log was copied earlier.',
      REPORTERS,
      'Its log shows {returns|earlier restart|earlier restarts}.',
      FAULT_TOLERANCE,
    ],
    doubt: 'It may be running again. Newer logs from every member would settle it.',
    steps: {
      ...RESTART,
      readUnitEnd: 'If systemd runs etcd, read the end of the `{logUnit}` unit’s journal there.',
      readKernelHistory: 'Read the kernel log from that time.',
    },
  },
  'peer-down': {
    title: [
      '{member} seems to have been down since {downSince}.',
      '{member} seems to have been down since at least {downSinceAtLeast}.',
      'A member seems to be down.',
    ],
    what: [
      'It was running earlier, and now its peer connections are refused.',
      REPORTERS,
      SINCE,
      'The logs show that it came back from {returns|earlier outage|earlier outages}.',
      FAULT_TOLERANCE,
    ],
    doubt:
      'A firewall or a changed address can also cause this. Its own log from that time would show ' +
      'whether it stopped, and whether it shut down cleanly.',
    steps: {
      ...RESTART,
      correctListenUrls:
        'If it is running, make `--listen-peer-urls` cover the advertised address and port.',
    },
  },
  'peer-dns': {
    title: [
      'The host name of {member} cannot be resolved by {reporters}.',
      'A peer’s host name cannot be resolved.',
    ],
    what: ['The lookup of `{host}` fails, so no connection is attempted.', PEERS, SINCE],
    doubt:
      'In Kubernetes and Docker, a name also disappears while its container is stopped. The ' +
      'peer’s own log would settle it.',
  },
  'peer-no-route': {
    title: ['There is no route between {member} and its peers.', 'There is no route to a peer.'],
    what: [
      'The machine is off, its address has changed, or a firewall rejects the packets.',
      REPORTERS,
      PEERS,
      SINCE,
      PARTIAL,
    ],
    doubt: MAY_BE_STOPPED,
    steps: { startMachine: 'Start the machine if it is off.' },
  },
  'peer-timeout': {
    title: [
      'Connections between {member} and its peers time out.',
      'Connections to a peer time out.',
    ],
    what: [
      'Packets get no response, which points to a firewall that drops them or to a network ' +
        'partition.',
      REPORTERS,
      PEERS,
      SINCE,
      PARTIAL,
    ],
    doubt: MAY_BE_STOPPED,
    steps: { repairLink: 'Repair the link if it is down. The member catches up automatically.' },
  },
  'peer-refused': {
    title: ['Peer connections of {member} are refused or closed.', 'A peer refuses connections.'],
    what: [
      'Either etcd does not listen at the peer URL, or a proxy or firewall rejects the ' +
        'connections.',
      REPORTERS,
      PEERS,
      SINCE,
    ],
    doubt:
      'Most often the peer’s process is not running, and the network is fine. The peer’s own log ' +
      'would show why.',
    steps: {
      startPeer: 'If etcd is stopped there, read the end of its log and start it again.',
      correctListenUrls:
        'Make `--listen-peer-urls` cover the advertised address and port. Other machines cannot ' +
        'reach `localhost`.',
    },
  },
  partition: {
    title: [
      '{member} lost contact with the leader, although {heardBy} received its vote requests.',
      '{member} was cut off from some or all of the other members.',
      'A member was cut off from some or all of the other members.',
    ],
    what: [
      'It kept running without a leader, and could not serve writes or linearizable reads.',
      'The fault affected only some links or directions, including the one from {leader} to {member}.',
      'This happened {episodes} times, and the following figures are for the last episode.',
      'From {since}, it started {count|election|elections} without success.',
      'The partition lasted about {duration}.',
      'The other members’ logs end at {othersEndAt}, so those members may have frozen instead.',
    ],
    steps: {
      findNetworkChanges:
        'Look for link, routing or firewall changes on that machine at that time.',
      repairLink: 'Repair the link if it is still down. The member catches up automatically.',
      enablePreVote:
        'On etcd 3.4, enable `--pre-vote`, so that a returning member does not force an election.',
    },
  },
  'startup-dns': {
    title: [
      '{member} cannot resolve a peer URL at startup.',
      'etcd cannot resolve a peer URL at startup.',
    ],
    what: [
      'The lookup of `{host}` failed {count|time|times}.',
      'etcd resolves its peer URLs to compare them with `--initial-cluster`, and exits if that ' +
        'keeps failing.',
    ],
  },
  'join-unreachable': {
    title: [
      '{member} cannot reach the cluster that it should join.',
      'etcd cannot reach the cluster that it should join.',
    ],
    what: [
      'With `--initial-cluster-state=existing` and no data, etcd requests the member list from ' +
        'the peers in `--initial-cluster`. None of them responded.',
    ],
    doubt: MAY_BE_STOPPED,
    steps: {
      startExistingMembers:
        'Start the existing members first, and correct their URLs in `--initial-cluster`.',
      createCluster: {
        text:
          'Only if the cluster has never existed, start all members with ' +
          '`--initial-cluster-state=new`.',
        warning: 'This creates an empty cluster. Do not use it if the cluster had data before.',
      },
    },
  },
  'upgrade-member-unhealthy': {
    title: [
      'Talos refuses to upgrade, because {member} fails its health check.',
      'Talos refuses to upgrade, because a member fails its health check.',
    ],
    what: ['An upgrade stops another member, which could cost the cluster its quorum.'],
    doubt: 'The member may be unreachable, stopped or slow. Its own log would settle it.',
    steps: {
      restoreMember:
        'Make sure that the member runs and is reachable at its listed addresses, and try ' +
        'again. Do not force the upgrade.',
    },
  },
  'peer-latency': {
    title: [
      'The round-trip time to {member} is too long.',
      'The round-trip time to a peer is too long.',
    ],
    what: [
      'A health probe took up to {worst}. The election timeout should be at least ten times ' +
        'the round-trip time.',
    ],
    doubt:
      'A peer that is short of CPU also responds late. Its own log and a `ping` would settle it.',
    steps: {
      reduceLatency: 'Remove the congestion, or move the members closer together.',
      raiseTimeouts:
        'If the latency is expected, set `--heartbeat-interval` to about the round-trip time and ' +
        'raise `--election-timeout`, on all members.',
    },
  },
  'peer-disconnected': {
    title: [
      'Raft messages to or from {member} are dropped because the connection is down.',
      'Raft messages are dropped because the connection to a peer is down.',
    ],
    what: [
      'etcd blames a full buffer, but `remote-peer-active` is false. The buffer fills because ' +
        'the peer cannot be reached, so more bandwidth will not help.',
      SINCE,
    ],
    doubt: 'The peer may be stopped or cut off by the network. Its own log would settle it.',
    steps: {
      findProbeError:
        'Search this log for `prober detected unhealthy status`, which gives the reason.',
      startPeer: 'Start the peer, or repair the network to it. It catches up automatically.',
      replaceIfGone: 'Replace the member only if its machine is gone for good.',
    },
  },
  'member-campaigning': {
    title: titles(
      '{member} kept requesting votes until {stoppedAt}, and did not seem to have a leader.',
      '{member} keeps requesting votes, and does not seem to have a leader.',
    ),
    what: [
      'It started several elections in a row. Another member ignored its requests, and logged ' +
        '`lease is not expired`.',
      'The first of these requests was logged at {firstAt}, and the last at {lastAt}.',
      PARTIAL,
    ],
    doubt:
      'The leader’s messages to it may be lost or delayed, or it may be overloaded or have just ' +
      'restarted. There may also be no leader, because a member whose disk is stalled logs the ' +
      'same line. `etcdctl endpoint health` shows which members work.',
    pastDoubt:
      'The leader’s messages to it may have been lost or delayed, or it may have been overloaded ' +
      'or just restarted. There may also have been no leader, because a member whose disk is ' +
      'stalled logs the same line.',
  },
  'peer-fields-missing': {
    title: ['Messages between members are dropped or fail, but the details could not be read.'],
    what: ['The peer or the error could not be read from these lines.'],
    doubt:
      'A peer may be stopped, removed, overloaded or unreachable. Add the full lines, exactly as ' +
      'etcd wrote them.',
  },
  'peer-overloaded': {
    title: [
      'Raft messages to or from {member} are dropped because a buffer is full.',
      'Raft messages are dropped because a buffer is full.',
    ],
    what: [
      'Messages are produced faster than the link or the peer accepts them. Raft retries, but ' +
        'the peer falls behind.',
      SINCE,
    ],
    doubt:
      'A peer that is stopped, paused or has a slow disk also fills the buffer. The peer’s own ' +
      'log would settle it.',
    steps: {
      addBandwidth:
        'Give peer traffic more bandwidth, or priority over client traffic. Reduce large or ' +
        'bursty writes.',
    },
  },
};
