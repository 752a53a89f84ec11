import { useMemo } from 'react';
import { englishPicture } from '#i18n/en/picture.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import type { PictureWords } from '#web/features/course/picture/drawing/member-text.ts';

/** Returns the picture's own messages, and the page's for the terms that both use. */
export function usePictureWords(): PictureWords {
  const page = useMessages();
  const picture = useMessages(englishPicture);
  return useMemo(() => ({ page, picture }), [page, picture]);
}
