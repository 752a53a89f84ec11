/** Returns the inspector messages, which load with the inspectors instead of the page. */

import { chineseInspect } from '#web/i18n/zh-CN/cluster/inspect.ts';
import { englishInspect, type InspectMessages } from '#web/i18n/en/cluster/inspect.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

export function useInspectMessages(): InspectMessages {
  return useAppState((state) => state.language) === 'zh' ? chineseInspect : englishInspect;
}
