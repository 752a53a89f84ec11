/** Advice for a lost quorum, and for members that belong to different clusters. */

import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { LIST_MEMBERS } from '#analysis/findings/advice/zh-CN/checks.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const OLDER_DATA =
  '{newerMembers} 启动时没有数据，而当时 {olderMembers} 已经有数据，' +
  '因此较早的数据很可能在 {olderMembers} 上。';

const CHOOSE_CLUSTER: Step = {
  text: 'etcd 无法合并集群。请确定要保留哪一方的数据，并把所有客户端指向该集群。',
};

const COMPARE_CLUSTER_IDS: Step = {
  text: '比较各成员报告的 `cluster_id`。',
  command: 'etcdctl --endpoints={endpoints} endpoint status -w json',
};

const COMPARE_REVISIONS: Step = {
  text: '比较各成员的 `revision`。新集群从 1 开始。',
  command: 'etcdctl --endpoints={endpoints} endpoint status -w json',
};

const COMPARE_FLAGS: Step = {
  text:
    '比较所有成员的 `--initial-cluster` 和 `--initial-cluster-token`。' +
    '它们只在数据目录为空的首次启动时生效。',
};

export const cluster: RuleAdvice = {
  'cluster-id-rejected': {
    title: ['{member} 与它的对等成员不属于同一个集群。', '成员的集群 ID 不同，因此互相拒绝。'],
    what: [
      '它的集群 ID 是 {oddCluster}，而 {others} 的是 {mainCluster}。',
      '本地的集群 ID 是 {localCluster}，对方的是 {remoteCluster}。',
      '它启动时使用的令牌是 `{token}`，而不是 `{otherToken}`。',
      '成员会一直沿用首次启动时得到的 ID。如果它用不同的设置初始化、加入时使用了 ' +
        '`--initial-cluster-state=new`，或带有其他集群的数据，ID 就会不同。',
      OLDER_DATA,
    ],
    check: [COMPARE_CLUSTER_IDS, COMPARE_FLAGS, LIST_MEMBERS],
    fix: [
      { text: '如果请求来自旧集群遗留的成员，请停止该成员。' },
      { text: '否则，请确定要保留哪个集群的数据。只修正参数不会改变集群 ID。' },
    ],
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
      '如果它们本来就应当是不同的集群，则没有问题。查看各成员的 `--initial-cluster` ' +
      '设置即可确定。',
    check: [COMPARE_CLUSTER_IDS, COMPARE_FLAGS],
    fix: [CHOOSE_CLUSTER],
  },
  'quorum-lost': {
    title: ['集群在 {recovered} 之前没有多数派可用。', '集群没有多数派可用，无法选出领导者。'],
    what: [
      '选出领导者需要 {size} 个投票成员中的 {quorum} 个。',
      '从 {since} 起，{peer} 发起了 {count} 次选举，均未成功。',
      '{missing} 没有响应。',
      '没有领导者时，写入和线性一致读都会失败。',
    ],
    doubt: '其他成员可能在没有该成员的情况下仍构成多数派。查看它们的日志即可确定。',
    check: [
      {
        text: '检查哪些成员在运行。与 `endpoint health` 不同，该命令不需要多数派。',
        command: 'etcdctl --endpoints={endpoints} endpoint status -w table',
      },
      {
        text: '查看每个失联成员的日志末尾。',
      },
    ],
    fix: [
      {
        text:
          '用原有数据启动失联的成员，或修复通往它们的网络。多数派恢复连通后，集群会自动恢复；' +
          '在此之前无法添加或移除成员。',
      },
    ],
  },
  'restarted-alone': {
    title: titles('{member} 丢失了数据，现在作为一个独立的空集群运行。'),
    what: [
      '它启动时没有数据，而 `--initial-cluster` 只列出了它自己，因此它新建了一个集群，' +
        '没有加入其他成员。',
      '这次启动发生在 {emptyAt} UTC。',
      '它看起来很健康，也接受写入，甚至可能沿用原来的集群 ID，' + '但它的客户端看不到任何旧的键。',
    ],
    check: [COMPARE_REVISIONS],
    fix: [
      {
        text:
          '请立即停止该成员的客户端，例如同一节点上的 Kubernetes API 服务器。修正参数没有用，' +
          '因为 etcd 有了数据之后就会忽略它们。',
      },
    ],
  },
  'restarted-empty': {
    title: titles('{member} 在数据损坏或丢失后启动了一个新的空集群。'),
    what: [
      '它没有找到数据，于是重新引导了集群。它可能看起来很健康，但没有任何旧的键。',
      '这次启动发生在 {emptyAt} UTC。',
    ],
    doubt: '如果其他成员保留了数据，它可能已经从它们那里获得了副本。查看它们的日志即可确定。',
    check: [COMPARE_REVISIONS],
    fix: [
      {
        text:
          '如果这不是有意的，请立即停止它的客户端，并保留所有旧的数据目录。' +
          '如果其他成员仍有数据，请先把它们的日志加入诊断，再考虑恢复。',
      },
    ],
  },
};
