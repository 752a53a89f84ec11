import { useLayoutEffect, useRef, type JSX } from 'react';
import { englishPuzzles } from '#i18n/en/puzzles.ts';
import type { Attempt } from '#protocol/puzzle.ts';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { movesOf, type OpenPuzzle } from '#web/features/puzzles/open-puzzle.ts';
import { solutionFragment } from '#web/features/puzzles/solution-link.ts';
import { Button, buttonClass } from '#web/shared/components/Button.tsx';
import { CopyButton } from '#web/shared/components/CopyButton.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { puzzleRoute, PUZZLES } from '#web/shared/course/puzzle-catalog.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { formatRoute } from '#web/store/navigation/route.ts';
import { isReaderAway, revealElement } from '#web/shared/hooks/host-page.ts';

interface OutcomeProps {
  readonly open: OpenPuzzle;
  readonly attempt: Attempt;
  /** A win is replayed against the restored rule, and then explained. */
  readonly phase: 'won' | 'defending' | 'explained';
  /** Moves on to the next phase. */
  readonly onForward: () => void;
  readonly onBack: (() => void) | undefined;
}

/** Leads from a win to the next puzzle. */
export function Outcome({
  open: { id, puzzle, isShared },
  attempt,
  phase,
  onForward,
  onBack,
}: OutcomeProps): JSX.Element {
  const words = useMessages(englishPuzzles);
  const box = useRef<HTMLDivElement>(null);
  const isFreshWin = onBack === undefined;
  useLayoutEffect(() => {
    // The control that was pressed is gone, unless the learner is stepping through a replay.
    if (phase === 'defending' || document.activeElement?.closest('.manual-position ~ *')) return;
    const forward = box.current?.querySelector<HTMLElement>('[data-forward]');
    if (!isReaderAway()) forward?.focus({ preventScroll: true });
    // On a phone, this is below the picture.
    if (isFreshWin) revealElement(forward);
  }, [phase, isFreshWin]);
  const count = attempt.steps.length;
  const best = puzzle.solution?.length ?? Infinity;
  const next =
    id === undefined ? undefined : PUZZLES[PUZZLES.findIndex((each) => each.id === id) + 1];
  const link = new URL(
    formatRoute('', puzzleRoute(id)) + solutionFragment(movesOf(attempt)),
    location.href,
  );
  return (
    <Stack ref={box} className="puzzle-outcome">
      {isFreshWin && (
        <p>
          <strong>{words.solvedIn(count)}</strong>{' '}
          {count > best ? words.shorter(best) : count === best ? words.matched : words.beaten}
        </p>
      )}
      {phase === 'explained' ? (
        <>
          {!isFreshWin && <p className="quiet">{words.defeated}</p>}
          {puzzle.explanation.map((text, at) => (
            <p key={at}>
              <Sentence text={text} />
            </p>
          ))}
          <PageLink
            data-forward
            className={buttonClass('primary', 'large')}
            to={puzzleRoute(next?.id)}
          >
            {next ? words.next : words.all} <span aria-hidden>→</span>
          </PageLink>
        </>
      ) : (
        <Button
          data-forward
          variant={phase === 'won' ? 'primary' : 'outline'}
          size="large"
          onClick={onForward}
        >
          {phase === 'won' ? words.defend : words.skip}
        </Button>
      )}
      <Row gap={6} wrap>
        {onBack && <Button onClick={onBack}>{words.backToAttack}</Button>}
        {id !== undefined && !isShared && <CopyButton label={words.share} text={link.href} />}
      </Row>
    </Stack>
  );
}
