/** Says that the phone's dock cuts off a result, and enlarges the dock to show the rest. */

import { useLayoutEffect, useRef, useState, type JSX } from 'react';
import { flushSync } from 'react-dom';
import { Button } from '#web/shared/components/Button.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { followOverflow, showRest } from '#web/features/client/dock-geometry.ts';
import { revealLatest } from '#web/features/client/use-reveal.ts';

interface Props {
  readonly isEnlarged: boolean;
  readonly onEnlarge: (isEnlarged: boolean) => void;
}

export function DockOverflow({ isEnlarged, onEnlarge }: Props): JSX.Element {
  const { client } = useMessages();
  const ref = useRef<HTMLDivElement>(null);
  const [isCut, setCut] = useState(false);
  const [earlier, setEarlier] = useState(0);
  useLayoutEffect(() => {
    const panel = ref.current?.parentElement;
    if (!panel) return undefined;
    return followOverflow(panel, (isCutNow, count) => {
      setCut(isCutNow);
      setEarlier(count);
    });
  }, []);
  const showMore = (): void => {
    const panel = ref.current?.parentElement;
    if (panel) showRest(panel, () => flushSync(() => onEnlarge(true)));
  };
  const showLess = (): void => {
    const panel = ref.current?.parentElement;
    flushSync(() => onEnlarge(false));
    if (panel) revealLatest(panel);
  };
  return (
    <div ref={ref} className="dock-overflow">
      {isEnlarged && isCut && (
        <Button variant="link" onClick={showMore}>
          {earlier > 0 ? client.earlier(earlier) : client.showMore}
        </Button>
      )}
      {(isEnlarged || isCut) && (
        <Button
          variant="link"
          aria-expanded={isEnlarged}
          onClick={isEnlarged ? showLess : showMore}
        >
          {isEnlarged ? client.showLess : client.showMore}
        </Button>
      )}
    </div>
  );
}
