import { placeIn, type Lecture, type Scene } from '#protocol/course/lecture.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

export interface LecturePlace {
  readonly lecture: Lecture;
  readonly scene: Scene;
  /** Counts from 1. */
  readonly sceneNumber: number;
  /** The step's index in its lesson. */
  readonly stepIndex: number;
  /** The share of the lecture's steps that have been reached. */
  readonly progress: number;
  readonly isFirst: boolean;
  readonly isLast: boolean;
}

/** Returns the current place in the lecture, if one is being presented. */
export function useLecturePlace(): LecturePlace | undefined {
  const lecture = useAppState((state) => state.lecture);
  const lesson = useAppState((state) => state.lesson ?? state.detour?.lesson);
  if (lecture === undefined) return undefined;
  const { steps, at } = placeIn(lecture, lesson);
  const step = steps[at];
  return (
    step && {
      lecture,
      scene: step.scene,
      sceneNumber: lecture.scenes.indexOf(step.scene) + 1,
      stepIndex: step.stepIndex,
      progress: (at + 1) / steps.length,
      isFirst: at === 0,
      isLast: at + 1 === steps.length,
    }
  );
}
