/** Steps that the advice for status output shares. */

import type { Step } from '#analysis/findings/advice.ts';

export const RAISE_QUOTA: Step = {
  text:
    '如果机器的内存和磁盘空间有富余，' +
    '可以调大每个成员的 `--quota-backend-bytes` 并逐个重启。etcd 建议不超过 8 GiB。' +
    '已触发的告警仍需手动解除。',
};

export const CHECK_IN_USE: Step = {
  text: '比较 `dbSize` 和 `dbSizeInUse`，两者之差就是碎片整理能释放的空间。',
  command: 'etcdctl --endpoints={endpoints} endpoint status -w json',
};

export const AUTO_COMPACT: Step = {
  text:
    '除非有 Kubernetes 这样的客户端负责压缩历史，否则请设置 ' + '`--auto-compaction-retention`。',
};

export const CHECK_EACH_LIST: Step = {
  text: '分别向每个端点查询成员列表。同一个集群在各处给出的列表相同。',
  command: 'etcdctl --endpoints={endpoint} member list -w table',
};

export const CHECK_PEER_PORT: Step = {
  text:
    '在另一个成员的机器上测试该成员的 peer URL，再反向测试。如果启用了 TLS，' + '请带上对等证书。',
  command: 'curl {peerUrl}/version',
};

export const CHECK_DISK_LOAD: Step = {
  text: '查看磁盘是否已经饱和，以及哪些进程在使用它。',
  command: 'iostat -x 1 5; pidstat -d 1 5',
};

export const FASTER_DISK: Step = {
  text: '给 etcd 单独配一块 SSD，或者把其他负载移出它的磁盘。',
};
