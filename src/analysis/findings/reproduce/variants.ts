/** Faults for the rules whose failure differs from the usual one of their cause. */

import type { Cluster } from '#analysis/findings/reproduce/cluster.ts';
import {
  clockJump,
  peerCertificate,
  rejectedRequest,
  type Fault,
} from '#analysis/findings/reproduce/faults.ts';
import {
  bootstrap,
  clientFlags,
  elect,
  emptyRun,
  failToStart,
  healthy,
  initialCluster,
  launch,
  peerFlags,
  repeat,
  run,
  url,
  wipe,
  type Flags,
} from '#analysis/findings/reproduce/steps.ts';

const UNUSED_PORT = 3380;
const JOINING = { 'initial-cluster-state': 'existing' };

/** Starts a member for the first time, with a mistake in its flags. */
const misconfigured = (changes: (cluster: Cluster) => Flags, sizeMin = 1): Fault => ({
  sign: 'start-fails',
  sizeMin,
  lines: (c) => [
    emptyRun(c),
    ...others(c).map((member) => launch(c, member, {})),
    run(2 * c.election),
    failToStart(c, changes(c)),
    run(2000),
  ],
});

const withEnvironment = (variable: string): Fault => ({
  sign: 'start-fails',
  lines: (c, values) =>
    misconfigured(() => ({}))
      .lines(c, values)
      .toSpliced(1, 0, `export ${variable}`),
});

/** Serves clients over TLS, and repeats a request with these etcdctl flags. */
const clientHandshake = (scheme: string, flags: string): Fault => ({
  sign: 'rejected-requests',
  lines: (c) => [
    emptyRun(c),
    'play certs',
    ...bootstrap(c, (member) => ({
      ...clientFlags(member, 'https'),
      'cert-file': 'server.pem',
      'key-file': 'server-key.pem',
      'trusted-ca-file': 'ca.pem',
      'client-cert-auth': 'true',
    })),
    ...elect(c.other),
    `export ETCDCTL_ENDPOINTS=${url(c.target.clientPort, scheme)}`,
    repeat(`etcdctl --command-timeout 1s ${flags} get greeting`),
  ],
});

const others = ({ members, target }: Cluster) => members.filter(({ name }) => name !== target.name);

export const FAULTS_BY_RULE: Readonly<Record<string, Fault>> = {
  'data-dir-empty': {
    sign: 'restart-fails',
    sizeMin: 3,
    lines: (c) => [...healthy(c), ...wipe(c.target), launch(c, c.target, JOINING), run(3000)],
  },
  'data-dir-older': {
    sign: 'restart-fails',
    sizeMin: 3,
    lines: (c) => {
      const { name } = c.target;
      return [
        ...healthy(c),
        `cp -r ${name}.etcd backup`,
        run(2000),
        `play kill ${name}`,
        `rm -r ${name}.etcd; mv backup ${name}.etcd`,
        `play restart ${name}`,
        run(3000),
      ];
    },
  },
  'tls-expired': peerCertificate('--expired'),
  'tls-wrong-name': peerCertificate('--hosts etcd.example.com,192.0.2.1'),
  'tls-no-certificate': clientHandshake('https', '--cacert ca.pem'),
  'tls-scheme': clientHandshake('http', '--insecure-transport'),
  'tls-files': misconfigured((c) => ({
    ...peerFlags(c, c.target, 'https'),
    'peer-cert-file': 'missing.pem',
    'peer-key-file': 'missing-key.pem',
  })),
  'auth-token': rejectedRequest(
    (endpoint) => `curl -H 'Authorization: expired.1' -d '{"key":"aw=="}' ${endpoint}/v3/kv/range`,
  ),
  'auth-permission': rejectedRequest(() => 'etcdctl --user guest:secret put greeting hello'),
  'auth-no-user': rejectedRequest(() => 'etcdctl put greeting hello'),
  'clock-ahead': clockJump(''),
  'start-name-not-listed': misconfigured((c) => ({
    'initial-cluster': initialCluster([...others(c), { ...c.target, name: 'misspelled' }]),
  })),
  'start-peer-url-mismatch': misconfigured(() => ({
    'listen-peer-urls': url(UNUSED_PORT),
    'initial-advertise-peer-urls': url(UNUSED_PORT),
  })),
  'start-duplicate-url': misconfigured((c) => ({
    'initial-cluster': initialCluster([...c.members, { ...c.target, name: 'copy' }]),
  })),
  'start-member-count': misconfigured(
    (c) => ({ ...JOINING, 'initial-cluster': initialCluster([c.other, c.target]) }),
    3,
  ),
  'start-member-urls': misconfigured(
    (c) => ({
      ...JOINING,
      'initial-cluster': initialCluster(
        c.members.map((m) => (m.name === c.other.name ? { ...m, peerPort: UNUSED_PORT } : m)),
      ),
    }),
    3,
  ),
  'start-no-cluster-to-join': {
    sign: 'start-fails',
    lines: (c) => [emptyRun(c), failToStart(c, JOINING), run(2000)],
  },
  'start-bootstrap-method': misconfigured(() => ({ 'discovery-srv': 'example.com' })),
  'start-election-timeout': misconfigured((c) => ({
    'heartbeat-interval': c.heartbeat,
    'election-timeout': 3 * c.heartbeat,
  })),
  'start-advertise-missing': misconfigured(() => ({ 'advertise-client-urls': undefined })),
  'start-listen-host-name': misconfigured(({ target }) => ({
    'listen-peer-urls': `http://etcd.example.com:${target.peerPort}`,
  })),
  'start-invalid-url': misconfigured((c) => ({
    'initial-cluster': initialCluster(c.members, 'tcp'),
  })),
  'start-invalid-value': misconfigured(({ target }) => ({
    'listen-peer-urls': `127.0.0.1:${target.peerPort}`,
  })),
  'start-compaction': misconfigured(() => ({
    'auto-compaction-mode': 'periodic',
    'auto-compaction-retention': '1day',
  })),
  'start-config-file': misconfigured(() => ({ 'config-file': 'missing.yml' })),
  'start-variable-conflict': withEnvironment('ETCD_NAME=etcd'),
  'start-invalid-variable': withEnvironment('ETCD_SNAPSHOT_COUNT=many'),
};
