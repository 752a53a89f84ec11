/** The parts of a puzzle's card: its heading, missing rule, goals and hints. */

import { useState, type JSX } from 'react';
import { englishPuzzles } from '#i18n/en/puzzles.ts';
import { englishRules } from '#i18n/en/rules.ts';
import type { PuzzleView } from '#protocol/puzzle.ts';
import type { RaftRule } from '#protocol/raft-rules.ts';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { Sentence, useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { MoveItems } from '#web/features/puzzles/MoveList.tsx';
import type { OpenPuzzle } from '#web/features/puzzles/open-puzzle.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { lessonsNamed } from '#web/shared/course/course-catalog.ts';
import { puzzleRoute, PUZZLES } from '#web/shared/course/puzzle-catalog.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { usePageTitle } from '#web/shared/hooks/use-page-title.ts';

export function Heading({ id, puzzle }: OpenPuzzle): JSX.Element {
  const words = useMessages(englishPuzzles);
  usePageTitle(useLocalizeLessonText()(puzzle.title)[1]);
  const number = PUZZLES.findIndex((each) => each.id === id) + 1;
  const count = PUZZLES.filter(({ best }) => best !== undefined).length;
  const position = number > count ? words.sandbox : words.position(number, count);
  return (
    <header>
      <p>
        <PageLink to={puzzleRoute()}>{words.title}</PageLink> ·{' '}
        {id === undefined ? words.fromFile : position}
      </p>
      <h1>
        <Sentence text={puzzle.title} />
      </h1>
    </header>
  );
}

export function MissingRule({
  rule,
  isRestored,
}: {
  readonly rule: RaftRule;
  readonly isRestored: boolean;
}): JSX.Element {
  const words = useMessages(englishPuzzles);
  const { text } = useMessages(englishRules).rules[rule];
  return (
    <p className="puzzle-rule" data-restored={isRestored}>
      <strong>{isRestored ? words.restored : words.lacks}</strong>{' '}
      {isRestored ? text : <s>{text}</s>}
    </p>
  );
}

export function Goals({
  goals,
  met,
}: Pick<PuzzleView, 'goals'> & { readonly met: readonly boolean[] }): JSX.Element {
  const words = useMessages(englishPuzzles);
  return (
    <Stack gap={4}>
      <h2>{words.goal}</h2>
      <Stack as="ul" gap={4} className="puzzle-goals" aria-live="polite">
        {goals.map((goal, at) => (
          <li key={at} data-met={met[at]} aria-atomic>
            <i aria-hidden>{met[at] && '✓'}</i>
            <span className="visually-hidden">{met[at] ? words.met : words.open} </span>
            <Sentence text={goal} />
          </li>
        ))}
      </Stack>
    </Stack>
  );
}

/** Scrolls to a new hint, and has screen readers read it. */
const reveal = (element: HTMLElement | null): void => element?.focus();

export function Hints({
  puzzle: { hints, lessons, explanation },
  solution,
}: OpenPuzzle): JSX.Element {
  const words = useMessages(englishPuzzles);
  const [count, setCount] = useState(0);
  const [lesson] = lessonsNamed(lessons.slice(0, 1));
  const last = solution ? (
    <>
      {words.solution}
      <ol>
        <MoveItems replay={solution} count={solution.steps.length} isWon />
      </ol>
    </>
  ) : (
    <Stack gap={8}>
      {explanation.map((text, at) => (
        <p key={at}>
          <Sentence text={text} />
        </p>
      ))}
    </Stack>
  );
  return (
    <>
      {[...hints, undefined].slice(0, count).map((hint, at) => (
        <Card
          key={at}
          ref={reveal}
          className="puzzle-hint"
          padding="compact"
          tone="muted"
          tabIndex={-1}
        >
          {hint ? <Sentence text={hint} /> : last}
        </Card>
      ))}
      <Row wrap lineGap={4}>
        {count <= hints.length && (
          <Button onClick={() => setCount(count + 1)}>
            {count < hints.length
              ? words.hint(count + 1, hints.length)
              : solution
                ? words.showSolution
                : words.showExplanation}
          </Button>
        )}
        {lesson && (
          <OpenLessonLink name={lesson.name}>
            {words.lesson}
            <Sentence text={lesson.title} />
          </OpenLessonLink>
        )}
      </Row>
    </>
  );
}
