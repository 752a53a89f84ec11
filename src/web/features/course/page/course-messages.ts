import { englishCourse } from '#web/i18n/en/learning/course.ts';
import { useNamespace } from '#web/shared/hooks/playground-context.ts';

export const useCourseMessages = (): typeof englishCourse => useNamespace('course', englishCourse);
