/** The Course page, and its parts at `?page=course/glossary` and `?page=course/teachers`. */

import { lazy, type JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import { CourseOverview } from '#web/features/course/page/CourseOverview.tsx';
import { GlossaryPage } from '#web/features/course/page/GlossaryPage.tsx';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import '#web/features/course/page/course.css';

const TeachersPage = lazy(async () => ({
  default: (await import('#web/features/course/page/TeachersPage.tsx')).TeachersPage,
}));

const PuzzlesPage = lazy(async () => ({
  default: (await import('#web/features/puzzles/PuzzlesPage.tsx')).PuzzlesPage,
}));

const PARTS = new Map<string | undefined, JSX.Element>([
  ['glossary', <GlossaryPage key="glossary" />],
  [
    'teachers',
    <LazyPart key="teachers">
      <TeachersPage />
    </LazyPart>,
  ],
]);

export function CoursePage(): JSX.Element {
  const messages = useMessages(englishCourse);
  const path = useAppState((state) => state.route.path);
  if (path?.split('/')[0] === 'puzzles') return <PuzzlesPage />;
  const part = PARTS.get(path);
  if (part === undefined)
    return (
      <div className="course">
        {path !== undefined && <p role="status">{messages.unknownPart(path)}</p>}
        <CourseOverview />
      </div>
    );
  return (
    <div className="course">
      <PageLink className="course-back" to={{ page: 'course' }}>
        <span aria-hidden>←</span> {messages.back}
      </PageLink>
      {part}
    </div>
  );
}
