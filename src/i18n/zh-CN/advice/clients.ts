/** Advice for errors that clients report. */

import type { AreaText } from '#analysis/findings/advice.ts';

const ADDRESSES = '共有 {addresses} 个地址出错。';

const CLIENT_DOUBT =
  '客户端的日志无法说明问题出在 etcd、网络还是客户端的配置。' +
  '提供 etcd 同一时段的日志可以缩小范围。';

export const clients: AreaText<'clients'> = {
  'client-name-unresolved': {
    title: ['客户端无法解析 etcd 的主机名 {host}。', '客户端无法解析 etcd 的主机名。'],
    what: ['域名解析失败，因此这些请求没有到达 etcd。', ADDRESSES],
    doubt: CLIENT_DOUBT,
    steps: {
      correctName: '更正该名称或它的 DNS 记录。容器或 Pod 的名称可能只在其运行且就绪时才能解析。',
    },
  },
  'client-proxy': {
    title: ['客户端的请求到达了代理或 Web 服务器，而不是 etcd。'],
    what: ['响应并非来自 etcd，因此不能说明集群是否健康。', ADDRESSES],
    doubt: '负载均衡器在其后的成员停止时也可能这样响应。在成员的机器上发出同样的请求即可确定。',
    steps: {
      findProxy: '在客户端上查找 `HTTP_PROXY` 和 `HTTPS_PROXY`，包括小写形式。',
      bypassProxy: '把各成员的地址加入 `NO_PROXY`，或者修正端点。',
    },
  },
  'client-refused': {
    title: ['客户端到 etcd（{address}）的连接被拒绝。', '客户端到 etcd 的连接被拒绝。'],
    what: [
      '这通常说明没有进程在该地址监听：etcd 已停止、在反复重启，或使用了其他地址。',
      ADDRESSES,
    ],
    doubt: CLIENT_DOUBT,
  },
  'client-unreachable': {
    title: ['客户端无法访问 etcd（{address}）。', '客户端无法访问 etcd。'],
    what: ['它的连接超时或找不到路由。', ADDRESSES],
    doubt: CLIENT_DOUBT,
    steps: {
      openClientPort: '如果端口被拦截，在防火墙、安全组和网络策略中放行这个客户端。',
    },
  },
  'client-handshake-closed': {
    title: ['客户端到 etcd 的连接未得到响应就被关闭。'],
    what: [
      '可能是两端的 TLS 配置不匹配或 etcd 正在重启，也可能是代理后面没有正在运行的成员。',
      ADDRESSES,
    ],
    doubt: CLIENT_DOUBT,
    steps: {
      matchScheme:
        '让客户端使用与 `--listen-client-urls` 相同的协议，并检查两者之间的代理或服务网格。',
    },
  },
  'client-not-connected': {
    title: ['客户端没有可用的 etcd 连接。'],
    what: [
      '这个错误有多种原因。etcd 已停止、地址错误、TLS 配置错误和缺少多数派都可能造成这种现象。',
      ADDRESSES,
    ],
    doubt: CLIENT_DOUBT,
  },
  'client-timeout': {
    title: ['客户端发给 etcd 的请求没有及时得到响应。'],
    what: ['客户端自己的超时时间已到。etcd 可能不可达、很慢或缺少多数派。', ADDRESSES],
    doubt: CLIENT_DOUBT,
  },
  'client-storage-slow': {
    title: ['kube-apiserver 发往 etcd 的请求很慢。'],
    what: ['它记录了 {count} 个慢请求。', '最长的一个耗时 {worst}。'],
    doubt:
      '这段时间包括网络和 kube-apiserver 自身的处理，k3s 使用 SQL 数据库时也会这样记录。同一时段的 etcd 日志可以缩小范围。',
  },
  'client-v2-missing': {
    title: ['客户端使用 v2 API，但它的端点不提供该 API。'],
    what: ['它的请求得到状态码 404。v2 API 从 etcd 3.4 起默认关闭，并已在 3.6 中移除。'],
    steps: {
      enableV2: '在此之前，可以用 `--enable-v2` 启动 etcd 3.4 或 3.5。',
    },
  },
  'client-gateway-missing': {
    title: ['客户端使用 JSON 网关，但它的端点在该路径上不提供网关。'],
    what: ['它的请求得到状态码 404。etcdctl 使用 gRPC，因此可能仍然正常。'],
    steps: {
      matchPrefix: '使用该版本提供的路径：etcd 3.4 起为 `/v3`，3.3 为 `/v3beta`。',
    },
  },
  'client-path-missing': {
    title: ['客户端的端点不提供它所使用的 API。'],
    what: ['v2 API 从 etcd 3.4 起默认关闭，`/v3` 下的 JSON 网关也可能被关闭。'],
    doubt: '响应也可能来自代理或 peer 端口。提供请求的完整 URL 即可确定。',
  },
  'request-too-large': {
    title: ['请求过大，被 etcd 拒绝。'],
    what: ['上限由 `--max-request-bytes` 决定，默认为 1.5 MiB。数据没有写入，重试也无济于事。'],
  },
  'request-over-grpc-limit': {
    title: ['请求或响应超出了 gRPC 的大小上限。'],
    what: [
      '消息大小为 {size} 字节，上限为 {limit}。',
      '默认情况下，etcd 最多接收 2 MiB，它的 Go 客户端最多发送 2 MiB。' +
        '许多其他客户端最多接收 4 MiB。',
    ],
    steps: {
      readInPages: '如果该消息是响应，改为分页读取，或调高客户端的接收上限。',
    },
  },
  'request-too-many-operations': {
    title: ['事务包含的操作过多，被 etcd 拒绝。'],
    what: ['上限由 `--max-txn-ops` 决定，默认为 128。'],
    steps: {
      splitTransaction: '如果不需要原子性，拆分该事务；否则调高每个成员的上限。',
    },
  },
  'revision-compacted': {
    title: ['客户端请求的修订版本已被压缩。'],
    what: ['压缩会删除旧的修订版本，并保留当前值。只要客户端能够恢复，这个错误就是无害的。'],
    steps: {
      readAgain: '让客户端读取当前状态，并从该响应的下一个修订版本开始监听。',
      keepHistory:
        '如果客户端需要更长的历史，' +
        '调高 `--auto-compaction-retention` 或 kube-apiserver 的 `--etcd-compaction-interval`。' +
        '数据库会随之增大。',
    },
  },
};
