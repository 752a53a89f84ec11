/** Checks that the advice of several rules shares. */

import type { Step } from '#analysis/findings/advice.ts';

export const CHECK_STATUS: Step = {
  text: '比较各成员的领导者、Raft 索引和数据库大小。',
  command: 'etcdctl --endpoints={endpoints} endpoint status -w table',
};

export const CHECK_HEALTH: Step = {
  text: '检查哪些成员能够提交请求。',
  command: 'etcdctl --endpoints={endpoints} endpoint health',
};

export const CHECK_OTHERS_HEALTH: Step = {
  text: '检查其他成员是否健康，能否构成多数派。如果 TLS 参数不对，健康的成员也会显示为故障。',
  command: 'etcdctl --endpoints={otherEndpoints} endpoint health',
};

export const LIST_MEMBERS: Step = {
  text: '列出集群中登记的成员及其 peer URL。从 etcd 3.5 起，该命令需要多数派。',
  command: 'etcdctl --endpoints={otherEndpoints} member list -w table',
};
