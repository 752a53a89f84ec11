/** Advice for members that crash, are stopped, or fail to replace their database. */

import { titles, type AreaText } from '#analysis/findings/advice.ts';
import { KEEP_QUORUM } from '#i18n/zh-CN/advice/cautions.ts';
import { LATER_START } from '#i18n/zh-CN/advice/shared.ts';

const OMITTED = '输入中还有 {omitted} 条致命消息。';

export const crashes: AreaText<'crashes'> = {
  'memory-killed': {
    title: titles('{member} 因内存耗尽被杀死。'),
    what: [
      '机器的内存耗尽，或者容器或服务达到了内存上限。etcd 自己无法记录这种情况。',
      ...LATER_START,
    ],
  },
  'memory-exhausted': {
    title: titles('{member} 无法分配内存。'),
    what: [
      '操作系统拒绝分配更多内存。etcd 会映射整个数据库，' +
        '因此 `ulimit -v` 或 32 位系统也可能导致这个问题。',
      ...LATER_START,
    ],
  },
  'memory-victim-unknown': {
    title: titles('{member} 申请内存时，内存已耗尽。'),
    what: ['机器或容器已没有可用内存，因此内核开始选择要杀死的进程。', ...LATER_START],
    doubt: '被杀死的可能是其他进程。内核日志中的 `Killed process` 一行会给出它的名称。',
  },
  'files-exhausted': {
    title: titles('{member} 打开的文件过多。'),
    what: [
      '每个连接都需要一个文件描述符。描述符用尽后，etcd 无法接受连接，' +
        '并会在打不开数据文件时退出。',
      ...LATER_START,
    ],
  },
  'files-nearly-exhausted': {
    title: titles('{member} 打开的文件数接近上限。'),
    what: [
      '它使用了 {limit} 个文件描述符中的 {used} 个。',
      'etcd 在达到 80% 时发出警告。达到上限后，它将无法接受连接。',
      ...LATER_START,
    ],
  },
  'stopped-repeatedly': {
    title: titles('{member} 反复被外部停止。'),
    what: [
      '日志显示它在成功启动后被信号停止了 {count} 次。',
      '最近一次停止发生在 {lastStop}。',
      '收到信号前，它最长运行了 {longest}。',
      '在 Kubernetes 中，kubelet 会在探针失败或重建 Pod 沙箱时这样做。',
    ],
    doubt:
      '多次有意的重启看起来也是这样。' +
      '提供 etcd 以及 kubelet 或 systemd 同一时段的日志即可确定。',
    steps: {
      readKubeletLog: '在 kubelet 或管理 etcd 的其他程序的日志中查找原因。',
      compareDrivers:
        '在 Kubernetes 节点上，比较 containerd 和 kubelet 的 cgroup 驱动。在新节点上，' +
        '两者不一致是最常见的原因。',
      matchDrivers:
        '如果只有 kubelet 使用 `systemd`，' +
        '在 containerd 的 runc 选项中设置 `SystemdCgroup = true`。' +
        '然后逐个节点重启 containerd 和 kubelet。' +
        KEEP_QUORUM,
      correctProbe: '如果探针失败，检查它的端口、协议和超时时间。保留数据目录。',
    },
  },
  'stopped-by-probe': {
    title: ['kubelet 因探针失败停止了 etcd。'],
    what: ['存活探针或启动探针持续失败时，kubelet 会重启容器。'],
    doubt: '可能是探针配置有误，也可能是 etcd 过慢或缺少多数派。被停止的容器的日志有助于判断。',
    steps: {
      readPreviousLog: '将 `kubectl logs --previous` 和 `kubectl describe pod` 的输出加入输入。',
      relaxProbe: '如果 etcd 当时健康或仍在启动，修正探针的端口、协议或时限。保留数据目录。',
    },
  },
  'stopped-by-timeout': {
    title: titles('{member} 因启动超时被 systemd 停止。'),
    what: ['使用 `Type=notify` 时，systemd 会等待 etcd 加载数据并加入多数派。', ...LATER_START],
    doubt: '可能是其他成员不可达、启动过慢，或通知没有送达 systemd。所有成员的日志有助于判断。',
    steps: {
      startTogether: '如果缺少多数派，同时启动其他成员，并开放成员之间的 peer 端口。保留数据目录。',
      correctUnit:
        '如果 etcd 当时仍在加载数据，调大 `TimeoutStartSec`。' +
        '如果它已在服务客户端，并且由 shell 启动，在该 shell 中使用 `exec`。',
    },
  },
  'crash-seen-by-supervisor': {
    title: titles('{member} 已退出，输入中看不出原因。'),
    what: ['运行 etcd 的程序报告了失败。', ...LATER_START],
    doubt: 'etcd 退出前的最后几行日志可以说明它是自行出错还是被停止的。',
  },
  'member-not-serving': {
    title: ['{member} 已退出或未能完成启动。', '有成员已退出或未能完成启动。'],
    what: ['输入没有显示它在这些行之后为客户端提供服务。'],
    doubt:
      '它可能已被移除或隔离，也可能是其他成员使用了不同的数据。' +
      '请添加所有成员从上次启动之前开始的完整日志。',
    steps: {
      keepData: '查明原因之前，请保留它的数据目录。其中可能有其他成员缺少的写入。',
    },
  },
  'error-fields-missing': {
    title: titles('{member} 记录了一次失败，但日志行不完整。'),
    what: ['这些行缺少说明原因的 `error` 字段。'],
    doubt: '该成员可能已退出或未能启动。请添加完整的日志行，包括消息之后的所有字段。',
  },
  'crash-fatal': {
    title: titles('{member} 因致命错误或 panic 退出。'),
    what: [
      '诊断无法根据这条消息判断原因。它之前的日志和堆栈可能提供更多线索。',
      OMITTED,
      ...LATER_START,
    ],
  },
  'crash-killed': {
    title: titles('{member} 被信号杀死。'),
    what: [
      '它没有正常关闭。SIGKILL 可能来自内存耗尽时的内核、等待超时的管理程序或某个用户。',
      OMITTED,
      ...LATER_START,
    ],
  },
  'crash-of-program': {
    title: ['有程序因致命错误退出或被杀死。'],
    what: [
      '这些日志不能说明 etcd 自身出了故障。如果该程序像 k3s 那样内嵌了 etcd，' +
        '对应的成员也会随之停止。',
      OMITTED,
    ],
    steps: {
      readEarlierLines: '查看这条消息之前的日志，以及它的堆栈（如果有）。',
    },
  },
  'snapshot-not-applied': {
    title: titles('{member} 在加载领导者的快照时崩溃。'),
    what: [
      '落后太多的成员会收到领导者数据库的副本。该成员无法打开或读取这个副本。',
      ...LATER_START,
    ],
  },
  'snapshot-index-mismatch': {
    title: titles('{member} 因快照或条目与其已应用索引不衔接而崩溃。'),
    what: [
      'etcd 宁可停止，也不会跳过或重复应用条目。' +
        '来自不同时间的数据文件或 etcd 的缺陷都可能导致这个问题。',
      ...LATER_START,
    ],
  },
  'snapshot-not-sent': {
    title: ['领导者无法向 {member} 发送快照。', '领导者无法发送快照。'],
    what: ['没有快照，接收方就无法追上进度，而日志中没有随后成功的记录。', '快照大小为 {size}。'],
    doubt: '任一成员重启时，失败一次是正常的。接收方的日志可以说明传输中断的原因。',
    steps: {
      clearPath: '确保接收方有空间存放第二份数据库，且没有探针或代理中断传输。领导者会自动重试。',
    },
  },
  'defrag-failed': {
    title: titles('对 {member} 的碎片整理请求失败。'),
    what: ['碎片整理会写出数据库的第二份副本，期间该成员被阻塞。即使客户端超时，整理也会继续。'],
    steps: {
      checkSpace: '确认磁盘有空间存放副本。',
      retryLonger:
        '如果数据库没有变小，先解决引用的错误，再逐个成员重试。如果是超时，' +
        '给 etcdctl 设置更长的 `--command-timeout`。' +
        KEEP_QUORUM,
    },
  },
};
