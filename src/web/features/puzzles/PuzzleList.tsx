import type { JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import { englishPuzzles } from '#i18n/en/puzzles.ts';
import { englishRules } from '#i18n/en/rules.ts';
import { UnsavedProgress } from '#web/features/course/page/SaveProgress.tsx';
import { Sentence, useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { buttonClass } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { FileButton } from '#web/shared/components/FileButton.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { puzzleRoute, PUZZLES } from '#web/shared/course/puzzle-catalog.ts';
import { ErrorNotice } from '#web/shared/components/ErrorNotice.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

interface PuzzleListProps {
  readonly notice: string | undefined;
  readonly fileError: string | undefined;
  readonly onFile: (file: File) => void;
}

export function PuzzleList({ notice, fileError, onFile }: PuzzleListProps): JSX.Element {
  const words = useMessages(englishPuzzles);
  const course = useMessages(englishCourse);
  const { rules } = useMessages(englishRules);
  const localize = useLocalizeLessonText();
  const progress = useAppState((state) => state.course.puzzles);
  const next = PUZZLES.find(({ id }) => progress?.[id]?.best === undefined);
  return (
    <Stack gap={12} className="puzzle-index">
      <PageLink to={{ page: 'course' }}>
        <span aria-hidden>←</span> {course.back}
      </PageLink>
      <UnsavedProgress />
      {notice && (
        <Card padding="compact" tone="warning" role="alert">
          {notice}
        </Card>
      )}
      <Row justify="between" wrap>
        <PageHeading title={words.title} summary={words.about} />
        {next && (
          <PageLink className={buttonClass('primary', 'large')} to={puzzleRoute(next.id)}>
            {course[progress ? 'resume' : 'start'](localize(next.title)[1])}{' '}
            <span aria-hidden>→</span>
          </PageLink>
        )}
      </Row>
      <ol className="puzzle-list">
        {PUZZLES.map(({ id, title, missingRule, best }, at) => {
          const { best: own, moves = [] } = progress?.[id] ?? {};
          return (
            <Card key={id} as="li" data-solved={own !== undefined}>
              <i aria-hidden>{own === undefined ? at + 1 : '✓'}</i>
              <PageLink to={puzzleRoute(id)}>
                <Sentence text={title} />
              </PageLink>
              <p>{missingRule ? words.without(rules[missingRule].name) : words.complete}</p>
              <Row as="p" justify="between">
                <span>{best === undefined ? words.sandbox : words.length(best)}</span>
                <b>{own === undefined ? moves.length > 0 && words.started : words.solvedIn(own)}</b>
              </Row>
            </Card>
          );
        })}
      </ol>
      {fileError && <ErrorNotice error={fileError}>{fileError}</ErrorNotice>}
      <Row gap={16} wrap>
        <FileButton label={words.openFile} onFile={onFile} />
        <PageLink to={{ page: 'docs', path: 'reference/puzzle-format' }}>{words.writeOne}</PageLink>
      </Row>
    </Stack>
  );
}
