import type { RuleAdvice } from '#analysis/findings/advice.ts';
import { dataLoss } from '#analysis/findings/advice/zh-CN/storage/data-loss.ts';
import { database } from '#analysis/findings/advice/zh-CN/storage/database.ts';
import { fileSystem } from '#analysis/findings/advice/zh-CN/storage/file-system.ts';
import { inconsistency } from '#analysis/findings/advice/zh-CN/storage/inconsistency.ts';
import { wal } from '#analysis/findings/advice/zh-CN/storage/wal.ts';

export const storage: RuleAdvice = {
  ...dataLoss,
  ...database,
  ...wal,
  ...fileSystem,
  ...inconsistency,
};
