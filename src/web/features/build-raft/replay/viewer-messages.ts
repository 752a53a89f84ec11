/** Returns the messages of the replay and the live cluster, which load with them. */

import { englishRunViewer, type RunViewerMessages } from '#i18n/en/run-viewer.ts';
import { useNamespace } from '#web/shared/hooks/playground-context.ts';

export function useViewerMessages(): RunViewerMessages {
  return useNamespace('runViewer', englishRunViewer);
}
