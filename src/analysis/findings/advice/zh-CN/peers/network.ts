/** Advice for peers that cannot be reached. */

import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import {
  CHECK_HEALTH,
  CHECK_STATUS,
  LIST_MEMBERS,
} from '#analysis/findings/advice/zh-CN/checks.ts';

const REPORTERS = '{reporters} 无法与它通信。';

const PEERS = '日志中的错误涉及 {peers}。';

const SINCE = '从 {since} 起，日志中出现了 {count} 次错误。';

const DOUBT =
  '从外部看，成员已停止或机器已关机时的表现与此相同。查看无法访问的成员的日志即可确定。';

const TEST_PORT: Step = {
  text: '从另一个成员所在的机器测试对等端口，再反方向测试一次。',
  command: 'nc -vz -w 3 {host} {port}',
};

const CHECK_LISTENER: Step = {
  text: '在无法访问的机器上，确认 etcd 正在运行并监听其对外公布的对等地址。',
  command: 'ss -ltnp | grep etcd',
};

const OPEN_PORT: Step = {
  text: '在防火墙、安全组和网络策略中，放行所有成员之间发往对等端口（默认 2380）的 TCP 流量。',
};

const LOOK_UP: Step = {
  text: '在报错的机器或容器中解析该名称。',
  command: 'getent hosts {host}',
};

const FIX_DNS: Step = {
  text:
    '更正名称或其 DNS 记录。在 Kubernetes 中，无头 Service 需要设置 ' +
    '`publishNotReadyAddresses: true`，成员才能在就绪之前被解析。',
};

const CHECK_ROUND_TRIP: Step = {
  text: '查看 `etcd_network_peer_round_trip_time_seconds`，并检查成员之间是否丢包。',
};

export const network: RuleAdvice = {
  'peer-dns': {
    title: ['{reporters} 无法解析 {member} 的主机名。', '无法解析对等成员的主机名。'],
    what: ['解析 `{host}` 失败，因此无法发起连接。', PEERS, SINCE],
    doubt:
      '在 Kubernetes 和 Docker 中，容器停止期间其名称同样无法解析。' +
      '查看该对等成员自己的日志即可确定。',
    check: [LOOK_UP, LIST_MEMBERS],
    fix: [FIX_DNS],
  },
  'peer-no-route': {
    title: ['{member} 与对等成员之间没有可用的路由。', '没有通往对等成员的路由。'],
    what: ['可能是机器已关机、地址已改变，或防火墙拒绝了数据包。', REPORTERS, PEERS, SINCE],
    doubt: DOUBT,
    check: [TEST_PORT, CHECK_LISTENER],
    fix: [
      {
        text: '如果机器已关机，请启动它。',
      },
      OPEN_PORT,
    ],
  },
  'peer-timeout': {
    title: ['{member} 与对等成员之间的连接超时。', '与对等成员的连接超时。'],
    what: ['数据包没有得到响应，可能是被防火墙丢弃，或发生了网络分区。', REPORTERS, PEERS, SINCE],
    doubt: DOUBT,
    check: [TEST_PORT, CHECK_LISTENER],
    fix: [
      OPEN_PORT,
      {
        text: '如果链路中断，请修复它。之后成员会自动追上进度。',
      },
    ],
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
    check: [CHECK_LISTENER, TEST_PORT, LIST_MEMBERS],
    fix: [
      {
        text: '如果那里的 etcd 已停止，请查看其日志末尾，然后重新启动。',
      },
      {
        text: '让 `--listen-peer-urls` 覆盖对外公布的地址和端口。其他机器无法访问 `localhost`。',
      },
    ],
  },
  partition: {
    title: ['{member} 与集群的多数派断开了连接。', '有成员与集群的多数派断开了连接。'],
    what: [
      '它在没有领导者的情况下继续运行，而另一侧有领导者。在此期间它无法处理写入和线性一致读。',
      '从 {since} 起，它发起了 {count} 次选举，均未成功。',
      '分区持续了约 {duration}。',
    ],
    check: [
      {
        text: '查看该机器当时是否有链路、路由或防火墙变更。',
        command: 'journalctl -k',
      },
      CHECK_HEALTH,
    ],
    fix: [
      {
        text: '如果链路仍然中断，请修复它。之后成员会自动追上进度。',
      },
      {
        text: '在 etcd 3.4 中请启用 `--pre-vote`（3.5 起默认启用），以免重新连上的成员触发选举。',
      },
    ],
  },
  'startup-dns': {
    title: ['{member} 启动时无法解析 peer URL。', 'etcd 启动时无法解析 peer URL。'],
    what: [
      '解析 `{host}` 失败了 {count} 次。',
      'etcd 会解析 peer URL 并与 `--initial-cluster` 比较，持续失败就会退出。',
    ],
    check: [LOOK_UP],
    fix: [FIX_DNS],
  },
  'join-unreachable': {
    title: ['{member} 无法访问它要加入的集群。', 'etcd 无法访问它要加入的集群。'],
    what: [
      '设置了 `--initial-cluster-state=existing` 且没有数据时，etcd 会向 ' +
        '`--initial-cluster` 中的对等成员请求成员列表，但没有任何成员响应。',
    ],
    doubt: DOUBT,
    check: [TEST_PORT, CHECK_LISTENER],
    fix: [
      {
        text: '先启动现有成员，并更正 `--initial-cluster` 中它们的 URL。',
      },
      OPEN_PORT,
      {
        text: '只有在集群从未创建过时，才用 `--initial-cluster-state=new` 启动所有成员。',
        warning: '这会创建一个空集群。如果集群以前有数据，请不要这样做。',
      },
    ],
  },
  'peer-latency': {
    title: ['到 {member} 的往返时间过长。', '到对等成员的往返时间过长。'],
    what: ['健康探测的耗时最高达到 {worst}。选举超时应至少为往返时间的十倍。'],
    doubt: 'CPU 不足的对等成员也会响应迟缓。查看它自己的日志并用 `ping` 测试即可确定。',
    check: [CHECK_ROUND_TRIP],
    fix: [
      {
        text: '消除网络拥塞，或把成员部署得更近。',
      },
      {
        text:
          '如果这种延迟是预期的，请在所有成员上把 `--heartbeat-interval` 设为接近往返时间，' +
          '并调大 `--election-timeout`。',
      },
    ],
  },
  'peer-disconnected': {
    title: [
      '连接已断开，{member} 收发的 Raft 消息被丢弃。',
      '与对等成员的连接已断开，Raft 消息被丢弃。',
    ],
    what: [
      'etcd 归咎于缓冲区已满，但 `remote-peer-active` 为 false。缓冲区被填满是因为无法连接该成员，' +
        '增加带宽无济于事。',
      SINCE,
    ],
    doubt: '该成员可能已停止，也可能网络不通。查看它自己的日志即可确定。',
    check: [
      CHECK_STATUS,
      { text: '在这份日志中搜索 `prober detected unhealthy status`，其中给出了原因。' },
    ],
    fix: [
      { text: '启动该成员，或修复通往它的网络。它会自动追上进度。' },
      { text: '只有它的机器已永久丢失时，才替换该成员。' },
    ],
  },
  'peer-overloaded': {
    title: ['缓冲区已满，{member} 收发的 Raft 消息被丢弃。', '缓冲区已满，Raft 消息被丢弃。'],
    what: ['消息产生的速度超过了链路或对等成员的接收速度。Raft 会重试，但该成员会落后。', SINCE],
    doubt: '对等成员已停止、被暂停或磁盘缓慢时，缓冲区同样会被填满。查看该成员自己的日志即可确定。',
    check: [CHECK_ROUND_TRIP, CHECK_STATUS],
    fix: [
      {
        text: '为对等流量提供更多带宽，或使其优先于客户端流量，并减少大量或突发的写入。',
      },
    ],
  },
};
