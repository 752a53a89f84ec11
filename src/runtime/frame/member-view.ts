/**
 * Builds a member's UI view from the simulator's member record, its status and its queried details.
 */

import { NO_NODE, nodeId, type NodeId } from '#base/brand.ts';
import { isDown } from '#base/process-status.ts';
import { memberFaults } from '#runtime/frame/fault-view.ts';
import { idToHex, type ActorNames } from '#runtime/frame/actor-names.ts';
import { EMPTY_DETAIL, type MemberDetail } from '#runtime/frame/member-detail.ts';
import type { MemberStatus } from '#etcd/server/contract/step.ts';
import type { RunOptions } from '#sim/run/options.ts';
import {
  canRecoverFromDisk,
  isStartingUp,
  memberTime,
  memberTimeToSimTime,
  type SimMember,
} from '#sim/state/sim-member.ts';
import type { LogView, MemberView } from '#protocol/frame.ts';

/**
 * Returns whether a member follows `leader` in its term: it either recognizes it as leader, or
 * voted for it and knows of no leader yet.
 */
function isFollowing(status: MemberStatus, leader: MemberStatus): boolean {
  if (status.term !== leader.term) return false;
  return (
    status.lead === leader.id ||
    (status.lead === NO_NODE && status.role === 'follower' && status.vote === leader.id)
  );
}

/**
 * Returns whether a quorum of the leader's voters follow it in its term. `slots` contains all
 * members of the run.
 */
export function hasQuorumSupport(leader: MemberStatus, slots: readonly SimMember[]): boolean {
  const following = slots.filter(
    (s) =>
      s.life === 'up' &&
      s.status !== undefined &&
      leader.voters.includes(s.status.id) &&
      isFollowing(s.status, leader),
  );
  return following.length * 2 > leader.voters.length;
}

/**
 * Returns when the election timer was reset and when it fires, in simulator time, or undefined if
 * no timer is running.
 */
function timerOf(
  slot: SimMember,
  status: MemberStatus,
  heartbeatMicros: number,
): MemberView['timer'] {
  if (status.role === 'leader' || slot.life !== 'up' || isStartingUp(slot)) return undefined;
  const at = (clock: number): number => memberTimeToSimTime(slot, clock);
  const left = Math.max(0, status.electionTimeout - status.electionElapsed - 1);
  const firesAt = status.nextTickAt + left * heartbeatMicros;
  return {
    startedAt: at(Math.max(0, firesAt - status.electionTimeout * heartbeatMicros)),
    firesAt: at(firesAt),
    ticks: status.electionTimeout,
  };
}

/** A member labels an entry with an ID if that member is not, or no longer, in its cluster. */
const withName = (label: string, actorNames: ActorNames): string =>
  label.replace(/(?<=^.)[\da-f]{12,16}\b/, (id) => actorNames.nodeName(nodeId(BigInt(`0x${id}`))));

/**
 * Returns the queried entries that are known to be in the log. If a member's last process could not
 * be queried, a leader may have replaced them. By Log Matching (Raft §5.3), they are intact if the
 * newest is from the term of the log's last entry.
 */
function knownCells(
  slot: SimMember,
  status: MemberStatus,
  { cells }: MemberDetail,
): MemberDetail['cells'] {
  const kept = cells.filter(({ index }) => index <= status.lastIndex);
  const isFresh = !isDown(slot) && !isStartingUp(slot);
  return isFresh || kept.at(-1)?.term === status.lastTerm ? kept : [];
}

function logView(
  slot: SimMember,
  status: MemberStatus,
  detail: MemberDetail,
  actorNames: ActorNames,
): LogView {
  const cells = knownCells(slot, status, detail);
  return {
    compactedTo: Math.max(0, status.firstIndex - 1),
    bootstrapTo: detail.bootstrapTo,
    ...(detail.overwritten && { overwritten: detail.overwritten }),
    // Copy fields explicitly. Spreading and then adding fields is slow, and this runs for every
    // entry in every frame.
    cells: cells.map(({ index, term, kind, label, stable }) => ({
      index,
      term,
      kind,
      label: kind === 'conf-change' ? withName(label, actorNames) : label,
      stable,
      committed: index <= status.commit,
      applied: index <= status.applied,
    })),
  };
}

/** How long a member keeps its badge after it starts, in µs. */
const BADGE_MICROS = 5_000_000;

export function badgeOf(slot: SimMember, now: number): MemberView['badge'] {
  const { disruption, info, incarnation } = slot;
  if (info === undefined) return undefined;
  if (isDown(slot))
    return disruption === 'wiped' || disruption === 'power-loss' ? disruption : undefined;
  if (memberTime(slot, now) - info.now > BADGE_MICROS) return undefined;
  if (disruption === 'power-loss') return 'power-cycled';
  return disruption ?? (incarnation > 1 ? 'restarted' : undefined);
}

/** Disk latencies when no fault is active. */
type UsualLatency = Pick<RunOptions, 'walLatency' | 'backendLatency'>;

const NO_STATUS = {
  role: 'follower',
  learner: false,
  term: 0,
  commit: 0,
  applied: 0,
  firstIndex: 1,
  lastIndex: 0,
  lastTerm: 0,
  revision: 1,
  compactRevision: -1,
} as const;

/** @param detail the most recently queried details */
export function memberView(
  slot: SimMember,
  slots: readonly SimMember[],
  actorNames: ActorNames,
  usual: UsualLatency,
  detail: MemberDetail = EMPTY_DETAIL,
): MemberView {
  const { config } = slot;
  // A stopped or loading member shows its last status, unless the data that it describes is gone.
  const isGone =
    slot.busy === 'loading'
      ? slot.disruption === 'restored'
      : isDown(slot) && slot.disruption === 'wiped';
  const saved = isDown(slot) || slot.busy === 'loading' ? detail.saved : undefined;
  const last = isGone ? undefined : slot.status;
  const status = last && saved ? { ...last, ...saved } : last;
  const name = (id: NodeId | undefined): string | undefined =>
    id === undefined || id === 0n ? undefined : actorNames.nodeName(id);
  const shown = status ?? NO_STATUS;
  const inForce = memberFaults(slot, usual);
  return {
    name: slot.name,
    id: slot.status === undefined ? '' : idToHex(slot.status.id),
    number: slot.actor,
    clientUrl: config.clientUrls[0] ?? '',
    peerUrl: config.peerUrls[0] ?? '',
    life: slot.life,
    crash: slot.life === 'crashed' ? slot.crash : undefined,
    incarnation: slot.incarnation,
    role: shown.role,
    learner: shown.learner,
    leadsWithoutQuorum:
      status !== undefined &&
      slot.life === 'up' &&
      status.role === 'leader' &&
      !hasQuorumSupport(status, slots),
    term: shown.term,
    vote: name(status?.vote),
    lead: name(status?.lead),
    commit: shown.commit,
    applied: shown.applied,
    firstIndex: shown.firstIndex,
    lastIndex: shown.lastIndex,
    lastTerm: shown.lastTerm,
    revision: shown.revision,
    compactRevision: shown.compactRevision,
    timer: status === undefined ? undefined : timerOf(slot, status, config.heartbeatMicros),
    votes: shown.role === 'candidate' || shown.role === 'pre-candidate' ? detail.votes : [],
    progress: shown.role === 'leader' ? detail.progress : [],
    saving: slot.life === 'up' && (status?.saving ?? 0) !== 0,
    ...(isStartingUp(slot) ? { isStarting: true } : {}),
    ...(inForce === undefined ? {} : { inForce }),
    ...(slot.ended === undefined ? {} : { ended: slot.ended }),
    ...(slot.life === 'up' || slot.life === 'frozen' || canRecoverFromDisk(slot)
      ? {}
      : { isLost: true }),
    log:
      status === undefined
        ? { compactedTo: 0, bootstrapTo: 0, cells: [] }
        : logView(slot, status, detail, actorNames),
  };
}
