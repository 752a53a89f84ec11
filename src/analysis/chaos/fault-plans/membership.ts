/**
 * Changes of the membership among the faults of a run (etcd's runtime reconfiguration, by `etcdctl member` as an
 * operator would): voters and learners are added and started, learners promoted, members removed, the leader too, and
 * machines of removed members used again. Whether the cluster accepts a change is its own decision; what nobody accepts
 * changes nothing.
 */

import { endpointOf } from '#base/text/member-urls.ts';
import type { Prng } from '#base/prng.ts';
import type { RemoteCluster, RemoteMember } from '#etcd/server/contract/step.ts';
import { SLOTS_MAX } from '#sim/simulator/launch.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import { placeOf } from '#sim/run/options.ts';
import type { TimedCommand } from '#sim/run/spec.ts';
import { isRunning } from '#sim/state/sim-state.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

type Command = TimedCommand['command'];

/** Members beyond those of the start. */
const EXTRA_MEMBERS = 2;

/** An `etcdctl` command of the operator, asked of a member. */
export function operator(
  sim: Simulator,
  asked: SimMember,
  ...words: readonly string[]
): readonly Command[] {
  const endpoint = endpointOf(asked.config.clientUrls[0] ?? '');
  const argv = ['etcdctl', '--endpoints', endpoint, ...words];
  // A client of its own each time: so a line of a scenario can stand for it.
  const name = `operator-${sim.now}`;
  return [
    { type: 'start', process: name, client: name, argv, env: {}, stdin: undefined, columns: 0 },
  ];
}

const idOf = (slot: SimMember): string => slot.status?.id.toString(16) ?? '';
const isStarted = ({ name }: RemoteMember): boolean => name !== '';

/** What to do next to the membership, by the leader's word of it; nothing without a leader. */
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
    return operator(sim, anybody(sim, random) ?? leader, 'member', 'promote', learner.id);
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
  operator(sim, leader, 'member', 'remove', id);

function anybody({ core }: Simulator, random: Prng): SimMember | undefined {
  const up = core.slots.filter((slot) => slot.life === 'up');
  return up[random.nextBelow(Math.max(1, up.length))];
}

/** A new member on a machine of its own, or on one whose member was removed. */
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
  const isNew = slots.length < SLOTS_MAX && (old === undefined || random.nextBelow(4) === 0);
  const place = isNew ? placeOf(slots.length + 1, SLOTS_MAX) : old?.config;
  const [url] = place?.peerUrls ?? [];
  if (place === undefined || url === undefined) return [];
  const kind = random.nextBelow(2) === 0 ? ['--learner'] : [];
  return operator(sim, leader, 'member', 'add', place.name, '--peer-urls', url, ...kind);
}

/** Starts the members that were added and never started, by the word of whoever runs. */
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
 * Starts a member that was added. Data of another member on its machine is thrown away before, which only an operator
 * may do who knows that it was removed: its address was given to the new one, so it was.
 */
function start(sim: Simulator, cluster: RemoteCluster, member: RemoteMember): readonly Command[] {
  const { slots } = sim.core;
  const number = slots.findIndex((slot) =>
    slot.config.peerUrls.some((url) => member.peerUrls.includes(url)),
  );
  const slot = slots[number];
  if (slot === undefined)
    return [{ type: 'start-member', node: placeOf(slots.length + 1, SLOTS_MAX).name, changes: {} }];
  const begin: Command = { type: 'start-member', node: slot.name, changes: {} };
  if (idOf(slot) === member.id || cluster.members.some(({ id }) => id === idOf(slot)))
    return isRunning(slot) ? [] : [begin];
  const fresh: readonly Command[] = [{ type: 'wipe', nodes: [slot.name] }, begin];
  return slot.life === 'crashed' ? withoutStale(slots, cluster, fresh) : fresh;
}

/**
 * A member that starts believes the first peer that answers, and gives up if that one has not heard of it yet (etcd's
 * GetClusterFromRemotePeers). Where the cluster needs the new one's vote nobody can tell it: an operator stops those
 * that lag for a moment (found with 1 member, seed 1516).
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
