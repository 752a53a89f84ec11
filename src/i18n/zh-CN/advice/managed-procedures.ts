/** The sentences of the steps in `findings/procedures/managed-steps.ts`. */

import {
  KEEP_QUORUM,
  NO_BACKUP,
  SCRATCH_NEEDS,
  SNAPSHOT_MEMORY,
} from '#i18n/zh-CN/advice/cautions.ts';

export const managedSteps = {
  confirmWorkloads: {
    text: '列出命名空间。',
    expect:
      '列表中有你自己的命名空间，且创建时间没有变。否则其他成员可能是以空数据启动的：' +
      '除非你已决定保留它们的数据，否则请到此为止，改用 `--procedure rebuild-from-member`。' +
      '旧的命名空间不能证明最近的写入还在。',
  },
  confirmWorkloadsLost: {
    text: '在每个控制平面节点上列出命名空间。',
    expect:
      '命令失败，或者没有你自己的命名空间。如果过半的节点都能列出，说明集群可用：' +
      '除非你已决定替换它的数据，否则请到此为止。',
  },
  gatherCopies: {
    text:
      '把每份副本放到控制平面之外的同一台机器上，以免成员因内存不足而被杀死。该机器需要有 ' +
      'Bash，以及与所用版本一致的 etcd、etcdctl 和 etcdutl。在那里对每份副本各做一次比较。',
    expect: '每份副本中包含 `member` 的目录就是 `<member-data-dir>`。',
  },
  takeSavedSnapshot: {
    text: '把刚才保存的快照也放到那里，其中是要保留的数据。',
    expect: '解压后的文件就是 `<snapshot-file>`。',
  },
  makeScratchThere: { text: '在那里创建用于比较的目录。', warning: SCRATCH_NEEDS },
  chooseNode: {
    text: '选择要保留其数据的节点。优先选择提供服务到最后，且没有被恢复、重置或回滚过的节点。',
    expect:
      '它的副本中的 `member/snap/db` 就是 `<database-copy>`。' +
      '如果所有节点的数据库都已损坏，请改用 `--procedure restore-backup`。',
  },
  chooseBackup: {
    text: '选择最新的可用快照，以及用于恢复它的一个节点。',
    expect: '解压后的文件就是 `<snapshot-file>`。' + NO_BACKUP,
  },
  saveOnRancher: {
    text: '在健康的 server 节点上保存快照。' + SNAPSHOT_MEMORY,
    expect: '输出显示快照已保存，否则请到此为止。',
  },
  stopOnK3s: {
    text: '停止待修复的 server 节点，包括其中的 etcd。',
    expect: '该命令没有输出。',
  },
  stopOnRke2: {
    text: '在待修复的 server 节点上停止服务。',
    expect: '该命令没有输出。',
    warning:
      'etcd Pod 可能仍在运行，在它写入期间复制的副本可能无法使用。' +
      '`rke2-killall.sh` 能停止它，但也会终止该节点上的其他所有 Pod，可能导致它们丢失数据。',
  },
  copyOnRancher: {
    text: '复制它的数据和令牌。请保留副本，直到确认工作负载无误。',
    expect: '该命令没有输出。',
  },
  deleteNode: {
    text: '在健康的 server 节点上删除已停止的节点，这会同时移除它的 etcd 成员。',
    expect: '输出显示节点已删除。',
    warning: '成员被移除后，不能再带着旧数据重新加入。每次只替换一个节点。',
  },
  resetOnRancher: {
    text: '按照该页面卸载已停止的节点。如果改用新机器，可以跳过。',
    expect: '即将加入的机器上没有 etcd 数据。',
    warning:
      '卸载会终止该节点的 Pod，并删除它的配置、快照和本地卷。' +
      '副本不包含这些卷和 `/etc/rancher`，请先保存它们。',
  },
  joinOnRancher: {
    text: '按照该页面，把这台机器作为新增的 server 节点加入。',
    expect: '该节点变为 Ready。',
    warning: '如果设置中没有 `server`，它会启动一个空集群。原来的第一个节点也是如此。',
  },
  unsetServer: {
    text: '只在所选节点上，从设置中删除 `server`。',
    expect: '配置文件和环境变量中都没有该设置，否则重置会被拒绝。',
  },
  setServer: {
    text: '在其他每个 server 节点上，把 `server` 和 `token` 设为所选节点的 URL 和令牌。',
    expect: '每个节点都有这两项设置，且没有 `cluster-init`。',
    warning: '第一个节点通常没有 `server`，数据库被删除后它会启动一个空集群。',
  },
  rebuildOnRancher: {
    text: '按照该页面在所选节点上重置集群，不恢复快照。',
    expect: 'Kubernetes API 恢复响应。',
    warning: '所选节点中没有的写入都会丢失。',
  },
  restoreOnRancher: {
    text: '按照该页面在所选节点上恢复快照。',
    expect: 'Kubernetes API 恢复响应。',
    warning: '快照之后的所有写入都会丢失。',
  },
  confirmOnTalos: {
    text: '查看所有控制平面节点的状态，地址之间用逗号分隔。',
    expect:
      '该成员没有响应或报告错误，而其余成员构成多数派且有领导者，否则请到此为止。' +
      '如果无法启动这样的多数派，请改用 `--procedure rebuild-from-member`。',
  },
  confirmFullOnTalos: {
    text: '查看所有控制平面节点的状态，地址之间用逗号分隔。',
    expect:
      '有数据库已接近配额或报告 NOSPACE，否则请到此为止。' +
      '任一有响应的节点就是 `<healthy-node>`。',
  },
  findOnTalos: {
    text: '从多数派中的节点列出成员。',
    expect: '待修复成员所在的行显示它的 ID，PEER URLS 列中的地址就是 `<node-to-repair>`。',
  },
  saveOnTalos: {
    text: '保存快照。' + SNAPSHOT_MEMORY,
    expect: '输出显示快照已保存，否则请到此为止。',
  },
  copyOnTalos: {
    text: '复制待修复节点的 etcd 数据。请保留副本，直到确认工作负载无误。',
    expect: '除非该节点已丢失数据，否则副本中应有 `member/snap/db`。',
  },
  removeOnTalos: {
    text: '如果列表中有该成员，移除它。',
    expect: '该命令没有输出。',
    warning: '成员被移除后，不能再带着旧数据重新加入。切勿移除健康成员的 ID。',
  },
  resetOnTalos: {
    text:
      '在该页面（切换到所用的版本）中找到 “Prepare control plane nodes”，只对 ' +
      '`<node-to-repair>` 执行其中的 `talosctl reset` 命令。其余步骤用于恢复整个集群，' +
      '请不要执行。',
    expect: '节点重启后加入集群。不要对它执行 bootstrap，那样会创建一个空集群。',
    warning:
      '请保留该命令的所有参数，否则重置会抹掉磁盘。切勿清除 `STATE`，其中保存着机器配置。' +
      '清除 `EPHEMERAL` 会删除本地卷。如果节点有 `ETCD` 分区（Talos 1.14 及以上），etcd ' +
      '的数据则位于该分区。',
  },
  rebuildOnTalos: {
    text: '用所选节点副本中的 `member/snap/db`，按照该页面操作，并切换到所用的版本。',
    expect: 'Kubernetes API 恢复响应。',
    warning:
      '该文件中没有的写入都会丢失。清除 `EPHEMERAL` 会删除本地卷。' +
      '如果节点有 `ETCD` 分区（Talos 1.14 及以上），etcd 的数据则位于该分区。',
  },
  restoreOnTalos: {
    text: '用该快照按照该页面操作，并切换到所用的版本。',
    expect: 'Kubernetes API 恢复响应。',
    warning:
      '快照之后的所有写入都会丢失。清除 `EPHEMERAL` 会删除本地卷。' +
      '如果节点有 `ETCD` 分区（Talos 1.14 及以上），etcd 的数据则位于该分区。',
  },
  reclaimOnTalos: {
    text: '按照该页面对各成员做碎片整理并解除告警。' + KEEP_QUORUM,
    expect: '每个数据库都明显低于配额，否则告警会再次出现。',
  },
  checkTalos: {
    text: '检查各成员。',
    expect:
      '列出的每个成员报告的领导者相同、没有错误，并且不是学习者。只有这样，' +
      '三个及以上成员的集群才能容忍一个成员故障。',
  },
  confirmOnOpenShift: {
    text: '查看各成员的状态。',
    expect:
      '该成员不健康，而其他成员可用，否则请到此为止。失去多数派时 `oc` 没有响应，' +
      '需要改用 `--procedure rebuild-from-member`。',
  },
  saveOnOpenShift: {
    text: '在健康的控制平面节点上，以 root 身份把备份保存到一个新目录。' + SNAPSHOT_MEMORY,
    expect:
      '输出显示备份已保存。如果脚本因某个 Operator 正在更新而中止，请在目录前加上 `--force`，' +
      '此时备份中的静态 Pod 资源可能不一致。',
  },
  copyOnOpenShift: {
    text: '在待修复的节点上，以 root 身份复制它的 etcd 数据。请保留副本，直到确认工作负载无误。',
    expect: '该命令没有输出。',
  },
  replaceOnOpenShift: {
    text: '按照该页面操作，并切换到所用的版本。',
    expect: '该节点上运行着新的 etcd Pod。',
    warning: '该成员将失去自己的数据副本。每次只替换一个成员。',
  },
  rebuildOnOpenShift: {
    text: '如果所用版本支持，请按照该页面，在所选节点上恢复多数派。',
    expect: 'Kubernetes API 恢复响应。',
    warning: '所选节点中没有的写入都会丢失。',
  },
  restoreOnOpenShift: {
    text: '按照该页面把集群恢复到以前的状态，并切换到所用的版本。',
    expect: 'Kubernetes API 恢复响应。',
    warning: '备份之后的所有写入都会丢失。',
  },
  reclaimOnOpenShift: {
    text: '按照该页面操作，并切换到所用的版本。' + KEEP_QUORUM,
    expect: '每个数据库都明显低于配额，否则告警会再次出现。',
  },
  checkOpenShift: {
    text: '检查各成员。',
    expect: '所有成员都可用，没有不健康的成员。只有这样，集群才能容忍一个成员故障。',
  },
  confirmWithController: {
    text: '查看哪些成员有响应。任一有响应的成员的地址就是 `<healthy-endpoint>`。',
    expect: '至少有一个成员故障。如果全部健康，请到此为止。如果多数派有领导者，就不需要恢复。',
  },
  saveVolumes: {
    text: '备份每个成员的卷。请保留这些副本，直到应用确认数据无误。',
    expect: '每个成员都有一份副本，且保存在该卷之外。',
  },
  followController: {
    text:
      '按照所用 chart、Operator 或发行版的文档操作；如果是 Bitnami 的 chart，请参阅该页面。' +
      '不要手动修改集群参数，那样可能会启动一个空集群。',
    expect: '所有成员恢复运行。',
    warning:
      '各成员的数据尚未比较。删除卷会丢失该成员独有的写入，恢复快照会丢失快照之后的所有写入。',
  },
};
