/** Advice for problems between members. */

import { titles, type AreaText } from '#analysis/findings/advice.ts';
import { KEEP_QUORUM } from '#i18n/zh-CN/advice/cautions.ts';

const OLDER_DATA =
  '{newerMembers} 启动时没有数据，而当时 {olderMembers} 已经有数据，' +
  '因此较早的数据很可能在 {olderMembers} 上。';

const FAULT_TOLERANCE = '{size} 个投票成员还剩 {left} 个，而多数派需要 {quorum} 个。';

const RESTART = {
  findWhyStopped:
    '查明它停止的原因：查看其日志末尾，并确认进程是否因用户操作、管理程序、' +
    '机器重启或内存不足而结束。',
  startAgain:
    '排除查到的原因，然后用原有数据重新启动它，它会自动追上进度。' +
    '如果无法启动，请诊断它的新日志。',
};

const REPORTERS = '{reporters} 无法与它通信。';

const PEERS = '日志中的错误涉及 {peers}。';

const SINCE = '从 {since} 起，日志中出现了 {count} 次错误。';

const PARTIAL =
  '{heardBy} 收到了 {member} 的投票请求，因此只是部分网络分区。请检查从 {leader} 到 {member} 的链路。';

const MAY_BE_STOPPED =
  '从外部看，成员已停止或机器已关机时的表现与此相同。查看无法访问的成员的日志即可确定。';

const COUNT = '该错误出现了 {count} 次。';

const SUSPECTS = '涉及的成员有 {suspects}。';

const REMOTE = '连接的另一端是 {remote}。';

export const peers: AreaText<'peers'> = {
  // Certificates and TLS handshakes
  'tls-files': {
    title: ['{member} 无法加载 TLS 证书或私钥。', '无法加载 TLS 证书或私钥。'],
    what: ['`https` URL 需要 PEM 格式的证书以及与之匹配的私钥。', '`{path}` 不存在或不是文件。'],
    steps: {
      checkPaths:
        '检查 `--cert-file`、`--key-file`、`--peer-cert-file` 和 `--peer-key-file`。在容器中，' +
        '这些文件必须挂载到对应路径。',
      comparePublicKeys: '确认证书和私钥对应同一个公钥。',
      correctFiles: '更正路径或恢复相互匹配的证书和私钥，然后重新启动 etcd。',
    },
  },
  'tls-expired': {
    title: ['{member} 的证书已过期或尚未生效。', '有证书已过期或尚未生效。'],
    what: [
      '使用该证书的新连接都会失败。',
      '证书已于 {expiry} 过期。',
      '证书到 {notBefore} 才生效，很可能是某台机器的时钟不准。',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    steps: {
      showDates: '查看服务端、对等、客户端和 CA 证书的有效期。',
      compareClocks: '检查两台机器的时钟。',
      renewCertificate:
        '如果时钟不准，请先校准；否则用同一个 CA 重新签发证书。使用 kubeadm 时，' +
        '逐个在控制平面节点上运行 `kubeadm certs renew all`，然后重启该节点的控制平面 Pod。' +
        KEEP_QUORUM,
    },
  },
  'tls-wrong-name': {
    title: ['{member} 的证书不包含它的地址。', '证书不包含实际使用的地址。'],
    what: [
      '主机名或 IP 地址必须列在证书的主体备用名称（SAN）中。',
      '其中缺少 `{wanted}`。',
      '该证书适用于 `{validFor}`。',
      '如果 DNS 能把 `{source}` 对应到证书中的某个名称，etcd 也会接受该对等成员，' +
        '因此 DNS 故障会导致同样的错误。',
      SUSPECTS,
    ],
    steps: {
      resolveName:
        '在记录该错误的成员上，检查证书中是否有名称解析到 `{source}`。' +
        '通配符名称则要求反向解析的结果与之匹配。',
      checkIfCopied:
        '检查是否把某个成员的证书复制给了其他成员。etcd 还会校验对等成员的来源地址，' +
        '而 NAT 或代理可能改变该地址。',
      reissueCertificates:
        '为每个成员签发证书，使其 SAN 包含 peer URL 和客户端 URL 中的所有主机名和 IP 地址。',
    },
  },
  'tls-key-usage': {
    title: ['{member} 的证书缺少必需的密钥用途。', '证书缺少必需的密钥用途。'],
    what: [
      '对等证书必须同时具有 `serverAuth` 和 `clientAuth` 用途。' +
        '启用 `--client-cert-auth` 时服务端证书也是如此，因为 etcd 的 gRPC 网关会用它发起连接。',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    steps: {
      reissueCertificate: '重新签发证书并加上缺少的扩展密钥用途。客户端证书需要 `clientAuth`。',
    },
  },
  'tls-unknown-authority': {
    title: ['{member} 的证书由对方不信任的 CA 签发。', '证书由对方不信任的 CA 签发。'],
    what: ['证书无法通过受信任 CA 文件的验证，因此握手失败。', COUNT, SUSPECTS, REMOTE],
    steps: {
      compareCaFiles: '比较所有成员和客户端上的 CA 文件。',
      useSameCa:
        '用集群的 CA 重新签发证书，或更正 `--peer-trusted-ca-file`、' +
        '`--trusted-ca-file` 或客户端的 `--cacert`。轮换 CA 期间，' +
        '请把新旧两个 CA 都放入受信任文件。',
    },
  },
  'tls-not-allowed': {
    title: ['{member} 的证书不在允许范围内或已被吊销。', '证书不在允许范围内或已被吊销。'],
    what: ['CA 受信任，但 etcd 拒绝了该证书的通用名称、主机名或序列号。', COUNT, SUSPECTS, REMOTE],
    steps: {
      compareAllowedNames:
        '将它与 `--peer-cert-allowed-cn`、`--peer-cert-allowed-hostname`、' +
        '`--client-cert-allowed-hostname` 以及吊销列表对照。',
      useAllowedName: '如果该连接是正当的，请签发名称符合要求的证书，或更正参数。',
    },
  },
  'tls-no-certificate': {
    title: ['{member} 连接时没有提供客户端证书。', '客户端连接时没有提供 etcd 要求的证书。'],
    what: [
      '设置了 `--client-cert-auth` 或受信任 CA 文件后，etcd 会要求对方提供证书。' +
        '对等连接的参数同理。',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    steps: {
      findClient: '找出远端地址上的程序，常见的是健康检查或指标采集程序。',
      giveCertificate: '为客户端配置由受信任 CA 签发的证书。',
      serveMetricsPort: '对于健康检查和指标采集，可用 `--listen-metrics-urls` 单独开放一个端口。',
    },
  },
  'tls-scheme': {
    title: [
      '{member} 与对方在是否使用 TLS 上不一致。',
      '连接的一端使用 TLS，另一端使用明文 HTTP。',
    ],
    what: ['某个 URL 写的是 `http` 而端口要求 `https`，或者正好相反。', COUNT, SUSPECTS, REMOTE],
    steps: {
      compareSchemes: '比较监听 URL、对外公布的 URL 和客户端端点中的协议。',
      useSameScheme: '两端使用相同的协议。使用 `https` 时，客户端还需要 CA 文件。',
    },
  },
  'tls-protocol': {
    title: ['两端没有共同支持的 TLS 版本或密码套件。'],
    what: ['握手在校验证书之前就失败了。安全扫描器也会有意触发该错误。', COUNT, SUSPECTS, REMOTE],
    steps: {
      compareSettings:
        '将 `--cipher-suites`、`--tls-min-version` 和 `--tls-max-version` 与对方的设置对照。',
      allowCommonSuite: '升级较旧的一端，或启用双方都支持且与证书密钥类型匹配的套件。',
    },
  },
  'tls-handshake': {
    title: ['与 {member} 的 TLS 握手失败。', 'TLS 握手失败。'],
    what: [
      '拒绝证书的一端会记录原因，另一端只能看到 `bad certificate` 之类的告警，' +
        '因此请查看两端的日志。',
      COUNT,
      SUSPECTS,
      REMOTE,
    ],
    steps: {
      correctTrust:
        '把签发该证书的 CA 文件提供给对方，并使用证书中列出的地址连接。如果证书有误或已过期，' +
        '请重新签发。',
    },
  },

  // Separate clusters and a lost quorum
  'cluster-id-rejected': {
    title: ['{member} 与它的对等成员不属于同一个集群。', '成员的集群 ID 不同，因此互相拒绝。'],
    what: [
      '它的集群 ID 是 {oddCluster}，而 {others} 的是 {mainCluster}。',
      '本地的集群 ID 是 {localCluster}，对方的是 {remoteCluster}。',
      '它启动时使用的令牌是 `{token}`，而不是 `{otherToken}`。',
      '成员会一直沿用首次启动时得到的 ID。如果它用不同的设置初始化、' +
        '加入时使用了 `--initial-cluster-state=new`，或带有其他集群的数据，ID 就会不同。',
      OLDER_DATA,
    ],
    steps: {
      stopLeftoverMember: '如果请求来自旧集群遗留的成员，请停止该成员。',
      chooseCluster: '否则，请确定要保留哪个集群的数据。只修正参数不会改变集群 ID。',
    },
  },
  'clusters-running-apart': {
    title: ['{member} 作为一个独立的集群在运行。', '这些成员各自组成了不同的集群。'],
    what: [
      '共有 {count} 个集群：{groups}。',
      '每个集群都有自己的领导者和数据，所以日志中没有错误。客户端连接到不同的成员时，' +
        '会看到不同的键。',
      OLDER_DATA,
    ],
    doubt:
      '如果它们本来就应当是不同的集群，则没有问题。查看各成员的 `--initial-cluster` 设置即可确定。',
    steps: {
      chooseCluster: 'etcd 无法合并集群。请确定要保留哪一方的数据，并把所有客户端指向该集群。',
    },
  },
  'quorum-lost': {
    title: ['集群在 {overAt} 之前没有多数派可用。', '集群没有多数派可用，无法选出领导者。'],
    what: [
      '选出领导者需要 {size} 个投票成员中的 {quorum} 个。',
      '从 {since} 起，{peer} 发起了 {count} 次选举，均未成功。',
      '{missing} 没有响应。',
      '跟随者 {silent} 没有任何动静，在 {silence} 内没有发起选举。只是网络中断的成员会发起选举，因此它们很可能停顿了。',
      '没有领导者时，写入和线性一致读都会失败。',
    ],
    doubt: '其他成员可能在没有该成员的情况下仍构成多数派。查看它们的日志即可确定。',
    unsettled:
      '其他成员可能在没有该成员的情况下仍构成多数派。运行 `etcdctl endpoint health` 即可确定。',
    pastDoubt:
      '其他成员当时可能在没有该成员的情况下仍构成多数派。查看它们在问题出现前后的完整日志，或许可以确定。',
    steps: {
      findRunningMembers: '检查哪些成员在运行。在没有多数派时重启的成员可能不会响应。',
      readLogs: '查看每个失联成员的日志末尾。',
      startMissingMembers:
        '用原有数据启动失联的成员，或修复通往它们的网络。多数派恢复连通后，集群会自动恢复；' +
        '在此之前无法添加或移除成员。',
    },
  },
  'restarted-alone': {
    title: titles('{member} 丢失了数据，现在作为一个独立的空集群运行。'),
    what: [
      '它启动时没有数据，而 `--initial-cluster` 只列出了它自己，因此它新建了一个集群，' +
        '没有加入其他成员。',
      '这次启动发生在 {emptyAt}。',
      '它看起来很健康，也接受写入，甚至可能沿用原来的集群 ID，但它的客户端看不到任何旧的键。',
    ],
    steps: {
      stopClients:
        '请立即停止该成员的客户端，例如同一节点上的 Kubernetes API 服务器。修正参数没有用，' +
        '因为 etcd 有了数据之后就会忽略它们。',
    },
  },
  'restarted-empty': {
    title: titles('{member} 在数据损坏或丢失后启动了一个新的空集群。'),
    what: [
      '它没有找到数据，于是重新引导了集群。它可能看起来很健康，但没有任何旧的键。',
      '这次启动发生在 {emptyAt}。',
    ],
    doubt: '如果其他成员保留了数据，它可能已经从它们那里获得了副本。查看它们的日志即可确定。',
    steps: {
      stopClients:
        '如果你已决定保留新集群，则无需修复。' +
        '否则请立即停止它的客户端，并保留所有旧的数据目录。如果其他成员仍有数据，' +
        '请先把它们的日志加入诊断，再考虑恢复。',
    },
  },

  // Unreachable peers
  'member-down': {
    title: [
      '{member} 从 {downSince} 起一直处于停机状态。',
      '{member} 至少从 {downSinceAtLeast} 起一直处于停机状态。',
      '有成员处于停机状态。',
    ],
    what: [
      '{stoppedMember} 收到信号后正常关闭。',
      '{failedMember} 因错误而退出。',
      '{killedMember} 的日志中没有正常关闭的记录，因此它是被杀死或崩溃的，' +
        '除非这份日志是在此之前复制的。',
      REPORTERS,
      '它的日志显示此前重启过 {returns} 次。',
      FAULT_TOLERANCE,
    ],
    doubt: '它可能已经重新运行。查看各成员更新的日志即可确定。',
    steps: {
      ...RESTART,
      readUnitEnd: '如果 etcd 由 systemd 运行，在那台机器上查看 `{logUnit}` 单元日志的末尾。',
      readKernelHistory: '查看当时的内核日志。',
    },
  },
  'peer-down': {
    title: [
      '{member} 似乎从 {downSince} 起一直处于停机状态。',
      '{member} 似乎至少从 {downSinceAtLeast} 起一直处于停机状态。',
      '有成员似乎处于停机状态。',
    ],
    what: [
      '它此前在运行，而现在发往它的对等连接都被拒绝。',
      REPORTERS,
      SINCE,
      '日志显示它此前曾 {returns} 次失联后恢复。',
      FAULT_TOLERANCE,
    ],
    doubt:
      '防火墙或地址变更也会造成这种现象。它自己当时的日志可以说明它是否已停止，' +
      '以及是否正常关闭。',
    steps: {
      ...RESTART,
      correctListenUrls: '如果它仍在运行，让 `--listen-peer-urls` 覆盖对外公布的地址和端口。',
    },
  },
  'peer-dns': {
    title: ['{reporters} 无法解析 {member} 的主机名。', '无法解析对等成员的主机名。'],
    what: ['解析 `{host}` 失败，因此无法发起连接。', PEERS, SINCE],
    doubt:
      '在 Kubernetes 和 Docker 中，容器停止期间其名称同样无法解析。' +
      '查看该对等成员自己的日志即可确定。',
  },
  'peer-no-route': {
    title: ['{member} 与对等成员之间没有可用的路由。', '没有通往对等成员的路由。'],
    what: [
      '可能是机器已关机、地址已改变，或防火墙拒绝了数据包。',
      REPORTERS,
      PEERS,
      SINCE,
      PARTIAL,
    ],
    doubt: MAY_BE_STOPPED,
    steps: { startMachine: '如果机器已关机，请启动它。' },
  },
  'peer-timeout': {
    title: ['{member} 与对等成员之间的连接超时。', '与对等成员的连接超时。'],
    what: [
      '数据包没有得到响应，可能是被防火墙丢弃，或发生了网络分区。',
      REPORTERS,
      PEERS,
      SINCE,
      PARTIAL,
    ],
    doubt: MAY_BE_STOPPED,
    steps: { repairLink: '如果链路中断，请修复它。之后成员会自动追上进度。' },
  },
  'peer-refused': {
    title: ['{member} 的对等连接被拒绝或关闭。', '对等成员拒绝连接。'],
    what: [
      '可能是 etcd 没有监听该 peer URL，也可能是代理或防火墙拒绝了连接。',
      REPORTERS,
      PEERS,
      SINCE,
    ],
    doubt: '最常见的原因是对等成员的进程没有运行，而网络正常。该成员自己的日志会说明原因。',
    steps: {
      startPeer: '如果那里的 etcd 已停止，请查看其日志末尾，然后重新启动。',
      correctListenUrls:
        '让 `--listen-peer-urls` 覆盖对外公布的地址和端口。其他机器无法访问 `localhost`。',
    },
  },
  partition: {
    title: [
      '{member} 与领导者失去了联系，但 {heardBy} 收到了它的投票请求。',
      '{member} 与部分或全部其他成员断开了连接。',
      '有成员与部分或全部其他成员断开了连接。',
    ],
    what: [
      '它在没有领导者的情况下继续运行，在此期间无法处理写入和线性一致读。',
      '故障只影响了部分链路或方向，其中包括从 {leader} 到 {member} 的方向。',
      '这种情况发生了 {episodes} 次，以下是最后一次的数据。',
      '从 {since} 起，它发起了 {count} 次选举，均未成功。',
      '分区持续了约 {duration}。',
      '其他成员的日志在 {othersEndAt} 就结束了，因此也可能是那些成员被冻结了。',
    ],
    steps: {
      findNetworkChanges: '查看该机器当时是否有链路、路由或防火墙变更。',
      repairLink: '如果链路仍然中断，请修复它。之后成员会自动追上进度。',
      enablePreVote:
        '在 etcd 3.4 中请启用 `--pre-vote`（3.5 起默认启用），以免重新连上的成员触发选举。',
    },
  },
  'startup-dns': {
    title: ['{member} 启动时无法解析 peer URL。', 'etcd 启动时无法解析 peer URL。'],
    what: [
      '解析 `{host}` 失败了 {count} 次。',
      'etcd 会解析 peer URL 并与 `--initial-cluster` 比较，持续失败就会退出。',
    ],
  },
  'join-unreachable': {
    title: ['{member} 无法访问它要加入的集群。', 'etcd 无法访问它要加入的集群。'],
    what: [
      '设置了 `--initial-cluster-state=existing` 且没有数据时，' +
        'etcd 会向 `--initial-cluster` 中的对等成员请求成员列表，但没有任何成员响应。',
    ],
    doubt: MAY_BE_STOPPED,
    steps: {
      startExistingMembers: '先启动现有成员，并更正 `--initial-cluster` 中它们的 URL。',
      createCluster: {
        text: '只有在集群从未创建过时，才用 `--initial-cluster-state=new` 启动所有成员。',
        warning: '这会创建一个空集群。如果集群以前有数据，请不要这样做。',
      },
    },
  },
  'upgrade-member-unhealthy': {
    title: [
      '{member} 未通过健康检查，因此 Talos 拒绝升级。',
      '有成员未通过健康检查，因此 Talos 拒绝升级。',
    ],
    what: ['升级会再停止一个成员，可能使集群达不到法定人数。'],
    doubt: '该成员可能无法访问、已停止或响应缓慢。查看它自己的日志即可确定。',
    steps: {
      restoreMember: '确保该成员正在运行，且能通过列表中的地址访问，然后重试。不要强制升级。',
    },
  },
  'peer-latency': {
    title: ['到 {member} 的往返时间过长。', '到对等成员的往返时间过长。'],
    what: ['健康探测的耗时最高达到 {worst}。选举超时应至少为往返时间的十倍。'],
    doubt: 'CPU 不足的对等成员也会响应迟缓。查看它自己的日志并用 `ping` 测试即可确定。',
    steps: {
      reduceLatency: '消除网络拥塞，或把成员部署得更近。',
      raiseTimeouts:
        '如果这种延迟是预期的，请在所有成员上把 `--heartbeat-interval` 设为接近往返时间，' +
        '并调大 `--election-timeout`。',
    },
  },
  'peer-disconnected': {
    title: [
      '连接已断开，{member} 收发的 Raft 消息被丢弃。',
      '与对等成员的连接已断开，Raft 消息被丢弃。',
    ],
    what: [
      'etcd 归咎于缓冲区已满，但 `remote-peer-active` 为 false。' +
        '缓冲区被填满是因为无法连接该成员，增加带宽无济于事。',
      SINCE,
    ],
    doubt: '该成员可能已停止，也可能网络不通。查看它自己的日志即可确定。',
    steps: {
      findProbeError: '在这份日志中搜索 `prober detected unhealthy status`，其中给出了原因。',
      startPeer: '启动该成员，或修复通往它的网络。它会自动追上进度。',
      replaceIfGone: '只有它的机器已永久丢失时，才替换该成员。',
    },
  },
  'member-campaigning': {
    title: titles(
      '{member} 在 {stoppedAt} 之前不断请求投票，当时似乎没有领导者。',
      '{member} 不断请求投票，似乎没有领导者。',
    ),
    what: [
      '它连续发起了多次选举。另一个成员忽略了它的请求，并记录了 `lease is not expired`。',
      '这些请求最早记录于 {firstAt}，最晚记录于 {lastAt}。',
      PARTIAL,
    ],
    doubt:
      '领导者发给它的消息可能丢失或延迟，它也可能过载或刚刚重启。集群也可能根本没有领导者，' +
      '因为磁盘卡住的成员会记录同样的日志。用 `etcdctl endpoint health` 可以查看哪些成员正常。',
    pastDoubt:
      '领导者发给它的消息当时可能丢失或延迟，它也可能过载或刚刚重启。集群当时也可能根本没有领导者，' +
      '因为磁盘卡住的成员会记录同样的日志。',
  },
  'peer-fields-missing': {
    title: ['成员之间的消息被丢弃或发送失败，但无法读取详细信息。'],
    what: ['无法从这些行中读出对等成员或错误。'],
    doubt: '对等成员可能已停止、被移除、过载或无法访问。请添加 etcd 原样输出的完整日志行。',
  },
  'peer-overloaded': {
    title: ['缓冲区已满，{member} 收发的 Raft 消息被丢弃。', '缓冲区已满，Raft 消息被丢弃。'],
    what: ['消息产生的速度超过了链路或对等成员的接收速度。Raft 会重试，但该成员会落后。', SINCE],
    doubt: '对等成员已停止、被暂停或磁盘缓慢时，缓冲区同样会被填满。查看该成员自己的日志即可确定。',
    steps: {
      addBandwidth: '为对等流量提供更多带宽，或使其优先于客户端流量，并减少大量或突发的写入。',
    },
  },
};
