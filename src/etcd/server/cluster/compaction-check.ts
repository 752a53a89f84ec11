/**
 * Compaction hash check (CompactHashCheck in server/etcdserver/corrupt.go). Each compaction stores
 * a hash of the data up to its revision. The leader requests its peers' hashes, newest first, until
 * one matches on all members.
 */

import { requestPeerHashes, raiseCorrupt } from '#etcd/server/cluster/corruption-round.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { type CheckRound } from '#etcd/server/state/corruption.ts';
import { requestTimeoutMicros, type ServerState } from '#etcd/server/state/server-state.ts';
import { goDuration } from '#base/text/go-duration.ts';
import { NO_NODE, type NodeId } from '#base/brand.ts';

/** 3.4 does not store compaction hashes. */
export const hasCompactionCheck = ({ config }: Pick<ServerState, 'config'>): boolean =>
  settingsOf(config).compactHashCheck && versionRules(config).checksCompactionHashes;

export function startCompactionCheck(server: ServerState): void {
  server.out.log('compact-check-starting', {
    'local-member-id': formatId(server.self),
    timeout: goDuration(requestTimeoutMicros(server)),
  });
  checkNext(server, Infinity);
}

const unchecked = ({ checks }: ServerState): CorruptionHashes =>
  checks.hashes.filter(({ revision }) => revision > checks.checked);
type CorruptionHashes = ServerState['checks']['hashes'];

/** Checks the newest unchecked hash older than revision `before`. */
function checkNext(server: ServerState, before: number): void {
  const hashes = unchecked(server);
  const next = hashes.findLast(({ revision }) => revision < before);
  if (next === undefined || server.machine.cluster.list().length === 1)
    finish(server, hashes.length);
  else requestPeerHashes(server, 'compaction', next, server.out.cause);
}

const finish = (server: ServerState, count: number): void =>
  void server.out.log('compact-check-finished', { 'number-of-hashes-checked': count });

/**
 * Raises an alarm for each member that disagrees with the majority, including the leader. Without a
 * majority, raises one alarm with no member ID.
 */
function raiseForMinority(
  server: ServerState,
  own: CheckRound['own'],
  answers: CheckRound['answers'],
): void {
  const holders = new Map<number, readonly NodeId[]>([[own.hash, [server.self]]]);
  for (const { from, hash } of answers) holders.set(hash, [...(holders.get(hash) ?? []), from]);
  const minorities = [...holders].filter(
    ([, ids]) => ids.length <= server.machine.cluster.size / 2,
  );
  const hasMajority = minorities.length < holders.size;
  const leader = {
    'leader-id': formatId(server.self),
    'leader-revision': own.revision,
    'leader-compact-revision': own.compactRevision,
    'leader-hash': own.hash,
  };
  if (!hasMajority)
    raiseCorrupt(server, NO_NODE, server.out.log('compact-mismatch-unknown', leader));
  for (const [hash, ids] of minorities) {
    const event = server.out.log('compact-mismatch', {
      ...leader,
      'peer-hash': hash,
      'peer-ids': ids.map(formatId).join(','),
      'quorum-exist': hasMajority,
    });
    if (hasMajority) for (const id of ids) raiseCorrupt(server, id, event);
  }
}

/** Compares the peers' hashes with the leader's. */
export function evaluateCompactionHashes(server: ServerState, { own, answers }: CheckRound): void {
  const { revision } = own;
  const compared = answers.filter(
    ({ outcome, compactRevision }) => outcome === 'hash' && compactRevision === own.compactRevision,
  );
  if (
    versionRules(server.config).judgesHashesByMajority &&
    compared.some(({ hash }) => hash !== own.hash)
  )
    return raiseForMinority(server, own, compared);
  let same = 0;
  for (const { from, hash, compactRevision } of compared) {
    if (hash !== own.hash) {
      const event = server.out.log('compact-check-failed', {
        revision,
        'leader-compact-revision': own.compactRevision,
        'leader-hash': own.hash,
        'follower-compact-revision': compactRevision,
        'follower-hash': hash,
        'follower-peer-id': formatId(from),
      });
      return raiseCorrupt(server, from, event);
    }
    same++;
    server.out.log('compact-check-same', { revision, 'peer-id': formatId(from) });
  }
  const peers = server.machine.cluster.list().length - 1;
  if (same < peers) {
    server.out.log('compact-check-skipped', {
      'number-of-peers-checked': same,
      'number-of-peers': peers,
      revision,
    });
    return checkNext(server, revision);
  }
  server.out.log('compact-check-passed', { 'number-of-peers-checked': same, revision });
  finish(server, unchecked(server).filter((hash) => hash.revision >= revision).length);
  server.checks.checked = Math.max(server.checks.checked, revision);
}
