/** The steps to take for problems between members. */

import type { RuleSteps } from '#analysis/findings/advice/steps.ts';

export const PEERS_STEPS = {
  // Certificates and TLS handshakes
  'tls-files': {
    check: [
      'checkPaths',
      {
        id: 'comparePublicKeys',
        command:
          'diff <(openssl x509 -in {certFile} -noout -pubkey) <(openssl pkey -in {keyFile} ' +
          '-pubout)',
      },
    ],
    fix: ['correctFiles'],
  },
  'tls-expired': {
    check: [
      { id: 'showDates', command: 'openssl x509 -in {certFile} -noout -dates' },
      { id: 'compareClocks', command: 'date -u' },
    ],
    fix: ['renewCertificate', 'reloadTls'],
  },
  'tls-wrong-name': {
    check: [
      'showCertificate',
      { id: 'resolveName', command: 'getent hosts {certificateName} {source}' },
      'checkIfCopied',
    ],
    fix: ['reissueCertificates', 'reloadTls'],
  },
  'tls-key-usage': { check: ['showCertificate'], fix: ['reissueCertificate', 'reloadTls'] },
  'tls-unknown-authority': {
    check: [
      'verifyChain',
      { id: 'compareCaFiles', command: 'openssl x509 -in {caFile} -noout -fingerprint -sha256' },
    ],
    fix: ['useSameCa', 'reloadTls'],
  },
  'tls-not-allowed': {
    check: ['showCertificate', 'compareAllowedNames'],
    fix: ['useAllowedName', 'reloadTls'],
  },
  'tls-no-certificate': {
    check: ['findClient'],
    fix: [
      {
        id: 'giveCertificate',
        command:
          'etcdctl --endpoints={endpoints} --cacert={caFile} --cert={clientCert} ' +
          '--key={clientKey} endpoint health',
      },
      'serveMetricsPort',
    ],
  },
  'tls-scheme': {
    check: ['listMembers', 'compareSchemes'],
    fix: ['useSameScheme'],
    procedures: ['update-peer-url'],
  },
  'tls-protocol': { check: ['compareSettings'], fix: ['allowCommonSuite', 'reloadTls'] },
  'tls-handshake': {
    check: ['verifyChain', 'showCertificate'],
    fix: ['correctTrust', 'reloadTls'],
  },

  // Separate clusters and a lost quorum
  'cluster-id-rejected': {
    check: ['compareClusterIds', 'compareBootstrapFlags', 'listMembers'],
    fix: ['stopLeftoverMember', 'chooseCluster'],
    procedures: ['move-member', 'rebuild-from-member'],
  },
  'clusters-running-apart': {
    check: ['compareClusterIds', 'compareBootstrapFlags'],
    fix: ['chooseCluster'],
    procedures: ['move-member', 'rebuild-from-member'],
  },
  'quorum-lost': {
    check: [
      {
        id: 'findRunningMembers',
        command: 'etcdctl --endpoints={endpoints} endpoint status -w table',
      },
      'readLogs',
    ],
    fix: ['startMissingMembers'],
    procedures: ['rebuild-from-member', 'restore-backup'],
  },
  'restarted-alone': {
    check: ['compareRevisions'],
    fix: ['stopClients'],
    procedures: ['move-member', 'rebuild-from-member'],
  },
  'restarted-empty': {
    check: ['compareRevisions'],
    fix: ['stopClients'],
    procedures: ['rebuild-from-member', 'restore-backup'],
  },

  // Unreachable peers
  'member-down': {
    check: [
      'findWhyStopped',
      // It may have stopped hours ago or before a reboot, and `-k` shows only the current boot.
      { id: 'readUnitEnd', command: 'journalctl -u {logUnit} --no-pager -n 100' },
      { id: 'readKernelHistory', command: 'journalctl _TRANSPORT=kernel' },
    ],
    fix: ['startAgain', 'checkHealth'],
  },
  'peer-down': {
    check: ['findWhyStopped', 'checkListener', 'testPeerPort', 'listMembers'],
    fix: ['startAgain', 'correctListenUrls'],
    procedures: ['update-peer-url'],
  },
  'peer-dns': {
    check: ['lookUpHost', 'listMembers'],
    fix: ['startStopped', 'fixDns'],
    procedures: ['update-peer-url'],
  },
  'peer-no-route': {
    check: ['testPeerPort', 'checkListener'],
    fix: ['startMachine', 'openPeerPort'],
    procedures: ['update-peer-url'],
  },
  'peer-timeout': {
    check: ['testPeerPort', 'checkListener'],
    fix: ['startStopped', 'openPeerPort', 'repairLink'],
    procedures: ['update-peer-url'],
  },
  'peer-refused': {
    check: ['checkListener', 'testPeerPort', 'listMembers'],
    fix: ['startPeer', 'correctListenUrls'],
    procedures: ['update-peer-url'],
  },
  partition: {
    check: [{ id: 'findNetworkChanges', command: 'journalctl -k' }, 'checkHealth'],
    fix: ['repairLink', 'enablePreVote'],
  },
  'startup-dns': { check: ['lookUpHost'], fix: ['fixDns'] },
  'join-unreachable': {
    check: ['testPeerPort', 'checkListener'],
    fix: ['startExistingMembers', 'openPeerPort', { id: 'createCluster', hasWarning: true }],
  },
  'upgrade-member-unhealthy': {
    check: ['listMembers', 'getEtcdLog', 'readTalosLog'],
    fix: ['restoreMember'],
  },
  'peer-latency': { check: ['checkRoundTrip'], fix: ['reduceLatency', 'raiseTimeouts'] },
  'peer-disconnected': {
    check: ['checkStatus', 'findProbeError'],
    fix: ['startPeer', 'replaceIfGone'],
    procedures: ['replace-member'],
  },
  'peer-overloaded': { check: ['checkRoundTrip', 'checkStatus'], fix: ['addBandwidth'] },
  'member-campaigning': { check: ['checkStatus', 'checkRoundTrip'], fix: [] },
  'peer-fields-missing': { check: ['checkStatus'], fix: [] },
} as const satisfies Record<string, RuleSteps>;
