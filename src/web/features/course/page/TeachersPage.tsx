/** Material for teaching the course: lectures, presenting and writing lessons. */

import type { JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { toolRoute } from '#web/store/navigation/analyze-route.ts';
import { Planner, ReadyLecture } from '#web/features/course/lecture/LectureCards.tsx';
import { READY_LECTURES } from '#web/features/course/lecture/lectures.ts';
import { ProgressFile } from '#web/features/course/page/ProgressFile.tsx';
import { FileButton } from '#web/shared/components/FileButton.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import '#web/features/course/page/course.css';

export function TeachersPage(): JSX.Element {
  const { title, about, present, position, worksheet, write, progress } =
    useMessages(englishCourse).teachers;
  return (
    <>
      <PageHeading title={title} summary={about} />
      <div className="course-teachers">
        {READY_LECTURES.map((lecture) => (
          <ReadyLecture key={lecture.id} lecture={lecture} />
        ))}
        <Planner />
        <Card as="section" padding="normal">
          <h2>{present.title}</h2>
          <p>{present.about}</p>
          <PageLink to={{ page: 'docs', path: 'guide/teach-a-class' }}>{present.guide}</PageLink>
        </Card>
        <Card as="section" padding="normal">
          <h2>{position.title}</h2>
          <p>{position.about}</p>
          <PageLink to={{ ...toolRoute('reachability'), section: 'figure-7' }}>
            {position.open}
          </PageLink>
        </Card>
        <Card as="section" padding="normal">
          <h2>{worksheet.title}</h2>
          <p>{worksheet.about}</p>
          <PageLink to={{ page: 'course', path: 'worksheet' }}>{worksheet.open}</PageLink>
        </Card>
        <Card as="section" padding="normal">
          <h2>{write.title}</h2>
          <p>{write.about}</p>
          <Row gap={16} wrap>
            <FileButton label={write.openFile} />
            <PageLink to={{ page: 'docs', path: 'guide/write-a-lesson' }}>{write.guide}</PageLink>
          </Row>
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
