/** The sentences of the procedures in `findings/procedures`. */

import type { ProcedureText } from '#analysis/findings/advice.ts';
import {
  KEEP_QUORUM,
  NO_BACKUP,
  NO_SAFE_REPAIR,
  SCRATCH_NEEDS,
} from '#i18n/zh-CN/advice/cautions.ts';
import { managedSteps } from '#i18n/zh-CN/advice/managed-procedures.ts';

const NAMES_ONCE =
  '每个名称只出现一次。如果该成员的名称出现了两次，请改正另一项，等该成员成为健康的投' +
  '票成员后，再重启那个成员。';

const OWN_FAILED =
  '否则请查看 `etcd-compare/own.log`。如果程序被杀死，或者内存、磁盘空间不足，请换一台资' +
  '源更多的机器重新比较。如果日志显示 panic、文件损坏或缺失，说明数据库无法打开：请跳过“' +
  '比较两份键列表”及其之前的步骤。';

const KEY_SOURCE =
  '可以从应用的日志中查找，或使用最新的 Kubernetes 命名空间对应的 ' +
  '`/registry/namespaces/NAME`。';

const NOT_COMPARED = '用户和角色没有参与比较，请在修复后检查。';

const UNPACKED = '输出 `Unpacked`。否则请查看 `etcd-compare/kept.log`';

const ONLY_IN_WAL =
  '如果该成员的数据库无法打开，且列出了 `.wal` 文件，请尝试 `--procedure replay-wal`（已经试过则不必再试）。';

const NO_REPLAY =
  '否则请到此为止：其他成员构成多数派时改用 `--procedure replace-member`，不构成时改用 ' +
  '`--procedure rebuild-from-member`，该方案也可以使用较旧的数据库。';

const IF_COMPACTED = '如果该修订版本已被压缩，请去掉 `--rev`，并且只比较 `revision` 相同的成员。';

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
      when: '如果不打算用列表中的 URL 启动该成员，且集群拥有多数派，请选择此方案。',
    },
    'update-peer-url': {
      title: '修改成员的 peer URL',
      when:
        '只有成员列表中某个投票成员的 URL 已过时，且其他成员构成多数派时，才选择此方案。' +
        '成员有了数据之后，修改 `--initial-cluster` 不会生效。',
    },
    'replay-wal': {
      title: '用 WAL 重建数据库',
      when: '如果该成员从未生成过 Raft 快照，或者它是唯一的成员且数据库比快照旧，请选择此方案。',
    },
    'rebuild-from-member': {
      title: '用某个成员的数据库重建集群',
      when:
        '如果多数派已丢失或缺少你的数据，但某个成员的数据库完好，请选择此方案。' +
        '它的数据通常比最近的备份新。',
    },
    'restore-backup': {
      title: '从备份恢复集群',
      when: '只有所有成员都没有比备份更新的可用数据库时，才选择此方案。',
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
  flags: {
    k3s:
      '如需设置 etcd 参数，' +
      '请以 `NAME=VALUE` 的形式写在 `/etc/rancher/k3s/config.yaml` 的 `etcd-arg` 下，' +
      '然后逐个重启节点。' +
      KEEP_QUORUM,
    rke2:
      '如需设置 etcd 参数，' +
      '请以 `NAME=VALUE` 的形式写在 `/etc/rancher/rke2/config.yaml` 的 `etcd-arg` 下，' +
      '然后逐个重启节点。' +
      KEEP_QUORUM,
    talos:
      '如需设置 etcd 参数，请把它加到机器配置的 `cluster.etcd.extraArgs` 中，' +
      '然后逐个重启节点。' +
      KEEP_QUORUM,
  },
  tools: {
    kubeadm:
      '请先在节点上安装与所用 etcd 版本一致的 etcd、etcdctl 和 etcdutl。' +
      'kubeadm 只在 etcd Pod 中提供它们。',
    compose: '请先在宿主机上安装与所用 etcd 版本一致的 etcd、etcdctl 和 etcdutl。',
    k3s: '请先从 etcd 的发行包在 server 节点上安装 etcdctl，k3s 不自带它。',
    rke2: '请先从 etcd 的发行包在 server 节点上安装 etcdctl，RKE2 只在 etcd Pod 中提供它。',
    talos:
      'Talos 没有 shell，请在装有 talosctl 的机器上执行所有命令。' +
      '`<node-address>` 是控制平面节点的地址。' +
      'etcdctl 和 curl 还需要由集群的 etcd CA 签发的客户端证书。' +
      '`<http-endpoint>` 是节点的客户端 URL，从 Talos 1.14 起端口为 2383。',
    openshift:
      '请在控制平面节点上以 root 身份运行 crictl。失去多数派时 `oc` 无法使用，' +
      '因此请通过 SSH 连接。',
    controller: '请在能访问各成员的位置运行 etcdctl，例如正在运行的 etcd Pod 中。',
  },
  comparison: '数据比较（仅在答案为“是”或“不确定”时执行）',
  notes: {
    member: '这些命令针对 {memberName}，请在它所在的机器上执行。',
    everyNode: '复制数据及其之前的步骤需要在每个控制平面节点上执行。',
    everyMember: '每一步都要用各成员自己的值在所有成员上完成，然后再执行下一步。',
    allEndpoints: '`<all-endpoints>` 是所有成员的客户端 URL，以逗号分隔。',
    auth: '请给每条 etcdctl 命令补上缺少的 TLS 参数；如果启用了认证，再加上 `--user=root`。',
    comeBack: '完成它的最后一步后，请回到这里，执行下面三步哈希检查。',
    placeholders: '各步骤会说明如何查到 `<尖括号>` 中的值。',
  },
  steps: {
    findHealthy:
      '选择一个有响应且有领导者的成员，不要选待修复的那个。' +
      '它的地址就是 `<healthy-endpoint>`。',
    findMember: '查出待修复成员的 ID、名称和 peer URL。',
    findRevision: '查出当前的 `revision`。',
    findSharedRevision: '查出当前的 `revision`。如果各成员不同，取最小的。',
    findOddHash: {
      text: '比较各成员的哈希值。' + IF_COMPACTED,
      expect:
        '多数派的哈希值一致，其中任一成员的地址就是 `<healthy-endpoint>`。' +
        '只修复与之不同的成员，即使它是领导者。命令报错不代表数据不一致，请排除错误后重试。' +
        '如果在 `compact_revision` 相同时仍没有一致的多数派，请到此为止，改用 ' +
        '`--procedure rebuild-from-member`。',
    },
    chooseCluster: {
      text:
        '选择应用当前写入的集群。如果两个都在用或都没在用，请选择拥有故障前最后写入的键的集' +
        '群。后面的步骤会统计每种选择会丢失多少键。以空数据启动的集群没有之前的任何键。',
      expect:
        '各集群的 `cluster_id` 或 `leader` 不同，或其中一个没有响应。所选集群中任一成员的地址是 ' +
        '`<healthy-endpoint>`，待迁移成员的地址是 `<other-endpoint>`。如果所选集群没有多数派，' +
        '请到此为止，改用 `--procedure rebuild-from-member`。',
    },
    findLeader: {
      text: '记下哪个成员是领导者，以及各跟随者的地址和 ID。',
      expect:
        '所有成员都有响应。如果有成员宕机，请先修复它，否则对其他成员做碎片整理期间，' +
        '集群可能失去多数派。',
    },
    findInManifest:
      '在该成员的节点上查看它的设置。' +
      '`<member-data-dir>` 是挂载到 `--data-dir` 的那个 `hostPath`。',
    findUnit: '找到该成员的 unit。一台机器上可能运行着不止一个 etcd。',
    findInUnit:
      '在该成员的机器上，从 unit 文件或它引用的文件中查出成员的名称、peer URL 和目录。' +
      '`<member-data-dir>` 就是它的 `data-dir`。',
    findService: '找到该成员对应的服务，以及它的名称和 peer URL。',
    findMounts:
      '在挂载项的 `Source` 之下找到宿主机上的数据目录。如果它不在任何挂载项中，请到此为止，' +
      '因为重建容器会删除数据。',
    findInLog:
      '从该成员最近一次启动的日志中查出它的名称、peer URL 和目录。`<member-data-dir>` 就是它' +
      '的 `data-dir`。如果使用容器，请换成宿主机上对应的目录。',
    confirmFailed: {
      text:
        '确认该成员没有响应、报告错误、严重落后，或使用了其他成员的 ID，否则请到此为止。' +
        '`--endpoints` 必须列出所有成员。',
      expect:
        '其余成员构成多数派且有领导者。如果无法启动这样的多数派，请改用 ' +
        '`--procedure rebuild-from-member`。',
      hint: '多数派中任一成员的地址就是 `<healthy-endpoint>`。',
    },
    confirmDown: {
      text: '确认该成员仍未恢复。',
      expect: '它处于不健康状态。否则请到此为止。',
    },
    confirmKeys: {
      text: '读取你所知的故障前最后创建的键。' + KEY_SOURCE,
      expect:
        '输出该键。否则请到此为止：这些成员的数据可能为空或较旧。' +
        '控制器的文档可能介绍了如何恢复，但这些步骤中' +
        NO_SAFE_REPAIR,
    },
    confirmOutage: {
      text:
        '通过每个成员的客户端 URL，读取你所知的故障前最后创建的键。请选择应用不会删除或重新创建' +
        '的键。' +
        KEY_SOURCE +
        '如果你是在比较之后转到这里的，请使用比较列出的某个丢失的键。',
      expect:
        '大部分成员报错或没有输出。如果多数派都输出该键，请到此为止，除非它们缺少其他键、' +
        '哈希值不一致，或你想回滚数据。',
    },
    confirmDatabase: {
      text: '列出包含该键的文件。如果所有成员都没有，请一并搜索旧的数据目录。然后按第一种符合的情况处理。',
      outcomes: [
        '有成员列出 `snap/db`：请继续。',
        '有成员列出 `.wal` 文件，且它的 `member/snap` 中没有 `.snap` 文件：请到此为止，对它尝试 ' +
          '`--procedure replay-wal`（已经试过则不必再试）。',
        '换一个较早的键能列出 `snap/db`：请用这个键继续。该数据库较旧，它最后一次保存之后的所有写入都会' +
          '丢失，包括你最后创建的键。',
        '你的任何键都不能列出 `snap/db`：请到此为止，改用 `--procedure restore-backup`。',
      ],
    },
    confirmNoLearner: {
      text: '检查是否还有其他学习者，因为 etcd 默认只允许一个。',
      expect:
        '其他成员的 IS LEARNER 都是 false。否则请到此为止，先用 `etcdctl member promote` ' +
        '提升该学习者，或诊断并修复它。',
    },
    confirmNotListed: {
      text: '在列表中查找该成员。`unstarted` 条目没有名称，请核对 URL。',
      outcomes: [
        '它不在列表中：请继续。',
        '它是学习者：请到此为止，改用 `--procedure readd-learner`。',
        '它是 `unstarted` 的投票成员，且 URL 正确：它已被重新添加，只需把旧数据移到一旁。请继续，' +
          '但跳过添加和提升该成员的步骤。`--initial-cluster` 应列出所有成员的 `name=peer-url`，以逗号分隔。',
        '它是 `unstarted` 的投票成员，但 URL 有误：请到此为止，先使用 ' +
          '`--procedure remove-unstarted-member`，再从头开始。',
        '它是 `started` 的投票成员：请到此为止。如果它有故障，请改用 `--procedure replace-member`。',
      ],
    },
    confirmUnstarted: {
      text: '查出该成员的 ID。',
      expect: '它显示为 `unstarted`。如果它已经启动，请到此为止。',
    },
    confirmLearner: {
      text:
        '查出该成员的 ID。`<peer-urls>` 是其他成员能访问到它的 URL，它的 ' +
        '`--initial-advertise-peer-urls` 必须与之一致。',
      expect: '该成员的 IS LEARNER 为 true。否则请到此为止。',
    },
    confirmVoter: {
      text: '查出该成员的 ID。',
      expect:
        '列表中它的 URL 有误。如果 IS LEARNER 为 true，请到此为止，改用 ' +
        '`--procedure readd-learner`：更新后的学习者会显示为投票成员，但永远不会投票。',
    },
    confirmWholeWal: {
      text: '确认 WAL 包含全部写入。',
      expect:
        '没有 `.snap` 文件，且 WAL 从 `0000000000000000-0000000000000000.wal` 开始。' + NO_REPLAY,
    },
    confirmOnlyMember: '确认它是集群中唯一的成员。' + NO_REPLAY,
    preferReplay:
      '如果集群只有这一个成员，请到此为止，先尝试 `--procedure replay-wal`（已经试过则不必再试）。' +
      '它有可能找回数据库缺少的写入。',
    copyForTrial: {
      text: '再复制一份，用来试验修复。',
      warning: '这会删除已有的 `etcd-compare`。新目录存放所有键和值，修复后请删除它。',
    },
    tryOlderSnapshots: {
      text:
        '试验修复。这条 Bash 命令会从新到旧逐个移走副本中的 `.snap` 文件，直到 `etcd` 能在副本上启动，' +
        '不占用网络端口。请使用与该成员相同的版本。不要添加 TLS 参数或 `--user`。',
      expect:
        '输出移走的每个 `<snap-file>`，以及 `Count`。如果没有 `Count`，请查看 `etcd-compare/own.log` ' +
        '的末尾。如果是找不到 etcd、内存或磁盘空间不足，或者命令中的 600 秒不够用，' +
        '请解决后回到上一步。否则说明 WAL 无法提供这些写入：' +
        '请到此为止，改用 `--procedure rebuild-from-member`，该方案会放弃这些写入。',
      warning: '副本需要的内存与该成员相当，启动可能需要几分钟。',
    },
    confirmRecovered: {
      text:
        '在修复后的副本中查找两个键。`<old-key>` 是你最早的键之一；如果曾从备份恢复，它应在恢复之前写入' +
        '且此后未被修改。`<last-key>` 是你所知的故障前最后创建的键。' +
        KEY_SOURCE,
      outcomes: [
        '两个键都已列出：请继续。',
        '只列出了较早的键：WAL 缺少最后的写入。除非备份中有这些写入，否则请继续。',
        '没有列出较早的键：请到此为止，改用 `--procedure rebuild-from-member`。',
      ],
    },
    moveSnapshotsAside: {
      text: '对每个 `<snap-file>` 运行这条命令，在该成员上把同样的文件移到一旁。',
      warning: '请把更旧的 `.snap` 文件留在原处，etcd 启动时可能需要它们。',
    },
    confirmFull: {
      text: '确认数据库已满。',
      expect:
        '有成员报告 NOSPACE，或其数据库已接近配额、占满磁盘。如果不是这样，或有成员报告 ' +
        'CORRUPT，请到此为止。',
    },
    saveSnapshot: {
      text:
        '保存一份快照，以便出错时恢复。这需要足够的磁盘空间，发送快照的成员还需要几百 MB 的空闲' +
        '内存。',
      expect: '输出 `Snapshot saved` 和文件名。否则请到此为止。',
    },
    dropForceFlag: {
      text:
        '从每个成员（包括健康成员）的设置中删除 `--force-new-cluster` 或 ' +
        '`ETCD_FORCE_NEW_CLUSTER`（如果有）。它会在每次启动时移除其他所有成员。',
      expect: '没有成员会带着该参数重启。对于正在运行的成员，这需要重新加载 unit 或重建容器。',
      warning:
        '修改静态 Pod 或重建容器会重启该成员，在它恢复之前集群可能失去多数派。' +
        '不要改动没有该参数的成员。',
    },
    stopClients: '停止向 etcd 写入的应用。',
    restartClients: '重启应用，包括所有缓存了键的应用，例如 Kubernetes API 服务器。',
    saveOtherCluster:
      '把所有客户端指向要保留的集群。如果待迁移成员在第 1 步中有响应，请保存它的数据；' +
      '否则请跳过这条命令，以免它一直卡住。',
    copyWal: '如果该成员有单独的 WAL 目录，把它复制一份。',
    copyData:
      '如果数据目录存在，把它复制一份。副本中可能有其他成员没有的键，' +
      '请一直保留到应用确认数据无误。',
    stopPod: '移走清单文件以停止静态 Pod。即使它一直在崩溃也要这样做，否则 kubelet 会重启它。',
    confirmPodStopped: {
      text: '至少等待 20 秒让 kubelet 察觉。',
      expect: '不再列出任何容器。',
    },
    startPod: '把清单文件放回原处，kubelet 就会启动 etcd。',
    stopUnit: '停止服务。即使它一直在崩溃也要这样做，成功之后才能继续。',
    startUnit: '启动服务。',
    stopService: '停止容器。即使它一直在崩溃也要这样做。',
    startService: '用当前设置启动容器。',
    stopByHand:
      '停止 etcd，并确保它不会被重启，即使它一直在崩溃也要这样做。请停止它的服务或容器；' +
      '如果是静态 Pod，请把清单文件移出 `/etc/kubernetes/manifests`。',
    confirmStopped: {
      text: '等待 etcd 退出。',
      expect: '不再列出该成员。',
    },
    askHistory:
      '是否有其他成员从备份恢复过、被回滚过或以空数据启动过，或者有任何成员用 ' +
      '`--force-new-cluster` 启动过？如果没有，请继续。如果有或不确定，请先执行列在最后的数据' +
      '比较，因为集群可能缺少该成员的写入。',
    makeScratch: {
      text:
        '在已停止成员的机器上创建用于比较的目录。如果该机器内存不够，或者还运行着可能因内存不足' +
        '而被杀死的正常成员，请换一台机器，并带上两样东西：要保留的快照或数据库，以及数据目录（' +
        '连同 WAL）的副本。在比较的命令中，请改用这些副本的路径。',
      warning: SCRATCH_NEEDS,
    },
    unpackOwn: {
      text:
        '把该成员的数据库解包到该目录。如果它没有 `member` 目录，就没有可丢失的数据：' +
        '请跳到“根据结果决定下一步”，从那里继续。',
      expect: '输出 `Unpacked`。' + OWN_FAILED,
    },
    listOwn: {
      text:
        '列出该成员的键。这条 Bash 命令会在副本上短暂运行 `etcd`，不占用网络端口。请使用与' +
        '该成员相同的版本。不要添加 TLS 参数或 `--user`：命令会在需要时询问 root 的密码。',
      expect: '输出 `Count`。' + OWN_FAILED,
    },
    unpackDatabase: {
      text: '把选定的数据库也解包。如果它就是该成员自己的数据库，比较无法显示它缺少哪些写入。',
      expect: UNPACKED + '，并另选一个文件。',
    },
    unpackSnapshot: {
      text: '把选定的备份也解包。',
      expect: UNPACKED + '，并另选一个文件。',
    },
    unpackSaved: {
      text: '把刚才保存的快照（即 `<saved-snapshot>`）也解包。',
      expect: UNPACKED + '，并重新保存快照。',
    },
    listChosen: {
      text: '用同样的方法列出该文件的键。',
      expect: '输出 `Count`。否则请检查 `etcd-compare/kept.log`、内存和磁盘空间。',
    },
    compareKeys: {
      text: '比较两份键列表。完整输出保存在 `etcd-compare/result.txt` 中。',
      expect:
        '`missing` 标出只有该成员才有的键，`differs` 标出值不同的键，`extra` 标出该成员已删除或从未' +
        '有过的键。`Only in the member` 是 `missing` 和 `differs` 的行数。`Only in the kept data` ' +
        '是放弃原定保留的数据（包括之后的写入）会丢失的键数。压缩之后，该成员带租约的键和被重写的键' +
        '即使已丢失，也不会列出或计入。最后一行是结果。没有输出表示缺少列表。',
    },
    findLastInSaved: {
      text:
        '查找 `<last-key>`，因为键列表不包含只存在于该成员 WAL 中的写入。它是你所知的故障前最后' +
        '创建、且未被删除或重新创建的键。' +
        KEY_SOURCE +
        '如果不知道这样的键，请跳过这一步，以比较结果为准。',
      expect: '列出快照文件。如果只列出了其他文件，说明集群缺少该成员拥有的写入。' + ONLY_IN_WAL,
    },
    findLastInSnapshot: {
      text: '查找最后创建的那个键。键列表不包含只存在于该成员 WAL 中的写入。',
      expect: '列出备份文件。如果只列出了其他文件，说明备份缺少该成员拥有的写入。' + ONLY_IN_WAL,
    },
    acceptCluster: {
      text: '根据结果决定下一步。要继续，请转到“{procedure}”的第 {nextStep} 步。',
      outcomes: [
        '`identical` 或 `later changes`：请继续。较新的值和过期的租约都是正常现象。',
        '`missing keys`：列出的键已被删除或已丢失。如果发生过恢复、回滚、以空数据启动或强制' +
          '启动，请视为丢失，按 `diverged` 处理。否则请继续。',
        '`diverged`：双方都可能有已确认的写入，请比较这两个数字。默认做法是继续，并保留该成员的' +
          '副本。另请保存 `result.txt` 和 `own.txt`（其中的值经过转义），以便重新写入需要的键。' +
          '覆盖 `differs` 键之前，请先检查它的当前值。',
        '如果有键丢失，也可以改用该成员的数据。这会丢弃 `Only in the kept data` 统计的键，' +
          '以及快照之后的所有写入。如果这样做没有损失，或你接受这些损失，请到此为止，改用 ' +
          '`--procedure rebuild-from-member`。',
        '数据库无法打开：请继续，因为它无法用于重建。',
      ],
      expect: NOT_COMPARED,
      warning:
        '继续操作后，`Only in the member` 统计的键和只存在于该成员 WAL 中的写入，将只保留在' +
        '它的副本中。',
    },
    acceptChosen: {
      text: '根据所有成员的结果决定下一步。',
      outcomes: [
        '如果有成员此前仍在接受写入，继续操作会丢弃它们的 `Only in the member` 统计的键。除' +
          '非该数字为 0，或你决定放弃这些键，否则请到此为止：重新启动这些成员和应用，并对其余成员使' +
          '用 `--procedure replace-member`。如果你是因哈希值不一致而转到这里的，则本条不适用，' +
          '因为替换后的成员可能再次不一致。',
        '如果所选文件缺少故障前写入的键，而另一个数据库有这些键，' +
          '请改从 `--procedure rebuild-from-member` 中选择数据库的那一步继续，并选择它。',
        '否则请继续。无法打开的数据库不能用于重建。',
      ],
      expect: NOT_COMPARED,
      warning:
        '双方都可能有已确认的写入。继续会丢弃 `Only in the member` 统计的键；改用该成员的数' +
        '据库会丢弃 `Only in the kept data` 统计的键。只存在于 WAL 中的写入未计入。请保留所有副本。',
    },
    startByHand: '重新启动 etcd。如果是静态 Pod，请把清单文件放回原处。',
    removeMember: {
      text: '如果该成员仍在列表中，请移除它。',
      expect:
        'etcd 报告已移除。如果刚发生过选举或提示 "unhealthy cluster"，请等几秒再试。' +
        '如果一直失败，请到此为止。',
      warning: '成员被移除后，不能再带着旧数据重新加入。切勿移除健康成员的 ID。',
    },
    removeIfListed: {
      text:
        '如果要保留的集群的成员列表中有待迁移成员的 peer URL，请用该列表中的 ID 移除这一项。' +
        '如果一直失败，请到此为止。',
      warning: '只存在于另一个集群中的键不会进入要保留的集群。它们仍保留在该成员的副本中。',
    },
    addLearner: {
      text: '把该成员添加为学习者，这样即使它启动失败，集群也不会失去多数派。',
      expect:
        '输出 `<new-member-id>` 和该成员的设置。如果一直提示 "unhealthy cluster" 或 "too many ' +
        'learner members"，请先修复宕机的成员，或提升另一个学习者。',
    },
    addVoter: {
      text: '添加该成员。',
      expect:
        '输出该成员的设置。如果一直提示 "unhealthy cluster"，说明还有成员宕机：请先修复它，' +
        '再重复这一步。',
      warning: '新成员会立即计入多数派，请尽快完成后面的步骤。',
    },
    configurePod: {
      text:
        '在 `/etc/kubernetes/etcd.yaml` 中，把 `--initial-cluster` 设为刚才输出的值，并设置 ' +
        '`--initial-cluster-state=existing`。',
      expect: NAMES_ONCE,
      warning: '沿用旧设置可能会启动一个空集群。',
    },
    configure: {
      text:
        '在该成员的设置中，把 `--initial-cluster` 设为刚才输出的值，设置 ' +
        '`--initial-cluster-state=existing`，且不使用服务发现参数。',
      expect: NAMES_ONCE,
      warning: '沿用旧设置可能会启动一个空集群。',
    },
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
    promote: {
      text: '把学习者提升为有投票权的成员。如果启用了认证，请使用领导者的地址。',
      expect: 'etcd 报告已提升。学习者追上进度之前该命令会失败，请重试。',
    },
    updatePeerUrl: {
      text: '登记其他成员能够访问到它的 URL。',
      warning: 'ID 或 URL 有误会使正常的成员失联，集群可能因此失去多数派。',
    },
    useNewPeerUrl:
      '让该成员的 `--listen-peer-urls`、`--initial-advertise-peer-urls` 以及 `--initial-cluster` 中它自己的那一项与这个 URL 一致，' +
      '再带着原有数据重启它。',
    proveVoter: {
      text: '把领导权转移给该成员，以证明它确实能投票。',
      expect: 'etcd 报告已转移。如果一直失败，请停止该成员，改用 `--procedure replace-member`。',
    },
    chooseDatabase: {
      text:
        '把每份副本或旧数据目录中的 `member/snap/db` 作为 `<database-copy>` 逐一检查，选出一个数据库。' +
        '如果你不得不使用较早的键，请一并检查最新的备份。',
      expect:
        '不含该键的文件会输出 0。' +
        '完好且包含该键的文件会输出表格。除非已通过比较做出决定，否则选择其中修订版本最高的。' +
        '如果最高的是备份，或换用较早的键后仍没有文件输出表格，请改用 `--procedure restore-backup`。',
      warning:
        '请在恢复后检查键。崩溃之后，文件中匹配到的键可能并未保存完整。' +
        '曾与数据为空或较旧的多数派一起运行的成员，其数据可能混合了两段历史。',
    },
    chooseSnapshot: {
      text: '选择最新且完好的备份作为 `<snapshot-file>`。如果要撤销升级，备份必须早于升级。',
      expect: '输出包含该备份修订版本的表格。' + NO_BACKUP,
    },
    shareChosen: '把所选文件复制到每个成员的机器上。',
    restoreDatabase: {
      text:
        '恢复该文件。`<initial-cluster>` 是所有待恢复成员的 `name=peer-url`，以逗号分隔。' +
        '所有成员使用同一个新令牌。',
      expect: '生成 `restored/member`。如果命令不认识某个参数，请换用较新的补丁版本。',
      warning: '不在该文件中的写入都会丢失，它们只保留在副本中。',
    },
    restoreSnapshot: {
      text:
        '恢复快照。`<initial-cluster>` 是所有待恢复成员的 `name=peer-url`，以逗号分隔。' +
        '所有成员使用同一个新令牌。',
      expect: '生成 `restored/member`。如果命令不认识某个参数，请换用较新的补丁版本。',
      warning: '快照之后的所有写入都会丢失。',
    },
    useRestored: {
      text: '把恢复出的数据放到原位。',
      expect: '没有输出。否则请到此为止：没有数据时 etcd 会启动一个空集群。',
    },
    checkRoom: {
      text: '把各成员的 DB SIZE 与配额（默认为 2 GiB）比较。',
      expect:
        '都低于配额的 80%。否则说明数据库被现有的键占满，告警还会出现。请先调高 etcd 的 ' +
        '`quota-backend-bytes` 并逐个重启成员，或删除一些键后从头再来。' +
        KEEP_QUORUM,
    },
    useRestoredWal: '如果该成员有单独的 WAL 目录，把恢复出的 WAL 移到那里。',
    compact: {
      text: '把历史压缩到该修订版本。如果提示已经压缩过，请继续。',
      warning: '所有键的旧版本都会被丢弃，仍需要它们的监听必须重新开始。当前值会保留。',
    },
    defragmentFollowers:
      '逐个对跟随者做碎片整理。其间该成员不处理请求，并且需要能容纳第二份数据的磁盘空间。',
    moveLeader: '把领导权转移给一个跟随者。领导者在碎片整理期间无法为租约续约，租约可能因此过期。',
    defragmentFormerLeader: '对剩下的那个成员做碎片整理。',
    listAlarms: {
      text: '列出告警。',
      expect: '其中没有 CORRUPT。否则请到此为止，先诊断该问题。',
    },
    disarm: {
      text: '解除告警。',
      warning:
        '该命令会解除所有告警。如果各成员的哈希值仍不一致，客户端会读到错误的数据并把它写回。',
    },
    compareHashes: {
      text: '确认所有成员的数据一致。' + IF_COMPACTED,
      expect: '所有成员都已列出，且哈希值相同。',
    },
    writeTestKey: {
      text: '该成员重新加入后，开始哈希检查。先写入一个测试键，使空闲的集群也有新的修订版本可供比较。',
      expect: '运行中的成员里最小的 `revision` 就是 `<revision>`。',
      warning: '该命令会写入并删除键 `etcd-repair-test`。',
    },
    checkSameData: {
      text: '比较哈希值，因为恢复或强制启动可能使各成员的数据不一致。' + IF_COMPACTED,
      outcomes: [
        '所有运行中的成员的 `hash` 都相同：检查通过。请跳过下面的压缩。',
        '命令报错或 `compact_revision` 不同：数据尚未得到验证，可能有成员缺少键。请重复上一步和这一步。' +
          '如果 `compact_revision` 仍然不同，请执行下一步。如果持续报错，请让集群继续运行，' +
          '并保留所有副本，直到检查通过。',
        '`compact_revision` 相同的成员哈希值却不同：请到此为止，改用 ' +
          '`--procedure rebuild-from-member`，并选择某个保留下来的成员的数据库。',
      ],
    },
    repeatCompaction: {
      text:
        '仅当 `compact_revision` 始终不同时，才以其中最大的作为 `<compact-revision>` 再压缩一次，' +
        '然后重复前两步。',
      expect:
        '此处出现“has been compacted”错误是正常的。之后所有成员的 `compact_revision` 都相同。' +
        '如果某个成员的 `raftAppliedIndex` 与其他成员相同，`revision` 却始终低于 `<compact-revision>`，' +
        '说明它缺少写入。请按哈希值不一致处理，改用 `--procedure rebuild-from-member`。',
      warning:
        '错过这次压缩的成员会丢弃该修订版本之前的历史，仍需要这些历史的监听必须重新开始。当前值会保留。',
    },
    checkRestored: {
      text: '确认各成员组成了同一个集群。',
      expect:
        '所有成员的 `cluster_id` 和领导者相同，且 `revision` 不低于所保留的数据。' +
        '其中任一成员的地址就是 `<healthy-endpoint>`。',
    },
    checkTolerance: {
      text: '检查各成员。',
      expect:
        '每个成员都已启动且健康，peer URL 正确，并且不是学习者。只有这样，' +
        '三个及以上成员的集群才能容忍一个成员故障。',
    },
    ...managedSteps,
  },
};
