/** Sentences that several steps share. */

/** Follows any advice to restart or defragment a member that may be working. */
export const KEEP_QUORUM = '只有其余成员仍能构成多数派时，才可以中断正常工作的成员。';

export const NOT_COMPARED = '用户和角色没有参与比较，请在修复后检查。';

export const SCRATCH_NEEDS =
  '比较最多需要数据库大小 8 倍的内存，以及 5 倍再加 300 MB 的磁盘空间。这会删除已有的 ' +
  '`etcd-compare`。新目录将存放所有键和值，修复后请删除它。';

export const ORDINARY_RESULTS =
  '根据结果决定下一步。`identical`：请继续，因为所有键都相同。`later changes`：请继续，因' +
  '为较新的值和过期的租约都是正常现象。`missing keys`：即使不确定也请继续，因为删除键是正' +
  '常现象，该成员的副本仍会保留，而用它重建会丢弃之后的所有写入。';

export const UNOPENED = '数据库无法打开：请继续，因为它无法用于重建。';

export const SNAPSHOT_MEMORY = '发送快照的成员需要几百 MB 的空闲内存。';
