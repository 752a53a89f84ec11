/** Paints the moving end of a running timeline over its drawing. */

import type { JSX } from 'react';
import {
  Commands,
  DIAMOND_RADIUS,
  playheadArea,
  Playhead,
  Track,
} from '#web/features/timeline/drawing/TimelineDrawing.tsx';
import type { TimelineScene } from '#web/features/timeline/drawing/timeline-scene.ts';
import { MotionCanvas } from '#web/shared/canvas/MotionCanvas.tsx';
import type { MotionControls } from '#web/shared/hooks/use-motion.ts';

export function TimelineMotion({
  scene,
  ...controls
}: MotionControls & { readonly scene: TimelineScene }): JSX.Element {
  return (
    <MotionCanvas
      area={playheadArea(scene)}
      pixelsPerMicro={scene.scale(1) - scene.scale(0)}
      {...controls}
      draw={(now) => (
        <svg>
          <Track scene={scene} at={now} />
          {/* The track would cut off a command that has just run. */}
          <Commands
            commands={scene.commands.filter(({ x }) => x > scene.scale(now) - DIAMOND_RADIUS)}
          />
          <Playhead scene={scene} at={now} />
        </svg>
      )}
    />
  );
}
