/** A real etcd cluster on free loopback ports. */

import { freeClientPort } from '#node/server/ports/free-ports.ts';
import { loopbackUrl, spawnEtcd, type EtcdProcess } from '#node/server/testing/etcd-process.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';

const DEFAULT_PROGRAM = ETCD_RELEASES[0]?.program ?? '';
/** A single member cannot lose an election, so it need not wait a second for its first one. */
const QUICK_ELECTION = ['--heartbeat-interval=10', '--election-timeout=50'];

export const hasEtcd = DEFAULT_PROGRAM !== '';

export interface RealEtcd {
  readonly endpoints: readonly string[];
  readonly pids: readonly number[];
  readonly processes: readonly EtcdProcess[];
  /** Kills the member at this index. */
  readonly kill: (at: number) => Promise<void>;
  readonly stop: () => Promise<void>;
  /** Starts a stopped cluster again at the same addresses, without its data. */
  readonly recreate: (...flags: readonly string[]) => void;
}

export interface MemberAddress {
  readonly name: string;
  readonly clientPort: number;
  readonly peerPort: number;
}

/** Starts one of the `members` of a cluster. */
export function spawnMember(
  { name, clientPort, peerPort }: MemberAddress,
  members: readonly MemberAddress[],
  {
    program,
    scheme,
    flags,
  }: { program: string; scheme: 'http' | 'https'; flags: readonly string[] },
): EtcdProcess {
  const peers = members.map((peer) => `${peer.name}=${loopbackUrl(peer.peerPort)}`);
  return spawnEtcd({
    program,
    clientPort,
    peerPort,
    scheme,
    flags: [
      `--name=${name}`,
      `--advertise-client-urls=${loopbackUrl(clientPort, scheme)}`,
      `--initial-advertise-peer-urls=${loopbackUrl(peerPort)}`,
      `--initial-cluster=${peers.join(',')}`,
      ...flags,
    ],
  });
}

/**
 * Starts a cluster.
 * @param flags additional flags for every member
 */
export async function startEtcd(
  count: number,
  flags: readonly string[] = [],
  program = DEFAULT_PROGRAM,
): Promise<RealEtcd> {
  const first = await freeClientPort(2 * count);
  const scheme = flags.some((flag) => flag.startsWith('--cert-file')) ? 'https' : 'http';
  const members = Array.from({ length: count }, (_, at) => ({
    name: `real-${at + 1}`,
    clientPort: first + 100 * at,
    peerPort: first + 100 * (count + at),
  }));
  const allFlags = [...(count === 1 ? QUICK_ELECTION : []), ...flags];
  const spawnAll = (...more: readonly string[]): EtcdProcess[] =>
    members.map((member) =>
      spawnMember(member, members, { program, scheme, flags: [...allFlags, ...more] }),
    );
  const processes = spawnAll();
  return {
    endpoints: members.map(({ clientPort }) => loopbackUrl(clientPort, scheme)),
    get pids() {
      return processes.flatMap(({ pid }) => pid ?? []);
    },
    processes,
    kill: async (at) => {
      await processes[at]?.stop();
    },
    stop: async () => {
      await Promise.all(processes.map((one) => one.stop()));
    },
    recreate: (...more) => {
      processes.splice(0, count, ...spawnAll(...more));
    },
  };
}
