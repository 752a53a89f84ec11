/**
 * The steps that rules recommend, without their sentences. Those are in each language's advice. A
 * command that can lose data belongs in a procedure instead.
 */

import type { OfferedId } from '#analysis/findings/procedures/procedure.ts';

export interface Step {
  /** The key of its sentence. */
  readonly id: string;
  /** A shell command. An unknown value, such as `{dataDir}`, is shown as `<data-dir>`. */
  readonly command?: string;
  /** Whether each language must say what can be lost by taking the step. */
  readonly hasWarning?: true;
}

/** A plain ID names one of the `SHARED_STEPS`, or else a step of this rule that has no command. */
export interface RuleSteps {
  readonly check: readonly (Step | string)[];
  readonly fix: readonly (Step | string)[];
  /** Alternatives for problems that `fix` does not solve. The safest comes first. */
  readonly procedures?: readonly OfferedId[];
}

export const SHARED_STEPS = {
  // The whole cluster
  checkStatus: { command: 'etcdctl --endpoints={endpoints} endpoint status -w table' },
  checkHealth: { command: 'etcdctl --endpoints={endpoints} endpoint health' },
  checkOthersHealth: { command: 'etcdctl --endpoints={otherEndpoints} endpoint health' },
  listMembers: { command: 'etcdctl --endpoints={otherEndpoints} member list -w table' },

  // Storage
  listDataFiles: { command: 'ls -lR {dataDir}/member' },
  findDiskErrors: { command: 'journalctl -k -p warning' },
  checkMount: { command: 'findmnt --target {dataDir}' },
  useLatestData: {},
  checkDatabase: { command: 'bbolt check {dataDir}/member/snap/db' },
  checkFileOwner: { command: 'namei -l {path}' },
  checkSelinux: { command: 'ausearch -m avc -c etcd' },
  checkDirectoryOwner: { command: 'namei -l {dataDir}' },
  changeOwner: { command: 'chown -R {etcdUser} {dataDir}' },
  changeContainerOwner: {},
  compareHashes: {
    command: 'etcdctl --endpoints={endpoints} endpoint hashkv --rev={revision} -w table',
  },
  upgradeAfterRepair: {},

  // Startup
  useSamePeerUrl: {},
  matchMemberList: {},
  showSettings: { command: 'systemctl cat etcd' },
  renameFlags: {},
  useFeatureGates: {},
  removeV2Discovery: {},
  listFlags: { command: 'etcd --help' },
  listenLocally: {},
  correctValue: {},
  listAddresses: { command: 'ip -brief address' },
  findLockHolder: { command: 'fuser -v {dataDir}/member/snap/db' },
  stopLockHolder: {},
  stopRemovedMember: {},
  checkOwnVersion: { command: 'etcd --version' },
  checkOtherVersions: { command: 'etcdctl --endpoints={otherEndpoints} endpoint status -w table' },
  upgradeInSteps: {},

  // Membership
  checkListedUrl: {},
  startNewMember: {},

  // Peers
  compareClusterIds: { command: 'etcdctl --endpoints={endpoints} endpoint status -w json' },
  compareRevisions: { command: 'etcdctl --endpoints={endpoints} endpoint status -w json' },
  compareBootstrapFlags: {},
  testPeerPort: { command: 'nc -vz -w 3 {host} {port}' },
  checkListener: { command: 'ss -ltnp | grep etcd' },
  startStopped: {},
  openPeerPort: {},
  lookUpHost: { command: 'getent hosts {host}' },
  fixDns: {},
  checkRoundTrip: {},
  reloadTls: {},
  verifyChain: { command: 'openssl verify -CAfile {caFile} {certFile}' },
  showCertificate: {
    command: 'openssl x509 -in {certFile} -noout -subject -ext subjectAltName,extendedKeyUsage',
  },

  // Performance
  checkWalMetric: {
    command: 'curl -s {endpoint}/metrics | grep etcd_disk_wal_fsync_duration_seconds',
  },
  checkDiskLoad: { command: 'iostat -x 1 10' },
  checkCpu: { command: 'vmstat 1 10' },
  readKernelLog: { command: 'journalctl -k' },
  raiseIoPriority: { command: 'ionice -c2 -n0 -p $(pgrep -x etcd)' },
  useOwnDisk: {},
  findPauseSource: {},
  avoidPauses: {},
  reserveResources: {},
  checkClock: { command: 'timedatectl status' },
  syncClock: { command: 'timedatectl set-ntp true' },

  // Requests
  checkDiskMetrics: {
    command: "curl -s {endpoint}/metrics | grep -E 'wal_fsync_duration|backend_commit_duration'",
  },
  addResources: {},

  // Authentication
  showUser: { command: 'etcdctl --endpoints={endpoints} --user=root user get {user}' },
  logInAgain: {},

  // Clients
  getEtcdLog: {},
  readUnitLog: { command: 'journalctl -u {logUnit} --no-pager --since -1h' },
  readPodLog: { command: "crictl logs $(crictl ps -aq --name '^etcd$' | head -1)" },
  readTalosLog: { command: 'talosctl logs {logService}' },
  testClientPort: { command: 'nc -vz -w 3 {host} {port}' },
  correctEndpoint: {},
  requestVersion: { command: 'curl {endpoint}/version' },
  useV3Api: {},
  enableGateway: {},
  shrinkRequest: {},
  raiseRequestLimit: {},

  // Crashes
  checkMemory: { command: 'free -m' },
  addMemory: {},
  reduceMemory: {},
  checkOpenFiles: { command: "curl -s {endpoint}/metrics | grep -E 'process_(open|max)_fds'" },
  findConnections: { command: 'ss -tnp | grep etcd' },
  raiseFileLimit: {},
  searchMessage: {},
  restartWithData: {},

  // Status output
  raiseQuota: {},
  checkSizeInUse: { command: 'etcdctl --endpoints={endpoints} endpoint status -w json' },
  autoCompact: {},
  compareMemberLists: { command: 'etcdctl --endpoints={endpoint} member list -w table' },
  testPeerUrl: { command: 'curl {peerUrl}/version' },
  findDiskUsers: { command: 'iostat -x 1 5; pidstat -d 1 5' },
  useFasterDisk: {},

  // Configuration files
  readStartupLog: {},
  compareConfigFiles: {},
  compareRunningClusterIds: { command: 'etcdctl --endpoints={endpoints} endpoint status -w json' },
  requestPeerUrl: { command: 'curl {peerUrl}/version' },
  listSockets: { command: 'ss -ltnp | grep etcd' },
} satisfies Record<string, Pick<Step, 'command'>>;

/** The fixes that keep a problem from returning, so they still apply after it has ended. */
export const PREVENTION: ReadonlySet<string> = new Set([
  'raiseQuota',
  'autoCompact',
  'useOwnVolume',
  'upgradeAfterRepair',
  'upgradeInSteps',
  'followDowngradeGuide',
  'clearPath',
  'enablePreVote',
  'reduceLatency',
  'raiseTimeouts',
  'addBandwidth',
  'fixDns',
  'serveMetricsPort',
  'waitForNetwork',
  'raiseLimit',
  'matchDrivers',
  'correctProbe',
  'relaxProbe',
  'avoidPauses',
  'reserveResources',
]);

/** Of these, a finding shows the steps that fit its platform. */
export const GET_LOG = ['getEtcdLog', 'readUnitLog', 'readPodLog', 'readTalosLog'] as const;

export type SharedStepId = keyof typeof SHARED_STEPS;
