/**
 * Random membership changes for chaos runs, made with `etcdctl member` as an operator would (etcd's
 * runtime reconfiguration). Adds and starts voters and learners, promotes learners, removes members
 * (including the leader), and reuses removed members' machines. The cluster may reject a change,
 * which then has no effect.
 */

import { isRunning } from '#base/process-status.ts';
import { endpointOf } from '#base/text/member-urls.ts';
import type { Prng } from '#base/prng.ts';
import type { RemoteCluster, RemoteMember } from '#etcd/server/contract/step.ts';
import { MACHINES_MAX } from '#sim/faults/launch.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import { defaultMemberAddresses } from '#sim/run/options.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

type Command = TimedCommand['command'];

/** Maximum number of members beyond the initial ones. */
const EXTRA_MEMBERS = 2;

/** Returns the commands that run `etcdctl` against a member as the operator. */
export function operatorCommands(
  sim: Simulator,
  asked: SimMember,
  ...words: readonly string[]
): readonly Command[] {
  const endpoint = endpointOf(asked.config.clientUrls[0] ?? '');
  const argv = ['etcdctl', '--endpoints', endpoint, ...words];
  // Use a new client each time so that the command can be written as a scenario line.
  const name = `operator-${sim.now}`;
  return [
    { type: 'start', process: name, client: name, argv, env: {}, stdin: undefined, columns: 0 },
  ];
}

const idOf = (slot: SimMember): string => slot.status?.id.toString(16) ?? '';
const isStarted = ({ name }: RemoteMember): boolean => name !== '';

/**
 * Picks the next membership change based on the leader's view. Returns no commands if there is no
 * leader.
 */
export function changeMembership(sim: Simulator, random: Prng): readonly Command[] {
  const leader = leaderSimMember(sim.core);
  const cluster = leader?.cluster;
  if (leader === undefined || cluster === undefined) return [];
  const dice = random.nextFloat();
  const waiting = cluster.members.find((member) => !isStarted(member));
  if (waiting !== undefined)
    return dice < 0.75 ? start(sim, cluster, waiting) : remove(sim, leader, waiting);
  const learner = cluster.members.find(({ isLearner }) => isLearner);
  if (learner !== undefined && dice < 0.7)
    return operatorCommands(
      sim,
      randomUpMember(sim, random) ?? leader,
      'member',
      'promote',
      learner.id,
    );
  const voters = cluster.members.filter(({ isLearner }) => !isLearner);
  const { nodes } = sim.options;
  const shrinks =
    voters.length >= nodes + EXTRA_MEMBERS ||
    (voters.length > 2 && dice < (voters.length > nodes ? 0.65 : 0.4));
  if (!shrinks) return add(sim, leader, cluster, random);
  const leading = cluster.members.find(({ id }) => id === idOf(leader));
  const victim = random.nextBelow(3) === 0 ? leading : voters[random.nextBelow(voters.length)];
  return victim === undefined ? [] : remove(sim, leader, victim);
}

const remove = (sim: Simulator, leader: SimMember, { id }: RemoteMember): readonly Command[] =>
  operatorCommands(sim, leader, 'member', 'remove', id);

function randomUpMember({ core }: Simulator, random: Prng): SimMember | undefined {
  const up = core.slots.filter((slot) => slot.life === 'up');
  return up[random.nextBelow(Math.max(1, up.length))];
}

/** Adds a member on a new machine or on one whose member was removed. */
function add(
  sim: Simulator,
  leader: SimMember,
  cluster: RemoteCluster,
  random: Prng,
): readonly Command[] {
  const { slots } = sim.core;
  const free = slots.filter(
    (slot) =>
      !isRunning(slot) &&
      !cluster.members.some(({ peerUrls }) => peerUrls.includes(slot.config.peerUrls[0] ?? '')),
  );
  const old = free[random.nextBelow(Math.max(1, free.length))];
  const isNew = slots.length < MACHINES_MAX && (old === undefined || random.nextBelow(4) === 0);
  const place = isNew ? defaultMemberAddresses(slots.length + 1, MACHINES_MAX) : old?.config;
  const [url] = place?.peerUrls ?? [];
  if (place === undefined || url === undefined) return [];
  const kind = random.nextBelow(2) === 0 ? ['--learner'] : [];
  return operatorCommands(sim, leader, 'member', 'add', place.name, '--peer-urls', url, ...kind);
}

/**
 * Starts a member that was added but never started, according to the leader or another running
 * member.
 */
export function startAdded(sim: Simulator): readonly Command[] {
  const running =
    leaderSimMember(sim.core) ??
    sim.core.slots.find((slot) => slot.life === 'up' && slot.cluster !== undefined);
  const cluster = running?.cluster;
  const waiting = cluster?.members.find((member) => !isStarted(member));
  if (cluster === undefined || waiting === undefined) return [];
  const isUp = sim.core.slots.some(
    ({ life, config }) =>
      life !== 'dead' &&
      life !== 'crashed' &&
      config.peerUrls.some((url) => waiting.peerUrls.includes(url)),
  );
  return isUp ? [] : start(sim, cluster, waiting);
}

/**
 * Starts an added member, first wiping any other member's data from its machine. Wiping is safe
 * only if that member was removed, which it must have been since its address was reassigned.
 */
function start(sim: Simulator, cluster: RemoteCluster, member: RemoteMember): readonly Command[] {
  const { slots } = sim.core;
  const number = slots.findIndex((slot) =>
    slot.config.peerUrls.some((url) => member.peerUrls.includes(url)),
  );
  const slot = slots[number];
  if (slot === undefined)
    return [
      {
        type: 'start-member',
        node: defaultMemberAddresses(slots.length + 1, MACHINES_MAX).name,
        changes: {},
      },
    ];
  const begin: Command = { type: 'start-member', node: slot.name, changes: {} };
  if (idOf(slot) === member.id || cluster.members.some(({ id }) => id === idOf(slot)))
    return isRunning(slot) ? [] : [begin];
  const fresh: readonly Command[] = [{ type: 'wipe', nodes: [slot.name] }, begin];
  return slot.life === 'crashed' ? withoutStale(slots, cluster, fresh) : fresh;
}

/**
 * Wraps the start commands so that members with a stale membership are stopped meanwhile. A
 * starting member trusts the first peer that responds, and exits if that peer does not know about
 * it (etcd's GetClusterFromRemotePeers). If the cluster needs the new member's vote, the peer can
 * never catch up. Found with 1 member, seed 1516.
 */
function withoutStale(
  slots: readonly SimMember[],
  cluster: RemoteCluster,
  begin: readonly Command[],
): readonly Command[] {
  const stale = slots.filter(
    (slot) =>
      slot.life === 'up' &&
      slot.cluster !== undefined &&
      slot.cluster.members.length !== cluster.members.length,
  );
  if (stale.length === 0) return begin;
  const nodes = stale.map(({ name }) => name);
  return [{ type: 'kill', nodes, powerLoss: false }, ...begin, { type: 'restart', nodes }];
}
