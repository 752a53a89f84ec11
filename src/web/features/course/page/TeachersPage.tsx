/** Material for teaching the course: presenting, printable plans and writing lessons. */

import type { JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import type { LessonGroup } from '#protocol/course/catalog.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { CHAPTERS, PATHS } from '#web/shared/course/course-catalog.ts';
import { ProgressFile } from '#web/features/course/page/ProgressFile.tsx';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';

interface PlanButtonsProps {
  readonly label: string;
  readonly groups: readonly LessonGroup[];
}

function PlanButtons({ label, groups }: PlanButtonsProps): JSX.Element {
  const { showSheets } = useActions();
  return (
    <Row align="stretch" wrap className="course-plans" role="group" aria-label={label}>
      {groups.map(({ title, lessons }, at) => (
        <Button key={at} onClick={() => showSheets(lessons)}>
          <Sentence text={title} />
        </Button>
      ))}
    </Row>
  );
}

export function TeachersPage(): JSX.Element {
  const { title, about, present, plans, write, progress } = useMessages(englishCourse).teachers;
  return (
    <>
      <PageHeading title={title} summary={about} />
      <div className="course-teachers">
        <Card as="section" padding="normal">
          <h2>{present.title}</h2>
          <p>{present.about}</p>
          <PageLink to={{ page: 'docs', path: 'guide/teach-a-class' }}>{present.guide}</PageLink>
        </Card>
        <Card as="section" padding="normal">
          <h2>{plans.title}</h2>
          <p>{plans.about}</p>
          <PlanButtons label={plans.ofPath} groups={PATHS} />
          <PlanButtons label={plans.ofChapter} groups={CHAPTERS} />
        </Card>
        <Card as="section" padding="normal">
          <h2>{write.title}</h2>
          <p>{write.about}</p>
          <PageLink to={{ page: 'docs', path: 'guide/write-a-lesson' }}>{write.guide}</PageLink>
        </Card>
        <Card as="section" padding="normal">
          <h2>{progress.title}</h2>
          <p>{progress.about}</p>
          <ProgressFile />
        </Card>
      </div>
    </>
  );
}
