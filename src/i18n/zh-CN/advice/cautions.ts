/** Sentences that several steps share. */

/** Follows any advice to restart or defragment a member that may be working. */
export const KEEP_QUORUM = '只有其余成员仍能构成多数派时，才可以中断正常工作的成员。';

export const NOT_COMPARED = '用户和角色没有参与比较，请在修复后检查。';
