import type { RuleAdvice } from '#analysis/findings/advice.ts';
import { CHECK_OTHERS_HEALTH } from '#analysis/findings/advice/zh-CN/checks.ts';
import {
  CHECK_KERNEL_LOG,
  LIST_FILES,
  RECOVERED,
} from '#analysis/findings/advice/zh-CN/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const KEEP_THE_WAL =
  '不要为了启动而删除或修改 WAL 文件，否则该成员会忘记自己投过的票和确认过的条目。';

export const wal: RuleAdvice = {
  'wal-checksum': {
    title: titles('{member} 的预写日志（WAL）已损坏。'),
    what: [
      'WAL 中有一条记录与校验和不符。etcd 只能修复不完整的最后一条记录，因此拒绝启动。',
      KEEP_THE_WAL,
      ...RECOVERED,
    ],
    check: [LIST_FILES, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [],
  },
  'wal-record': {
    title: titles('{member} 的预写日志（WAL）已损坏。'),
    what: [
      'WAL 中有一条记录被截断或无法解码。这通常发生在断电或磁盘写满之后。',
      KEEP_THE_WAL,
      ...RECOVERED,
    ],
    check: [LIST_FILES, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [
      {
        text:
          '如果错误是“max entry size limit exceeded”，请先复制数据目录，再尝试最新的补丁版本，' +
          '它能修复不完整的最后一条记录。',
      },
    ],
  },
  'snap-file': {
    title: titles('{member} 的一个 Raft 快照文件已损坏。'),
    what: [
      'etcd 无法使用 `{path}`。',
      '它会改用较旧的快照，但前提是 WAL 中还保留着该快照之后的全部条目。',
      ...RECOVERED,
    ],
    check: [LIST_FILES, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [{ text: '如果该成员能够启动，数据就不需要修复。只有无法启动时，才替换它。' }],
  },
  'wal-incomplete': {
    title: titles('{member} 的预写日志（WAL）缺少一部分。'),
    what: [
      'WAL 为空、有缺口，或者与快照文件不匹配，etcd 无法重建 Raft 日志。',
      '`member/wal` 或 `member/snap` 中的文件很可能被删除、截断，' + '或者混入了其他副本的文件。',
      ...RECOVERED,
    ],
    check: [
      LIST_FILES,
      { text: '如果使用了 `--wal-dir`，确认它没有改变并且已挂载。' },
      CHECK_OTHERS_HEALTH,
    ],
    fix: [{ text: '如果文件只是被移走了，请停止 etcd 并把它们放回原处。' }],
  },
  'wal-unreadable': {
    title: titles('{member} 的预写日志（WAL）已损坏。'),
    what: ['etcd 既无法读取也无法修复 WAL，因此拒绝启动。', KEEP_THE_WAL, ...RECOVERED],
    check: [LIST_FILES, CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [],
  },
  'wal-truncated': {
    title: titles('{member} 的预写日志（WAL）被截断了。'),
    what: [
      'etcd 删除了 WAL 末尾不完整的记录，但它已经确认过的条目也丢失了。',
      '领导者认为日志已到索引 {commit}，但日志只到 {lastIndex}。',
      ...RECOVERED,
    ],
    check: [
      { text: '确认磁盘、控制器和虚拟化层都遵守 fsync。' },
      CHECK_KERNEL_LOG,
      CHECK_OTHERS_HEALTH,
    ],
    fix: [],
  },
};
