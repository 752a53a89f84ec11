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

const PracticePage = lazy(async () => ({
  default: (await import('#web/features/practice/PracticePage.tsx')).PracticePage,
}));

const WorksheetPage = lazy(async () => ({
  default: (await import('#web/features/practice/WorksheetPage.tsx')).WorksheetPage,
}));

const RulesPage = lazy(async () => ({
  default: (await import('#web/features/course/rules/RulesPage.tsx')).RulesPage,
}));

const PARTS = new Map<string | undefined, JSX.Element>([
  [
    'rules',
    <LazyPart key="rules">
      <RulesPage />
    </LazyPart>,
  ],
  ['glossary', <GlossaryPage key="glossary" />],
  [
    'teachers',
    <LazyPart key="teachers">
      <TeachersPage />
    </LazyPart>,
  ],
]);

/** Returns a part whose address may go on to name a problem or a worksheet. */
function generatedPart(path = ''): JSX.Element | undefined {
  const [part, ...rest] = path.split('/');
  if (part !== 'practice' && part !== 'worksheet') return undefined;
  const Page = part === 'practice' ? PracticePage : WorksheetPage;
  return (
    <LazyPart key={part}>
      <Page name={rest.join('/')} />
    </LazyPart>
  );
}

export function CoursePage(): JSX.Element {
  const messages = useMessages(englishCourse);
  const path = useAppState((state) => state.route.path);
  if (path?.split('/')[0] === 'puzzles') return <PuzzlesPage />;
  const part = PARTS.get(path) ?? generatedPart(path);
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
