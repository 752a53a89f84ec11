/** Returns the inspector messages, which load with the inspectors instead of the page. */

import { englishInspect, type InspectMessages } from '#i18n/en/inspect.ts';
import { useNamespace } from '#web/shared/hooks/playground-context.ts';

export function useInspectMessages(): InspectMessages {
  return useNamespace('inspect', englishInspect);
}
