/** Returns the Why tab's messages, which are loaded with the tab instead of the page. */

import { chineseWhy } from '#web/i18n/zh-CN/cluster/why.ts';
import { englishWhy, type ExplainMessages } from '#web/i18n/en/cluster/why.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

export function useExplainMessages(): ExplainMessages {
  return useAppState((state) => state.language) === 'zh' ? chineseWhy : englishWhy;
}
