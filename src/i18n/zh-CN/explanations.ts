import type { ExplanationCatalog } from '#analysis/build-raft/explain/catalog.ts';
import { CAUSES } from '#i18n/zh-CN/explanations/causes.ts';
import { DISK_FACTS, DISK_TITLES } from '#i18n/zh-CN/explanations/disk.ts';
import { EFFICIENCY } from '#i18n/zh-CN/explanations/efficiency.ts';
import { LIVENESS } from '#i18n/zh-CN/explanations/liveness.ts';
import { RULES } from '#i18n/zh-CN/explanations/rules.ts';
import { SNAPSHOT_FACTS, SNAPSHOT_TITLES } from '#i18n/zh-CN/explanations/snapshots.ts';
import { TEST_TITLES } from '#i18n/zh-CN/explanations/tests.ts';
import { VIOLATIONS } from '#i18n/zh-CN/explanations/violations.ts';

export const messages: ExplanationCatalog = {
  rules: RULES,
  facts: { ...VIOLATIONS, ...CAUSES, ...LIVENESS, ...DISK_FACTS, ...SNAPSHOT_FACTS, ...EFFICIENCY },
  tests: { ...TEST_TITLES, ...DISK_TITLES, ...SNAPSHOT_TITLES },
  goTo: {
    vote: '跳到投票',
    election: '跳到选举',
    commit: '跳到提交',
    write: '跳到写入',
    message: '跳到消息',
    crash: '跳到崩溃',
    reply: '跳到响应',
    event: '跳到起因',
  },
  list: (items) => items.join('、'),
  sentenceGap: '',
  period: '。',
};
