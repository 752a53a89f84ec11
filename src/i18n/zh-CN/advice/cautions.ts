/** Sentences that several steps share. */

/** Follows any advice to restart or defragment a member that may be working. */
export const KEEP_QUORUM = '只有其余成员仍能构成多数派时，才可以中断正常工作的成员。';

export const SCRATCH_NEEDS =
  '比较最多需要数据库大小 12 倍的内存，以及 9 倍再加 300 MB 的磁盘空间。这会删除已有的 ' +
  '`etcd-compare`。新目录将存放所有键和值，取回所需的键后请删除它。';

export const SNAPSHOT_MEMORY = '发送快照的成员需要几百 MB 的空闲内存。';
