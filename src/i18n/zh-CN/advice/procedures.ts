/** The sentences of the procedures in `findings/procedures`. */

import type { ProcedureText } from '#analysis/findings/advice.ts';
import { managedSteps } from '#i18n/zh-CN/advice/managed-procedures.ts';

const NAME_TWICE = '如果输出的值中该成员的名称出现了两次，请改正另一项的名称，并重启那个成员。';

export const procedures: ProcedureText = {
  headings: {
    'replace-member': {
      title: '替换成员',
      when: '如果该成员无法用现有数据运行，而其他成员仍构成多数派，请选择此方案。',
    },
    'replace-inconsistent-member': {
      title: '替换数据不一致的成员',
      when: '如果多数派成员的哈希值相同，请选择此方案。',
    },
    'add-member': {
      title: '把成员加入集群',
      when: '如果成员列表中没有该成员，且集群拥有多数派，请选择此方案。',
    },
    'move-member': {
      title: '把成员迁入要保留的集群',
      when:
        '如果各成员已经作为不同的集群运行，且要保留数据的那个集群拥有多数派，请选择此方案。' +
        '每次只迁移一个成员。',
    },
    'readd-learner': {
      title: '移除学习者并重新添加',
      when: '如果成员列表中学习者的 peer URL 有误，或它无法加入集群，请选择此方案。',
    },
    'remove-unstarted-member': {
      title: '移除从未启动的成员',
      when: '如果不打算启动该成员，且集群拥有多数派，请选择此方案。',
    },
    'update-peer-url': {
      title: '修改成员的 peer URL',
      when:
        '只有成员列表中某个投票成员的 URL 已过时，且其他成员构成多数派时，才选择此方案。' +
        '成员有了数据之后，修改 `--initial-cluster` 不会生效。',
    },
    'replay-wal': {
      title: '用 WAL 重建数据库',
      when: '如果该成员从未生成过 Raft 快照，WAL 中就有全部写入，请选择此方案。',
    },
    'rebuild-from-member': {
      title: '用某个成员的数据库重建集群',
      when:
        '如果持有数据的成员已无法恢复多数派，但其中一个的数据库完好，请选择此方案。' +
        '它的数据通常比最近的备份新。',
    },
    'restore-backup': {
      title: '从备份恢复集群',
      when: '只有所有成员的数据库都不可用时，才选择此方案。',
    },
    'reclaim-space': {
      title: '释放数据库空间',
      when: '如果各成员都在运行，而数据库被旧的修订版本或已删除的键占满，请选择此方案。',
    },
    'use-controller': {
      title: '通过控制器修复集群',
      when: '如果该成员无法自动恢复，请选择此方案。',
    },
  },
  platforms: {
    kubeadm: '以下步骤适用于 kubeadm 的静态 Pod，请以 root 身份执行。',
    systemd: '以下步骤适用于 systemd 服务，请以 root 身份执行。',
    compose: '以下步骤适用于 Docker Compose，请以 root 身份在项目目录中执行。',
    unknown:
      '从输入中看不出 etcd 由什么运行。以下步骤不适用于 k3s、RKE2、Talos、OpenShift、' +
      'Helm chart 和 Operator，它们有各自的流程。',
    k3s: '以下步骤适用于使用默认数据目录的 k3s，请以 root 身份执行。',
    rke2:
      '以下步骤适用于使用默认数据目录的 RKE2，请以 root 身份执行。如果集群由 Rancher 管理，' +
      '请改用 Rancher 操作。',
    talos: '以下步骤适用于 Talos。',
    openshift: '这个 etcd 由 OpenShift 的 Operator 管理，常规步骤不适用。',
    controller:
      '这个 etcd 由 StatefulSet、Operator 或 Kubernetes 发行版管理，' + '因此无法给出确切的步骤。',
  },
  tools: {
    kubeadm:
      '请先在节点上安装与所用 etcd 版本一致的 etcdctl 和 etcdutl。' +
      'kubeadm 只在 etcd Pod 中提供它们。',
    compose: '请先在宿主机上安装与所用 etcd 版本一致的 etcdctl 和 etcdutl。',
    k3s: '请先从 etcd 的发行包在 server 节点上安装 etcdctl，k3s 不自带它。',
    rke2: '请先从 etcd 的发行包在 server 节点上安装 etcdctl，RKE2 只在 etcd Pod 中提供它。',
    talos:
      'Talos 没有 shell，请在装有 talosctl 的机器上执行所有命令。' +
      '`<node-address>` 是控制平面节点的地址。' +
      'etcdctl 命令还需要由集群的 etcd CA 签发的客户端证书。',
    openshift:
      'etcdctl 在 Pod 中运行，端点由该 Pod 设定。' +
      '请从 `oc get pods -n openshift-etcd` 中选择一个正在运行的 `<etcd-pod>`。',
    controller: '请在能访问各成员的位置运行 etcdctl，例如正在运行的 etcd Pod 中。',
  },
  notes: {
    member: '这些命令针对 {memberName}，请在它所在的机器上执行。',
    everyNode: '链接页面之前的步骤要在每个控制平面节点上执行。',
    everyMember: '每一步都要用各成员自己的值在所有成员上完成，然后再执行下一步。',
    allEndpoints: '`<all-endpoints>` 是所有成员的客户端 URL，以逗号分隔。',
    auth: '请给每条 etcdctl 命令补上缺少的 TLS 参数；如果启用了认证，再加上 `--user=root`。',
    placeholders: '各步骤会说明如何查到 `<尖括号>` 中的值。',
  },
  steps: {
    findHealthy:
      '选择一个有响应且有领导者的成员，不要选待修复的那个。' +
      '它的地址就是 `<healthy-endpoint>`。',
    findMember: '查出待修复成员的 ID、名称和 peer URL。',
    findRevision: '查出当前的 `revision`。',
    findSharedRevision: '查出当前的 `revision`。如果各成员不同，取最小的。',
    findOddHash:
      '比较哈希值。只修复与多数派不同的成员，即使它是领导者。' +
      '多数派中任一成员的地址就是 `<healthy-endpoint>`。如果没有哈希值一致的多数派，' +
      '请到此为止。',
    chooseCluster:
      '比较各成员的 `cluster_id` 和 `revision`，决定保留哪一方的数据。' +
      '成员较多的集群也可能是空的。要保留的集群中任一成员的地址是 `<healthy-endpoint>`，' +
      '待迁移成员的地址是 `<other-endpoint>`。',
    findLeader: '记下哪个成员是领导者，以及各跟随者的地址和 ID。',
    findInManifest:
      '在该成员的节点上查看它的设置。' +
      '`<member-data-dir>` 是挂载到 `--data-dir` 的那个 `hostPath`。',
    findUnit: '找到该成员的 unit。一台机器上可能运行着不止一个 etcd。',
    findInUnit: '在该成员的机器上，从 unit 文件或它引用的文件中查出成员的名称、peer URL 和目录。',
    findService: '找到该成员对应的服务，以及它的名称和 peer URL。',
    findMounts:
      '在挂载项的 `Source` 之下找到宿主机上的数据目录。如果它不在任何挂载项中，请到此为止，' +
      '因为重建容器会删除数据。',
    findInLog:
      '从该成员最近一次启动的日志中查出它的名称、peer URL 和目录。如果使用容器，' +
      '请换成宿主机上对应的目录。',
    confirmFailed:
      '补上该命令中缺少的成员。确认故障成员没有响应、报告错误、严重落后，' +
      '或使用了其他成员的 ID，否则请到此为止。其余成员必须构成多数派且有领导者，' +
      '其中任一成员的地址就是 `<healthy-endpoint>`。' +
      '如果无法启动这样的多数派，请改用第一个备选方案。',
    confirmDown: '确认该成员仍未恢复。如果它是健康的，请到此为止。',
    confirmKeys:
      '读取一个故障前就存在、且应用不会重新创建的键。如果读不到，' +
      '这些成员可能是以空数据启动的：请到此为止，改用拥有该键的成员重建集群。',
    confirmOutage:
      '停止客户端。通过每个成员的客户端 URL，读取一个故障前就存在、且应用不会重新创建的键。' +
      '如果多数派都能返回该键，说明集群可用：除非你想回滚数据，否则请到此为止。',
    confirmDatabase:
      '列出包含该键的文件。如果没有任何成员列出 `snap/db`，请到此为止。' +
      '列出了 `.wal` 文件的成员也许能从 WAL 重建数据库，否则请从备份恢复。',
    confirmNotListed:
      '确认该成员不在列表中，URL 写错的 `unstarted` 条目也要算上。' +
      '如果它被列为学习者，请到此为止，改为移除它再重新添加。' +
      '如果它被列为投票成员，请到此为止，把该列表和日志一起重新诊断。',
    confirmUnstarted:
      '确认该成员在列表中显示为 `unstarted`，并记下它的 ID。如果它已经启动，请到此为止。',
    confirmLearner:
      '确认该成员的 IS LEARNER 为 true，并记下它的 ID，否则请到此为止。' +
      '`<peer-urls>` 是其他成员能访问到它的 URL，' +
      '它的 `--initial-advertise-peer-urls` 必须与之一致。',
    confirmVoter:
      '确认列表中该成员的 URL 有误，并记下它的 ID。如果 IS LEARNER 为 true，请到此为止，' +
      '改为移除该成员并重新添加：更新后的学习者会显示为投票成员，但永远不会投票。',
    confirmWholeWal:
      '确认没有 `.snap` 文件，且 WAL 从 `0000000000000000-0000000000000000.wal` 开始。' +
      '否则请到此为止，改用其他方案。',
    confirmFull:
      '确认有成员报告 NOSPACE，或其数据库已接近配额、占满磁盘。如果不是这样，' +
      '或有成员报告 CORRUPT，请到此为止。',
    saveSnapshot: '在空间充足的磁盘上保存一份快照。成功之后才能继续。',
    saveOtherCluster: '如果待迁移成员有响应，保存它的数据，并把它的客户端指向要保留的集群。',
    copyWal: '如果该成员有单独的 WAL 目录，把它复制一份。',
    copyData:
      '如果数据目录存在，把它复制一份。副本中可能有其他成员没有的键，' +
      '请一直保留到应用确认数据无误。',
    stopPod: '移走清单文件以停止静态 Pod。即使它一直在崩溃也要这样做，否则 kubelet 会重启它。',
    confirmPodStopped: '至少等待 20 秒让 kubelet 察觉，直到这条命令不再列出容器。',
    startPod: '把清单文件放回原处，kubelet 就会启动 etcd。',
    stopUnit: '停止服务。即使它一直在崩溃也要这样做，成功之后才能继续。',
    startUnit: '启动服务。',
    stopService: '停止容器。即使它一直在崩溃也要这样做。',
    startService: '用当前设置启动容器。',
    stopByHand:
      '停止 etcd，并确保它不会被重启，即使它一直在崩溃也要这样做。请停止它的服务或容器；' +
      '如果是静态 Pod，请把清单文件移出 `/etc/kubernetes/manifests`。',
    confirmStopped: '等到这条命令不再列出该成员。',
    startByHand: '重新启动 etcd。如果是静态 Pod，请把清单文件放回原处。',
    removeMember: {
      text:
        '如果该成员仍在列表中，请移除它。如果刚发生过选举或提示 "unhealthy cluster"，' +
        '请等几秒再试。如果一直失败，请到此为止。',
      warning: '成员被移除后，不能再带着旧数据重新加入。切勿移除健康成员的 ID。',
    },
    removeIfListed: {
      text:
        '如果要保留的集群的成员列表中有待迁移成员的 peer URL，请用该列表中的 ID 移除这一项。' +
        '如果一直失败，请到此为止。',
      warning: '只存在于另一个集群中的键不会进入要保留的集群。请先复制需要的键。',
    },
    addLearner:
      '把该成员添加为学习者，并记下命令输出的 ID 和设置。如果一直提示 "unhealthy cluster" ' +
      '或 "too many learner members"，请先修复宕机的那个成员，再重复这一步。' +
      'etcd 3.3 请去掉该参数并跳过提升。',
    addVoter:
      '添加该成员，并记下命令输出的设置。如果一直提示 "unhealthy cluster"，' +
      '说明还有成员宕机：请先修复它，再重复这一步。新成员会立即计入多数派，' +
      '请尽快完成后面的步骤。',
    configurePod:
      '在 `/etc/kubernetes/etcd.yaml` 中，把 `--initial-cluster` 设为刚才输出的值，' +
      '设置 `--initial-cluster-state=existing`，并删除 `--force-new-cluster`（如果有）。' +
      '沿用旧设置可能会启动一个空集群。' +
      NAME_TWICE,
    configure:
      '在该成员的设置中，把 `--initial-cluster` 设为刚才输出的值，' +
      '设置 `--initial-cluster-state=existing`，' +
      '并删除 `--force-new-cluster` 和服务发现参数（如果有）。' +
      '沿用旧设置可能会启动一个空集群。' +
      NAME_TWICE,
    moveDataAside: {
      text: '如果有旧数据，把它移到一旁。单独设置的 `--wal-dir` 也必须移走。',
      warning: '此后，只有该成员才有的键将只存在于它的旧文件中。',
    },
    moveWalAside: {
      text: '如果该成员有单独的 WAL 目录，把它移到一旁。',
      warning: '该成员将失去自己的 Raft 日志。',
    },
    moveDatabaseAside: {
      text: '只把数据库文件移到一旁。etcd 下次启动时会重新应用整个 WAL。',
      warning: '如果 WAL 也已损坏，etcd 将无法启动。改用其他方案之前，请先把该文件放回原处。',
    },
    promote:
      '把学习者提升为有投票权的成员。它追上进度之前该命令会失败，请重试。' +
      '如果启用了认证，请使用领导者的地址。',
    updatePeerUrl: {
      text: '登记其他成员能够访问到它的 URL。',
      warning: 'ID 或 URL 有误会使正常的成员失联，集群可能因此失去多数派。',
    },
    useNewPeerUrl:
      '让该成员的 `--listen-peer-urls`、`--initial-advertise-peer-urls` 以及 `--initial-cluster` 中它自己的那一项与这个 URL 一致，' +
      '再带着原有数据重启它。',
    proveVoter: '把领导权转移给该成员，以证明它确实能投票。如果一直失败，请替换该成员。',
    chooseDatabase:
      '检查每份副本中的 `member/snap/db`。计数为 0 表示其中没有那个旧键：' +
      '无论修订版本多高都不要选它。在其余完好的文件中选择修订版本最高的一个，' +
      '把它放到每个成员上，作为 `<database-copy>`。',
    chooseSnapshot:
      '检查各份备份，选择最新且完好的一份；如果要撤销升级，备份必须早于升级。' +
      '把这个文件放到每个成员上，作为 `<snapshot-file>`。',
    restoreDatabase: {
      text:
        '恢复该文件。`<initial-cluster>` 是所有待恢复成员的 `name=peer-url`，以逗号分隔。' +
        '所有成员使用同一个新令牌。如果命令不认识某个参数，请换用较新的补丁版本。',
      warning:
        '不在该文件中的写入都会丢失，包括该成员尚未收到或保存的写入，以及写到其他集群的数据。' +
        '它们只保留在副本中。',
    },
    restoreSnapshot: {
      text:
        '恢复快照。`<initial-cluster>` 是所有待恢复成员的 `name=peer-url`，以逗号分隔。' +
        '所有成员使用同一个新令牌。如果命令不认识某个参数，请换用较新的补丁版本。',
      warning: '快照之后的所有写入都会丢失。',
    },
    useRestored:
      '把恢复出的数据放到原位，并从设置中删除 `--force-new-cluster`（如果有）。' +
      '成功之后才能继续，因为没有数据时 etcd 会启动一个空集群。',
    useRestoredWal: '如果该成员有单独的 WAL 目录，把恢复出的 WAL 移到那里。',
    compact: {
      text: '把历史压缩到该修订版本。如果提示已经压缩过，请继续。',
      warning: '所有键的旧版本都会被丢弃，仍需要它们的监听必须重新开始。当前值会保留。',
    },
    defragmentFollowers:
      '逐个对跟随者做碎片整理。其间该成员不处理请求，并且需要能容纳第二份数据的磁盘空间。',
    moveLeader: '把领导权转移给一个跟随者。领导者在碎片整理期间无法为租约续约，租约可能因此过期。',
    defragmentFormerLeader: '对剩下的那个成员做碎片整理。',
    listAlarms: '列出告警。如果其中有 CORRUPT，请到此为止，先诊断该问题。',
    disarm: {
      text: '解除告警。',
      warning:
        '该命令会解除所有告警。如果各成员的哈希值仍不一致，客户端会读到错误的数据并把它写回。',
    },
    compareHashes: '确认所有成员都已列出且哈希值相同，这说明它们的数据一致。',
    checkRestored:
      '确认所有成员的 `cluster_id` 和领导者相同，且 `revision` 不低于所保留的数据。' +
      '其中任一成员的地址就是 `<healthy-endpoint>`。请重启缓存了键的客户端，' +
      '例如 Kubernetes API 服务器。',
    checkTolerance:
      '确认你的每个成员都已启动且健康，peer URL 正确，并且不是学习者。只有这样，' +
      '三个及以上成员的集群才能容忍一个成员故障。',
    ...managedSteps,
  },
};
