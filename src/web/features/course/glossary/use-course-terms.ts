import { useMemo } from 'react';
import { courseTerms, type TaughtTerm } from '#web/features/course/glossary/course-terms.ts';
import { useTranslation } from '#web/shared/hooks/playground-context.ts';

/** Returns the course's terms in the page's language. */
export function useCourseTerms(): readonly TaughtTerm[] {
  const translation = useTranslation();
  return useMemo(() => courseTerms(translation), [translation]);
}
