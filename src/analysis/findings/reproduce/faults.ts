/** How to produce each cause in the simulator. */

import type { Cause } from '#analysis/findings/cause.ts';
import type { Values } from '#analysis/findings/diagnosis.ts';
import { clamp, millisOf, type Cluster } from '#analysis/findings/reproduce/cluster.ts';
import {
  bootstrap,
  elect,
  emptyRun,
  failToStart,
  healthy,
  initialCluster,
  newCluster,
  peerFlags,
  repeat,
  run,
  TRAFFIC,
  url,
  watch,
  wipe,
} from '#analysis/findings/reproduce/steps.ts';
import { elementAt } from '#base/assert.ts';
import { PROFILES } from '#base/etcd-version.ts';

/** What a user should look for while a scenario plays. */
export type Sign =
  | 'configured'
  | 'disk-fails'
  | 'start-fails'
  | 'restart-fails'
  | 'removed'
  | 'left-out'
  | 'many-leaders'
  | 'corrupt-alarm'
  | 'quota-alarm'
  | 'stalled'
  | 'slow-leader'
  | 'slow-member'
  | 'isolated'
  | 'down'
  | 'no-quorum'
  | 'wrong-date'
  | 'rejected-requests';

export interface Fault {
  readonly sign: Sign;
  /** The fewest members that it needs. The default is 1. */
  readonly sizeMin?: number;
  readonly lines: (cluster: Cluster, values: Values) => readonly string[];
}

/** Longer delays look the same, and only make the user wait. In milliseconds. */
const DELAY_MAX = 30_000;
const YEAR = 365 * 24 * 3_600_000;

const worst = (values: Values, fallback: number, min: number): number =>
  clamp(millisOf(values['worst'], fallback), min, DELAY_MAX);

/** Gives one member a peer certificate that `play certs` makes with these flags. */
export const peerCertificate = (flags: string): Fault => ({
  sign: 'left-out',
  sizeMin: 3,
  lines: (c) => [
    emptyRun(c),
    'play certs peer',
    `play certs faulty ${flags}`,
    ...bootstrap(c, (member) => {
      const file = member.name === c.target.name ? 'faulty' : 'peer';
      return {
        ...peerFlags(c, member, 'https'),
        'peer-cert-file': `${file}.pem`,
        'peer-key-file': `${file}-key.pem`,
        'peer-trusted-ca-file': 'ca.pem',
        'peer-client-cert-auth': 'true',
      };
    }),
    TRAFFIC,
    watch(c),
  ],
});

export const clockJump = (sign: '' | '-'): Fault => ({
  sign: 'wrong-date',
  sizeMin: 2,
  lines: (c, { drift }) => [
    ...healthy(c),
    `play clock ${c.target.name} --jump=${sign}${clamp(millisOf(drift, 5000), 1001, YEAR)}ms`,
    run(4500),
    // The members keep working, but their logs and responses carry different dates.
    ...[c.other, c.target].map(
      ({ clientPort }) => `curl -si ${url(clientPort)}/version | grep Date`,
    ),
  ],
});

/** Enables authentication, and repeats a request that it rejects. */
export const rejectedRequest = (request: (endpoint: string) => string): Fault => ({
  sign: 'rejected-requests',
  lines: (c) => [
    newCluster(c),
    ...elect(c.other),
    'etcdctl user add root:secret',
    'etcdctl user add guest:secret',
    'etcdctl auth enable',
    `export ETCDCTL_ENDPOINTS=${url(c.target.clientPort)}`,
    repeat(request(url(c.target.clientPort))),
  ],
});

/** The simulator has no file permissions and no bbolt pages, so some causes are missing. */
export const FAULTS_BY_CAUSE: Readonly<Partial<Record<Cause, Fault>>> = {
  'disk-full': {
    sign: 'disk-fails',
    lines: (c) => [...healthy(c), `play disk ${c.target.name} --full`, run(3000)],
  },
  'disk-failing': {
    sign: 'disk-fails',
    lines: (c) => [...healthy(c), `play disk ${c.target.name} --fail-fsync`, run(3000)],
  },
  'port-in-use': {
    sign: 'start-fails',
    sizeMin: 2,
    lines: (c) => [
      ...healthy(c),
      `play kill ${c.target.name}`,
      failToStart(c, { 'listen-peer-urls': url(c.other.peerPort) }),
      run(3000),
    ],
  },
  'version-mismatch': {
    sign: 'restart-fails',
    // The finding's version is that of the binary, so the cluster is one release ahead.
    lines: (c) => {
      const binary = Math.min(PROFILES.indexOf(c.profile), PROFILES.length - 2);
      return [
        ...healthy({ ...c, profile: elementAt(PROFILES, binary + 1) }),
        `play restart ${c.target.name} --etcd ${elementAt(PROFILES, binary)}`,
        run(3000),
      ];
    },
  },
  'wal-damaged': {
    sign: 'restart-fails',
    lines: (c) => [
      ...healthy(c),
      `play kill ${c.target.name}`,
      `play disk ${c.target.name} --corrupt`,
      run(500),
      `play restart ${c.target.name}`,
      run(3000),
    ],
  },
  'member-removed': {
    sign: 'removed',
    sizeMin: 2,
    lines: (c) => [
      ...healthy(c),
      // etcd changes the membership only after five seconds of connection.
      run(4500),
      `export ETCDCTL_ENDPOINTS=${url(c.other.clientPort)}`,
      `etcdctl member remove $(etcdctl member list | grep ${c.target.name}, | cut -d, -f1)`,
      run(2000),
      `play restart ${c.target.name}`,
      run(3000),
    ],
  },
  'data-lost': {
    sign: 'restart-fails',
    sizeMin: 3,
    lines: (c) => [...healthy(c), ...wipe(c.target), `play restart ${c.target.name}`, run(3000)],
  },
  'cluster-id-mismatch': {
    sign: 'left-out',
    sizeMin: 3,
    lines: (c) => [
      emptyRun(c),
      ...bootstrap(c, ({ name }) => ({
        'initial-cluster-token': name === c.target.name ? 'other-cluster' : 'etcd-cluster',
      })),
      TRAFFIC,
      watch(c),
    ],
  },
  'separate-clusters': {
    sign: 'many-leaders',
    sizeMin: 2,
    lines: (c) => [
      emptyRun(c),
      ...bootstrap(c, (member) => ({ 'initial-cluster': initialCluster([member]) })),
      run(2 * c.election),
      `at ${c.other.name}: etcdctl put greeting hello`,
      `at ${c.target.name}: etcdctl get greeting`,
      run(2000),
    ],
  },
  tls: peerCertificate('--ca other'),
  'data-inconsistent': {
    sign: 'corrupt-alarm',
    sizeMin: 3,
    lines: (c) => [
      // This planted bug always damages etcd-2.
      emptyRun(c, '--break rot-history'),
      ...bootstrap(c, () => ({ 'experimental-corrupt-check-time': '5s' })),
      ...elect({ ...c.other, name: 'etcd-1' }),
      'play traffic start --clients 3 --rate 20 --keys 5 --mix put:100',
      run(11_000),
    ],
  },
  'quota-full': {
    sign: 'quota-alarm',
    lines: (c) => [
      newCluster(c, '--quota-backend-bytes 131072'),
      ...elect(c.target),
      `${TRAFFIC} --mix put:100 --size 4096 --through ${c.target.name}`,
      run(6000),
      'etcdctl alarm list',
    ],
  },
  'member-stalled': {
    sign: 'stalled',
    sizeMin: 2,
    lines: (c, values) => [
      ...healthy(c, c.target),
      `play freeze ${c.target.name}`,
      // A paused machine drops packets too, so it wakes up unaware of any new leader.
      `play isolate ${c.target.name}`,
      run(worst(values, 4 * c.election, 3 * c.heartbeat)),
      `play thaw ${c.target.name}`,
      run(2 * c.heartbeat),
      'play heal',
      run(3000),
    ],
  },
  'disk-slow': {
    sign: 'slow-leader',
    lines: (c, values) => {
      const latency = worst(values, 1500, 10);
      return [
        ...healthy(c, c.target),
        `play disk ${c.target.name} --latency ${latency}ms`,
        run(latency + 6000),
      ];
    },
  },
  network: {
    sign: 'isolated',
    sizeMin: 3,
    lines: (c) => [...healthy(c), `play isolate ${c.target.name}`, watch(c), run(3000)],
  },
  'member-down': {
    sign: 'down',
    sizeMin: 3,
    lines: (c) => [...healthy(c), `play kill ${c.target.name}`, watch(c)],
  },
  'no-quorum': {
    sign: 'no-quorum',
    sizeMin: 2,
    lines: (c, { down }) => {
      const size = c.members.length;
      const count = clamp(Number(down) || 0, Math.ceil(size / 2), size - 1);
      const lost = c.members.filter(({ name }) => name !== c.target.name).slice(0, count);
      return [
        ...healthy(c, c.target),
        `play kill ${lost.map(({ name }) => name).join(' ')}`,
        watch(c),
        run(3000),
      ];
    },
  },
  'clock-drift': clockJump('-'),
  auth: rejectedRequest(() => 'etcdctl --user root:wrong get greeting'),
  'requests-slow': {
    sign: 'slow-member',
    lines: (c, values) => {
      const latency = worst(values, 400, 150);
      return [
        ...healthy(c),
        `play disk ${c.target.name} --backend-latency ${latency}ms`,
        run(latency + 6000),
      ];
    },
  },
};
