/** Returns the takeover messages, which load with the panel instead of the page. */

import { englishTakeover, type TakeoverMessages } from '#i18n/en/takeover.ts';
import { useNamespace } from '#web/shared/hooks/playground-context.ts';

export function useTakeoverMessages(): TakeoverMessages {
  return useNamespace('takeover', englishTakeover);
}
