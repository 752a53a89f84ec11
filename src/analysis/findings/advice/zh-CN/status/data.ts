import type { RuleAdvice } from '#analysis/findings/advice.ts';
import {
  AUTO_COMPACT,
  CHECK_EACH_LIST,
  CHECK_IN_USE,
  RAISE_QUOTA,
} from '#analysis/findings/advice/zh-CN/status/steps.ts';

export const data: RuleAdvice = {
  'status-corrupt-alarm': {
    title: [
      '成员之间的数据不一致，CORRUPT 告警指向 {member}。',
      '成员之间的数据不一致，etcd 已触发 CORRUPT 告警。',
    ],
    what: [
      '损坏检查发现同一修订版本的哈希值不同。',
      'CORRUPT 告警生效期间，集群会拒绝写入，但读取仍可能返回错误的数据。',
    ],
    doubt: '如果受损的是领导者，告警可能指向健康的成员。比较所有成员的哈希值即可确定。',
    check: [
      {
        text: '比较同一修订版本的哈希值。与多数派不同的成员就是受损的成员。',
        command: 'etcdctl --endpoints={endpoints} endpoint hashkv --rev={revision} -w table',
      },
    ],
    fix: [],
  },
  'status-nospace-alarm': {
    title: [
      '{member} 的数据库达到了配额，集群因此拒绝写入。',
      '数据库达到了配额，集群因此拒绝写入。',
    ],
    what: [
      'NOSPACE 告警只允许读取和删除，在手动解除之前一直生效。',
      '数据库占用 {size}。',
      '其中 {inUse} 正在使用。',
      '配额为 {quota}。',
    ],
    check: [CHECK_IN_USE],
    fix: [RAISE_QUOTA, AUTO_COMPACT],
  },
  'status-at-quota': {
    title: ['{member} 的数据库已用掉至少 95% 的配额。', '数据库已用掉至少 95% 的配额。'],
    what: [
      '数据库占用 {size}。',
      '其中 {inUse} 正在使用。',
      '配额为 {quota}。',
      '达到配额时，etcd 会触发 NOSPACE 告警，整个集群将拒绝写入。',
    ],
    check: [
      {
        text: '查看告警是否已经触发。',
        command: 'etcdctl --endpoints={endpoints} alarm list',
      },
      CHECK_IN_USE,
    ],
    fix: [RAISE_QUOTA, AUTO_COMPACT],
  },
  'status-separate-clusters': {
    title: ['这些成员分属 {count} 个独立的集群。', '这些成员分属不同的集群。'],
    what: [
      '它们报告的集群 ID 或成员列表不同，因此写入其中一个的数据永远不会到达其他成员。',
      '成员首次启动时 `--initial-cluster` 没有列出其他成员，就会出现这种情况。',
    ],
    doubt:
      '这些输出来自不同的命令。如果它们本就针对不同的集群，或者其间恢复过集群，请忽略此项。' +
      '对所有端点运行一次 `endpoint status -w json` 即可确定。',
    check: [CHECK_EACH_LIST],
    fix: [],
  },
  'status-several-leaders': {
    title: [
      '{count} 个成员都自称领导者，说明它们是各自独立的集群。',
      '多个成员都自称领导者，说明它们是各自独立的集群。',
    ],
    what: [
      '一个集群在每个任期内至多有一个领导者。',
      '成员首次启动时如果 `--initial-cluster` 没有列出其他成员，' +
        '它就会自成一个集群并担任领导者。',
    ],
    doubt:
      '也可能是 etcdctl 运行期间领导者发生了变更，或者同一个成员有多个地址。' +
      '查看每个端点的成员列表即可确定。',
    check: [CHECK_EACH_LIST],
    fix: [],
  },
};
