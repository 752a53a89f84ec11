/**
 * The apply loop (server/etcdserver/server.go). Every member applies committed entries in order,
 * and the member that holds the call responds to it. An empty entry marks the start of a leader's
 * term.
 */

import type { AppliedRequest } from '#etcd/server/responses/applied.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { AlarmType } from '#etcd/api/gen/rpc.ts';
import type { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';
import type { ApplyProblem } from '#base/apply-problem.ts';
import { logIndex, NO_NODE, term, type EventId } from '#base/brand.ts';
import { assert } from '#base/assert.ts';
import { COST } from '#base/work.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { respondToProposal, failProposal } from '#etcd/server/apply/outcome.ts';
import { onAutoCompacted } from '#etcd/server/backend/auto-compaction.ts';
import { applyConfEntry } from '#etcd/server/apply/conf-change.ts';
import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import { hitCrashPoint } from '#etcd/server/contract/crash-points.ts';
import { requestIdOf, requestIn } from '#etcd/server/contract/entry-request.ts';
import { applyRequest } from '#etcd/server/apply/request.ts';
import { onAppliedOverQuota } from '#etcd/server/backend/quota.ts';
import { coreOf, isLeader, type ServerState } from '#etcd/server/state/server-state.ts';
import { onFirstEntryOfTerm } from '#etcd/server/cluster/leadership.ts';
import { onAppliedForLeases } from '#etcd/server/lease/forwarding.ts';
import { onAppliedForReads } from '#etcd/server/kv/read-index.ts';
import type { PendingProposal } from '#etcd/server/state/proposals.ts';
import { corruptHistory } from '#etcd/server/kv/injected-bugs.ts';
import type { AppliedEntry } from '#etcd/server/logging/slow-request.ts';
import { finishRenewal } from '#etcd/server/lease/forwarding.ts';
import { finishPublish } from '#etcd/server/cluster/publish.ts';
import { isReplaying, recordBackend, restoreBackendIfDue } from '#etcd/server/backend/stored.ts';
import { observeRequest } from '#etcd/server/metrics/request-times.ts';

/** Requests that write to the database without changing keys, users or roles. */
const SMALL_WRITES: ReadonlySet<string> = new Set(['lease-grant', 'lease-revoke', 'compact']);

/** Most frequent first. */
const FIELDS = [
  'put',
  'txn',
  'deleteRange',
  'leaseGrant',
  'leaseRevoke',
  'leaseCheckpoint',
  'compaction',
  'alarm',
  'authenticate',
  'authEnable',
  'authDisable',
  'authUserAdd',
  'authUserDelete',
  'authUserChangePassword',
  'authUserGrantRole',
  'authUserGet',
  'authUserRevokeRole',
  'authUserList',
  'authRoleAdd',
  'authRoleGrantPermission',
  'authRoleGet',
  'authRoleRevokePermission',
  'authRoleDelete',
  'authRoleList',
  'clusterVersionSet',
  'clusterMemberAttrSet',
  'downgradeInfoSet',
] as const;
const NAMES = FIELDS.map((field) => `${field.charAt(0).toUpperCase()}${field.slice(1)}`);

/** Returns the apply metric's `op` label, such as `Put`, or the method of a v2 request. */
const operationName = (request: InternalRaftRequest): string =>
  request.v2?.Method ??
  NAMES[FIELDS.findIndex((field) => request[field] !== undefined)] ??
  'unknown';

/** Returns the request metric's `type` label. */
export const requestType = (request: InternalRaftRequest): string =>
  request.authStatus === undefined ? operationName(request) : 'AuthStatus';

/**
 * Applies committed entries.
 * @param cause the event that committed them
 * @param waitedMicros time spent waiting for the backend, which is attributed to the first request
 * @returns the first request applied
 */
export function applyEntries(
  server: ServerState,
  entries: readonly Entry[],
  cause: EventId,
  waitedMicros: number,
): AppliedEntry | undefined {
  const { machine } = server;
  let first: AppliedEntry | undefined;
  const inOrder = isRuleDisabled(server.config, 'swap-applies') ? swapped(entries) : entries;
  if (inOrder.length > 0) hitCrashPoint(server, 'playBeforeApply');
  for (const entry of inOrder) {
    if (entry.index <= machine.appliedIndex) continue; // already covered by a snapshot
    const applied = applyEntry(server, entry, cause);
    if (server.halt !== undefined) return first;
    restoreBackendIfDue(server);
    if (isReplaying(server)) continue;
    if (applied !== undefined)
      server.metrics.worked(
        operationName(applied.request),
        applied.outcome.ok,
        first === undefined ? waitedMicros : 0,
      );
    first ??= applied;
  }
  onAppliedForReads(server);
  onAppliedForLeases(server);
  return first;
}

/** Swaps two consecutive requests in a batch, to deliberately break apply order. */
function swapped(entries: readonly Entry[]): readonly Entry[] {
  const isRequest = (entry: Entry | undefined): boolean =>
    entry?.type === 'EntryNormal' && entry.data.length > 0;
  const at = entries.findIndex((entry, i) => isRequest(entry) && isRequest(entries[i + 1]));
  const [first, second] = [entries[at], entries[at + 1]];
  if (first === undefined || second === undefined) return entries;
  return entries
    .with(at, { ...first, data: second.data })
    .with(at + 1, { ...second, data: first.data });
}

/** Excludes the entry's changes to keys, which are known only once it is applied. */
export const applyCost = ({ data }: Entry): number => COST.applyEntry + data.length * COST.copyByte;

/** Applies the next entry to the state machine. */
export function applyEntry(
  server: ServerState,
  entry: Entry,
  cause: EventId,
): AppliedEntry | undefined {
  const { machine } = server;
  assert(
    entry.index === machine.appliedIndex + 1,
    () => `entry ${entry.index} is applied after ${machine.appliedIndex}`,
  );
  machine.appliedIndex = logIndex(entry.index);
  machine.appliedTerm = term(entry.term);
  if (entry.type !== 'EntryNormal') {
    applyConfEntry(server, entry, entry.type, cause);
    return undefined;
  }
  if (entry.data.length === 0) {
    const event = emitApplied(server, entry, 'empty', undefined, 0n, cause);
    onFirstEntryOfTerm(server, event, isLeader(server));
    return undefined;
  }
  const request = requestIn(entry.data);
  const id = requestIdOf(request);
  const before = server.machine.kv.currentRevision;
  const authBefore = server.machine.auth.revision;
  const stored = machine.kv.storedRevisions;
  const { what, key, outcome } = applyRequest(server, request);
  const problem = problemOf(what, outcome);
  if (problem !== undefined) server.out.noteApplyProblem(id, problem);
  server.out.appliedNanos +=
    applyCost(entry) + (machine.kv.storedRevisions - stored) * COST.indexKey;
  const changesAuth = server.machine.auth.revision !== authBefore;
  if (changesAuth || server.machine.kv.currentRevision !== before)
    server.machine.changedIndex = logIndex(entry.index);
  // Commits of the small buckets take no simulated time.
  if ((changesAuth || SMALL_WRITES.has(what)) && outcome.ok && !isReplaying(server))
    recordBackend(server);
  const event = emitApplied(server, entry, what, key, id, cause);
  hitCrashPoint(server, 'playAfterApply');
  if (server.config.broken.length > 0) corruptHistory(server);
  const proposal = server.proposals.take(id);
  // etcd counts an applied proposal as a success, even if the state machine rejected it.
  if (proposal !== undefined)
    observeRequest(server, requestType(request), true, proposal.startedAt);
  // Until a leader is known, the member is replaying entries from before its restart.
  const isNews =
    coreOf(server).lead !== NO_NODE &&
    !isReplaying(server) &&
    !server.machine.alarms.has(AlarmType.NOSPACE);
  if (isNews && !outcome.ok && outcome.error === ERRORS.NoSpace)
    onAppliedOverQuota(server, proposal?.waiter ?? { type: 'nobody' }, event);
  else if (proposal !== undefined) notifyWaiter(server, proposal, outcome, event);
  return { request, outcome };
}

function problemOf(what: string, outcome: AppliedRequest['outcome']): ApplyProblem | undefined {
  if (outcome.ok)
    return outcome.response.type === 'txn' && !outcome.response.value.succeeded
      ? { type: 'compare-failed' }
      : undefined;
  // A committed request over the quota takes effect despite its error, unless the alarm denies it.
  if (outcome.error === ERRORS.NoSpace && what !== 'denied') return undefined;
  return { type: 'error', text: outcome.error.message };
}

/** Delivers a proposal's outcome to its waiter. */
function notifyWaiter(
  server: ServerState,
  proposal: PendingProposal,
  outcome: AppliedRequest['outcome'],
  event: EventId,
): void {
  if (proposal.waiter.type === 'publish') finishPublish(server, event);
  else if (proposal.waiter.type === 'cluster-version') {
    const version = server.machine.cluster.version ?? '';
    server.out.log(
      'cluster-version-updated',
      { 'cluster-version': version.slice(0, version.lastIndexOf('.')) },
      event,
    );
  } else if (proposal.waiter.type === 'compactor')
    onAutoCompacted(server, outcome.ok ? undefined : outcome.error, event);
  else if (proposal.waiter.type === 'renewal') finishRenewal(server, proposal.waiter, event);
  else if (proposal.waiter.type === 'call') {
    if (outcome.ok) respondToProposal(server, proposal.waiter.call, outcome.response, event);
    else failProposal(server, proposal, outcome.error, event);
  }
}

function emitApplied(
  server: ServerState,
  entry: Entry,
  what: string,
  key: Uint8Array | undefined,
  request: bigint,
  cause: EventId,
): EventId {
  const event = server.out.emit(
    'applied',
    {
      index: entry.index,
      term: entry.term,
      what,
      key: key ?? new Uint8Array(0),
      revision: server.machine.kv.currentRevision,
      request,
    },
    cause,
  );
  server.out.lastApplied = event;
  return event;
}
