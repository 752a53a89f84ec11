/** Handlers that highlight an item's causes and effects while it is hovered. */

import { useEffect, useRef } from 'react';
import type { Selection } from '#protocol/selection.ts';
import { useActions } from '#web/shared/hooks/playground-context.ts';

export interface HoverHandlers {
  readonly onPointerEnter: () => void;
  readonly onPointerLeave: () => void;
}

export function useHoverHighlight(selection: Selection | undefined): HoverHandlers {
  const { point } = useActions();
  const rests = useRef(false);
  // An element that unmounts under the pointer never fires `pointerleave`.
  useEffect(
    () => () => {
      if (rests.current) point(undefined);
    },
    [point],
  );
  return {
    onPointerEnter: () => {
      rests.current = true;
      point(selection);
    },
    onPointerLeave: () => {
      rests.current = false;
      point(undefined);
    },
  };
}
