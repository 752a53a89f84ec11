/** The two kinds of cluster that a fault schedule runs against. Members are numbered from 1. */

import { assertDefined, elementAt } from '#base/assert.ts';
import { hostPortOf } from '#base/text/host-ports.ts';
import { reservePorts } from '#node/server/ports/reserved-ports.ts';
import type { Certificates } from '#node/server/testing/certificates.ts';
import { loopbackUrl, type EtcdProcess } from '#node/server/testing/etcd-process.ts';
import { spawnMember, type MemberAddress } from '#node/server/testing/real-etcd.ts';
import { testCluster } from '#node/server/testing/test-cluster.ts';
import { loadTls } from '#node/server/tls/load.ts';

export const INITIAL_MEMBERS: readonly number[] = [1, 2, 3];

export type ProcessAction = 'kill' | 'terminate' | 'freeze' | 'thaw' | 'restart';

export interface Servers {
  readonly clientUrl: (member: number) => string;
  readonly peerUrl: (member: number) => string;
  readonly act: (action: ProcessAction, members: readonly number[]) => Promise<void>;
  /** Starts a member that has been added to the cluster of `others`. */
  readonly join: (member: number, others: readonly number[]) => Promise<void>;
  readonly stop: () => Promise<void>;
}

export type StartServers = (options: {
  readonly tls: Certificates | undefined;
  readonly seed: number;
}) => Promise<Servers>;

const SIGNALS = {
  kill: 'SIGKILL',
  terminate: 'SIGTERM',
  freeze: 'SIGSTOP',
  thaw: 'SIGCONT',
} as const;
/** These keep the speed of the machine's disk and processor out of the timings. */
const FAST_FLAGS = ['--unsafe-no-fsync', '--bcrypt-cost=4'];

const nameOf = (member: number): string => `etcd-${member}`;

export const realServers =
  (program: string): StartServers =>
  async ({ tls }) => {
    const [clientPorts, peerPorts] = [await reservePorts(), await reservePorts()];
    const scheme = tls ? 'https' : 'http';
    const addressOf = (member: number): MemberAddress => ({
      name: nameOf(member),
      clientPort: hostPortOf(member, clientPorts.first),
      peerPort: hostPortOf(member, peerPorts.first),
    });
    const processes = new Map<number, EtcdProcess>();
    const start = (member: number, all: readonly number[], state: string): void => {
      const flags = [...FAST_FLAGS, `--initial-cluster-state=${state}`];
      if (tls) flags.push(`--cert-file=${tls.cert}`, `--key-file=${tls.key}`);
      processes.set(
        member,
        spawnMember(addressOf(member), all.map(addressOf), { program, scheme, flags }),
      );
    };
    const actOn = async (action: ProcessAction, member: number): Promise<void> => {
      const etcd = assertDefined(processes.get(member), nameOf(member));
      if (action === 'restart') return etcd.restart();
      etcd.signal(SIGNALS[action]);
      if (action === 'kill') await etcd.exited();
    };
    for (const member of INITIAL_MEMBERS) start(member, INITIAL_MEMBERS, 'new');
    return {
      clientUrl: (member) => loopbackUrl(addressOf(member).clientPort, scheme),
      peerUrl: (member) => loopbackUrl(addressOf(member).peerPort),
      act: async (action, members) => {
        await Promise.all(members.map((member) => actOn(action, member)));
      },
      join: (member, others) => Promise.resolve(start(member, [...others, member], 'existing')),
      stop: async () => {
        await Promise.all(Array.from(processes.values(), (etcd) => etcd.stop()));
        await Promise.all([clientPorts.release(), peerPorts.release()]);
      },
    };
  };

/** Only the simulated network has this port. */
const SIMULATED_PEER_PORT = 2380;

export const playgroundServers: StartServers = async ({ tls, seed }) => {
  const setup = { fast: true, tls: tls && loadTls({ certFile: tls.cert, keyFile: tls.key }) };
  const cluster = await testCluster('play ready', { seed }, setup);
  const firstPort = Number(new URL(elementAt(cluster.endpoints, 0)).port);
  const play = async (line: string): Promise<void> => {
    await cluster.control.play(line);
  };
  return {
    clientUrl: (member) => loopbackUrl(hostPortOf(member, firstPort), tls ? 'https' : 'http'),
    peerUrl: (member) => loopbackUrl(hostPortOf(member, SIMULATED_PEER_PORT)),
    act: (action, members) => {
      const names = members.map(nameOf).join(',');
      return play(action === 'terminate' ? `kill ${names} --term` : `${action} ${names}`);
    },
    join: (member) => play(`start ${nameOf(member)}`),
    stop: async () => {
      const { violations } = await cluster.stop();
      if (violations.length > 0)
        throw new Error(
          `the playground violated ${violations.map(({ violation }) => violation.property).join(', ')}`,
        );
    },
  };
};
