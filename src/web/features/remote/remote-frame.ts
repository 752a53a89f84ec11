/**
 * Converts a remote cluster to a frame for drawings and data views. The frame includes only
 * responding members. Fields that etcd does not report are left empty.
 */

import { majorityOf } from '#base/majority.ts';
import type { RemoteClusterView, RemoteMemberView } from '#protocol/remote.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';

/** How far the clock may advance without a response. */
const AHEAD_MICROS = 10_000_000;

export type MemberState =
  | 'leader'
  | 'follower'
  | 'learner'
  | 'leaderless'
  | 'silent'
  | 'unasked'
  | 'unstarted';

export function stateOf({
  id,
  name,
  status,
  isLearner,
  endpoints,
  clientUrls,
}: RemoteMemberView): MemberState {
  if (status !== undefined)
    return status.leader === ''
      ? 'leaderless'
      : status.leader === id
        ? 'leader'
        : isLearner
          ? 'learner'
          : 'follower';
  if (endpoints.length > 0) return 'silent';
  return name === '' && clientUrls.length === 0 ? 'unstarted' : 'unasked';
}

/**
 * Returns a member's display name. etcd allows duplicate names, so the ID is appended when needed.
 */
export function memberDisplayName(
  { members }: RemoteClusterView,
  { id, name }: RemoteMemberView,
): string {
  if (name === '') return id;
  return members.filter((other) => other.name === name).length > 1 ? `${name} (${id})` : name;
}

/**
 * Returns the leader of the highest term that any member reports. A stale leader may not know about
 * that term yet.
 */
export function leaderOf(
  cluster: RemoteClusterView,
): { readonly id: string; readonly name: string; readonly term: number } | undefined {
  const statuses = cluster.members.flatMap(({ status }) =>
    status === undefined || status.leader === '' ? [] : [status],
  );
  const newest = statuses.toSorted((a, b) => b.term - a.term)[0];
  if (newest === undefined) return undefined;
  const member = cluster.members.find(({ id }) => id === newest.leader);
  return {
    id: newest.leader,
    name: member === undefined ? newest.leader : memberDisplayName(cluster, member),
    term: newest.term,
  };
}

/**
 * Returns the vote counts if no leader is known and fewer voters respond than an election needs.
 */
export function missingQuorum(
  cluster: RemoteClusterView,
): Readonly<Record<'answering' | 'voters' | 'quorum', number>> | undefined {
  const voters = cluster.members.filter(({ isLearner }) => !isLearner);
  const answering = voters.filter(({ status }) => status !== undefined).length;
  const quorum = majorityOf(voters.length);
  return voters.length > 0 && answering < quorum && leaderOf(cluster) === undefined
    ? { answering, voters: voters.length, quorum }
    : undefined;
}

export function remoteMemberView(cluster: RemoteClusterView, member: RemoteMemberView): MemberView {
  const { status } = member;
  const state = stateOf(member);
  return {
    ...DEFAULT_MEMBER_VIEW,
    name: memberDisplayName(cluster, member),
    id: member.id,
    clientUrl: member.endpoints[0] ?? '',
    life: status === undefined ? 'dead' : 'up',
    // The member may still be running, so draw it empty instead of crossed out.
    incarnation: status === undefined ? 0 : 1,
    role: state === 'leader' ? 'leader' : 'follower',
    learner: member.isLearner,
    term: status?.term ?? 0,
    applied: status?.applied ?? 0,
    lastIndex: status?.index ?? 0,
    revision: status?.revision ?? 0,
  };
}

/** @param now the page's clock, in µs */
export function remoteFrame(cluster: RemoteClusterView, now: number, generation = 1): Frame {
  const leader = leaderOf(cluster);
  const members = cluster.members
    .filter(({ status }) => status !== undefined)
    .map((member) => remoteMemberView(cluster, member));
  return {
    run: {
      engine: '',
      profile: '',
      seed: 0,
      nodes: members.length,
      generation,
      heartbeatMicros: 0,
      electionMicros: 0,
      storage: 'memory',
    },
    now,
    rate: 1,
    until: now + AHEAD_MICROS,
    playing: true,
    pace: { type: 'fixed', rate: 1 },
    members,
    clients: [],
    messages: [],
    crowd: [],
    links: [],
    partition: [],
    headline:
      leader === undefined
        ? { type: 'no-leader', electing: [], quorumPossible: true, rescue: [] }
        : { type: 'leader', leader: leader.name, term: leader.term, commit: 0, stale: [] },
    safe: true,
    safety: [],
    head: 0,
    isRewound: false,
    since: 0,
  };
}
