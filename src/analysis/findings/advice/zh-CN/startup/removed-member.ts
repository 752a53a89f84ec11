import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { LIST_MEMBERS } from '#analysis/findings/advice/zh-CN/checks.ts';
import { RECOVERED } from '#analysis/findings/advice/zh-CN/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const STOP_IF_INTENDED: Step = {
  text: '如果移除是有意的，请在那台机器上停止并禁用 etcd；否则重新添加它。',
};

export const removedMember: RuleAdvice = {
  'removed-member-started': {
    title: titles('{member} 已被移出集群，却仍在被启动。'),
    what: ['集群不会再接受已移除的 ID，因此该成员每次启动后都会立即退出。', ...RECOVERED],
    doubt:
      '按计划移除成员时，它也会记录一次这条消息。' +
      '它自最近一次启动以来的日志可以说明它是否被重启过。',
    check: [
      LIST_MEMBERS,
      { text: '查明是谁移除了它。有些 Helm chart 和 operator 会在 Pod 停止时移除成员。' },
    ],
    fix: [STOP_IF_INTENDED],
  },
  'removed-member-no-id': {
    title: titles('{member} 可能已被移出集群。'),
    what: [
      'Bitnami 的启动脚本找到了旧数据，却没有找到成员 ID，因此在启动 etcd 之前就退出了。',
      '该 chart 可能会在 Pod 停止时移除成员。',
      ...RECOVERED,
    ],
    doubt:
      '如果脚本没能保存 ID，或者连不上其他成员，也会找不到 ID。' +
      '成员列表可以说明该成员是否仍在集群中。',
    check: [LIST_MEMBERS],
    fix: [
      {
        text:
          '如果列表中有该成员，请保留它的数据。如果数据目录中的 `member_id` 文件为空，' +
          '把列表中的 ID 写进去，然后重启 Pod。',
      },
      { text: '只有列表中没有该成员时，才重新添加它。' },
    ],
  },
  'removed-member-rejected': {
    title: titles('{member} 已被移出集群，却仍在连接集群。'),
    what: ['其余成员拒绝了它的消息。它很可能正带着旧数据被反复重启。'],
    doubt: '移除成员后的几秒内出现这些日志是正常的。被移除成员的日志可以说明它是否在反复启动。',
    check: [LIST_MEMBERS],
    fix: [STOP_IF_INTENDED],
  },
};
