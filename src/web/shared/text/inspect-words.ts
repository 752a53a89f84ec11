/** The words of the inspectors: loaded with them, not with the page. */

import { chineseInspect } from '#web/i18n/zh-CN/cluster/inspect.ts';
import { englishInspect, type InspectWords } from '#web/i18n/en/cluster/inspect.ts';
import { useView } from '#web/shared/hooks/playground-context.ts';

export function useInspectWords(): InspectWords {
  return useView((state) => state.language) === 'zh' ? chineseInspect : englishInspect;
}
