/** Advice for configurations whose members start, but do not work together. */

import type { RuleAdvice } from '#analysis/findings/advice.ts';
import {
  COMPARE_FILES,
  COMPARE_IDS,
  LIST_SOCKETS,
  REQUEST_PEER_URL,
  UNIT_MAY_SET_IT,
} from '#analysis/findings/advice/en/config/shared.ts';

export const cluster: RuleAdvice = {
  'config-wrong-scheme': {
    title: [
      '{member} advertises a different scheme than it serves',
      'A member advertises a different scheme than it serves',
    ],
    what: [
      'It advertises {advertised} and listens on {listening}.',
      'Connections fail because only one side starts a TLS handshake.',
    ],
    doubt:
      'A proxy that terminates TLS in front of the member would make this work. The ' +
      'member’s log would settle this.',
    check: [
      {
        text:
          'Look for `rejected connection` or `server gave HTTP response to HTTPS client` in ' +
          'the logs.',
      },
    ],
    fix: [
      {
        text:
          'Use the same scheme in `--{flag}` and in the advertised URL. `https://` requires a ' +
          'certificate and a key.',
      },
    ],
  },
  'config-mixed-schemes': {
    title: [
      '{member} and {peer} disagree about TLS between peers',
      'The members disagree about TLS between peers',
    ],
    what: [
      '{member} serves {advertised}, but {peer} connects to {listed}.',
      'The connections fail, and on a first start the two also compute different cluster IDs.',
    ],
    check: [COMPARE_FILES],
    fix: [
      {
        text: 'Use one scheme for all peer URLs, and the same `--initial-cluster` on all members.',
      },
    ],
  },
  'config-no-peer-tls': {
    title: [
      '{member} has no TLS settings for connecting to {peer}',
      'A member has no TLS settings for its peers',
    ],
    what: [
      '{peer} is listed as {listed}, but {member} has neither a trusted CA nor a peer ' +
        'certificate.',
    ],
    doubt:
      'This works if the machine already trusts the peer’s CA and the peer requires no ' +
      'client certificate. The logs of both members would settle this.',
    check: [{ text: 'Look for `x509` or `bad certificate` in the logs of both members.' }],
    fix: [
      {
        text: 'Set `--peer-cert-file`, `--peer-key-file` and `--peer-trusted-ca-file` on every member.',
      },
    ],
  },
  'config-different-tokens': {
    title: [
      '{member} has a different cluster token than {peer}',
      'The members have different cluster tokens',
    ],
    what: [
      '{member} uses `{own}`, and {peer} uses `{other}`.',
      'The cluster ID is computed from the token on the first start, so they reject each ' +
        'other with `cluster ID mismatch`.',
    ],
    check: [COMPARE_FILES],
    fix: [{ text: 'Use the same `--initial-cluster-token` on all members.' }],
  },
  'config-different-peers': {
    title: [
      '{member} has a different `--initial-cluster` than {peer}',
      'The members have different `--initial-cluster` lists',
    ],
    what: [
      '{member} lists {own}, and {peer} lists {other}.',
      'The cluster ID is computed from this list on the first start, so they reject each ' +
        'other with `cluster ID mismatch`.',
    ],
    check: [COMPARE_FILES],
    fix: [
      {
        text:
          'Use the same `--initial-cluster` on all members of a new cluster. To extend a ' +
          'running cluster, use `etcdctl member add` and `--initial-cluster-state=existing` ' +
          'instead.',
      },
    ],
  },
  'config-separate-clusters': {
    title: ['{names} form {count} separate clusters', 'The members form separate clusters'],
    what: [
      'A member whose `--initial-cluster` is missing or lists only itself starts its own ' +
        'cluster.',
      'Each cluster looks healthy, but a key that is written to one does not appear in the ' +
        'others.',
    ],
    doubt:
      'They may be independent on purpose. The list of endpoints that your clients use ' +
      'would settle this.',
    check: [COMPARE_IDS],
    fix: [
      {
        text:
          'To create one cluster, start all members for the first time with ' +
          '`--initial-cluster={initialCluster}`.',
      },
    ],
  },
  'config-force-new-cluster': {
    title: [
      '{member} leaves its cluster whenever it restarts',
      'A member leaves its cluster whenever it restarts',
    ],
    what: [
      '`--force-new-cluster` removes all other members from its membership, so it runs as ' +
        'a cluster of one while the others continue without it.',
    ],
    check: [
      {
        text: 'Check how many members it has on record.',
        command: 'etcdctl --endpoints={endpoint} member list -w table',
      },
    ],
    fix: [
      {
        text:
          'Remove `--force-new-cluster`. It is meant for a single start during disaster ' +
          'recovery.',
      },
      {
        text:
          'If you used the flag to recover the cluster, keep the data of this member. If the ' +
          'others kept running without it, theirs is probably the data to keep.',
      },
    ],
  },
  'config-loopback-listener': {
    title: [
      '{member} accepts peer connections only on loopback',
      'A member accepts peer connections only on loopback',
    ],
    what: [
      'It advertises {advertised} but listens on {listening}, so its peers get `connection ' +
        'refused`.',
    ],
    doubt: UNIT_MAY_SET_IT,
    check: [LIST_SOCKETS, REQUEST_PEER_URL],
    fix: [
      {
        text: 'Set `--listen-peer-urls` to the machine’s IP address or `0.0.0.0`, with port {port}.',
      },
    ],
  },
  'config-peer-port': {
    title: [
      '{member} does not listen on the peer port that it advertises',
      'A member does not listen on the peer port that it advertises',
    ],
    what: [
      'It advertises {advertised} but listens on {listening}, so its peers cannot connect ' +
        'to it.',
    ],
    doubt:
      'A proxy or port forwarding in front of the member would make this work. The log of ' +
      'another member would settle this.',
    check: [LIST_SOCKETS, REQUEST_PEER_URL],
    fix: [{ text: 'Use port {port} in `--listen-peer-urls`.' }],
  },
  'config-local-peer-url': {
    title: [
      '{member} advertises a peer URL that only it can reach',
      'A member advertises a peer URL that only it can reach',
    ],
    what: [
      'On another machine or in another container, {advertised} refers to that machine or ' +
        'container.',
    ],
    check: [REQUEST_PEER_URL],
    fix: [
      {
        text:
          'Use the machine’s address or the service’s name in `--initial-advertise-peer-urls` ' +
          'and in every member’s `--initial-cluster`.',
      },
    ],
  },
  'config-unknown-service': {
    title: ['The peers of {member} cannot resolve {host}', 'A peer URL names no service'],
    what: ['No service, container name or alias in the Compose file is called {host}.'],
    check: [
      { text: 'Look for `no such host` or `server misbehaving` in the logs of the other members.' },
    ],
    fix: [
      {
        text:
          'Add {host} as a network alias of {service}, or use {service} in its peer URL before ' +
          'the first start.',
      },
    ],
  },
  'config-too-few-replicas': {
    title: [
      'The StatefulSet {name} has too few replicas for a quorum',
      'The StatefulSet has too few replicas for a quorum',
    ],
    what: [
      '`--initial-cluster` lists {size} members, so electing a leader takes {quorum}, but ' +
        '`replicas` is {count}.',
    ],
    check: [
      { text: 'Check how many pods are running.', command: 'kubectl get statefulset {name}' },
    ],
    fix: [
      {
        text: 'Run all listed members.',
        command: 'kubectl scale statefulset {name} --replicas={size}',
      },
    ],
  },
};
