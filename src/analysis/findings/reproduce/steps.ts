/** Scenario lines that several faults share. */

import type { Cluster, Member } from '#analysis/findings/reproduce/cluster.ts';

/** etcd flags by name. Undefined leaves one out. */
export type Flags = Readonly<Record<string, string | number | undefined>>;

export const TRAFFIC = 'play traffic start --clients 3 --rate 10';

export const run = (millis: number): string => `play run ${Math.round(millis)}ms`;

/** Runs long enough for an election and for etcd's five-second timeouts. */
export const watch = ({ election }: Cluster): string => run(Math.max(7000, 3 * election));

export const repeat = (command: string): string =>
  `for i in 1 2 3 4 5; do ${command}; sleep 1; done`;

const newRun = (size: string, cluster: Cluster, flags: readonly string[]): string =>
  [
    `play new ${size} --seed 7 --profile ${cluster.profile}`,
    `--heartbeat ${cluster.heartbeat}ms --election-timeout ${cluster.election}ms`,
    ...(cluster.preVote === undefined ? [] : [`--prevote=${cluster.preVote}`]),
    ...flags,
  ].join(' ');

export const newCluster = (cluster: Cluster, ...flags: readonly string[]): string =>
  newRun(`--nodes ${cluster.members.length}`, cluster, flags);

/** Starts a run without members, for a cluster whose members need flags of their own. */
export const emptyRun = (cluster: Cluster, ...flags: readonly string[]): string =>
  newRun('--empty', cluster, flags);

export const elect = ({ name }: Member): string[] => [
  `play timeout ${name}`,
  `play until "leader = ${name}"`,
  run(500),
];

/** Starts a healthy cluster that serves clients. */
export const healthy = (cluster: Cluster, leader = cluster.other): string[] => [
  newCluster(cluster),
  ...elect(leader),
  TRAFFIC,
  run(1000),
];

export const url = (port: number, scheme = 'http'): string => `${scheme}://127.0.0.1:${port}`;

export const initialCluster = (members: readonly Member[], scheme?: string): string =>
  members.map(({ name, peerPort }) => `${name}=${url(peerPort, scheme)}`).join(',');

export const peerFlags = ({ members }: Cluster, { peerPort }: Member, scheme?: string): Flags => ({
  'initial-cluster': initialCluster(members, scheme),
  'listen-peer-urls': url(peerPort, scheme),
  'initial-advertise-peer-urls': url(peerPort, scheme),
});

export const clientFlags = ({ clientPort }: Member, scheme?: string): Flags => ({
  'listen-client-urls': url(clientPort, scheme),
  'advertise-client-urls': url(clientPort, scheme),
});

const flagsOf = (cluster: Cluster, member: Member, changes: Flags): string =>
  Object.entries({ ...peerFlags(cluster, member), ...clientFlags(member), ...changes })
    .flatMap(([name, value]) => (value === undefined ? [] : `--${name}=${value}`))
    .join(' ');

/** Starts a new or stopped member with some flags changed. */
export const launch = (cluster: Cluster, member: Member, changes: Flags): string =>
  `play launch -- ${member.name} ${flagsOf(cluster, member, changes)}`;

/** Runs etcd in the terminal, which shows why it exits. The timeout guards against a start. */
export const failToStart = (cluster: Cluster, changes: Flags): string =>
  `timeout 5 etcd --name=${cluster.target.name} ${flagsOf(cluster, cluster.target, changes)}`;

export const wipe = ({ name }: Member): string[] => [`play wipe ${name}`, run(300)];

/** Starts the members of an empty run. */
export const bootstrap = (cluster: Cluster, changes: (member: Member) => Flags): string[] =>
  cluster.members.map((member) => launch(cluster, member, changes(member)));
