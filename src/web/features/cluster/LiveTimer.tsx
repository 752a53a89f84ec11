import type { JSX } from 'react';
import { TimerArc, type TimerProps } from '#web/features/cluster/drawing/MemberDrawing.tsx';
import { useNow } from '#web/shared/hooks/use-now.ts';

/** An election timer. It is the only part of a member that renders on every animation frame. */
export const LiveTimer = (props: TimerProps): JSX.Element => (
  <TimerArc {...props} now={useNow(true)} />
);
