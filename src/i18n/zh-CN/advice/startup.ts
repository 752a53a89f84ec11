/** Advice for members that fail to start. */

import { titles, type AreaText } from '#analysis/findings/advice.ts';
import { NO_SAFE_REPAIR } from '#i18n/zh-CN/advice/cautions.ts';
import { LATER_START } from '#i18n/zh-CN/advice/shared.ts';

const MEMBER_URLS = {
  title: titles('{member} 无法加入，因为 `--initial-cluster` 与集群不一致。'),
  what: [
    '加入集群的成员必须准确列出集群中登记的 peer URL，并且能够解析它们。',
    '集群登记的是 {listedUrl}。',
    '而该成员的设置中是 {ownUrl}。',
    ...LATER_START,
  ],
  steps: {
    chooseUrl:
      '判断哪个 URL 是对的：成员必须在该地址上监听。如果列表是对的，请修正设置。' +
      '如果是列表写错了，不要照抄，请按修复流程操作。',
  },
};

export const startup: AreaText<'startup'> = {
  // Removed members
  'removed-member-started': {
    title: titles('{member} 已被移出集群，却仍在被启动。'),
    what: ['集群不会再接受已移除的 ID，因此该成员每次启动后都会立即退出。', ...LATER_START],
    doubt:
      '按计划移除成员时，它也会记录一次这条消息。' +
      '它自最近一次启动以来的日志可以说明它是否被重启过。',
    steps: {
      findWhoRemoved: '查明是谁移除了它。有些 Helm chart 和 operator 会在 Pod 停止时移除成员。',
    },
  },
  'removed-member-no-id': {
    title: titles('{member} 可能已被移出集群。'),
    what: [
      'Bitnami 的启动脚本找到了旧数据，却没有找到成员 ID，因此在启动 etcd 之前就退出了。',
      '该 chart 可能会在 Pod 停止时移除成员。',
      ...LATER_START,
    ],
    doubt:
      '如果脚本没能保存 ID，或者连不上其他成员，也会找不到 ID。' +
      '成员列表可以说明该成员是否仍在集群中。',
    steps: {
      restoreId:
        '如果列表中有该成员，请保留它的数据。如果数据目录中的 `member_id` 文件为空，' +
        '把列表中的 ID 写进去，然后重启 Pod。',
      addAgain: '只有列表中没有该成员时，才重新添加它。',
    },
  },
  'removed-member-rejected': {
    title: titles('{member} 已被移出集群，却仍在连接集群。'),
    what: ['其余成员拒绝了它的消息。它很可能正带着旧数据被反复重启。'],
    doubt: '移除成员后的几秒内出现这些日志是正常的。被移除成员的日志可以说明它是否在反复启动。',
  },

  // Incompatible releases
  'version-downgrade': {
    title: titles('{member} 运行的版本太旧，无法使用现有数据。'),
    what: [
      '它运行的是 etcd {version}。',
      '数据的版本是 {clusterVersion}。',
      '所有成员都运行过更高的次版本之后，就不能只靠替换程序来回退。',
      ...LATER_START,
    ],
    steps: {
      useLastRelease: '用集群最近运行的版本启动该成员。它的数据是完好的。',
      followDowngradeGuide: '如需降级，请在集群健康时按该版本的降级指南操作。',
    },
  },
  'version-cannot-join': {
    title: titles('{member} 运行的版本无法加入该集群。'),
    what: [
      '它运行的是 etcd {version}。',
      '集群的版本是 {clusterVersion}。',
      '成员加入之前，必须至少从一个其他成员那里取得兼容的集群版本。',
      ...LATER_START,
    ],
    steps: { useSameRelease: '使用与其他成员相同的次版本加入。' },
  },
  'version-peer-rejected': {
    title: titles('{member} 与另一个成员运行的版本不兼容。'),
    what: ['两者的版本相差太大，Raft 消息被拒绝。'],
    steps: { useSameRelease: '让所有成员运行相同的次版本。' },
  },
  'version-v2-data': {
    title: titles('{member} 含有 v2 数据，而它的版本已不再接受这类数据。'),
    what: ['如果快照或 WAL 中含有 v2 API 的数据，etcd 3.6 会拒绝运行。', ...LATER_START],
    steps: {
      findV2Data: '停止 etcd 后，用最新 3.5 版本的 `etcdutl` 查找 v2 数据。',
      rollBack: '如果升级尚未完成，请把该成员退回最新的 3.5 版本。',
      deleteV2Keys: {
        text: '把所有客户端迁移到 v3 API，并删除 v2 的键。等每个成员都生成新的 Raft 快照后再升级。',
        warning: '删除的 v2 键无法恢复。请先导出需要保留的键。',
      },
    },
  },

  // The host
  'port-in-use': {
    title: titles(
      '{member} 无法启动，因为端口 {port} 已被占用。',
      '{member} 无法启动，因为端口已被占用。',
    ),
    what: [
      '它无法监听 {address}。',
      '占用端口的往往是另一个 etcd，例如系统软件包启动的那个。',
      ...LATER_START,
    ],
    steps: {
      findProcess: '找出监听该端口的进程。',
      checkOverlap: '确认各个监听 URL 没有重叠，例如同一端口上的 `0.0.0.0` 和 `127.0.0.1`。',
      stopProcess: '如果不需要那个进程，就停止它。如果它是 etcd，请先确认它属于哪个集群。',
      changePort:
        '否则，请修改监听 URL 和通告 URL 中的端口。如果该成员已经加入集群，' +
        '更换 peer 端口还需要执行 `etcdctl member update`。',
    },
  },
  'start-address-not-local': {
    title: titles('{member} 要监听的地址不属于本机。'),
    what: [
      '没有任何本地网卡拥有 {address} 中的地址。',
      '使用云主机的公网地址、在容器内使用宿主机地址，或者地址发生变化时，都会出现这种情况。',
      ...LATER_START,
    ],
    steps: {
      waitForNetwork: '如果只在开机时失败，请让 etcd 在 `network-online.target` 之后启动。',
    },
  },
  'start-cannot-listen': {
    title: titles('{member} 无法使用某个监听地址。'),
    what: ['操作系统拒绝了该地址或端口。', ...LATER_START],
    steps: { useAllowedPort: '使用 1024 至 65535 之间、且主机安全策略允许的端口。' },
  },
  'start-data-dir-locked': {
    title: titles('另一个进程正在使用 {member} 的数据目录。'),
    what: [
      'etcd 无法锁定自己的文件。之前的 etcd 仍在运行，或者两个成员共用了该目录。',
      ...LATER_START,
    ],
  },
  'start-waiting-for-lock': {
    title: titles('{member} 正在等待数据库，它可能已被另一个进程锁定。'),
    what: ['10 秒后数据库仍未打开。etcd 会一直等待文件锁。', ...LATER_START],
    doubt: '数据库很大而磁盘较慢时，也可能需要这么久。之后几分钟的日志可以说明它最终是否打开。',
  },
  'start-data-dir-invalid': {
    title: titles('{member} 无法使用数据目录或 WAL 目录的路径。'),
    what: [
      '该路径必须是 etcd 能够创建的目录，且不能同时存放成员和 v2 代理的数据。' +
        'WAL 目录不能是挂载点。',
      ...LATER_START,
    ],
    steps: {
      inspectPath: '查看该路径的类型和内容。',
      correctPaths: '更正 `--data-dir`，并让 `--wal-dir` 指向挂载点下的子目录。',
      moveProxyDirectory:
        '如果同时存在 `member` 和 `proxy` 目录，要作为成员运行，请把 `proxy` 移到别处。',
    },
  },
  'start-cannot-map-db': {
    title: titles('{member} 无法锁定数据库，或无法把它映射到内存。'),
    what: [
      'etcd 需要支持 `mmap` 和文件锁的文件系统，默认还需要约 10 GB 的虚拟地址空间。',
      ...LATER_START,
    ],
    steps: {
      checkFileSystem: '查看文件系统的类型。',
      checkMemoryLimit: '查看虚拟内存限制。',
      useLocalFileSystem:
        '使用 ext4、XFS 等本地文件系统而不是共享文件夹，并使用不限制虚拟内存的 64 位系统。',
    },
  },
  'start-architecture': {
    title: titles('{member} 拒绝在该处理器架构上运行。'),
    what: ['该版本没有正式支持这种架构。', ...LATER_START],
    steps: {
      checkArchitecture: '查看处理器架构。',
      useSupportedRelease: '使用支持该架构的版本。arm64 需要 3.5 或更高版本。',
      runUnsupported:
        '如果要在不受支持的情况下运行，请把 `ETCD_UNSUPPORTED_ARCH` 设为该架构在 Go 中的名称，' +
        '例如 `arm64`。',
    },
  },
  'start-file-limit': {
    title: titles('{member} 的打开文件数限制太低。'),
    what: ['etcd 为自己保留 150 个文件描述符，客户端连接还需要更多。', ...LATER_START],
    steps: {
      checkLimit: '查看该服务的限制。',
      raiseLimit: '调高限制，例如在 unit 文件中设置 `LimitNOFILE=65536`。',
    },
  },
  'start-service-unit': {
    title: titles('systemd 无法启动 {member}。'),
    what: [
      '服务在 etcd 运行之前就失败了，因此问题出在 unit 文件或它引用的文件上。',
      '失败发生在 {step} 步骤。',
      ...LATER_START,
    ],
    steps: {
      checkUnit: '确认程序、用户、工作目录和环境变量文件都存在且可以访问。',
      correctUnit: '更正 unit 文件或补上缺少的内容，再重启服务。',
    },
  },

  // Flags and variables
  'script-headless-service': {
    title: ['无头 Service 没有为每个成员都解析出地址。'],
    what: ['Bitnami 的启动脚本会等待这些地址，它在运行 etcd 之前就放弃了。'],
    doubt: '可能是部分 Pod 还不存在，也可能是 DNS 出了故障。查看 Pod 列表即可确定。',
    steps: {
      checkPods: '确认 StatefulSet 的每个 Pod 都已被调度并且有 IP 地址。',
      resolveService: '在 Pod 中解析无头 Service 的完整域名。',
      correctService:
        '让处于等待状态的 Pod 启动，或者修复集群的 DNS。chart 的 `clusterDomain` 必须是集群的域名。',
    },
  },
  'script-cannot-join': {
    title: ['启动脚本找到的健康成员太少，无法把该成员加入集群。'],
    what: ['Bitnami 的脚本在运行 etcd 之前，会用 etcdctl 检查其他成员。'],
    doubt: '它们可能已停止、不可达或凑不齐多数派。查看它们的日志即可确定。',
    steps: { readOtherLogs: '把其他 Pod 的日志加入诊断。' },
  },
  'script-invalid-setting': {
    title: ['Bitnami 的启动脚本拒绝了容器的设置。'],
    what: ['它的消息提到了 `{variable}`。', ...LATER_START],
    steps: { followMessage: '修正该消息所指的变量或 chart 值。' },
  },
  'start-unknown-flag': {
    title: titles(
      '{member} 启动时带有 3.7 已移除的 `{removed}`。',
      '{member} 启动时带有它不认识的参数。',
    ),
    what: [
      '该版本没有 `--{flag}`。',
      'etcd 3.7 移除了所有 `--experimental-*` 参数和 v2 发现服务，其中包括 `{removed}`。' +
        'etcd 只报告第一个不认识的参数，因此请一并检查其他参数。',
      '`--{otherFlag}` 拼写有误，或者属于其他版本。例如 3.6 移除了 `--enable-v2` 和 `--proxy` ' +
        '系列参数，3.7 移除了 `--experimental-*` 系列参数。',
      ...LATER_START,
    ],
    steps: { correctFlag: '更正或删除 `--{otherFlag}`。各版本的升级指南列出了有变化的参数。' },
  },
  'start-invalid-value': {
    title: titles('{member} 不接受某个参数的值。'),
    what: ['`--{flag}` 的值缺失或格式不对。', ...LATER_START],
  },
  'start-invalid-variable': {
    title: titles('{member} 不接受某个环境变量的值。'),
    what: ['`{variable}` 的值格式不对。', ...LATER_START],
    steps: { lookForQuotes: '检查是否有引号或注释被当成了值的一部分。' },
  },
  'start-stray-argument': {
    title: titles('{member} 的命令行中有一个不是参数的词。'),
    what: ['etcd 只接受参数，遇到其他内容就会停止解析。', ...LATER_START],
    steps: {
      correctSyntax:
        '把布尔参数写成 `--flag=true`。删除列表中的空格和行尾 `\\` 之后的空格，' +
        '也不要在容器的参数中重复写 `etcd`。',
    },
  },
  'start-variable-conflict': {
    title: titles('{member} 的同一项设置既用了参数，又用了环境变量。'),
    what: [
      '`{variable}` 和对应的参数都被设置了。',
      '从 3.4 起，即使两者的值相同，etcd 也会拒绝启动。',
      ...LATER_START,
    ],
    steps: {
      keepOne:
        '只保留其中一个。etcd 会自动读取 `ETCD_` 开头的环境变量，' +
        'unit 文件不需要再把它们作为参数传入。',
    },
  },
  'start-config-file': {
    title: titles('{member} 无法加载配置。'),
    what: [
      '设置中指定的文件不存在、不是有效的 YAML，或者含有类型错误的值。',
      '该文件是 `{path}`。',
      '解析在第 {line} 行停止。',
      ...LATER_START,
    ],
    steps: {
      correctFile:
        '更正路径或文件。`--config-file` 需要 YAML，而不是 `ETCD_NAME=…` 形式的行；' +
        '多个 URL 要写成一个以逗号分隔的字符串。',
    },
  },
  'start-election-timeout': {
    title: titles('{member} 不接受它的选举超时或心跳间隔。'),
    what: [
      '选举超时是 {election}。',
      '心跳间隔是 {heartbeat}。',
      '两者都必须大于 0，选举超时至少是心跳间隔的 5 倍，且不超过 50 秒。',
      ...LATER_START,
    ],
    steps: {
      correctTimeout:
        '把 `--election-timeout` 设为 `--heartbeat-interval` 的 10 倍左右，单位是毫秒。' +
        '所有成员应使用相同的值。',
    },
  },
  'start-advertise-missing': {
    title: titles('{member} 没有可通告的客户端 URL。'),
    what: [
      '设置了 `--listen-client-urls` 之后，etcd 还要求设置 `--advertise-client-urls`。',
      ...LATER_START,
    ],
    steps: { advertiseUrl: '把 `--advertise-client-urls` 设为客户端访问该成员所用的 URL。' },
  },
  'start-listen-host-name': {
    title: titles('{member} 的某个监听 URL 没有使用 IP 地址。'),
    what: ['etcd 拒绝了 `{url}`。', '监听 URL 中唯一允许的主机名是 `localhost`。', ...LATER_START],
  },
  'start-invalid-url': {
    title: titles('{member} 的设置中有无效的 URL。'),
    what: ['每个 URL 都必须包含协议、主机和端口，并且不能带路径。', ...LATER_START],
    steps: {
      lookForTypos: '检查是否有空变量、空格或末尾的斜杠。',
      correctUrls:
        '把 URL 写成 `https://HOST:PORT`，把 `--initial-cluster` 写成以逗号分隔的 `NAME=URL`。',
    },
  },
  'start-compaction': {
    title: titles('{member} 不接受它的压缩设置。'),
    what: ['模式必须是 `periodic` 或 `revision`，保留量必须是数字或时长。', ...LATER_START],
    steps: {
      correctSettings:
        '更正 `--auto-compaction-mode` 或 `--auto-compaction-retention`。时长没有“天”这个单位，' +
        '请写成 `24h`。',
    },
  },

  // Bootstrapping
  'start-name-not-listed': {
    title: titles('`--initial-cluster` 中没有 {member} 的名称。'),
    what: [
      '它启动时使用的名称是 `{name}`。',
      '新成员按名称在该列表中查找自己。没有设置 `--name` 时，名称是 `default`。',
      ...LATER_START,
    ],
    steps: { matchName: '让 `--name` 与 `--initial-cluster` 中该成员的名称完全一致。' },
  },
  'start-peer-url-mismatch': {
    title: titles('{member} 的 peer URL 与 `--initial-cluster` 不一致。'),
    what: [
      '它通告的是 `{advertised}`。',
      '列表中是 `{listed}`。',
      'etcd 要求这两项设置指向相同的地址。',
      ...LATER_START,
    ],
  },
  'start-peer-url-unresolved': {
    title: titles('{member} 无法把自己的 peer URL 与 `--initial-cluster` 对应起来。'),
    what: ['`{advertised}` 无法解析，或者解析出的地址与列表中的不同。', ...LATER_START],
    steps: {
      resolveName: '在该成员上解析主机名。',
      makeResolvable:
        '确保 etcd 启动前该名称就能解析。在 Kubernetes 中，' +
        '请为 headless Service 设置 `publishNotReadyAddresses: true`。',
    },
  },
  'start-duplicate-url': {
    title: titles('{member} 的初始成员中有两个使用了相同的 peer URL。'),
    what: ['每个成员都需要自己的 peer URL，因为成员 ID 由它生成。', ...LATER_START],
    steps: {
      correctDuplicate:
        '在所有成员上更正 `--initial-cluster` 中重复的条目。使用发现服务时，' +
        '请更正 `--initial-advertise-peer-urls` 并换用新的令牌。',
    },
  },
  'start-member-count': {
    title: titles('{member} 无法加入，因为 `--initial-cluster` 的成员数量不对。'),
    what: [
      '加入集群的成员必须准确列出集群中登记的全部成员。',
      '通常是没有执行 `etcdctl member add`，或者列表中包含已移除或尚未添加的成员。',
      ...LATER_START,
    ],
  },
  'start-member-urls': MEMBER_URLS,
  'start-learner-urls': MEMBER_URLS,
  'start-no-cluster-to-join': {
    title: titles('{member} 没有找到可以加入的集群。'),
    what: [
      '它没有数据，且设置了 `--initial-cluster-state=existing`，' +
        '但 `--initial-cluster` 中没有任何其他成员返回成员列表。',
      ...LATER_START,
    ],
    doubt: '也可能设置没有问题，而是其他成员已停止或无法访问。它们的日志可以确定原因。',
    steps: {
      requestMemberList:
        '在该成员上，向另一个成员的 peer URL 请求成员列表。使用 TLS 时请加上 peer 证书。',
      joinCluster:
        '要加入已有集群，请在 `--initial-cluster` 中列出正在运行的成员，' +
        '并确保它们的 peer 端口可以访问。',
      restoreIfLost:
        '如果其他成员的数据都已丢失，该成员也没有可用于重建的数据。如果有备份，请运行 `diagnose` 并加上 ' +
        '`--procedure restore-backup`。否则就' +
        NO_SAFE_REPAIR,
      createCluster: {
        text: '要创建新集群，请使用 `--initial-cluster-state=new`。',
        warning: '这会创建一个空集群。如果集群以前有数据，不要这样做。',
      },
    },
  },
  'start-bootstrap-method': {
    title: titles('{member} 的初始化设置相互冲突或不完整。'),
    what: [
      '新成员只能用一种方式查找其他成员：`--initial-cluster`、`--discovery-srv` 或发现服务。',
      ...LATER_START,
    ],
    steps: {
      keepOneMethod:
        '保留一种方式，删除其他方式的参数和环境变量。发现服务不能用于加入正在运行的集群。',
    },
  },
  'start-srv-discovery': {
    title: titles('{member} 在 DNS SRV 记录中找不到自己。'),
    what: [
      '使用 `--discovery-srv` 时，必须有一条记录解析到该成员通告的 peer URL。',
      ...LATER_START,
    ],
    steps: {
      queryRecords: '查询这些记录。成员之间不使用 TLS 时，请改用 `_etcd-server`。',
      addRecords: '为每个成员添加一条记录，主机和端口与它的 `--initial-advertise-peer-urls` 一致。',
    },
  },
  'start-discovery-service': {
    title: titles('{member} 无法通过发现服务完成初始化。'),
    what: ['发现服务无法访问，或者令牌不存在、名额已满、已有同名成员。', ...LATER_START],
    steps: {
      listRegistered: '查看哪些成员已经用该令牌注册。',
      createToken: '创建新集群时，请生成新的令牌，并为每个成员指定各自的 `--name`。',
      addMember: '要加入正在运行的集群，请使用 `etcdctl member add` 而不是发现服务。',
    },
  },

  // Errors that no other rule covers
  'start-invalid-setting': {
    title: titles('{member} 不接受它的某项设置。'),
    what: [
      'etcd 在启动时检查设置，遇到第一个无效的设置就会退出。引用的日志给出了原因。',
      ...LATER_START,
    ],
    steps: { correctSetting: '更正该设置，再启动 etcd。' },
  },
  'start-failed': {
    title: titles('{member} 启动失败。'),
    what: [
      '引用的日志给出了原因。即使没有使用发现服务，' +
        'etcd 也会把启动时的各种错误写成“discovery failed”。',
      ...LATER_START,
    ],
    doubt: '没有规则对应这条错误，因此原因不一定是设置。这次启动的完整日志可以说明是哪一步失败。',
    steps: {
      undoLastChange: '如果该成员以前能够运行，请撤销最近一次对设置的修改。请保留它的数据目录。',
    },
  },
};
