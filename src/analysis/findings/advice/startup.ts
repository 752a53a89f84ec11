/** The steps to take for members that fail to start. */

import type { RuleSteps } from '#analysis/findings/advice/steps.ts';

export const STARTUP_STEPS = {
  // Removed members
  'removed-member-started': {
    check: ['listMembers', 'findWhoRemoved'],
    fix: ['stopRemovedMember'],
    procedures: ['add-member', 'readd-learner'],
  },
  'removed-member-no-id': {
    check: ['listMembers'],
    fix: ['restoreId', 'addAgain'],
    procedures: ['add-member'],
  },
  'removed-member-rejected': {
    check: ['listMembers'],
    fix: ['stopRemovedMember'],
    procedures: ['add-member', 'readd-learner'],
  },

  // Incompatible releases
  'version-downgrade': {
    check: ['checkOwnVersion', 'checkOtherVersions'],
    fix: ['useLastRelease', 'followDowngradeGuide'],
    procedures: ['restore-backup'],
  },
  'version-cannot-join': {
    check: ['checkOwnVersion', 'checkOtherVersions'],
    fix: ['useSameRelease', 'upgradeInSteps'],
  },
  'version-peer-rejected': {
    check: ['checkOwnVersion', 'checkOtherVersions'],
    fix: ['useSameRelease', 'upgradeInSteps'],
  },
  'version-v2-data': {
    check: [{ id: 'findV2Data', command: 'etcdutl check v2store --data-dir={dataDir}' }],
    fix: ['rollBack', { id: 'deleteV2Keys', hasWarning: true }],
  },

  // The host
  'port-in-use': {
    check: [{ id: 'findProcess', command: 'ss -ltnp sport = :{port}' }, 'checkOverlap'],
    fix: ['stopProcess', 'changePort'],
  },
  'start-address-not-local': { check: ['listAddresses'], fix: ['listenLocally', 'waitForNetwork'] },
  'start-cannot-listen': {
    check: ['listAddresses', 'showSettings'],
    fix: ['listenLocally', 'useAllowedPort'],
  },
  'start-data-dir-locked': { check: ['findLockHolder'], fix: ['stopLockHolder'] },
  'start-waiting-for-lock': { check: ['findLockHolder'], fix: ['stopLockHolder'] },
  'start-data-dir-invalid': {
    check: [{ id: 'inspectPath', command: 'ls -la {dataDir}' }],
    fix: ['correctPaths', 'moveProxyDirectory'],
  },
  'start-cannot-map-db': {
    check: [
      { id: 'checkFileSystem', command: 'findmnt --target {dataDir}' },
      { id: 'checkMemoryLimit', command: 'ulimit -v' },
    ],
    fix: ['useLocalFileSystem'],
  },
  'start-architecture': {
    check: [{ id: 'checkArchitecture', command: 'uname -m' }],
    fix: ['useSupportedRelease', 'runUnsupported'],
  },
  'start-file-limit': {
    check: [{ id: 'checkLimit', command: 'systemctl show etcd -p LimitNOFILE' }],
    fix: ['raiseLimit'],
  },
  'start-service-unit': {
    check: [{ id: 'checkUnit', command: 'systemctl cat etcd' }],
    fix: [{ id: 'correctUnit', command: 'systemctl daemon-reload && systemctl restart etcd' }],
  },

  // Flags and variables
  'script-headless-service': { check: ['checkPods', 'resolveService'], fix: ['correctService'] },
  'script-cannot-join': { check: ['checkOthersHealth', 'readOtherLogs'], fix: [] },
  'script-invalid-setting': { check: [], fix: ['followMessage'] },
  'start-unknown-flag': {
    check: ['listFlags', 'showSettings'],
    fix: ['renameFlags', 'useFeatureGates', 'removeV2Discovery', 'correctFlag'],
  },
  'start-invalid-value': { check: ['listFlags', 'showSettings'], fix: ['correctValue'] },
  'start-invalid-variable': { check: ['showSettings', 'lookForQuotes'], fix: ['correctValue'] },
  'start-stray-argument': { check: ['showSettings'], fix: ['correctSyntax'] },
  'start-variable-conflict': { check: ['showSettings'], fix: ['keepOne'] },
  'start-config-file': { check: ['showSettings'], fix: ['correctFile'] },
  'start-election-timeout': { check: ['showSettings'], fix: ['correctTimeout'] },
  'start-advertise-missing': { check: ['showSettings'], fix: ['advertiseUrl'] },
  'start-listen-host-name': { check: ['showSettings'], fix: ['listenLocally'] },
  'start-invalid-url': { check: ['showSettings', 'lookForTypos'], fix: ['correctUrls'] },
  'start-compaction': { check: ['showSettings'], fix: ['correctSettings'] },

  // Bootstrapping
  'start-name-not-listed': { check: ['showSettings'], fix: ['matchName'] },
  'start-peer-url-mismatch': { check: ['showSettings'], fix: ['useSamePeerUrl'] },
  'start-peer-url-unresolved': {
    check: [{ id: 'resolveName', command: 'getent hosts {hostName}' }],
    fix: ['useSamePeerUrl', 'makeResolvable'],
  },
  'start-duplicate-url': { check: ['showSettings'], fix: ['correctDuplicate'] },
  'start-member-count': {
    check: ['listMembers'],
    fix: ['matchMemberList'],
    procedures: ['add-member', 'readd-learner'],
  },
  'start-member-urls': {
    check: ['listMembers'],
    fix: ['chooseUrl'],
    procedures: ['update-peer-url', 'readd-learner'],
  },
  'start-learner-urls': {
    check: ['listMembers'],
    fix: ['chooseUrl'],
    procedures: ['readd-learner'],
  },
  'start-no-cluster-to-join': {
    check: [
      'checkOthersHealth',
      { id: 'requestMemberList', command: 'curl {otherPeerUrl}/members' },
    ],
    fix: ['joinCluster', 'restoreIfLost', { id: 'createCluster', hasWarning: true }],
  },
  'start-bootstrap-method': { check: ['showSettings'], fix: ['keepOneMethod'] },
  'start-srv-discovery': {
    check: [{ id: 'queryRecords', command: 'dig +short SRV _etcd-server-ssl._tcp.{domain}' }],
    fix: ['addRecords'],
  },
  'start-discovery-service': {
    check: [{ id: 'listRegistered', command: 'curl {discoveryUrl}' }],
    fix: ['createToken', 'addMember'],
  },

  // Errors that no other rule covers
  'start-invalid-setting': { check: ['listFlags', 'showSettings'], fix: ['correctSetting'] },
  'start-failed': { check: ['showSettings'], fix: ['undoLastChange'] },
} as const satisfies Record<string, RuleSteps>;
