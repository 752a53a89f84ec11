/** Advice for errors that clients report. */

import type { AreaText } from '#analysis/findings/advice.ts';

const ADDRESSES = 'In total, {addresses} addresses failed.';

const CLIENT_DOUBT =
  'A client’s log does not show whether etcd, the network or the client’s settings are at ' +
  'fault. The log of etcd from the same minutes would narrow it down.';

export const clients: AreaText<'clients'> = {
  'client-name-unresolved': {
    title: [
      'A client cannot resolve {host}, its host name for etcd.',
      'A client cannot resolve the host name of etcd.',
    ],
    what: ['The lookup failed, so these requests never reached etcd.', ADDRESSES],
    doubt: CLIENT_DOUBT,
    steps: {
      correctName:
        'Correct the name or its DNS record. The name of a container or pod may resolve only ' +
        'while it is running and ready.',
    },
  },
  'client-proxy': {
    title: ['A client’s requests end at a proxy or web server instead of etcd.'],
    what: [
      'The response did not come from etcd, so it does not show the cluster’s health.',
      ADDRESSES,
    ],
    doubt:
      'A load balancer may also respond like this if its members are down. The same request from ' +
      'a member’s machine would settle it.',
    steps: {
      findProxy: 'On the client, look for `HTTP_PROXY` and `HTTPS_PROXY`, also in lowercase.',
      bypassProxy: 'Add the members’ addresses to `NO_PROXY`, or correct the endpoint.',
    },
  },
  'client-refused': {
    title: [
      'A client’s connections to etcd at {address} are refused.',
      'A client’s connections to etcd are refused.',
    ],
    what: [
      'This usually means that nothing listens there: etcd is stopped, keeps restarting or ' +
        'uses a different address.',
      ADDRESSES,
    ],
    doubt: CLIENT_DOUBT,
  },
  'client-unreachable': {
    title: ['A client cannot reach etcd at {address}.', 'A client cannot reach etcd.'],
    what: ['Its connections time out or find no route.', ADDRESSES],
    doubt: CLIENT_DOUBT,
    steps: {
      openClientPort:
        'If the port is blocked, allow this client in firewalls, security groups and network ' +
        'policies.',
    },
  },
  'client-handshake-closed': {
    title: ['A client’s connections to etcd are closed without a response.'],
    what: [
      'The TLS settings of the two sides may not match, etcd may be restarting, or a proxy may ' +
        'have no running member behind it.',
      ADDRESSES,
    ],
    doubt: CLIENT_DOUBT,
    steps: {
      matchScheme:
        'Give the client the same scheme as in `--listen-client-urls`, and check any proxy or ' +
        'service mesh between them.',
    },
  },
  'client-not-connected': {
    title: ['A client has no working connection to etcd.'],
    what: [
      'This error has many causes. A stopped etcd, a wrong address, wrong TLS settings and a ' +
        'missing quorum can all look like this.',
      ADDRESSES,
    ],
    doubt: CLIENT_DOUBT,
  },
  'client-timeout': {
    title: ['A client’s requests to etcd get no response in time.'],
    what: [
      'The client’s own deadline expired. etcd may be unreachable, slow or without a quorum.',
      ADDRESSES,
    ],
    doubt: CLIENT_DOUBT,
  },
  'client-storage-slow': {
    title: ['The requests of kube-apiserver to etcd are slow.'],
    what: ['It traced {count|slow request|slow requests}.', 'The longest took {worst}.'],
    doubt:
      'The time includes the network and kube-apiserver’s own work, and k3s logs the same for a ' +
      'SQL database. The log of etcd from the same minutes would narrow it down.',
  },
  'client-v2-missing': {
    title: ['A client uses the v2 API, which its endpoint does not serve.'],
    what: [
      'Its requests get the status 404. The v2 API is off by default since etcd 3.4, and was ' +
        'removed in 3.6.',
    ],
    steps: {
      enableV2: 'Until then, you can start etcd 3.4 or 3.5 with `--enable-v2`.',
    },
  },
  'client-gateway-missing': {
    title: ['A client uses the JSON gateway, which its endpoint does not serve at that path.'],
    what: ['Its requests get the status 404. etcdctl can still work, because it uses gRPC.'],
    steps: {
      matchPrefix:
        'Use the path that the release serves: `/v3` since etcd 3.4, and `/v3beta` in 3.3.',
    },
  },
  'client-path-missing': {
    title: ['A client’s endpoint does not serve the API that it uses.'],
    what: [
      'The v2 API is off by default since etcd 3.4, and the JSON gateway under `/v3` can be ' +
        'off too.',
    ],
    doubt:
      'The response may also come from a proxy or from the peer port. The full URL of the ' +
      'request would settle it.',
  },
  'request-too-large': {
    title: ['etcd rejects a request because it is too large.'],
    what: [
      'The limit is `--max-request-bytes`, which is 1.5 MiB by default. Nothing was written, ' +
        'and retrying does not help.',
    ],
  },
  'request-over-grpc-limit': {
    title: ['A request or response exceeds a gRPC size limit.'],
    what: [
      'The message has {size} bytes, and the limit is {limit}.',
      'By default, etcd receives and its Go client sends at most 2 MiB. Many other clients ' +
        'receive at most 4 MiB.',
    ],
    steps: {
      readInPages:
        'If the message is a response, read in pages or raise the client’s receive limit.',
    },
  },
  'request-too-many-operations': {
    title: ['etcd rejects a transaction because it has too many operations.'],
    what: ['The limit is `--max-txn-ops`, which is 128 by default.'],
    steps: {
      splitTransaction:
        'Split the transaction if it need not be atomic, or raise the limit on every member.',
    },
  },
  'revision-compacted': {
    title: ['A client requests a revision that has been compacted.'],
    what: [
      'Compaction removes old revisions, and keeps the current values. The error is harmless ' +
        'if the client recovers from it.',
    ],
    steps: {
      readAgain:
        'Make the client read the current state, and watch from the revision after that ' +
        'response.',
      keepHistory:
        'If clients need more history, raise `--auto-compaction-retention`, or ' +
        '`--etcd-compaction-interval` of kube-apiserver. The database will grow.',
    },
  },
};
