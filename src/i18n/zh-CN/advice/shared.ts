/** Sentences that the advice of several rules shares. */

import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import { KEEP_QUORUM } from '#i18n/zh-CN/advice/cautions.ts';

/** At most one of these has its value. */
export const LATER_START = [
  '它在 {restartedAt} 再次启动，但问题可能重现。',
  '它后来在没有数据的情况下启动过（第 {emptyLine} 行），这并不是修复。',
];

export const endings = ['日志显示问题已于 {overAt} 结束。', '第 {overLine} 行显示问题已经结束。'];

export const sharedSteps: AdviceCatalog['sharedSteps'] = {
  // The whole cluster
  checkStatus: '比较各成员的领导者、Raft 索引和数据库大小。',
  checkHealth: '检查哪些成员能够提交请求。',
  checkOthersHealth:
    '检查其他成员是否健康，能否构成多数派。如果 TLS 参数不对，健康的成员也会显示为故障。',
  listMembers: '列出集群中登记的成员及其 peer URL。从 etcd 3.5 起，该命令需要多数派。',

  // Storage
  listDataFiles: '查看数据文件的大小和日期。',
  findDiskErrors: '在内核日志中查找磁盘和文件系统错误。',
  checkMount: '确认 `--data-dir` 与以前一致，所在的卷已挂载，并且重启后不会被清空。',
  useLatestData:
    '如果最新的数据目录还在，且其他成员都没有从备份恢复或以空数据启动过，请用该目录重启 etcd。不要使用较旧的副本。',
  checkDatabase: '停止 etcd 后，用 `bbolt` 工具检查该文件。该工具需要单独安装。',
  checkFileOwner: '查看该文件及其各级目录的所有者和权限。',
  checkSelinux: '如果权限看起来正确，检查是否被 SELinux 拒绝。',
  checkDirectoryOwner: '查看数据目录及其各级上层目录的所有者和权限。',
  changeOwner: '把数据目录的所有者改为运行 etcd 的用户。',
  changeContainerOwner:
    '使用容器时，请把宿主机目录的所有者设为镜像的用户 ID；在 Kubernetes 中可以设置 `fsGroup`。',
  compareHashes: '比较所有成员在同一修订版本上的哈希值。',
  upgradeAfterRepair:
    '修复之后，逐个成员安装最新的补丁版本。etcd 3.5.0 至 3.5.2 在崩溃后可能出现数据不一致。',

  // Startup
  useSamePeerUrl:
    '让 `--initial-advertise-peer-urls` 与 `--initial-cluster` 中该成员的协议、' +
    '主机和端口保持一致。',
  matchMemberList: '让 `--initial-cluster` 与列表中的成员和 peer URL 完全一致，包括该成员自己。',
  showSettings:
    '找出该设置的来源：unit 文件、环境变量文件、清单或 `--config-file`。使用配置文件时，' +
    'etcd 会忽略命令行参数和环境变量。',
  renameFlags: '把 `{renamed}` 改名为 `{newNames}`，取值不变。',
  useFeatureGates: '把 `{gated}` 替换为 `{gates}`。如果已经设置了特性门控，请追加到现有列表中。',
  removeV2Discovery:
    '删除 `{obsolete}`。v2 发现服务没有直接的替代参数，已有数据的成员也不需要它。' +
    '新集群可以使用 `--discovery-token` 和 `--discovery-endpoints`。',
  listFlags: '列出该版本支持的参数。',
  listenLocally:
    '在 `--listen-peer-urls` 和 `--listen-client-urls` 中使用本机 IP 地址或 `0.0.0.0`。' +
    '主机名和公网地址应写在通告 URL 中。',
  correctValue: '更正该值。URL 必须包含协议和端口，大小必须是以字节为单位的纯数字。',
  listAddresses: '列出本机的地址。',
  findLockHolder: '找出打开了该数据库的进程。',
  stopLockHolder: '停止那个进程，或者为每个成员指定各自的 `--data-dir`。不要删除被锁定的文件。',
  stopRemovedMember: '如果移除是有意的，请在那台机器上停止并禁用 etcd；否则重新添加它。',
  checkOwnVersion: '查看实际启动的程序或镜像的版本。',
  checkOtherVersions: '查看其他成员的版本。',
  upgradeInSteps: '每次只升级一个次版本，并在所有成员上完成后再继续。',

  // Membership
  checkListedUrl: '确认列表中的 peer URL 正是新成员公布的那个。',
  startNewMember:
    '用 `--initial-cluster-state=existing` 和 `member add` 输出的其他设置启动新成员。' +
    '如果它还留有被移除之前的数据，请先把它的 `member` 目录和单独的 WAL 目录（如果有）移到一旁并保留。',

  // Peers
  compareClusterIds: '比较各成员报告的 `cluster_id`。',
  compareRevisions: '比较各成员的 `revision`。新集群从 1 开始。',
  compareBootstrapFlags:
    '比较所有成员的 `--initial-cluster` 和 `--initial-cluster-token`。' +
    '它们只在数据目录为空的首次启动时生效。',
  testPeerPort: '从另一个成员所在的机器测试对等端口，再反方向测试一次。',
  checkListener: '在无法访问的机器上，确认 etcd 正在运行并监听其对外公布的对等地址。',
  startStopped: '如果 {silentMember} 已停止，请查明原因，然后用原有数据重新启动它。',
  openPeerPort:
    '在防火墙、安全组和网络策略中，放行所有成员之间发往对等端口（默认 2380）的 TCP 流量。',
  lookUpHost: '在报错的机器或容器中解析该名称。',
  fixDns:
    '更正名称或其 DNS 记录。在 Kubernetes 中，' +
    '无头 Service 需要设置 `publishNotReadyAddresses: true`，成员才能在就绪之前被解析。',
  checkRoundTrip: '查看 `etcd_network_peer_round_trip_time_seconds`，并检查成员之间是否丢包。',
  reloadTls:
    '如果修改了参数或 CA 文件，请逐个重启成员。替换后的证书和私钥会在建立新连接时自动加载。' +
    KEEP_QUORUM,
  verifyChain: '用对方信任的 CA 文件验证该证书。',
  showCertificate: '查看证书的主体、名称和密钥用途。',

  // Performance
  checkWalMetric: '检查 `etcd_disk_wal_fsync_duration_seconds` 的第 99 百分位是否低于 10 ms。',
  checkDiskLoad: '查看是否有其他程序占用磁盘，或存储卷是否已达到 IOPS 上限。',
  checkCpu: '查看 CPU 窃取时间（`st`）、内存交换（`si`、`so`），以及容器的 CPU 是否被限流。',
  readKernelLog: '查看当时的内核日志。',
  raiseIoPriority:
    '把其他繁重的 I/O 移出这块磁盘，或提高 etcd 的 I/O 优先级。' +
    '优先级只在 BFQ 等部分 I/O 调度器下生效。',
  useOwnDisk: '逐个为成员配备 etcd 专用的 SSD。延长选举超时只会掩盖问题。',
  findPauseSource: '查看当时是否有虚拟机快照、备份、热迁移，或容器被暂停。',
  avoidPauses:
    '用 `etcdctl snapshot save` 备份 etcd，不要用虚拟机快照。计划暂停之前，' +
    '先用 `etcdctl move-leader` 把领导权转移给其他成员。',
  reserveResources: '为 etcd 预留 CPU 和内存，取消它的 CPU 限额，并避免它的内存被换出。',
  checkClock: '在每台机器上检查时钟是否已同步。etcd 只测量差值，任何一方的时钟都可能有误。',
  syncClock: '启用时间同步，并让所有机器使用相同的 NTP 服务器。etcd 无需重启。',

  // Requests
  checkDiskMetrics: '检查磁盘指标的第 99 百分位：WAL 落盘应低于 10 ms，后端提交应低于 25 ms。',
  addResources:
    '如果磁盘慢，为 etcd 配备专用 SSD。如果 CPU 或内存不足，为 etcd 预留更多资源，或降低负载。',

  // Authentication
  showUser: '检查该用户是否存在，以及拥有哪些角色。',
  logInAgain:
    '让客户端在收到这个错误后重新登录。可以升级它的 etcd 客户端库，或重启它以获取新令牌。',

  // Clients
  getEtcdLog: '获取 etcd 自身在同一时段的日志，并把它加入输入。',
  readUnitLog: '如果 etcd 由 systemd 运行，在那台机器上查看 `{logUnit}` 单元的日志。',
  readPodLog:
    '如果 `{logPod}` 是静态 Pod，在节点上查看它的日志，因为 kubectl 依赖正常工作的 etcd。' +
    '日志文件也保存在 `/var/log/pods` 中。',
  readTalosLog: '在每个控制平面节点上查看 `{logService}` 服务的日志。',
  testClientPort: '从客户端所在的机器或容器测试该端口。',
  correctEndpoint:
    '如果 etcd 正在运行，' +
    '将客户端的端点与 `--listen-client-urls` 和 `--advertise-client-urls` 对比。' +
    '其他机器和容器无法访问回环地址。',
  requestVersion: '确认客户端的端点是 etcd 的客户端端口，并查看 etcd 的版本。',
  useV3Api:
    '让客户端改用 v3 API。在 Patroni 中，用 `etcd3` 配置段代替 `etcd`。' +
    '通过 v2 写入的键在 v3 中不可见，因此如果客户端已投入使用，请按它的迁移指南操作。',
  enableGateway:
    '如果 etcd 使用 `--config-file` 启动，在该文件中设置 `enable-grpc-gateway: true`，' +
    '然后逐个重启成员。' +
    KEEP_QUORUM,
  shrinkRequest: '减小值或批次的大小，或把大块数据存到 etcd 之外。',
  raiseRequestLimit:
    '否则，调高每个成员的 `--max-request-bytes` 以及客户端的消息上限。' +
    'etcd 建议不超过 10 MiB，因为大请求会拖慢其他所有请求。',

  // Crashes
  checkMemory: '检查机器的内存，以及容器或服务的内存上限。',
  addMemory: '给 etcd 更多内存，或把其他程序移出这台机器。保留数据目录。',
  reduceMemory: '查找不加 limit 读取大范围或创建大量监听的客户端，并确认历史记录得到了压缩。',
  checkOpenFiles: '将已打开的文件数与上限对比。',
  findConnections: '查看哪些客户端占用的连接最多。',
  raiseFileLimit:
    '调高上限，例如在 unit 中设置 `LimitNOFILE=65536`，然后逐个重启成员。' +
    '如果数量持续增长，修复泄漏连接的客户端。' +
    KEEP_QUORUM,
  searchMessage: '在 etcd 的 issue 和变更日志中搜索这条消息。后续的补丁版本可能已经修复。',
  restartWithData: '在 etcd 停止时复制数据目录，然后重新启动它。不要仅凭这条消息就删除任何数据。',

  // Status output
  raiseQuota:
    '如果机器的内存和磁盘空间有富余，可以调大每个成员的 `--quota-backend-bytes` 并逐个重启。' +
    'etcd 建议不超过 8 GiB。已触发的告警仍需手动解除。' +
    KEEP_QUORUM,
  checkSizeInUse: '比较 `dbSize` 和 `dbSizeInUse`，两者之差就是碎片整理能释放的空间。',
  autoCompact:
    '除非有 Kubernetes 这样的客户端负责压缩历史，否则请设置 `--auto-compaction-retention`。',
  compareMemberLists: '分别向每个端点查询成员列表。同一个集群在各处给出的列表相同。',
  testPeerUrl:
    '在另一个成员的机器上测试该成员的 peer URL，再反向测试。如果启用了 TLS，请带上对等证书。',
  findDiskUsers: '查看磁盘是否已经饱和，以及哪些进程在使用它。',
  useFasterDisk: '给 etcd 单独配一块 SSD，或者把其他负载移出它的磁盘。',

  // Configuration files
  readStartupLog: '启动该成员，查看日志的最后几行。',
  compareConfigFiles: '比较所有成员配置中的 `--initial-cluster` 和 `--initial-cluster-token`。',
  compareRunningClusterIds: '比较运行中的各成员报告的 `cluster_id`。',
  requestPeerUrl: '在另一个成员上请求该成员的 peer URL。',
  listSockets: '列出 etcd 正在监听的地址。',
};
