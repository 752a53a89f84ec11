import type { JSX } from 'react';
import { TimerArc } from '#web/features/cluster/drawing/MemberDrawing.tsx';
import type { MemberShape } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { useNow } from '#web/shared/hooks/use-now.ts';

/** An election timer. It is the only part of a member that renders on every animation frame. */
export function LiveTimer({
  timer,
  radius,
}: Pick<MemberShape, 'timer' | 'radius'>): JSX.Element | undefined {
  const now = useNow(timer !== undefined);
  return timer && <TimerArc {...{ timer, radius, now }} />;
}
