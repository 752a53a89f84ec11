/** Returns the takeover messages, which load with the panel instead of the page. */

import { chineseTakeover } from '#web/i18n/zh-CN/learning/takeover.ts';
import { englishTakeover, type TakeoverMessages } from '#web/i18n/en/learning/takeover.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

export function useTakeoverMessages(): TakeoverMessages {
  return useAppState((state) => state.language) === 'zh' ? chineseTakeover : englishTakeover;
}
