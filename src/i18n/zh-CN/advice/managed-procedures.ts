/** The sentences of the steps in `findings/procedures/managed-steps.ts`. */

export const managedSteps = {
  confirmWorkloads:
    '确认列表中有你自己的命名空间，且创建时间没有变。否则其他成员可能是以空数据启动的：' +
    '请到此为止，改用拥有数据的成员重建集群。',
  confirmWorkloadsLost:
    '在每个控制平面节点上执行该命令。如果过半的节点都能列出你自己的命名空间，说明集群可用：' +
    '除非你想回滚数据，否则请到此为止。',
  saveOnRancher: '在健康的 server 节点上保存快照。成功之后才能继续。',
  stopOnRancher: '停止待修复的 server 节点，包括其中的 etcd。',
  copyOnRancher: '复制它的数据和令牌。请保留副本，直到确认工作负载无误。',
  deleteNode: {
    text: '在健康的 server 节点上删除已停止的节点，这会同时移除它的 etcd 成员。',
    warning: '成员被移除后，不能再带着旧数据重新加入。每次只替换一个节点。',
  },
  setServer:
    '在已停止节点的设置中删除 `cluster-init`，' +
    '并把 `server` 和 `token` 设为健康节点的 URL 和令牌，否则它会启动一个空集群。',
  moveAsideOnRancher: {
    text: '把它的数据库移到一旁。',
    warning: '它的本地快照也会一起移走。',
  },
  startOnRancher: '启动该节点，它随后会加入集群。',
  rebuildOnRancher: {
    text:
      '只对拥有数据的那一个节点按照该页面操作，使用 `--cluster-reset`，但不指定恢复路径。' +
      '之后其他节点移走各自的数据库，再重新加入。',
    warning: '所选节点中没有的写入都会丢失。',
  },
  restoreOnRancher: {
    text:
      '按照该页面，用 `--cluster-reset-restore-path` 只在一个节点上恢复快照。' +
      '之后其他节点移走各自的数据库，再重新加入。',
    warning: '快照之后的所有写入都会丢失。',
  },
  confirmOnTalos:
    '确认该成员没有响应或报告错误，而其余成员构成多数派且有领导者，否则请到此为止。' +
    '所有控制平面节点的地址之间用逗号分隔。',
  confirmFullOnTalos:
    '确认有数据库已接近配额或报告 NOSPACE，否则请到此为止。' +
    '所有控制平面节点的地址之间用逗号分隔，其中任一有响应的就是 `<healthy-node>`。',
  findOnTalos: '从多数派中的节点查出待修复成员的 ID。该成员的地址就是 `<node-to-repair>`。',
  saveOnTalos: '保存快照。成功之后才能继续。',
  copyOnTalos: '复制待修复节点的 etcd 数据。请保留副本，直到确认工作负载无误。',
  removeOnTalos: {
    text: '如果列表中有该成员，移除它。',
    warning: '成员被移除后，不能再带着旧数据重新加入。切勿移除健康成员的 ID。',
  },
  resetOnTalos: {
    text: '重置该节点，它随后会重启并加入集群。不要对它执行 bootstrap，那样会创建一个空集群。',
    warning: '这会清除 `/var` 下的所有内容，包括本地卷。如果不带这些参数，它会抹掉磁盘并关机。',
  },
  rebuildOnTalos: {
    text:
      '从拥有数据的那份副本中取出 `member/snap/db`，按照该页面操作。' +
      '该流程会重置控制平面节点，再用 `--recover-skip-hash-check` 只引导其中一个。',
    warning: '该文件中没有的写入都会丢失，这些节点上 `/var` 下的其他内容也会丢失。',
  },
  restoreOnTalos: {
    text: '用最新的快照按照该页面操作。该流程会重置控制平面节点，再只引导其中一个。',
    warning: '快照之后的所有写入都会丢失，这些节点上 `/var` 下的其他内容也会丢失。',
  },
  reclaimOnTalos: '按照该页面对各成员做碎片整理并解除告警。',
  checkTalos:
    '确认列出的每个成员报告的领导者相同、没有错误，并且不是学习者。只有这样，' +
    '三个及以上成员的集群才能容忍一个成员故障。',
  confirmOnOpenShift: '确认输出显示该成员不健康，而其他成员可用，否则请到此为止。',
  saveOnOpenShift: '在健康的控制平面节点上，以 root 身份把备份保存到一个新目录。',
  copyOnOpenShift:
    '在待修复的节点上，以 root 身份复制它的 etcd 数据。请保留副本，直到确认工作负载无误。',
  replaceOnOpenShift: {
    text: '按照该页面操作，并切换到所用的版本。',
    warning: '该成员将失去自己的数据副本。每次只替换一个成员。',
  },
  rebuildOnOpenShift: {
    text: '如果所用版本支持，请按照该页面，在拥有数据的节点上恢复多数派。',
    warning: '所选节点中没有的写入都会丢失。',
  },
  restoreOnOpenShift: {
    text: '按照该页面把集群恢复到以前的状态，并切换到所用的版本。',
    warning: '备份之后的所有写入都会丢失。',
  },
  reclaimOnOpenShift: '按照该页面操作，并切换到所用的版本。',
  checkOpenShift: '确认所有成员都可用，没有不健康的成员。只有这样，集群才能容忍一个成员故障。',
  confirmWithController:
    '查看哪些成员有响应。如果全部健康，请到此为止。如果多数派有领导者，就不需要恢复。' +
    '任一有响应的成员的地址就是 `<healthy-endpoint>`。',
  saveVolumes: '备份每个成员的卷。请保留这些副本，直到应用确认数据无误。',
  followController: {
    text:
      '按照所用 chart、Operator 或发行版的文档操作；如果是 Bitnami 的 chart，请参阅该页面。' +
      '不要手动修改集群参数，那样可能会启动一个空集群。',
    warning: '删除卷会使成员失去数据，恢复快照会丢失快照之后的所有写入。',
  },
};
