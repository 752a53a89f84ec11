/** One puzzle: the attack, and after a win, the same moves against the restored rule. */

import { Fragment, useEffect, useRef, useState, type JSX, type ReactNode } from 'react';
import { englishPuzzles } from '#i18n/en/puzzles.ts';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { ManualBoard } from '#web/features/manual/ManualBoard.tsx';
import { ReplayControls } from '#web/features/manual/ReplayPlayer.tsx';
import { useManualWords } from '#web/features/manual/use-manual-words.ts';
import { useReplay } from '#web/features/manual/use-replay.ts';
import { Goals, Heading, Hints, MissingRule } from '#web/features/puzzles/Brief.tsx';
import { stepText, viewAt } from '#web/features/manual/drawing/step-text.ts';
import { idleLeader } from '#web/features/puzzles/idle-leader.ts';
import { MoveList } from '#web/features/puzzles/MoveList.tsx';
import type { OpenPuzzle } from '#web/features/puzzles/open-puzzle.ts';
import { Outcome } from '#web/features/puzzles/Outcome.tsx';
import { useAttempt, type AttemptControls } from '#web/features/puzzles/use-attempt.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Stack } from '#web/shared/components/Flex.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { puzzleRoute } from '#web/shared/course/puzzle-catalog.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** The buttons are never `disabled`, which would cost them the focus. */
function Tools({ attempt, canUndo, undo, startOver, move }: AttemptControls): JSX.Element {
  const words = useMessages(englishPuzzles);
  const { actions } = useManualWords().manual;
  const all = attempt.possible.find(({ type }) => type === 'deliver-all');
  return (
    <>
      <Button aria-disabled={!canUndo} aria-keyshortcuts="Control+Z" onClick={undo}>
        {words.undo}
        <kbd aria-hidden>Ctrl+Z</kbd>
      </Button>
      <Button aria-disabled={attempt.steps.length === 0} onClick={startOver}>
        {words.startOver}
      </Button>
      <Button aria-disabled={!all} aria-keyshortcuts="A" onClick={() => all && move(all)}>
        {actions['deliver-all']}
        <kbd aria-hidden>A</kbd>
      </Button>
    </>
  );
}

/** Says where the moves came from, if they are not simply the learner's saved ones. */
function OpeningNotice({ id, isShared, problem, first }: OpenPuzzle): JSX.Element | undefined {
  const { shared, tryIt, errors } = useMessages(englishPuzzles);
  if (isShared)
    return (
      <Card padding="compact" tone="warning" role="note">
        {shared} <PageLink to={puzzleRoute(id)}>{tryIt}</PageLink>
      </Card>
    );
  return (
    problem && (
      <Card padding="compact" tone="danger" role="alert">
        {problem === 'link' ? errors.link : errors.move(first.steps.length + 1)}
      </Card>
    )
  );
}

export function PuzzlePlayer({ open }: { readonly open: OpenPuzzle }): JSX.Element {
  const words = useMessages(englishPuzzles);
  const manualWords = useManualWords();
  const { puzzle, isShared = false } = open;
  const controls = useAttempt(open);
  const { attempt } = controls;
  const [isDefending, setIsDefending] = useState(false);
  const page = useRef<HTMLDivElement>(null);
  const defense = isDefending ? attempt.defense : undefined;
  const replay = defense ?? attempt;
  const isReplay = isDefending || isShared;
  const playback = useReplay(isReplay ? replay.steps.length : 0);
  const at = isReplay ? playback.at : attempt.steps.length;
  const isAtEnd = at === replay.steps.length;
  const isWon = attempt.isSolved && isAtEnd && !isDefending;
  const defeat = isAtEnd ? defense : undefined;
  const damage = isWon ? attempt.damage : undefined;
  const hasOutcome = isWon || isDefending;

  const withHeartbeatTip = (): string | undefined => {
    const canBeat = attempt.possible.some(({ type }) => type === 'heartbeat');
    const leader = canBeat ? idleLeader(viewAt(attempt, at)) : undefined;
    return (
      leader &&
      manualWords.manual.sentences([stepText(attempt, at, manualWords, 1), words.idle(leader)])
    );
  };
  const headline = (): ReactNode => {
    if (defeat) return <Sentence text={defeat.text} />;
    if (isDefending) return at === 0 ? words.defending : undefined;
    if (isShared) return undefined;
    if (at === 0) return words.prompt;
    if (!isWon) return attempt.possible.length === 0 ? words.errors.limit : withHeartbeatTip();
    return (
      <>
        {puzzle.missingRule ? words.broken : words.solved}
        {puzzle.goals.slice(-2).map((goal, order) => (
          <Fragment key={order}>
            {' '}
            <Sentence text={goal} />
          </Fragment>
        ))}
      </>
    );
  };
  // On a phone, the task pushes the logs off the screen. It gives way once the moves begin.
  const hasMoved = isShared ? at > 0 : attempt !== open.first;
  useEffect(() => {
    const board = page.current?.querySelector('.manual-board');
    if (!board || isWon || defeat) return;
    const isCutOff = board.getBoundingClientRect().bottom > window.innerHeight;
    if (isDefending ? at === 0 : hasMoved && isCutOff) board.scrollIntoView({ block: 'nearest' });
  }, [at, hasMoved, isDefending, isWon, defeat]);
  const defend = (): void => {
    setIsDefending(true);
    playback.play(0);
  };
  const returnToAttack = (): void => {
    setIsDefending(false);
    playback.seek(attempt.steps.length);
  };
  return (
    <div ref={page} className="puzzle" data-has-outcome={hasOutcome}>
      <div className="puzzle-side">
        <div className="puzzle-card">
          <Stack className="puzzle-brief">
            <Heading {...open} />
            {attempt === open.first && <OpeningNotice {...open} />}
            <p className="puzzle-intro" hidden={isDefending}>
              <Sentence text={puzzle.intro} />
            </p>
            {puzzle.missingRule && (
              <MissingRule rule={puzzle.missingRule} isRestored={isDefending} />
            )}
            {!isDefending && <Goals goals={puzzle.goals} met={isAtEnd ? attempt.goals : []} />}
          </Stack>
          <Stack className="puzzle-hints" hidden={attempt.isSolved}>
            <Hints {...open} />
          </Stack>
          {hasOutcome && (
            <Outcome
              open={open}
              attempt={attempt}
              phase={defeat || !attempt.defense ? 'explained' : isDefending ? 'defending' : 'won'}
              onForward={isDefending ? () => playback.seek(playback.count) : defend}
              onBack={isDefending ? returnToAttack : undefined}
            />
          )}
        </div>
        <MoveList open={open} replay={replay} count={at} isReplay={isReplay} isWon={isWon} />
      </div>
      <ManualBoard
        replay={replay}
        at={at}
        headline={headline()}
        tone={isWon && puzzle.missingRule ? 'broken' : isWon || defeat ? 'safe' : undefined}
        spotlit={defeat ? [defeat.member] : damage?.members}
        marks={
          damage?.index === undefined
            ? undefined
            : [{ index: damage.index, ...(puzzle.missingRule && { failure: words.broken }) }]
        }
        controls={
          attempt.isSolved ? undefined : { possible: attempt.possible, onMove: controls.move }
        }
      >
        {isReplay ? <ReplayControls {...playback} /> : <Tools {...controls} />}
      </ManualBoard>
    </div>
  );
}
