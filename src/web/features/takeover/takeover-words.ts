/** The words of a member that is taken over: loaded with its panel, not with the page. */

import { chineseTakeover } from '#web/i18n/zh-CN/learning/takeover.ts';
import { englishTakeover, type TakeoverWords } from '#web/i18n/en/learning/takeover.ts';
import { useView } from '#web/shared/hooks/playground-context.ts';

export function useTakeoverWords(): TakeoverWords {
  return useView((state) => state.language) === 'zh' ? chineseTakeover : englishTakeover;
}
