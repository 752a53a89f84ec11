/** One puzzle: the attack, its solution, and after a win, the replay with the rule restored. */

import { Fragment, useEffect, useRef, useState, type JSX, type ReactNode } from 'react';
import { englishPuzzles } from '#i18n/en/puzzles.ts';
import { UnsavedProgress } from '#web/features/course/page/SaveProgress.tsx';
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
import { setbackText } from '#web/features/puzzles/setback-text.ts';
import { useAttempt, type AttemptControls } from '#web/features/puzzles/use-attempt.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Stack } from '#web/shared/components/Flex.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { puzzleRoute } from '#web/shared/course/puzzle-catalog.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';
import { revealElement } from '#web/shared/hooks/host-page.ts';

/** The buttons are never `disabled`, which would cost them the focus. */
function Tools({ attempt, canUndo, undo, startOver, move }: AttemptControls): JSX.Element {
  const words = useMessages(englishPuzzles);
  const { actions } = useManualWords().manual;
  const all = attempt.possible.find(({ type }) => type === 'deliver-all');
  return (
    <>
      <Button
        variant={attempt.setback ? 'primary' : 'outline'}
        aria-disabled={!canUndo}
        aria-keyshortcuts="Control+Z"
        onClick={undo}
      >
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
  const [mode, setMode] = useState<'attack' | 'defense' | 'solution'>('attack');
  const isDefending = mode === 'defense';
  const solution = mode === 'solution' ? open.walkthrough : undefined;
  const attack = solution ?? attempt;
  const page = useRef<HTMLDivElement>(null);
  const defense = isDefending ? attempt.defense : undefined;
  const replay = defense ?? attack;
  const isReplay = mode !== 'attack' || isShared;
  const playback = useReplay(isReplay ? replay.steps.length : 0);
  const at = isReplay ? playback.at : attempt.steps.length;
  const isAtEnd = at === replay.steps.length;
  const isWon = attack.isSolved && isAtEnd && !isDefending;
  const defeat = isAtEnd ? defense : undefined;
  const damage = isWon ? attack.damage : undefined;
  const hasOutcome = (isWon && !solution) || isDefending;
  const met = isAtEnd ? attack.goals : (attack.steps[at - 1]?.goals ?? []);
  // A dimmed leader would look deposed.
  const leaders = viewAt(replay, at).members.flatMap(({ name, role, life }) =>
    role === 'leader' && life === 'up' ? name : [],
  );
  const { setback } = attack;
  const setbackNote = setback && manualWords.manual.sentences(setbackText(setback, words));
  // The core has no event for a rule that makes a member wait, and other rules would distract.
  const rules =
    defeat && puzzle.missingRule
      ? [{ rule: puzzle.missingRule, member: defeat.member }]
      : viewAt(replay, at).rules;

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
    if (solution && !isWon) return at === 0 ? words.solution : undefined;
    if (at === 0) return words.prompt;
    if (setback?.since === at) return setbackNote;
    if (!isWon) return attempt.possible.length === 0 ? words.errors.limit : withHeartbeatTip();
    return (
      <>
        {solution ? words.met : puzzle.missingRule ? words.broken : words.solved}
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
    if (!board || (hasOutcome && isAtEnd)) return;
    const isCutOff = boxInWindow(board).bottom > window.innerHeight;
    if (mode !== 'attack' ? at === 0 : hasMoved && isCutOff) revealElement(board);
  }, [at, hasMoved, mode, hasOutcome, isAtEnd]);
  const watch = (next: typeof mode): void => {
    setMode(next);
    playback.play(0);
  };
  const returnToAttack = (): void => {
    setMode('attack');
    playback.seek(attempt.steps.length);
  };
  return (
    <div ref={page} className="puzzle" data-has-outcome={hasOutcome}>
      <div className="puzzle-side">
        <div className="puzzle-card">
          <Stack className="puzzle-brief">
            <Heading {...open} />
            {open.id !== undefined && <UnsavedProgress />}
            {attempt === open.first && <OpeningNotice {...open} />}
            <p className="puzzle-intro" hidden={isDefending}>
              <Sentence text={puzzle.intro} />
            </p>
            {puzzle.missingRule && (
              <MissingRule rule={puzzle.missingRule} isRestored={isDefending} />
            )}
            {!isDefending && <Goals goals={puzzle.goals} met={met} />}
          </Stack>
          <Stack className="puzzle-hints" hidden={attempt.isSolved}>
            {setback && setback.since < at && (
              <Card gap={8} padding="compact" tone="warning" role="note">
                <p>{setbackNote}</p>
                <Button onClick={() => controls.keep(setback.since - 1)}>
                  {words.undoSetback(setback.since)}
                </Button>
              </Card>
            )}
            <Hints
              puzzle={puzzle}
              onStartOver={solution || attempt.steps.length === 0 ? undefined : controls.startOver}
              isShowingSolution={solution !== undefined}
              onToggleSolution={solution ? returnToAttack : () => watch('solution')}
            />
          </Stack>
          {hasOutcome && (
            <Outcome
              open={open}
              attempt={attempt}
              phase={defeat || !attempt.defense ? 'explained' : isDefending ? 'defending' : 'won'}
              onForward={isDefending ? () => playback.seek(playback.count) : () => watch('defense')}
              onBack={isDefending ? returnToAttack : undefined}
            />
          )}
        </div>
        <MoveList
          {...{ open, replay, isWon, rules }}
          count={at}
          replayTitle={solution ? words.solutionMoves : isReplay ? words.replayed : undefined}
        />
      </div>
      <ManualBoard
        replay={replay}
        at={at}
        headline={headline()}
        tone={isWon && puzzle.missingRule ? 'broken' : isWon || defeat ? 'safe' : undefined}
        spotlit={defeat ? [defeat.member] : damage && [...damage.members, ...leaders]}
        marks={
          damage?.index === undefined
            ? undefined
            : [{ index: damage.index, ...(puzzle.missingRule && { failure: words.broken }) }]
        }
        controls={
          attack.isSolved ? undefined : { possible: attempt.possible, onMove: controls.move }
        }
      >
        {isReplay ? <ReplayControls {...playback} /> : <Tools {...controls} />}
      </ManualBoard>
    </div>
  );
}
