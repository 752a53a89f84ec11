/** Advice for configurations whose members start, but do not work together. */

import type { RuleAdvice } from '#analysis/findings/advice.ts';
import {
  COMPARE_FILES,
  COMPARE_IDS,
  LIST_SOCKETS,
  REQUEST_PEER_URL,
  UNIT_MAY_SET_IT,
} from '#analysis/findings/advice/zh-CN/config/shared.ts';

export const cluster: RuleAdvice = {
  'config-wrong-scheme': {
    title: ['{member} 公布的协议与实际监听的协议不一致', '有成员公布的协议与实际监听的协议不一致'],
    what: [
      '它公布的是 {advertised}，监听的是 {listening}。',
      '只有一方会进行 TLS 握手，因此连接会失败。',
    ],
    doubt: '如果该成员前面有终结 TLS 的代理，这样的配置也能工作。该成员的日志可以确认这一点。',
    check: [
      {
        text: '在日志中查找 `rejected connection` 或 `server gave HTTP response to HTTPS client`。',
      },
    ],
    fix: [
      { text: '让 `--{flag}` 与对外公布的 URL 使用相同的协议。使用 `https://` 需要证书和私钥。' },
    ],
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
    check: [COMPARE_FILES],
    fix: [
      { text: '让所有 peer URL 使用同一种协议，并在所有成员上使用相同的 `--initial-cluster`。' },
    ],
  },
  'config-no-peer-tls': {
    title: ['{member} 没有连接 {peer} 所需的 TLS 设置', '有成员缺少连接其他成员所需的 TLS 设置'],
    what: ['{peer} 的地址是 {listed}，但 {member} 既没有受信任的 CA，也没有 peer 证书。'],
    doubt:
      '如果这台机器已经信任对方的 CA，且对方不要求客户端证书，这样的配置也能工作。' +
      '两个成员的日志可以确认这一点。',
    check: [{ text: '在两个成员的日志中查找 `x509` 或 `bad certificate`。' }],
    fix: [
      {
        text: '在每个成员上设置 `--peer-cert-file`、`--peer-key-file` 和 `--peer-trusted-ca-file`。',
      },
    ],
  },
  'config-different-tokens': {
    title: ['{member} 的集群令牌与 {peer} 不同', '各成员的集群令牌不同'],
    what: [
      '{member} 使用 `{own}`，而 {peer} 使用 `{other}`。',
      '集群 ID 在首次启动时由令牌计算得出，因此它们会以 `cluster ID mismatch` 互相拒绝。',
    ],
    check: [COMPARE_FILES],
    fix: [{ text: '在所有成员上使用相同的 `--initial-cluster-token`。' }],
  },
  'config-different-peers': {
    title: ['{member} 的 `--initial-cluster` 与 {peer} 不同', '各成员的 `--initial-cluster` 不同'],
    what: [
      '{member} 列出的是 {own}，而 {peer} 列出的是 {other}。',
      '集群 ID 在首次启动时由这个列表计算得出，因此它们会以 `cluster ID mismatch` 互相拒绝。',
    ],
    check: [COMPARE_FILES],
    fix: [
      {
        text:
          '新建集群时，在所有成员上使用相同的 `--initial-cluster`。如果是扩容运行中的集群，' +
          '请改用 `etcdctl member add` 和 `--initial-cluster-state=existing`。',
      },
    ],
  },
  'config-separate-clusters': {
    title: ['{names} 组成了 {count} 个互相独立的集群', '各成员组成了互相独立的集群'],
    what: [
      '如果成员没有设置 `--initial-cluster`，或其中只有它自己，它就会单独建立一个集群。',
      '每个集群看起来都正常，但写入其中一个集群的键不会出现在其他集群中。',
    ],
    doubt: '它们也可能是有意互相独立的。客户端使用的端点列表可以确认这一点。',
    check: [COMPARE_IDS],
    fix: [
      { text: '要建立一个集群，请在所有成员首次启动时使用 `--initial-cluster={initialCluster}`。' },
    ],
  },
  'config-force-new-cluster': {
    title: ['{member} 每次重启都会脱离集群', '有成员每次重启都会脱离集群'],
    what: [
      '`--force-new-cluster` 会从它的成员列表中删除其他所有成员，于是它作为单成员集群运行，' +
        '而其他成员仍在继续运行。',
    ],
    check: [
      {
        text: '查看它记录了多少个成员。',
        command: 'etcdctl --endpoints={endpoint} member list -w table',
      },
    ],
    fix: [
      { text: '删除 `--force-new-cluster`。它只应在灾难恢复时使用一次。' },
      {
        text:
          '如果你是用该参数来恢复集群，请保留该成员的数据。如果其他成员一直在脱离它运行，' +
          '应保留的多半是它们的数据。',
      },
    ],
  },
  'config-loopback-listener': {
    title: ['{member} 只在回环地址上接受其他成员的连接', '有成员只在回环地址上接受其他成员的连接'],
    what: [
      '它公布的是 {advertised}，监听的却是 {listening}，因此其他成员会收到 `connection ' +
        'refused`。',
    ],
    doubt: UNIT_MAY_SET_IT,
    check: [LIST_SOCKETS, REQUEST_PEER_URL],
    fix: [{ text: '将 `--listen-peer-urls` 设为本机的 IP 地址或 `0.0.0.0`，端口为 {port}。' }],
  },
  'config-peer-port': {
    title: ['{member} 没有监听它公布的 peer 端口', '有成员没有监听它公布的 peer 端口'],
    what: ['它公布的是 {advertised}，监听的却是 {listening}，因此其他成员无法连接它。'],
    doubt: '如果该成员前面有代理或端口转发，这样的配置也能工作。另一个成员的日志可以确认这一点。',
    check: [LIST_SOCKETS, REQUEST_PEER_URL],
    fix: [{ text: '在 `--listen-peer-urls` 中使用端口 {port}。' }],
  },
  'config-local-peer-url': {
    title: ['{member} 公布的 peer URL 只有它自己能访问', '有成员公布的 peer URL 只有它自己能访问'],
    what: ['在另一台机器或另一个容器中，{advertised} 指向的是那台机器或那个容器自己。'],
    check: [REQUEST_PEER_URL],
    fix: [
      {
        text:
          '在 `--initial-advertise-peer-urls` 和每个成员的 `--initial-cluster` ' +
          '中使用机器的地址或服务名。',
      },
    ],
  },
  'config-unknown-service': {
    title: ['{member} 的主机名 {host} 无法被其他成员解析', 'peer URL 中的主机名不对应任何服务'],
    what: ['Compose 文件中没有名为 {host} 的服务、容器或别名。'],
    check: [{ text: '在其他成员的日志中查找 `no such host` 或 `server misbehaving`。' }],
    fix: [
      {
        text:
          '把 {host} 添加为 {service} 的网络别名，或者在首次启动前把它的 peer URL 改为使用 ' +
          '{service}。',
      },
    ],
  },
  'config-too-few-replicas': {
    title: ['StatefulSet {name} 的副本数不足以构成多数派', 'StatefulSet 的副本数不足以构成多数派'],
    what: [
      '`--initial-cluster` 列出了 {size} 个成员，选出领导者需要 {quorum} 个，但 `replicas` ' +
        '是 {count}。',
    ],
    check: [{ text: '查看有多少个 Pod 在运行。', command: 'kubectl get statefulset {name}' }],
    fix: [
      {
        text: '运行列表中的所有成员。',
        command: 'kubectl scale statefulset {name} --replicas={size}',
      },
    ],
  },
};
