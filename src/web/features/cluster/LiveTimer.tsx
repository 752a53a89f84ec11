import { useRef, type JSX } from 'react';
import { timerPath, timerSpeed } from '#web/features/cluster/drawing/MemberDrawing.tsx';
import type { MemberShape } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { updateAttribute } from '#web/shared/drawing/update-attribute.ts';
import { useEachFrame } from '#web/shared/hooks/use-now.ts';

/** An election timer. It is the only part of a member that changes on every animation frame. */
export function LiveTimer({
  timer,
  radius,
}: Pick<MemberShape, 'timer' | 'radius'>): JSX.Element | undefined {
  const arc = useRef<SVGPathElement>(null);
  useEachFrame(
    (now) => {
      if (timer !== undefined) updateAttribute(arc.current, 'd', timerPath({ timer, radius }, now));
    },
    timer === undefined ? 0 : timerSpeed({ timer, radius }),
  );
  return timer && <path ref={arc} className="timer" />;
}
