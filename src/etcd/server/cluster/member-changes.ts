/**
 * Membership calls (server/etcdserver/server.go): etcd's checks before a change is proposed (--strict-reconfig-check),
 * the checks where it is applied, and the answers.
 */

import * as rpc from '#etcd/api/gen/rpc.ts';
import { ClusterService } from '#etcd/api/rpc.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { parseUrls } from '#base/text/member-urls.ts';
import { NO_NODE, nodeId, simTime, type EventId, type NodeId } from '#base/brand.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { encodeConfChange, type ConfChangeSingle } from '#etcd/raft/membership/conf-change-entry.ts';
import { progressOf } from '#etcd/raft/status.ts';
import { answer, fail, headerWithoutRevision } from '#etcd/server/answers/answer.ts';
import { refuseOperator } from '#etcd/server/auth/permissions.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { formatId, memberIdOf } from '#etcd/server/contract/ids.ts';
import { toMemberMessage } from '#etcd/server/kv/local-reads.ts';
import { decodeMember, encodeMember, type ClusterMember } from '#etcd/server/state/membership.ts';
import { coreOf, isLeader, knownDatabase, type Parts } from '#etcd/server/state/parts.ts';
import { answerPromotion, forwardPromotion } from '#etcd/server/cluster/promotion.ts';
import type { Waiter } from '#etcd/server/state/proposals.ts';
import { register } from '#etcd/server/proposals/propose.ts';
import { wallMillis } from '#etcd/server/contract/time-of-day.ts';

export type Refusal = ApiError | undefined;
type Handler = (m: Parts, call: OpenCall, body: Bytes) => void;

/** Connections must have stood this long before the membership is changed, µs (etcd's HealthInterval). */
const HEALTH_MICROS = 5_000_000;
/** A learner may be promoted when it has this share of what the leader has. */
const READY_SHARE = 0.9;

const voters = (m: Parts): readonly ClusterMember[] => m.machine.cluster.list().filter((member) => !member.isLearner);
const isStarted = ({ name }: ClusterMember): boolean => name !== '';

/**
 * Whose connection tells of a peer. Followers exchange nothing here, while etcd's keep a connection open: one follower
 * takes the other's to be as its own to the leader, unless it was told that the other is apart. Then nobody's tells.
 */
const witnessOf = (m: Parts, id: NodeId): NodeId => {
  const { lead } = coreOf(m);
  if (isLeader(m) || id === lead) return id;
  return m.peers.apart.includes(id) ? NO_NODE : lead;
};

function connectedVoters(m: Parts): number {
  const { now } = m.out;
  const since = simTime(Math.max(0, now - HEALTH_MICROS));
  return voters(m)
    .filter(isStarted)
    .filter(({ id }) => id === m.self || m.peers.isConnectedSince(witnessOf(m, id), since, now)).length;
}

/** Checks that `--strict-reconfig-check=false` switches off. */
const strictly = (m: Parts, check: () => Refusal): Refusal => (m.config.strictReconfigCheck ? check() : undefined);

function refuseAdd(m: Parts, isLearner: boolean): Refusal {
  const present = voters(m);
  const started = present.filter(isStarted).length;
  const size = present.length + 1;
  const isFirstGrowth = started === 1 && size === 2;
  if (!isLearner && !isFirstGrowth && started < Math.floor(size / 2) + 1) return ERRORS.MemberNotEnoughStarted;
  const needed = versionRules(m.config).addsByQuorum && present.length > 1 ? Math.floor(size / 2) + 1 : present.length;
  return connectedVoters(m) >= needed ? undefined : ERRORS.UnhealthyCluster;
}

/** Whether the connection to a peer stands. */
export const isActive = (m: Parts, id: NodeId): boolean =>
  m.machine.cluster.get(id)?.name !== '' && m.machine.cluster.get(id) !== undefined && m.peers.isActive(witnessOf(m, id), m.out.now);

function refuseRemove(m: Parts, id: NodeId): Refusal {
  if (m.machine.cluster.get(id)?.isLearner === true) return undefined;
  const others = voters(m).filter((member) => member.id !== id);
  if (others.filter(isStarted).length < Math.floor(others.length / 2) + 1) return ERRORS.MemberNotEnoughStarted;
  // One that is down is no part of the active quorum.
  if (id !== m.self && !isActive(m, id)) return undefined;
  const left = connectedVoters(m) - 1;
  return left < 1 + Math.floor((voters(m).length - 1) / 2) ? ERRORS.UnhealthyCluster : undefined;
}

function refusePromote(m: Parts, id: NodeId): Refusal {
  if (!isLeader(m)) return ERRORS.NotLeader;
  const progress = progressOf(coreOf(m));
  const learner = progress.get(id);
  const own = progress.get(m.self)?.match ?? 0;
  if (learner === undefined && versionRules(m.config).findsLearnerFirst) return ERRORS.MemberNotFound;
  if (learner !== undefined && learner.match < own * READY_SHARE) {
    if (versionRules(m.config).logsBootstrap)
      m.out.log('learner-not-ready', { 'learner-ready-percent': learner.match / own, 'ready-percent-threshold': READY_SHARE });
    return ERRORS.MemberLearnerNotReady;
  }
  if (!m.config.strictReconfigCheck) return undefined;
  const present = voters(m);
  const started = present.filter(isStarted).length + 1;
  return started < Math.floor((present.length + 1) / 2) + 1 ? ERRORS.MemberNotEnoughStarted : undefined;
}

function proposeChange(m: Parts, waiter: Waiter, change: ConfChangeSingle, context: Bytes, cause: EventId): void {
  const id = m.ids.next();
  const data = encodeConfChange({ version: 1, id, change, context });
  register(m, { id, waiter, data, entry: 'EntryConfChange' }, cause);
}

const waiterOf = ({ id }: OpenCall): Waiter => ({ type: 'call', call: id });

/** @returns whether the call was refused */
function isRefused(m: Parts, call: OpenCall, refusal: Refusal): boolean {
  if (refusal !== undefined) fail(m, call.id, refusal, call.event);
  return refusal !== undefined;
}

const NO_MAJORITY_TEXT =
  'rejecting member add request; local member has not been connected to majority peers, reconfigure breaks active quorum';

const memberAdd: Handler = (m, call, body) => {
  const { peerURLs, isLearner } = rpc.MemberAddRequest.decode(body);
  const parsed = parseUrls(peerURLs);
  if (!parsed.ok) return fail(m, call.id, ERRORS.MemberBadURLs, call.event);
  if (isRefused(m, call, refuseOperator(m, call))) return;
  const peerUrls = parsed.urls;
  const seconds = Math.floor(wallMillis(m) / 1000);
  const id = memberIdOf(peerUrls, '', seconds);
  const refusal = strictly(m, () => refuseAdd(m, isLearner));
  if (refusal !== undefined) {
    const line = refusal === ERRORS.UnhealthyCluster ? 'member-add-rejected' : 'member-add-unhealthy';
    const asked = `{ID:${formatId(id)} RaftAttributes:{PeerURLs:[${peerUrls.join(' ')}] IsLearner:${isLearner}} Attributes:{Name: ClientURLs:[]}}`;
    const fields = { 'local-member-id': formatId(m.self), 'requested-member-add': asked, error: refusal.message };
    const text = line === 'member-add-rejected' && versionRules(m.config).addsByQuorum ? NO_MAJORITY_TEXT : undefined;
    return fail(m, call.id, refusal, m.out.log(line, fields, call.event, text));
  }
  const context = encodeMember({ id, name: '', peerUrls, clientUrls: [], isLearner });
  proposeChange(m, waiterOf(call), { type: isLearner ? 'add-learner-node' : 'add-node', nodeId: id }, context, call.event);
};

const memberRemove: Handler = (m, call, body) => {
  const id = nodeId(rpc.MemberRemoveRequest.decode(body).ID);
  if (isRefused(m, call, refuseOperator(m, call) ?? strictly(m, () => refuseRemove(m, id)))) return;
  proposeChange(m, waiterOf(call), { type: 'remove-node', nodeId: id }, EMPTY_BYTES, call.event);
};

const memberUpdate: Handler = (m, call, body) => {
  const { ID, peerURLs } = rpc.MemberUpdateRequest.decode(body);
  if (isRefused(m, call, refuseOperator(m, call))) return;
  const id = nodeId(ID);
  const context = encodeMember({ id, name: '', peerUrls: peerURLs, clientUrls: [], isLearner: false });
  proposeChange(m, waiterOf(call), { type: 'update-node', nodeId: id }, context, call.event);
};

export const memberPromote: Handler = (m, call, body) => {
  const id = nodeId(rpc.MemberPromoteRequest.decode(body).ID);
  if (isRefused(m, call, refuseOperator(m, call))) return;
  if (!isLeader(m)) return forwardPromotion(m, call, id);
  if (!isRefused(m, call, refusePromote(m, id))) promote(m, waiterOf(call), id, call.event);
};

/** Without a context: the member is known, and becomes a voter. */
const promote = (m: Parts, waiter: Waiter, id: NodeId, cause: EventId): void =>
  proposeChange(m, waiter, { type: 'add-node', nodeId: id }, EMPTY_BYTES, cause);

/** Another member asks for a promotion on behalf of a call of its own. */
export function promoteFor(m: Parts, from: NodeId, call: CallId, id: NodeId, cause: EventId): void {
  const refusal = refusePromote(m, id);
  if (refusal === undefined) promote(m, { type: 'peer', from, call }, id, cause);
  else answerPromotion(m, from, call, refusal, cause);
}

/** Handlers by path. */
export const CLUSTER_HANDLERS: readonly (readonly [string, Handler])[] = [
  [ClusterService.MemberAdd.path, memberAdd],
  [ClusterService.MemberRemove.path, memberRemove],
  [ClusterService.MemberUpdate.path, memberUpdate],
  [ClusterService.MemberPromote.path, memberPromote],
];

/**
 * Why a change is refused where it is applied (ValidateConfigurationChange): two may have been proposed at the same
 * time.
 */
export function refuseChange(m: Parts, { type, nodeId: id }: ConfChangeSingle, context: Bytes, index: number): Refusal {
  const { cluster } = m.machine;
  if (cluster.isRemoved(id)) return ERRORS.MemberNotFound;
  const known = cluster.get(id);
  switch (type) {
    case 'add-node':
    case 'add-learner-node': {
      if (context.length === 0) return known === undefined ? ERRORS.MemberNotFound : known.isLearner ? undefined : ERRORS.MemberNotLearner;
      if (known !== undefined) return ERRORS.MemberExist;
      const member = decodeMember(context);
      if (hasTakenUrl(m, member)) return ERRORS.PeerURLExist;
      return type === 'add-learner-node' && !hasRoomForLearner(m, id, index) ? ERRORS.TooManyLearners : undefined;
    }
    case 'remove-node':
      return known === undefined ? ERRORS.MemberNotFound : undefined;
    case 'update-node':
      if (known === undefined) return ERRORS.MemberNotFound;
      return hasTakenUrl(m, { ...decodeMember(context), id }) ? ERRORS.PeerURLExist : undefined;
  }
}

/** An entry that is applied again after a start ends as it did then, whatever `--max-learners` is now. */
function hasRoomForLearner(m: Parts, id: NodeId, index: number): boolean {
  const known = knownDatabase(m, index);
  if (known !== undefined) return [...known.members.map((member) => member.id), ...known.removed].includes(formatId(id));
  return m.machine.cluster.list().filter(({ isLearner }) => isLearner).length < m.config.learnersMax;
}

const hasTakenUrl = (m: Parts, { id, peerUrls }: ClusterMember): boolean =>
  m.machine.cluster.list().some((other) => other.id !== id && other.peerUrls.some((url) => peerUrls.includes(url)));

/** Answers a membership call whose change is applied. */
export function answerChange(m: Parts, id: CallId, changed: NodeId, cause: EventId): void {
  const header = headerWithoutRevision(m);
  const members = m.machine.cluster.list().map(toMemberMessage);
  switch (m.calls.get(id)?.method) {
    case ClusterService.MemberAdd.path: {
      const member = m.machine.cluster.get(changed);
      return answer(
        m,
        id,
        ClusterService.MemberAdd,
        { header, member: member === undefined ? undefined : toMemberMessage(member), members },
        cause,
      );
    }
    case ClusterService.MemberRemove.path:
      return answer(m, id, ClusterService.MemberRemove, { header, members }, cause);
    case ClusterService.MemberUpdate.path:
      return answer(m, id, ClusterService.MemberUpdate, { header, members }, cause);
    case ClusterService.MemberPromote.path:
      return answer(m, id, ClusterService.MemberPromote, { header, members }, cause);
    default:
  }
}
