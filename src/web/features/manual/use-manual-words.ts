import { useMemo } from 'react';
import { englishManual } from '#i18n/en/manual.ts';
import { englishPicture } from '#i18n/en/picture.ts';
import type { ManualWords } from '#web/features/manual/drawing/message-text.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

export function useManualWords(): ManualWords {
  const page = useMessages();
  const picture = useMessages(englishPicture);
  const manual = useMessages(englishManual);
  return useMemo(() => ({ page, picture, manual }), [page, picture, manual]);
}
