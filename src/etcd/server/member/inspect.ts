/** Handles each {@link InspectQuery}. See inspection.ts for the result types. */

import { leaseId, logIndex } from '#base/brand.ts';
import { keyToBytes } from '#etcd/mvcc/keys/byte-key.ts';
import { NO_LIMIT, type Entry } from '#etcd/raft/log/entry.ts';
import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';
import { describeEntry } from '#etcd/server/member/entry-label.ts';
import type {
  ChangesInspection,
  DiskInspection,
  HashInspection,
  InspectResult,
  KeysInspection,
  LeasesInspection,
  LogInspection,
  MembersInspection,
  RaftInspection,
  WatchersInspection,
} from '#etcd/server/contract/inspection.ts';
import { formatMetrics } from '#etcd/server/metrics/page.ts';
import {
  inspectAuth,
  inspectKeyChanges,
  inspectRecentKeys,
  serializableQuota,
  inspectV2Keys,
} from '#etcd/server/member/inspect-data.ts';
import { inspectWrite } from '#etcd/server/member/inspect-write.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { ALARM_NAMES, dbSizeOf } from '#etcd/server/backend/maintenance.ts';
import { databaseFile } from '#etcd/server/snapshot/stream.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';

/** Maximum number of log entries per result. */
export const CELLS_MAX = 10_000;

export function inspect(
  server: ServerState,
  question: Exclude<InspectQuery, { readonly type: 'digest' }>,
): InspectResult<InspectQuery> {
  switch (question.type) {
    case 'raft':
      return inspectRaft(server);
    case 'log':
      return inspectLog(server, question.from, question.to);
    case 'entries':
      return entriesOf(server, question.from, question.to);
    case 'write':
      return inspectWrite(server, question, entriesOf(server, question.from, question.to));
    case 'keys':
      return inspectKeys(server, question);
    case 'changes':
      return inspectChanges(server, question.from, question.to);
    case 'hash':
      return inspectHash(server, question.revision);
    case 'watchers':
      return inspectWatchers(server);
    case 'leases':
      return inspectLeases(server, question);
    case 'recent-keys':
      return { keys: inspectRecentKeys(server, question.limit) };
    case 'key-changes':
      return inspectKeyChanges(server, question);
    case 'auth':
      return inspectAuth(server);
    case 'v2-keys':
      return inspectV2Keys(server);
    case 'members':
      return inspectMembers(server);
    case 'disk':
      return inspectDisk(server);
    case 'database':
      return databaseFile(server);
    case 'files':
    case 'durable':
      return undefined; // Served by the host.
    case 'metrics':
      return { text: formatMetrics(server) };
  }
}

function inspectRaft(server: ServerState): RaftInspection {
  const status = server.raft.status();
  const { config } = status;
  const { role } = coreOf(server);
  const isCandidate = role.type === 'candidate' || role.type === 'pre-candidate';
  const queue = role.type === 'leader' ? role.reads.state() : undefined;
  return {
    id: server.self,
    clusterId: server.clusterId,
    serving: server.loop.isServing,
    held: server.held.filter(({ type }) => type !== 'peer').length,
    role: status.role,
    term: status.term,
    vote: status.vote,
    lead: status.lead,
    commit: status.commit,
    applied: server.machine.appliedIndex,
    stable: server.log.lastIndex(),
    ...(server.halt === undefined && { written: server.wal.lastIndex }),
    electionElapsed: status.electionElapsed,
    electionTimeout: status.randomizedElectionTimeout,
    voters: config.voters,
    learners: config.learners,
    votes: isCandidate ? config.voters.map((id) => ({ id, granted: role.votes.get(id) })) : [],
    progress: [...status.progressById].flatMap(([id, p]) =>
      id === server.self
        ? []
        : [
            {
              id,
              state: p.state,
              match: p.match,
              next: p.next,
              inflight: p.inflight,
              paused: p.paused,
              active: p.recentActive,
              pendingSnapshot: p.pendingSnapshot,
              learner: p.isLearner,
            },
          ],
    ),
    transferee: status.transferee,
    proposals: server.proposals.size,
    reads:
      server.reads.next.length +
      (server.reads.phase.type === 'idle' ? 0 : server.reads.phase.batch.length),
    ...(queue !== undefined &&
      queue.pending.length > 0 && {
        readAcks: config.voters.filter((id) => (queue.acks.get(id) ?? 0) > queue.confirmed).length,
      }),
    saves: server.loop.saves.map(({ op, entries }) => ({ op, entries: entries.length })),
    leaderChanges: server.loop.leaderChanges,
  };
}

function inspectLog(server: ServerState, from: number, to: number): LogInspection {
  const { log } = coreOf(server);
  const stable = server.log.lastIndex();
  const nameOf = (id: bigint): string =>
    server.machine.cluster.list().find((member) => member.id === id)?.name ?? '';
  return {
    firstIndex: log.firstIndex(),
    lastIndex: log.lastIndex(),
    bootstrapTo: bootstrapEnd(server),
    cells: entriesOf(server, from, to).map((entry) => {
      const isStable =
        entry.index <= stable &&
        server.log.term(entry.index).ok &&
        termAt(server, entry.index) === entry.term;
      const { kind, label } = describeEntry(entry, nameOf);
      return { index: entry.index, term: entry.term, kind, label, stable: isStable };
    }),
  };
}

function termAt(server: ServerState, index: number): number | undefined {
  const term = server.log.term(logIndex(index));
  return term.ok ? term.value : undefined;
}

function entriesOf(server: ServerState, from: number, to: number): readonly Entry[] {
  const { log } = coreOf(server);
  const lo = Math.max(from, log.firstIndex());
  const hi = Math.min(to, log.lastIndex(), lo + CELLS_MAX - 1);
  if (lo > hi) return [];
  const found = log.slice(logIndex(lo), logIndex(hi + 1), NO_LIMIT);
  return found.ok ? found.value : [];
}

/**
 * Returns the last bootstrap index present in the log. Bootstrap writes a configuration change and
 * a publish per initial member, the leader's empty entry and the cluster version.
 */
function bootstrapEnd(server: ServerState): number {
  if (server.config.presetCluster !== undefined) return 0;
  const members = server.config.initialCluster.length;
  // Without the empty entry, the cluster version is not certain to come before other entries.
  const byLeader = isRuleDisabled(server.config, 'no-empty-entry') ? 0 : 2;
  const end = Math.min(2 * members + byLeader, coreOf(server).log.lastIndex());
  // The flags overstate the first members after a restore or a join, and a write can come early.
  const write = entriesOf(server, 1, end).find(
    (entry) => describeEntry(entry, () => '').kind === 'normal',
  );
  return write === undefined ? end : write.index - 1;
}

function inspectKeys(
  server: ServerState,
  { key, rangeEnd, revision, limit }: Extract<InspectQuery, { type: 'keys' }>,
): KeysInspection {
  const { kv } = server.machine;
  const result = kv.range({ key, rangeEnd, revision, limit });
  const at = { revision: kv.currentRevision, compactRevision: kv.compactRevision };
  if (result.type !== 'range')
    return { ...at, count: 0, more: false, error: result.message, keys: [] };
  const keys = result.kvs.map((found) => {
    const { createRevision, modRevision, version, lease, value } = found;
    return { key: found.key, value, createRevision, modRevision, version, lease };
  });
  return { ...at, count: result.count, more: result.more, error: '', keys };
}

function inspectChanges(server: ServerState, from: number, to: number): ChangesInspection {
  const changes = server.machine.kv.changesBetween(from, Math.min(to, from + CELLS_MAX - 1));
  return {
    changes: changes.map(
      ({ key, value, createRevision, modRevision, sub, version, lease, tombstone }) => {
        return { key, value, createRevision, modRevision, sub, version, lease, tombstone };
      },
    ),
  };
}

function inspectHash(server: ServerState, revision: number): HashInspection {
  const { kv } = server.machine;
  const result = kv.hashKv(revision);
  return {
    hash: result.type === 'hash' ? result.hash : -1,
    revision: kv.currentRevision,
    compactRevision: kv.compactRevision,
  };
}

function inspectWatchers(server: ServerState): WatchersInspection {
  const watchers: WatchersInspection['watchers'][number][] = [];
  for (const { call, stream } of server.watches.all()) {
    for (const watcher of server.machine.kv.stream(stream).watchers()) {
      const { start, end } = watcher.range;
      const rangeEnd = end === undefined ? '' : end === '' ? '\0' : end;
      const key = keyToBytes(start);
      watchers.push({
        client: call.client,
        call: call.call,
        watch: watcher.id,
        key,
        rangeEnd: keyToBytes(rangeEnd),
        state: watcher.state,
        nextRevision: watcher.minRevision,
      });
    }
  }
  return { count: watchers.length, watchers };
}

function inspectDisk(server: ServerState): DiskInspection {
  const { total, inUse } = dbSizeOf(server);
  const files = server.disk.list().map((name) => ({ name, bytes: server.disk.size(name) ?? 0 }));
  const { backend, snapshotIndex } = server.loop;
  const defragmentedAt = backend.type === 'defragmenting' ? backend.doneAt : -1;
  return {
    files,
    dbSize: total,
    dbSizeInUse: inUse,
    quota: serializableQuota(server),
    defragmentedAt,
    snapshotIndex,
  };
}

function inspectLeases(
  server: ServerState,
  { sample }: Extract<InspectQuery, { type: 'leases' }>,
): LeasesInspection {
  const leases = sample
    ? server.machine.lessor.sample(sample.ids.map(leaseId), sample.limit)
    : server.machine.lessor.list();
  return {
    isPrimary: server.machine.lessor.isPrimary,
    ids: leases.map(({ id }) => formatId(id)),
    leases,
  };
}

function inspectMembers(server: ServerState): MembersInspection {
  const { cluster, alarms } = server.machine;
  const names = new Set(alarms.list().map(({ type }) => ALARM_NAMES.get(type) ?? 'NONE'));
  const raised = alarms
    .list()
    .map(({ memberId, type }) => ({ id: memberId, alarm: ALARM_NAMES.get(type) ?? 'NONE' }));
  return { version: cluster.version ?? '', alarms: [...names], raised, members: cluster.list() };
}
