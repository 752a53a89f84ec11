/** Chooses the members that a request from the Client panel is sent to. */

import { WAIT_FOR_LEADER } from '#base/text/wait-for-leader.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { isVoter, shownLeaderOf } from '#protocol/member-roles.ts';
import { requestLine, type LoginRequest } from '#web/store/command-lines.ts';

/** Number of endpoints that a watch can fail over between. More would only lengthen the command. */
const WATCH_ENDPOINTS = 3;

export interface RequestTarget {
  /** The endpoints, in the order in which etcdctl tries them. Empty for the next leader. */
  readonly members: readonly MemberView[];
  /** Whether the request should wait for an election. */
  readonly awaitsLeader: boolean;
  /** Whether it goes to the leader, now or after that election. */
  readonly isToLeader: boolean;
}

function leaderOf({ headline, members }: Frame): MemberView | undefined {
  return headline.type === 'leader'
    ? members.find(({ name }) => name === headline.leader)
    : shownLeaderOf(members);
}

/** Returns the members of `member`'s cluster, using the leader's peers to tell two apart. */
function clusterOf(frame: Frame, member: MemberView): readonly MemberView[] {
  const leader = leaderOf(frame);
  if (leader === undefined || leader.progress.length === 0) return frame.members;
  const names = new Set([leader, ...leader.progress].map(({ name }) => name));
  return frame.members.filter(({ name }) => names.has(name) === names.has(member.name));
}

/** Returns whether a partition or a cut link blocks either direction between two members. */
function isSeparated({ partition, links }: Frame, a: string, b: string): boolean {
  const sides = partition.filter((side) => side.includes(a) || side.includes(b));
  return (
    sides.length > 1 ||
    links.some(({ cut, from, to }) => cut && ((from === a && to === b) || (from === b && to === a)))
  );
}

/** Returns whether the network separates a member from a majority of its cluster's voters. */
export function isCutOff(frame: Frame, member: MemberView): boolean {
  const voters = clusterOf(frame, member).filter(isVoter);
  const separated = voters.filter(({ name }) => isSeparated(frame, member.name, name));
  return separated.length > 0 && separated.length * 2 >= voters.length;
}

/** Returns whether any running voter of a member's cluster reaches a majority of the voters. */
export function hasMajority(frame: Frame, member: MemberView): boolean {
  const voters = clusterOf(frame, member).filter(isVoter);
  const up = voters.filter(({ life }) => life === 'up');
  return up.some(
    (hub) =>
      up.filter(({ name }) => !isSeparated(frame, hub.name, name)).length * 2 > voters.length,
  );
}

/** Logging in needs a quorum, even before a serializable read. */
export const needsQuorum = (input: LoginRequest): boolean =>
  input.method !== 'get' || input.serializable !== true || (input.login ?? '') !== '';

const isHealthy = (frame: Frame, member: MemberView): boolean =>
  member.life === 'up' && !member.learner && !isCutOff(frame, member);

/** Returns the cluster's members with healthy followers first, which outlast the leader. */
export function failoverOrder(frame: Frame): readonly MemberView[] {
  const leader = leaderOf(frame);
  const rank = (member: MemberView): number => {
    if (!isHealthy(frame, member)) return member.life === 'up' ? 2 : 3;
    return member === leader ? 1 : 0;
  };
  const cluster = leader === undefined ? frame.members : clusterOf(frame, leader);
  return cluster.toSorted((a, b) => rank(a) - rank(b));
}

/**
 * Returns the target of a request.
 *
 * By default, a request goes to the leader that the headline names, even if it has no quorum.
 * Without a leader, it waits if one is about to be elected: until its election timeout expires, a
 * follower would forward a write to the old leader, where it is lost. A watch gets several
 * endpoints, followers first, so that it survives the loss of the leader.
 * @param chosen the member that the user selected, if any
 */
export function requestTarget(
  frame: Frame,
  input: LoginRequest,
  chosen: string | undefined,
): RequestTarget {
  const selected = frame.members.find(({ name }) => name === chosen);
  if (selected !== undefined)
    return { members: [selected], awaitsLeader: false, isToLeader: false };
  const leader = leaderOf(frame);
  const isWatch = input.method === 'watch';
  if (leader !== undefined && !isWatch)
    return { members: [leader], awaitsLeader: false, isToLeader: true };
  const members = failoverOrder(frame);
  const healthy = members.filter((member) => isHealthy(frame, member));
  const isElectionDue =
    leader === undefined
      ? frame.headline.type !== 'no-leader' || frame.headline.quorumPossible
      : !isHealthy(frame, leader) && healthy.length * 2 > members.length;
  const awaitsLeader = isElectionDue && needsQuorum(input);
  if (awaitsLeader && !isWatch) return { members: [], awaitsLeader, isToLeader: true };
  return {
    members: members.slice(0, isWatch ? WATCH_ENDPOINTS : 1),
    awaitsLeader,
    isToLeader: false,
  };
}

/** Builds the etcdctl command that the page shows for a request. */
export const targetedLine = (input: LoginRequest, target: RequestTarget | undefined): string =>
  requestLine(input, ...(target?.members ?? []).map(({ clientUrl }) => clientUrl));

/** Builds the line that the run records, which also says whether to wait for an election. */
export function executedLine(input: LoginRequest, target: RequestTarget): string {
  const line = targetedLine(input, target);
  return target.awaitsLeader ? `${WAIT_FOR_LEADER}=1 ${line}` : line;
}

/** Builds a line that sends a request only once a fault is in place. */
export const afterFault = (fault: string | undefined, line: string): string =>
  fault === undefined ? line : `${fault} && ${line}`;
