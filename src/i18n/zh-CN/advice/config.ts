/** Advice for mistakes in configuration files. */

import type { AreaText } from '#analysis/findings/advice.ts';

const EXITS = 'etcd 会退出并报错：`{error}`。';

const UNIT_MAY_SET_IT =
  '读取此文件的 systemd 单元或脚本可能设置了缺少的参数。请一并提供该文件或该成员的日志以便确认。';

export const config: AreaText<'config'> = {
  // A member does not start
  'config-published-port': {
    title: ['{member} 和 {peer} 都发布了端口 {port}', '两个容器发布了同一个端口'],
    what: [
      '主机上的一个端口只能由一个容器发布，因此 Docker 不会启动 {member}。',
      '它会报错：`{error}`。',
    ],
    steps: {
      findContainer: '找出占用该端口的容器。',
      useSeparatePorts:
        '为每个成员分配不同的主机端口，例如 `22379:2379`。' +
        '同一个 Docker 网络中的容器无需发布端口即可互相访问。',
    },
  },
  'config-variable-conflict': {
    title: ['{member} 同时设置了 `--{flag}` 和 `{variable}`', '参数与对应的环境变量冲突'],
    what: [
      '从 3.4 开始，只要同时设置了参数和对应的环境变量，即使两者的值相同，etcd 也不会启动。',
      EXITS,
    ],
    steps: {
      removeFlag:
        '从命令行中删除 `--{flag}`，etcd 会直接读取 `{variable}`。' +
        '其他同时设置了环境变量的参数也要这样处理。',
    },
  },
  'config-undefined-flag': {
    title: ['{member} 的启动参数中有 etcd 不支持的参数', '启动参数中有 etcd 不支持的参数'],
    what: [EXITS, '镜像中的 etcd 版本是 {imageVersion}。', 'etcd 3.7 移除了 `{removed}`。'],
    steps: {
      listInstalledFlags: '列出已安装版本支持的参数。',
      correctFlag:
        '更正参数的拼写；如果此版本已不再支持该参数，请删除它。在 YAML 列表中，' +
        '每一项应写成 `--flag=value`。',
    },
  },
  'config-removed-flag': {
    title: [
      '{member} 的启动参数中有 etcd {rejectingVersion} 已移除的参数',
      '{member} 的一项设置会被 etcd {ignoringVersion} 忽略',
      '{member} 的一项设置在 etcd 3.7 中已被移除',
      '此配置中的一项设置在 etcd 3.7 中已被移除',
    ],
    what: [
      'etcd 3.7 移除了所有 `--experimental-*` 参数和 v2 发现服务。',
      '命令行中带有 `{rejected}` 时，3.7 会报告 `flag provided but not defined` 并退出。',
      '设置了 `{ignored}` 时，3.7 仍能启动，但会忽略该值并使用默认值。',
      'etcd {earlierVersion} 同时支持新旧两种名称，因此请在升级前完成修改。',
    ],
    doubt: '输入中没有 etcd 的版本信息。这些设置在 3.7 之前仍然有效，而替代设置从 3.6 起才可用。',
    steps: { showVersion: '确认已安装的版本。' },
  },
  'config-listen-host-name': {
    title: ['{member} 的 `--{flag}` 中使用了主机名', '监听 URL 中使用了主机名'],
    what: ['监听 URL 只能使用 IP 地址或 `localhost`。', EXITS],
    steps: {
      listenOnIpAddress: '改为监听本机的 IP 地址或 `0.0.0.0`。对外公布的 URL 中可以保留主机名。',
    },
  },
  'config-no-advertised-url': {
    title: ['{member} 缺少 `--advertise-client-urls`', '缺少 `--advertise-client-urls`'],
    what: [EXITS],
    doubt: UNIT_MAY_SET_IT,
    steps: {
      advertiseUrl: '将 `--advertise-client-urls` 设为其他机器上的客户端能够访问该成员的地址。',
    },
  },
  'config-timing': {
    title: ['{member} 的选举超时相对于心跳间隔太短', '选举超时相对于心跳间隔太短'],
    what: [
      '选举超时为 {election} ms，但 {heartbeat} ms 的心跳间隔要求它至少为 {minimum} ms。',
      EXITS,
    ],
    steps: {
      compareTimeouts:
        '比较所有成员配置中的 `--heartbeat-interval` 和 `--election-timeout`，各成员的值应当一致。',
      raiseTimeout:
        '设置 `--election-timeout={recommended}`，或者把心跳间隔缩短到接近成员之间的往返时间。',
    },
  },
  'config-rejected': {
    title: ['etcd 拒绝了 {member} 的一项设置', 'etcd 拒绝了一项设置'],
    what: [EXITS],
    doubt: '从文件中看不出版本。从 3.6 起，etcd 接受 `5s` 这样的时长。',
    steps: {
      lookUpValues: '查看该参数接受哪些值。',
      quoteValue:
        '给 `{unquotedKey}` 的值加上引号。etcd 需要字符串，而 YAML 会把不带引号的数字读作数值，' +
        '把 `off` 这样的词读作布尔值。',
      joinItems: '把 `{joinedKey}` 写成一个字符串，多个项之间用逗号分隔。',
      writeList: '把 `{listKey}` 写成带方括号的列表，即使只有一项也是如此。',
      writeNumber: '把 `{numberKey}` 写成整数，不加引号，也不带单位。',
      writeBoolean: '把 `{booleanKey}` 设为 `true` 或 `false`，不加引号。',
      writeNanoseconds: '把 `{durationKey}` 写成以纳秒为单位的整数，例如 5 秒写作 `5000000000`。',
      correctLine:
        '更正引用的那一行，然后重新启动该成员。布尔参数应写成 `--flag=true`，' +
        'URL 应写成 `scheme://host:port`。',
    },
  },
  'config-no-certificate': {
    title: ['{member} 监听 HTTPS，但没有配置证书', 'HTTPS 监听地址没有配置证书'],
    what: [EXITS],
    doubt: UNIT_MAY_SET_IT,
    steps: {
      setCertificate:
        '设置 `--{certFlag}` 和 `--{keyFlag}`。在配置文件中，`cert-file` 和 `key-file` 要写在 ' +
        '`client-transport-security` 或 `peer-transport-security` 之下。',
      usePlainHttp:
        '如果不需要 TLS，请在监听 URL、对外公布的 URL 和 `--initial-cluster` 中都使用 `http://`。',
    },
  },
  'config-key-pair': {
    title: ['{member} 缺少 `--{flag}`', '缺少证书或私钥'],
    what: ['HTTPS 监听地址同时需要证书和对应的私钥。', EXITS],
    steps: { setFlag: '设置 `--{flag}`，然后重新启动该成员。' },
  },
  'config-foreign-listener': {
    title: ['{member} 监听了 {peer} 的地址', '有成员监听了另一个成员的地址'],
    what: [
      '`--{flag}` 中是 {host}，但在 `--initial-cluster` 中 {member} 的地址是 {ownHost}。',
      EXITS,
    ],
    steps: {
      listOwnAddresses: '列出本机的地址。',
      useOwnAddress: '把监听 URL 中的 {host} 改为 {ownHost}。',
    },
  },
  'config-shared-port': {
    title: ['{member} 无法监听 {address}', '两个监听地址互相冲突'],
    what: [
      '{peer} 在同一台机器上运行，也使用这个端口。',
      '它在 `--{ownFlag}` 中的另一个 URL 已经包含了这个地址。',
      EXITS,
    ],
    steps: {
      useSeparatePorts:
        '在监听 URL、对外公布的 URL 和 `--initial-cluster` 中，' +
        '为 {member} 分配与 {peer} 不同的端口。',
      removeOverlap:
        '从 `--{ownFlag}` 中删除重叠的 URL，或修改它的端口。`0.0.0.0` 包含所有地址，' +
        '`localhost` 就是 `127.0.0.1`。',
    },
  },
  'config-shared-data-dir': {
    title: ['{member} 和 {peer} 使用了同一个数据目录', '两个成员使用了同一个数据目录'],
    what: ['先启动的成员会锁住数据库文件，另一个成员会一直等待这把锁，无法处理请求。'],
    steps: {
      searchLogs: '在各成员的日志中查找 `db file is flocked by another process`。',
      useSeparateDirectories:
        '为每个成员指定各自的 `--data-dir`，为每个容器分配各自的卷。' +
        '现有目录应留给创建它的那个成员。',
    },
  },
  'config-name-not-listed': {
    title: ['`--initial-cluster` 中没有 {member}', '`--initial-cluster` 中没有该成员'],
    what: [
      '该成员的名称是 `{name}`，而列表中是 {names}。',
      '`{spacedName}` 前面的空格会被当作名称的一部分。',
      '首次启动时，etcd 会退出并报错：`{error}`。',
    ],
    doubt: UNIT_MAY_SET_IT,
    steps: {
      useListedName: '设置 `--name={listedName}`，这是列表中与该成员的 peer URL 对应的名称。',
      matchName: '确保 `--name` 与 `--initial-cluster` 中的某个名称完全一致，并且列表中没有空格。',
    },
  },
  'config-url-not-listed': {
    title: [
      '{member} 的 peer URL 与它在 `--initial-cluster` 中的条目不一致',
      'peer URL 与 `--initial-cluster` 中的条目不一致',
    ],
    what: [
      '该成员公布的是 {advertised}，而列表中 `{name}` 对应的是 {listed}。',
      '首次启动时，etcd 会退出并报错：`{error}`。',
    ],
    doubt: UNIT_MAY_SET_IT,
    steps: {
      checkName: '确认 `--name` 是这台机器的名称，而不是从其他成员的配置中复制来的。',
      matchUrl:
        '让 `--initial-advertise-peer-urls` 与该成员在 `--initial-cluster` ' +
        '中的条目使用相同的协议、主机和端口。',
    },
  },
  'config-duplicate-url': {
    title: [
      '{member} 的 `--initial-cluster` 中 {url} 出现了两次',
      '`--initial-cluster` 中有重复的 URL',
    ],
    what: ['每个成员都需要有自己的 peer URL。', EXITS],
    steps: { correctList: '为每个条目填写对应成员的地址，并在所有成员上使用更正后的列表。' },
  },
  'config-duplicate-name': {
    title: ['有两个成员都叫 {member}', '有两个成员的名称相同'],
    what: ['两者对应 `--initial-cluster` 中的同一个条目，而另有一个条目没有对应的配置。'],
    steps: { useOwnEntry: '让每台机器使用它自己在 `--initial-cluster` 中的名称和 URL。' },
  },
  'config-nothing-to-join': {
    title: ['所有成员都被设置为加入现有集群'],
    what: [
      '设置 `--initial-cluster-state=existing` 后，' +
        '没有数据的成员会向运行中的其他成员获取成员列表，但没有任何成员负责创建集群。',
      EXITS,
    ],
    doubt: '已有数据的成员会忽略这个参数。任意一个成员的日志都可以确认这一点。',
    steps: {
      createCluster: {
        text: '首次启动新集群时，在所有成员上设置 `--initial-cluster-state=new`。',
        warning: '这会创建一个空集群。如果集群以前有数据，请不要这样做。',
      },
    },
  },
  'config-bitnami-password': {
    title: ['没有设置密码，Bitnami 镜像不会启动 {member}', '没有设置密码，Bitnami 镜像不会启动'],
    what: [
      '除非设置了 `ETCD_ROOT_PASSWORD` 或 `ALLOW_NONE_AUTHENTICATION`，' +
        '否则它的启动脚本会直接退出。',
    ],
    steps: {
      setPassword:
        '设置 `ETCD_ROOT_PASSWORD`。仅在开发环境中可以改为设置 `ALLOW_NONE_AUTHENTICATION=yes`。',
    },
  },

  // The members start, but do not work together
  'config-wrong-scheme': {
    title: ['{member} 公布的协议与实际监听的协议不一致', '有成员公布的协议与实际监听的协议不一致'],
    what: [
      '它公布的是 {advertised}，监听的是 {listening}。',
      '只有一方会进行 TLS 握手，因此连接会失败。',
    ],
    doubt: '如果该成员前面有终结 TLS 的代理，这样的配置也能工作。该成员的日志可以确认这一点。',
    steps: {
      searchLogs:
        '在日志中查找 `rejected connection` 或 `server gave HTTP response to HTTPS client`。',
      useSameScheme:
        '让 `--{flag}` 与对外公布的 URL 使用相同的协议。使用 `https://` 需要证书和私钥。',
    },
  },
  'config-mixed-schemes': {
    title: [
      '{member} 和 {peer} 在成员间是否使用 TLS 上不一致',
      '各成员在成员间是否使用 TLS 上不一致',
    ],
    what: [
      '{member} 提供的是 {advertised}，而 {peer} 连接的是 {listed}。',
      '连接会失败；如果是首次启动，两者还会算出不同的集群 ID。',
    ],
    steps: {
      useSameScheme:
        '让所有 peer URL 使用同一种协议，并在所有成员上使用相同的 `--initial-cluster`。',
    },
  },
  'config-no-peer-tls': {
    title: ['{member} 没有连接 {peer} 所需的 TLS 设置', '有成员缺少连接其他成员所需的 TLS 设置'],
    what: ['{peer} 的地址是 {listed}，但 {member} 既没有受信任的 CA，也没有 peer 证书。'],
    doubt:
      '如果这台机器已经信任对方的 CA，且对方不要求客户端证书，这样的配置也能工作。' +
      '两个成员的日志可以确认这一点。',
    steps: {
      searchLogs: '在两个成员的日志中查找 `x509` 或 `bad certificate`。',
      setPeerTls:
        '在每个成员上设置 `--peer-cert-file`、`--peer-key-file` 和 `--peer-trusted-ca-file`。',
    },
  },
  'config-different-tokens': {
    title: ['{member} 的集群令牌与 {peer} 不同', '各成员的集群令牌不同'],
    what: [
      '{member} 使用 `{own}`，而 {peer} 使用 `{other}`。',
      '集群 ID 在首次启动时由令牌计算得出，因此它们会以 `cluster ID mismatch` 互相拒绝。',
    ],
    steps: { useSameToken: '在所有成员上使用相同的 `--initial-cluster-token`。' },
  },
  'config-different-peers': {
    title: ['{member} 的 `--initial-cluster` 与 {peer} 不同', '各成员的 `--initial-cluster` 不同'],
    what: [
      '{member} 列出的是 {own}，而 {peer} 列出的是 {other}。',
      '集群 ID 在首次启动时由这个列表计算得出，因此它们会以 `cluster ID mismatch` 互相拒绝。',
    ],
    steps: {
      useSameList:
        '新建集群时，在所有成员上使用相同的 `--initial-cluster`。如果是扩容运行中的集群，' +
        '请改用 `etcdctl member add` 和 `--initial-cluster-state=existing`。',
    },
  },
  'config-separate-clusters': {
    title: ['{names} 组成了 {count} 个互相独立的集群', '各成员组成了互相独立的集群'],
    what: [
      '如果成员没有设置 `--initial-cluster`，或其中只有它自己，它就会单独建立一个集群。',
      '每个集群看起来都正常，但写入其中一个集群的键不会出现在其他集群中。',
    ],
    doubt: '它们也可能是有意互相独立的。客户端使用的端点列表可以确认这一点。',
    steps: {
      createOneCluster:
        '要建立一个集群，请在所有成员首次启动时使用 `--initial-cluster={initialCluster}`。',
    },
  },
  'config-force-new-cluster': {
    title: ['{member} 每次重启都会脱离集群', '有成员每次重启都会脱离集群'],
    what: [
      '`--force-new-cluster` 会从它的成员列表中删除其他所有成员，于是它作为单成员集群运行，' +
        '而其他成员仍在继续运行。',
    ],
    steps: {
      countMembers: '查看它记录了多少个成员。',
      removeFlag: '删除 `--force-new-cluster`。它只应在灾难恢复时使用一次。',
      chooseData:
        '如果你是用该参数来恢复集群，请保留该成员的数据。如果其他成员一直在脱离它运行，' +
        '应保留的多半是它们的数据。',
    },
  },
  'config-loopback-listener': {
    title: ['{member} 只在回环地址上接受其他成员的连接', '有成员只在回环地址上接受其他成员的连接'],
    what: [
      '它公布的是 {advertised}，监听的却是 {listening}，因此其他成员会收到 `connection refused`。',
    ],
    doubt: UNIT_MAY_SET_IT,
    steps: {
      listenExternally: '将 `--listen-peer-urls` 设为本机的 IP 地址或 `0.0.0.0`，端口为 {port}。',
    },
  },
  'config-peer-port': {
    title: ['{member} 没有监听它公布的 peer 端口', '有成员没有监听它公布的 peer 端口'],
    what: ['它公布的是 {advertised}，监听的却是 {listening}，因此其他成员无法连接它。'],
    doubt: '如果该成员前面有代理或端口转发，这样的配置也能工作。另一个成员的日志可以确认这一点。',
    steps: { useAdvertisedPort: '在 `--listen-peer-urls` 中使用端口 {port}。' },
  },
  'config-local-peer-url': {
    title: ['{member} 公布的 peer URL 只有它自己能访问', '有成员公布的 peer URL 只有它自己能访问'],
    what: ['在另一台机器或另一个容器中，{advertised} 指向的是那台机器或那个容器自己。'],
    steps: {
      advertiseReachableUrl:
        '在 `--initial-advertise-peer-urls` 和每个成员的 `--initial-cluster` ' +
        '中使用机器的地址或服务名。',
    },
  },
  'config-unknown-service': {
    title: ['{member} 的主机名 {host} 无法被其他成员解析', 'peer URL 中的主机名不对应任何服务'],
    what: ['Compose 文件中没有名为 {host} 的服务、容器或别名。'],
    steps: {
      searchLogs: '在其他成员的日志中查找 `no such host` 或 `server misbehaving`。',
      addAlias:
        '把 {host} 添加为 {service} 的网络别名，' +
        '或者在首次启动前把它的 peer URL 改为使用 {service}。',
    },
  },
  'config-too-few-replicas': {
    title: ['StatefulSet {name} 的副本数不足以构成多数派', 'StatefulSet 的副本数不足以构成多数派'],
    what: [
      '`--initial-cluster` 列出了 {size} 个成员，选出领导者需要 {quorum} 个，' +
        '但 `replicas` 是 {count}。',
    ],
    steps: { countPods: '查看有多少个 Pod 在运行。', scaleUp: '运行列表中的所有成员。' },
  },
};
