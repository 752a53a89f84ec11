/** Returns the messages for explanations, which load with them instead of the page. */

import { englishWhy, type ExplainMessages } from '#i18n/en/why.ts';
import { useNamespace } from '#web/shared/hooks/playground-context.ts';

export function useExplainMessages(): ExplainMessages {
  return useNamespace('why', englishWhy);
}
