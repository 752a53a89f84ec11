/**
 * Membership RPCs (server/etcdserver/server.go): checks before a change is proposed
 * (--strict-reconfig-check), checks at apply time, and responses.
 */

import { majorityOf } from '#base/majority.ts';
import * as rpc from '#etcd/api/gen/rpc.ts';
import { ClusterService } from '#etcd/api/rpc.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { parseUrls } from '#base/text/member-urls.ts';
import { nodeId, type EventId, type NodeId } from '#base/brand.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import {
  encodeConfChange,
  type ConfChangeSingle,
} from '#etcd/raft/membership/conf-change-entry.ts';
import { progressOf } from '#etcd/raft/status.ts';
import {
  respondUnary,
  fail,
  failIfError,
  headerWithoutRevision,
} from '#etcd/server/responses/respond.ts';
import { checkMembershipPermission } from '#etcd/server/auth/permissions.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { formatId, memberIdOf } from '#etcd/server/contract/ids.ts';
import { toMemberMessage } from '#etcd/server/kv/local-reads.ts';
import { decodeMember, encodeMember, type ClusterMember } from '#etcd/server/state/membership.ts';
import {
  coreOf,
  isLeader,
  startupDatabase,
  type ServerState,
} from '#etcd/server/state/server-state.ts';
import {
  sendPromotionRequest,
  sendPromotionResponse,
  forwardPromotion,
} from '#etcd/server/cluster/promotion.ts';
import type { Waiter } from '#etcd/server/state/proposals.ts';
import { registerProposal } from '#etcd/server/proposals/propose.ts';
import { wallMillis } from '#etcd/server/contract/wall-clock.ts';
import { removeForwarded } from '#etcd/server/proposals/forwarded-calls.ts';
import type { ForwardedCall } from '#etcd/server/state/waits.ts';

export type MembershipCheckResult = ApiError | undefined;
type Handler = (server: ServerState, call: OpenCall, body: Bytes) => void;

/** Fraction of the leader's match index that a learner must reach to be promoted. */
const READY_SHARE = 0.9;

const voters = (server: ServerState): readonly ClusterMember[] =>
  server.machine.cluster.list().filter((member) => !member.isLearner);
const isStarted = ({ name }: ClusterMember): boolean => name !== '';

/** Counts the voters that have been connected for etcd's HealthInterval, including this member. */
const connectedVoters = (server: ServerState): number =>
  voters(server).filter(
    ({ id }) =>
      id === server.self || (isConnected(server, id) && !server.peers.recent.includes(id)),
  ).length;

/** Runs a check unless `--strict-reconfig-check=false` is set. */
const strictly = (server: ServerState, check: () => MembershipCheckResult): MembershipCheckResult =>
  server.config.strictReconfigCheck ? check() : undefined;

function validateAdd(server: ServerState, isLearner: boolean): MembershipCheckResult {
  const present = voters(server);
  const started = present.filter(isStarted).length;
  const size = present.length + 1;
  const isFirstGrowth = started === 1 && size === 2;
  if (!isLearner && !isFirstGrowth && started < majorityOf(size))
    return ERRORS.MemberNotEnoughStarted;
  const needed =
    versionRules(server.config).addsByQuorum && present.length > 1
      ? majorityOf(size)
      : present.length;
  return connectedVoters(server) >= needed ? undefined : ERRORS.UnhealthyCluster;
}

/** Reports whether the connection to a peer is active. */
function isConnected(server: ServerState, id: NodeId): boolean {
  const member = server.machine.cluster.get(id);
  return member !== undefined && isStarted(member) && !server.peers.apart.includes(id);
}

function validateRemove(server: ServerState, id: NodeId): MembershipCheckResult {
  if (server.machine.cluster.get(id)?.isLearner === true) return undefined;
  const others = voters(server).filter((member) => member.id !== id);
  if (others.filter(isStarted).length < majorityOf(others.length))
    return ERRORS.MemberNotEnoughStarted;
  // A member that is down is not part of the active quorum.
  if (id !== server.self && !isConnected(server, id)) return undefined;
  const left = connectedVoters(server) - 1;
  return left < 1 + Math.floor((voters(server).length - 1) / 2)
    ? ERRORS.UnhealthyCluster
    : undefined;
}

function validatePromote(server: ServerState, id: NodeId): MembershipCheckResult {
  if (!isLeader(server)) return ERRORS.NotLeader;
  const progress = progressOf(coreOf(server));
  const learner = progress.get(id);
  const own = progress.get(server.self)?.match ?? 0;
  if (learner === undefined && versionRules(server.config).findsLearnerFirst)
    return ERRORS.MemberNotFound;
  if (learner !== undefined && learner.match < own * READY_SHARE) {
    if (versionRules(server.config).logsLearners)
      server.out.log('learner-not-ready', {
        'learner-ready-percent': learner.match / own,
        'ready-percent-threshold': READY_SHARE,
      });
    return ERRORS.MemberLearnerNotReady;
  }
  if (!server.config.strictReconfigCheck) return undefined;
  const present = voters(server);
  const started = present.filter(isStarted).length + 1;
  return started < majorityOf(present.length + 1) ? ERRORS.MemberNotEnoughStarted : undefined;
}

function proposeChange(
  server: ServerState,
  waiter: Waiter,
  change: ConfChangeSingle,
  context: Bytes,
  cause: EventId,
): void {
  const id = server.ids.next();
  const data = encodeConfChange({ version: 1, id, change, context });
  registerProposal(server, { id, waiter, data, entry: 'EntryConfChange' }, cause);
}

const waiterOf = ({ id }: OpenCall): Waiter => ({ type: 'call', call: id });

const NO_MAJORITY_TEXT =
  'rejecting member add request; local member has not been connected to majority peers, reconfigure breaks active quorum';

const memberAdd: Handler = (server, call, body) => {
  const { peerURLs, isLearner } = rpc.MemberAddRequest.decode(body);
  const parsed = parseUrls(peerURLs);
  if (!parsed.ok) return fail(server, call.id, ERRORS.MemberBadURLs, call.event);
  if (failIfError(server, call, checkMembershipPermission(server, call))) return;
  const peerUrls = parsed.urls;
  const seconds = Math.floor(wallMillis(server) / 1000);
  const id = memberIdOf(peerUrls, '', seconds);
  const refusal = strictly(server, () => validateAdd(server, isLearner));
  if (refusal !== undefined) {
    const line =
      refusal === ERRORS.UnhealthyCluster ? 'member-add-rejected' : 'member-add-unhealthy';
    const asked = `{ID:${formatId(id)} RaftAttributes:{PeerURLs:[${peerUrls.join(' ')}] IsLearner:${isLearner}} Attributes:{Name: ClientURLs:[]}}`;
    const fields = {
      'local-member-id': formatId(server.self),
      'requested-member-add': asked,
      error: refusal.message,
    };
    const text =
      line === 'member-add-rejected' && versionRules(server.config).addsByQuorum
        ? NO_MAJORITY_TEXT
        : undefined;
    return fail(server, call.id, refusal, server.out.log(line, fields, call.event, text));
  }
  const context = encodeMember({ id, name: '', peerUrls, clientUrls: [], isLearner });
  proposeChange(
    server,
    waiterOf(call),
    { type: isLearner ? 'add-learner-node' : 'add-node', nodeId: id },
    context,
    call.event,
  );
};

const memberRemove: Handler = (server, call, body) => {
  const id = nodeId(rpc.MemberRemoveRequest.decode(body).ID);
  if (
    failIfError(
      server,
      call,
      checkMembershipPermission(server, call) ?? strictly(server, () => validateRemove(server, id)),
    )
  )
    return;
  proposeChange(
    server,
    waiterOf(call),
    { type: 'remove-node', nodeId: id },
    EMPTY_BYTES,
    call.event,
  );
};

const memberUpdate: Handler = (server, call, body) => {
  const { ID, peerURLs } = rpc.MemberUpdateRequest.decode(body);
  if (failIfError(server, call, checkMembershipPermission(server, call))) return;
  const id = nodeId(ID);
  const context = encodeMember({
    id,
    name: '',
    peerUrls: peerURLs,
    clientUrls: [],
    isLearner: false,
  });
  proposeChange(server, waiterOf(call), { type: 'update-node', nodeId: id }, context, call.event);
};

export const memberPromote: Handler = (server, call, body) => {
  const id = nodeId(rpc.MemberPromoteRequest.decode(body).ID);
  if (failIfError(server, call, checkMembershipPermission(server, call))) return;
  if (isLeader(server)) promoteForCall(server, call, id);
  else forwardPromotion(server, call, id);
};

function promoteForCall(server: ServerState, call: OpenCall, id: NodeId): void {
  if (!failIfError(server, call, validatePromote(server, id)))
    promote(server, waiterOf(call), id, call.event);
}

/** Makes another attempt at a forwarded promotion. This member may have become the leader. */
export function retryPromotion(server: ServerState, waiting: ForwardedCall, id: NodeId): void {
  const call = server.calls.get(waiting.call);
  if (call !== undefined && !isLeader(server))
    return sendPromotionRequest(server, waiting, id, call.event);
  removeForwarded(server, waiting);
  if (call !== undefined) promoteForCall(server, call, id);
}

/** Proposes a promotion: an add-node change with no context makes an existing member a voter. */
const promote = (server: ServerState, waiter: Waiter, id: NodeId, cause: EventId): void =>
  proposeChange(server, waiter, { type: 'add-node', nodeId: id }, EMPTY_BYTES, cause);

/** Handles a promotion forwarded by another member. */
export function handleForwardedPromotion(
  server: ServerState,
  from: NodeId,
  call: CallId,
  id: NodeId,
  cause: EventId,
): void {
  const refusal = validatePromote(server, id);
  if (refusal === undefined) promote(server, { type: 'peer', from, call }, id, cause);
  else sendPromotionResponse(server, from, call, refusal, cause);
}

/** Handlers by gRPC method path. */
export const CLUSTER_HANDLERS: readonly (readonly [string, Handler])[] = [
  [ClusterService.MemberAdd.path, memberAdd],
  [ClusterService.MemberRemove.path, memberRemove],
  [ClusterService.MemberUpdate.path, memberUpdate],
  [ClusterService.MemberPromote.path, memberPromote],
];

/**
 * Validates a change at apply time (ValidateConfigurationChange), since conflicting changes can be
 * proposed concurrently.
 */
export function validateConfChange(
  server: ServerState,
  { type, nodeId: id }: ConfChangeSingle,
  context: Bytes,
  index: number,
): MembershipCheckResult {
  const { cluster } = server.machine;
  if (cluster.isRemoved(id)) return ERRORS.MemberNotFound;
  const known = cluster.get(id);
  switch (type) {
    case 'add-node':
    case 'add-learner-node': {
      if (context.length === 0)
        return known === undefined
          ? ERRORS.MemberNotFound
          : known.isLearner
            ? undefined
            : ERRORS.MemberNotLearner;
      if (known !== undefined) return ERRORS.MemberExist;
      const member = decodeMember(context);
      if (hasTakenUrl(server, member)) return ERRORS.PeerURLExist;
      return type === 'add-learner-node' && !hasRoomForLearner(server, id, index)
        ? ERRORS.TooManyLearners
        : undefined;
    }
    case 'remove-node':
      return known === undefined ? ERRORS.MemberNotFound : undefined;
    case 'update-node':
      if (known === undefined) return ERRORS.MemberNotFound;
      return hasTakenUrl(server, { ...decodeMember(context), id })
        ? ERRORS.PeerURLExist
        : undefined;
  }
}

/**
 * Checks the learner limit. An entry replayed after a restart keeps its original outcome,
 * regardless of the current `--max-learners`.
 */
function hasRoomForLearner(server: ServerState, id: NodeId, index: number): boolean {
  const known = startupDatabase(server, index);
  if (known !== undefined)
    return [...known.members.map((member) => member.id), ...known.removed].includes(formatId(id));
  return (
    server.machine.cluster.list().filter(({ isLearner }) => isLearner).length <
    server.config.learnersMax
  );
}

const hasTakenUrl = (server: ServerState, { id, peerUrls }: ClusterMember): boolean =>
  server.machine.cluster
    .list()
    .some((other) => other.id !== id && other.peerUrls.some((url) => peerUrls.includes(url)));

/** Responds to a membership call after its change is applied. */
export function respondToMemberChange(
  server: ServerState,
  id: CallId,
  changed: NodeId,
  cause: EventId,
): void {
  const header = headerWithoutRevision(server);
  const members = server.machine.cluster.list().map(toMemberMessage);
  switch (server.calls.get(id)?.method) {
    case ClusterService.MemberAdd.path: {
      const member = server.machine.cluster.get(changed);
      return respondUnary(
        server,
        id,
        ClusterService.MemberAdd,
        { header, member: member === undefined ? undefined : toMemberMessage(member), members },
        cause,
      );
    }
    case ClusterService.MemberRemove.path:
      return respondUnary(server, id, ClusterService.MemberRemove, { header, members }, cause);
    case ClusterService.MemberUpdate.path:
      return respondUnary(server, id, ClusterService.MemberUpdate, { header, members }, cause);
    case ClusterService.MemberPromote.path:
      return respondUnary(server, id, ClusterService.MemberPromote, { header, members }, cause);
    default:
  }
}
