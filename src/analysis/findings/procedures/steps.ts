/** The steps of all procedures, without their sentences. Those are in each language's advice. */

import { CATCH_UP_STEPS } from '#analysis/findings/procedures/catch-up-steps.ts';
import {
  COMPARISON_STEPS,
  findLastKey,
  snapshotTool,
} from '#analysis/findings/procedures/comparison-steps.ts';
import { MANAGED_STEPS } from '#analysis/findings/procedures/managed-steps.ts';
import { STAMP, type StepDefinition } from '#analysis/findings/procedures/step-definition.ts';
import { isBefore, isManaged, type Setup } from '#analysis/findings/setup.ts';

const ETCDCTL = 'etcdctl --endpoints={healthyEndpoint}';
const ON_ALL = 'etcdctl --endpoints={allEndpoints}';
const LIST_MEMBERS = `${ETCDCTL} member list -w table`;
// A table would not show the compaction revision, on which the hash depends.
const HASHES = 'endpoint hashkv --cluster --rev={revision} -w json';
const TEST_KEY = 'etcd-repair-test';
const MANIFEST = '/etc/kubernetes/manifests/etcd.yaml';
const PARKED_MANIFEST = '/etc/kubernetes/etcd.yaml';
const SETTINGS = ['memberName', 'peerUrls', 'memberDataDir', 'memberWalDir'] as const;
const MOVE_ASIDE = `mv {memberDataDir}/member {memberDataDir}/member.old-${STAMP}`;
const MOVE_WAL_ASIDE = `mv {memberWalDir} {memberWalDir}.old-${STAMP}`;

// The manifest is already parked if the user stopped an earlier procedure, so its commands accept
// both places.
const GREP_SETTINGS = "-E -e '--(name|data-dir|wal-dir|initial-advertise-peer-urls)=|[pP]ath:'";
const moveUnlessMoved = (from: string, to: string): string =>
  `test -e ${to} -a ! -e ${from} || mv ${from} ${to}`;

/** With the old token, the restored cluster can get its old IDs and accept unrestored members. */
const restoreFrom = (source: string) => (setup: Setup) =>
  `${snapshotTool(setup)} snapshot restore ${source} --data-dir={memberDataDir}/restored ` +
  '--name={memberName} --initial-advertise-peer-urls={peerUrls} ' +
  '--initial-cluster={initialCluster} --initial-cluster-token={newToken}' +
  (isBefore(setup, '3.5.10') ? '' : ' --bump-revision=1000000000 --mark-compacted');

export const STEPS = {
  findHealthy: {
    effect: 'looks-up',
    command: `${ON_ALL} endpoint status -w table`,
    reveals: ['healthyEndpoint'],
  },
  findMember: {
    effect: 'looks-up',
    command: LIST_MEMBERS,
    reveals: ['memberId', 'memberName', 'peerUrls'],
  },
  findRevision: {
    effect: 'looks-up',
    command: `${ETCDCTL} endpoint status -w json`,
    reveals: ['revision'],
  },
  findSharedRevision: {
    effect: 'looks-up',
    command: `${ON_ALL} endpoint status -w json`,
    reveals: ['revision'],
  },
  chooseCluster: {
    effect: 'confirms',
    command: `${ON_ALL} endpoint status -w json`,
    reveals: ['healthyEndpoint', 'otherEndpoint'],
  },
  findLeader: {
    effect: 'looks-up',
    command: `${ETCDCTL} endpoint status --cluster -w table`,
    reveals: ['leaderEndpoint', 'followerEndpoint', 'followerId'],
  },
  findInManifest: {
    effect: 'looks-up',
    command: `grep -s ${GREP_SETTINGS} ${MANIFEST} || grep ${GREP_SETTINGS} ${PARKED_MANIFEST}`,
    reveals: SETTINGS,
  },
  findUnit: {
    effect: 'looks-up',
    command: "systemctl list-units --all '*etcd*'",
    reveals: ['unit'],
  },
  findInUnit: { effect: 'looks-up', command: 'systemctl cat {unit}', reveals: SETTINGS },
  findService: { effect: 'looks-up', command: 'docker compose config', reveals: ['service'] },
  findMounts: {
    effect: 'looks-up',
    command: "docker inspect --format '{{json .Mounts}}' $(docker compose ps -aq {service})",
    reveals: SETTINGS,
  },
  findInLog: {
    effect: 'looks-up',
    command: "grep -E 'data.dir|WAL dir|name = |advertise peer' {logFile}",
    reveals: [...SETTINGS, 'logFile'],
  },

  // A member that runs on another's data takes over its address in the list that `--cluster` uses.
  confirmFailed: {
    effect: 'confirms',
    command: ({ platform }) =>
      `${ON_ALL} endpoint status ${isManaged(platform) ? '--cluster ' : ''}-w table`,
    reveals: ['healthyEndpoint'],
    needsHint: (open) => open.has('healthyEndpoint'),
  },
  confirmDown: { effect: 'confirms', command: `${ON_ALL} endpoint health` },
  findOddHash: {
    effect: 'confirms',
    command: `${ON_ALL} ${HASHES}`,
    reveals: ['healthyEndpoint'],
  },
  confirmKeys: {
    effect: 'confirms',
    command: `${ETCDCTL} get {lastKey} --keys-only`,
    reveals: ['lastKey'],
  },
  confirmOutage: {
    effect: 'confirms',
    command: 'etcdctl --endpoints={memberEndpoint} get {lastKey} --keys-only',
    reveals: ['memberEndpoint', 'lastKey'],
  },
  confirmDatabase: { effect: 'confirms', command: findLastKey },
  confirmNoLearner: { effect: 'confirms', command: LIST_MEMBERS },
  confirmNotListed: { effect: 'confirms', command: LIST_MEMBERS },
  confirmUnstarted: { effect: 'confirms', command: LIST_MEMBERS, reveals: ['memberId'] },
  confirmLearner: { effect: 'confirms', command: LIST_MEMBERS, reveals: ['memberId', 'peerUrls'] },
  confirmVoter: { effect: 'confirms', command: LIST_MEMBERS, reveals: ['memberId'] },
  confirmWholeWal: {
    effect: 'confirms',
    command: ({ hasWalDir }) =>
      `ls {memberDataDir}/member/snap ${hasWalDir ? '{memberWalDir}' : '{memberDataDir}/member/wal'}`,
  },
  confirmFull: { effect: 'confirms', command: `${ETCDCTL} endpoint status --cluster -w table` },

  saveSnapshot: { effect: 'saves', command: `${ETCDCTL} snapshot save etcd-backup-${STAMP}.db` },
  saveOtherCluster: {
    effect: 'saves',
    command: `etcdctl --endpoints={otherEndpoint} snapshot save etcd-other-${STAMP}.db`,
  },
  copyData: { effect: 'saves', command: `cp -a {memberDataDir} etcd-backup-${STAMP}` },
  copyWal: { effect: 'saves', command: `cp -a {memberWalDir} etcd-wal-backup-${STAMP}` },

  dropForceFlag: { effect: 'changes' },
  stopClients: { effect: 'changes' },
  restartClients: { effect: 'changes' },
  stopPod: { effect: 'changes', command: moveUnlessMoved(MANIFEST, PARKED_MANIFEST) },
  confirmPodStopped: { effect: 'checks', command: "crictl ps --name '^etcd$'" },
  startPod: { effect: 'changes', command: moveUnlessMoved(PARKED_MANIFEST, MANIFEST) },
  stopUnit: { effect: 'changes', command: 'systemctl stop {unit}' },
  startUnit: {
    effect: 'changes',
    command: 'systemctl daemon-reload && systemctl start --no-block {unit}',
  },
  stopService: { effect: 'changes', command: 'docker compose stop {service}' },
  startService: { effect: 'changes', command: 'docker compose up -d {service}' },
  stopByHand: { effect: 'changes' },
  confirmStopped: { effect: 'checks', command: 'pgrep -ax etcd' },
  startByHand: { effect: 'changes' },

  removeMember: { effect: 'destroys', command: `${ETCDCTL} member remove {memberId}` },
  removeIfListed: { effect: 'destroys', command: `${ETCDCTL} member remove {memberId}` },
  addLearner: {
    effect: 'changes',
    command: `${ETCDCTL} member add {memberName} --peer-urls={peerUrls} --learner`,
    reveals: ['newMemberId'],
  },
  addVoter: {
    effect: 'changes',
    command: `${ETCDCTL} member add {memberName} --peer-urls={peerUrls}`,
  },
  configurePod: { effect: 'changes' },
  configure: { effect: 'changes' },
  moveDataAside: { effect: 'destroys', command: MOVE_ASIDE },
  moveWalAside: { effect: 'destroys', command: MOVE_WAL_ASIDE },
  moveDatabaseAside: {
    effect: 'destroys',
    command: `mv {memberDataDir}/member/snap/db {memberDataDir}/db.old-${STAMP}`,
  },
  promote: { effect: 'changes', command: `${ETCDCTL} member promote {newMemberId}` },
  updatePeerUrl: {
    effect: 'destroys',
    command: `${ETCDCTL} member update {memberId} --peer-urls={newPeerUrl}`,
    reveals: ['newPeerUrl'],
  },
  useNewPeerUrl: { effect: 'changes' },
  // After `member update`, etcd can list a learner as a voter, but Raft never lets it lead.
  proveVoter: { effect: 'changes', command: `${ON_ALL} move-leader {memberId}` },

  chooseDatabase: {
    effect: 'checks',
    command: (setup) =>
      'grep -caF -e {lastKey} {databaseCopy} && ' +
      `${snapshotTool(setup)} snapshot status {databaseCopy} -w table`,
    reveals: ['databaseCopy'],
  },
  chooseSnapshot: {
    effect: 'checks',
    command: (setup) => `${snapshotTool(setup)} snapshot status {snapshotFile} -w table`,
    reveals: ['snapshotFile'],
  },
  shareChosen: { effect: 'changes' },
  restoreDatabase: {
    effect: 'destroys',
    command: restoreFrom('{databaseCopy} --skip-hash-check'),
    reveals: ['initialCluster', 'newToken'],
  },
  restoreSnapshot: {
    effect: 'destroys',
    command: restoreFrom('{snapshotFile}'),
    reveals: ['initialCluster', 'newToken'],
  },
  useRestored: {
    effect: 'changes',
    command:
      'mv -T {memberDataDir}/restored/member {memberDataDir}/member && ' +
      'chown -R --reference={memberDataDir} {memberDataDir}/member',
  },
  useRestoredWal: { effect: 'changes', command: 'mv -T {memberDataDir}/member/wal {memberWalDir}' },

  compact: {
    effect: 'destroys',
    command: `${ETCDCTL} --command-timeout=5m compact --physical {revision}`,
  },
  defragmentFollowers: {
    effect: 'changes',
    command: 'etcdctl --endpoints={followerEndpoint} --command-timeout=5m defrag',
  },
  moveLeader: {
    effect: 'changes',
    command: 'etcdctl --endpoints={leaderEndpoint} move-leader {followerId}',
  },
  defragmentFormerLeader: {
    effect: 'changes',
    command: 'etcdctl --endpoints={leaderEndpoint} --command-timeout=5m defrag',
  },
  checkRoom: { effect: 'checks', command: `${ETCDCTL} endpoint status --cluster -w table` },
  listAlarms: { effect: 'checks', command: `${ETCDCTL} alarm list` },
  disarm: { effect: 'destroys', command: `${ETCDCTL} alarm disarm` },

  compareHashes: { effect: 'checks', command: `${ETCDCTL} ${HASHES}` },
  // A member that lacks the last writes has the same hash as the others until the next write. Also,
  // etcd before 3.5.10 cannot hash the current revision once it has been compacted.
  writeTestKey: {
    effect: 'changes',
    command:
      `${ETCDCTL} put ${TEST_KEY} 1 && ${ETCDCTL} del ${TEST_KEY} && ` +
      `${ETCDCTL} endpoint status --cluster -w json`,
    reveals: ['revision'],
  },
  checkSameData: { effect: 'checks', command: `${ETCDCTL} ${HASHES}` },
  // Each member applies a compaction separately, so a repeat affects only those that missed it.
  repeatCompaction: {
    effect: 'destroys',
    command: `${ETCDCTL} compact {compactRevision}`,
    reveals: ['compactRevision'],
  },
  checkRestored: {
    effect: 'checks',
    command: `${ON_ALL} endpoint status -w json`,
    reveals: ['healthyEndpoint'],
  },
  checkTolerance: {
    effect: 'proves',
    command: `${LIST_MEMBERS} && ${ETCDCTL} endpoint health --cluster`,
  },

  ...CATCH_UP_STEPS,
  ...COMPARISON_STEPS,
  ...MANAGED_STEPS,
} as const satisfies Record<string, StepDefinition>;

export type StepId = keyof typeof STEPS;

export type StepWith<Effect extends StepDefinition['effect']> = {
  [Id in StepId]: (typeof STEPS)[Id]['effect'] extends Effect ? Id : never;
}[StepId];
