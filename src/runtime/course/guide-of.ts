import { GuidedLessonGuide } from '#runtime/course/guided-lesson-guide.ts';
import { UnguidedLessonGuide } from '#runtime/course/unguided-lesson-guide.ts';
import { isGuided, type Lesson } from '#runtime/lessons/lesson.ts';

/** Returns the class that plays a lesson in the page. */
export const guideOf = (lesson: Lesson): typeof GuidedLessonGuide | typeof UnguidedLessonGuide =>
  isGuided(lesson) ? GuidedLessonGuide : UnguidedLessonGuide;
