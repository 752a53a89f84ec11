import type { Advice, RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { CHECK_OTHERS_HEALTH } from '#analysis/findings/advice/zh-CN/checks.ts';
import {
  CHECK_KERNEL_LOG,
  LIST_FILES,
  RECOVERED,
} from '#analysis/findings/advice/zh-CN/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const USUAL_REASONS =
  '常见原因是存储不遵守 fsync 时发生断电、磁盘故障，或者在 etcd 运行时复制了文件。';

const CHECK_FILE: Step = {
  text: '停止 etcd 后，用 `bbolt` 工具检查该文件。该工具需要单独安装。',
  command: 'bbolt check {dataDir}/member/snap/db',
};

const TEMPORARY_COPY: Advice = {
  title: titles('{member} 在数据的临时副本上崩溃了。'),
  what: [
    'k3s 和 RKE2 启动时会复制数据目录，并在副本上运行一个临时的 etcd。' +
      '如果复制时 etcd 正在运行，即使原数据完好，副本也可能损坏。',
    ...RECOVERED,
  ],
  doubt: '只有在这台机器上没有其他 etcd 运行时仍然崩溃，才说明原数据已损坏。',
  check: [CHECK_KERNEL_LOG],
  fix: [
    {
      text:
        '请先重启 k3s 或 RKE2 服务。如果再次崩溃，请重启机器，这也会停止遗留的 etcd Pod。' +
        '只要能启动，就不需要修复。',
    },
  ],
};

export const database: RuleAdvice = {
  'db-header': {
    title: titles('{member} 的数据库文件已损坏。'),
    what: [
      '`member/snap/db` 太短，或者没有有效的元数据页，etcd 无法打开它。',
      USUAL_REASONS,
      ...RECOVERED,
    ],
    check: [LIST_FILES, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [],
  },
  'db-pages': {
    title: titles('{member} 的数据库文件已损坏。'),
    what: [
      '存储引擎 bbolt 在 `member/snap/db` 中发现了无效的页。重启无法修复。',
      USUAL_REASONS,
      ...RECOVERED,
    ],
    check: [CHECK_FILE, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [],
  },
  'db-behind-snapshot': {
    title: titles('{member} 的数据库缺失，或者比它最近的快照还旧。'),
    what: [
      '`member/snap/db` 缺少该成员已经应用过的修改，etcd 无法从 WAL 重建这些修改。',
      '它最近的快照位于索引 {index}。',
      '常见原因是断电，或者在 etcd 运行时删除、复制了文件。',
      ...RECOVERED,
    ],
    check: [LIST_FILES, CHECK_OTHERS_HEALTH],
    fix: [],
  },
  'db-fault': {
    title: titles('{member} 的数据库文件被截断或已损坏。'),
    what: [
      'etcd 访问 `member/snap/db` 的某一页时崩溃，该页超出了文件范围或无法读取。',
      USUAL_REASONS,
      ...RECOVERED,
    ],
    check: [CHECK_FILE, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [],
  },
  'db-crash': {
    title: titles('{member} 的数据库文件很可能已损坏。'),
    what: ['etcd 的崩溃方式符合 `member/snap/db` 中存在无效页的特征。', ...RECOVERED],
    doubt:
      '程序缺陷或内存故障也会导致同样的崩溃。如果下一次启动的日志中出现相同的堆栈，' +
      '就说明文件已损坏。',
    check: [CHECK_FILE, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [{ text: '重启该成员。如果能正常运行，且 `bbolt check` 没有报错，就不需要修复。' }],
  },
  'db-contents': {
    title: titles('{member} 的数据库文件很可能已损坏。'),
    what: ['etcd 发现数据库中有记录缺失或无效。', ...RECOVERED],
    doubt:
      '旧版本的缺陷也会导致其中一些错误。如果下一次启动的日志中出现相同的错误，' +
      '就说明文件已损坏。',
    check: [CHECK_FILE, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [{ text: '安装最新的补丁版本，再重启该成员。' }],
  },
  'db-not-opened': {
    title: titles('{member} 无法打开数据库文件。'),
    what: ['这条 panic 没有给出原因。最常见的原因是 `member/snap/db` 损坏。', ...RECOVERED],
    doubt:
      '权限错误或内存不足也会导致同样的 panic。请补充它前面的那行日志，其中的 `error` ' +
      '字段给出了原因。',
    check: [LIST_FILES, CHECK_FILE],
    fix: [{ text: '在替换成员或恢复快照之前，请先把写明原因的那行日志加入诊断。' }],
  },
  'db-temporary-copy': TEMPORARY_COPY,
  'wal-temporary-copy': TEMPORARY_COPY,
};
