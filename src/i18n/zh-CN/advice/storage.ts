/** Advice for lost, damaged or inaccessible data. */

import { titles, type AreaText } from '#analysis/findings/advice.ts';
import { LATER_START } from '#i18n/zh-CN/advice/shared.ts';

const USUAL_REASONS =
  '常见原因是存储不遵守 fsync 时发生断电、磁盘故障，或者在 etcd 运行时复制了文件。';

const WHICH_MEMBER =
  '日志表明成员之间存在差异，但无法证实哪份数据是对的。多数派也不能作为证明，因为它可能是从空数据启动的。' +
  '请加入所有成员从上次启动之前开始的日志。';

const KEEP_THE_WAL =
  '不要为了启动而删除或修改 WAL 文件，否则该成员会忘记自己投过的票和确认过的条目。';

const MAY_BE_RECOVERABLE =
  '{onlyMember} 是唯一的成员，请保留其数据目录的副本：' +
  '损坏记录之前的写入也许仍能从副本中恢复。';

const TEMPORARY_COPY = {
  title: titles('{member} 在数据的临时副本上崩溃了。'),
  what: [
    'k3s 和 RKE2 启动时会复制数据目录，并在副本上运行一个临时的 etcd。' +
      '如果复制时 etcd 正在运行，即使原数据完好，副本也可能损坏。',
    ...LATER_START,
  ],
  doubt: '只有在这台机器上没有其他 etcd 运行时仍然崩溃，才说明原数据已损坏。',
  steps: {
    restartService:
      '请先重启 k3s 或 RKE2 服务。如果再次崩溃，请重启机器，这也会停止遗留的 etcd Pod。' +
      '只要能启动，就不需要修复。',
  },
};

const COUNT_FIRST =
  '然后按 `replace-member` 操作。它会在移除任何数据之前，统计下面两种做法各会丢失多少键。';

export const storage: AreaText<'storage'> = {
  // Lost data
  'majority-started-empty': {
    title: [
      '多数派（{emptied}）在没有数据的情况下启动了。旧数据在 {keepers} 上。',
      '成员中的多数派在没有数据的情况下启动了。',
    ],
    what: [
      '这些成员用原来的 ID 创建了一个空集群。它看起来很健康，也接受写入，但没有任何旧的键。',
      '其中第一个成员启动于 {emptyAt}。',
    ],
    doubt: '输入没有显示其余成员是否还保留着数据。查看它们的日志即可确定。',
    steps: {
      readOldKey: '向 {emptied} 之一读取一个以前存在的键。它应该已经不存在。',
      stopClients: '立即停止客户端，因为它们正在使用这个空集群。',
      keepOldData:
        '在新的领导者覆盖数据之前，停止 {keepers} 上的 etcd 并复制其数据目录。' + COUNT_FIRST,
      keepNewData: {
        text: '要保留集群当前提供的数据，请替换 {keepers}（`replace-member`）。重启客户端之前，先从它的副本中恢复所需的内容。',
        warning: '此后，所有旧的键、用户和角色都只存在于该副本中。',
      },
      rebuildFromOldData: {
        text: '要回到旧数据，请用 {keepers} 的数据库重建集群，即使它的修订版本更低（`rebuild-from-member`）。',
        warning:
          '这会丢失空集群接受的写入。如果 {keepers} 已应用了其中一部分，它的数据就混合了两份历史。',
      },
    },
  },
  'majority-started-stale': {
    title: [
      '多数派（{stale}）用较旧或恢复的数据重启了，其中缺少 {keepers} 已提交的条目。',
      '成员中的多数派用较旧或恢复的数据重启了。',
    ],
    what: [
      '它们选出的领导者的日志止于索引 {lastIndex}，' + '而 {keepers} 已提交到索引 {commit}。',
      'etcd 无法合并这两份历史，修订版本更高也不表示其中一份包含另一份。',
    ],
    steps: {
      readLastKey: '向 {stale} 之一读取故障前最后写入的键。更早的键在两边都存在。',
      stopClients: '立即停止客户端，因为它们正在使用过时的数据。',
      keepNewerData: '停止 {keepers} 上的 etcd 并复制其数据目录。' + COUNT_FIRST,
      chooseMinority: {
        text:
          '要保留故障前的写入，请用 {keepers} 的数据库重建集群，' +
          '即使它的修订版本更低（`rebuild-from-member`）。',
        warning:
          '这会丢失 {stale} 重启后接受的写入。如果 {keepers} 已应用了其中一部分，' +
          '它的数据就混合了两份历史。',
      },
      chooseMajority: {
        text: '要保留集群当前提供的数据，请替换 {keepers}（`replace-member`）。然后重启客户端，包括缓存了键的客户端。',
        warning: '这会丢失只存在于 {keepers} 上的已确认写入。',
      },
    },
  },
  'data-dir-copied': {
    title: [
      '{member} 是用 {owner} 的数据启动的。',
      '{member} 是用另一个成员的数据启动的。',
      '有成员是用另一个成员的数据启动的。',
    ],
    what: [
      '数据目录中含有成员 ID，因此该进程以 {borrowedId} 的身份运行，而集群认为它的地址上是 {memberId}。',
      '复制数据目录既不能修复成员，也不能添加成员。',
    ],
    doubt: '两个成员互换地址时，日志也是这样。查看其他成员的日志即可确定。',
    steps: {
      stopCopy:
        '停止 {member} 上的 etcd，让其他成员继续运行。如果它自己的数据目录还在，请用该目录启动。',
    },
  },
  'data-dir-empty': {
    title: titles('{member} 重新启动时，数据目录是空的。'),
    what: [
      '领导者认为它的日志已到索引 {commit}，但它的日志是新建的。',
      '成员丢失数据后不能再以原来的 ID 加入，因此它发生了 panic。',
      ...LATER_START,
    ],
  },
  'data-dir-older': {
    title: titles('{member} 丢失了已经确认过的日志条目。'),
    what: [
      '领导者认为它的日志已到索引 {commit}，但它的日志只到 {lastIndex}。',
      '数据目录或虚拟机被回滚到旧副本，或者磁盘在断电时丢失了已落盘的写入，都会导致这种情况。',
      ...LATER_START,
    ],
  },
  'already-bootstrapped': {
    title: titles('{member} 没有数据，但集群中已经登记了这个成员。'),
    what: [
      '它没有找到 WAL，于是尝试初始化，但使用同一 peer URL 的成员以前已经启动过。',
      '只把 `--initial-cluster-state` 改为 `existing` 并不安全，' +
        '因为该成员会在没有日志的情况下沿用原来的 ID。',
      ...LATER_START,
    ],
  },
  'files-deleted': {
    title: titles('{member} 的数据目录在运行期间消失了。'),
    what: [
      'etcd 找不到自己的 WAL 或快照目录。它们被删除或移走了，或者所在的卷被卸载了。',
      ...LATER_START,
    ],
    steps: { findCleanupJobs: '检查是否有清理任务涉及该目录，尤其是位于 `/tmp` 下时。' },
  },

  // The database file
  'db-header': {
    title: titles('{member} 的数据库文件已损坏。'),
    what: [
      '`member/snap/db` 太短，或者没有有效的元数据页，etcd 无法打开它。',
      USUAL_REASONS,
      ...LATER_START,
    ],
  },
  'db-pages': {
    title: titles('{member} 的数据库文件已损坏。'),
    what: [
      '存储引擎 bbolt 在 `member/snap/db` 中发现了无效的页。重启无法修复。',
      USUAL_REASONS,
      ...LATER_START,
    ],
  },
  'db-behind-snapshot': {
    title: titles('{member} 的数据库缺失，或者比它最近的快照还旧。'),
    what: [
      '`member/snap/db` 缺少该成员已经应用过的修改，因此 etcd 无法启动。',
      '它最近的快照位于索引 {index}。',
      '常见原因是断电，或者在 etcd 运行时删除、复制了文件。',
      ...LATER_START,
    ],
  },
  'db-fault': {
    title: titles('{member} 的数据库文件被截断或已损坏。'),
    what: [
      'etcd 访问 `member/snap/db` 的某一页时崩溃，该页超出了文件范围或无法读取。',
      USUAL_REASONS,
      ...LATER_START,
    ],
  },
  'db-crash': {
    title: titles('{member} 的数据库文件很可能已损坏。'),
    what: ['etcd 的崩溃方式符合 `member/snap/db` 中存在无效页的特征。', ...LATER_START],
    doubt:
      '程序缺陷或内存故障也会导致同样的崩溃。如果下一次启动的日志中出现相同的堆栈，' +
      '就说明文件已损坏。',
    steps: {
      restartMember: '重启该成员。如果能正常运行，且 `bbolt check` 没有报错，就不需要修复。',
    },
  },
  'db-contents': {
    title: titles('{member} 的数据库文件很可能已损坏。'),
    what: ['etcd 发现数据库中有记录缺失或无效。', ...LATER_START],
    doubt:
      '旧版本的缺陷也会导致其中一些错误。如果下一次启动的日志中出现相同的错误，就说明文件已损坏。',
    steps: { installPatch: '安装最新的补丁版本，再重启该成员。' },
  },
  'db-not-opened': {
    title: titles('{member} 无法打开数据库文件。'),
    what: ['这条 panic 没有给出原因。最常见的原因是 `member/snap/db` 损坏。', ...LATER_START],
    doubt:
      '权限错误或内存不足也会导致同样的 panic。请补充它前面的那行日志，' +
      '其中的 `error` 字段给出了原因。',
    steps: { addReason: '在替换成员或恢复快照之前，请先把写明原因的那行日志加入诊断。' },
  },
  'db-temporary-copy': TEMPORARY_COPY,
  'wal-temporary-copy': TEMPORARY_COPY,

  // The WAL and Raft snapshots
  'wal-checksum': {
    title: titles('{member} 的预写日志（WAL）已损坏。'),
    what: [
      'WAL 中有一条记录与校验和不符。etcd 只能修复不完整的最后一条记录，因此拒绝启动。',
      KEEP_THE_WAL,
      MAY_BE_RECOVERABLE,
      ...LATER_START,
    ],
  },
  'wal-record': {
    title: titles('{member} 的预写日志（WAL）已损坏。'),
    what: [
      'WAL 中有一条记录被截断或无法解码。这通常发生在断电或磁盘写满之后。',
      KEEP_THE_WAL,
      MAY_BE_RECOVERABLE,
      ...LATER_START,
    ],
    steps: {
      installPatch:
        '如果错误是“max entry size limit exceeded”，请先复制数据目录，再尝试最新的补丁版本，' +
        '它能修复不完整的最后一条记录。',
    },
  },
  'snap-file': {
    title: titles('{member} 的一个 Raft 快照文件已损坏。'),
    what: [
      'etcd 无法使用 `{path}`。',
      '它会改用较旧的快照，但前提是 WAL 中还保留着该快照之后的全部条目。',
      ...LATER_START,
    ],
    steps: { tryStarting: '如果该成员能够启动，数据就不需要修复。只有无法启动时，才替换它。' },
  },
  'wal-incomplete': {
    title: titles('{member} 的预写日志（WAL）缺少一部分。'),
    what: [
      'WAL 为空、有缺口，或者与快照文件不匹配，etcd 无法重建 Raft 日志。',
      '`member/wal` 或 `member/snap` 中的文件很可能被删除、截断，或者混入了其他副本的文件。',
      ...LATER_START,
    ],
    steps: {
      checkWalDirectory: '如果使用了 `--wal-dir`，确认它没有改变并且已挂载。',
      putFilesBack: '如果文件只是被移走了，请停止 etcd 并把它们放回原处。',
    },
  },
  'wal-unreadable': {
    title: titles('{member} 的预写日志（WAL）已损坏。'),
    what: [
      'etcd 既无法读取也无法修复 WAL，因此拒绝启动。',
      KEEP_THE_WAL,
      MAY_BE_RECOVERABLE,
      ...LATER_START,
    ],
  },
  'wal-truncated': {
    title: titles('{member} 的预写日志（WAL）被截断了。'),
    what: [
      'etcd 删除了 WAL 末尾不完整的记录，但它已经确认过的条目也丢失了。',
      '领导者认为日志已到索引 {commit}，但日志只到 {lastIndex}。',
      ...LATER_START,
    ],
    steps: { checkFsync: '确认磁盘、控制器和虚拟化层都遵守 fsync。' },
  },

  // The file system
  'disk-full': {
    title: titles('{member} 的磁盘已满。'),
    what: [
      '文件系统拒绝了写入。etcd 无法写入 WAL 或数据库时就会退出。',
      '这与后端配额无关，调高 `--quota-backend-bytes` 没有用。',
      ...LATER_START,
    ],
    steps: {
      checkFreeSpace: '查看剩余空间和 inode。',
      checkUsedSpace: '查看 etcd 占用了多少空间。',
      freeSpace: {
        text: '扩容该卷或移走其他文件，再启动 etcd。每个新的 WAL 文件需要 64 MB。',
        warning: '不要删除 `member/` 下的任何文件，缺少它们该成员就无法启动。',
      },
      useOwnVolume: '为 etcd 使用独立的卷，避免被日志和镜像占满。',
    },
  },
  'disk-io-error': {
    title: titles('{member} 的存储返回了 I/O 错误。'),
    what: ['操作系统无法读写文件。磁盘、文件系统或者与网络存储的连接出现了故障。', ...LATER_START],
    steps: { repairStorage: '修复或重新挂载存储，再启动 etcd。只有发现文件损坏时，才替换该成员。' },
  },
  'read-only-file-system': {
    title: titles('{member} 无法写入，因为文件系统是只读的。'),
    what: ['该卷以只读方式挂载，或者内核在磁盘出错后把它改成了只读。', ...LATER_START],
    steps: {
      checkMountOptions: '查看挂载选项。',
      useWritableVolume:
        '把数据目录放在可写的卷上。在容器中，去掉挂载的 `readOnly` 或 `:ro`。使用 systemd 时，' +
        '把它加入 `ReadWritePaths`。',
      repairFileSystem: {
        text: '如果是磁盘出错，请卸载并修复文件系统。',
        warning: '修复可能丢弃损坏的文件。请先复制数据目录。',
      },
    },
  },
  'key-file-unreadable': {
    title: titles('{member} 没有权限读取私钥或证书。'),
    what: ['运行 etcd 的用户无法打开 `{path}`。', ...LATER_START],
    steps: { changeFileOwner: '把该文件的所有者改为运行 etcd 的用户。不要让所有人都能读取私钥。' },
  },
  'config-file-unreadable': {
    title: titles('{member} 没有权限打开设置中指定的文件。'),
    what: ['运行 etcd 的用户无法打开 `{path}`。', ...LATER_START],
    steps: { grantAccess: '让该用户能够读取配置文件，并能写入 `--log-outputs` 中的文件。' },
  },
  'data-dir-mode': {
    title: titles('{member} 拒绝使用权限不是 0700 的数据目录。'),
    what: ['少数 3.3 和 3.4 版本要求该权限，之后的版本只会记录警告。', ...LATER_START],
    steps: { changeMode: '修改权限，或者安装最新的补丁版本。' },
  },
  'data-dir-denied': {
    title: titles('{member} 没有权限访问数据目录。'),
    what: [
      '操作系统拒绝了对 `{path}` 的访问。',
      '使用新的卷，或者曾以 root 身份运行 etcd、恢复快照之后，经常出现这种情况。',
      ...LATER_START,
    ],
  },
  'data-dir-not-listed': {
    title: titles('{member} 无法读取数据目录。'),
    what: ['etcd 无法列出 `{dataDir}` 的内容。通常是因为该目录属于其他用户。', ...LATER_START],
    doubt: '该路径也可能是文件而不是目录。使用 `--logger=zap` 时，etcd 3.4 的日志会给出原因。',
  },

  // Members whose data differs
  'inconsistent-at-start': {
    title: titles('{member} 的数据与另一个成员不一致。'),
    what: [
      '启动时，它的键在同一修订版本上的哈希值与另一个成员不同，因此它拒绝为客户端提供服务。',
      '只要有一个成员受损，健康的成员也会因此无法启动。',
      ...LATER_START,
    ],
    doubt: WHICH_MEMBER,
  },
  'compaction-ahead': {
    title: ['{member} 的数据很可能落后于其他成员。', '有成员的数据很可能落后于其他成员。'],
    what: [
      '它尚未达到请求的修订版本，因此压缩一再失败。应用了相同条目的成员本应具有相同的修订版本。',
    ],
    doubt:
      '如果每个成员都记录了这个错误，则是客户端请求了错误的修订版本，例如在恢复之后。' +
      '查看所有成员的状态即可确定。',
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
    steps: { listAlarms: '查看告警是否仍然存在。告警不一定会指明成员。' },
  },
};
