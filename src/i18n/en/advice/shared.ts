/** Sentences that the advice of several rules shares. */

import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import { KEEP_QUORUM } from '#i18n/en/advice/cautions.ts';

/** At most one of these has its value. */
export const LATER_START = [
  'It started again at {restartedAt}, but the problem can return.',
  'It later started without its data (line {emptyLine}), which does not repair anything.',
];

export const endings = [
  'The log shows that it ended at {overAt}.',
  'Line {overLine} shows that it ended.',
];

export const sharedSteps: AdviceCatalog['sharedSteps'] = {
  // The whole cluster
  checkStatus: 'Compare the leader, Raft index and database size of all members.',
  checkHealth: 'Check which members can commit a request.',
  checkOthersHealth:
    'Check whether the other members are healthy and have a quorum. Without the right TLS flags, ' +
    'healthy members appear to be down.',
  listMembers:
    'List the members and peer URLs that the cluster has on record. Since etcd 3.5, this needs a ' +
    'quorum.',

  // Storage
  listDataFiles: 'Check the sizes and dates of the data files.',
  findDiskErrors: 'Look for disk and file system errors in the kernel log.',
  checkMount:
    'Check that `--data-dir` is the same as before, and that its volume is mounted and survives ' +
    'restarts.',
  useLatestData:
    'If the latest data directory still exists, and no other member was restored or started ' +
    'empty, restart etcd on that directory. Do not use an older copy.',
  checkDatabase:
    'With etcd stopped, check the file with the `bbolt` tool, which is installed separately.',
  checkFileOwner: 'Check the owner and mode of the file and of each directory above it.',
  checkSelinux: 'If the permissions look right, check whether SELinux denied the access.',
  checkDirectoryOwner:
    'Check the owner and mode of the data directory and of each directory above it.',
  changeOwner: 'Give the data directory to the user that runs etcd.',
  changeContainerOwner:
    'In a container, use the numeric user ID of the image on the host directory, or set ' +
    '`fsGroup` in Kubernetes.',
  compareHashes: 'Compare the hashes of all members at the same revision.',
  upgradeAfterRepair:
    'After the repair, install the latest patch release, one member at a time. etcd 3.5.0 to ' +
    '3.5.2 can become inconsistent after a crash.',

  // Startup
  useSamePeerUrl:
    'Use the same scheme, host and port in `--initial-advertise-peer-urls` and in the entry of ' +
    'this member in `--initial-cluster`.',
  matchMemberList:
    'Set `--initial-cluster` to exactly the members and peer URLs on the list, including this ' +
    'member.',
  showSettings:
    'Find where the setting comes from: the unit, an environment file, a manifest or ' +
    '`--config-file`. With a configuration file, etcd ignores flags and variables.',
  renameFlags: 'Rename `{renamed}` to `{newNames}`. The values stay the same.',
  useFeatureGates:
    'Replace `{gated}` with `{gates}`. If you already set feature gates, add to that list.',
  removeV2Discovery:
    'Remove `{obsolete}`. v2 discovery has no direct replacement, and a member with data does ' +
    'not need it. A new cluster can use `--discovery-token` and `--discovery-endpoints`.',
  listFlags: 'List the flags of this release.',
  listenLocally:
    'Use a local IP address or `0.0.0.0` in `--listen-peer-urls` and `--listen-client-urls`. ' +
    'Host names and public addresses belong in the advertise URLs.',
  correctValue:
    'Correct the value. URLs need a scheme and a port, and sizes are plain numbers of bytes.',
  listAddresses: 'List the addresses of this host.',
  findLockHolder: 'Find the process that has the database open.',
  stopLockHolder:
    'Stop the other process, or give each member its own `--data-dir`. Do not delete the locked ' +
    'files.',
  stopRemovedMember:
    'If the removal was intended, stop and disable etcd on that machine. Otherwise, add it again.',
  checkOwnVersion: 'Check the version of the binary or image that is started.',
  checkOtherVersions: 'Check the versions of the other members.',
  upgradeInSteps: 'Upgrade one minor release at a time, and finish each step on all members.',

  // Membership
  checkListedUrl: 'Check that the listed peer URL is the one that the new member advertises.',
  startNewMember:
    'Start the new member with `--initial-cluster-state=existing` and the other settings that ' +
    '`member add` printed. If it still has data from before it was removed, first move its ' +
    '`member` directory and any separate WAL directory aside, and keep them.',

  // Peers
  compareClusterIds: 'Compare the `cluster_id` that each member reports.',
  compareRevisions: 'Compare the `revision` of all members. A new cluster starts at 1.',
  compareBootstrapFlags:
    'Compare `--initial-cluster` and `--initial-cluster-token` on all members. They take effect ' +
    'only on the first start, with an empty data directory.',
  testPeerPort:
    'Test the peer port from another member’s machine, and then in the opposite direction.',
  checkListener:
    'On the unreachable machine, check that etcd runs and listens on its advertised peer address.',
  startStopped: 'If {silentMember} has stopped, find out why, and start it again with its data.',
  openPeerPort:
    'Allow TCP traffic to the peer port (2380 by default) between all members, in firewalls, ' +
    'security groups and network policies.',
  lookUpHost: 'Look up the name on the machine, or in the container, that logs the error.',
  fixDns:
    'Correct the name or its DNS record. In Kubernetes, the headless Service needs ' +
    '`publishNotReadyAddresses: true`, so that members resolve before they are ready.',
  checkRoundTrip:
    'Check `etcd_network_peer_round_trip_time_seconds`, and look for packet loss between the ' +
    'members.',
  reloadTls:
    'If you changed a flag or the CA file, restart the members one at a time. etcd reads a ' +
    'replaced certificate and key for each new connection.' +
    KEEP_QUORUM,
  verifyChain: 'Check the certificate against the CA file that the other side trusts.',
  showCertificate: 'Show the subject, names and key usages of the certificate.',

  // Performance
  checkWalMetric:
    'Check that the 99th percentile of `etcd_disk_wal_fsync_duration_seconds` is below 10 ms.',
  checkDiskLoad:
    'See whether other programs keep the disk busy, or the volume has reached its IOPS limit.',
  checkCpu:
    'Look for CPU steal time (`st`), swapping (`si`, `so`) and CPU throttling of the container.',
  readKernelLog: 'Read the kernel log from that time.',
  raiseIoPriority:
    'Move other heavy I/O off the disk, or raise the I/O priority of etcd. Priorities work only ' +
    'with some I/O schedulers, such as BFQ.',
  useOwnDisk:
    'Give etcd its own SSD, one member at a time. A longer election timeout only hides the ' +
    'problem.',
  findPauseSource:
    'Look for a VM snapshot, backup, live migration or paused container at that time.',
  avoidPauses:
    'Back up etcd with `etcdctl snapshot save` instead of VM snapshots. Before a planned pause, ' +
    'transfer leadership to another member with `etcdctl move-leader`.',
  reserveResources:
    'Reserve CPU and memory for etcd, remove its CPU limit, and keep it out of swap.',
  checkClock:
    'Check on every machine whether its clock is synchronized. etcd only measures the ' +
    'difference, so either clock may be wrong.',
  syncClock:
    'Enable time synchronization, with the same NTP servers on all machines. etcd needs no ' +
    'restart.',

  // Requests
  checkDiskMetrics:
    'Check the 99th percentiles of the disk metrics: a WAL sync should take less than 10 ms, and ' +
    'a backend commit less than 25 ms.',
  addResources:
    'If the disk is slow, give etcd its own SSD. If CPU or memory is short, reserve more for ' +
    'etcd or reduce the load.',

  // Authentication
  showUser: 'Check that the user exists, and which roles it has.',
  logInAgain:
    'Make the client log in again after this error. Upgrade its etcd library, or restart it to ' +
    'get a new token.',

  // Clients
  getEtcdLog: 'Get the log of etcd itself from the same minutes, and add it to the input.',
  readUnitLog: 'If systemd runs etcd, read the journal of the `{logUnit}` unit on that machine.',
  readPodLog:
    'If `{logPod}` is a static pod, read its log on the node, because kubectl needs a ' +
    'working etcd. The files are also in `/var/log/pods`.',
  readTalosLog: 'Read the log of the `{logService}` service on each control plane node.',
  testClientPort: 'Test the port from the client’s machine or container.',
  correctEndpoint:
    'If etcd is running, compare the client’s endpoints with `--listen-client-urls` and ' +
    '`--advertise-client-urls`. Other machines and containers cannot reach a loopback ' +
    'address.',
  requestVersion:
    'Check that the client’s endpoint is the client port of etcd, and which release ' + 'responds.',
  useV3Api:
    'Switch the client to the v3 API. In Patroni, use the `etcd3` section instead of ' +
    '`etcd`. Keys written with v2 are not visible in v3, so follow the client’s migration ' +
    'guide if it is already in use.',
  enableGateway:
    'If etcd starts with `--config-file`, set `enable-grpc-gateway: true` in that file, and ' +
    'restart the members one at a time.' +
    KEEP_QUORUM,
  shrinkRequest: 'Make the value or the batch smaller, or store large data outside etcd.',
  raiseRequestLimit:
    'Otherwise, raise `--max-request-bytes` on every member, and the message limit of the ' +
    'client. etcd recommends at most 10 MiB, because large requests delay all others.',

  // Crashes
  checkMemory: 'Check the memory of the machine, and the limit of the container or service.',
  addMemory:
    'Give etcd more memory, or move other programs off the machine. Keep the data ' + 'directory.',
  reduceMemory:
    'Look for clients that read large ranges without a limit or open many watches, and ' +
    'check that the history is compacted.',
  checkOpenFiles: 'Compare the number of open files with the limit.',
  findConnections: 'See which clients hold the most connections.',
  raiseFileLimit:
    'Raise the limit, for example with `LimitNOFILE=65536` in the unit, and restart the ' +
    'members one at a time. If the number keeps growing, fix the client that leaks ' +
    'connections.' +
    KEEP_QUORUM,
  searchMessage:
    'Search etcd’s issues and changelog for the message. A later patch release may fix it.',
  restartWithData:
    'Copy the data directory while etcd is stopped, and then start it again. Do not delete ' +
    'any data because of this message alone.',

  // Status output
  raiseQuota:
    'If the machines have memory and disk space to spare, raise `--quota-backend-bytes` on every ' +
    'member and restart them one at a time. etcd suggests at most 8 GiB. An active alarm must ' +
    'still be disarmed.' +
    KEEP_QUORUM,
  checkSizeInUse: 'Compare `dbSize` with `dbSizeInUse`. Defragmentation frees the difference.',
  autoCompact:
    'Unless a client such as Kubernetes compacts the history, set `--auto-compaction-retention`.',
  compareMemberLists:
    'List the members at each endpoint separately. One cluster gives the same list everywhere.',
  testPeerUrl:
    "From another member's machine, test this member's peer URL, and then the reverse. With TLS, " +
    'add the peer certificates.',
  findDiskUsers: 'See whether the disk is saturated, and which processes use it.',
  useFasterDisk: 'Give etcd its own SSD, or move other workloads off its disk.',

  // Configuration files
  readStartupLog: 'Start the member and read the last lines of its log.',
  compareConfigFiles:
    'Compare `--initial-cluster` and `--initial-cluster-token` in the files of all members.',
  compareRunningClusterIds: 'Compare the `cluster_id` that the running members report.',
  requestPeerUrl: 'From another member, request this member’s peer URL.',
  listSockets: 'List the addresses on which etcd listens.',
};
