/** Finds what keeps a request from completing. Every reason that the page gives comes from here. */

import { millis, NO_NODE } from '#base/brand.ts';
import { isDown } from '#base/process-status.ts';
import type { DownCause, Obstacle } from '#protocol/request-record.ts';
import { isGone } from '#runtime/frame/membership.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { clusterOf } from '#sim/state/cluster-members.ts';
import { canReachQuorum, reachesQuorum } from '#sim/state/reachable-quorum.ts';
import { diskProblemOf, isStartingUp, type SimMember } from '#sim/state/sim-member.ts';
import { actorName, type SimState } from '#sim/state/sim-state.ts';
import type { LatencyRange } from '#terminal/sim-command.ts';

/** A healthy disk finishes a write well within this time. */
const STALL_MICROS = millis(100);
/** A shorter latency does not count as a fault, even if it is above the run's default. */
const SLOW_MICROS = millis(10);

export interface BlockedCall {
  readonly client: number;
  readonly member: SimMember;
  /** False for a call that the member serves alone, such as a serializable read. */
  readonly needsQuorum: boolean;
  /** Whether the call has arrived, but the member has not accepted it. */
  readonly isHeld: boolean;
  /** The member's term when the call was opened, if that is known. */
  readonly term: number | undefined;
  /** The leader that has yet to receive its forwarded proposal. */
  readonly forwardedTo: number | undefined;
}

function downCause(core: SimState, member: SimMember): DownCause {
  const { ended, life } = member;
  if (isGone(member, core.slots)) return 'removed';
  const problem = diskProblemOf(member);
  if (problem === 'wiped' || (problem !== undefined && life === 'crashed')) return problem;
  return life === 'crashed' || ended === 'crash-point' ? 'crashed' : 'stopped';
}

export function processFault(
  core: SimState,
  slot: SimMember,
  role?: { readonly isLeader: true },
): Obstacle | undefined {
  if (isDown(slot))
    return { type: 'down', member: slot.name, cause: downCause(core, slot), ...role };
  return slot.life === 'frozen' ? { type: 'frozen', member: slot.name, ...role } : undefined;
}

/** Returns the fault that separates a member from a leader. */
function leaderFault(core: SimState, member: SimMember, leader: SimMember): Obstacle | undefined {
  const stopped = processFault(core, leader, { isLeader: true });
  if (stopped !== undefined) return stopped;
  const { links } = core;
  const cut = [links.find(leader.actor, member.actor), links.find(member.actor, leader.actor)].find(
    (link) => link?.cut,
  );
  if (cut !== undefined)
    return { type: 'cut-link', from: actorName(core, cut.from), to: actorName(core, cut.to) };
  return links.isCut(member.actor, leader.actor)
    ? { type: 'leader-unreachable', member: member.name, leader: leader.name }
    : undefined;
}

function quorumFault(
  core: SimState,
  member: SimMember,
  cluster: readonly SimMember[],
): Obstacle | undefined {
  const up = cluster.filter(({ life }) => life === 'up');
  if (member.status?.learner === true || reachesQuorum(core, member, up)) return undefined;
  const running = cluster.filter((each) => !isDown(each));
  // Only a majority that exists somewhere else can be one to be cut off from.
  const type = !reachesQuorum(core, member, running, true)
    ? 'majority-down'
    : reachesQuorum(core, member, up, true) && canReachQuorum(core, up)
      ? 'cut-off'
      : 'no-quorum';
  // A member that has been removed is no voter, however many of the others are running.
  const isVoter = reachesQuorum(core, member, cluster, true);
  return { type: isVoter ? type : 'no-quorum', member: member.name };
}

/** Returns whether a link or a disk that takes this long counts as faulty. */
export const isSlowerThan = (micros: number, usual: LatencyRange): boolean =>
  micros >= SLOW_MICROS && micros > usual.maxMicros;

const isSlow = (range: LatencyRange | undefined, usual: LatencyRange): boolean =>
  range !== undefined && isSlowerThan(range.maxMicros, usual);

/** Returns the faults of the links between two actors. */
function linkFaults(core: SimState, a: number, b: number, usual: LatencyRange): Obstacle[] {
  return [core.links.find(a, b), core.links.find(b, a)].flatMap((link) => {
    if (link === undefined) return [];
    const ends = { from: actorName(core, link.from), to: actorName(core, link.to) };
    if (link.cut) return { type: 'cut-link', ...ends };
    if (link.loss > 0) return { type: 'lossy-link', ...ends };
    return link.bandwidth > 0 || isSlow(link.latency, usual) ? { type: 'slow-link', ...ends } : [];
  });
}

const diskFaults = ({ options }: SimState, { name, latency }: SimMember): Obstacle[] =>
  isSlow(latency.wal, options.walLatency) || isSlow(latency.backend, options.backendLatency)
    ? [{ type: 'slow-disk', member: name }]
    : [];

/** Returns the faults that slow down a request's way to a quorum, nearest first. */
function delays(
  core: SimState,
  member: SimMember,
  leader: SimMember | undefined,
  up: readonly SimMember[],
): readonly Obstacle[] {
  const between = (a: SimMember, b: SimMember): readonly Obstacle[] =>
    a === b ? [] : linkFaults(core, a.actor, b.actor, core.options.peerLatency);
  const towards = (other: SimMember): readonly Obstacle[] => [
    ...between(leader ?? member, other),
    ...diskFaults(core, other),
  ];
  const near = [...towards(member), ...(leader === undefined ? [] : towards(leader))];
  const healthy = up.filter((each) => each === leader || towards(each).length === 0);
  if (leader !== undefined && reachesQuorum(core, leader, healthy)) return near;
  const clocks = up
    .filter(({ clock }) => leader === undefined && clock.rate !== 1)
    .map(({ name }): Obstacle => ({ type: 'clock-rate', member: name }));
  return [...near, ...up.flatMap(towards), ...clocks];
}

/** Returns the first of several faults of one kind. Choosing between kinds would be a guess. */
const soleFault = (faults: readonly Obstacle[]): Obstacle | undefined =>
  faults.every(({ type }) => type === faults[0]?.type) ? faults[0] : undefined;

const stall = (core: SimState, members: readonly SimMember[]): Obstacle | undefined => {
  const slow = members.find(
    ({ busyUntil }) => Math.max(busyUntil.wal, busyUntil.backend) > core.now + STALL_MICROS,
  );
  return slow && { type: 'slow-disk', member: slow.name };
};

const workingLeader = (core: SimState, up: readonly SimMember[]): SimMember | undefined =>
  up
    .filter((each) => each.status?.role === 'leader' && reachesQuorum(core, each, up))
    .toSorted((a, b) => (b.status?.term ?? 0) - (a.status?.term ?? 0))[0];

/**
 * Returns what keeps new entries from a running member, and so from its watches. An ordinary
 * election does not count, and neither does a link that only loses the member's own messages.
 */
export function isolationOf(core: SimState, member: SimMember): Obstacle | undefined {
  const cluster = clusterOf(core, member);
  const up = cluster.filter(({ life }) => life === 'up');
  const leader = workingLeader(core, up);
  if (leader !== undefined)
    return core.links.isCut(leader.actor, member.actor)
      ? (quorumFault(core, member, cluster) ?? leaderFault(core, member, leader))
      : undefined;
  if (member.status?.learner !== true) return quorumFault(core, member, cluster);
  return canReachQuorum(core, up) ? undefined : { type: 'no-quorum', member: member.name };
}

/** Returns undefined if the cluster's current state does not show one. */
export function obstacleOf(run: ReadableRun, call: BlockedCall): Obstacle | undefined {
  const { core } = run.sim;
  const { client, member } = call;
  const { name, actor, status } = member;
  const stopped = processFault(core, member);
  if (stopped !== undefined) return stopped;
  if (core.links.isCut(client, actor) || core.links.isCut(actor, client))
    return { type: 'unreachable', member: name };
  const lead = core.slotById.get(status?.lead ?? NO_NODE);
  const notServing: Obstacle | undefined =
    call.isHeld && (lead === undefined || isStartingUp(member))
      ? { type: 'not-serving', member: name }
      : undefined;
  const own = linkFaults(core, client, actor, core.options.clientLatency);
  if (!call.needsQuorum) return notServing ?? soleFault(own) ?? stall(core, [member]);

  const cluster = clusterOf(core, member);
  const up = cluster.filter(({ life }) => life === 'up');
  // A member that has lost its leader may be separated from one that the others still follow.
  const leader = lead ?? workingLeader(core, up);
  const separated = leader && leaderFault(core, member, leader);
  // A follower needs only its leader, which then needs the majority.
  const hub = lead !== undefined && separated === undefined ? lead : member;
  const fault = quorumFault(core, hub, cluster) ?? separated;
  if (fault !== undefined) return fault;

  const hasNewTerm = call.term !== undefined && call.term !== status?.term;
  const delay = soleFault([...own, ...delays(core, member, hasNewTerm ? undefined : lead, up)]);
  if (delay !== undefined) return delay;
  if (call.forwardedTo !== undefined)
    return { type: 'forward-lost', member: name, leader: actorName(core, call.forwardedTo) };
  if (lead === undefined) return notServing ?? { type: 'no-leader', member: name };
  return (
    stall(core, [member, lead]) ??
    (hasNewTerm ? { type: 'leader-changed', member: name } : undefined)
  );
}

/** Obstacles that slow a request down, and those that only show that something else is wrong. */
const [SYMPTOM, DELAY, BLOCK] = [1, 2, 3];
const RANKS: Partial<Readonly<Record<Obstacle['type'], number>>> = {
  'no-leader': SYMPTOM,
  'not-serving': SYMPTOM,
  'leader-changed': SYMPTOM,
  'forward-lost': SYMPTOM,
  'lossy-link': DELAY,
  'slow-link': DELAY,
  'slow-disk': DELAY,
  'clock-rate': DELAY,
};
const rankOf = (obstacle: Obstacle | undefined): number =>
  obstacle === undefined ? 0 : (RANKS[obstacle.type] ?? BLOCK);

export const isDelay = (obstacle: Obstacle | undefined): boolean => rankOf(obstacle) === DELAY;

/** Returns the better reason for a failure. A fault that has been repaired beats its aftermath. */
export const strongerOf = (
  earlier: Obstacle | undefined,
  later: Obstacle | undefined,
): Obstacle | undefined => (rankOf(earlier) > rankOf(later) ? earlier : later);
