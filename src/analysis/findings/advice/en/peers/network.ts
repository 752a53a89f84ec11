/** Advice for peers that cannot be reached. */

import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { CHECK_HEALTH, CHECK_STATUS, LIST_MEMBERS } from '#analysis/findings/advice/en/checks.ts';

const REPORTERS = '{reporters} could not connect to it.';

const PEERS = 'The log shows errors for {peers}.';

const SINCE = 'The logs show {count|error|errors}, starting at {since}.';

const DOUBT =
  'A member that is stopped, or whose machine is off, looks the same from outside. The ' +
  'log of the unreachable member would settle it.';

const TEST_PORT: Step = {
  text: 'Test the peer port from another member’s machine, and then in the opposite direction.',
  command: 'nc -vz -w 3 {host} {port}',
};

const CHECK_LISTENER: Step = {
  text:
    'On the unreachable machine, check that etcd runs and listens on its advertised peer ' +
    'address.',
  command: 'ss -ltnp | grep etcd',
};

const OPEN_PORT: Step = {
  text:
    'Allow TCP traffic to the peer port (2380 by default) between all members, in ' +
    'firewalls, security groups and network policies.',
};

const LOOK_UP: Step = {
  text: 'Look up the name on the machine, or in the container, that logs the error.',
  command: 'getent hosts {host}',
};

const FIX_DNS: Step = {
  text:
    'Correct the name or its DNS record. In Kubernetes, the headless Service needs ' +
    '`publishNotReadyAddresses: true`, so that members resolve before they are ready.',
};

const CHECK_ROUND_TRIP: Step = {
  text:
    'Check `etcd_network_peer_round_trip_time_seconds`, and look for packet loss between ' +
    'the members.',
};

export const network: RuleAdvice = {
  'peer-dns': {
    title: [
      'The host name of {member} cannot be resolved by {reporters}.',
      'A peer’s host name cannot be resolved.',
    ],
    what: ['The lookup of `{host}` fails, so no connection is attempted.', PEERS, SINCE],
    doubt:
      'In Kubernetes and Docker, a name also disappears while its container is stopped. ' +
      'The peer’s own log would settle it.',
    check: [LOOK_UP, LIST_MEMBERS],
    fix: [FIX_DNS],
  },
  'peer-no-route': {
    title: ['There is no route between {member} and its peers.', 'There is no route to a peer.'],
    what: [
      'The machine is off, its address has changed, or a firewall rejects the packets.',
      REPORTERS,
      PEERS,
      SINCE,
    ],
    doubt: DOUBT,
    check: [TEST_PORT, CHECK_LISTENER],
    fix: [
      {
        text: 'Start the machine if it is off.',
      },
      OPEN_PORT,
    ],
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
    ],
    doubt: DOUBT,
    check: [TEST_PORT, CHECK_LISTENER],
    fix: [
      OPEN_PORT,
      {
        text: 'Repair the link if it is down. The member catches up automatically.',
      },
    ],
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
      'Most often the peer’s process is not running, and the network is fine. The peer’s ' +
      'own log would show why.',
    check: [CHECK_LISTENER, TEST_PORT, LIST_MEMBERS],
    fix: [
      {
        text: 'If etcd is stopped there, read the end of its log and start it again.',
      },
      {
        text:
          'Make `--listen-peer-urls` cover the advertised address and port. Other machines ' +
          'cannot reach `localhost`.',
      },
    ],
  },
  partition: {
    title: [
      '{member} was cut off from the majority of the cluster.',
      'A member was cut off from the majority of the cluster.',
    ],
    what: [
      'It kept running without a leader, while the other side had one. It could not serve ' +
        'writes or linearizable reads.',
      'From {since}, it started {count|election|elections} without success.',
      'The partition lasted about {duration}.',
    ],
    check: [
      {
        text: 'Look for link, routing or firewall changes on that machine at that time.',
        command: 'journalctl -k',
      },
      CHECK_HEALTH,
    ],
    fix: [
      {
        text: 'Repair the link if it is still down. The member catches up automatically.',
      },
      {
        text:
          'On etcd 3.4, enable `--pre-vote`, so that a returning member does not force an ' +
          'election.',
      },
    ],
  },
  'startup-dns': {
    title: [
      '{member} cannot resolve a peer URL at startup.',
      'etcd cannot resolve a peer URL at startup.',
    ],
    what: [
      'The lookup of `{host}` failed {count|time|times}.',
      'etcd resolves its peer URLs to compare them with `--initial-cluster`, and exits if ' +
        'that keeps failing.',
    ],
    check: [LOOK_UP],
    fix: [FIX_DNS],
  },
  'join-unreachable': {
    title: [
      '{member} cannot reach the cluster that it should join.',
      'etcd cannot reach the cluster that it should join.',
    ],
    what: [
      'With `--initial-cluster-state=existing` and no data, etcd requests the member list ' +
        'from the peers in `--initial-cluster`. None of them responded.',
    ],
    doubt: DOUBT,
    check: [TEST_PORT, CHECK_LISTENER],
    fix: [
      {
        text: 'Start the existing members first, and correct their URLs in `--initial-cluster`.',
      },
      OPEN_PORT,
      {
        text:
          'Only if the cluster has never existed, start all members with ' +
          '`--initial-cluster-state=new`.',
        warning: 'This creates an empty cluster. Do not use it if the cluster had data before.',
      },
    ],
  },
  'peer-latency': {
    title: [
      'The round-trip time to {member} is too long.',
      'The round-trip time to a peer is too long.',
    ],
    what: [
      'A health probe took up to {worst}. The election timeout should be at least ten ' +
        'times the round-trip time.',
    ],
    doubt:
      'A peer that is short of CPU also responds late. Its own log and a `ping` would ' +
      'settle it.',
    check: [CHECK_ROUND_TRIP],
    fix: [
      {
        text: 'Remove the congestion, or move the members closer together.',
      },
      {
        text:
          'If the latency is expected, set `--heartbeat-interval` to about the round-trip time ' +
          'and raise `--election-timeout`, on all members.',
      },
    ],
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
    check: [
      CHECK_STATUS,
      { text: 'Search this log for `prober detected unhealthy status`, which gives the reason.' },
    ],
    fix: [
      { text: 'Start the peer, or repair the network to it. It catches up automatically.' },
      { text: 'Replace the member only if its machine is gone for good.' },
    ],
  },
  'peer-overloaded': {
    title: [
      'Raft messages to or from {member} are dropped because a buffer is full.',
      'Raft messages are dropped because a buffer is full.',
    ],
    what: [
      'Messages are produced faster than the link or the peer accepts them. Raft retries, ' +
        'but the peer falls behind.',
      SINCE,
    ],
    doubt:
      'A peer that is stopped, paused or has a slow disk also fills the buffer. The peer’s ' +
      'own log would settle it.',
    check: [CHECK_ROUND_TRIP, CHECK_STATUS],
    fix: [
      {
        text:
          'Give peer traffic more bandwidth, or priority over client traffic. Reduce large or ' +
          'bursty writes.',
      },
    ],
  },
};
