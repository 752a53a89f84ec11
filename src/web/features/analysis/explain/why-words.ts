/** The words of the why panel: loaded with it, not with the page. */

import { chineseWhy } from '#web/i18n/zh-CN/cluster/why.ts';
import { englishWhy, type WhyWords } from '#web/i18n/en/cluster/why.ts';
import { useView } from '#web/shared/hooks/playground-context.ts';

export function useWhyWords(): WhyWords {
  return useView((state) => state.language) === 'zh' ? chineseWhy : englishWhy;
}
