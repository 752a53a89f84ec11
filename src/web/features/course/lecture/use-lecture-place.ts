import { placeIn, type Lecture, type Scene } from '#protocol/course/lecture.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

export interface LecturePlace {
  readonly lecture: Lecture;
  readonly scene: Scene;
  /** Counts from 1. */
  readonly sceneNumber: number;
  /** The step's index in its lesson. */
  readonly stepIndex: number;
  /** The step's position in its scene, from 1, and the scene's number of steps. */
  readonly stepNumber: number;
  readonly stepCount: number;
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
  const scene = steps[at]?.scene;
  if (scene === undefined || lesson === undefined) return undefined;
  const { stepIndex, run } = lesson;
  const stepNumber = run ? stepIndex + 1 : scene.steps.indexOf(stepIndex + 1) + 1;
  const stepCount = run ? lesson.stepCount : scene.steps.length;
  // A run's bookmarks share one of the lecture's steps.
  const reached = at + (run ? stepNumber / stepCount : 1);
  return {
    lecture,
    scene,
    sceneNumber: lecture.scenes.indexOf(scene) + 1,
    stepIndex,
    stepNumber,
    stepCount,
    progress: reached / steps.length,
    isFirst: at === 0 && stepNumber === 1,
    isLast: reached === steps.length,
  };
}
