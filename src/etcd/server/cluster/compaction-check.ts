/**
 * Whether compactions found the same data everywhere (server/etcdserver/corrupt.go, CompactHashCheck): each keeps the
 * hash of what was there up to its revision, and the leader asks its peers for theirs, the newest first, until one is
 * the same on all members.
 */

import { askPeers, raiseCorrupt } from '#etcd/server/cluster/corruption-round.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { type CheckRound } from '#etcd/server/state/corruption.ts';
import { requestTimeoutMicros, type Parts } from '#etcd/server/state/parts.ts';
import { goDuration } from '#base/text/go-duration.ts';
import { NO_NODE, type NodeId } from '#base/brand.ts';

/** 3.4 keeps no hashes. */
export const hasCompactionCheck = ({ config }: Pick<Parts, 'config'>): boolean =>
  settingsOf(config).compactHashCheck && versionRules(config).hasNewMethods;

export function beginCompactionCheck(m: Parts): void {
  m.out.log('compact-check-starting', { 'local-member-id': formatId(m.self), timeout: goDuration(requestTimeoutMicros(m)) });
  checkNext(m, Infinity);
}

const unchecked = ({ checks }: Parts): CorruptionHashes => checks.hashes.filter(({ revision }) => revision > checks.checked);
type CorruptionHashes = Parts['checks']['hashes'];

/** Goes on with the newest hash that is older than a revision. */
function checkNext(m: Parts, before: number): void {
  const hashes = unchecked(m);
  const next = hashes.findLast(({ revision }) => revision < before);
  if (next === undefined || m.machine.cluster.list().length === 1) finish(m, hashes.length);
  else askPeers(m, 'compaction', next, m.out.cause);
}

const finish = (m: Parts, count: number): void => void m.out.log('compact-check-finished', { 'number-of-hashes-checked': count });

/**
 * An alarm for each member whose hash is not the majority's, the leader too; without a majority one that names nobody.
 */
function raiseForMinority(m: Parts, own: CheckRound['own'], answers: CheckRound['answers']): void {
  const holders = new Map<number, readonly NodeId[]>([[own.hash, [m.self]]]);
  for (const { from, hash } of answers) holders.set(hash, [...(holders.get(hash) ?? []), from]);
  const minorities = [...holders].filter(([, ids]) => ids.length <= m.machine.cluster.size / 2);
  const hasMajority = minorities.length < holders.size;
  const leader = {
    'leader-id': formatId(m.self),
    'leader-revision': own.revision,
    'leader-compact-revision': own.compactRevision,
    'leader-hash': own.hash,
  };
  if (!hasMajority) raiseCorrupt(m, NO_NODE, m.out.log('compact-mismatch-unknown', leader));
  for (const [hash, ids] of minorities) {
    const event = m.out.log('compact-mismatch', {
      ...leader,
      'peer-hash': hash,
      'peer-ids': ids.map(formatId).join(','),
      'quorum-exist': hasMajority,
    });
    if (hasMajority) for (const id of ids) raiseCorrupt(m, id, event);
  }
}

/** Judges what the peers answered. */
export function judgeCompaction(m: Parts, { own, answers }: CheckRound): void {
  const { revision } = own;
  const compared = answers.filter(({ outcome, compactRevision }) => outcome === 'hash' && compactRevision === own.compactRevision);
  if (versionRules(m.config).judgesHashesByMajority && compared.some(({ hash }) => hash !== own.hash))
    return raiseForMinority(m, own, compared);
  let same = 0;
  for (const { from, hash, compactRevision } of compared) {
    if (hash !== own.hash) {
      const event = m.out.log('compact-check-failed', {
        revision,
        'leader-compact-revision': own.compactRevision,
        'leader-hash': own.hash,
        'follower-compact-revision': compactRevision,
        'follower-hash': hash,
        'follower-peer-id': formatId(from),
      });
      return raiseCorrupt(m, from, event);
    }
    same++;
    m.out.log('compact-check-same', { revision, 'peer-id': formatId(from) });
  }
  const peers = m.machine.cluster.list().length - 1;
  if (same < peers) {
    m.out.log('compact-check-skipped', { 'number-of-peers-checked': same, 'number-of-peers': peers, revision });
    return checkNext(m, revision);
  }
  m.out.log('compact-check-passed', { 'number-of-peers-checked': same, revision });
  finish(m, unchecked(m).filter((hash) => hash.revision >= revision).length);
  m.checks.checked = Math.max(m.checks.checked, revision);
}
