/** The parts of a puzzle's card: its heading, missing rule, goals and hints. */

import { useRef, useState, type JSX } from 'react';
import { englishPuzzles } from '#i18n/en/puzzles.ts';
import { englishRules } from '#i18n/en/rules.ts';
import type { PuzzleView } from '#protocol/puzzle.ts';
import type { RaftRule } from '#protocol/raft-rules.ts';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { Sentence, useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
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

interface HintsProps extends Pick<OpenPuzzle, 'puzzle'> {
  /** Set once the learner has left the starting position. */
  readonly onStartOver: (() => void) | undefined;
  readonly isShowingSolution: boolean;
  readonly onToggleSolution: () => void;
}

export function Hints({
  puzzle: { hints, lessons, explanation, walkthrough },
  onStartOver,
  isShowingSolution,
  onToggleSolution,
}: HintsProps): JSX.Element {
  const words = useMessages(englishPuzzles);
  const [count, setCount] = useState(0);
  const [lesson] = lessonsNamed(lessons.slice(0, 1));
  const next = useRef<HTMLButtonElement>(null);
  const cards = [...hints.map((hint) => [hint]), explanation].slice(0, count);
  const offersSolution = walkthrough !== undefined && count === hints.length;
  const solutionLabel = isShowingSolution ? words.backToAttempt : words.showSolution;
  const lastLabel = offersSolution ? solutionLabel : words.showExplanation;
  return (
    <>
      {cards.map((paragraphs, at) => (
        <Card
          key={at}
          ref={reveal}
          className="puzzle-hint"
          gap={8}
          padding="compact"
          tone="muted"
          tabIndex={-1}
        >
          {paragraphs.map((text, order) => (
            <p key={order}>
              <Sentence text={text} />
            </p>
          ))}
        </Card>
      ))}
      {/* A sandbox's hints fit any position. */}
      {count > 0 && walkthrough && onStartOver && (
        <Row wrap lineGap={4} className="puzzle-hints-note" role="note">
          {words.hintsFromStart}
          <Button
            onClick={() => {
              next.current?.focus({ preventScroll: true });
              onStartOver();
            }}
          >
            {words.startOver}
          </Button>
        </Row>
      )}
      <Row wrap lineGap={4}>
        {count <= hints.length && (
          <Button
            ref={next}
            onClick={offersSolution ? onToggleSolution : () => setCount(count + 1)}
          >
            {count < hints.length ? words.hint(count + 1, hints.length) : lastLabel}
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
