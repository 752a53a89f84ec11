/** Sentences that several steps share. */

/** Follows any advice to restart or defragment a member that may be working. */
export const KEEP_QUORUM = '只有其余成员仍能构成多数派时，才可以中断正常工作的成员。';

export const SCRATCH_NEEDS =
  '比较最多需要数据库大小 12 倍的内存，以及 9 倍再加 300 MB 的磁盘空间。这会删除已有的 ' +
  '`etcd-compare`。新目录将存放所有键和值，取回所需的键后请删除它。';

export const SNAPSHOT_MEMORY = '发送快照的成员需要几百 MB 的空闲内存。';

export const NO_SAFE_REPAIR =
  '没有安全的修复方法。请保留每个成员的数据目录和 WAL，以及所有副本和备份。';

export const NO_BACKUP =
  '如果没有这样的备份，请到此为止。只要某个成员的数据库完好且包含你的部分键，即使它较旧，' +
  '也可以改用 `--procedure rebuild-from-member`。否则就' +
  NO_SAFE_REPAIR;
