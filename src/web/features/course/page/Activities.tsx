import type { JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { PUZZLES } from '#web/shared/course/puzzle-catalog.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

const SOLVABLE = PUZZLES.filter(({ best }) => best !== undefined);

/** Links to the parts of the course that are not lessons. */
export function Activities(): JSX.Element {
  const { activities, finished } = useMessages(englishCourse);
  const solved = useAppState(
    ({ course }) => SOLVABLE.filter(({ id }) => course.puzzles?.[id]?.best !== undefined).length,
  );
  return (
    <div className="course-activities">
      {(['puzzles', 'rules', 'practice'] as const).map((path) => (
        <Card key={path} className="course-activity">
          <PageLink to={{ page: 'course', path }}>
            {activities[path].title} <span aria-hidden>→</span>
          </PageLink>
          {path === 'puzzles' && <small>{finished(solved, SOLVABLE.length)}</small>}
          <p>{activities[path].about}</p>
        </Card>
      ))}
    </div>
  );
}
