/** For an element that stands for something: while the pointer rests on it, its causes and effects are shown. */

import { useEffect, useRef } from 'react';
import type { Selection } from '#protocol/selection.ts';
import { useActions } from '#web/shared/hooks/playground-context.ts';

export interface PointingHandlers {
  readonly onPointerEnter: () => void;
  readonly onPointerLeave: () => void;
}

export function usePointing(selection: Selection | undefined): PointingHandlers {
  const { point } = useActions();
  const rests = useRef(false);
  // An element that goes from under the pointer is never left.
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
