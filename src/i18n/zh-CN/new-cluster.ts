/** 新集群的选项。 */

import type { englishNewCluster } from '#i18n/en/new-cluster.ts';

export const messages: typeof englishNewCluster = {
  more: '更多设置',
  changeMembers: '改为添加或移除成员',
  profile: 'etcd 版本',
  snapshotCount: '快照间隔（条目数）',
  snapshotDefault: '与 etcd 相同',
  latency: '网络延迟',
  preVote: 'PreVote：先预投票，确认能当选再增加任期',
  checkQuorum: 'CheckQuorum：领导者收不到多数派的响应就退位',
  enableV2: 'v2 API（--enable-v2）',
  async: '异步存储：磁盘慢时不拖住 Raft 循环',
};
