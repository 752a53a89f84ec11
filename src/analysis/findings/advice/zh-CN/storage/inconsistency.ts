import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { CHECK_STATUS } from '#analysis/findings/advice/zh-CN/checks.ts';
import { RECOVERED } from '#analysis/findings/advice/zh-CN/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const COMPARE_HASHES: Step = {
  text: '比较所有成员在同一修订版本上的哈希值。',
  command: 'etcdctl --endpoints={endpoints} endpoint hashkv --rev={revision} -w table',
};

const UPGRADE: Step = {
  text:
    '修复之后，逐个成员安装最新的补丁版本。' + 'etcd 3.5.0 至 3.5.2 在崩溃后可能出现数据不一致。',
};

const WHICH_MEMBER =
  '日志表明成员之间存在差异，但无法证实受损的是哪一个。比较所有成员的哈希值即可确定。';

export const inconsistency: RuleAdvice = {
  'inconsistent-at-start': {
    title: titles('{member} 的数据与另一个成员不一致。'),
    what: [
      '启动时，它的键在同一修订版本上的哈希值与另一个成员不同，因此它拒绝为客户端提供服务。',
      '只要有一个成员受损，健康的成员也会因此无法启动。',
      ...RECOVERED,
    ],
    doubt: WHICH_MEMBER,
    check: [COMPARE_HASHES, CHECK_STATUS],
    fix: [UPGRADE],
  },
  'hash-mismatch': {
    title: [
      '领导者 {leader} 的数据与多数派不一致。',
      '{member} 的数据与领导者不一致。',
      '各成员的数据不一致。',
    ],
    what: [
      '数据损坏检查发现，同一修订版本上的内容不同。',
      'CORRUPT 告警生效期间，集群会拒绝写入，但读取仍可能返回错误的数据。',
      '领导者是拿其他成员与自己比较，因此受损的领导者会报告健康的成员。',
    ],
    doubt: WHICH_MEMBER,
    check: [
      COMPARE_HASHES,
      CHECK_STATUS,
      {
        text: '查看告警是否仍然存在。告警不一定会指明成员。',
        command: 'etcdctl --endpoints={endpoints} alarm list',
      },
    ],
    fix: [UPGRADE],
  },
};
