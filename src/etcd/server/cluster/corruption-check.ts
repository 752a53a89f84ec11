/**
 * Corruption checks (server/etcdserver/corrupt.go). A restarted member compares its HashKV with its
 * peers' before participating in the cluster. The leader does the same periodically and raises
 * CORRUPT for a member that differs.
 *
 * Deviations from etcd:
 * - The leader does not use ReadIndex to confirm that it is up to date. It waits until it has
 *   reached the applied index of every response.
 * - A member with an unfinished physical compaction is excluded from the round, since its hash may
 *   depend on the compaction's progress.
 */

import { ERRORS } from '#etcd/api/errors.ts';
import { simTime, type EventId, type NodeId, type SimTime } from '#base/brand.ts';
import { goDuration } from '#base/text/go-duration.ts';
import { mapWork, type Work } from '#base/work.ts';
import { requestPeerHashes, raiseCorrupt } from '#etcd/server/cluster/corruption-round.ts';
import { type CheckMessage, sendCheck } from '#etcd/server/cluster/corruption-message.ts';
import {
  CorruptionChecks,
  type CheckRound,
  type HashCheckRequest,
  type HashCheckResponse,
} from '#etcd/server/state/corruption.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import {
  startCompactionCheck,
  hasCompactionCheck,
  evaluateCompactionHashes,
} from '#etcd/server/cluster/compaction-check.ts';
import {
  isLeader,
  requestTimeoutMicros,
  type ServerState,
} from '#etcd/server/state/server-state.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import type { ResultOf } from '#etcd/server/state/jobs.ts';
import { hashKv } from '#etcd/mvcc/hash.ts';

/** The job that hashes this member's store before or after a round. */
const OWN_HASH = 'own hash';

/**
 * Creates the check state of a starting member.
 * @param isKnown whether the member has run before; a new member has nothing to compare
 */
export function createCorruptionChecks(
  server: Pick<ServerState, 'config' | 'out'>,
  isKnown: boolean,
): CorruptionChecks {
  const { initialCorruptCheck, corruptCheckMicros } = settingsOf(server.config);
  const checks = new CorruptionChecks();
  checks.isInitialDue = isKnown && initialCorruptCheck;
  checks.at = simTime(corruptCheckMicros > 0 ? server.out.now + corruptCheckMicros : 0);
  checks.compactAt = simTime(
    hasCompactionCheck(server)
      ? server.out.now + settingsOf(server.config).compactHashCheckMicros
      : 0,
  );
  return checks;
}

/**
 * Reports whether the member is still running its initial check and not yet participating in the
 * cluster.
 */
export const isInInitialCheck = ({ checks }: ServerState): boolean =>
  checks.isInitialDue || checks.round?.kind === 'initial';

/**
 * Starts the initial check, if enabled. Called once a starting member has applied all entries it
 * knew to be committed.
 */
export function startInitialCheck(server: ServerState): void {
  const { corruptCheckMicros } = settingsOf(server.config);
  if (server.checks.isInitialDue) {
    const timeout = goDuration(requestTimeoutMicros(server));
    startRound(
      server,
      'initial',
      server.out.log('check-starting', { 'local-member-id': formatId(server.self), timeout }),
    );
    concludeCheck(server);
  }
  if (corruptCheckMicros > 0)
    server.out.log('check-enabled', {
      'local-member-id': formatId(server.self),
      interval: goDuration(corruptCheckMicros),
    });
}

export const nextCheckTimer = ({ checks, jobs }: ServerState): SimTime | undefined =>
  checks.round?.deadline ?? (checks.at === 0 || jobs.has(OWN_HASH) ? undefined : checks.at);

/** Starts the leader's checks when they are due, and times out a pending round. */
export function onCheckTimers(server: ServerState): void {
  const { checks, out } = server;
  if (checks.round !== undefined) {
    if (out.now >= checks.round.deadline) concludeCheck(server);
    return;
  }
  if (server.jobs.has(OWN_HASH)) return;
  if (checks.compactAt !== 0 && out.now >= checks.compactAt) {
    checks.compactAt = simTime(out.now + settingsOf(server.config).compactHashCheckMicros);
    if (isLeader(server)) return startCompactionCheck(server);
  }
  if (checks.at === 0 || out.now < checks.at) return;
  checks.at = simTime(out.now + settingsOf(server.config).corruptCheckMicros);
  if (isLeader(server) && !server.machine.kv.isCompacting)
    startRound(server, 'periodic', out.cause);
}

function startRound(server: ServerState, kind: CheckRound['kind'], cause: EventId): void {
  const done = server.jobs.start(
    OWN_HASH,
    mapWork(hashKv(server.machine.kv.state(), 0), (hashed) => ({
      type: 'check-start',
      cause,
      kind,
      hashed,
    })),
  );
  if (done !== undefined) askPeers(server, done);
}

export function askPeers(
  server: ServerState,
  { kind, hashed, cause }: ResultOf<'check-start'>,
): void {
  server.checks.isInitialDue = false;
  if (hashed.type !== 'hash') return;
  const { hash, compactRevision, hashRevision } = hashed;
  requestPeerHashes(server, kind, { hash, compactRevision, revision: hashRevision }, cause);
}

/** Handles a peer's hash request or response. */
export function onCheckMessage(server: ServerState, message: CheckMessage, cause: EventId): void {
  if (message.type === 'question') {
    // A member does not respond until it has started.
    if (isInInitialCheck(server)) return;
    const done = server.jobs.start(`hash for ${message.from}`, answerTo(server, message, cause));
    if (done !== undefined) sendCheck(server, done.to, done.answer, cause);
    return;
  }
  const { round } = server.checks;
  if (round?.since !== message.since || !round.waitsFor.includes(message.from)) return;
  server.checks.round = {
    ...round,
    waitsFor: round.waitsFor.filter((id) => id !== message.from),
    answers: [...round.answers, message],
  };
}

/** Stops waiting for an unreachable peer. */
export function onCheckPeerUnreachable({ checks }: ServerState, peer: NodeId): void {
  if (checks.round !== undefined)
    checks.round = { ...checks.round, waitsFor: checks.round.waitsFor.filter((id) => id !== peer) };
}

function* answerTo(
  server: ServerState,
  { from, since, revision }: HashCheckRequest,
  cause: EventId,
): Work<ResultOf<'check-answer'>> {
  const response = yield* buildHashResponse(server, revision);
  const answer = { type: 'answer', from: server.self, since, ...response } as const;
  return { type: 'check-answer', cause, to: from, answer };
}

function* buildHashResponse(
  server: ServerState,
  at: number,
): Work<Omit<HashCheckResponse, 'type' | 'from' | 'since'>> {
  const { kv, appliedIndex: applied } = server.machine;
  const stored = server.checks.hashes.findLast((one) => one.revision === at);
  if (stored !== undefined)
    return {
      outcome: 'hash',
      hash: stored.hash,
      revision: kv.currentRevision,
      compactRevision: stored.compactRevision,
      applied,
    };
  const where = { revision: kv.currentRevision, compactRevision: kv.compactRevision, applied };
  const { isCompacting } = kv;
  const result = yield* hashKv(kv.state(), at);
  if (result.type !== 'hash')
    return { outcome: at > where.revision ? 'future' : 'compacted', hash: 0, ...where };
  return { outcome: isCompacting ? 'unsettled' : 'hash', hash: result.hash, ...where };
}

/**
 * Evaluates the current round once all responses have arrived or it has timed out. Called at the
 * end of each step.
 */
export function concludeCheck(server: ServerState): void {
  const { round } = server.checks;
  if (round === undefined) return;
  const isLate = server.out.now >= round.deadline;
  if (round.waitsFor.length > 0 && !isLate) return;
  if (round.kind === 'initial') {
    server.checks.round = undefined;
    evaluateInitialCheck(server, round);
    return;
  }
  if (!isLeader(server)) {
    server.checks.round = undefined;
    return;
  }
  if (round.kind === 'compaction') {
    server.checks.round = undefined;
    evaluateCompactionHashes(server, round);
    return;
  }
  const needed = Math.max(0, ...round.answers.map(({ applied }) => applied));
  if (server.machine.appliedIndex < needed && !isLate) return;
  server.checks.round = undefined;
  server.checks.at = simTime(server.out.now + settingsOf(server.config).corruptCheckMicros);
  if (server.machine.appliedIndex < needed)
    server.out.log('check-failed', { error: ERRORS.Timeout.message });
  else hashAgain(server, round);
}

function hashAgain(server: ServerState, round: CheckRound): void {
  const { kv } = server.machine;
  const context = {
    type: 'check-end',
    cause: server.out.cause,
    round,
    isCompacting: kv.isCompacting,
  } as const;
  const done = server.jobs.start(
    OWN_HASH,
    mapWork(hashKv(kv.state(), 0), (hashed) => ({ ...context, hashed })),
  );
  if (done !== undefined) evaluatePeriodicCheck(server, done);
}

/**
 * Halts the member if a peer has a different hash at the same compact revision (etcd's
 * CheckInitialHashKV).
 */
function evaluateInitialCheck(server: ServerState, { own, answers }: CheckRound): void {
  let mismatches = 0;
  for (const { from, outcome, hash, revision, compactRevision } of answers) {
    const fields = {
      'local-member-id': formatId(server.self),
      'local-member-revision': own.revision,
      'local-member-compact-revision': own.compactRevision,
      'local-member-hash': own.hash,
      'remote-peer-id': formatId(from),
      'remote-peer-revision': revision,
      'remote-peer-compact-revision': compactRevision,
      'remote-peer-hash': hash,
    };
    if (outcome === 'future')
      server.out.log('check-slow-peer', { ...fields, error: ERRORS.FutureRev.message });
    else if (outcome === 'compacted')
      server.out.log('check-behind', { ...fields, error: ERRORS.Compacted.message });
    else if (hash === own.hash) continue;
    else if (compactRevision !== own.compactRevision)
      server.out.log('check-other-compaction', fields);
    else if (outcome === 'hash' && !server.machine.kv.isCompacting) {
      server.out.log('check-other-hash', fields);
      mismatches++;
    }
  }
  if (mismatches === 0) {
    server.out.log('check-passed', { 'local-member-id': formatId(server.self) });
    return;
  }
  const message = `${formatId(server.self)} found data inconsistency with peers`;
  for (const line of ['check-start-failed', 'failed-to-start', 'start-failed'] as const)
    server.out.log(line, { error: message });
  server.halt = { type: 'start', message, event: server.out.cause };
}

/** Raises the alarm for the first member that differs (etcd's checkHashKV). */
export function evaluatePeriodicCheck(
  server: ServerState,
  { round: { own, answers }, hashed: now, isCompacting }: ResultOf<'check-end'>,
): void {
  if (now.type !== 'hash') return;
  const suspects: { readonly id: NodeId; readonly event: EventId }[] = [];
  if (
    now.hash !== own.hash &&
    now.currentRevision === own.revision &&
    now.compactRevision === own.compactRevision &&
    !isCompacting
  )
    suspects.push({
      id: server.self,
      event: server.out.log('check-own-hash', {
        'revision-1': own.revision,
        'compact-revision-1': own.compactRevision,
        'hash-1': own.hash,
        'revision-2': now.currentRevision,
        'compact-revision-2': now.compactRevision,
        'hash-2': now.hash,
      }),
    });
  const compared = answers.filter(({ outcome }) => outcome === 'hash');
  for (const { from, hash, revision, compactRevision } of compared) {
    const who = { 'follower-peer-id': formatId(from) };
    if (revision > now.currentRevision)
      suspects.push({
        id: from,
        event: server.out.log('check-revision', {
          'leader-revision': now.currentRevision,
          'follower-revision': revision,
          ...who,
        }),
      });
    if (compactRevision > now.compactRevision)
      suspects.push({
        id: from,
        event: server.out.log('check-compaction', {
          'leader-compact-revision': now.compactRevision,
          'follower-compact-revision': compactRevision,
          ...who,
        }),
      });
    if (compactRevision === own.compactRevision && hash !== own.hash)
      suspects.push({
        id: from,
        event: server.out.log('check-hash', {
          'leader-compact-revision': own.compactRevision,
          'leader-hash': own.hash,
          'follower-compact-revision': compactRevision,
          'follower-hash': hash,
          ...who,
        }),
      });
  }
  const [first] = suspects;
  if (first !== undefined) raiseCorrupt(server, first.id, first.event);
  server.out.log('check-finished', { 'number-of-peers-checked': compared.length });
}
